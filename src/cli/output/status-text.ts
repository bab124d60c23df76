/** The state of the cluster as tables. */
import { shanghaiTime } from '../../domain/month.ts';
import { STAGES } from '../../domain/tasks/stage.ts';
import type { PartnerCodes } from '../client/read-partners.ts';
import type { ClusterStatus } from '../client/read-status.ts';
import { say } from './say.ts';
import { table } from './table.ts';
import { upgradeText } from './upgrade-text.ts';

export function statusText(status: ClusterStatus, codes: PartnerCodes): string[] {
  return [...workLines(status, codes), '', ...pushLines(status, codes), ...upgradeLines(status)];
}

function workLines(status: ClusterStatus, codes: PartnerCodes): string[] {
  return [
    ...stageLines(status),
    '',
    ...warningLines(status),
    ...pauseLines(status, codes),
    '',
    ...workerLines(status),
  ];
}

function upgradeLines({ upgrade }: ClusterStatus): string[] {
  return ['', say(upgradeText(upgrade))];
}

function pushLines({ pushes }: ClusterStatus, codes: PartnerCodes): string[] {
  const rows = pushes.map((push) => [
    push.pushNo,
    codes.get(push.partnerOrgId) ?? push.partnerOrgId,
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
  return table(head, rows);
}

function stageLines({ stages }: ClusterStatus): string[] {
  const head = say({
    en: 'stage,waiting,delayed,running,failed,stopped',
    zh: '处理阶段,等待,延后,运行中,失败,已停止',
  });
  // A server of 0.7.0 does not count stopped tasks.
  const rows = stages.map(({ stage, due, later, running, failed, stopped = '-' }) =>
    [stage, due, later, running, failed, stopped].map(String),
  );
  return table(head.split(','), rows);
}

function warningLines({ stages, paymentsOnHold }: ClusterStatus): string[] {
  const retrying = stages
    .filter((one) => one.retrying > 0)
    .map(({ stage, retrying }) => ({
      en: `Failed tasks at ${stage} that will be retried: ${retrying}`,
      zh: `${stage} 阶段有 ${retrying} 个任务失败，等待自动重试`,
    }));
  const hold = { en: 'All payments are on hold.', zh: '已全部止付。' };
  return [...retrying, ...(paymentsOnHold ? [hold] : [])].map((text) => say(text));
}

function pauseLines({ pauses }: ClusterStatus, codes: PartnerCodes): string[] {
  if (pauses.length === 0) return [say({ en: 'Nothing is paused.', zh: '没有暂停的处理阶段或合作方。' })];
  const head = say({ en: 'paused,since (Shanghai),by,reason', zh: '已暂停,暂停时间（上海）,操作人,原因' });
  const rows = pauses.map(({ stage, partnerOrgId, partnerName, since, by, reason }) => [
    [stage, partnerOrgId && (codes.get(partnerOrgId) ?? partnerOrgId), partnerName]
      .filter((name) => name !== null)
      .join(' '),
    shanghaiTime(since),
    by ?? '-',
    reason ?? '-',
  ]);
  return table(head.split(','), rows);
}

function workerLines({ workers }: ClusterStatus): string[] {
  if (workers === null)
    return [
      say({
        en: 'The workers cannot be listed: Redis does not answer.',
        zh: '无法列出工作进程：Redis 无响应。',
      }),
    ];
  if (workers.length === 0)
    return [
      say({
        en: 'No live worker was found. Start one with: rooftally serve --role worker',
        zh: '没有在线的工作进程。启动命令：rooftally serve --role worker',
      }),
    ];
  const head = say({ en: 'worker,release,running,stages', zh: '工作进程,版本,运行中,处理阶段' });
  const rows = workers.map(({ name, release, running, stages }) => [
    name,
    release,
    String(running),
    STAGES.every((stage) => stages.includes(stage)) ? say({ en: 'all', zh: '全部' }) : stages.join(', '),
  ]);
  return table(head.split(','), rows);
}
