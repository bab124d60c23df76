/** Redis stops answering while a process makes its queues and workers. Afterwards all of them must work. */

import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { expect } from 'chai';
import { route } from '../../queues/route.ts';
import { Waker } from '../../queues/wake.ts';
import { openRedis } from '../../src/engine/leases/redis.ts';
import { eventually, PARTNER, randomName } from '../support/engine/engine.ts';
import { startTcpProxy, type TcpProxy } from '../support/faults/tcp-proxy.ts';
import { FULL_RUN } from '../support/run/full-run.ts';
import { getStack } from '../support/run/servers.ts';

describe('queues: Redis stalls while a process starts', () => {
  let proxy: TcpProxy;
  beforeEach(async () => {
    proxy = await startTcpProxy(getStack().redisUrl);
  });
  afterEach(() => proxy.close());

  it('ENG-7 RUN-7 wakes fail during the stall, and those of every stage are sent after it', async () => {
    const connection = openRedis({ redisUrl: proxy.url }, () => {});
    await once(connection, 'ready');
    proxy.silence();
    const prefix = `{${randomName('test')}}`;
    const silent = { onWake: () => {}, onError: () => {} };
    const waker = new Waker({ connection, prefix, wakeEnabled: true, wakeShare: 1, ...silent });
    const wakeAll = () =>
      Promise.all(route.map(({ stage }) => waker.wakeSlot({ stage, partnerOrgId: PARTNER, slotNo: 1 }))).then(
        () => true,
        () => false,
      );
    try {
      expect(await wakeAll()).to.equal(false);
      await eventually('all wakes are sent', wakeAll, { everyMs: 100 });
      for (const queue of waker.queues) expect(await queue.getWaitingCount(), queue.name).to.equal(1);
      await connection.del(await connection.keys(`${prefix}*`));
    } finally {
      await waker.close();
      connection.disconnect();
    }
  });

  if (FULL_RUN)
    it('ENG-7 a worker’s connection whose greeting is never answered is opened again', async () => {
      const held: Socket[] = [];
      const mute = createServer((socket) => held.push(socket.on('error', () => {})));
      await once(mute.listen(0, '127.0.0.1'), 'listening');
      proxy.redirectTo(`redis://127.0.0.1:${(mute.address() as AddressInfo).port}`);
      const connection = openRedis({ redisUrl: proxy.url }, () => {}, 'blocking');
      try {
        await once(mute, 'connection');
        proxy.redirectTo(getStack().redisUrl);
        await eventually('it is ready', () => connection.status === 'ready', { deadlineMs: 30_000 });
      } finally {
        connection.disconnect();
        for (const socket of held) socket.destroy();
        mute.close();
      }
    });
});
