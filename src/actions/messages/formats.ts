/**
 * The message formats of the receivers, according to their documentation: DingTalk (custom robots), WeCom (message
 * push), Feishu (custom bots), and JSON with a signature as defined by Standard Webhooks. The first three also answer
 * with status 200 when they refuse a message; the body contains the real result.
 */
import { createHmac } from 'node:crypto';
import type { WebhookKind } from '../../domain/messages/webhook-kind.ts';
import type { Language } from '../../domain/text.ts';
import type { Line, Message } from './compose.ts';

export interface Webhook {
  readonly name: string;
  readonly kind: WebhookKind;
  /** The address contains a key, so it is as secret as `secret`. */
  readonly url: string;
  /** The key for signing messages; null if they are not signed. */
  readonly secret: string | null;
}

export interface Outgoing {
  /** The same for each attempt to send this message. */
  readonly id: string;
  readonly message: Message;
  readonly language: Language;
  /** The content of the message as data, for programs. */
  readonly type: string;
  readonly data: Readonly<Record<string, unknown>>;
}

export interface Request {
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}

export interface ReplyResult {
  /** `limited`: the receiver accepts no more messages for a while. `unclear`: the message may have arrived. */
  readonly outcome: 'delivered' | 'refused' | 'limited' | 'unclear';
  /** A short text with the receiver's answer. */
  readonly answer: string;
}

interface Format {
  /** Maximum size of the request's body. */
  readonly bytesMax: number;
  /** How long to wait after `limited` before the next message. */
  readonly rateLimitPauseMs: number;
  write(outgoing: Outgoing, webhook: Webhook, nowMs: number): Request;
  /** Interprets the receiver's response. */
  judge(status: number, body: string): ReplyResult;
}

/** The error codes with which the receivers report too many messages. */
const RATE_LIMIT_CODES = {
  dingtalk: new Set([90030, 130101, 410100, 660026]),
  wecom: new Set([45009]),
  feishu: new Set([11232, 11233]),
};
const MINUTE_MS = 60_000;

export const FORMATS: Readonly<Record<WebhookKind, Format>> = {
  dingtalk: {
    bytesMax: 20_000,
    // After more than 20 messages in a minute, the robot accepts none for ten minutes.
    rateLimitPauseMs: 10 * MINUTE_MS,
    write: ({ message, language }, webhook, nowMs) => {
      const text = [`#### ${message.title}`, ...message.lines.map((line) => markdown(line, language))].join(
        '\n\n',
      );
      return post(signedAddress(webhook, nowMs), {
        msgtype: 'markdown',
        markdown: { title: message.title, text },
      });
    },
    judge: judgeByCode('errcode', 'errmsg', RATE_LIMIT_CODES.dingtalk),
  },
  wecom: {
    // WeCom limits only the content, which is slightly shorter than the body.
    bytesMax: 4_096,
    rateLimitPauseMs: MINUTE_MS,
    write: ({ message, language }, { url }) => {
      const content = [`**${message.title}**`, ...message.lines.map((line) => markdown(line, language))].join(
        '\n',
      );
      return post(url, { msgtype: 'markdown', markdown: { content } });
    },
    judge: judgeByCode('errcode', 'errmsg', RATE_LIMIT_CODES.wecom),
  },
  feishu: {
    bytesMax: 20_000,
    rateLimitPauseMs: MINUTE_MS,
    write: ({ message, language }, { url, secret }, nowMs) => {
      const content = message.lines.map((line) => [
        { tag: 'text', text: line.text },
        ...(line.url === null ? [] : [{ tag: 'a', text: ` ${LINK_TEXT[language]}`, href: line.url }]),
      ]);
      const words = { [language === 'zh' ? 'zh_cn' : 'en_us']: { title: message.title, content } };
      const signature = secret === null ? {} : signatureInBody(secret, nowMs);
      return post(url, { ...signature, msg_type: 'post', content: { post: words } });
    },
    judge: judgeByCode('code', 'msg', RATE_LIMIT_CODES.feishu),
  },
  json: {
    bytesMax: 1_000_000,
    rateLimitPauseMs: MINUTE_MS,
    write: ({ id, message, type, data }, webhook, nowMs) => {
      const text = message.lines.map((line) => line.text).join('\n');
      const timestamp = new Date(nowMs).toISOString();
      return standardRequest(
        id,
        { type, timestamp, data: { title: message.title, text, ...data } },
        webhook,
        nowMs,
      );
    },
    judge: (status) => ({
      outcome: isSuccess(status) ? 'delivered' : outcomeOf(status),
      answer: `HTTP ${status}`,
    }),
  },
};

