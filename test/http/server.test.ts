/**
 * Stopping a server: current requests are answered, and nothing else is waited for. Clients that stop reading are
 * disconnected.
 */
import { once } from 'node:events';
import type { ServerResponse } from 'node:http';
import { connect } from 'node:net';
import { expect } from 'chai';
import { finishBeforeClose, listen } from '../../src/http/server.ts';
import { delaysOf } from '../support/engine/clock.ts';
import { signal } from '../support/engine/engine.ts';

/** An open connection would delay the closing for this time. */
const GRACE_MS = 30_000;

describe('stopping the server', () => {
  it('RUN-7 an answer that does not end is cut off after the grace time, which is five seconds by default', async () => {
    const options = { host: '127.0.0.1', port: 0, requestTimeoutMs: GRACE_MS };
    const busy = await listen((_request, response) => response.write('begun'), options);
    const answer = await fetch(busy.url);
    await busy.close(0);
    expect(await answer.text().catch((error: unknown) => error)).to.be.instanceOf(Error);
    const idle = await listen(() => {}, options);
    // `delaysOf` returns the delays of the timers that the call starts.
    expect(delaysOf('setTimeout', () => idle.close())).to.deep.equal([5_000]);
  });

  it('RUN-7 work that continues after its response is waited for only until the grace time ends', async () => {
    const server = await listen(
      (_request, response) => finishBeforeClose(response.end(), new Promise(() => {})),
      { host: '127.0.0.1', port: 0, requestTimeoutMs: GRACE_MS },
    );
    await fetch(server.url);
    await server.close(1);
    expect(server.server.listening).to.equal(false);
  });

  it('ING-6 ENG-11 RUN-7 a connection ends after its current response, and then the server is closed', async () => {
    // A `signal` is a promise (`given`) with the function that resolves it (`give`).
    const begun = signal<ServerResponse>();
    const server = await listen((_request, response) => begun.give(response), {
      host: '127.0.0.1',
      port: 0,
      requestTimeoutMs: GRACE_MS,
    });
    const socket = connect(Number(new URL(server.url).port), '127.0.0.1');
    let answers = '';
    socket.on('data', (chunk) => {
      answers += chunk.toString();
    });
    const ended = once(socket, 'close');
    const ask = 'POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 0\r\n\r\n';
    socket.write(ask);
    const response = await begun.given;
    const closed = server.close(GRACE_MS);
    // A second request on the same connection gets no answer. Its client must send it to another server.
    socket.write(ask);
    response.end('done');
    await closed;
    await ended;
    expect(answers).to.match(/^HTTP\/1\.1 200 OK\r\n[\s\S]*Connection: close\r\n[\s\S]*done/);
    expect(answers.match(/HTTP\/1\.1/g)).to.have.length(1);
  });
});

describe('a server behind a load balancer', () => {
  it('RUN-7 idle connections are kept longer than 60 s, the usual limit of load balancers', async () => {
    const server = await listen((_request, response) => response.end('served'), {
      host: '127.0.0.1',
      port: 0,
      requestTimeoutMs: GRACE_MS,
    });
    const { headers } = await fetch(server.url);
    await server.close(GRACE_MS);
    const [, seconds] = /^timeout=(\d+)$/.exec(headers.get('keep-alive') ?? '') ?? [];
    expect(Number(seconds)).to.be.greaterThan(60);
  });
});

describe('a server that is about to stop', () => {
  it('RUN-7 new connections are still answered, and each is closed after its response', async () => {
    const server = await listen((_request, response) => response.end('served'), {
      host: '127.0.0.1',
      port: 0,
      requestTimeoutMs: GRACE_MS,
    });
    expect((await fetch(server.url)).headers.get('connection')).to.equal('keep-alive');
    server.drain();
    const answer = await fetch(server.url);
    expect([await answer.text(), answer.headers.get('connection')]).to.deep.equal(['served', 'close']);
    await server.close(GRACE_MS);
  });
});

describe('a client that stops reading a response', () => {
  /** More than the system's buffers hold. */
  const LARGE = Buffer.alloc(50_000_000, 'x');
  const answers: Record<string, (response: ServerResponse) => void> = {
    'in one piece': (response) => response.end(LARGE),
    'as a stream': (response) => {
      const writeOn = () => {
        while (!response.destroyed && response.write(LARGE.subarray(0, 100_000)));
        response.once('drain', writeOn);
      };
      writeOn();
    },
  };
  for (const [how, answer] of Object.entries(answers)) {
    it(`RUN-9 a response ${how}: the connection is closed`, async () => {
      const cut = signal<boolean>();
      const server = await listen(
        (_request, response) => {
          response.once('close', () => cut.give(response.writableFinished));
          answer(response);
        },
        { host: '127.0.0.1', port: 0, requestTimeoutMs: GRACE_MS, unreadTimeoutMs: 200 },
      );
      const socket = connect(Number(new URL(server.url).port), '127.0.0.1');
      socket.on('error', () => {});
      socket.pause();
      socket.write('GET / HTTP/1.1\r\nHost: x\r\n\r\n');
      expect(await cut.given, 'finished').to.equal(false);
      socket.destroy();
      await server.close(GRACE_MS);
    });
  }

  it('RUN-9 a client that waits for a slow response is not disconnected', async () => {
    const timeoutMs = 50;
    const server = await listen(
      // The route answers only after the timeout has passed three times.
      (_request, response) => {
        let silences = 0;
        response.on('timeout', () => {
          if (++silences === 3) response.end('late');
        });
      },
      { host: '127.0.0.1', port: 0, requestTimeoutMs: GRACE_MS, unreadTimeoutMs: timeoutMs },
    );
    expect(await (await fetch(server.url)).text()).to.equal('late');
    await server.close(GRACE_MS);
  });

  it('RUN-9 the time limit is one minute', async () => {
    const { server, close } = await listen(() => {}, {
      host: '127.0.0.1',
      port: 0,
      requestTimeoutMs: GRACE_MS,
    });
    await close();
    expect(server).to.include({ timeout: 60_000, requestTimeout: GRACE_MS, headersTimeout: 20_000 });
  });
});
