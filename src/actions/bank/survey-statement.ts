/** Reads a whole account statement, and checks it against its own balances, counts and sums (REC-1, REC-10). */

import { total } from '../../domain/bank/candidate.ts';
import type { BankStatement } from '../../domain/bank/coverage.ts';
import { readDirection } from '../../domain/bank/direction.ts';
import type { MarginFigure, Margins } from '../../domain/bank/statement-margins.ts';
import { centsOf, centsText, findCents } from '../../domain/decimal-text.ts';
import { dayOf } from '../../domain/month.ts';
import { RefusedError } from '../../errors/errors.ts';
import type { Table } from '../../files/table.ts';
import type { CheckContext, ImportContext } from '../imports/import-kind.ts';
import { askAboutFile } from '../imports/import-kind.ts';
import {
  brokenBalance,
  NEGATIVE_DEBITS,
  noDirection,
  notAsStated,
  orderUnclear,
  otherClosing,
  otherPeriod,
  pagesMissing,
  periodNotStated,
  unknownDirection,
  unreadableLine,
  wrongPeriod,
} from './refusals.ts';
import { type BankColumn, findFault, sidesOf, surveyDirections, withoutFillers } from './statement-rows.ts';

export interface SurveyedLine {
  /** Its position among the table's rows. */
  readonly at: number;
  readonly rowNo: number;
  readonly time: string;
  /** The cell of the direction, unless its word is known. */
  readonly unknownWord: string | null;
  readonly saysReversal: boolean;
  readonly day: string;
  readonly credit: bigint;
  readonly debit: bigint;
  readonly cents: bigint;
  readonly balance: bigint | null;
}

export interface Survey {
  /** Oldest first. A row without money is no line. */
  readonly lines: readonly SurveyedLine[];
  /** Null if the file has no balance. */
  readonly closing: bigint | null;
}

const REVERSAL = /冲[正销账回]|抹账|红字|撤销|revers/i;

/** @throws RefusedError */
export async function surveyLines(
  table: Table<BankColumn>,
  margins: Margins,
  context: CheckContext,
): Promise<Survey> {
  const stated = context.statements;
  if (margins.lacksPages) throw pagesMissing();
  const { hasPlus, hasWords } = await surveyDirections(table);
  const lines = await readLines(table, hasPlus);
  const prove = (some: readonly SurveyedLine[]) => proveLines(some, margins, stated.closingBalance);
  const has = (name: BankColumn) => table.layout.columns.some((one) => one.name === name);
  const unread = unreadColumnsOf(table);
  const negative = lines.filter(({ debit }) => debit < 0n);
  let survey = prove(lines);
  if (has('debit') !== has('credit')) throw noDirection(unread);
  if (!has('debit') && lines.length > 0) {
    const isSigned =
      lines.some(({ credit, debit }) => credit < 0n || debit < 0n) && lines.every(({ debit }) => debit <= 0n);
    // Beside signed amounts, a column that has only fillers says nothing.
    const column = table.layout.columns.find(({ name }) => name === 'direction' && (hasWords || !isSigned));
    const unknown = lines.find(({ unknownWord }) => unknownWord !== null);
    // Beside signed amounts, a column of types may have words such as 转账.
    if (column && unknown && !(isSigned && /类型|type/i.test(column.heading)))
      throw unknownDirection(unknown.rowNo, column.heading, unknown.unknownWord!);
    const isProven = !(survey instanceof RefusedError) && has('balance') && lines.length > 1;
    // The balances cannot prove the first line, whose direction may be a code in an unread column.
    const hasCodes = unread.some((one) => !/序号|币|钞/.test(one.heading) && one.samples[0]!.length < 3);
    if (!column && !isSigned && (!isProven || hasCodes)) throw noDirection(unread);
  }
  // Some banks write all money out as negative. With others, a negative debit takes a payment back.
  if (negative.length > 0 && lines.every(({ debit }) => debit <= 0n)) {
    const asOut = prove(lines.map((one) => ({ ...one, cents: one.credit + one.debit })));
    const reversals = negative.filter(({ saysReversal }) => saysReversal).length;
    const isUsual = reversals === 0 && (negative.length > 1 || !has('debit'));
    if (survey instanceof RefusedError || (!(asOut instanceof RefusedError) && isUsual)) survey = asOut;
    else if (!(asOut instanceof RefusedError) && reversals < negative.length) {
      const answer = await askAboutFile(context, NEGATIVE_DEBITS);
      if (answer === null) throw new RefusedError('invalid', NEGATIVE_DEBITS.code, NEGATIVE_DEBITS.text);
      if (answer === 'out') survey = asOut;
    }
  }
  if (survey instanceof RefusedError) throw survey;
  return survey;
}

/** A person's period may be shorter than that of the file, but not longer. @throws RefusedError */
export function statementOf(
  { lines, closing: ofFile }: Survey,
  margins: Margins,
  stated: ImportContext['statements'],
  today: string,
): BankStatement {
  const { firstDay = margins.firstDay, lastDay = margins.lastDay, closingBalance } = stated;
  const isPeriodStated = Number(firstDay !== undefined && lastDay !== undefined);
  if (!isPeriodStated && (ofFile === null || lines.length === 0)) throw periodNotStated();
  if (ofFile === null && closingBalance === undefined) throw periodNotStated();
  const [first = firstDay!, last = lastDay!] = [lines[0]?.day, lines.at(-1)?.day];
  const period = { firstDay: firstDay ?? first, lastDay: lastDay ?? last };
  const end = margins.lastDay ?? margins.printedDay;
  if (period.firstDay < (margins.firstDay ?? '') || period.lastDay > (end ?? '9'))
    throw otherPeriod(margins.firstDay ?? period.firstDay, end ?? last);
  if (period.firstDay > first || period.lastDay < last || period.lastDay > today || first > last)
    throw wrongPeriod(first, last);
  const closing = ofFile ?? centsOf(closingBalance!);
  if (closingBalance !== undefined && centsOf(closingBalance) !== closing)
    throw otherClosing(centsText(closing));
  const opening = centsText(closing - total(lines));
  return { ...period, isPeriodStated, opening, closing: centsText(closing) };
}

