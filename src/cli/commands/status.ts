/** `rooftally status`: shows whether the server is ready, and the latest pushes. */
import { Command } from 'commander';
import { shanghaiTime } from '../../domain/month.ts';
import { type AdminOptions, adminClient, withAdminOptions } from '../client/choose-client.ts';
import { print } from '../output/print.ts';
import { say } from '../output/say.ts';
import { table } from '../output/table.ts';

interface PushItem {
  readonly pushId: string;
  readonly pushNo?: string;
  readonly partnerOrgId: string;
  /** The result of the push, such as `PARTIALLY_ACCEPTED`. */
  readonly code: string;
  readonly requestedCount: number;
  readonly acceptedCount: number;
  readonly acceptedAmount: string;
  readonly acceptedAt: string;
}

export function statusCommand(): Command {
  return withAdminOptions(new Command('status'))
    .description(
      say({
        en: 'Show the server state and the latest pushes. Uses the running Rooftally or demo unless --url is given',
        zh: '显示服务器状态和最近的报送。未指定 --url 时使用正在运行的 Rooftally 或演示环境',
      }),
    )
    .action(showStatus);
}

async function showStatus(options: AdminOptions): Promise<void> {
  const client = adminClient(options);
  const { status } = await client.get<{ status: string }>('/readyz');
  print(say({ en: `${client.url} is ${status}`, zh: `${client.url} 状态：${status}` }));
  const { items } = await client.get<{ items: PushItem[] }>('/admin/api/v1/pushes');
  const rows = items.map((push) => [
    push.pushNo ?? push.pushId,
    push.partnerOrgId,
    push.code,
    say({
      en: `${push.acceptedCount} of ${push.requestedCount}`,
      zh: `${push.acceptedCount} / ${push.requestedCount}`,
    }),
    push.acceptedAmount,
    shanghaiTime(push.acceptedAt),
  ]);
  const head = say({
    en: 'push,partner,code,accepted rows,accepted CNY,received (Shanghai)',
    zh: '报送,合作方,结果代码,接收账单数,接收金额（元）,接收时间（上海）',
  }).split(',');
  for (const line of table(head, rows)) print(line);
}