const LINK_TEXT: Readonly<Record<Language, string>> = { en: 'Open', zh: '查看' };

function markdown({ text, url }: Line, language: Language): string {
  return url === null ? text : `${text} [${LINK_TEXT[language]}](${url})`;
}

function post(url: string, content: unknown): Request {
  return {
    url,
    headers: { 'Content-Type': 'application/json; charset=utf-8' },
    body: JSON.stringify(content),
  };
}

/** DingTalk's signature: the key is the secret, and the signed text is the time and the secret. */
function signedAddress({ url, secret }: Webhook, nowMs: number): string {
  if (secret === null) return url;
  const signed = new URL(url);
  signed.searchParams.set('timestamp', String(nowMs));
  signed.searchParams.set(
    'sign',
    createHmac('sha256', secret).update(`${nowMs}\n${secret}`).digest('base64'),
  );
  return signed.href;
}

/** Feishu's signature: the key is the time and the secret, and the signed text is empty. */
function signatureInBody(secret: string, nowMs: number): { timestamp: string; sign: string } {
  const timestamp = String(Math.floor(nowMs / 1000));
  return { timestamp, sign: createHmac('sha256', `${timestamp}\n${secret}`).digest('base64') };
}

/** A request as Standard Webhooks define it. Callbacks have this format too. */
export function standardRequest(
  id: string,
  content: object,
  { url, secret }: Pick<Webhook, 'url' | 'secret'>,
  nowMs: number,
): Request {
  const request = post(url, content);
  const seconds = String(Math.floor(nowMs / 1000));
  const signature = secret === null ? {} : standardSignature(secret, `${id}.${seconds}.${request.body}`);
  const headers = { 'webhook-id': id, 'webhook-timestamp': seconds, ...signature };
  return { ...request, headers: { ...request.headers, ...headers } };
}

function standardSignature(secret: string, signed: string): { 'webhook-signature': string } {
  const key = Buffer.from(secret.replace(/^whsec_/, ''), 'base64');
  return { 'webhook-signature': `v1,${createHmac('sha256', key).update(signed).digest('base64')}` };
}

/** For responses such as `{"errcode": 0, "errmsg": "ok"}`, in which the code 0 means success. */
function judgeByCode(
  codeField: string,
  textField: string,
  rateLimitCodes: ReadonlySet<unknown>,
): Format['judge'] {
  return (status, body) => {
    const answer = parseObject(body);
    const code = answer?.[codeField];
    if (typeof code !== 'number') return { outcome: outcomeOf(status), answer: `HTTP ${status}` };
    const text = `HTTP ${status}, ${codeField} ${code}: ${String(answer?.[textField] ?? '')}`;
    if (code === 0 && isSuccess(status)) return { outcome: 'delivered', answer: text };
    const isLimited = status === 429 || rateLimitCodes.has(code);
    return { outcome: isLimited ? 'limited' : 'refused', answer: text };
  };
}

/** Judges by the HTTP status, if the body has no result. After a proxy's error, the message may still have arrived. */
function outcomeOf(status: number): ReplyResult['outcome'] {
  if (status === 429) return 'limited';
  return isSuccess(status) || status >= 500 ? 'unclear' : 'refused';
}

function parseObject(text: string): Record<string, unknown> | null {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === 'object' ? (value as Record<string, unknown> | null) : null;
  } catch {
    return null;
  }
}

function isSuccess(status: number): boolean {
  return status >= 200 && status < 300;
}
