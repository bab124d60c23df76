/**
 * Compares a ledger with the books, asks about each difference, and applies the answers (CHG-1). It writes nothing.
 *
 * An answer mostly replaces cells, so that the ordinary check and write carry it out: "the file is out of date" puts the
 * books' value into the row. The whole file is compared first, because an open question holds back all rows of its roof.
 */
import { isReview, refusalOfDoubts } from '../../../../domain/imports/doubt.ts';
import type { RowRefusal } from '../../../../domain/imports/import.ts';
import type { Table, TableLayout, TableRow } from '../../../../files/table.ts';
import { listedRows } from '../../../../files/table-refusals.ts';
import { readCurrentMonth } from '../../../../store/clock.ts';
import type { Store } from '../../../../store/store.ts';
import type { CheckedRow, ImportContext } from '../../../imports/import-kind.ts';
import { readPayee } from '../../../payees/payee-rows.ts';
import { refusalOfPlan } from '../../../rent-plans/import/rent-plan-rows.ts';
import { cellFaultsOf, refusalOf } from '../../find-named.ts';
import { mapRows } from '../ledger/station-row-payees.ts';
import {
  STATION_COLUMNS,
  type StationColumn,
  type StationRow,
  type StationRowRequest,
} from '../ledger/station-rows.ts';
import { readRow } from '../mapping-rows.ts';
import { AbsentRoofs } from './absent-roofs.ts';
import { CARD_LEFT_OUT, CARD_OF_OUTDATED_NAME, reviewCards } from './cards.ts';
import { reviewCompanies } from './companies.ts';
import {
  type ComparedRow,
  findBookedRoofs,
  type KnownRow,
  type Review,
  type RowDecision,
  writtenCardOf,
} from './compared-row.ts';
import { reviewLeases } from './leases.ts';
import { reviewMappingTerms } from './mapping-terms.ts';
import { refuseMisplacedNumbers } from './misplaced-numbers.ts';
import { refuseTwoOwners, reviewOwners } from './owners.ts';
import { changesOfEvent } from './row-events.ts';
import { reviewOwnersOfRefusedRows } from './withheld-owners.ts';

type Checked = CheckedRow<StationColumn, StationRowRequest>;
type DecidedRow = StationRow & { readonly decision?: RowDecision };

const placeOf = ({ sheet, rowNo }: TableRow) => `${sheet}/${rowNo}`;
const roofOf = ({ cells }: TableRow) => cells.platformStationId ?? `no ${cells.platformStationNo}`;

/** Keeps the check of stations from counting a row as written. No receipt shows it. */
const HELD_BACK = { column: 'platformStationNo', message: { en: '', zh: '' } } as const;

/** The checked rows have the cells and the plans that the answers have given them. */
export async function* checkWithReview(
  store: Store,
  context: ImportContext,
  table: Table<StationColumn>,
  checkStations: (table: Table<StationColumn>) => AsyncIterable<readonly Checked[]>,
): AsyncGenerator<readonly Checked[]> {
  if (context.ask === undefined) return yield* checkStations(table);
  const isInteractive = isReview(context.statements.answers);
  const review = { store, context, isInteractive, currentMonth: await readCurrentMonth(store) };
  const absent = new AbsentRoofs(review, table);
  const decide = await compareTable(review, table, absent);
  for await (const checked of checkStations(mapRows(table, decide))) yield checked.map(refuseIfHeldBack);
  yield* absent.reviewMissing();
}

