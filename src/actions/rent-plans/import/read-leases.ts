/** Reads the leases of a whole file into one lease for each station, with its questions and warnings (IMP-17, IMP-24). */

import { findAnswer, refusalOfDoubts, takesLikely } from '../../../domain/imports/doubt.ts';
import type { RowRefusal } from '../../../domain/imports/import.ts';
import { isUnread } from '../../../domain/imports/presets.ts';
import type { Question } from '../../../domain/imports/question.ts';
import { earlierMonth } from '../../../domain/month.ts';
import type { Lease } from '../../../domain/rent-plans/lease.ts';
import { monthsOf, NO_END, namesPeriod, readLease } from '../../../domain/rent-plans/lease.ts';
import type { LeaseColumn } from '../../../domain/rent-plans/lease-columns.ts';
import { MOUNTING, type RentUnit } from '../../../domain/rent-plans/lease-headings.ts';
import { defaultBillFromMonth, yearlyRentOf } from '../../../domain/rent-plans/rent-plan.ts';
import { RoofLeases } from '../../../domain/rent-plans/roof-leases.ts';
import type { Roof, RoofLease } from '../../../domain/stations/roof.ts';
import { saysNoEnd } from '../../../files/filler-words.ts';
import type { TableRow } from '../../../files/table.ts';
import { readCurrentMonth } from '../../../store/clock.ts';
import type { Db } from '../../../store/db.ts';
import { findUsualFirstMonth } from '../../../store/rent-plans/rent-plans.ts';
import type { ImportContext } from '../../imports/import-kind.ts';
import { askAboutFile } from '../../imports/import-kind.ts';
import { cellFaultsOf, refusalOf } from '../../stations/find-named.ts';
import type { LedgerCheck, ScreenedLedger } from '../../stations/import/ledger/ledger-rows.ts';
import { roofOf } from '../../stations/import/ledger/read-roofs.ts';
import { readPlausibleLeases } from './implausible-rents.ts';
import type { LeaseOfRows, RoofPart } from './lease-of-rows.ts';
import { type LeaseLayout, PLAN_COLUMNS } from './lease-table.ts';
import { isEndColumn, PANELS_TOTAL, readFileTerms } from './lease-terms.ts';
import { beginAfterPaidDays } from './paid-until.ts';
import { NO_RENT, SOME_RENT, warningOf } from './plan-warnings.ts';
import { joinSecondRows } from './second-rows.ts';

const MOUNTING_HEADING =
  /安装(类型|方式|形式|位置)|屋[顶面](类型|形式)|坡[向面]|朝向|部位|组件(型号|规格)|mounting/i;
/** A remark such as 南坡调价 names no further mounting, and panels of another model may replace the former ones. */
const namesOnlyMounting = (cell: string, heading: string) =>
  !/型号|规格|功率/.test(heading) && (MOUNTING_HEADING.test(heading) || MOUNTING.exec(cell)?.[0] === cell);
const SAME_IN_ONE_LEASE = ['householdName', 'partnerName', 'partnerStationNo', 'changeFromMonth'] as const;
const SUBTOTAL = /^[小合总共]\s*计$/;

/** Whether the row has an amount, or a wrong cell in a column of the lease. */
export function hasLease({ cells, faults }: TableRow, columns: readonly LeaseColumn[]): boolean {
  return (
    columns.some(({ name, cell }) => name !== 'panels' && cells[cell] != null) ||
    faults.some(({ column }) => column !== null && column in PLAN_COLUMNS)
  );
}

/** Names the station of each roof; null if it has none. */
export type KeysOf = (roofs: readonly Roof[]) => Promise<(string | null)[]>;

/** One row's part of a lease, or why it cannot be read. */
type ReadPart = { readonly roof: Roof; readonly mounting: string; readonly lease: Lease | RowRefusal };

/**
 * @param isOptional a row without an amount has no lease, instead of being refused
 * @returns by the key of the station
 */
export async function readLeases(
  check: LedgerCheck,
  ledger: ScreenedLedger,
  keysOf: KeysOf,
  isOptional: boolean,
): Promise<{ readonly leases: Map<string | null, RoofLease>; readonly billFromMonth: string }> {
  const { store, context } = check;
  const billFromMonth = await findFirstMonth(store, context);
  const { ofStations, withoutRent, withGaps, questions } = await readParts(check, ledger, keysOf, isOptional);
  const unanswered = await listUnanswered(ledger, keysOf);
  const ofFile = { billFromMonth, isMonthChosen: context.statements.billFromMonth !== undefined };
  const isCountOpen = findAnswer(PANELS_TOTAL, context.statements.answers) === null;
  const added = [...ofStations].map(([key, parts]) => ({
    ...ofFile,
    ...addParts(parts, isCountOpen, unanswered.get(key)),
  }));
  const finished = await beginAfterPaidDays(check, await joinSecondRows(context, added));

  const leases = new Map<string | null, RoofLease>();
  for (const [at, key] of [...ofStations.keys()].entries()) {
    const { parts: _, ...lease } = finished[at]!;
    leases.set(key, lease);
    withoutRent.delete(key);
    if (lease.faults.size === 0 && lease.rows.every((row) => yearlyRentOf(row).isZero()))
      withoutRent.set(key, lease.first);
  }
  for (const key of withoutRent.keys()) withGaps.delete(key);
  for (const question of questions) await askAboutFile(context, question);
  context.show({
    billFromMonth,
    warnings: [...warningOf(withoutRent, NO_RENT), ...warningOf(withGaps, SOME_RENT)],
  });
  return { leases, billFromMonth };
}

