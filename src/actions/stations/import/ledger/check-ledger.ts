/**
 * Checks a file whose rows describe roofs: stations, mappings, rent plans or payees. It writes nothing (STN-5, CHG-1).
 *
 *     cells → typed roof → differences from the books → answers → changes
 *
 * A file is not held in memory, so each step that depends on other rows goes through the rows once.
 */
import type { FileTable, TableColumns } from '../../../../files/table.ts';
import { readCurrentMonth } from '../../../../store/clock.ts';
import type { Store } from '../../../../store/store.ts';
import type { CheckContext, CheckedRow, RowVerdict } from '../../../imports/import-kind.ts';
import { screenRows } from '../../../imports/screen-rows.ts';
import type { Comparison } from '../compare/compare-roofs.ts';
import { compareRoofs } from '../compare/compare-roofs.ts';
import { findingTexts } from '../doubts/unexplained-items.ts';
import type { DecidedRow, LedgerCheck, LedgerDoubts } from './ledger-rows.ts';
import { selectReady } from './ledger-rows.ts';
import type { LedgerRow } from './read-roofs.ts';
import { likelyRoofOf, roofOf, shownRow, withRoofs } from './read-roofs.ts';
import type { RoofSurvey } from './survey-ledger.ts';
import { surveyLedger } from './survey-ledger.ts';

/** The parts in which the kinds of ledger differ. */
export interface Ledger<Request> extends Comparison {
  readonly columns: TableColumns;
  readsCards(table: FileTable): boolean;
  /** They find the doubts about how a row is read, in this order. */
  readonly doubts: readonly LedgerDoubts[];
  /** @returns a function that gets the groups of rows in their order, and says what writing each row would change */
  listChanges(check: LedgerCheck, survey: RoofSurvey): Promise<ListChanges<Request>>;
}

export interface ListChanges<Request> {
  ofRows(rows: readonly DecidedRow[]): Promise<RowVerdict<Request>[]>;
  /** Called after the last row. */
  warn?(): void;
}

export async function* checkLedger<Request>(
  store: Store,
  context: CheckContext,
  table: FileTable,
  kind: Ledger<Request>,
): AsyncGenerator<CheckedRow<string, Request>[]> {
  const check = { store, context, table, currentMonth: await readCurrentMonth(store) };
  const { screened, survey } = await readLedger(check, kind);
  await using _ = screened;
  const shown = (checked: CheckedRow<string, Request>[]) => checked.map(withShownRow);

  // A roof that is missing from a continued file may still wait for its answer.
  const hasWork = !screened.isAllWithheld || context.continues !== undefined;
  if (screened.isAllWithheld)
    for await (const checked of screened.complete<Request>([])) yield shown(checked);
  if (hasWork) {
    const decided = await compareRoofs(check, kind, survey, selectReady(screened));
    const changes = await kind.listChanges(check, survey);
    for await (const rows of decided.rows()) {
      const verdicts = await changes.ofRows(rows);
      const judged = rows.map((row, at) => ({ row, verdict: verdicts[at]! }));
      for await (const checked of screened.complete(judged)) yield shown(checked);
    }
    changes.warn?.();
  }
}

/** Types the rows, surveys them, and asks how to read them. */
async function readLedger(check: LedgerCheck, kind: Ledger<unknown>) {
  const { store, context, table } = check;
  const readsCards = kind.readsCards(table);
  const ledger = withRoofs(store, table, { columns: kind.columns, readsCards });
  const textFinder = await findingTexts(store, context.partnerOrgId, table, readsCards);
  const { reading, roofs: survey } = await surveyLedger(ledger, textFinder);
  const finders = await Promise.all(kind.doubts.map((open) => open(check, reading)));
  const placeOf = (row: LedgerRow) => ({ rowNo: row.rowNo, cells: roofOf(row), likely: likelyRoofOf(row) });
  return { screened: await screenRows(context, ledger, finders, { placeOf }), survey };
}

function withShownRow<Request>({ row, verdict }: CheckedRow<string, Request>): CheckedRow<string, Request> {
  const { wanted } = row as Partial<DecidedRow>;
  const shown = shownRow(row as LedgerRow, wanted ?? roofOf(row as LedgerRow));
  if (!wanted?.card?.isHolderAssumed) return { row: shown, verdict };
  return { row: { ...shown, cells: { ...shown.cells, holder: wanted.card.holder } }, verdict };
}
