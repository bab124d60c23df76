/**
 * The story of the demo, in order. All steps use HTTP, except one: the lock that a payment takes is written into the
 * database, because no payment runs at this point.
 *
 *   pause three stages ─ push the month's files ─ a payment locks a month ─ resume the stations' stage ─ push a
 *   correction and a late export ─ resume the stage of differences ─ request snapshots ─ resume the stage of accounts ─
 *   wait until nothing is in progress ─ release the lock and run the failed task again
 */
import { setTimeout as pause } from 'node:timers/promises';
import { type PushReport, rowsAt } from '../../src/cli/client/push-report.ts';
import { areAllComplete, watchPushes } from '../../src/cli/client/watch-pushes.ts';
import { receiptText } from '../../src/cli/output/receipt-text.ts';
import type { Text } from '../../src/domain/text.ts';
import { releaseExampleLock, reserveExampleLock } from '../store/example-locks.ts';
import type { DemoContext } from './demo-context.ts';
import { type Expectation, type ExpectedPush, readExpectation } from './expectation.ts';
import { ADMIN_API, listAll, STAGE_PAUSED_FOR_REVISION } from './payment-api.ts';
import { printCoverage } from './print-coverage.ts';
import { type Repair, repairStation } from './repair.ts';
import { type SentPush, sendExample } from './send-example.ts';
import type { Observed } from './verdict.ts';
import type { World } from './world.ts';

/** A pause of a stage takes effect within two seconds (ENG-14). */
const PAUSE_EFFECTIVE_MS = 2_000;
const POLL_MS = 100;
const STATIONS_DEADLINE_MS = 60_000;
const END_DEADLINE_MS = 180_000;
const PAUSED_STAGES = ['bill-station', 'income-diff', 'account-shard'] as const;

export interface StoryResult {
  readonly sent: readonly SentPush[];
  /** The reports before the repair, when nothing was in progress any more, in the order of `sent`. */
  readonly before: readonly PushReport[];
  readonly repair: Repair;
}

export async function tellStory(context: DemoContext): Promise<StoryResult> {
  // `examples/expected.json`: the files to push, the month to lock (`lockedMeanwhile`), and the expected results.
  const expectation = readExpectation();
  await prepareStory(context, expectation);
  try {
    const mainPushes = await pushAll(context, expectation, ['main']);
    await lockMonth(context, expectation);
    await resumeStage(context, 'bill-station', {
      en: 'Resuming bill-station: accounts and bills are written.',
      zh: '恢复电站处理：写入账户和账单。',
    });
    await waitForStations(context, mainPushes);
    const sent = [...mainPushes, ...(await pushAll(context, expectation, ['correction', 'late']))];
    await waitForStations(context, sent);
    await resumeStage(context, 'income-diff', {
      en: 'Resuming income-diff: differences are calculated.',
      zh: '恢复差异比对。',
    });
    await requestSnapshots(context, expectation, sent);
    await resumeStage(context, 'account-shard', {
      en: 'Resuming account-shard: accounts are refreshed, then their snapshots.',
      zh: '恢复账户刷新，然后刷新快照。',
    });
    context.say({
      en: 'In this example one account cannot be refreshed. It is tried three times (about 12 seconds) and then skipped.',
      zh: '有一个账户无法刷新：尝试三次（约 12 秒）后跳过。',
    });
    const before = await waitForAllRows(context, sent);
    for (const [index, push] of sent.entries()) await printCoverage(context, push, before[index]!);
    return { sent, before, repair: await repairStation(context, expectation, sent, before) };
  } finally {
    await resumeStages(context.world);
  }
}

/** Creates the same conditions for every run: releases an earlier run's lock, resumes partners, and pauses the stages. */
async function prepareStory({ world, say }: DemoContext, expectation: Expectation): Promise<void> {
  await world.store.transaction('prepare data', (tx) => releaseExampleLock(tx, expectation.lockedMeanwhile));
  for (const { partnerOrgId } of await listAll<{ partnerOrgId: string }>(world.admin, 'partners?paused=true'))
    await world.admin.post(`${ADMIN_API}/partners/${partnerOrgId}/resume`);
  say({
    en: 'Pausing the stages bill-station, income-diff and account-shard, to show what can happen between accepting and processing a push.',
    zh: '暂停处理阶段 bill-station、income-diff 和 account-shard，以便在接收与处理之间发生一些事情。',
  });
  for (const stage of PAUSED_STAGES) await world.admin.post(`/admin/api/v1/stages/${stage}/pause`);
  await pause(PAUSE_EFFECTIVE_MS);
}

