/**
 * Verifies signed requests of partners (HTTP Message Signatures, RFC 9421; ING-10). If a request has a signature, it
 * must be valid; some API keys require one.
 *
 * The signature is verified before the body arrives, and its time is compared with the database's clock. It covers the
 * body's digest, which the reader of the body compares after the last byte.
 *
 * A valid signature uses up its nonce at once, in a commit of its
 * own, so that the same request is never accepted twice, even if the process dies afterwards.
 */
import type { NextFunction, Request, RequestHandler, Response } from 'express';
import {
  acceptedSignature,
  type GivenSignature,
  isSignedWith,
  readSignature,
  type SignatureRequirements,
  type SignedMessage,
} from '../domain/partners/request-signature.ts';
import type { Text } from '../domain/text.ts';
import { RefusedError } from '../errors/errors.ts';
import type { Db } from '../store/db.ts';
import type { CredentialOwner } from '../store/partners/credentials.ts';
import { spendNonce } from '../store/partners/request-nonces.ts';
import { openSecret, type SecretKey } from '../store/secret-box.ts';
import { partnerOf } from './authenticate.ts';

export interface SigningSettings {
  /** The configured keys that protect the stored signing secrets. The first one encrypts, all can decrypt. */
  readonly secretKeys: readonly SecretKey[];
  /** The largest allowed difference between the signature's time and the database's clock, in both directions. */
  readonly windowMs: number;
}

const BODYLESS: ReadonlySet<string> = new Set(['GET', 'HEAD']);

const signatureBases = new WeakMap<Request, string>();

/** The text that was signed, line by line; null for a request without a signature. */
export function signatureBaseOf(request: Request): string | null {
  return signatureBases.get(request) ?? null;
}

/** Must come after `authenticatePartner`. Passes a refusal 401 to the error handler if the signature is not valid. */
export function verifySignature(db: Db, settings: SigningSettings): RequestHandler {
  return async (request: Request, _response: Response, next: NextFunction) => {
    const owner = partnerOf(request);
    const requirements = { keyId: owner.credentialId, withBody: !BODYLESS.has(request.method) };
    const read = readSignature(messageOf(request), requirements);
    if (read.kind === 'refused') throw refused(read.code, read.detail, requirements);
    if (read.kind === 'unsigned') {
      if (owner.signing === 'REQUIRED') throw unsigned(requirements);
    } else {
      await verify(db, settings, owner, requirements, read.signature);
      signatureBases.set(request, read.signature.base);
    }
    next();
  };
}

async function verify(
  db: Db,
  settings: SigningSettings,
  owner: CredentialOwner,
  requirements: SignatureRequirements,
  signature: GivenSignature,
): Promise<void> {
  if (owner.signingSecret === null) throw refused('SIGNATURE_NOT_SET_UP', NOT_SET_UP, requirements);
  // The secret is stored encrypted, and bound to the hash of its API key.
  const secret = openSecret(settings.secretKeys, owner.signingSecret, owner.keyHash);
  const diagnostics = { signatureBase: signature.base };
  if (!isSignedWith(secret, signature))
    throw refused('SIGNATURE_MISMATCH', MISMATCH, requirements, diagnostics);
  // `owner.nowMs` is the database's time when the API key was looked up.
  const late = () => outOfTime(owner.nowMs, settings.windowMs, signature, requirements);
  if (!isInTime(owner.nowMs, settings.windowMs, signature)) throw late();
  const spent = await spendNonce(db, {
    credentialId: owner.credentialId,
    nonce: signature.nonce,
    untilMs: signature.createdS * 1000 + settings.windowMs,
  });
  // The allowed time may have ended since the check above.
  if (spent === 'late') throw late();
  if (spent === 'used') throw refused('NONCE_USED', USED, requirements, diagnostics);
}

function isInTime(nowMs: number, windowMs: number, { createdS, expiresS }: GivenSignature): boolean {
  if (Math.abs(nowMs - createdS * 1000) > windowMs) return false;
  return expiresS === null || nowMs <= expiresS * 1000;
}

/** `headersDistinct` has all values of a repeated header; `request.get` would return only the first. */
function messageOf(request: Request): SignedMessage {
  return {
    method: request.method,
    target: request.originalUrl,
    field: (name) => request.headersDistinct[name]?.join(', ') ?? null,
  };
}

const NOT_SET_UP = {
  en: 'This key has no signing secret, so the signature cannot be verified. Send the request unsigned, or with a key that has a signing secret.',
  zh: '该密钥没有签名密钥，无法验证签名。请发送未签名的请求，或改用带签名密钥的密钥。',
};
const MISMATCH = {
  en: 'The signature is not the HMAC-SHA-256 of signatureBase with the signing secret of this key. Compare signatureBase with the text that you signed, line by line. If they are equal, you used a different secret.',
  zh: '签名与用该密钥的签名密钥对 signatureBase 计算的 HMAC-SHA-256 不一致。请逐行比对 signatureBase 与您签名的文本；如两者相同，则所用的签名密钥不正确。',
};
const USED = {
  en: 'This nonce was already used with this key. Sign every request with a new nonce, also when you send it again.',
  zh: '该 nonce 已使用过。每次请求（包括重新发送）都须使用新的 nonce 签名。',
};

function unsigned(requirements: SignatureRequirements): RefusedError {
  return refused(
    'SIGNATURE_REQUIRED',
    {
      en: 'This key accepts signed requests only. Send Signature-Input and Signature as shown in Accept-Signature (RFC 9421).',
      zh: '该密钥仅接受签名请求。请按 Accept-Signature 所示发送 Signature-Input 和 Signature（RFC 9421）。',
    },
    requirements,
  );
}

function outOfTime(
  nowMs: number,
  windowMs: number,
  signature: GivenSignature,
  requirements: SignatureRequirements,
): RefusedError {
  const members = {
    signatureBase: signature.base,
    serverTime: new Date(nowMs).toISOString(),
    windowMs,
  };
  const detail = {
    en: `The signature is expired, or was not created within ${windowMs} ms of serverTime. Correct your clock, and sign each request when you send it.`,
    zh: `签名已过期，或其创建时间与 serverTime 相差超过 ${windowMs} 毫秒。请校准时钟，并在发送请求时签名。`,
  };
  return refused('SIGNATURE_OUT_OF_TIME', detail, requirements, members);
}

function refused(
  code: string,
  detail: Text,
  requirements: SignatureRequirements,
  members: Readonly<Record<string, unknown>> = {},
): RefusedError {
  return new RefusedError('unauthorized', code, detail, members, {
    headers: { 'WWW-Authenticate': 'Bearer', 'Accept-Signature': acceptedSignature(requirements) },
  });
}
