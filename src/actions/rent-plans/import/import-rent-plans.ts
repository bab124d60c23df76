/** The import of rent plans for stations that exist (IMP-18). */

import { RENT_PLAN_CHECKS } from '../../../domain/stations/review/checks.ts';
import { refusalOfLease } from '../../../domain/stations/review/lease-checks.ts';
import type { Roof, RowPlan } from '../../../domain/stations/roof.ts';
import type { TableColumns } from '../../../files/table.ts';
import type { RowVerdict, StepwiseKind } from '../../imports/import-kind.ts';
import { findRequiredStationIds, refusalOf } from '../../stations/find-named.ts';
import { otherOwners } from '../../stations/import/doubts/other-households.ts';
import { unexplainedTexts } from '../../stations/import/doubts/unexplained-cells.ts';
import type { Ledger } from '../../stations/import/ledger/check-ledger.ts';
import { checkLedger } from '../../stations/import/ledger/check-ledger.ts';
import type { DecidedRow, LedgerCheck } from '../../stations/import/ledger/ledger-rows.ts';
import { roofOf } from '../../stations/import/ledger/read-roofs.ts';
import {
  COMPARED_HOUSEHOLD_HINT,
  NAMING_COLUMNS,
  OWN_STATION_NO_COLUMN,
} from '../../stations/import/station-columns.ts';
import { PLAN_COLUMNS, PLAN_HINTS, readLeaseTable } from './lease-table.ts';
import { readLeases } from './read-leases.ts';
import { judgingPlans, outcomeOf, undoPlans, writePlans } from './rent-plan-rows.ts';

const { platformStationNo: _, householdName, ...otherNames } = NAMING_COLUMNS;
const COLUMNS = {
  platformStationNo: OWN_STATION_NO_COLUMN,
  householdName,
  ...PLAN_COLUMNS,
  firstDay: { ...PLAN_COLUMNS.firstDay, required: true },
  ...otherNames,
} as const satisfies TableColumns;
type Column = keyof typeof COLUMNS;

type PlanRequest = RowPlan & { readonly platformStationId: string };

const findNamed = ({ store, context }: LedgerCheck, roofs: readonly Roof[]) =>
  findRequiredStationIds(store, context.partnerOrgId, roofs);

const findIds = async (check: LedgerCheck, roofs: readonly Roof[]) =>
  (await findNamed(check, roofs)).map(({ found }) => found);

const LEDGER: Ledger<PlanRequest> = {
  columns: COLUMNS,
  readsCards: () => false,
  doubts: [unexplainedTexts, otherOwners],
  findStationIds: findIds,
  async readAcrossRows(check, ledger) {
    const { leases } = await readLeases(check, ledger, (roofs) => findIds(check, roofs), false);
    return async (rows) => {
      const roofs = rows.map(roofOf);
      return (await findIds(check, roofs)).map((id, at) => {
        const [roof, lease] = [roofs[at]!, leases.get(id)];
        return {
          ...roof,
          lease,
          hasOnlyLease: lease !== undefined && refusalOfLease(lease, roof.rowNo) !== null,
        };
      });
    };
  },
  checks: RENT_PLAN_CHECKS,
  async listChanges(check) {
    const judgePlans = judgingPlans(check);
    return { ofRows: (rows) => judgeRows(check, rows, judgePlans) };
  },
};

async function judgeRows(
  check: LedgerCheck,
  rows: readonly DecidedRow[],
  judgePlans: ReturnType<typeof judgingPlans>,
): Promise<RowVerdict<PlanRequest>[]> {
  const roofs = rows.map(({ wanted }) => wanted);
  const named = (await findNamed(check, roofs)).map(({ found: id, faults }, at) => {
    const roof = roofs[at]!;
    if (id === null || roof.lease === undefined)
      return { roof, id, refusal: refusalOf([...roof.faults, ...faults]) };
    return { roof, id, refusal: refusalOfLease(roof.lease, roof.rowNo) ?? roof.refusal ?? null };
  });
  const judged = await judgePlans(named.filter(({ refusal }) => refusal === null));
  return named.map(({ id, refusal }) => {
    if (refusal !== null) return { outcome: 'REFUSED', refusal };
    const verdict = judged.shift()!;
    return 'request' in verdict
      ? { ...verdict, request: { ...verdict.request, platformStationId: id! } }
      : verdict;
  });
}

export const rentPlansKind: StepwiseKind<Column, PlanRequest> = {
  name: 'rent-plans',
  role: 'clerk',
  needs: 'partner-or-column',
  needsReasonToChange: true,
  columns: COLUMNS,
  readTable: (read, options) => readLeaseTable(read, COLUMNS, options),
  hints: { ...PLAN_HINTS, householdName: COMPARED_HOUSEHOLD_HINT },

  check: (store, context, table) => checkLedger(store, context, table, LEDGER),

  undo: undoPlans,

  async write(tx, context, requests) {
    await writePlans(tx, context, requests);
    return requests.map((request) => ({ outcome: outcomeOf(request) }));
  },
};
