/**
 * Replaces each row for several months by its monthly bills, so that the push has only ordinary bills. The verdicts on
 * these bills are joined again, because each row of the file has one receipt (IMP-63).
 */

import { isPeriod, monthsOfPeriod } from '../../../domain/bill-period.ts';
import { findAnswer } from '../../../domain/imports/doubt.ts';
import type { RowRefusal, ShownChanges } from '../../../domain/imports/import.ts';
import { inSteps } from '../../../domain/in-steps.ts';
import { BILL_AMOUNTS, moneyText, sumOf } from '../../../domain/money.ts';
import { type PeriodSplit, SPLIT_PERIOD, splitPeriod } from '../../../domain/pushes/period-split.ts';
import { periodRefusal, proposedWith } from '../../../domain/pushes/period-words.ts';
import { joinSentences } from '../../../domain/text.ts';
import { RefusedError } from '../../../errors/errors.ts';
import { TABLE_LIMITS } from '../../../files/read-table.ts';
import type { TableRow } from '../../../files/table.ts';
import type { Db } from '../../../store/db.ts';
import type { CheckedRow, ImportContext, RowVerdict } from '../../imports/import-kind.ts';
import type { DoubtFinder } from '../../imports/screened-kind.ts';
import type { PushColumn } from '../push-columns.ts';
import { billRows, type PushTable } from '../table-events.ts';
import { readPeriodMonths } from './period-months.ts';

const BILLS_AT_ONCE = 500;

type Checked = CheckedRow<PushColumn, null>;
type Verdicts = AsyncIterable<readonly Checked[]> | [];
/** By the position of the row in the table. Rows for a single month have no entry. */
type Splits = Map<number, PeriodSplit>;

const SEVERAL_MONTHS = {
  question: SPLIT_PERIOD,
  finding: { en: 'The row covers several months.', zh: '此行包含多个月份。' },
};

export const periodRows: DoubtFinder = async () => async (rows) =>
  rows.map(({ cells }) => (isPeriod(cells.billYearMonth) ? [SEVERAL_MONTHS] : []));

const refused = (refusal: RowRefusal) => ({ outcome: 'REFUSED', refusal }) as const;

/** @throws RefusedError if the monthly bills exceed the limit of a file */
export async function planSplits(db: Db, context: ImportContext, table: PushTable): Promise<Splits> {
  const splits: Splits = new Map();
  if (findAnswer(SPLIT_PERIOD, context.statements.answers) !== 'split') return splits;
  const rowsPerMonth = await countRowsPerMonth(table);
  let start = 0;
  for await (const rows of billRows(db, context.partnerOrgId!, table)) {
    const periods = rows.flatMap(({ row, station }, at) => {
      if (!isPeriod(row.cells.billYearMonth)) return [];
      const stationNo = String(station.get('partnerStationNo'));
      return { row, position: start + at, stationNo, months: monthsOfPeriod(row.cells.billYearMonth!) };
    });
    const known = await readPeriodMonths(db, context.partnerOrgId!, periods);
    const judge = (period: (typeof periods)[number]): PeriodSplit => {
      const { row, months } = period;
      if (row.faults.length > 0)
        return refused({
          code: 'INVALID_FIELD',
          message: joinSentences(row.faults.map(({ message }) => message)),
        });
      if (!known.has(period)) return refused(periodRefusal('UNKNOWN_STATION'));
      const twice = months.filter((month) => rowsPerMonth.get(keyOf(row, month))! > 1);
      if (twice.length > 0) return refused(periodRefusal('PERIOD_OVERLAPS', twice));
      return splitPeriod(row.cells, known.get(period)!);
    };
    for (const period of periods) splits.set(period.position, judge(period));
    start += rows.length;
  }
  return splits;
}

const keyOf = ({ cells }: TableRow<PushColumn>, month: string): string =>
  `${month} ${cells.partnerStationNo}`;

async function countRowsPerMonth(table: PushTable): Promise<Map<string, number>> {
  const counts = new Map<string, number>();
  for await (const rows of table.rows()) {
    const keys = rows.flatMap((row) =>
      monthsOfPeriod(row.cells.billYearMonth ?? '').map((month) => keyOf(row, month)),
    );
    for (const key of keys) counts.set(key, (counts.get(key) ?? 0) + 1);
    if (counts.size > TABLE_LIMITS.rowsMax)
      throw new RefusedError('too-large', 'TOO_MANY_ROWS', {
        en: `The rows would become more than ${TABLE_LIMITS.rowsMax} monthly bills. Divide the stations among several files.`,
        zh: `拆分后的月度账单将超过 ${TABLE_LIMITS.rowsMax} 笔。请按电站分成多个文件。`,
      });
  }
  return counts;
}