/** @returns a function that applies the answers to a row */
async function compareTable(review: Review, table: Table<StationColumn>, absent: AbsentRoofs) {
  const decisions = new Map<string, RowDecision>();
  const refusals = new Map<string, RowRefusal>();
  const owners = new Map<string, string>();
  const withoutCard = new Map([CARD_LEFT_OUT, CARD_OF_OUTDATED_NAME].map((note) => [note, [] as number[]]));
  for await (const tableRows of table.rows()) {
    const rows = await findRoofs(review.store, table.layout, tableRows);
    await absent.reviewNumbers(rows);
    if (review.isInteractive) {
      refuseTwoOwners(rows);
      refuseMisplacedNumbers(rows);
      await reviewOwnersOfRefusedRows(review, rows.filter(isRefusedButReadable));
    }
    // A price step has only its plan. Shifted cells say nothing, and may have a card number in any column (SEC-2).
    const sound = rows.filter(
      ({ row, decision }) =>
        decision.refusal === undefined &&
        row.faults.every(({ column }) => review.isInteractive && column !== null),
    );
    const known = sound.filter((one): one is KnownRow => one.roof !== null);
    await reviewOwners(review, known, owners);
    await reviewCards(review, known);
    await reviewCompanies(review, known);
    if (!review.isInteractive) continue;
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
    review.context.show?.({ warnings: [{ en: `Check ${rows.en}. ${en}`, zh: `请核对${rows.zh}：${zh}` }] });
  }
  return (row: StationRow): DecidedRow => {
    const [decision, refusal] = [decisions.get(placeOf(row)), refusals.get(roofOf(row))];
    if (decision === undefined) return row;
    if (refusal !== undefined)
      return { ...row, decision: { ...decision, refusal }, faults: [...row.faults, HELD_BACK] };
    const { cells, movesFromMonth, plan = row.plan } = decision;
    return { ...row, decision, movesFromMonth, plan, cells: { ...row.cells, ...cells } };
  };
}

/** A refused lease adds one fault without a column. Any further such fault means that the cells have shifted. */
function isRefusedButReadable({ row, decision }: ComparedRow): boolean {
  const isLeaseRefused = row.plan !== undefined && refusalOfPlan(row.plan, row.rowNo) !== null;
  const wholeRowFaults = row.faults.filter(({ column }) => column === null).length;
  return (isLeaseRefused || decision.refusal !== undefined) && wholeRowFaults <= Number(isLeaseRefused);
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

function refuseIfHeldBack(checked: Checked): Checked {
  const refusal = (checked.row as DecidedRow).decision?.refusal;
  if (refusal === undefined) return checked;
  const row = { ...checked.row, faults: checked.row.faults.filter((one) => one !== HELD_BACK) };
  return { row, verdict: { outcome: 'REFUSED', refusal: refusalOf([refusal, ...cellFaultsOf(row)]) } };
}

/** Adds the review's events and notes to the final verdicts. */
export async function* withDecisions(verdicts: AsyncIterable<readonly Checked[]>): AsyncGenerator<Checked[]> {
  for await (const checked of verdicts)
    yield checked.map((one) => ({ ...one, verdict: decidedVerdictOf(one) }));
}

function decidedVerdictOf({ row, verdict }: Checked): Checked['verdict'] {
  const { decision } = row as DecidedRow;
  if (decision === undefined || verdict.outcome === 'REFUSED') return verdict;
  const { event } = decision;
  const seenOwner = decision.seenOwner && { ...decision.seenOwner, writtenName: row.cells.householdName };
  const notes = [decision.note, verdict.note].filter((one) => one !== undefined);
  const noted = notes.length === 0 ? verdict : { ...verdict, note: refusalOf(notes) };
  if (event === undefined)
    return 'request' in noted ? { ...noted, request: { ...noted.request, seenOwner } } : noted;
  const named = {
    platformStationId: seenOwner!.platformStationId,
    platformStationNo: row.cells.platformStationNo!,
  };
  const request =
    'request' in verdict ? verdict.request : { named, company: null, station: null, mapping: null };
  return {
    ...noted,
    outcome: verdict.outcome === 'CREATED' ? 'CREATED' : 'CHANGED',
    request: { ...request, seenOwner, event },
    changes: { ...('changes' in verdict && verdict.changes), ...changesOfEvent(event, seenOwner!) },
  };
}
