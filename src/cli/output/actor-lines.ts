/** Names the actors that the bills of a push have passed, and says at the end whether the push has succeeded. */

import { grouped } from '../../domain/decimal-text.ts';
import { type FunnelStage, funnelStageNumber, placesOf } from '../../domain/pushes/place.ts';
import type { StageName } from '../../domain/tasks/stage.ts';
import { STAGE_WORDS } from '../../domain/tasks/task-words.ts';
import { type PushReport, rowsAt, rowsThatReached } from '../client/push-report.ts';
import { countOf } from './figures.ts';
import { say } from './say.ts';
import { padEnd } from './table.ts';

/** Each actor, with the step of the funnel to which it takes a bill. */
const ACTORS: readonly (readonly [StageName, FunnelStage])[] = [
  ['bill-station', 'committed'],
  ['income-diff', 'inDifference'],
  ['account-shard', 'refreshed'],
  ['bill-snapshot', 'snapshotCurrent'],
];
const STAGE_WIDTH = 18;
const LABEL_WIDTH = 24;

/** An actor gets its line when no more bills are on their way to it. An actor that no bill has passed gets none. */
export function actorLines(report: PushReport): string[] {
  return ACTORS.flatMap(([stage, step]) => {
    const stepsSoFar = report.funnel.slice(0, funnelStageNumber(step) + 1);
    const rows = rowsThatReached(report, step);
    if (rows === 0 || stepsSoFar.some(({ pending }) => pending.rows > 0)) return [];
    const passed = say({ en: `${countOf(rows)} passed`, zh: `已处理 ${countOf(rows)}` });
    return `  ${padEnd(stage, STAGE_WIDTH)}${padEnd(say(STAGE_WORDS[stage]), LABEL_WIDTH)}${passed}`;
  });
}

/** @param report of a push that is complete */
export function outcomeLine(report: PushReport): string {
  const { rows, amount } = report.funnel[0]!;
  const unprocessed = placesOf('exception').reduce((sum, place) => sum + rowsAt(report, place), 0);
  if (unprocessed > 0)
    return say({
      en: `Attention: ${grouped(unprocessed)} of ${countOf(rows)} could not be processed. The reasons are above.`,
      zh: `注意：${countOf(rows)}中有 ${grouped(unprocessed)} 张未能处理，原因见上。`,
    });
  const success = say({
    en: `Success: ${countOf(rows)} with ${grouped(amount)} CNY processed.`,
    zh: `成功：已处理 ${countOf(rows)}，共 ${grouped(amount)} 元。`,
  });
  const outdated = rowsAt(report, 'SUPERSEDED') + rowsAt(report, 'STALE');
  if (outdated === 0) return success;
  return say({
    en: `${success} For ${countOf(outdated)}, a newer version applies.`,
    zh: `${success}其中 ${countOf(outdated)}以更新的版本为准。`,
  });
}