/** Reads the terms of each row. */
async function readParts(check: LedgerCheck, ledger: ScreenedLedger, keysOf: KeysOf, isOptional: boolean) {
  const { columns, leaseColumns = [] } = check.table.layout as LeaseLayout;
  const { terms, priceUnit, leaseTerm } = readFileTerms(check.table, check.context.statements.answers);
  const unread = [...columns.entries()].filter(([, column]) => isUnread(column));
  const unreadIn = ({ written }: TableRow, isMeant: (cell: string, heading: string) => boolean) =>
    unread
      .flatMap(([at, { heading }]) =>
        written[at] != null && isMeant(written[at], heading) ? written[at] : [],
      )
      .join();
  const ends = columns.flatMap(({ name }, at) => (isEndColumn(name) ? at : []));
  const read = (row: TableRow, answeredUnit?: RentUnit) => {
    const faults = row.faults.filter(({ column }) => column === null || column in PLAN_COLUMNS);
    if (faults.length > 0) return refusalOf(cellFaultsOf({ ...row, faults }));
    const isOpen = ends.some((no) => saysNoEnd(row.written[no] ?? null));
    return readLease(row, { ...terms, answeredUnit, ...(isOpen && { term: NO_END }) });
  };
  const lacksUnit = (row: TableRow) =>
    leaseColumns.some(
      (one) => one.name !== 'panels' && row.cells[one.cell] != null && monthsOf(row, one) === null,
    ) && !namesPeriod(row);

  const ofStations = new Map<string, ReadPart[]>();
  const [withoutRent, withGaps] = [new Map<string, Roof>(), new Map<string, Roof>()];
  const questions = new Set<Question>();
  for await (const rows of ledger.rows()) {
    const roofs = rows.map(roofOf);
    const keys = await keysOf(roofs);
    const leases = await readPlausibleLeases(
      check,
      rows.filter((_, at) => keys[at] !== null),
      leaseColumns,
      read,
    );
    for (const [at, key] of keys.entries()) {
      if (key === null) continue;
      const [row, roof, parts] = [rows[at]!, roofs[at]!, ofStations.get(key) ?? []];
      if (isOptional && !hasLease(row, leaseColumns)) {
        withoutRent.set(key, roof);
        if (leaseColumns.some(({ cell }) => row.cells[cell] != null)) withGaps.set(key, roof);
        continue;
      }
      // The subtotal below the parts of a roof.
      if (parts.some(({ lease }) => 'rows' in lease) && unreadIn(row, (cell) => SUBTOTAL.test(cell)) !== '')
        continue;
      const lease = leases.get(row)!;
      if (lacksUnit(row)) questions.add(priceUnit);
      if (leaseTerm !== null) questions.add(leaseTerm);
      if ('rows' in lease && lease.isCountInDoubt) questions.add(PANELS_TOTAL);
      if ('rows' in lease && lease.lacksPrice) withGaps.set(key, roof);
      parts.push({ roof, lease, mounting: unreadIn(row, namesOnlyMounting) });
      ofStations.set(key, parts);
    }
  }
  return { ofStations, withoutRent, withGaps, questions };
}

const NO_FAULTS: RoofLease['faults'] = new Map();

/** Adds up the rows of one roof. @param unanswered its rows that wait, without which the others would make a wrong plan */
function addParts(
  all: readonly ReadPart[],
  isCountOpen: boolean,
  unanswered: RoofLease['faults'] = NO_FAULTS,
): Omit<LeaseOfRows, 'billFromMonth' | 'isMonthChosen'> {
  const first = all[0]!.roof;
  const sum = new RoofLeases();
  const [parts, furtherRowNos, faults] = [[] as RoofPart[], [] as number[], new Map<number, RowRefusal>()];
  for (const { roof, lease, mounting } of all) {
    if ('code' in lease) {
      faults.set(roof.rowNo, lease);
      continue;
    }
    const isOfSameLease = SAME_IN_ONE_LEASE.every((field) => [null, first[field]].includes(roof[field]));
    const part = { roof, rows: lease.rows, mounting, isOfSameLease };
    parts.push(part);
    if (sum.add(part) && roof !== first) furtherRowNos.push(roof.rowNo);
    if (lease.isCountInDoubt && isCountOpen)
      faults.set(roof.rowNo, { code: PANELS_TOTAL.code, message: PANELS_TOTAL.text });
  }
  for (const [rowNo, refusal] of unanswered) faults.set(rowNo, refusal);
  return {
    first,
    parts,
    rows: parts.length === 0 ? [] : sum.rows,
    furtherRowNos,
    faults: faults.size === 0 ? NO_FAULTS : faults,
  };
}

/** @returns by station, the refusals of its rows that wait for an answer */
async function listUnanswered({ unanswered }: ScreenedLedger, keysOf: KeysOf) {
  const refusals = new Map<string | null, Map<number, RowRefusal>>();
  for await (const rows of unanswered.rows())
    for (const [at, key] of (await keysOf(rows.map((row) => roofOf(row)))).entries())
      refusals.set(
        key,
        (refusals.get(key) ?? new Map()).set(rows[at]!.rowNo, refusalOfDoubts(rows[at]!.doubts)),
      );
  return refusals;
}

async function findFirstMonth(
  db: Db,
  { statements: { answers, billFromMonth } }: ImportContext,
): Promise<string> {
  if (billFromMonth != null) return billFromMonth;
  const currentMonth = await readCurrentMonth(db);
  const usual = takesLikely(answers) ? await findUsualFirstMonth(db) : null;
  if (usual === null) return defaultBillFromMonth(currentMonth);
  // Most roofs may be paid ahead, which says nothing about a new one.
  return earlierMonth(usual, currentMonth);
}
