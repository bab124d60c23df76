// A small part of the Redis protocol (RESP), to ask a server a few questions without a client library.
//
// The first character of a reply is its type: `+OK` is a status, `-ERR …` an error, and `$5` announces a text of five
// bytes on the next line (`$-1`: there is no value). A command is `*` with the number of its words, followed by each
// word as such a text. Replies that are lists are not supported.

import { connect, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { nameWithVersion } from './programs.ts';

const LINE_END = '\r\n';

export interface RedisTarget {
  url: string;
  timeoutMs: number;
  signal?: AbortSignal;
}

/** Sends all commands at once and returns a reply for each. Rejects with the first error reply. */
export function askRedis(target: RedisTarget, commands: readonly (readonly string[])[]): Promise<string[]> {
  const url = new URL(target.url);
  const login = loginOf(url);
  const allCommands = [...login, ...commands];
  return new Promise((resolve, reject) => {
    const socket = openSocket(url);
    const fail = (error: Error) => {
      socket.destroy();
      reject(error);
    };
    let received = '';
    // In latin1 each byte is one character, so the announced lengths can be used on the string.
    socket.setEncoding('latin1');
    socket.setTimeout(target.timeoutMs, () => fail(new Error(`no answer in ${target.timeoutMs} ms`)));
    socket.once('error', fail);
    socket.once('close', () => reject(new Error('the connection was closed without an answer')));
    target.signal?.addEventListener('abort', () => fail(new Error('given up')), { once: true });
    socket.on('data', (chunk) => {
      received += chunk;
      const replies = parseReplies(received, allCommands.length);
      if (!replies) return;
      socket.destroy();
      const refusal = replies.find((reply) => reply.startsWith('-'));
      if (refusal) reject(new Error(refusal.slice(1)));
      else resolve(replies.slice(login.length).map((reply) => reply.slice(1)));
    });
    socket.write(allCommands.map(encodeCommand).join(''));
  });
}

/** Resolves to text such as "Redis 8.0.6". Rejects while the server is still loading its data. */
export async function readRedisVersion(target: RedisTarget): Promise<string> {
  const [, info] = await askRedis(target, [['PING'], ['INFO', 'server']]);
  const valkey = /^valkey_version:(\S+)/m.exec(info ?? '')?.[1];
  if (valkey) return nameWithVersion({ flavour: 'valkey', version: valkey });
  return nameWithVersion({
    flavour: 'redis',
    version: /^redis_version:(\S+)/m.exec(info ?? '')?.[1] ?? 'unknown',
  });
}

function openSocket(url: URL): Socket {
  const address = { host: url.hostname, port: Number(url.port || 6379) };
  return url.protocol === 'rediss:' ? connectTls({ ...address, servername: url.hostname }) : connect(address);
}

function loginOf(url: URL): string[][] {
  if (!url.password) return [];
  const password = decodeURIComponent(url.password);
  return [url.username ? ['AUTH', decodeURIComponent(url.username), password] : ['AUTH', password]];
}

function encodeCommand(words: readonly string[]): string {
  const parts = words.map((word) => `$${Buffer.byteLength(word)}\r\n${word}\r\n`);
  return `*${words.length}\r\n${parts.join('')}`;
}

/** Returns the replies, or null while some are incomplete. The first character of a reply shows its type. */
function parseReplies(text: string, count: number): string[] | null {
  const replies: string[] = [];
  let offset = 0;
  while (replies.length < count) {
    const lineEnd = text.indexOf(LINE_END, offset);
    if (lineEnd < 0) return null;
    const line = text.slice(offset, lineEnd);
    offset = lineEnd + LINE_END.length;
    if (line === '$-1') {
      // A missing value is returned like an empty text.
      replies.push('$');
    } else if (line.startsWith('$')) {
      const valueEnd = offset + Number(line.slice(1));
      if (text.length < valueEnd + LINE_END.length) return null;
      replies.push(`$${text.slice(offset, valueEnd)}`);
      offset = valueEnd + LINE_END.length;
    } else {
      replies.push(line);
    }
  }
  return replies;
}
