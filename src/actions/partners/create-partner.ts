/** Creates a partner with its slots at every stage. API keys are created separately. */

import { type PaymentBasis, type PaymentCycle, withBasisChange } from '../../domain/ledger/payment-terms.ts';
import { FIRST_BILL_MONTH, shanghaiMonth } from '../../domain/month.ts';
import { ensureSlots } from '../../engine/ensure-slots.ts';
import { RefusedError } from '../../errors/errors.ts';
import { recordOperation } from '../../store/audit/operation-audit.ts';
import { readMonthTimeMs } from '../../store/clock.ts';
import { hitsUniqueKey } from '../../store/duplicate-key.ts';
import { Partner } from '../../store/entities/partner.ts';
import { generatePartnerId } from '../../store/partners/partners.ts';
import { listPartnersNamed } from '../../store/stations/named.ts';
import type { Store } from '../../store/store.ts';

export interface NewPartner extends Pick<Partner, 'name' | 'paymentFlow' | 'tolerance'> {
  /** If it is left out, an id is generated (STN-2). */
  readonly partnerOrgId?: string | undefined;
  /** If it is left out, it is made from the id, and the name must be new. */
  readonly orgCode?: string | undefined;
  readonly versioned: boolean;
  readonly keepsVerdicts?: boolean;
  readonly comparesDeductions?: boolean;
  readonly paysToPayees?: boolean;
  readonly autoVerifyUpTo?: string | null;
  readonly roundingAllowance?: string;
  readonly paymentBasis?: PaymentBasis;
  readonly paymentCycle?: PaymentCycle | null;
  /** The number of slots, by stage. Stages that are left out have their default. */
  readonly caps: Parameters<typeof ensureSlots>[2];
}

/**
 * @returns the partner's id
 * @throws RefusedError `PARTNER_EXISTS`
 */
export async function createPartner(store: Store, partner: NewPartner, actor: string): Promise<string> {
  const { caps, paymentBasis: basis = 'RENT', paymentCycle = null, ...given } = partner;
  return store.transaction('create partner', async (tx) => {
    const partnerOrgId = partner.partnerOrgId ?? (await generatePartnerId(tx));
    const orgCode = partner.orgCode ?? `P${partnerOrgId}`;
    if (partner.orgCode === undefined && (await listPartnersNamed(tx, [partner.name])).length > 0)
      throw new RefusedError('conflict', 'PARTNER_EXISTS', {
        en: `A partner with the name “${partner.name}” already exists.`,
        zh: `名为“${partner.name}”的合作方已存在。`,
      });
    const currentMonth = shanghaiMonth(await readMonthTimeMs(tx));
    const isTaken = await hitsUniqueKey(async () => {
      const created = await tx.add(Partner, {
        ...given,
        partnerOrgId,
        orgCode,
        versioned: given.versioned ? 1 : 0,
        keepsVerdicts: given.keepsVerdicts ? 1 : 0,
        comparesDeductions: given.comparesDeductions === false ? 0 : 1,
        paysToPayees: given.paysToPayees ? 1 : 0,
        autoVerifyUpTo: given.autoVerifyUpTo ?? null,
        roundingAllowance: given.roundingAllowance ?? '0.00',
      });
      created.changeCaps(caps);
      created.changeTerms(
        withBasisChange(null, { basis, fromMonth: FIRST_BILL_MONTH }),
        paymentCycle,
        currentMonth,
      );
    });
    if (isTaken) throw partnerExists({ ...partner, orgCode });
    await ensureSlots(tx, partnerOrgId, caps);
    const operation = { action: 'PARTNER_CREATE' as const, target: partnerOrgId, reason: null };
    await recordOperation(tx, {
      ...operation,
      actor,
      before: null,
      after: { ...partner, partnerOrgId, orgCode },
    });
    return partnerOrgId;
  });
}

function partnerExists({ partnerOrgId, orgCode }: NewPartner): RefusedError {
  const id =
    partnerOrgId === undefined ? null : { en: `the id ${partnerOrgId} or `, zh: `编号为 ${partnerOrgId} 或` };
  return new RefusedError('conflict', 'PARTNER_EXISTS', {
    en: `A partner with ${id?.en ?? ''}the organisation code ${orgCode} already exists.`,
    zh: `${id?.zh ?? ''}机构代码为 ${orgCode} 的合作方已存在。`,
  });
}
