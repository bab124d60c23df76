/** The import of rent plans for stations that exist (IMP-18). */

import type { TableColumns, TableRow } from '../../../files/table.ts';
import type { StepwiseKind } from '../../imports/import-kind.ts';
import { cellFaultsOf, findRequiredStationIds, refusalOf } from '../../stations/find-named.ts';
import { readRow } from '../../stations/import/mapping-rows.ts';
import {
  COMPARED_HOUSEHOLD_HINT,
  NAMING_COLUMNS,
  OWN_STATION_NO_COLUMN,
} from '../../stations/import/station-columns.ts';
import { readPlans } from './file-plans.ts';
import { PLAN_COLUMNS, PLAN_HINTS, readLeaseTable } from './lease-table.ts';
import {
  judgePlans,
  outcomeOf,
  type RowPlan,
  refusalOfPlan,
  undoPlans,
  writePlans,
} from './rent-plan-rows.ts';

const { platformStationNo: _, householdName, ...otherNames } = NAMING_COLUMNS;
const COLUMNS = {
  platformStationNo: OWN_STATION_NO_COLUMN,
  householdName,
  ...PLAN_COLUMNS,
  firstDay: { ...PLAN_COLUMNS.firstDay, required: true },
  ...otherNames,
} as const satisfies TableColumns;
type Column = keyof typeof COLUMNS;

export const rentPlansKind: StepwiseKind<Column, RowPlan & { readonly platformStationId: string }> = {
  name: 'rent-plans',
  role: 'clerk',
  needs: 'partner-or-column',
  needsReasonToChange: true,
  columns: COLUMNS,
  readTable: (read, options) => readLeaseTable(read, COLUMNS, options),
  hints: { ...PLAN_HINTS, householdName: COMPARED_HOUSEHOLD_HINT },

  async *check(store, context, table) {
    const find = (rows: readonly TableRow<Column>[]) =>
      findRequiredStationIds(
        store,
        context.partnerOrgId,
        rows.map((row) => readRow(COLUMNS, row).cells),
      );
    const { plans } = await readPlans(store, context, table, async (rows) =>
      (await find(rows)).map(({ found }) => found),
    );
    for await (const rows of table.rows()) {
      const named = (await find(rows)).map(({ found: id, faults }, at) => {
        const [row, plan] = [rows[at]!, plans.get(id)!];
        const refusal =
          id === null ? refusalOf([...cellFaultsOf(row), ...faults]) : refusalOfPlan(plan, row.rowNo);
        return { row, id, plan, refusal };
      });
      const judged = await judgePlans(
        store,
        context,
        named.filter(({ refusal }) => refusal === null),
      );
      yield named.map(({ row, id, refusal }) => {
        if (refusal !== null) return { row, verdict: { outcome: 'REFUSED', refusal } };
        const verdict = judged.shift()!;
        if (!('request' in verdict)) return { row, verdict };
        return { row, verdict: { ...verdict, request: { ...verdict.request, platformStationId: id! } } };
      });
    }
  },

  undo: undoPlans,

  async write(tx, context, requests) {
    await writePlans(tx, context, requests);
    return requests.map((request) => ({ outcome: outcomeOf(request) }));
  },
};
