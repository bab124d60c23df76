/**
 * POST /admin/api/v1/partners/{partnerOrgId}/credentials: creates an API key for the partner. The key is shown only in
 * this answer; the database stores its SHA-256. Two keys may be active at once, so that a partner can change from one
 * to the next (ING-1). With `signing`, a secret for signing requests is created too. It is also shown only once, and
 * stored encrypted (ING-10).
 */

import { randomBytes } from 'node:crypto';
import type { RequestHandler } from 'express';
import { z } from 'zod';
import { SIGNINGS, VALID_KEYS_MAX } from '../domain/partner.ts';
import { sha256Hex } from '../domain/sha256.ts';
import { KEY_LABEL_LENGTH_MAX } from '../domain/text-lengths.ts';
import { Problem } from '../http/problem.ts';
import { type SecretKey, sealSecret } from '../http/secret-box.ts';
import { noSuchPartner } from '../ledger/refusals.ts';
import { Partner, PartnerCredential } from '../store/entities/partner.ts';
import { countLivePartnerKeys } from '../store/partners/partner-keys.ts';
import { recordOperation } from '../store/people/operation-audit.ts';
import type { Store } from '../store/transaction.ts';
import { operatorName } from './authenticate.ts';
import { readBody } from './read-body.ts';
import { readPathId } from './refusals.ts';

const KEY_BYTES = 32;
const SIGNING_SECRET_BYTES = 32;

export const newCredentialBody = z.strictObject({
  label: z.string().trim().max(KEY_LABEL_LENGTH_MAX).default(''),
  signing: z.enum(SIGNINGS).default('NONE'),
});

/** @param secretKeys the server's own keys, with which signing secrets are encrypted */
export function createCredential(
  store: Store,
  secretKeys: readonly SecretKey[],
): RequestHandler<{ partnerOrgId: string }> {
  return async (request, response) => {
    const partnerOrgId = readPathId(request.params.partnerOrgId, noSuchPartner);
    const { label, signing } = readBody(request, newCredentialBody);
    const secret = signing === 'NONE' ? null : randomBytes(SIGNING_SECRET_BYTES);
    const key = `rt_${randomBytes(KEY_BYTES).toString('base64url')}`;
    const keyHash = sha256Hex(key);
    const encryptedSecret = secret === null ? null : encrypt(secretKeys, secret, keyHash);
    const id = await store.transaction('create key', async (tx) => {
      // Lock the partner's row, so that two requests at the same time cannot exceed the limit.
      if ((await tx.lock(Partner, partnerOrgId)) === null) throw noSuchPartner(partnerOrgId);
      if ((await countLivePartnerKeys(tx, partnerOrgId)) >= VALID_KEYS_MAX) throw tooManyKeys();
      const created = await tx.add(PartnerCredential, {
        partnerOrgId,
        keyHash,
        label,
        signing,
        signingSecret: encryptedSecret,
      });
      await recordOperation(tx, {
        actor: operatorName(request),
        action: 'CREDENTIAL_CREATE',
        target: partnerOrgId,
        before: null,
        after: { credentialId: created.id, label, signing },
        reason: null,
      });
      return created.id;
    });
    const secretField = secret === null ? {} : { signingSecret: secret.toString('base64') };
    response.status(201).json({ id, partnerOrgId, label, signing, key, ...secretField });
  };
}

/** Encrypts the secret and binds it to the key's hash. Copied to another row, it cannot be decrypted. */
function encrypt(secretKeys: readonly SecretKey[], secret: Uint8Array, keyHash: string): string {
  const [first, ...others] = secretKeys;
  if (first === undefined)
    throw new Problem(409, 'SIGNING_NOT_CONFIGURED', {
      en: 'Signing secrets cannot be stored: no secret key is configured. Set ROOFTALLY_SECRET_KEYS and restart.',
      zh: '未配置用于保存签名密钥的主密钥。请设置 ROOFTALLY_SECRET_KEYS 后重启。',
    });
  return sealSecret([first, ...others], secret, keyHash);
}

function tooManyKeys(): Problem {
  return new Problem(409, 'TOO_MANY_KEYS', {
    en: `The partner already has ${VALID_KEYS_MAX} valid keys. Revoke one before you create another.`,
    zh: `该合作方已有 ${VALID_KEYS_MAX} 个有效密钥。请先吊销一个，再新建。`,
  });
}
