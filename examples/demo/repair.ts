/**
 * A step of the demo. One station has failed, because a payment locked one of its months after the push was accepted.
 * This step releases the lock and runs the station's task again, as an operator would.
 */

import type { PushReport } from '../../src/cli/client/push-report.ts';
import { readBillsAt } from '../../src/cli/client/read-notes.ts';
import { areAllComplete, readReport, watchPushes } from '../../src/cli/client/watch-pushes.ts';
import { runTasks } from '../../src/cli/commands/tasks.ts';
import { countOf } from '../../src/cli/output/figures.ts';
import { say as inLanguage } from '../../src/cli/output/say.ts';
import { grouped } from '../../src/domain/decimal-text.ts';
import { shanghaiTime } from '../../src/domain/month.ts';
import { releaseExampleLock } from '../store/example-locks.ts';
import type { DemoContext } from './demo-context.ts';
import type { Expectation } from './expectation.ts';
import type { SentPush } from './send-example.ts';

const REPAIR_DEADLINE_MS = 60_000;

export interface Repair {
  /** Reports after the repair, in the order in which the pushes were sent. */
  readonly after: readonly PushReport[];
}

export async function repairStation(
  context: DemoContext,
  expectation: Expectation,
  sent: readonly SentPush[],
  before: readonly PushReport[],
): Promise<Repair> {
  const { world, say, lines } = context;
  const { lockedMeanwhile } = expectation;
  const index = sent.findIndex(({ expected }) => expected.file === lockedMeanwhile.file);
  const push = sent[index]!;
  const [failed] = await readBillsAt(push, 'STATION_FAILED');
  // Without a failed station, there is nothing to repair. The check of the results reports this later.
  if (failed?.taskCode === undefined || failed.taskCode === null) return { after: before };

  say({
    en: `\nThe payment releases its lock on ${lockedMeanwhile.billYearMonth} of ${lockedMeanwhile.partnerStationNo}.`,
    zh: `\n付款释放了 ${lockedMeanwhile.partnerStationNo} 的 ${lockedMeanwhile.billYearMonth} 账期。`,
  });
  await world.store.transaction('prepare data', (tx) => releaseExampleLock(tx, lockedMeanwhile));
  say({
    en: `The failed task of this station is run again: POST /admin/api/v1/tasks/run {"taskCode": "${failed.taskCode}"}`,
    zh: `手动重新执行其任务：POST /admin/api/v1/tasks/run {"taskCode": "${failed.taskCode}"}`,
  });
  const run = await runTasks(world.admin, { stage: 'bill-station', taskCodes: [failed.taskCode] });
  say({
    en: `  ${run.selected} selected, ${run.succeeded} succeeded, ${run.failed} failed`,
    zh: `  选中 ${run.selected} 个，成功 ${run.succeeded} 个，失败 ${run.failed} 个`,
  });
  const [repaired] = await watchPushes({
    pushes: [push],
    until: areAllComplete,
    what: 'the repaired station to be complete',
    deadlineMs: REPAIR_DEADLINE_MS,
    lines,
  });
  say({ en: `  before: ${placesText(before[index]!)}`, zh: `  之前：${placesText(before[index]!)}` });
  say({
    en: `  after:  ${placesText(repaired!)}, as of ${shanghaiTime(repaired!.asOf)} (Shanghai)`,
    zh: `  之后：${placesText(repaired!)}，截至 ${shanghaiTime(repaired!.asOf)}（上海）`,
  });
  return { after: await Promise.all(sent.map(readReport)) };
}

function placesText(report: PushReport): string {
  const shown = report.places.filter(
    ({ place, rows }) => rows > 0 && ['CURRENT', 'STATION_FAILED'].includes(place),
  );
  return shown
    .map(({ place, rows, amount }) =>
      inLanguage({
        en: `${countOf(rows)}, ${grouped(amount)} CNY at ${place}`,
        zh: `${place} ${countOf(rows)}，${grouped(amount)} 元`,
      }),
    )
    .join('; ');
}
