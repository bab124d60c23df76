/**
 * Compares a ledger with the books, asks about each difference, and applies the answers (CHG-1). It writes nothing.
 *
 * An answer mostly replaces cells, so that the ordinary check and write carry it out: "the file is out of date" puts the
 * books' value into the row. The whole file is compared first, because an open question holds back all rows of its roof.
 */

import { refusalOfDoubts } from '../../../../domain/imports/doubt.ts';
import type { RowRefusal } from '../../../../domain/imports/import.ts';
import type { Table, TableLayout, TableRow } from '../../../../files/table.ts';
import { listedRows } from '../../../../files/table-refusals.ts';
import { readCurrentMonth } from '../../../../store/clock.ts';
import type { Store } from '../../../../store/store.ts';
import type { ImportContext } from '../../../imports/import-kind.ts';
import { readPayee } from '../../../payees/payee-rows.ts';
import { refusalOfPlan } from '../../../rent-plans/import/rent-plan-rows.ts';
import { cellFaultsOf, refusalOf } from '../../find-named.ts';
import { type Checked, isOpen, mapRows, type Pass, type PassVerdict } from '../ledger/pass.ts';
import { STATION_COLUMNS, type StationColumn, type StationRow } from '../ledger/station-rows.ts';
import { readRow } from '../mapping-rows.ts';
import { placeOf } from '../row-place.ts';
import { changesOfEvent } from '../write/row-events.ts';
import { AbsentRoofs } from './absent-roofs.ts';
import { CARD_LEFT_OUT, CARD_OF_OUTDATED_NAME, reviewCards } from './cards.ts';
import { reviewCompanies } from './companies.ts';
import {
  type ComparedRow,
  findBookedRoofs,
  type KnownRow,
  type Review,
  writtenCardOf,
} from './compared-row.ts';
import { reviewDetails } from './details.ts';
import { reviewLeases } from './leases.ts';
import { reviewMappingTerms } from './mapping-terms.ts';
import { refuseMisplacedNumbers } from './misplaced-numbers.ts';
import { readRepeatedHolders } from './number-holders.ts';
import { refuseTwoOwners, reviewOwners, type WithheldName } from './owners.ts';
import type { RowDecision } from './row-decision.ts';
import { reviewOwnersOfRefusedRows } from './withheld-owners.ts';

const roofOf = ({ cells }: TableRow) => cells.platformStationId ?? `no ${cells.platformStationNo}`;

interface ReviewedLedger {
  /** Its rows have the cells and the plans that the answers have given them. */
  readonly table: Table<StationColumn>;
  /** Asks about the roofs that the file lacks. Yields a row with the shortened plan for each lease that an answer ends. */
  endMissingRoofs(): AsyncIterable<readonly StationRow[]>;
}

export async function reviewLedger(
  store: Store,
  context: ImportContext,
  table: Table<StationColumn>,
): Promise<ReviewedLedger> {
  if (context.ask === undefined) return { table, async *endMissingRoofs() {} };
  const review = { store, context, currentMonth: await readCurrentMonth(store) };
  const absent = new AbsentRoofs(review, table);
  const decide = await compareTable(review, table, absent);
  return { table: mapRows(table, decide), endMissingRoofs: () => absent.reviewMissing() };
}

