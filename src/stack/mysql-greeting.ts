// Reads the greeting that a MySQL or MariaDB server sends before any login. It contains the version.
//
// A server sends it only after its start-up statements have run. So the greeting also shows that the server is ready.

import { connect } from 'node:net';
import { type DatabaseFlavour, nameWithVersion } from './programs.ts';

const PROTOCOL_VERSION = 10;
const ERROR_PACKET = 0xff;
/** A packet begins with the length of its content and one byte for a sequence number. */
const LENGTH_BYTES = 3;
const HEADER_BYTES = LENGTH_BYTES + 1;
/** In an error packet, the message follows the marker (1 byte) and the error number (2 bytes). */
const ERROR_TEXT_OFFSET = HEADER_BYTES + 3;

/** Resolves to text such as "MySQL 9.7.0". Rejects if nothing answers or another kind of server does. */
export function readGreeting(target: {
  host: string;
  port: number;
  timeoutMs: number;
  signal?: AbortSignal;
}): Promise<string> {
  return new Promise((resolve, reject) => {
    const socket = connect({ host: target.host, port: target.port });
    const fail = (error: Error) => {
      socket.destroy();
      reject(error);
    };
    let received = Buffer.alloc(0);
    socket.setTimeout(target.timeoutMs, () => fail(new Error(`no answer in ${target.timeoutMs} ms`)));
    socket.once('error', fail);
    socket.once('close', () => reject(new Error('the connection was closed without a greeting')));
    target.signal?.addEventListener('abort', () => fail(new Error('given up')), { once: true });
    socket.on('data', (chunk: Buffer) => {
      received = Buffer.concat([received, chunk]);
      if (!isCompletePacket(received)) return;
      socket.destroy();
      try {
        resolve(parseGreeting(received));
      } catch (error) {
        reject(error);
      }
    });
  });
}

function isCompletePacket(packet: Buffer): boolean {
  return packet.length >= HEADER_BYTES && packet.length >= HEADER_BYTES + packet.readUIntLE(0, LENGTH_BYTES);
}

/** The handshake packet: length (3), sequence (1), protocol (1), version as text ending in a zero byte, … */
export function parseGreeting(packet: Buffer): string {
  const kind = packet[HEADER_BYTES];
  if (kind === ERROR_PACKET)
    throw new Error(`refused: ${packet.subarray(ERROR_TEXT_OFFSET).toString('utf8')}`);
  if (kind !== PROTOCOL_VERSION) throw new Error('the server is neither MySQL nor MariaDB');
  const end = packet.indexOf(0, HEADER_BYTES + 1);
  const text = packet.subarray(HEADER_BYTES + 1, end).toString('latin1');
  const flavour: DatabaseFlavour = /mariadb/i.test(text) ? 'mariadb' : 'mysql';
  // MariaDB puts "5.5.5-" before its version, for old replicas that cannot read a version number with two digits.
  const version = /^(?:5\.5\.5-)?(\d+\.\d+\.\d+)/.exec(text)?.[1] ?? text;
  return nameWithVersion({ flavour, version });
}
