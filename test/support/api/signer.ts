/**
 * Signs requests with an independent implementation of RFC 9421, so that our verification is tested against the
 * standard and not against our own code.
 */
import { createHash, createHmac, randomUUID } from 'node:crypto';
import { httpbis } from 'http-message-signatures';

export const COMPONENTS = ['@method', '@path', '@query', 'content-digest'];

export interface SigningKey {
  readonly keyId: string;
  /** The secret as the partner received it, in base64. */
  readonly secret: string;
}

/** How a signature differs from a valid one. */
export interface Deviation {
  readonly components?: readonly string[];
  readonly params?: readonly string[];
  readonly created?: Date;
  readonly expires?: Date;
  readonly nonce?: string;
  readonly alg?: string;
  /** Null: the request has no Content-Digest header. */
  readonly digest?: string | null;
}

export function digestOf(body: string | Uint8Array): string {
  return `sha-256=:${createHash('sha256').update(body).digest('base64')}:`;
}

/** @returns the headers of `message`, with digest and signature */
export async function signedHeaders(
  key: SigningKey,
  message: { method: string; url: string; headers: Record<string, string>; body?: string | Uint8Array },
  deviation: Deviation = {},
): Promise<Record<string, string>> {
  const { method, url, body } = message;
  const digest = deviation.digest === undefined && body !== undefined ? digestOf(body) : deviation.digest;
  const headers = { ...message.headers, ...(digest == null ? {} : { 'content-digest': digest }) };
  const fields =
    deviation.components ?? COMPONENTS.filter((name) => name !== 'content-digest' || body !== undefined);
  const signed = await httpbis.signMessage(
    {
      name: 'partner',
      key: {
        id: key.keyId,
        alg: deviation.alg ?? 'hmac-sha256',
        sign: async (data) => createHmac('sha256', Buffer.from(key.secret, 'base64')).update(data).digest(),
      },
      fields: [...fields],
      params: [...(deviation.params ?? ['created', 'nonce', 'keyid', 'alg'])],
      paramValues: {
        created: deviation.created ?? new Date(),
        nonce: deviation.nonce ?? randomUUID(),
        ...(deviation.expires === undefined ? {} : { expires: deviation.expires }),
      },
    },
    { method, url, headers },
  );
  return signed.headers as Record<string, string>;
}
