/**
 * Pauses of partners and stages while workers are running: new work waits, shows this, and is completed after the
 * pause.
 */

import { expect } from 'chai';
import { Redis } from 'ioredis';
import type { AskOrThrow } from '../support/api/answer-types.ts';
import { makeRoofs } from '../support/rows/roofs.ts';
import { getStack } from '../support/run/servers.ts';
import {
  askControlOrThrow,
  coverageOf,
  placesOf,
  push,
  startTestSystem,
  type TestSystem,
  until,
  untilDone,
} from '../support/system/rooftally.ts';

const MONTHS = ['2026-01', '2026-02'];

describe('pauses while workers are running', () => {
  let system: TestSystem;
  before(async () => {
    system = await startTestSystem();
  });
  after(() => system.stop());

  const control: AskOrThrow = (method, path, body) => askControlOrThrow(system.url, method, path, body);

  /** Processes a push of another partner. After that, the workers have had the chance to do any earlier work. */
  async function untilAnotherIsDone(): Promise<void> {
    const other = await makeRoofs(system.store, { stations: 1, months: MONTHS });
    const { body } = await push(system.url, other.partner.key, other.pushOf());
    await untilDone(system.url, other.partner.key, body.pushId);
  }

  /** As if Redis had been restarted without its data. */
  async function emptyRedis(): Promise<void> {
    const redis = new Redis(getStack().redisUrl);
    for await (const keys of redis.scanStream({ match: `*${system.environment.ROOFTALLY_REDIS_PREFIX}*` }))
      if (keys.length > 0) await redis.del(...keys);
    redis.disconnect();
  }

  it('ENG-14 a push of a paused partner is accepted and waits; it shows since when, even after Redis was emptied', async () => {
    const { partner, pushOf } = await makeRoofs(system.store, { stations: 2, months: MONTHS });
    const { pause } = await control('POST', `/partners/${partner.partnerOrgId}/pause`, {
      reason: 'Wrong rents',
    });
    const { status, body } = await push(system.url, partner.key, pushOf(), 'while-paused');
    expect([status, body.code, body.pausedSince]).to.deep.equal([202, 'ACCEPTED', pause!.since]);
    await untilAnotherIsDone();
    await emptyRedis();
    await untilAnotherIsDone();
    expect(await placesOf(system.store, body.pushId)).to.deep.equal({ STATION_PENDING: 4 });
    const waiting = await coverageOf(system.url, partner.key, body.pushId);
    expect(waiting).to.include({ state: 'IN_PROGRESS', pausedSince: pause!.since });
    const shown = await control('GET', `/pushes/${body.pushId}`);
    expect(shown.pauses).to.have.length(1);
    expect(shown.pauses[0]).to.include({ kind: 'PARTNER', by: 'admin-token', reason: 'Wrong rents' });

    await control('POST', `/partners/${partner.partnerOrgId}/resume`);
    const done = await untilDone(system.url, partner.key, body.pushId);
    expect(done).to.include({ state: 'COMPLETE', pausedSince: null });
    // The same idempotency key as above, so this repeats the request.
    const again = await push(system.url, partner.key, pushOf(), 'while-paused');
    expect([again.body.code, again.body.pausedSince]).to.deep.equal(['IDEMPOTENCY', null]);
  });

  it('ENG-14 a push waits when it reaches a paused stage, and its partner does not see who paused it and why', async () => {
    const { partner, pushOf } = await makeRoofs(system.store, { stations: 1, months: MONTHS });
    await control('POST', '/stages/bill-snapshot/pause', { reason: 'New index' });
    const { body } = await push(system.url, partner.key, pushOf());
    expect(body.pausedSince, 'the first stage is not paused').to.equal(null);
    const waiting = await untilPaused(partner.key, body.pushId);
    expect(JSON.stringify(waiting)).not.to.match(/New index|admin-token/);
    const shown = await control('GET', `/pushes/${body.pushId}`);
    expect(shown.pauses.map((pause) => pause.stage)).to.deep.equal(['bill-snapshot']);
    await control('POST', '/stages/bill-snapshot/resume');
    expect((await untilDone(system.url, partner.key, body.pushId)).state).to.equal('COMPLETE');
  });

  async function untilPaused(key: string, pushId: string) {
    return until('the push to wait for the pause', 30_000, async () => {
      const coverage = await coverageOf(system.url, key, pushId);
      return coverage.pausedSince !== null ? coverage : null;
    });
  }
});
