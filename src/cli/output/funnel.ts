/**
 * Draws the funnel of pushes: how many of their rows (bills) have reached each stage of processing (COV-1). Each push
 * is a column, and each stage a line. A cell has the number of rows, and a bar for their share of all rows sent.
 */

import { grouped } from '../../domain/decimal-text.ts';
import { FUNNEL_STAGES, type FunnelStage } from '../../domain/pushes/place.ts';
import type { Words } from '../../domain/words.ts';
import { type PushReport, rowsInProgress, rowsThatReached } from '../client/push-report.ts';
import { say } from './say.ts';
import { padEnd } from './table.ts';

/** A push with its title on the screen. `report` is null before the push is sent. */
export interface FunnelColumn {
  readonly label: string;
  readonly report: PushReport | null;
}

export const STAGE_TITLES: Words<FunnelStage> = {
  requested: { en: 'requested', zh: '收到' },
  valid: { en: 'valid', zh: '数据正确' },
  unlocked: { en: 'unlocked', zh: '不在付款单中' },
  committed: { en: 'committed', zh: '已保存' },
  inDifference: { en: 'in difference', zh: '已比对' },
  paymentEnabled: { en: 'payment-enabled', zh: '由我方付款' },
  refreshed: { en: 'refreshed', zh: '应付已更新' },
  snapshotCurrent: { en: 'snapshot current', zh: '可供选单' },
};

const TITLE_WIDTH = 17;
const NUMBER_WIDTH = 6;
const BAR_WIDTH_MAX = 12;
/** Shorter bars would not be readable, so they are left out. */
const BAR_WIDTH_MIN = 3;
const GAP = 2;
/** The last character of a bar, by how many eighths of it are filled. */
const EIGHTHS = ['', '▏', '▎', '▍', '▌', '▋', '▊', '▉'];

/** @param width of the terminal, in characters. If it is narrow, the bars are left out first, then the last columns. */
export function drawFunnel(columns: readonly FunnelColumn[], width: number): string[] {
  const barWidth = barWidthFor(columns.length, width);
  const cellWidth = barWidth + NUMBER_WIDTH;
  const columnsThatFit = Math.max(1, Math.floor((width - TITLE_WIDTH) / (cellWidth + GAP)));
  const shown = columns.slice(0, columnsThatFit);
  const line = (title: string, cells: readonly string[]) =>
    [padEnd(title, TITLE_WIDTH), ...cells.map((cell) => cell.padStart(cellWidth + GAP))].join('').trimEnd();
  return [
    line(
      '',
      shown.map((column) => column.label.slice(0, cellWidth)),
    ),
    ...FUNNEL_STAGES.map((stage) =>
      line(
        say(STAGE_TITLES[stage]),
        shown.map((column) => cell(column.report, stage, barWidth)),
      ),
    ),
    line(
      say({ en: 'in progress', zh: '处理中' }),
      shown.map(({ report }) => (report === null ? '' : grouped(rowsInProgress(report)))),
    ),
  ];
}

/** One line for a log: how many rows have reached each stage. */
export function progressLine(column: FunnelColumn): string {
  const { label, report } = column;
  if (report === null) return say({ en: `${label}: not sent yet`, zh: `${label}：尚未报送` });
  const reached = FUNNEL_STAGES.map(
    (stage) => `${say(STAGE_TITLES[stage])} ${rowsThatReached(report, stage)}`,
  );
  const shown = reached.join(' > ');
  return say({
    en: `${label}: ${shown}; ${rowsInProgress(report)} in progress`,
    zh: `${label}：${shown}；处理中 ${rowsInProgress(report)}`,
  });
}

/** Returns 0 if there is no room for bars. */
function barWidthFor(columnCount: number, width: number): number {
  const spareWidth = Math.floor((width - TITLE_WIDTH) / Math.max(1, columnCount)) - GAP - NUMBER_WIDTH;
  return spareWidth < BAR_WIDTH_MIN ? 0 : Math.min(BAR_WIDTH_MAX, spareWidth);
}

function cell(report: PushReport | null, stage: FunnelStage, barWidth: number): string {
  if (report === null) return '';
  const rows = rowsThatReached(report, stage);
  const number = grouped(rows).padStart(NUMBER_WIDTH);
  return bar(rows, rowsThatReached(report, 'requested'), barWidth).padEnd(barWidth) + number;
}

/** Draws a bar with a precision of an eighth of a character. Any number above 0 is visible. */
export function bar(part: number, whole: number, width: number): string {
  if (whole <= 0 || part <= 0 || width <= 0) return '';
  const eighths = Math.min(width * 8, Math.max(1, Math.floor((part * width * 8) / whole)));
  return '█'.repeat(Math.floor(eighths / 8)) + EIGHTHS[eighths % 8]!;
}
