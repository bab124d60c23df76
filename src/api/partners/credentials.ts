/**
 * The API keys of a partner. A new key is shown once; the database stores its SHA-256 (ING-1). A secret for signing
 * requests is also shown once, and stored encrypted (ING-10).
 */

import { randomBytes } from 'node:crypto';
import { z } from 'zod';
import { noSuchPartner } from '../../actions/ledger/refusals.ts';
import { addPartnerKey } from '../../actions/partners/add-partner-key.ts';
import { changeSigning, noSuchKey, revokeKey } from '../../actions/partners/change-keys.ts';
import { SIGNINGS } from '../../domain/partners/partner.ts';
import { sha256Hex } from '../../domain/sha256.ts';
import { KEY_LABEL_LENGTH_MAX } from '../../domain/text-lengths.ts';
import { instantOrNull, isoInstant } from '../../store/instant.ts';
import { listPartnerKeys, type PartnerKeyRow } from '../../store/partners/partner-keys.ts';
import { findPartner } from '../../store/partners/partners.ts';
import { sealSecret } from '../../store/secret-box.ts';
import { id, instant, listOf, namedSchema, text } from '../fields.ts';
import { reasonBody } from '../reason-body.ts';
import { readPathId } from '../refusals.ts';
import { type Call, command, show } from '../route.ts';

/** The list has no pages: a partner has at most two `live` (not revoked) keys, and few revoked ones. */
const SHOWN_MAX = 200;
const KEY_BYTES = 32;
const SIGNING_SECRET_BYTES = 32;

/** Whether requests with a key are signed. `NONE`: the key has no signing secret. */
const signing = z.enum(SIGNINGS);

/** A credential is an API key of a partner. */
const credential = namedSchema(
  'Credential',
  z.strictObject({
    id,
    label: text,
    /** False: the key is revoked. */
    live: z.boolean(),
    signing,
    createTime: instant,
    revokedAt: instant.nullable(),
  }),
);
const newCredential = namedSchema(
  'NewCredential',
  z.strictObject({
    id,
    partnerOrgId: id,
    label: text,
    signing,
    key: text.meta({ description: 'The API key. It is shown only in this response.' }),
    signingSecret: text.optional().meta({ description: 'The API key. It is shown only in this response.' }),
  }),
);

export const listCredentials = show('GET /partners/{partnerOrgId}/credentials', {
  id: 'listCredentials',
  summary: 'List the API keys of a partner, including revoked ones',
  ids: { partnerOrgId: noSuchPartner },
  answer: listOf('Credentials', credential),
  async read({ store }, { path: { partnerOrgId } }) {
    if ((await findPartner(store, partnerOrgId)) === null) throw noSuchPartner(partnerOrgId);
    const keys = await listPartnerKeys(store, partnerOrgId, SHOWN_MAX);
    return { items: keys.map(credentialView), nextCursor: null };
  },
});

const create = command('POST /partners/{partnerOrgId}/credentials', {
  id: 'createCredential',
  summary: 'Create an API key, with `signing` also a signing secret; both are shown only once',
  role: 'admin',
  publicIn: 'other',
  status: 201,
  ids: { partnerOrgId: noSuchPartner },
  body: z.strictObject({
    label: z.string().trim().max(KEY_LABEL_LENGTH_MAX).default(''),
    signing: z.enum(SIGNINGS).default('NONE'),
  }),
  answer: newCredential,
  async run({ store }, { label, signing }, { path: { partnerOrgId }, operator }) {
    const secret = signing === 'NONE' ? null : randomBytes(SIGNING_SECRET_BYTES);
    const key = `rt_${randomBytes(KEY_BYTES).toString('base64url')}`;
    const keyHash = sha256Hex(key);
    // The secret is bound to the key's hash, so it cannot be decrypted in another row.
    const signingSecret = secret === null ? null : sealSecret(store.secretKeys, secret, keyHash);
    const id = await addPartnerKey(
      store,
      { partnerOrgId, keyHash, label, signing, signingSecret },
      operator.name,
    );
    const secretField = secret === null ? {} : { signingSecret: secret.toString('base64') };
    return { id, partnerOrgId, label, signing, key, ...secretField };
  },
});

/** The partner tests its signatures while they are optional. Then they are made required. */
const setSigning = command('POST /partners/{partnerOrgId}/credentials/{id}/signing', {
  id: 'changeSigning',
  summary: 'Make signed requests optional or required for a key',
  role: 'admin',
  publicIn: 'other',
  body: z.strictObject({ signing: z.enum(['OPTIONAL', 'REQUIRED']) }),
  answer: credential,
  run: async ({ store }, { signing }, call) =>
    credentialView(await changeSigning(store, keyOf(call), signing)),
});

const revoke = command('POST /partners/{partnerOrgId}/credentials/{id}/revoke', {
  id: 'revokeCredential',
  summary: 'Revoke an API key immediately and permanently',
  role: 'admin',
  publicIn: 'other',
  body: reasonBody,
  answer: credential,
  run: async ({ store }, { reason = null }, call) =>
    credentialView(await revokeKey(store, keyOf(call), reason)),
});

export const CREDENTIAL_ROUTES = [listCredentials, create, setSigning, revoke] as const;

function keyOf({ path, operator }: Call<'/partners/{partnerOrgId}/credentials/{id}'>) {
  const partnerOrgId = readPathId(path.partnerOrgId, noSuchPartner);
  return { partnerOrgId, id: readPathId(path.id, noSuchKey), actor: operator.name };
}

function credentialView(key: PartnerKeyRow) {
  return {
    id: key.id,
    label: key.label,
    live: key.live,
    signing: key.signing,
    createTime: isoInstant(key.createTime),
    revokedAt: instantOrNull(key.revokedAt),
  };
}
