/** Says how many bills of a push are still in progress, and why they wait (COV-7). */

import { grouped } from '../../domain/decimal-text.ts';
import type { PushDelay } from '../../domain/pushes/push-delay.ts';
import { sameText } from '../../domain/text.ts';
import type { Words } from '../../domain/words.ts';
import { type PushReport, rowsInProgress, rowsThatReached } from '../client/push-report.ts';
import { pauseLines } from './coverage-text.ts';
import { countOf } from './figures.ts';
import { say } from './say.ts';

const DELAY_WORDS: Words<PushDelay> = {
  LOST_WORKER: {
    en: 'a worker was lost: its tasks run again automatically',
    zh: '有工作进程失联：它的任务会自动重新运行',
  },
  LOCK: {
    en: 'waiting for a lock that other work or another database session holds',
    zh: '正在等待其他任务或其他数据库会话释放锁',
  },
};

/** @param isLive if not, the count is left out, because each new count would stay as a line of its own */
export function waitingLines(report: PushReport, isLive: boolean): string[] {
  if (report.state !== 'IN_PROGRESS') return [];
  const [left, all] = [grouped(rowsInProgress(report)), countOf(rowsThatReached(report, 'requested'))];
  // A newer server may name a delay that this release does not know.
  const delay = report.delayedBy ? [say(DELAY_WORDS[report.delayedBy] ?? sameText(report.delayedBy))] : [];
  return [
    ...(isLive
      ? [say({ en: `Still in progress: ${left} of ${all}`, zh: `尚未完成：${left} / ${all}` })]
      : []),
    ...[...pauseLines(report), ...delay].map((reason) => `  ${reason}`),
  ];
}