async function pushAll(
  { world, say }: DemoContext,
  expectation: Expectation,
  kinds: readonly ExpectedPush['kind'][],
): Promise<SentPush[]> {
  const sent: SentPush[] = [];
  for (const expected of expectation.pushes.filter(({ kind }) => kinds.includes(kind))) {
    const push = await sendExample(world, expected);
    say({
      en: `\n${expected.orgCode} pushes examples/pushes/${expected.file}: ${expected.title.en}`,
      zh: `\n${expected.orgCode} 报送 examples/pushes/${expected.file}：${expected.title.zh}`,
    });
    for (const line of receiptText(push.reply)) say(`  ${line}`);
    sent.push(push);
  }
  return sent;
}

async function lockMonth({ world, say }: DemoContext, expectation: Expectation): Promise<void> {
  const { platformStationId, billYearMonth, partnerStationNo } = expectation.lockedMeanwhile;
  await world.store.transaction('prepare data', (tx) => reserveExampleLock(tx, expectation.lockedMeanwhile));
  say({
    en: `\nMeanwhile a payment locks ${billYearMonth} of ${partnerStationNo} (platform station ${platformStationId}).`,
    zh: `\n与此同时，一笔付款占用了 ${partnerStationNo} 的 ${billYearMonth} 账期（平台电站 ${platformStationId}）。`,
  });
}

/** A month for which only the partner has a bill can get its snapshot only after that bill was compared (SNP-3). */
async function requestSnapshots(
  { world, say, lines }: DemoContext,
  { openMonths: months }: Expectation,
  sent: readonly SentPush[],
): Promise<void> {
  await watchPushes({
    pushes: sent,
    until: (reports) => reports.every((report) => rowsAt(report, 'DIFF_PENDING') === 0),
    what: 'the bills to be compared',
    deadlineMs: END_DEADLINE_MS,
    lines,
  });
  say({
    en: `\nA clerk requests the missing snapshots up to ${months.at(-1)}: POST /admin/api/v1/snapshots`,
    zh: `\n财务人员申请生成 ${months.at(-1)} 及以前缺少的快照：POST /admin/api/v1/snapshots`,
  });
  for (const { partnerOrgId, paymentFlow } of world.example.partners)
    if (paymentFlow === 'ENABLED')
      await world.admin.post('/admin/api/v1/snapshots', { partnerOrgId, months, mode: 'CREATE' });
  // A task that is claimed between the two requests is found by the second one.
  const deadlineMs = Date.now() + END_DEADLINE_MS;
  for (const status of ['PENDING', 'RUNNING'])
    while (Date.now() < deadlineMs && (await hasSnapshotTasks(world, status))) await pause(POLL_MS);
}

async function hasSnapshotTasks({ admin }: World, status: string): Promise<boolean> {
  const path = `/admin/api/v1/tasks?stage=bill-snapshot&status=${status}&limit=1`;
  return (await admin.get<{ items: readonly unknown[] }>(path)).items.length > 0;
}

async function resumeStage({ world, say }: DemoContext, stage: string, what: Text): Promise<void> {
  await world.admin.post(`/admin/api/v1/stages/${stage}/resume`);
  say({ en: `\n${what.en}`, zh: `\n${what.zh}` });
}

async function waitForStations({ lines }: DemoContext, sent: readonly SentPush[]): Promise<void> {
  await watchPushes({
    pushes: sent,
    until: (reports) => reports.every((report) => rowsAt(report, 'STATION_PENDING') === 0),
    what: 'the stations to be written',
    deadlineMs: STATIONS_DEADLINE_MS,
    lines,
  });
}

function waitForAllRows({ lines }: DemoContext, sent: readonly SentPush[]): Promise<PushReport[]> {
  const what = 'all rows to be complete';
  return watchPushes({ pushes: sent, until: areAllComplete, what, deadlineMs: END_DEADLINE_MS, lines });
}

/** Resumes all stages that the demo pauses. Also needed after an error, because a pause remains in the database. */
export async function resumeStages(world: World): Promise<void> {
  for (const stage of [...PAUSED_STAGES, STAGE_PAUSED_FOR_REVISION])
    await world.admin.post(`/admin/api/v1/stages/${stage}/resume`);
}

/** Collects the expected and the actual results of each push, for the demo's final check (`verdict.ts`). */
export function observedOf({ sent, before, repair }: StoryResult): Observed[] {
  return sent.map(({ expected, fileTotals, reply }, index) => ({
    expected,
    fileTotals,
    reply,
    before: before[index]!,
    afterRepair: repair.after[index]!,
  }));
}
