/**
 * Compares the rows of a ledger with the books, asks about each difference, and keeps the changes that the answers select
 * (CHG-1). All rows are compared before the first is judged, because an open question holds back all rows of its roof.
 */

import type { AnsweredDoubt } from '../../../../domain/imports/doubt.ts';
import { refusalOfDoubts } from '../../../../domain/imports/doubt.ts';
import type { RowRefusal } from '../../../../domain/imports/import.ts';
import { CARD_LEFT_OUT } from '../../../../domain/stations/review/card-checks.ts';
import type { LedgerChecks } from '../../../../domain/stations/review/checks.ts';
import { CARD_OF_OUTDATED_NAME } from '../../../../domain/stations/review/owner-checks.ts';
import type {
  ComparedRow,
  RoofCheck,
  RoofDifference,
} from '../../../../domain/stations/review/roof-check.ts';
import type { Roof, RoofChange, WantedRoof } from '../../../../domain/stations/roof.ts';
import { placeOf } from '../../../../domain/stations/roof.ts';
import type { Text } from '../../../../domain/text.ts';
import { listedRows } from '../../../../files/table-refusals.ts';
import type { CheckContext } from '../../../imports/import-kind.ts';
import type { CompleteRoofs, DecidedRow, LedgerCheck, ScreenedLedger } from '../ledger/ledger-rows.ts';
import { roofOf } from '../ledger/read-roofs.ts';
import type { RoofSurvey } from '../ledger/survey-ledger.ts';
import type { NumberMeaning } from './absent-roofs.ts';
import { AbsentRoofs } from './absent-roofs.ts';
import { listHoldersInFile } from './number-holders.ts';
import { readBooks, readMoney } from './read-books.ts';

export interface Comparison {
  /** For each roof, the stored station that it names. */
  findStationIds(check: LedgerCheck, roofs: readonly Roof[]): Promise<(string | null)[]>;
  /** For what several rows state together, such as a lease. @returns a function that adds this to a group of rows */
  readAcrossRows?(check: LedgerCheck, rows: ScreenedLedger): Promise<CompleteRoofs>;
  /** A row with a new number may be a stored roof, and the file may lack roofs (CHG-9, CHG-10). */
  readonly findsAbsentRoofs?: true;
  readonly checks: LedgerChecks;
}

/** A row while it goes through the checks. */
interface RowInCheck extends ComparedRow {
  wanted: WantedRoof;
  /** All changes so far. */
  readonly changes: RoofChange[];
  readonly doubts: AnsweredDoubt[];
}

const roofKeyOf = (roof: Roof): string =>
  roof.platformStationId ??
  (roof.platformStationNo === null
    ? `${roof.partnerName}/${roof.partnerStationNo}`
    : `no ${roof.platformStationNo}`);

