/** Reads a whole account statement, checks its running balance, and gives each line its key (REC-1, REC-2). */

import { total } from '../../domain/bank/candidate.ts';
import type { BankStatement } from '../../domain/bank/coverage.ts';
import { centsOf, centsText } from '../../domain/decimal-text.ts';
import type { ImportStatements } from '../../domain/imports/import.ts';
import { lastFourOf } from '../../domain/masked.ts';
import { dayOf } from '../../domain/month.ts';
import { compareAccount, lastFourIn } from '../../domain/payments/results/match-transfer.ts';
import { sha256Hex } from '../../domain/sha256.ts';
import { RefusedError } from '../../errors/errors.ts';
import type { Table } from '../../files/table.ts';
import {
  brokenBalance,
  noDirection,
  ofOtherAccount,
  orderUnclear,
  otherClosing,
  periodNotStated,
  unreadableLine,
  wrongPeriod,
} from './refusals.ts';
import { type BankColumn, directionOf, findFault, partiesOf, sidesOf } from './statement-rows.ts';

interface SurveyedLine {
  /** Its position among the table's rows. */
  readonly at: number;
  readonly rowNo: number;
  readonly day: string;
  readonly time: string;
  readonly cents: bigint;
  readonly balance: bigint | null;
  readonly lineKey: string;
}

export interface Survey {
  /** In the order of the file. A row without money is no line. */
  readonly lines: readonly SurveyedLine[];
  readonly statement: BankStatement;
}

/** @throws RefusedError */
export async function surveyStatement(
  table: Table<BankColumn>,
  accountNo: string,
  stated: ImportStatements,
  today: string,
): Promise<Survey> {
  const lines = await readLines(table, accountNo, await findSignOfDebits(table));
  const days = [...new Set(lines.map(({ day }) => day))].sort();
  const { firstDay = days[0]!, lastDay = days.at(-1)!, closingBalance } = stated;
  const isPeriodStated = Number(stated.firstDay !== undefined && stated.lastDay !== undefined);
  const ofFile = findClosing(lines, closingBalance);
  if (ofFile === null && (!isPeriodStated || closingBalance === undefined)) throw periodNotStated();
  if (firstDay > days[0]! || lastDay < days.at(-1)! || lastDay > today)
    throw wrongPeriod(days[0]!, days.at(-1)!);
  const closing = ofFile ?? centsOf(closingBalance!);
  if (closingBalance !== undefined && centsOf(closingBalance) !== closing)
    throw otherClosing(centsText(closing));
  return {
    lines,
    statement: {
      firstDay,
      lastDay,
      isPeriodStated,
      opening: centsText(closing - total(lines)),
      closing: centsText(closing),
    },
  };
}

/** Some banks write all money out as negative. Among positive ones, a negative debit takes another back. */
async function findSignOfDebits(table: Table<BankColumn>): Promise<bigint> {
  const has = (name: BankColumn) => table.layout.columns.some((one) => one.name === name);
  if (has('debit') !== has('credit')) throw noDirection();
  let showsDirection = has('debit') || (has('balance') && table.rowCount > 1);
  for await (const rows of table.rows()) {
    if (rows.some((row) => row.cells.time !== null && sidesOf(row).debit > 0n)) return -1n;
    showsDirection ||= rows.some((row) => sidesOf(row).credit < 0n || directionOf(row) !== null);
  }
  if (!showsDirection) throw noDirection();
  return 1n;
}

/** A block of counts and totals may stand below the lines. */
const FOOTER = /笔数|合计|总计|总额|余额|总金额|期初|结转/;
const NO_AMOUNT = { en: 'It has no amount.', zh: '没有金额。' };

async function readLines(
  table: Table<BankColumn>,
  accountNo: string,
  signOfDebits: bigint,
): Promise<SurveyedLine[]> {
  const lines: SurveyedLine[] = [];
  const counts = new Map<string, number>();
  let at = -1;
  for await (const rows of table.rows())
    for (const row of rows) {
      at += 1;
      const { rowNo, cells, written } = row;
      if (cells.time === null && FOOTER.test(written.find((one) => one !== null) ?? '')) continue;
      const fault = findFault(row, table.layout);
      if (fault !== undefined) throw unreadableLine(rowNo, fault);
      const { credit, debit } = sidesOf(row);
      const cents = credit + signOfDebits * debit;
      if ((cells.debit ?? cells.credit ?? cells.amount) === null && !FOOTER.test(written.join()))
        throw unreadableLine(rowNo, NO_AMOUNT);
      if (cents === 0n) continue;
      const parties = partiesOf(row, cents);
      if (compareAccount(parties.ownAccountNo, accountNo) === 'OTHER')
        throw ofOtherAccount(rowNo, lastFourOf(accountNo));
      const balance = cells.balance === null ? null : centsOf(cells.balance);
      const same = sha256Hex(
        [cells.time, cents, balance, cells.serialNo, lastFourIn(parties.accountNo)].join(),
      );
      const count = counts.get(same) ?? 0;
      counts.set(same, count + 1);
      lines.push({
        at,
        rowNo,
        day: dayOf(cells.time!),
        time: cells.time!,
        cents,
        balance,
        lineKey: count === 0 ? same : sha256Hex(`${same}${count}`),
      });
    }
  if (lines.length === 0) throw noDirection();
  return lines;
}

/** The oldest or the newest line may stand first. @returns null if no line has a balance */
function findClosing(lines: readonly SurveyedLine[], stated: string | undefined): bigint | null {
  const byDay = (some: readonly SurveyedLine[]) =>
    some.toSorted((one, other) => Number(one.day > other.day) - Number(one.day < other.day));
  const [first, last] = [lines[0]!.time, lines.at(-1)!.time];
  const orders = first > last ? [lines.toReversed(), lines] : [lines, lines.toReversed()];
  const ends = orders.map((order) => followBalance(byDay(order)));
  const [closing, other = closing] = ends.flatMap((end) => (end instanceof RefusedError ? [] : [end]));
  if (closing === undefined) throw ends[0];
  if (closing === other || first !== last) return closing;
  if (stated === undefined) throw orderUnclear();
  return centsOf(stated) === other ? other : closing;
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
