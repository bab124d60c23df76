/**
 * Summarises what became of a push (its coverage): how many rows and how much money are done, and why the others are
 * not (COV-0, COV-1). A row is a pushed bill, and its place says how far it has come. Each place
 * gets a line with its rows and their amount, followed by an indented line for each reason.
 */

import { grouped } from '../../domain/decimal-text.ts';
import { shanghaiTime } from '../../domain/month.ts';
import type { Share } from '../../domain/pushes/funnel.ts';
import { PLACE_MEANINGS, type PlaceName } from '../../domain/pushes/place.ts';
import type { Words } from '../../domain/words.ts';
import type { PlaceSum, PushReport } from '../client/push-report.ts';
import { countOf, share } from './figures.ts';
import { PLACE_EXPLANATIONS, PLACE_ORDER } from './place-explanations.ts';
import { say } from './say.ts';

/** Rows at one place that are there for the same reason. */
export interface PlaceNote {
  readonly place: PlaceName;
  readonly rows: number;
  /** Text such as "2 bills of QG1-0001". Null if there are too many stations to name. */
  readonly rowNames: string | null;
  /** A sentence for people. */
  readonly reason: string;
}

const AMOUNT_WIDTH = 12;
const ROWS_WIDTH = 11;
/** Notes begin below the explanation of their place. */
const NOTE_INDENT = ' '.repeat(ROWS_WIDTH + ' '.length + AMOUNT_WIDTH + ' CNY  '.length);

export function coverageText(report: PushReport, notes: readonly PlaceNote[]): string[] {
  const requested = report.funnel.find((step) => step.stage === 'requested') ?? NO_ROWS;
  const current = report.funnel.find((step) => step.stage === 'snapshotCurrent') ?? NO_ROWS;
  return [
    say({
      en: `as of ${shanghaiTime(report.asOf)} (Shanghai): ${STATE_WORDS[report.state].en}`,
      zh: `截至 ${shanghaiTime(report.asOf)}（上海）：${STATE_WORDS[report.state].zh}`,
    }),
    ...pauseLines(report),
    say({ en: `current: ${share(current, requested)}`, zh: `已完成：${share(current, requested)}` }),
    ...placeLines(PLACE_ORDER, report, notes),
  ];
}

/** Only the rows that were refused, have failed, or were skipped, cancelled or replaced. */
export function exceptionsText(report: PushReport, notes: readonly PlaceNote[]): string[] {
  return placeLines(PLACE_ORDER.filter(needsExplanation), report, notes);
}

export function needsExplanation(place: PlaceName): boolean {
  const { kind } = PLACE_MEANINGS[place];
  return kind === 'exception' || place === 'SUPERSEDED' || place === 'STALE';
}

function placeLines(places: readonly PlaceName[], report: PushReport, notes: readonly PlaceNote[]): string[] {
  return places
    .flatMap((place) => report.places.filter((sum) => sum.place === place && sum.rows > 0))
    .flatMap((sum) => [placeLine(sum), ...noteLines(sum, notes)]);
}

export function pauseLines({ pausedSince }: PushReport): string[] {
  if (pausedSince === null) return [];
  const since = shanghaiTime(pausedSince);
  return [
    say({
      en: `paused since ${since} (Shanghai): the bills are stored and wait`,
      zh: `自 ${since}（上海）起暂停处理：账单已保存，等待恢复`,
    }),
  ];
}

const NO_ROWS: Share = { rows: 0, amount: '0.00' };

const STATE_WORDS: Words<PushReport['state']> = {
  IN_PROGRESS: { en: 'in progress', zh: '处理中' },
  COMPLETE: { en: 'complete', zh: '已完成' },
  COMPLETE_WITH_EXCEPTIONS: {
    en: 'complete, but some bills were refused, failed or skipped',
    zh: '已完成，但有账单被拒收、失败或跳过',
  },
};

function placeLine(sum: PlaceSum): string {
  const rows = grouped(sum.rows).padStart(ROWS_WIDTH - ' rows'.length);
  const amount = grouped(sum.amount).padStart(AMOUNT_WIDTH);
  // The trailing spaces give the words the same width on a terminal.
  const unit = say({ en: sum.rows === 1 ? 'row ' : 'rows', zh: '张  ' });
  return `${rows} ${unit} ${amount} ${say({ en: 'CNY', zh: '元 ' })}  ${say(PLACE_EXPLANATIONS[sum.place])} (${sum.place})`;
}

function noteLines(sum: PlaceSum, notes: readonly PlaceNote[]): string[] {
  return notes
    .filter((note) => note.place === sum.place)
    .map((note) => `${NOTE_INDENT}- ${note.rowNames ?? countOf(note.rows)}: ${note.reason}`);
}
