/** `rooftally users`: manages the users of the console. It needs the database, but no admin token. */

import { Command } from 'commander';
import {
  admitIdentity,
  bindIdentity,
  rejectIdentity,
  unbindIdentity,
} from '../../actions/users/identities.ts';
import { changePassword, changeUser, createUser, getUserId } from '../../actions/users/user-accounts.ts';
import { IDENTITY_STATES } from '../../domain/users/company-login.ts';
import { USER_ROLES, type UserRole } from '../../domain/users/user-role.ts';
import { IDENTITY_STATE_WORDS } from '../../domain/users/user-words.ts';
import { instantOrNull } from '../../store/instant.ts';
import type { Store } from '../../store/store.ts';
import { type IdentityRow, listIdentities } from '../../store/users/identities.ts';
import { listUsers } from '../../store/users/users.ts';
import {
  authorOf,
  numberArgument,
  parseRoles,
  reasonOption,
  rolesOption,
  withDatabase,
} from '../access-options.ts';
import { dataOption } from '../data-folder.ts';
import { type JsonOptions, jsonOption } from '../output/json-option.ts';
import { print, printJson } from '../output/print.ts';
import { say } from '../output/say.ts';
import { table } from '../output/table.ts';
import { readPassword } from '../read-password.ts';

/** Only one page of users is listed. Every name sorts after the empty text. */
const FIRST_PAGE = { afterKey: '', limit: 1_000 };

export function usersCommand(): Command {
  return new Command('users')
    .description(
      say({
        en: 'Manage the users of the console (DATABASE_URL, or the running Rooftally or demo)',
        zh: '管理控制台用户（DATABASE_URL 或正在运行的 Rooftally、演示环境）',
      }),
    )
    .addOption(dataOption())
    .addOption(reasonOption())
    .addCommand(addCommand())
    .addCommand(listCommand())
    .addCommand(rolesCommand())
    .addCommand(passwordCommand())
    .addCommand(accessCommand('disable'))
    .addCommand(accessCommand('enable'))
    .addCommand(identitiesCommand())
    .addCommand(admitCommand())
    .addCommand(bindCommand())
    .addCommand(rejectCommand())
    .addCommand(unbindCommand());
}

function addCommand(): Command {
  return new Command('add')
    .description(
      say({ en: 'Add a user; the first one must be an admin', zh: '添加用户；第一个用户必须是管理员' }),
    )
    .argument('<name>', say({ en: 'the name to sign in with', zh: '登录用户名' }))
    .addOption(rolesOption('admin'))
    .addHelpText('after', passwordHelp('add li --roles admin,operator'))
    .action(async (name: string, { roles }: { roles: readonly UserRole[] }, command: Command) => {
      const password = await readPassword();
      await withDatabase(command, (store) => createUser(store, { name, password, roles }, authorOf(command)));
      print(
        say({
          en: `${name} can sign in now, as ${roles.join(', ')}`,
          zh: `${name} 现在可以登录，角色：${roles.join(', ')}`,
        }),
      );
    });
}

function passwordHelp(exampleArguments: string): string {
  const advice = say({
    en: '\nType the password when asked, or send it to standard input:',
    zh: '\n密码会在终端询问，也可从标准输入读取：',
  });
  return `${advice}\n  npx rooftally users ${exampleArguments} < password.txt`;
}

function listCommand(): Command {
  return new Command('list')
    .description(say({ en: 'List the users', zh: '列出用户' }))
    .addOption(jsonOption())
    .action(async ({ json }: JsonOptions, command: Command) => {
      const users = await withDatabase(command, (store) => listUsers(store, FIRST_PAGE));
      if (json) {
        const items = users.map(({ name, roles, disabledTime, lastSignInTime }) => ({
          name,
          roles,
          disabled: disabledTime !== null,
          lastSignInTime: instantOrNull(lastSignInTime),
        }));
        return printJson({ items });
      }
      const rows = users.map(({ name, roles, disabledTime, lastSignInTime }) => [
        name,
        roles.join(', '),
        disabledTime === null ? say({ en: 'active', zh: '可以登录' }) : say({ en: 'disabled', zh: '已停用' }),
        lastSignInTime === null
          ? say({ en: 'never', zh: '从未登录' })
          : `${lastSignInTime.slice(0, 'YYYY-MM-DD hh:mm'.length)} UTC`,
      ]);
      // The third column has no title.
      const head = say({ en: 'name,roles,,last sign-in', zh: '用户名,角色,,最近登录' }).split(',');
      for (const line of table(head, rows)) print(line);
    });
}

