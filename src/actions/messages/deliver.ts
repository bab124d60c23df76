/** Sends one message to one webhook. Failures are returned as a result, not thrown. It takes at most ten seconds. */
import { hideCredentials, textOf } from '../../errors/error-text.ts';
import { composeMessage, LISTED_MAX, repeatedLine, testMessage, type Wording } from './compose.ts';
import { contentOf } from './data.ts';
import { FORMATS, type ReplyResult, type Request, type Webhook } from './formats.ts';
import type { News } from './news.ts';

export const SEND_TIMEOUT_MS = 10_000;
/** Longer than sending takes, so that there is time to store the result. */
export const SEND_LEASE_MS = 3 * SEND_TIMEOUT_MS;
const ANSWER_BYTES_MAX = 64 * 1024;
const ANSWER_LENGTH_MAX = 300;
/** Shorter parts of an address, such as `send`, are ordinary words and not keys. */
const CREDENTIAL_LENGTH_MIN = 8;

export interface Delivery {
  /** The same for each attempt to send this message. */
  readonly id: string;
  /** The events to report, all of one kind, oldest first. */
  readonly news: readonly News[];
  /** Whether an earlier attempt may have arrived. */
  readonly repeated: boolean;
}

export interface SendResult extends ReplyResult {
  /** False: the receiver was not reached, or said nothing. */
  readonly hasResponded: boolean;
}

export function deliver(webhook: Webhook, delivery: Delivery, wording: Wording): Promise<SendResult> {
  return send(webhook, writeRequest(webhook, delivery, wording));
}

export function deliverTest(webhook: Webhook, wording: Wording): Promise<SendResult> {
  const nowMs = Date.now();
  const message = testMessage(wording);
  const outgoing = { id: `test-${nowMs}`, message, language: wording.language, type: 'test', data: {} };
  return send(webhook, FORMATS[webhook.kind].write(outgoing, webhook, nowMs));
}

/** Names as many pushes or rules as fit into the receiver's size limit. */
function writeRequest(webhook: Webhook, { id, news, repeated }: Delivery, wording: Wording): Request {
  const { write, bytesMax } = FORMATS[webhook.kind];
  const content = { id, language: wording.language, ...contentOf(news) };
  // Programs recognise a repeated message by its id.
  const repeatNotice = repeated && webhook.kind !== 'json' ? [repeatedLine(wording)] : [];
  for (let listedMax = LISTED_MAX; ; listedMax--) {
    const { title, lines } = composeMessage(news, wording, listedMax);
    const message = { title, lines: [...lines, ...repeatNotice] };
    const request = write({ ...content, message }, webhook, Date.now());
    if (Buffer.byteLength(request.body) <= bytesMax || listedMax === 0) return request;
  }
}

async function send(webhook: Webhook, { url, headers, body }: Request): Promise<SendResult> {
  try {
    const response = await fetch(url, {
      method: 'POST',
      headers,
      body,
      // Redirects are not followed, because the message could then go to an unknown address. The operator sees the
      // answer and can correct the webhook's address.
      redirect: 'manual',
      signal: AbortSignal.timeout(SEND_TIMEOUT_MS),
    });
    const { outcome, answer } = FORMATS[webhook.kind].judge(response.status, await readStartOfBody(response));
    return { outcome, answer: redactAnswer(answer, webhook), hasResponded: true };
  } catch (error) {
    // `refused`: the message has certainly not arrived. `unclear`: it may have.
    const outcome = wasNeverSent(error) ? 'refused' : 'unclear';
    return { outcome, answer: redactAnswer(reasonOf(error), webhook), hasResponded: false };
  }
}

async function readStartOfBody(response: Response): Promise<string> {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of response.body ?? []) {
    chunks.push(chunk);
    bytes += chunk.length;
    if (bytes >= ANSWER_BYTES_MAX) break;
  }
  return Buffer.concat(chunks).toString();
}

/** Error codes of failures that occur before the request is sent. */
const NEVER_SENT =
  /^(ECONNREFUSED|ENOTFOUND|EAI_AGAIN|EHOSTUNREACH|ENETUNREACH|UND_ERR_CONNECT_TIMEOUT|CERT_|DEPTH_ZERO_|SELF_SIGNED_|UNABLE_TO_|ERR_TLS_)/;

function wasNeverSent(error: unknown): boolean {
  return NEVER_SENT.test(codeOf(error));
}

function codeOf(error: unknown): string {
  const cause = error instanceof Error ? error.cause : null;
  return String((cause as { code?: unknown } | null)?.code ?? '');
}

function reasonOf(error: unknown): string {
  if (error instanceof Error && error.name === 'TimeoutError')
    return `no answer within ${SEND_TIMEOUT_MS / 1000} s`;
  const code = codeOf(error);
  return code === '' ? textOf(error) : `no answer (${code})`;
}

/** Removes credentials, because the answer is stored and logged, and may contain the key from the webhook's address. */
function redactAnswer(answer: string, { url, secret }: Webhook): string {
  const { pathname, searchParams } = new URL(url);
  const credentials = [...searchParams.values(), pathname.split('/').at(-1)!, secret ?? ''];
  const hidden = credentials
    .filter((credential) => credential.length >= CREDENTIAL_LENGTH_MIN)
    .reduce((text, credential) => text.replaceAll(credential, '…'), hideCredentials(answer));
  return hidden.replace(/\p{Cc}/gu, ' ').slice(0, ANSWER_LENGTH_MAX);
}
