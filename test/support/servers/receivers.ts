/**
 * HTTP servers that behave like the receivers of messages. They check address, signature, format and size as the real
 * receivers do. Like the real ones, DingTalk, WeCom and Feishu answer with 200 even if they refuse a message.
 */
import { createHmac } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Webhook } from '../../../src/actions/messages/formats.ts';
import type { WebhookKind } from '../../../src/domain/messages/webhook-kind.ts';

export interface ReceivedMessage {
  readonly headers: IncomingMessage['headers'];
  // biome-ignore lint/suspicious/noExplicitAny: any JSON
  readonly body: any;
  /** The text that a person would read. */
  readonly text: string;
}

export interface Receiver {
  readonly webhook: Webhook;
  /** The accepted messages, in their order. */
  readonly received: ReceivedMessage[];
  /** Number of requests, including those that were refused or got no answer. */
  requestCount: number;
  /** If set, it handles the request of a valid message, which is then not accepted. */
  customHandler: ((request: IncomingMessage, response: ServerResponse) => void) | null;
  close(): Promise<void>;
}

const HOUR_MS = 3_600_000;
const TOKEN = 'token-0123456789';

interface Protocol {
  readonly path: string;
  readonly secret: string | null;
  /** @returns null if the message is valid, or else the refusal */
  readonly refusalOf: (message: {
    url: URL;
    headers: IncomingMessage['headers'];
    raw: string;
    // biome-ignore lint/suspicious/noExplicitAny: unknown input
    body: any;
    secret: string | null;
  }) => object | null;
  readonly successBody: object;
  // biome-ignore lint/suspicious/noExplicitAny: as above
  readonly textOf: (body: any) => string;
}

const hmac = (key: string | Buffer, text: string) => createHmac('sha256', key).update(text).digest('base64');

const PROTOCOLS: Readonly<Record<WebhookKind, Protocol>> = {
  dingtalk: {
    path: `/robot/send?access_token=${TOKEN}`,
    secret: 'SEC0123456789abcdef',
    refusalOf: ({ url, headers, raw, body, secret }) => {
      if (url.searchParams.get('access_token') !== TOKEN)
        return { errcode: 300005, errmsg: `token is not exist: ${url.searchParams.get('access_token')}` };
      const timestamp = url.searchParams.get('timestamp');
      if (secret !== null && !(Math.abs(Date.now() - Number(timestamp)) < HOUR_MS))
        return { errcode: 310000, errmsg: 'invalid timestamp' };
      if (secret !== null && url.searchParams.get('sign') !== hmac(secret, `${timestamp}\n${secret}`))
        return { errcode: 310000, errmsg: 'sign not match' };
      if (!/^application\/json; ?charset=utf-8$/.test(headers['content-type'] ?? ''))
        return { errcode: 43004, errmsg: 'invalid content type' };
      if (Buffer.byteLength(raw) > 20_000) return { errcode: 460101, errmsg: 'message too long' };
      const { title, text } = body.markdown ?? {};
      const isValid = body.msgtype === 'markdown' && Boolean(title) && Boolean(text);
      return isValid ? null : { errcode: 400105, errmsg: 'unsupported message' };
    },
    successBody: { errcode: 0, errmsg: 'ok' },
    textOf: (body) => body.markdown.text,
  },
  wecom: {
    path: `/cgi-bin/webhook/send?key=${TOKEN}`,
    secret: null,
    refusalOf: ({ url, body }) => {
      if (url.searchParams.get('key') !== TOKEN) return { errcode: 93000, errmsg: 'invalid webhook url' };
      if (body.msgtype !== 'markdown') return { errcode: 40008, errmsg: 'invalid message type' };
      const isTooLong = Buffer.byteLength(body.markdown.content) > 4_096;
      return isTooLong ? { errcode: 40058, errmsg: 'markdown.content exceed max length 4096' } : null;
    },
    successBody: { errcode: 0, errmsg: 'ok' },
    textOf: (body) => body.markdown.content,
  },
  feishu: {
    path: `/open-apis/bot/v2/hook/${TOKEN}`,
    secret: 'feishu-secret-1',
    refusalOf: ({ url, raw, body, secret }) => {
      if (!url.pathname.endsWith(TOKEN))
        return { code: 19001, msg: 'param invalid: incoming webhook access token invalid', data: {} };
      const age = Math.abs(Date.now() - Number(body.timestamp) * 1_000);
      if (secret !== null && !(age < HOUR_MS && body.sign === hmac(`${body.timestamp}\n${secret}`, '')))
        return { code: 19021, msg: 'sign match fail or timestamp is not within one hour from current time' };
      const post = body.content?.post?.zh_cn ?? body.content?.post?.en_us;
      const isValid = body.msg_type === 'post' && Array.isArray(post?.content) && raw.length <= 20_000;
      return isValid ? null : { code: 9499, msg: 'Bad Request', data: {} };
    },
    successBody: { code: 0, msg: 'success', data: {}, StatusCode: 0, StatusMessage: 'success' },
    textOf: (body) => {
      const { title, content } = body.content.post.zh_cn ?? body.content.post.en_us;
      const parts = content
        .flat()
        .map((part: { text: string; href?: string }) => part.text + (part.href ?? ''));
      return [title, ...parts].join('\n');
    },
  },
  json: {
    path: '/hooks/rooftally',
    secret: `whsec_${Buffer.from('0123456789abcdef0123456789abcdef').toString('base64')}`,
    refusalOf: ({ headers, raw, secret }) => {
      const id = headers['webhook-id'];
      const key = Buffer.from((secret ?? '').slice('whsec_'.length), 'base64');
      const signature = `v1,${hmac(key, `${id}.${headers['webhook-timestamp']}.${raw}`)}`;
      return secret === null || headers['webhook-signature'] === signature ? null : { error: 'signature' };
    },
    successBody: {},
    textOf: (body) => `${body.data.title}\n${body.data.text}`,
  },
};

export async function startReceiver(kind: WebhookKind, name: string = kind): Promise<Receiver> {
  const { path, secret, refusalOf, successBody, textOf } = PROTOCOLS[kind];
  const server = createServer(async (request, response) => {
    receiver.requestCount++;
    const chunks: Buffer[] = [];
    for await (const chunk of request) chunks.push(chunk);
    const raw = Buffer.concat(chunks).toString();
    const url = new URL(request.url!, 'http://receiver');
    const body = JSON.parse(raw);
    const refusal = refusalOf({ url, headers: request.headers, raw, body, secret });
    if (refusal === null && receiver.customHandler !== null) return receiver.customHandler(request, response);
    if (refusal === null) receiver.received.push({ headers: request.headers, body, text: textOf(body) });
    response.writeHead(refusal !== null && kind === 'json' ? 401 : 200, {
      'Content-Type': 'application/json',
    });
    response.end(JSON.stringify(refusal ?? successBody));
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const receiver: Receiver = {
    webhook: { name, kind, url: `http://127.0.0.1:${port}${path}`, secret },
    received: [],
    requestCount: 0,
    customHandler: null,
    close: async () => {
      server.closeAllConnections();
      server.close();
      await once(server, 'close');
    },
  };
  return receiver;
}

/** Answers every message with this status and content. */
export function answering(status: number, content: object | string): NonNullable<Receiver['customHandler']> {
  return (_request, response) => {
    response.writeHead(status);
    response.end(typeof content === 'string' ? content : JSON.stringify(content));
  };
}
