/** Creates a partner with its slots at every stage. API keys are created separately. */
import { RefusedError } from '../../errors.ts';
import { hitsUniqueKey } from '../../store/duplicate-key.ts';
import { Partner } from '../../store/entities/partner.ts';
import { recordOperation } from '../../store/people/operation-audit.ts';
import type { Store } from '../../store/transaction.ts';
import { ensureSlots } from '../../tasks/ensure-slots.ts';

export interface NewPartner
  extends Pick<Partner, 'partnerOrgId' | 'orgCode' | 'name' | 'paymentFlow' | 'tolerance'> {
  readonly versioned: boolean;
  /** The number of slots, by stage. Stages that are left out have their default. */
  readonly caps: Parameters<typeof ensureSlots>[2];
}

/** @throws RefusedError `PARTNER_EXISTS` */
export async function createPartner(store: Store, partner: NewPartner, actor: string): Promise<void> {
  const { caps, ...given } = partner;
  await store.transaction('create partner', async (tx) => {
    const isTaken = await hitsUniqueKey(async () => {
      const created = await tx.add(Partner, { ...given, versioned: given.versioned ? 1 : 0 });
      created.changeCaps(caps);
    });
    if (isTaken) throw partnerExists(partner);
    await ensureSlots(tx, partner.partnerOrgId, caps);
    const operation = { action: 'PARTNER_CREATE' as const, target: partner.partnerOrgId, reason: null };
    await recordOperation(tx, { ...operation, actor, before: null, after: { ...partner } });
  });
}

function partnerExists({ partnerOrgId, orgCode }: NewPartner): RefusedError {
  return new RefusedError('conflict', 'PARTNER_EXISTS', {
    en: `A partner with the id ${partnerOrgId} or the organisation code ${orgCode} already exists.`,
    zh: `编号为 ${partnerOrgId} 或机构代码为 ${orgCode} 的合作方已存在。`,
  });
}
