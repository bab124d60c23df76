/**
 * The same request sent twice is one push, also at the moments when its key is stored, expires or is replaced (ING-2).
 *
 * "Key" and `identity` both mean the Idempotency-Key; `identity: null` sends none. Each test has a new partner and a
 * `body` with three bills of 100.00: two of a known station and one of the unknown station "no". So a new push is
 * PARTIALLY_ACCEPTED and creates one task; a new empty push is SKIPPED; a repeated one has the code IDEMPOTENCY.
 * Adding the correct `totalCount: 3` gives other content that is still valid.
 */
import { expect } from 'chai';
import { Push, PushIdentity } from '../../src/store/entities/push.ts';
import { lockIdentity } from '../../src/store/pushes/push-identities.ts';
import { AS, alias, pick, sql } from '../../src/store/statement.ts';
import {
  type PartnerApi,
  type PartnerClient,
  startPartnerApi,
  stationOf,
} from '../support/api/partner-api.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { type AnyTable, Mappings, Pushes, PushIdentities, Tasks } from '../support/database/tables.ts';
import { WatchedStore } from '../support/database/watched-store.ts';
import { withProcessClock } from '../support/engine/clock.ts';
import { startTcpProxy } from '../support/faults/tcp-proxy.ts';
import {
  insertRow,
  type MadePartner,
  makeBillLock,
  makeCredential,
  makeMapping,
  makePartner,
} from '../support/rows/factory.ts';

const storedKey = alias(PushIdentity, 'kept');
const push = alias(Push, 'push');