const billsOf = (split: PeriodSplit) => ('bills' in split ? split.bills : []);

/** The result shares the rows of the given table, and needs no disposal of its own. */
export function monthlyTable(table: PushTable, splits: Splits): PushTable {
  if (splits.size === 0) return table;
  return {
    ...table,
    rowCount: [...splits.values()].reduce(
      (count, split) => count + billsOf(split).length - 1,
      table.rowCount,
    ),
    async *rows() {
      let position = 0;
      for await (const rows of table.rows()) {
        const monthly = rows.flatMap((row) => {
          const split = splits.get(position++);
          return split ? billsOf(split).map((bill) => ({ ...row, cells: { ...row.cells, ...bill } })) : [row];
        });
        yield* inSteps(monthly, BILLS_AT_ONCE);
      }
    },
  };
}

/** @param verdicts for the rows of `monthlyTable` */
export async function* joinVerdicts(
  table: PushTable,
  splits: Splits,
  verdicts: Verdicts,
): AsyncGenerator<readonly Checked[]> {
  if (splits.size === 0) return yield* verdicts;
  await using monthly = oneByOne(verdicts);
  let position = 0;
  for await (const rows of table.rows()) {
    const joined: Checked[] = [];
    for (const row of rows) {
      const split = splits.get(position++);
      const bills: Checked[] = [];
      while (bills.length < (split ? billsOf(split).length : 1)) bills.push((await monthly.next()).value);
      const verdict = split && ('bills' in split ? verdictOfPeriod(bills) : split);
      joined.push(verdict ? { row, verdict: { ...verdict, amount: row.cells.rent } } : bills[0]!);
    }
    yield joined;
  }
}

async function* oneByOne(verdicts: Verdicts): AsyncGenerator<Checked> {
  for await (const group of verdicts) yield* group;
}

/**
 * A row is pushed whole or not at all, so a split of which the push would not write one month is replaced by a refusal.
 * @param joined the result of `joinVerdicts`
 * @returns whether a split was replaced
 */
export async function refuseIncompleteSplits(splits: Splits, joined: Verdicts): Promise<boolean> {
  if (splits.size === 0) return false;
  const incomplete: Splits = new Map();
  let position = 0;
  for await (const { verdict } of oneByOne(joined)) {
    if (verdict.outcome === 'REFUSED' && 'bills' in (splits.get(position) ?? {}))
      incomplete.set(position, refused(verdict.refusal));
    position++;
  }
  for (const [at, refusal] of incomplete) splits.set(at, refusal);
  return incomplete.size > 0;
}

/** Its `changes` have the rent of each month, so the preview shows the split and the start can insist on it. */
function verdictOfPeriod(bills: readonly Checked[]): RowVerdict<null> {
  const changes: Record<string, ShownChanges[string]> = {};
  const months: Record<string, string> = {};
  for (const { row, verdict } of bills) {
    const [month, rent] = [row.cells.billYearMonth!, row.cells.rent!];
    if (verdict.outcome === 'REFUSED') return refused(verdict.refusal);
    if (verdict.outcome === 'UNCHANGED') return refused(periodRefusal('PERIOD_HAS_NEWER_BILL', [month]));
    const { rent: ofRent, ...others } = verdict.changes ?? {};
    months[month] = rent;
    changes[month] = ofRent ?? [verdict.outcome === 'CREATED' ? null : rent, rent];
    for (const [name, [before, after]] of Object.entries(others)) {
      const earlier = BILL_AMOUNTS.some((one) => one === name) ? changes[name] : undefined;
      changes[name] = earlier
        ? [totalOf([earlier[0], before]), totalOf([earlier[1], after])]
        : [before, after];
    }
  }
  const last = bills.at(-1)!;
  const proposal = last.verdict.found?.proposal ?? null;
  const consequences = Map.groupBy(
    bills.flatMap(({ verdict }) => Object.entries(verdict.consequences ?? {})),
    ([name]) => name,
  );
  return {
    outcome: bills.every(({ verdict }) => verdict.outcome === 'CREATED') ? 'CREATED' : 'CHANGED',
    request: null,
    changes,
    months,
    found: { proposal },
    consequences: Object.fromEntries(
      [...consequences].map(([name, all]) => [name, totalOf(all.map(([, sum]) => sum))]),
    ),
    ...(proposal !== null && { note: proposedWith(last.row.cells.billYearMonth!) }),
  };
}

const totalOf = (values: readonly (string | null)[]): string | null =>
  values.every((value) => value === null) ? null : moneyText(sumOf(values));