/** @returns the rows with their wanted roofs, and after them a row for each missing roof whose lease an answer ends */
export async function compareRoofs(
  check: LedgerCheck,
  kind: Comparison,
  survey: RoofSurvey,
  ledger: ScreenedLedger,
): Promise<{ rows(): AsyncIterable<readonly DecidedRow[]> }> {
  const complete = (await kind.readAcrossRows?.(check, ledger)) ?? (async (rows) => rows.map(roofOf));
  const absent = kind.findsAbsentRoofs && new AbsentRoofs(check, survey, ledger);
  const holdersInFile = await listHoldersInFile(check.store, survey, ledger);
  /** By the place of the row. A row that nothing changes has no entry. */
  const changes = new Map<string, RoofChange>();
  const refusals = new Map<string, RowRefusal>();
  const withheldOwners = new Map<string, ComparedRow>();
  const withoutCard = new Map([CARD_LEFT_OUT, CARD_OF_OUTDATED_NAME].map((note) => [note, [] as number[]]));

  for await (const group of ledger.rows()) {
    const roofs = await complete(group);
    const named = await kind.findStationIds(check, roofs);
    const numbers = (await absent?.askAboutNewNumbers(roofs, named)) ?? named.map((id) => ({ id }));
    const books = await readBooks(
      check,
      roofs,
      numbers.map(({ id }) => id),
      holdersInFile,
    );
    const rows = roofs.map((written, at): RowInCheck => {
      const { change, doubt }: NumberMeaning = numbers[at]!;
      const row = { written, wanted: written, books: books[at]!, changes: [], doubts: doubt ? [doubt] : [] };
      if (change) apply(row, change);
      return row;
    });

    await runChecks(check, kind.checks.first, rows, withheldOwners);
    const sound = rows.filter(({ wanted }) => !wanted.refusal && !wanted.hasOnlyLease && !wanted.isShifted);
    await runChecks(check, kind.checks.rest, sound, withheldOwners);

    for (const row of rows) {
      const { written, wanted } = row;
      const refusal = wanted.refusal ?? refusalOfDoubts(row.doubts);
      if (refusal !== null) refusals.set(roofKeyOf(written), refusal);
      if (row.changes.length > 0) changes.set(placeOf(written), Object.assign({}, ...row.changes));
      if (wanted.withheldOwner) withheldOwners.set(row.books.roof!.station.id, row);
      if (wanted.note) withoutCard.get(wanted.note)?.push(written.rowNo);
    }
  }
  for (const [{ message }, rowNos] of withoutCard)
    if (rowNos.length > 0) warnOfRows(check.context, rowNos, message);

  function decide(roof: WantedRoof): WantedRoof {
    const refusal = refusals.size === 0 ? undefined : refusals.get(roofKeyOf(roof));
    const change = refusal === undefined ? changes.get(placeOf(roof)) : { refusal };
    return change === undefined ? roof : { ...roof, ...change };
  }
  async function* rows() {
    for await (const group of ledger.rows()) {
      const roofs = await complete(group);
      yield group.map((row, at) => ({ ...row, wanted: decide(roofs[at]!) }));
    }
    if (absent) yield* absent.askAboutMissing();
  }
  return { rows };
}

/** @param earlier by station: a row of an earlier group whose owner is not written */
async function runChecks(
  { store, context }: LedgerCheck,
  checks: readonly RoofCheck[],
  rows: readonly RowInCheck[],
  earlier: ReadonlyMap<string, ComparedRow>,
): Promise<void> {
  const byStation = Map.groupBy<string | undefined, ComparedRow>(rows, ({ books }) => books.roof?.station.id);
  for (const [id, own] of byStation) if (earlier.has(id!)) own.unshift(earlier.get(id!)!);
  const rowsOfRoof = (row: RowInCheck) =>
    row.books.roof === null ? [row] : byStation.get(row.books.roof.station.id)!;

  for (const findDifference of checks) {
    const differing: (readonly [RowInCheck, RoofDifference])[] = [];
    for (const row of rows) {
      const difference = findDifference(row, rowsOfRoof(row));
      // A change that needs no answer is applied at once, so that the roof's next row sees it.
      if (difference?.doubts !== undefined) differing.push([row, difference]);
      else if (difference !== null) apply(row, difference.changeFor([]));
    }
    if (differing.length === 0) continue;

    const withMoney = differing.filter(([, { doubts }]) => typeof doubts === 'function');
    const moneyOf = await readMoney(
      store,
      withMoney.map(([row]) => row.books.roof!),
    );
    const asked = differing.map(([{ written, books }, { doubts = [] }]) => {
      const about = { rowNo: written.rowNo, cells: written };
      return (typeof doubts === 'function' ? doubts(moneyOf(books.roof!)) : doubts).map((one) => ({
        ...one,
        about,
      }));
    });
    const answered = (await context.ask(asked.flat())).values();
    for (const [at, [row, difference]] of differing.entries()) {
      const own = asked[at]!.map(() => answered.next().value!);
      row.doubts.push(...own);
      apply(row, difference.changeFor(own));
    }
  }
}

function apply(row: RowInCheck, change: RoofChange): void {
  row.wanted = { ...row.wanted, ...change };
  row.changes.push(change);
}

function warnOfRows(context: CheckContext, rowNos: readonly number[], { en, zh }: Text): void {
  const rows = listedRows(rowNos);
  context.show({ warnings: [{ en: `Check ${rows.en}. ${en}`, zh: `请检查${rows.zh}：${zh}` }] });
}