describe('idempotency of pushes', () => {
  let database: TestStore;
  let api: PartnerApi;
  let partner: MadePartner;
  let client: PartnerClient;
  let body: { stations: object[] };
  let platformStationId: string;

  before(async () => {
    // Longer than a test may take: a request that waited for a row would never be answered.
    database = await openTestStore({}, { lockWaitTimeoutS: 3_600 });
    api = await startPartnerApi(database.store);
  });
  after(async () => {
    await api.close();
    await database.drop();
  });
  beforeEach(async () => {
    partner = await makePartner(database.store);
    client = api.as(partner);
    const mapped = await makeMapping(database.store, partner.partnerOrgId);
    platformStationId = mapped.platformStationId!;
    body = {
      stations: [stationOf(mapped.partnerStationNo, ['2026-05', '2026-06']), stationOf('no', ['2026-05'])],
    };
    api.woken.length = 0;
  });

  const countOf = async (table: AnyTable) =>
    Number(
      (
        await database.store.one(
          sql`SELECT COUNT(*) ${AS.text('n')} FROM ${table} WHERE ${Pushes.partnerOrgId} = ${partner.partnerOrgId}`,
        )
      ).n,
    );

  it('ING-2 DEC-16 a repeated push gets the first status, counts and receipts, is marked as repeated, and creates no new work', async () => {
    const first = await client.push(body, { identity: 'one' });
    const second = await client.push(body, { identity: 'one' });
    expect(second.status).to.equal(first.status);
    expect(second.headers.get('idempotency-replayed')).to.equal('true');
    expect(first.headers.get('idempotency-replayed')).to.equal(null);
    expect(second.body).to.deep.equal({ ...first.body, code: 'IDEMPOTENCY' });
    expect([await countOf(Pushes), await countOf(Tasks)]).to.deep.equal([1, 1]);
    expect(api.woken).to.have.length(1);
  });

  it('ING-2 ING-3 the receipts of a repeated push are complete and in the order of the request', async () => {
    const months = ['2026-05', '2026-03', '2026-05', '2026-13', '2026-01'];
    const [station] = body.stations as { partnerStationNo: string }[];
    const mixed = { stations: [stationOf('zzz', ['2026-02']), stationOf(station!.partnerStationNo, months)] };
    const first = await client.push(mixed, { identity: 'mixed' });
    const second = await client.push(mixed, { identity: 'mixed' });
    const reasons = second.body.receipts.map((one) => [one.index, one.reason]);
    expect(reasons).to.deep.equal([
      [0, 'UNKNOWN_STATION'],
      [1, null],
      [2, null],
      [3, 'DUPLICATE_IN_PUSH'],
      [4, 'INVALID_FIELD'],
      [5, null],
    ]);
    expect(second.body).to.deep.equal({ ...first.body, code: 'IDEMPOTENCY' });
  });

  it('ING-2 a repeated push gets the first response, even if the data has changed since then', async () => {
    const first = await client.push(body, { identity: 'one' });
    await makeBillLock(database.store, { platformStationId, month: '2026-05' });
    await database.store.change(
      sql`DELETE FROM ${Mappings} WHERE ${Mappings.partnerOrgId} = ${partner.partnerOrgId}`,
    );
    const second = await client.push(body, { identity: 'one' });
    expect(second.body).to.deep.equal({ ...first.body, code: 'IDEMPOTENCY' });
  });

  it('ING-2 white space, the order of fields and the notation of amounts are not part of the content', async () => {
    await client.push(
      { stations: [{ partnerStationNo: 'x', bills: [] }, ...body.stations], totalAmount: '300' },
      { identity: 'one' },
    );
    const [station, other] = body.stations as {
      partnerStationNo: string;
      bills: { billYearMonth: string }[];
    }[];
    const reordered = {
      totalAmount: 300.0,
      stations: [
        {
          bills: station!.bills.map(({ billYearMonth }) => ({ rent: 100, preRent: null, billYearMonth })),
          partnerStationNo: station!.partnerStationNo,
        },
        other,
      ],
    };
    const second = await client.push(JSON.stringify(reordered, null, 4), { identity: 'one' });
    expect(second.body.code).to.equal('IDEMPOTENCY');
  });

  it('ING-2 X-Request-Id can be used instead of Idempotency-Key', async () => {
    await client.push(body, { identity: 'one' });
    const second = await client.push(body, { identity: null, headers: { 'x-request-id': 'one' } });
    expect(second.body.code).to.equal('IDEMPOTENCY');
  });

  it('ING-2 other content with the same key is answered with 422, and the first push is kept', async () => {
    const first = await client.push(body, { identity: 'one' });
    for (const other of [
      { ...body, totalCount: 3 },
      { stations: [] },
      { stations: body.stations.map((station) => ({ ...station, householdName: 'Li' })) },
      { stations: [body.stations[0], stationOf('no', ['2026-05'], { rent: '100.01' })] },
      { stations: [...body.stations].reverse() },
    ]) {
      const answer = await client.push(other, { identity: 'one' });
      expect([answer.status, answer.body.code, answer.body.pushId]).to.deep.equal([
        422,
        'IDENTITY_REUSED',
        first.body.pushId,
      ]);
    }
    expect(await countOf(Pushes)).to.equal(1);
  });

  it('ING-2 DEC-16 the key is checked before totals and rows', async () => {
    await client.push(body, { identity: 'one' });
    const answer = await client.push({ stations: [], totalCount: 7 }, { identity: 'one' });
    expect(answer.body.code).to.equal('IDENTITY_REUSED');
  });

  it('ING-2 none: 400, before the body is read', async () => {
    const answer = await client.push('{', { identity: null });
    expect([answer.status, answer.body.code]).to.deep.equal([400, 'IDENTITY_MISSING']);
  });

  it('ING-1 DEC-16 the same key of two partners is independent, even if partner id and key together give the same text', async () => {
    const left = await makePartner(database.store, { org_code: 'AB' });
    const right = await makePartner(database.store, { org_code: 'AB_C' });
    const one = await api.as(left).push({ stations: [] }, { identity: 'C_k' });
    const two = await api.as(right).push({ stations: [], totalCount: 0 }, { identity: 'k' });
    expect([one.body.identity, two.body.identity]).to.deep.equal(['AB_C_k', 'AB_C_k']);
    expect([one.body.code, two.body.code]).to.deep.equal(['SKIPPED', 'SKIPPED']);
  });

  it('ING-1 ING-2 if two partners use the same key, each has its own push, its own repetition and its own content', async () => {
    const [left, right] = [
      api.as(await makePartner(database.store)),
      api.as(await makePartner(database.store)),
    ];
    const first = await left.push({ stations: [] }, { identity: 'very-same' });
    const second = await right.push({ stations: [] }, { identity: 'very-same' });
    expect([first.status, second.status, second.headers.get('idempotency-replayed')]).to.deep.equal([
      202,
      202,
      null,
    ]);
    expect(second.body.pushId).to.not.equal(first.body.pushId);
    const repeats = [left, right].map((one) => one.push({ stations: [] }, { identity: 'very-same' }));
    expect((await Promise.all(repeats)).map(({ body: answer }) => answer.pushId)).to.deep.equal([
      first.body.pushId,
      second.body.pushId,
    ]);
    const third = await api
      .as(await makePartner(database.store))
      .push({ stations: [], totalCount: 0 }, { identity: 'very-same' });
    expect(
      [third.status, third.body.code],
      'another partner may use the key for other content',
    ).to.deep.equal([202, 'SKIPPED']);
  });

  it('ING-2 ING-10 all API keys of a partner share its idempotency keys and its rate limit; reading does not count', async () => {
    const key = await makeCredential(database.store, partner.partnerOrgId);
    const limited = await startPartnerApi(await database.openAnother(), { limits: { ratePerMinute: 2 } });
    try {
      const codes: string[] = [];
      for (const sender of [partner, { key }, { key }]) {
        codes.push((await limited.as(sender).push(body, { identity: 'one' })).body.code);
        expect((await limited.as(sender).get('/api/v1/pushes')).status).to.equal(200);
      }
      expect(codes).to.deep.equal(['PARTIALLY_ACCEPTED', 'IDEMPOTENCY', 'RATE_LIMITED']);
    } finally {
      await limited.close();
    }
  });

  it('ING-2 keys are case-sensitive', async () => {
    expect((await client.push(body, { identity: 'key' })).body.code).to.equal('PARTIALLY_ACCEPTED');
    expect((await client.push(body, { identity: 'KEY' })).body.code).to.equal('PARTIALLY_ACCEPTED');
  });

  it('ING-2 a request that is refused as a whole does not use up its key', async () => {
    expect((await client.push('{', { identity: 'one' })).status).to.equal(400);
    expect((await client.push({ ...body, totalCount: 9 }, { identity: 'one' })).status).to.equal(422);
    expect((await client.push({ stations: body.stations.slice(1) }, { identity: 'one' })).body.code).to.equal(
      'REJECTED',
    );
    expect((await api.as({ key: 'nobody' }).push(body, { identity: 'one' })).status).to.equal(401);
    expect((await client.push(body, { identity: 'one' })).body.code).to.equal('PARTIALLY_ACCEPTED');
  });

  describe('expiry of keys', () => {
    const expiry = async () =>
      await database.store.one(
        sql`SELECT ${PushIdentities.expiresAt.as('at')},
                   TIMESTAMPDIFF(DAY, ${PushIdentities.acceptedAt}, ${PushIdentities.expiresAt}) ${AS.number('days')}
              FROM ${PushIdentities} WHERE ${PushIdentities.partnerOrgId} = ${partner.partnerOrgId}`,
      );
    const expire = () =>
      database.store.change(
        sql`UPDATE ${PushIdentities} SET ${PushIdentities.expiresAt} = NOW(3) - INTERVAL 1 SECOND
             WHERE ${PushIdentities.partnerOrgId} = ${partner.partnerOrgId}`,
      );

    it('ING-2 the response contains the expiry time, 90 days after the first acceptance; repeating the push does not change it', async () => {
      const first = await client.push(body, { identity: 'one' });
      const before = await expiry();
      expect(Number(before.days)).to.equal(90);
      expect(first.body.expiresAt).to.equal(`${before.at.replace(' ', 'T')}Z`);
      await client.push(body, { identity: 'one' });
      expect(await expiry()).to.deep.equal(before);
    });

    it('RET-1 ENG-19 a key that only expired because the database’s clock is ahead still gives the first response after the clock is corrected', async () => {
      const old = await client.push(body, { identity: 'one' });
      await expire();
      // Setting the process's clock back makes the database's clock appear to be ahead.
      await withProcessClock(-100 * 86_400_000, async () => {
        const again = await client.push(body, { identity: 'one' });
        expect([again.status, again.body.pushId]).to.deep.equal([old.status, old.body.pushId]);
        expect(again.headers.get('idempotency-replayed')).to.equal('true');
      });
      expect(await countOf(Pushes)).to.equal(1);
    });

    it('RET-1 ENG-19 a key that was stored while the database’s clock was behind is still valid for 90 days', async () => {
      const first = await withProcessClock(100 * 86_400_000, () => client.push(body, { identity: 'one' }));
      const days = (Date.parse(first.body.expiresAt) - Date.now()) / 86_400_000;
      // The 90 days count from the later clock, which is 100 days ahead.
      expect(days).to.be.within(189, 191);
    });

    it('ING-2 an expired key can be used again, with the same content or other content', async () => {
      const first = await client.push(body, { identity: 'one' });
      await expire();
      const second = await client.push(body, { identity: 'one' });
      expect([second.status, second.body.code]).to.deep.equal([202, 'PARTIALLY_ACCEPTED']);
      expect(second.body.pushId).to.not.equal(first.body.pushId);
      await expire();
      const third = await client.push({ ...body, totalCount: 3 }, { identity: 'one' });
      expect(third.body.code).to.equal('PARTIALLY_ACCEPTED');
      expect([await countOf(PushIdentities), await countOf(Pushes)]).to.deep.equal([1, 3]);
      const times = await database.store.one<Record<string, string>>(
        sql`SELECT ${storedKey.acceptedAt} keptAt, ${pick(push, 'acceptedAt')}, ${storedKey.expiresAt} keptUntil
              FROM ${storedKey} JOIN ${push} ON ${push.pushId} = ${third.body.pushId}
             WHERE ${storedKey.partnerOrgId} = ${partner.partnerOrgId} AND ${storedKey.pushId} = ${push.pushId}`,
      );
      expect(times.keptAt, 'counted from the acceptance that replaced it').to.equal(times.acceptedAt);
      expect(`${times.keptUntil!.replace(' ', 'T')}Z`).to.equal(third.body.expiresAt);
      expect(Number((await expiry()).days)).to.equal(90);
      const again = await client.push({ ...body, totalCount: 3 }, { identity: 'one' });
      expect([again.status, again.body.code, again.body.pushId]).to.deep.equal([
        202,
        'IDEMPOTENCY',
        third.body.pushId,
      ]);
    });

    it('ING-2 a key that is used again gets the configured lifetime; other expired keys stay expired', async () => {
      const other = api.as(await makePartner(database.store));
      const empty = { stations: [] };
      const others = [
        [other, 'one'],
        [client, 'two'],
      ] as const;
      for (const [sender, identity] of [...others, [client, 'one'] as const])
        await sender.push(empty, { identity });
      await database.store.change(
        sql`UPDATE ${PushIdentities} SET ${PushIdentities.expiresAt} = '2020-01-01'`,
      );
      const short = await startPartnerApi(await database.openAnother(), { limits: { identityDays: 7 } });
      const { expiresAt } = (await short.as(partner).push(empty, { identity: 'one' })).body;
      await short.close();
      expect((Date.parse(expiresAt) - Date.now()) / 86_400_000).to.be.closeTo(7, 0.1);
      for (const [sender, identity] of others)
        expect((await sender.push(empty, { identity })).body.code).to.equal('SKIPPED');
    });
  });

  describe('requests at the same time', () => {
    it('ING-2 while the first push is being accepted, a repetition is answered immediately with 409 and Retry-After', async () => {
      await database.store.transaction('test', async (tx) => {
        // This uncommitted row stands for the first push.
        await insertRow(tx, PushIdentities, {
          partner_org_id: partner.partnerOrgId,
          idempotency_key: 'one',
          push_id: '1',
          content_digest: 'x'.repeat(64),
          accepted_at: '2026-01-01',
          expires_at: '2027-01-01',
        });
        const answer = await client.push(body, { identity: 'one' });
        expect([answer.status, answer.body.code]).to.deep.equal([409, 'IDENTITY_RUNNING']);
        expect(Number(answer.headers.get('retry-after'))).to.be.greaterThan(0);
        await tx.change(
          sql`DELETE FROM ${PushIdentities} WHERE ${PushIdentities.partnerOrgId} = ${partner.partnerOrgId}`,
        );
      });
      expect((await client.push(body, { identity: 'one' })).status).to.equal(202);
    });

    it('ING-2 this also applies while an expired key is being used again', async () => {
      await client.push(body, { identity: 'one' });
      await database.store.transaction('test', async (tx) => {
        await lockIdentity(tx, partner.partnerOrgId, 'one');
        expect((await client.push(body, { identity: 'one' })).status).to.equal(409);
      });
    });

    /** Sends `body` with the key "one". `act` runs once, before the accepting transaction first uses the table. */
    async function pushInterrupted(table: AnyTable, act: () => Promise<unknown>) {
      const watched = new WatchedStore(database.store.orm);
      watched.before = async (statement) => {
        if (!statement.includes(table.text)) return;
        watched.before = () => {};
        await act();
      };
      const interrupted = await startPartnerApi(watched);
      return interrupted
        .as(partner)
        .push(body, { identity: 'one' })
        .finally(() => interrupted.close());
    }

    for (const [when, table] of [
      ['before its transaction', PushIdentities],
      ['after its transaction has found the key unused', Pushes],
    ] as const)
      for (const [totals, code] of [
        [{}, 'IDEMPOTENCY'],
        [{ totalCount: 3 }, 'IDENTITY_REUSED'],
      ] as const)
        it(`ING-2 ING-6 a request that another one with its key overtakes ${when} stores nothing: ${code}`, async () => {
          const answer = await pushInterrupted(table, () =>
            client.push({ ...body, ...totals }, { identity: 'one' }),
          );
          expect(answer.body.code).to.equal(code);
          expect([await countOf(Pushes), await countOf(Tasks)]).to.deep.equal([1, 1]);
        });

    it('ING-2 a request also gets 409 if the other one begins to be accepted after the first check of the key', async () => {
      await database.store.transaction('test', async (tx) => {
        const answer = await pushInterrupted(PushIdentities, async () => {
          await client.push(body, { identity: 'one' });
          await lockIdentity(tx, partner.partnerOrgId, 'one');
        });
        expect([answer.status, answer.body.code]).to.deep.equal([409, 'IDENTITY_RUNNING']);
      });
    });

    it('ING-2 of many identical pushes at the same time, one is accepted; the others get its response or must wait', async () => {
      for (let round = 0; round < 10; round++) {
        const identity = `round-${round}`;
        const answers = await Promise.all(Array.from({ length: 6 }, () => client.push(body, { identity })));
        for (const { status } of answers) expect(status).to.be.oneOf([202, 409]);
        const accepted = answers.filter(({ status }) => status === 202);
        expect(accepted.length).to.be.greaterThan(0);
        expect(new Set(accepted.map((answer) => answer.body.pushId)).size).to.equal(1);
        expect(accepted.filter((answer) => answer.body.code !== 'IDEMPOTENCY')).to.have.length(1);
      }
      expect([await countOf(Pushes), await countOf(Tasks)]).to.deep.equal([10, 10]);
    });

    it('ING-6 pushes at the same time get order numbers without gaps', async () => {
      await Promise.all(
        Array.from({ length: 8 }, (_, at) => client.push(body, { identity: `at-once-${at}` })),
      );
      const rows = await database.store.many(
        sql`SELECT ${pick(Pushes, 'acceptNo')} FROM ${Pushes}
             WHERE ${Pushes.partnerOrgId} = ${partner.partnerOrgId} ORDER BY ${Pushes.acceptNo}`,
      );
      expect(rows.map((row) => row.acceptNo)).to.deep.equal(['1', '2', '3', '4', '5', '6', '7', '8']);
    });
  });

  describe('without a database', () => {
    it('ING-2 RUN-5 the response is 503 with Retry-After, and nothing is processed; later the same request is accepted once', async () => {
      const proxy = await startTcpProxy(database.databaseUrl);
      const remote = await startPartnerApi(await database.openAnother({}, proxy.url));
      try {
        const remoteClient = remote.as(partner);
        expect((await remoteClient.push(body, { identity: 'before' })).status).to.equal(202);
        proxy.cut();
        for (let at = 0; at < 3; at++) {
          const answer = await remoteClient.push(body, { identity: 'away' });
          expect([answer.status, answer.body.code]).to.deep.equal([503, 'DATABASE_UNAVAILABLE']);
          expect(Number(answer.headers.get('retry-after'))).to.be.greaterThan(0);
        }
        expect((await remote.ask('/readyz')).status).to.equal(503);
        expect((await remote.ask('/healthz')).status).to.equal(200);
        proxy.restore();
        const answer = await remoteClient.push(body, { identity: 'away' });
        expect([answer.status, answer.body.code]).to.deep.equal([202, 'PARTIALLY_ACCEPTED']);
        expect((await remote.ask('/readyz')).status).to.equal(200);
      } finally {
        await remote.close();
        await proxy.close();
      }
    });
  });
});
