/** Judges the rent plans in a file of stations. A plan is written with all its rows, or not at all (IMP-18). */

import type { RowRefusal } from '../../../../domain/imports/import.ts';
import type { PaymentCycle } from '../../../../domain/ledger/payment-terms.ts';
import { refusalOfLease } from '../../../../domain/stations/review/lease-checks.ts';
import type { RoofLease } from '../../../../domain/stations/roof.ts';
import { findPartnerTerms } from '../../../../store/ledger/difference-inputs.ts';
import { withFault } from '../../../rent-plans/import/lease-of-rows.ts';
import type { PlannedStation } from '../../../rent-plans/import/rent-plan-rows.ts';
import { judgingPlans } from '../../../rent-plans/import/rent-plan-rows.ts';
import { findOwnStationIds } from '../../find-named.ts';
import type { LedgerCheck } from '../ledger/ledger-rows.ts';
import type { JudgedRow, Part, PartVerdict } from './parts.ts';

export function judgingRowPlans(check: LedgerCheck): Part {
  const { store } = check;
  const judgePlans = judgingPlans(check);
  const refuseSpoilt = refusingSpoiltLeases();
  const cycles = new Map<string | undefined, PaymentCycle | null | undefined>([[undefined, null]]);
  return async (all) => {
    const rows = all.filter(({ roof }) => roof.lease !== undefined);
    const verdicts = refuseSpoilt(rows);
    const open = rows.filter((one) => one.verdict.outcome !== 'REFUSED' && !verdicts.has(one));
    const ids = await findOwnStationIds(
      store,
      open.map(({ roof }) => roof),
    );
    const planned: PlannedStation[] = [];
    for (const [at, { roof, verdict }] of open.entries()) {
      const { partnerOrgId, paymentCycle } = ('request' in verdict && verdict.request.mapping) || {};
      if (!cycles.has(partnerOrgId))
        cycles.set(partnerOrgId, (await findPartnerTerms(store, partnerOrgId!))?.paymentCycle);
      planned.push({ roof, id: ids[at]!, cycle: paymentCycle ?? cycles.get(partnerOrgId) });
    }
    for (const [at, ofPlan] of (await judgePlans(planned)).entries()) {
      const named = { platformStationId: ids[at]!, platformStationNo: open[at]!.roof.platformStationNo! };
      verdicts.set(
        open[at]!,
        'request' in ofPlan ? { ...ofPlan, request: { named, plan: ofPlan.request } } : ofPlan,
      );
    }
    return verdicts;
  };
}

/** @returns a function that refuses the rows whose lease has a fault, or has lost a row to the refusal of another part */
function refusingSpoiltLeases(): (rows: readonly JudgedRow[]) => Map<JudgedRow, PartVerdict> {
  const spoilt = new WeakMap<RoofLease, RoofLease>();
  const leaseOf = ({ roof }: JudgedRow) => spoilt.get(roof.lease!) ?? roof.lease!;
  const spoil = (one: JudgedRow, refusal: RowRefusal) =>
    spoilt.set(one.roof.lease!, withFault(leaseOf(one), one.roof.rowNo, refusal));
  return (rows) => {
    // A further row that is refused, such as a buyer's, must not leave its days in the plan.
    for (const one of rows)
      if (one.verdict.outcome === 'REFUSED' && leaseOf(one).furtherRowNos.includes(one.roof.rowNo))
        spoil(one, one.verdict.refusal);
    const verdicts = new Map<JudgedRow, PartVerdict>();
    for (const one of rows) {
      const { roof, verdict } = one;
      if (verdict.outcome === 'REFUSED') {
        if (roof.lease!.first.rowNo === roof.rowNo) spoil(one, verdict.refusal);
        continue;
      }
      const refusal =
        roof.hasOnlyLease || spoilt.has(roof.lease!) ? refusalOfLease(leaseOf(one), roof.rowNo) : null;
      if (refusal !== null) verdicts.set(one, { outcome: 'REFUSED', refusal });
    }
    return verdicts;
  };
}
