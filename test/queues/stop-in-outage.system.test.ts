/** A worker is stopped while BullMQ waits for Redis to come back. */
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect } from 'chai';
import { openBull } from '../support/engine/bull.ts';
import { eventually, makeEngine, openToyStore } from '../support/engine/engine.ts';
import { startTcpProxy } from '../support/faults/tcp-proxy.ts';
import { getStack } from '../support/run/servers.ts';

describe('queues: a stop during an outage of Redis', () => {
  it('ENG-11 a stopped worker does not connect again, so its process can end', async () => {
    const { redisUrl } = getStack();
    const testStore = await openToyStore();
    const proxy = await startTcpProxy(redisUrl);
    const bull = await openBull(redisUrl, proxy.url);
    const mute = createServer((socket) => socket.on('error', () => {}).resume());
    await once(mute.listen(0, '127.0.0.1'), 'listening');
    const actors = bull.run(makeEngine(testStore.store));
    const { backend } = actors.workers[0]!;
    const blocking = await backend.blockingClient!;
    try {
      proxy.redirectTo(`redis://127.0.0.1:${(mute.address() as AddressInfo).port}`);
      proxy.cut();
      proxy.restore();
      await eventually('its greeting waits for an answer', () => blocking.status === 'connect');
      // BullMQ does this after some seconds without an answer, and a reset connection reports such an error.
      backend.reconnectBlocking().catch(() => {});
      await nextTurn();
      blocking.emit('error', new Error('read ECONNRESET'));
      const ended = new Promise((resolve) => blocking.once('end', resolve));
      await actors.stop();
      await ended;
      await nextTurn();
      expect(blocking.status).to.equal('end');
    } finally {
      blocking.disconnect();
      await bull.close();
      await proxy.close();
      mute.close();
      await testStore.drop();
    }
  });

  it('ENG-11 a worker stops when Redis is back, but its connection for jobs still waits to try again', async () => {
    const testStore = await openToyStore();
    const bull = await openBull();
    const actors = bull.run(makeEngine(testStore.store));
    try {
      await actors.ping();
      const blocking = await actors.workers[0]!.backend.blockingClient!;
      blocking.options.retryStrategy = () => 3_600_000;
      const reconnect = true;
      blocking.disconnect(reconnect);
      await eventually('it waits to try again', () => blocking.status === 'reconnecting');
      await actors.stop();
      await eventually('BullMQ gives up its wait for a job', () => !actors.workers[0]!.isRunning());
      expect(blocking.status).to.equal('end');
    } finally {
      await bull.close();
      await testStore.drop();
    }
  });
});