function rolesCommand(): Command {
  return new Command('roles')
    .description(
      say({
        en: 'Change the roles of a user, at once also where the user is signed in',
        zh: '更改用户角色，立即生效',
      }),
    )
    .argument('<name>')
    .argument(
      '<roles>',
      say({
        en: `separated by commas: ${USER_ROLES.join(', ')}`,
        zh: `以逗号分隔：${USER_ROLES.join(', ')}`,
      }),
      parseRoles,
    )
    .action(async (name: string, roles: readonly UserRole[], _options, command: Command) => {
      await withDatabase(command, async (store) =>
        changeUser(store, await getUserId(store, name), { roles }, authorOf(command)),
      );
      print(say({ en: `${name} is ${roles.join(', ')} now`, zh: `${name} 现在的角色：${roles.join(', ')}` }));
    });
}

function passwordCommand(): Command {
  return new Command('password')
    .description(
      say({
        en: 'Give a user a new password, and sign the user out everywhere',
        zh: '为用户设置新密码，并使其在所有浏览器中退出',
      }),
    )
    .argument('<name>')
    .addHelpText('after', passwordHelp('password li'))
    .action(async (name: string, _options, command: Command) => {
      const password = await readPassword();
      await withDatabase(command, async (store) =>
        changePassword(store, await getUserId(store, name), password, authorOf(command)),
      );
      print(say({ en: `${name} has a new password`, zh: `${name} 的密码已更新` }));
    });
}

function accessCommand(verb: 'disable' | 'enable'): Command {
  const disabled = verb === 'disable';
  return new Command(verb)
    .description(
      disabled
        ? say({ en: 'Sign a user out and refuse further sign-ins', zh: '使用户退出，并拒绝再次登录' })
        : say({ en: 'Let a disabled user sign in again', zh: '允许已停用的用户重新登录' }),
    )
    .argument('<name>')
    .action(async (name: string, _options, command: Command) => {
      await withDatabase(command, async (store) =>
        changeUser(store, await getUserId(store, name), { disabled }, authorOf(command)),
      );
      print(
        say({
          en: `${name} is ${disabled ? 'disabled' : 'enabled'}`,
          zh: `${name} 已${disabled ? '停用' : '启用'}`,
        }),
      );
    });
}

function identitiesCommand(): Command {
  return new Command('identities')
    .description(say({ en: 'List the identities of the company login', zh: '列出企业账号' }))
    .addOption(jsonOption())
    .action(async ({ json }: JsonOptions, command: Command) => {
      const page = { beforeId: null, limit: FIRST_PAGE.limit };
      const identities = await withDatabase(command, (store) => listIdentities(store, IDENTITY_STATES, page));
      if (!json) return printIdentities(identities);
      const items = identities.map(({ id, state, userName, name, email, subject, issuer }) => ({
        id,
        state,
        userName,
        name,
        email,
        subject,
        issuer,
      }));
      printJson({ items });
    });
}

function admitCommand(): Command {
  return decisionCommand('admit', say({ en: 'Create a user for an identity', zh: '为企业账号新建用户' }))
    .argument('<name>')
    .option('--roles <roles>', USER_ROLES.join(', '), parseRoles, ['viewer'])
    .action((id: string, name: string, { roles }: { roles: readonly UserRole[] }, command: Command) =>
      decide(command, (store) => admitIdentity(store, id, { name, roles }, authorOf(command))),
    );
}

function bindCommand(): Command {
  return decisionCommand(
    'bind',
    say({ en: 'Bind an identity to an existing user', zh: '将企业账号绑定到已有用户' }),
  )
    .argument('<name>')
    .action((id: string, name: string, _options, command: Command) =>
      decide(command, async (store) =>
        bindIdentity(store, id, await getUserId(store, name), authorOf(command)),
      ),
    );
}

function rejectCommand(): Command {
  return decisionCommand(
    'reject',
    say({ en: 'Reject a waiting identity', zh: '拒绝待开通的企业账号' }),
  ).action((id: string, _options, command: Command) =>
    decide(command, (store) => rejectIdentity(store, id, authorOf(command))),
  );
}

function unbindCommand(): Command {
  return decisionCommand(
    'unbind',
    say({ en: 'Unbind an identity, and sign its user out', zh: '解除企业账号的绑定，并使用户退出' }),
  ).action((id: string, _options, command: Command) =>
    decide(command, (store) => unbindIdentity(store, id, authorOf(command))),
  );
}

function decisionCommand(verb: string, description: string): Command {
  const hint = say({ en: 'The number is in "users identities".', zh: '编号见 "users identities"。' });
  return new Command(verb).description(description).addArgument(numberArgument(hint));
}

async function decide(command: Command, work: (store: Store) => Promise<IdentityRow>): Promise<void> {
  printIdentities([await withDatabase(command, work)]);
}

function printIdentities(identities: readonly IdentityRow[]): void {
  const head = say({
    en: 'number,state,user,name,email,subject,issuer',
    zh: '编号,状态,用户名,姓名,邮箱,账号标识,登录服务',
  });
  const rows = identities.map(({ id, state, userName, name, email, subject, issuer }) =>
    [id, say(IDENTITY_STATE_WORDS[state]), userName, name, email, subject, issuer].map((cell) => cell ?? '-'),
  );
  for (const line of table(head.split(','), rows)) print(line);
}
