/**
 * Finds out which server answers at an address. MySQL sends a greeting with its version
 * before any login. `packet(kind, text)` builds one: kind 10 is the usual protocol version, and 0xff is an error, whose
 * text begins with a two-byte error number.
 */

import { once } from 'node:events';
import { type AddressInfo, createServer, type Server } from 'node:net';
import { expect } from 'chai';
import { connectGivenDatabase, connectGivenRedis } from '../../src/stack/given-servers.ts';
import { parseGreeting, readGreeting } from '../../src/stack/mysql-greeting.ts';
import { LOOPBACK } from '../../src/stack/ports.ts';
import { readRedisVersion } from '../../src/stack/redis-version.ts';
import { getStack } from '../support/run/servers.ts';

describe('stack: detecting the type of a server', () => {
  it('MySQL is recognised by its greeting', () => {
    expect(parseGreeting(packet(10, '8.4.3'))).to.equal('MySQL 8.4.3');
  });

  it('MariaDB is recognised by its greeting', () => {
    expect(parseGreeting(packet(10, '5.5.5-10.11.14-MariaDB-0+deb12u2'))).to.equal('MariaDB 10.11.14');
    expect(parseGreeting(packet(10, '11.8.2-MariaDB'))).to.equal('MariaDB 11.8.2');
  });

  it('if a database refuses the connection, its reason is shown', () => {
    expect(() => parseGreeting(packet(0xff, '\x10\x04Too many connections'))).to.throw(
      'refused: Too many connections',
    );
  });

  it('Redis is recognised by its answer', async () => {
    const version = await readRedisVersion({ url: getStack().redisUrl, timeoutMs: 5_000 });
    expect(version).to.match(/^(Redis|Valkey) \d+\.\d+/);
  });

  it('a server of another type is reported as such', async () => {
    expect(() => parseGreeting(packet(9, '3.20.0'))).to.throw('neither MySQL nor MariaDB');
    await withServer('HTTP/1.1 400 Bad Request\r\n\r\n', async (port) => {
      const refusal = await readGreeting({ host: LOOPBACK, port, timeoutMs: 300 }).catch(
        (error: Error) => error.message,
      );
      expect(refusal).to.match(/neither MySQL nor MariaDB|no answer|without a greeting/);
    });
  });

  it('a Redis that requires a password is reported if none is configured', async () => {
    const url = new URL(getStack().redisUrl);
    if (!url.password) return;
    url.password = '';
    const refusal = await readRedisVersion({ url: url.href, timeoutMs: 5_000 }).catch(
      (error: Error) => error.message,
    );
    expect(refusal).to.include('NOAUTH');
  });

  it('Valkey is recognised, and the login has the decoded user and password', () =>
    withRedis({ info: '$20\r\nvalkey_version:8.1.0' }, async (port, received) => {
      const url = `redis://a%40b:%C3%BC@${LOOPBACK}:${port}`;
      expect(await readRedisVersion({ url, timeoutMs: 5_000 })).to.equal('Valkey 8.1.0');
      expect(received.join(' ')).to.match(/auth a@b ü/i);
    }));

  it('a Redis that is still loading its data does not count as serving', () =>
    withRedis({ ping: '-LOADING', info: '$19\r\nredis_version:8.0.6' }, async (port) => {
      const target = { url: `redis://${LOOPBACK}:${port}`, timeoutMs: 5_000 };
      expect(await readRedisVersion(target).catch(String)).to.include('LOADING');
    }));

  it('a closed port and a silent server are reported with their causes', async () => {
    const ask = (port: number) =>
      readRedisVersion({ url: `redis://${LOOPBACK}:${port}`, timeoutMs: 200 }).catch(String);
    const server = createServer((socket) => socket.resume()).listen(0, LOOPBACK);
    await once(server, 'listening');
    const { port } = server.address() as AddressInfo;
    expect(await ask(port)).to.include('timed out');
    await once(server.close(), 'close');
    expect(await ask(port)).to.include('ECONNREFUSED');
  });

  it('an incomplete response is not used', async () => {
    // `$4` announces four bytes, but only three follow.
    await withServer('$4\r\nPON', async (port) => {
      const target = { url: `redis://${LOOPBACK}:${port}`, timeoutMs: 5_000 };
      expect(await readRedisVersion(target).catch((error) => error)).to.be.instanceOf(Error);
    });
    await withServer(packet(10, '8.4.3').subarray(0, -1).toString(), async (port) => {
      expect(await readGreeting({ host: LOOPBACK, port, timeoutMs: 5_000 }).catch(String)).to.include(
        'without a greeting',
      );
    });
  });

  it('a configured server has the usual port by default, and errors name its setting', async () => {
    // A TCP connection to a multicast address fails at once.
    for (const [connect, name, scheme, port] of [
      [connectGivenDatabase, 'DATABASE_URL', 'mysql', 3306],
      [connectGivenRedis, 'REDIS_URL', 'redis', 6379],
    ] as const) {
      expect(await connect(`${scheme}://224.0.0.1`).catch(String)).to.include(`${name} (224.0.0.1:${port})`);
      expect(await connect('nothing').catch(String)).to.include(`${name} is not an address`);
    }
  });

  it('a configured server cannot be controlled in any way', async () => {
    const { origin, server } = await connectGivenRedis(getStack().redisUrl);
    expect([origin, server.pid]).to.deep.equal(['given', null]);
    for (const control of [server.start, server.stop, server.kill, server.restart])
      expect(await control().catch(String)).to.include('not ours');
    for (const control of [server.freeze, server.thaw]) expect(control).to.throw('not ours');
  });
});

function packet(kind: number, text: string): Buffer {
  const body = Buffer.concat([Buffer.from([kind]), Buffer.from(text, 'latin1'), Buffer.alloc(9)]);
  const header = Buffer.alloc(4);
  header.writeUIntLE(body.length, 0, 3);
  return Buffer.concat([header, body]);
}

async function withServer(says: string, run: (port: number) => Promise<void>): Promise<void> {
  const server: Server = createServer((socket) => socket.end(says)).listen(0, LOOPBACK);
  await once(server, 'listening');
  try {
    await run((server.address() as AddressInfo).port);
  } finally {
    server.close();
  }
}

/** A server that answers each command with its reply in `replies`, or else with OK. `received` has the commands' words. */
async function withRedis(
  replies: Readonly<Record<string, string>>,
  run: (port: number, received: readonly string[]) => Promise<void>,
): Promise<void> {
  const received: string[] = [];
  const server = createServer((socket) =>
    socket
      .on('error', () => {})
      .on('data', (chunk) => {
        // In the protocol of Redis, `*3` announces a command of three words, and `$n` a word of n bytes.
        for (const command of String(chunk)
          .split(/\*\d+\r\n/)
          .slice(1)) {
          const words = command.split('\r\n').filter((_, at) => at % 2 === 1);
          received.push(...words);
          socket.write(`${replies[words[0]!.toLowerCase()] ?? '+OK'}\r\n`);
        }
      }),
  ).listen(0, LOOPBACK);
  await once(server, 'listening');
  await run((server.address() as AddressInfo).port, received).finally(() => server.close());
}
