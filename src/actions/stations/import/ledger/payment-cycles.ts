/** Finds the payment cycle that a new mapping would get from its row or its partner (AMT-3). */

import type { PaymentCycle } from '../../../../domain/ledger/payment-terms.ts';
import type { Roof } from '../../../../domain/stations/roof.ts';
import { requestedCycleOf } from '../../../../domain/stations/roof.ts';
import { findPartnerTerms } from '../../../../store/ledger/difference-inputs.ts';
import { findPartners } from '../../find-named.ts';
import type { LedgerCheck } from './ledger-rows.ts';

/** @returns a function for a group of roofs. It reads each partner's terms once. */
export function findingCycles({
  store,
  context,
}: LedgerCheck): (roofs: readonly Roof[]) => Promise<(PaymentCycle | null)[]> {
  const ofPartners = new Map<string | undefined, PaymentCycle | null>([[undefined, null]]);
  return async (roofs) => {
    const ids = (await findPartners(store, context.partnerOrgId, roofs)).map(
      ({ found }) => found?.partnerOrgId,
    );
    for (const id of new Set(ids))
      if (!ofPartners.has(id)) ofPartners.set(id, (await findPartnerTerms(store, id!))?.paymentCycle ?? null);
    return roofs.map((roof, at) => requestedCycleOf(roof) ?? ofPartners.get(ids[at])!);
  };
}
