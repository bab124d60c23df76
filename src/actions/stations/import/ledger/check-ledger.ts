/**
 * Checks a file of stations, and writes nothing (STN-5). First the whole file is read for its plans, payees and
 * differences from the books; each of these readings hands its rows on to the next. Then each group of rows goes through
 * the passes, whose verdicts are merged.
 */
import type { Table } from '../../../../files/table.ts';
import type { Store } from '../../../../store/store.ts';
import type { ImportContext } from '../../../imports/import-kind.ts';
import { addDecisions, refuseHeldBack, reviewLedger } from '../review/review-ledger.ts';
import { readStations } from './check-station-rows.ts';
import { type Checked, mergeVerdicts, type Pass } from './pass.ts';
import { readDetails } from './station-row-details.ts';
import { readPayees } from './station-row-payees.ts';
import { readLedgerPlans } from './station-row-plans.ts';
import type { StationColumn, StationRow } from './station-rows.ts';

export async function* checkLedger(
  store: Store,
  context: ImportContext,
  table: Table<StationColumn>,
): AsyncGenerator<readonly Checked[]> {
  const plans = await readLedgerPlans(store, context, table);
  const details = await readDetails(store, context, table.layout);
  const payees = await readPayees(store, context, plans.table);
  const review = await reviewLedger(store, context, payees.table);
  const stations = await readStations(store, context, review.table);

  const passes = [refuseHeldBack, stations.pass, payees.pass, details.pass, plans.pass, addDecisions];
  for await (const rows of review.table.rows()) yield await judge(passes, rows);
  for await (const rows of review.endMissingRoofs()) yield await judge([plans.pass], rows);
  details.warn();
}

async function judge(passes: readonly Pass[], rows: readonly StationRow[]): Promise<Checked[]> {
  let checked = rows.map((row): Checked => ({ row, verdict: { outcome: 'UNCHANGED' } }));
  for (const pass of passes) {
    const verdicts = await pass(checked);
    checked = checked.map((one) => {
      const added = verdicts.get(one);
      if (added === undefined) return one;
      return { ...one, verdict: mergeVerdicts(one.verdict, added) };
    });
  }
  return checked;
}
