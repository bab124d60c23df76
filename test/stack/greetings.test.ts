/**
 * Finds out which server answers at an address, without a client library. MySQL sends a greeting with its version
 * before any login. `packet(kind, text)` builds one: kind 10 is the usual protocol version, and 0xff is an error, whose
 * text begins with a two-byte error number. The replies of Redis are explained in `src/stack/redis-protocol.ts`.
 */

import { once } from 'node:events';
import { type AddressInfo, createServer, type Server } from 'node:net';
import { expect } from 'chai';
import { connectGivenDatabase, connectGivenRedis } from '../../src/stack/given-servers.ts';
import { parseGreeting, readGreeting } from '../../src/stack/mysql-greeting.ts';
import { LOOPBACK } from '../../src/stack/ports.ts';
import { askRedis, readRedisVersion } from '../../src/stack/redis-protocol.ts';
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

  it('the complete response of Redis is read, however it is split', async () => {
    const replies = await askRedis({ url: getStack().redisUrl, timeoutMs: 5_000 }, [
      ['PING'],
      ['INFO'],
      ['ECHO', 'ü'],
    ]);
    expect(replies).to.have.length(3);
    expect(replies[0]).to.equal('PONG');
    expect(replies[1]).to.include('redis_version:');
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

  it('the answer to the login is left out, a missing value is empty, and Valkey is recognised', () =>
    // Each connection gets these three replies: for AUTH, for GET or PING, and for INFO.
    withServer('+OK\r\n$-1\r\n$20\r\nvalkey_version:8.1.0\r\n', async (port) => {
      const target = { url: `redis://:password@${LOOPBACK}:${port}`, timeoutMs: 5_000 };
      expect(await askRedis(target, [['GET', 'a']])).to.deep.equal(['']);
      expect(await readRedisVersion(target)).to.equal('Valkey 8.1.0');
    }));

  it('an incomplete response is not used', async () => {
    // `$4` announces four bytes, but only three follow.
    await withServer('$4\r\nPON', async (port) => {
      const target = { url: `redis://${LOOPBACK}:${port}`, timeoutMs: 5_000 };
      expect(await askRedis(target, [['PING']]).catch((error) => error)).to.be.instanceOf(Error);
    });
    await withServer(packet(10, '8.4.3').subarray(0, -1).toString(), async (port) => {
      expect(await readGreeting({ host: LOOPBACK, port, timeoutMs: 5_000 }).catch(String)).to.include(
        'without a greeting',
      );
    });
  });

  it('the login to Redis has the decoded user and password', async () => {
    let received = '';
    const server = createServer((socket) =>
      socket.once('data', (chunk) => {
        received = String(chunk);
        socket.end('+OK\r\n');
      }),
    ).listen(0, LOOPBACK);
    await once(server, 'listening');
    const url = `redis://a%40b:%C3%BC@${LOOPBACK}:${(server.address() as AddressInfo).port}`;
    await askRedis({ url, timeoutMs: 5_000 }, []).finally(() => server.close());
    // In the protocol of Redis, `*3` announces three arguments, and `$n` one of n bytes.
    expect(received.split('\r\n').join(' ')).to.equal('*3 $4 AUTH $3 a@b $2 ü ');
  });

  it('a configured server has the usual port by default, and errors name its setting', async () => {
    // A TCP connection to a multicast address fails at once.
    for (const [connect, name, port] of [
      [connectGivenDatabase, 'DATABASE_URL', 3306],
      [connectGivenRedis, 'REDIS_URL', 6379],
    ] as const) {
      expect(await connect('any://224.0.0.1').catch(String)).to.include(`${name} (224.0.0.1:${port})`);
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
