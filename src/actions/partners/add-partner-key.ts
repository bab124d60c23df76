/** Stores a new API key of a partner. Two keys may be valid at once, so that a partner can change keys (ING-1). */
import { VALID_KEYS_MAX } from '../../domain/partners/partner.ts';
import { RefusedError } from '../../errors/errors.ts';
import { recordOperation } from '../../store/audit/operation-audit.ts';
import { Partner, PartnerCredential } from '../../store/entities/partner.ts';
import { countLivePartnerKeys } from '../../store/partners/partner-keys.ts';
import type { Store } from '../../store/store.ts';
import { noSuchPartner } from '../ledger/refusals.ts';

export type NewPartnerKey = Pick<
  PartnerCredential,
  'partnerOrgId' | 'keyHash' | 'label' | 'signing' | 'signingSecret'
>;

/**
 * @returns the key's id
 * @throws RefusedError if there is no such partner, or it has too many keys
 */
export function addPartnerKey(store: Store, key: NewPartnerKey, actor: string): Promise<string> {
  const { partnerOrgId, label, signing } = key;
  return store.transaction('create key', async (tx) => {
    // Lock the partner's row, so that two requests at the same time cannot exceed the limit.
    if ((await tx.lock(Partner, partnerOrgId)) === null) throw noSuchPartner(partnerOrgId);
    if ((await countLivePartnerKeys(tx, partnerOrgId)) >= VALID_KEYS_MAX) throw tooManyKeys();
    const created = await tx.add(PartnerCredential, key);
    await recordOperation(tx, {
      actor,
      action: 'CREDENTIAL_CREATE',
      target: partnerOrgId,
      before: null,
      after: { credentialId: created.id, label, signing },
      reason: null,
    });
    return created.id;
  });
}

function tooManyKeys(): RefusedError {
  return new RefusedError('conflict', 'TOO_MANY_KEYS', {
    en: `The partner already has ${VALID_KEYS_MAX} valid keys. Revoke one before you create another.`,
    zh: `该合作方已有 ${VALID_KEYS_MAX} 个有效密钥。请先吊销一个，再新建。`,
  });
}
