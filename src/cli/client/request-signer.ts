/** Signs requests for partners whose key requires it (ING-10), with the same code that verifies signatures. */
import { createHash, randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { contentDigestField } from '../../domain/partners/body-digest.ts';
import { signRequest } from '../../domain/partners/request-signature.ts';
import { Failure } from '../../errors/errors.ts';

export interface OutgoingRequest {
  readonly method: string;
  readonly url: string;
  /** The names are in lower case. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string | Blob;
}

export class RequestSigner {
  readonly #keyId: string;
  readonly #secret: Buffer;

  constructor(keyId: string, secret: Buffer) {
    this.#keyId = keyId;
    this.#secret = secret;
  }

  /** Returns the headers of the request and adds `content-digest`, `signature-input` and `signature`. */
  async sign({ method, url, headers, body }: OutgoingRequest): Promise<Record<string, string>> {
    const { pathname, search } = new URL(url);
    const digest = body === undefined ? {} : { 'content-digest': contentDigestField(await sha256(body)) };
    const signedHeaders: Record<string, string> = { ...headers, ...digest };
    const signature = signRequest(
      { method, target: pathname + search, field: (name) => signedHeaders[name] ?? null },
      {
        keyId: this.#keyId,
        secret: this.#secret,
        createdS: Math.floor(Date.now() / 1000),
        nonce: randomUUID(),
      },
    );
    return { ...signedHeaders, ...signature };
  }
}

/** A key with its signing secret, from the API's answer to the creation of the key. */
export interface CredentialFile {
  /** The API key. Undefined if the file does not contain it; it can then be given with `--key`. */
  readonly key: string | undefined;
  readonly signer: RequestSigner;
}

/**
 * Reads a key from a file, because other users of the machine can see secrets on the command line.
 * @param file the API's answer to the creation of the key, as JSON
 * @throws Failure if the file is not such an answer
 */
export function readCredentialFile(file: string): CredentialFile {
  const { id, key, signingSecret } = readJsonObject(file);
  if (typeof id !== 'string' || typeof signingSecret !== 'string')
    throw new Failure('CREDENTIAL_FILE', {
      en: `${file} has no "id" and "signingSecret". Use the answer to the creation of the key`,
      zh: `${file} 中没有 "id" 和 "signingSecret"。请使用创建密钥时的返回内容`,
    });
  return {
    key: typeof key === 'string' ? key : undefined,
    signer: new RequestSigner(id, Buffer.from(signingSecret, 'base64')),
  };
}

function readJsonObject(file: string): Record<string, unknown> {
  try {
    // `Object` turns JSON such as `null` into an object without our fields.
    return Object(JSON.parse(readFileSync(file, 'utf8')));
  } catch (error) {
    throw new Failure(
      'CREDENTIAL_FILE',
      {
        en: `${file} is not a readable JSON file`,
        zh: `${file} 不是可读取的 JSON 文件`,
      },
      { cause: error },
    );
  }
}

async function sha256(body: string | Blob): Promise<Buffer> {
  const hash = createHash('sha256');
  if (typeof body === 'string') hash.update(body);
  else for await (const chunk of body.stream()) hash.update(chunk);
  return hash.digest();
}
