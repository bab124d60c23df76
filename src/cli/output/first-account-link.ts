/** The notice that `start` and `serve` print while there is no user (USR-11). */
import type { Config } from '../../../config/config.ts';
import type { Running } from '../../main.ts';
import { say } from './say.ts';

/** A server may listen on "all addresses", which is not an address that a browser can open. */
export function localAddress({ address }: Running): string {
  return address.replace(/\/\/(0\.0\.0\.0|\[::\]):/, '//127.0.0.1:');
}

export function browserAddress(config: Config, running: Running): string {
  return config.messages.publicUrl ?? localAddress(running);
}

/** Empty if there is a user, or if the process serves no console. */
export function firstAccountLines(config: Config, running: Running): string[] {
  if (!running.lacksUsers) return [];
  if (running.firstAccountPath === null)
    return [
      say({
        en: 'There is no user yet. Rooftally already has business data, so create the first user with this command:',
        zh: '目前还没有用户。系统中已有业务数据，请用以下命令创建第一个用户：',
      }),
      '  npx rooftally users add <name> --roles admin',
    ];
  return [
    say({
      en: 'There is no user yet. Open this link to create the first account, which gets all roles. The link works once, and only until there is business data:',
      zh: '目前还没有用户。请打开以下链接创建第一个账户，该账户拥有全部角色。链接只能使用一次，且仅在录入业务数据之前有效：',
    }),
    `  ${browserAddress(config, running)}${running.firstAccountPath}`,
  ];
}
