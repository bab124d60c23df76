/** Changes an API key of a partner: whether its requests must be signed (ING-10), and its revocation. */

import type { Signing } from '../../domain/partners/partner.ts';
import { RefusedError } from '../../errors/errors.ts';
import { recordOperation } from '../../store/audit/operation-audit.ts';
import { Partner, PartnerCredential } from '../../store/entities/partner.ts';
import { getPartnerKey, type PartnerKeyRow } from '../../store/partners/partner-keys.ts';
import type { Store } from '../../store/store.ts';
import { noSuchPartner } from '../ledger/refusals.ts';

interface KeyChange {
  readonly partnerOrgId: string;
  readonly id: string;
  readonly actor: string;
}

/** Locks the partner's row, so that the audit records the true value before the change. */
export function changeSigning(
  store: Store,
  { partnerOrgId, id, actor }: KeyChange,
  signing: Exclude<Signing, 'NONE'>,
): Promise<PartnerKeyRow> {
  return store.transaction('change signing', async (tx) => {
    if ((await tx.lock(Partner, partnerOrgId)) === null) throw noSuchPartner(partnerOrgId);
    const key = await tx.lock(PartnerCredential, { id, partnerOrgId });
    if (key === null) throw noSuchKey(id);
    if (!key.canSign()) throw cannotSign(id);
    const { label, signing: before } = key;
    if (before !== signing) {
      // Sets either value, OPTIONAL too. The transaction writes the changed entity.
      key.requireSigning(signing);
      await recordOperation(tx, {
        actor,
        action: 'CREDENTIAL_SIGNING',
        target: partnerOrgId,
        before: { credentialId: id, label, signing: before },
        after: { credentialId: id, label, signing },
        reason: null,
      });
    }
    return getPartnerKey(tx, partnerOrgId, id);
  });
}

/** Revoking a key again changes nothing. */
export function revokeKey(
  store: Store,
  { partnerOrgId, id, actor }: KeyChange,
  reason: string | null,
): Promise<PartnerKeyRow> {
  return store.transaction('revoke key', async (tx) => {
    const key = await tx.lock(PartnerCredential, { id, partnerOrgId });
    if (key === null) throw noSuchKey(id);
    if (key.revokedAt === null) {
      // The transaction writes the change of a locked entity automatically, before the key is read again below.
      key.revoke();
      await recordOperation(tx, {
        actor,
        action: 'CREDENTIAL_REVOKE',
        target: partnerOrgId,
        before: { credentialId: id, label: key.label, live: true },
        after: { credentialId: id, label: key.label, live: false },
        reason,
      });
    }
    return getPartnerKey(tx, partnerOrgId, id);
  });
}

export function noSuchKey(id: string): RefusedError {
  return new RefusedError('not-found', 'NO_SUCH_CREDENTIAL', {
    en: `This partner has no key with the id ${id.slice(0, 40)}.`,
    zh: `该合作方没有编号为 ${id.slice(0, 40)} 的密钥。`,
  });
}

function cannotSign(id: string): RefusedError {
  return new RefusedError('conflict', 'NO_SIGNING_SECRET', {
    en: `The key ${id} is revoked or has no signing secret. Create a new key with "signing".`,
    zh: `密钥 ${id} 已吊销或没有签名密钥。请新建密钥并设置 "signing"。`,
  });
}
