/** A push's coverage in words: how many rows and how much money are done, and why the others are not (COV-0, COV-1). */
import type { PlaceName } from '../domain/place.ts';
import type { Words } from '../domain/words/words.ts';
import { countOf, grouped, shanghaiTime, share } from './figures.ts';
import { PLACE_EXPLANATIONS, PLACE_ORDER } from './place-explanations.ts';
import type { PlaceSum, PushReport, RowsAndAmount } from './push-report.ts';
import { say } from './say.ts';

/** Rows at one place that are there for the same reason. */
export interface PlaceNote {
  readonly place: PlaceName;
  readonly rows: number;
  /** Names the rows if there are only a few; otherwise empty. */
  readonly where: string;
  /** The reason, as a sentence. */
  readonly why: string;
}

const AMOUNT_WIDTH = 12;
const ROWS_WIDTH = 11;

export function coverageText(report: PushReport, notes: readonly PlaceNote[]): string[] {
  const requested = report.funnel.find((step) => step.stage === 'requested') ?? NO_ROWS;
  const current = report.places.find((sum) => sum.place === 'CURRENT') ?? NO_ROWS;
  const sums = PLACE_ORDER.flatMap((place) => report.places.filter((sum) => sum.place === place));
  return [
    say({
      en: `as of ${shanghaiTime(report.asOf)} (Shanghai): ${STATE_WORDS[report.state].en}`,
      zh: `截至 ${shanghaiTime(report.asOf)}（上海）：${STATE_WORDS[report.state].zh}`,
    }),
    ...pauseLines(report),
    say({ en: `current: ${share(current, requested)}`, zh: `已完成：${share(current, requested)}` }),
    ...sums.filter((sum) => sum.rows > 0).flatMap((sum) => [placeLine(sum), ...noteLines(sum, notes)]),
  ];
}

function pauseLines({ pausedSince }: PushReport): string[] {
  if (pausedSince === undefined || pausedSince === null) return [];
  const since = shanghaiTime(pausedSince);
  return [
    say({
      en: `paused since ${since} (Shanghai): the bills are stored and wait`,
      zh: `自 ${since}（上海）起暂停处理：账单已保存，等待恢复`,
    }),
  ];
}

const NO_ROWS: RowsAndAmount = { rows: 0, amount: '0.00' };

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
  const unit = say({ en: sum.rows === 1 ? 'row ' : 'rows', zh: '张  ' });
  return `${rows} ${unit} ${amount} ${say({ en: 'CNY', zh: '元 ' })}  ${say(PLACE_EXPLANATIONS[sum.place])} (${sum.place})`;
}

function noteLines(sum: PlaceSum, notes: readonly PlaceNote[]): string[] {
  const indent = ' '.repeat(ROWS_WIDTH + AMOUNT_WIDTH + 7);
  return notes
    .filter((note) => note.place === sum.place)
    .map((note) => `${indent}- ${note.where === '' ? countOf(note.rows) : note.where}: ${note.why}`);
}