/** @returns a function that applies the answers to a row */
async function compareTable(review: Review, table: Table<StationColumn>, absent: AbsentRoofs) {
  const decisions = new Map<string, RowDecision>();
  const refusals = new Map<string, RowRefusal>();
  const owners = new Map<string, WithheldName>();
  const repeatedIds = await readRepeatedHolders(review.store, table);
  const withoutCard = new Map([CARD_LEFT_OUT, CARD_OF_OUTDATED_NAME].map((note) => [note, [] as number[]]));
  for await (const tableRows of table.rows()) {
    const rows = await findRoofs(review.store, table.layout, tableRows);
    await absent.reviewNumbers(rows);
    refuseTwoOwners(rows);
    refuseMisplacedNumbers(rows);
    await reviewOwnersOfRefusedRows(review, rows.filter(isRefusedButReadable));
    // A price step has only its plan. Shifted cells say nothing, and may have a card number in any column (SEC-2).
    const sound = rows.filter(
      ({ row, decision }) =>
        decision.refusal === undefined &&
        !row.hasOnlyPlan &&
        row.faults.every(({ column }) => column !== null),
    );
    const known = sound.filter((one): one is KnownRow => one.roof !== null);
    await reviewOwners(review, known, owners);
    await reviewCards(review, known);
    await reviewCompanies(review, known);
    await reviewDetails(review, sound, repeatedIds);
    await reviewMappingTerms(review, known);
    await reviewLeases(review, table.layout, sound);
    for (const { row, decision } of rows) {
      const refusal = decision.refusal ?? refusalOfDoubts(decision.doubts);
      if (refusal !== null) refusals.set(roofOf(row), refusal);
      if (decision.note !== undefined) withoutCard.get(decision.note)?.push(row.rowNo);
      decisions.set(placeOf(row), decision);
    }
  }
  for (const [{ message }, rowNos] of withoutCard) {
    if (rowNos.length === 0) continue;
    const [rows, { en, zh }] = [listedRows(rowNos), message];
    review.context.show?.({ warnings: [{ en: `Check ${rows.en}. ${en}`, zh: `请检查${rows.zh}：${zh}` }] });
  }
  return (row: StationRow): StationRow => {
    const [decision, refusal] = [decisions.get(placeOf(row)), refusals.get(roofOf(row))];
    if (decision === undefined) return row;
    if (refusal !== undefined) return { ...row, decision: { ...decision, refusal } };
    const { cells, movesFromMonth, plan = row.plan } = decision;
    return { ...row, decision, movesFromMonth, plan, cells: { ...row.cells, ...cells } };
  };
}

/** A fault without a column means that the row's cells have shifted. */
function isRefusedButReadable({ row, decision }: ComparedRow): boolean {
  const isLeaseRefused = row.plan !== undefined && refusalOfPlan(row.plan, row.rowNo) !== null;
  if (row.faults.some(({ column }) => column === null)) return false;
  return isLeaseRefused || (decision.refusal !== undefined && !row.hasOnlyPlan);
}

async function findRoofs(
  store: Store,
  { columns }: TableLayout,
  rows: readonly StationRow[],
): Promise<ComparedRow[]> {
  const read = rows.map((row) => readRow(STATION_COLUMNS, row).cells);
  const roofs = await findBookedRoofs(store, read);
  const holders = columns.flatMap(({ name }, at) => (name === 'holder' ? at : []));
  return rows.map((row, at) => {
    const { payee } = readPayee(row);
    const isHolderAssumed = holders.every((no) => row.written[no] == null);
    return {
      row,
      cells: read[at]!,
      roof: roofs[at] ?? null,
      card: payee && { ...writtenCardOf(store, payee), isHolderAssumed },
      decision: { cells: {}, doubts: [] },
    };
  });
}

export const refuseHeldBack: Pass = async (rows) => {
  const verdicts = new Map<Checked, PassVerdict>();
  for (const one of rows.filter(isOpen)) {
    const refusal = one.row.decision?.refusal;
    if (refusal !== undefined)
      verdicts.set(one, { outcome: 'REFUSED', refusal: refusalOf([refusal, ...cellFaultsOf(one.row)]) });
  }
  return verdicts;
};

/** Adds the review's events and notes, and the owner whom the review has seen. */
export const addDecisions: Pass = async (rows) =>
  new Map(
    rows.flatMap((one) => (one.row.decision ? [[one, verdictOfDecision(one.row, one.row.decision)]] : [])),
  );

function verdictOfDecision(
  { cells }: StationRow,
  { event, note, seenOwner: seen }: RowDecision,
): PassVerdict {
  const noted = note && { note };
  if (seen === undefined) return { outcome: 'UNCHANGED', ...noted };
  const named = { platformStationId: seen.platformStationId, platformStationNo: cells.platformStationNo! };
  const request = { named, seenOwner: { ...seen, writtenName: cells.householdName } };
  if (event === undefined) return { outcome: 'UNCHANGED', ...noted, request };
  return {
    outcome: 'CHANGED',
    ...noted,
    request: { ...request, event },
    changes: changesOfEvent(event, seen),
  };
}
