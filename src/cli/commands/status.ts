/** `rooftally status`: shows whether the server is ready, the tasks, the pauses, the workers, the latest pushes, and how far an upgrade is. */
import { Command } from 'commander';
import { type AdminOptions, adminClient, withAdminOptions } from '../client/choose-client.ts';
import { readPartnerCodes } from '../client/read-partners.ts';
import { readStatus } from '../client/read-status.ts';
import { type JsonOptions, jsonOption } from '../output/json-option.ts';
import { print, printJson } from '../output/print.ts';
import { say } from '../output/say.ts';
import { statusText } from '../output/status-text.ts';

export function statusCommand(): Command {
  return withAdminOptions(new Command('status'))
    .description(
      say({
        en: 'Show the server state, the tasks of each stage, the pauses, the live workers, the latest pushes, and how far an upgrade is. Uses the running Rooftally or demo unless --url is given',
        zh: '显示服务器状态、各阶段的任务、暂停情况、在线的工作进程、最近的报送和升级进度。未指定 --url 时使用正在运行的 Rooftally 或演示环境',
      }),
    )
    .addOption(jsonOption())
    .action(showStatus);
}

async function showStatus(options: AdminOptions & JsonOptions): Promise<void> {
  const client = adminClient(options);
  const { status } = await client.get<{ status: string }>('/readyz');
  if (options.json) return printJson({ url: client.url, status, ...(await readStatus(client)) });
  print(say({ en: `${client.url} is ${status}`, zh: `${client.url} 状态：${status}` }));
  const cluster = await readStatus(client);
  for (const line of statusText(cluster, await readPartnerCodes(client))) print(line);
}