const BALANCE_ROW = /笔数|合计|总计|总额|余额|总金额|期初|结转|承[前上]/;
const NO_AMOUNT = { en: 'It has no amount.', zh: '没有金额。' };
const NO_BALANCE = {
  en: 'Its balance must be an amount with at most two decimals.',
  zh: '余额必须是最多两位小数的金额。',
};
const BOTH_SIDES = { en: 'It has both money in and money out.', zh: '同时有收入和支出金额。' };

function unreadColumnsOf({ layout }: Table<BankColumn>) {
  return layout.columns.filter(({ name, samples }) => name === null && samples.length > 0);
}

async function readLines(table: Table<BankColumn>, hasPlus: boolean): Promise<SurveyedLine[]> {
  const lines: SurveyedLine[] = [];
  let at = -1;
  for await (const rows of table.rows())
    for (const row of rows.map(withoutFillers)) {
      at += 1;
      const { rowNo, cells, written } = row;
      if (written.every((one) => one === null)) continue;
      const fault = findFault(row, table.layout);
      if (fault !== undefined) throw unreadableLine(rowNo, fault, unreadColumnsOf(table));
      const direction = readDirection(cells.direction, hasPlus);
      const { credit, debit } = sidesOf(row, direction);
      if ((cells.debit ?? cells.credit ?? cells.amount) === null && !BALANCE_ROW.test(written.join()))
        throw unreadableLine(rowNo, NO_AMOUNT, unreadColumnsOf(table));
      if (credit !== 0n && debit !== 0n) throw unreadableLine(rowNo, BOTH_SIDES);
      if (credit === debit) continue;
      const balance = cells.balance === null ? null : findCents(cells.balance);
      if (balance === null && cells.balance !== null) throw unreadableLine(rowNo, NO_BALANCE);
      lines.push({
        ...{ at, rowNo, credit, debit, balance },
        time: cells.time!,
        day: dayOf(cells.time!),
        cents: credit - debit,
        unknownWord: direction === null ? (cells.direction ?? '') : null,
        saysReversal: debit < 0n && REVERSAL.test(written.join()),
      });
    }
  return lines;
}

/** The oldest or the newest line may stand first. */
function proveLines(
  lines: readonly SurveyedLine[],
  { figures }: Margins,
  closingBalance: string | undefined,
): Survey | RefusedError {
  const [first, last] = [lines[0]?.time ?? '', lines.at(-1)?.time ?? ''];
  const orders = first > last ? [lines.toReversed(), lines] : [lines, lines.toReversed()];
  const ends = orders.map((order): Survey | RefusedError => {
    const byDay = order.toSorted((one, other) => Number(one.day > other.day) - Number(one.day < other.day));
    const running = followBalance(byDay);
    if (running instanceof RefusedError) return running;
    const [opening] = figures.opening ?? [];
    const closing =
      running ?? figures.closing?.at(-1) ?? (opening === undefined ? null : opening + total(lines));
    return compareFigures({ lines: byDay, closing }, figures) ?? { lines: byDay, closing };
  });
  const [one, other = one] = ends.filter((end): end is Survey => !(end instanceof RefusedError));
  if (one === undefined) return ends[0]!;
  if (one.closing === other!.closing || first !== last) return one;
  if (closingBalance === undefined) return orderUnclear();
  return centsOf(closingBalance) === other!.closing ? other! : one;
}

function followBalance(lines: readonly SurveyedLine[]): bigint | null | RefusedError {
  let running: bigint | null = null;
  for (const { rowNo, day, cents, balance } of lines) {
    const expected: bigint | null = running === null ? balance : running + cents;
    if (balance !== null && balance !== expected)
      return brokenBalance(rowNo, day, centsText(expected!), centsText(balance));
    running = expected;
  }
  return running;
}

/** A bank counts a reversal in the column in which it stands, or on the side to which the money goes. */
function compareFigures({ lines, closing }: Survey, figures: Margins['figures']): RefusedError | null {
  const credits = [lines.filter(({ cents }) => cents > 0n), lines.filter(({ credit }) => credit !== 0n)];
  const debits = [lines.filter(({ cents }) => cents < 0n), lines.filter(({ debit }) => debit !== 0n)];
  const count = (some: readonly unknown[]) => 100n * BigInt(some.length);
  const size = (cents: bigint) => (cents < 0n ? -cents : cents);
  const found: Record<MarginFigure, bigint[]> = {
    count: [count(lines)],
    creditCount: credits.map(count),
    debitCount: debits.map(count),
    credits: credits.map(total).map(size),
    debits: debits.map(total).map(size),
    opening: [(closing ?? 0n) - total(lines)],
    closing: [closing ?? 0n],
  };
  for (const [name, own] of Object.entries(found) as [MarginFigure, bigint[]][]) {
    const isBalance = name === 'opening' || name === 'closing';
    const stated = figures[name]?.map((one) => (isBalance ? one : size(one)));
    if (stated === undefined) continue;
    const fitting = isBalance ? stated : [...stated, total(stated.map((cents) => ({ cents })))];
    if (!own.some((one) => fitting.includes(one))) return notAsStated(name, stated[0]!, own[0]!);
  }
  return null;
}
