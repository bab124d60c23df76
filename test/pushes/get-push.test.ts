/**
 * The figures of a push: its state, its funnel, and its rows by place. Also the list of a partner's pushes.
 *
 * No worker runs. Pushed rows stay at STATION_PENDING until a test moves them with `move`. Each bill has a rent of
 * 100.00, unless the test gives one. A push counts as large from 20,000 bills on; tests only pretend this size, by
 * passing other `counts` to `countRows`.
 */
import { mock } from 'node:test';
import { expect } from 'chai';
import { countRows } from '../../src/actions/pushes/count-rows.ts';
import { completePush } from '../../src/actions/pushes/jobs/number-completions.ts';
import { FUNNEL_STAGES, Place, type PlaceName, placeName } from '../../src/domain/pushes/place.ts';
import { Activation, TaskStatus } from '../../src/domain/tasks/task-status.ts';
import type { Db } from '../../src/store/db.ts';
import { openPushes } from '../../src/store/pushes/open-pushes.ts';
import { findPush } from '../../src/store/pushes/pushes.ts';
import { listTracedRows } from '../../src/store/pushes/row-traces.ts';
import { AS, sql } from '../../src/store/statement.ts';
import {
  type PartnerApi,
  type PartnerClient,
  startPartnerApi,
  stationOf,
} from '../support/api/partner-api.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { Places } from '../support/database/tables.ts';
import { makeTask } from '../support/engine/engine.ts';
import { changeTasks, listTaskIds, type TaskChanges } from '../support/engine/tasks.ts';
import { type MadePartner, makeMapping, makePartner } from '../support/rows/factory.ts';
import { ALL_ROWS } from '../support/worlds/stages.ts';

describe('GET /api/v1/pushes/{pushId}', () => {
  let database: TestStore;
  let api: PartnerApi;
  let partner: MadePartner;
  let client: PartnerClient;

  before(async () => {
    database = await openTestStore();
    api = await startPartnerApi(database.store);
    partner = await makePartner(database.store);
    client = api.as(partner);
  });
  after(async () => {
    await api.close();
    await database.drop();
  });

  const MONTHS = ['2026-01', '2026-02', '2026-03', '2026-04', '2026-05', '2026-06'];

  /** Pushes these months for new stations, and returns the push's id. */
  async function pushTo(months: readonly string[], stations = 1): Promise<string> {
    const entries = [];
    for (let at = 0; at < stations; at++) {
      const mapped = await makeMapping(database.store, partner.partnerOrgId);
      entries.push(stationOf(mapped.partnerStationNo, months));
    }
    return (await client.push({ stations: entries })).body.pushId;
  }
  const coverage = async (pushId: string) => (await client.get(`/api/v1/pushes/${pushId}`)).body;
  /** Sets a row's place. `leftAt` is the first step of the funnel that a lost row has not reached. */
  const move = (
    pushId: string,
    rowNo: number,
    place: PlaceName,
    leftAt: string | null = null,
    reason: string | null = null,
  ) =>
    database.store.changeExactly(
      1,
      'moving a row',
      sql`UPDATE ${Places}
             SET ${Places.place} = ${Place[place]},
                 ${Places.leftAt} = ${leftAt === null ? null : FUNNEL_STAGES.indexOf(leftAt as never)},
                 ${Places.reason} = ${reason}
           WHERE ${Places.pushId} = ${pushId} AND ${Places.rowNo} = ${rowNo}`,
    );
  const changeStationTasks = (pushId: string, change: TaskChanges) =>
    changeTasks(database.store, { pushId, stage: 'bill-station' }, change);

  it('COV-4 COV-0 a completed push without exceptions is read from one row, until it is in progress again', async () => {
    const pushId = await pushTo(MONTHS);
    for (const [at] of MONTHS.entries()) await move(pushId, at + 1, 'CURRENT');
    await changeStationTasks(pushId, { status: TaskStatus.SUCCESS });
    const { asOf: _then, completions: _none, ...counted } = await coverage(pushId);
    await database.store.transaction('test', (tx) => completePush(tx, pushId));
    // This change shows in the answer only if the rows are counted again.
    await database.store.change(
      sql`UPDATE ${Places} SET ${Places.rent} = 1 WHERE ${Places.pushId} = ${pushId}`,
    );
    const askedMs = Date.now();
    const { asOf, completions, ...kept } = await coverage(pushId);
    expect(kept).to.deep.equal(counted);
    expect(Date.parse(asOf)).to.be.within(askedMs, Date.now());
    expect(completions).to.have.length(1);
    await database.store.transaction('test', (tx) => openPushes(tx, [pushId]));
    // Six rows with the changed rent of 1.00.
    expect((await coverage(pushId)).funnel[0]!.amount).to.equal('6.00');
  });

  it('COV-0 COV-4 from 20,000 bills on, the figures of a push and their time are kept for 5 to 15 seconds', async () => {
    const { store } = database;
    const [one, other] = [await pushTo(['2026-01']), await pushTo(MONTHS)];
    const count = async (pushId: string, accepted: number) => {
      const push = (await findPush(store, partner.partnerOrgId, pushId))!;
      return countRows(store, { ...push, counts: { requested: accepted, accepted, refused: 0 } });
    };
    let nowMs = Math.round(performance.now());
    const clock = mock.method(performance, 'now', () => nowMs);
    try {
      const first = await count(one, 20_000);
      await move(one, 1, 'CURRENT');
      nowMs += 5_000;
      expect(await count(one, 20_000)).to.deep.equal(first);
      expect((await count(one, 19_999)).groups[0]).to.include({ place: Place.CURRENT });
      const largest = await count(other, 200_000);
      expect(largest.groups[0]).to.include({ rows: 6 });
      nowMs += 1;
      expect((await count(one, 20_000)).groups[0]).to.include({ place: Place.CURRENT });
      nowMs += 14_999;
      expect(await count(other, 200_000)).to.equal(largest);
      nowMs += 1;
      expect(await count(other, 200_000)).to.not.equal(largest);
    } finally {
      clock.mock.restore();
    }
  });

  it('COV-0 COV-1 COV-4 rows and amounts are given for every step, with the database time of the figures', async () => {
    const pushId = await pushTo(MONTHS);
    await move(pushId, 1, 'STALE', 'committed');
    await move(pushId, 2, 'SUPERSEDED', 'inDifference');
    await move(pushId, 3, 'CURRENT');
    await move(pushId, 4, 'CURRENT');
    await move(pushId, 5, 'DIFF_FAILED', 'inDifference', 'NO_PLATFORM_STATION');
    const before = await database.store.one(sql`SELECT NOW(3) ${AS.text('at')}`);
    const body = await coverage(pushId);
    const after = await database.store.one(sql`SELECT NOW(3) ${AS.text('at')}`);
    expect(
      body.asOf >= `${before.at.replace(' ', 'T')}Z` && body.asOf <= `${after.at.replace(' ', 'T')}Z`,
    ).to.equal(true);
    expect(body).to.include({ pushId, code: 'ACCEPTED', state: 'IN_PROGRESS', stationOutcome: null });
    const steps = body.funnel.map(
      (step: { stage: string; rows: number; amount: string; pending: object; dropped: object[] }) => [
        step.stage,
        step.rows,
        step.amount,
        step.pending,
        step.dropped,
      ],
    );
    const none = { rows: 0, amount: '0.00' };
    expect(steps).to.deep.equal([
      ['requested', 6, '600.00', none, []],
      ['valid', 6, '600.00', none, []],
      ['unlocked', 6, '600.00', none, []],
      [
        'committed',
        4,
        '400.00',
        // Row 6 was not moved.
        { rows: 1, amount: '100.00' },
        [{ reason: 'STALE', rows: 1, amount: '100.00' }],
      ],
      [
        'inDifference',
        2,
        '200.00',
        none,
        [
          { reason: 'NO_PLATFORM_STATION', rows: 1, amount: '100.00' },
          { reason: 'SUPERSEDED', rows: 1, amount: '100.00' },
        ],
      ],
      ['paymentEnabled', 2, '200.00', none, []],
      ['refreshed', 2, '200.00', none, []],
      ['snapshotCurrent', 2, '200.00', none, []],
    ]);
    const places = Object.fromEntries(
      body.places.map((one: { place: string; rows: number }) => [one.place, one.rows]),
    );
    expect(places).to.include({
      CURRENT: 2,
      STALE: 1,
      SUPERSEDED: 1,
      DIFF_FAILED: 1,
      STATION_PENDING: 1,
      NO_SNAPSHOT: 0,
    });
    expect(Object.keys(places)).to.deep.equal(Object.keys(Place));
  });

  describe('a push with a row at each place', () => {
    /** For each step, the places of rows that were lost before it, and of rows that are still on the way to it. */
    const STEPS: readonly (readonly [stage: string, ended: PlaceName[], underWay: PlaceName[]])[] = [
      ['valid', ['INVALID'], []],
      ['unlocked', ['LOCKED'], []],
      ['committed', ['STATION_FAILED', 'STALE', 'CANCELLED'], ['STATION_PENDING']],
      ['inDifference', ['SUPERSEDED', 'DIFF_FAILED'], ['DIFF_PENDING']],
      ['paymentEnabled', ['PAYMENT_DISABLED'], []],
      ['refreshed', ['ACCOUNT_FAILED', 'SKIPPED'], ['ACCOUNT_PENDING']],
      ['snapshotCurrent', ['SNAPSHOT_FAILED'], ['SNAPSHOT_PENDING']],
    ];
    const names = Object.keys(Place) as PlaceName[];
    /** Powers of two, in fen (0.01 yuan), so that each sum shows which rows it contains. */
    const fenOf = (place: PlaceName) => 2 ** names.indexOf(place);
    const shareOf = (places: readonly PlaceName[]) => ({
      rows: places.length,
      amount: (places.reduce((sum, place) => sum + fenOf(place), 0) / 100).toFixed(2),
    });
    const rows = (body: { items: object[] }) =>
      body.items as { rent: string; place: string; leftAt: string }[];
    let pushId: string;

    before(async () => {
      const { partnerStationNo } = await makeMapping(database.store, partner.partnerOrgId);
      const bills = names.map((place, at) => ({
        billYearMonth: `${2024 + Math.floor(at / 12)}-${String((at % 12) + 1).padStart(2, '0')}`,
        rent: (fenOf(place) / 100).toFixed(2),
      }));
      pushId = (await client.push({ stations: [{ partnerStationNo, bills }] })).body.pushId;
      for (const [at, place] of names.entries()) {
        const leftAt = STEPS.find(([, ended]) => ended.includes(place))?.[0] ?? null;
        await move(pushId, at + 1, place, leftAt);
      }
    });

    it('COV-0 COV-1 COV-2 rows and amounts of the funnel add up at every step', async () => {
      const { funnel } = await coverage(pushId);
      let reached = names;
      expect(funnel[0]).to.deep.include({ stage: 'requested', ...shareOf(reached) });
      for (const [at, [stage, ended, underWay]] of STEPS.entries()) {
        reached = reached.filter((place) => !ended.includes(place) && !underWay.includes(place));
        const { dropped, ...step } = funnel[at + 1]!;
        expect(step).to.deep.equal({ stage, ...shareOf(reached), pending: shareOf(underWay) });
        const losses = ended.map((place) => ({ reason: place, ...shareOf([place]) }));
        expect(dropped, stage).to.have.deep.members(losses);
      }
      expect(reached).to.deep.equal(['NO_SNAPSHOT', 'CURRENT']);
    });

    it('COV-6 each count matches its list, in rows and in amounts', async () => {
      const { funnel, places } = await coverage(pushId);
      for (const { place, ...share } of places) {
        const items = rows(
          await client.get(`/api/v1/pushes/${pushId}/bills?place=${place}`).then((a) => a.body),
        );
        expect(items.map((item) => item.place)).to.deep.equal([place]);
        expect({ rows: items.length, amount: items[0]!.rent }, place).to.deep.equal(share);
      }
      const all = rows(await client.get(`/api/v1/pushes/${pushId}/bills`).then((a) => a.body));
      for (const { stage, dropped } of funnel) {
        const left = all.filter((item) => item.leftAt === stage);
        const listed = left.map(({ place, rent }) => ({ reason: place, rows: 1, amount: rent }));
        expect(dropped, stage).to.have.deep.members(listed);
      }
    });

    it('COV-6 each step of the funnel has the count and the amount of the list of bills that reached it', async () => {
      for (const step of (await coverage(pushId)).funnel) {
        const listed = await listTracedRows(database.store, pushId, { ...ALL_ROWS, reached: step.stage });
        expect(step).to.include(shareOf(listed.map((row) => placeName(row.place))));
      }
    });

    it('COV-6 a place with several rows has the count and the amount of its list, without the rows of other pushes', async () => {
      const { partnerStationNo } = await makeMapping(database.store, partner.partnerOrgId);
      const bills = ['1.00', '20.05', '1.00'].map((rent, at) => ({ billYearMonth: MONTHS[at], rent }));
      const several = (await client.push({ stations: [{ partnerStationNo, bills }] })).body.pushId;
      const listed = rows((await client.get(`/api/v1/pushes/${several}/bills?place=STATION_PENDING`)).body);
      expect(listed.map((item) => item.rent)).to.deep.equal(['1.00', '20.05', '1.00']);
      expect((await coverage(several)).places).to.deep.include({
        place: 'STATION_PENDING',
        rows: 3,
        amount: '22.05',
      });
    });

    it('COV-0 COV-2 COV-1 COV-6 rows with different reasons are listed separately, and the rents of one reason are added up', async () => {
      const { partnerStationNo } = await makeMapping(database.store, partner.partnerOrgId);
      const bills = ['1.00', '20.05', '0.30'].map((rent, at) => ({ billYearMonth: MONTHS[at], rent }));
      const mixed = (await client.push({ stations: [{ partnerStationNo, bills }] })).body.pushId;
      await move(mixed, 1, 'STATION_FAILED', 'committed', 'PAYMENT_LOCKED');
      await move(mixed, 2, 'STATION_FAILED', 'committed', 'CRASHED');
      await move(mixed, 3, 'STATION_FAILED', 'committed', 'CRASHED');
      // Step 3 is `committed`.
      expect((await coverage(mixed)).funnel[3]!.dropped).to.deep.equal([
        { reason: 'CRASHED', rows: 2, amount: '20.35' },
        { reason: 'PAYMENT_LOCKED', rows: 1, amount: '1.00' },
      ]);
      const crashed = await listTracedRows(database.store, mixed, { ...ALL_ROWS, reason: 'CRASHED' });
      expect(crashed.map((row) => row.rent)).to.deep.equal(['20.05', '0.30']);
    });
  });

  it('COV-4 a push is complete when no row is in progress, with exceptions if rows were refused, failed or skipped', async () => {
    const pushId = await pushTo(MONTHS.slice(0, 2));
    await move(pushId, 1, 'CURRENT');
    await move(pushId, 2, 'NO_SNAPSHOT', 'snapshotCurrent');
    expect((await coverage(pushId)).state).to.equal('COMPLETE');
    await move(pushId, 2, 'SKIPPED', 'refreshed');
    expect((await coverage(pushId)).state).to.equal('COMPLETE_WITH_EXCEPTIONS');
    await move(pushId, 2, 'ACCOUNT_PENDING');
    expect((await coverage(pushId)).state, 'a retry may reopen it').to.equal('IN_PROGRESS');
  });

  it('COV-0 a push shows its trace id, and its accepted and refused bills with their amounts', async () => {
    const { partnerStationNo } = await makeMapping(database.store, partner.partnerOrgId);
    const { body } = await client.push({
      stations: [stationOf(partnerStationNo, ['2026-01', '2026-02', '2026-13'])],
    });
    expect(await coverage(body.pushId)).to.deep.include({
      traceId: body.traceId,
      counts: { requested: 3, accepted: 2, refused: 1 },
      amounts: { requested: '300.00', accepted: '200.00', refused: '100.00' },
    });
  });

  it('COV-1 STA-18 an empty push has no rows and is complete', async () => {
    const { pushId } = (await client.push({ stations: [] })).body;
    const body = await coverage(pushId);
    expect([body.state, body.stationOutcome]).to.deep.equal(['COMPLETE', 'SKIPPED']);
    expect(body.asOf).to.match(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/);
    expect(body.funnel[0]).to.deep.equal({
      stage: 'requested',
      rows: 0,
      amount: '0.00',
      dropped: [],
      pending: { rows: 0, amount: '0.00' },
    });
  });

  it('STA-18 ENG-14 the station result is empty until every station had its first attempt, and changes after later retries', async () => {
    // A waiting station of another push must not count.
    await pushTo(['2026-05']);
    const pushId = await pushTo(['2026-05'], 3);
    const outcome = async () => (await coverage(pushId)).stationOutcome;
    expect(await outcome()).to.equal(null);
    await changeStationTasks(pushId, { status: TaskStatus.RUNNING });
    expect(await outcome(), 'running').to.equal(null);
    await changeStationTasks(pushId, { status: TaskStatus.SUCCESS });
    // A task of a later stage does not count as a station.
    await makeTask(database.store, `message of ${pushId}`, { stage: 'income-diff', push_id: pushId });
    expect(await outcome()).to.equal('SUCCESS');
    await changeStationTasks(pushId, { status: TaskStatus.FAILED, retryCount: 1 });
    expect(await outcome()).to.equal('FAILED');
    const [id] = await listTaskIds(database.store, { pushId });
    await changeTasks(database.store, { id: id! }, { status: TaskStatus.SUCCESS });
    expect(await outcome()).to.equal('PARTIAL_SUCCESS');
    await changeStationTasks(pushId, { status: TaskStatus.PENDING, retryCount: 0, crashCount: 0 });
    expect(await outcome()).to.equal(null);
    // A waiting station counts as failed once it has crashed, has failed, or was stopped.
    for (const change of [
      { crashCount: 1 },
      { crashCount: 0, retryCount: 1 },
      { retryCount: 0, activation: Activation.STOPPED },
    ]) {
      await changeStationTasks(pushId, change);
      expect(await outcome(), JSON.stringify(change)).to.equal('FAILED');
    }
  });

  it('ING-1 pushes of other partners and invalid ids are not found', async () => {
    const pushId = await pushTo(['2026-05']);
    const stranger = api.as(await makePartner(database.store));
    for (const path of [
      `/${pushId}`,
      `/${pushId}/bills`,
      '/0',
      '/999999',
      '/01',
      '/1e3',
      '/-1',
      '/18446744073709551616',
      '/x',
    ]) {
      const answer = await stranger.get(`/api/v1/pushes${path}`);
      expect([answer.status, answer.body.code], path).to.deep.equal([404, 'NO_SUCH_PUSH']);
    }
    expect((await stranger.get('/api/v1/pushes')).body.items).to.deep.equal([]);
  });

  it('ING-2 a push can be found by its key, in case the response was lost', async () => {
    const mapped = await makeMapping(database.store, partner.partnerOrgId);
    const { body } = await client.push(
      // The repeated month is refused, so the push is accepted only in part. `identity` is its idempotency key.
      { stations: [stationOf(mapped.partnerStationNo, ['2026-05', '2026-05'])] },
      { identity: 'lost' },
    );
    const found = (await client.get('/api/v1/pushes?idempotencyKey=lost')).body;
    expect(found.items).to.have.length(1);
    expect(found.items[0]).to.deep.include({
      pushId: body.pushId,
      traceId: body.traceId,
      code: 'PARTIALLY_ACCEPTED',
      counts: body.counts,
      amounts: body.amounts,
      expiresAt: body.expiresAt,
    });
    expect((await client.get('/api/v1/pushes?idempotencyKey=LOST')).body.items).to.deep.equal([]);
  });

  it('the partner’s pushes are listed newest first, in pages without gaps or repetitions', async () => {
    const other = await makePartner(database.store);
    const theirs = api.as(other);
    const made = [];
    for (let at = 0; at < 5; at++) made.push((await theirs.push({ stations: [] })).body.pushId);
    const seen: string[] = [];
    let cursor = '';
    for (let page = 0; page < 4; page++) {
      const { items, nextCursor } = (await theirs.get(`/api/v1/pushes?limit=2${cursor}`)).body;
      seen.push(...items.map((item: { pushId: string }) => item.pushId));
      if (nextCursor === null) break;
      cursor = `&cursor=${nextCursor}`;
    }
    expect(seen).to.deep.equal(made.reverse());
  });

  it('COV-0 if the bills of a large push cannot be counted, the next request tries again', async () => {
    const { store } = database;
    const push = (await findPush(store, partner.partnerOrgId, await pushTo(['2026-01'])))!;
    const large = { ...push, counts: { requested: 20_000, accepted: 20_000, refused: 0 } };
    mock.method(store, 'many', () => Promise.reject(new Error('not now')));
    expect(
      await countRows(store, large)
        .catch(String)
        .finally(() => mock.reset()),
    ).to.contain('not now');
    expect((await countRows(store, large)).groups).to.have.length(1);
  });

  it('ING-1 ING-2 a search by key, on any page, finds no push of another partner', async () => {
    const stranger = api.as(await makePartner(database.store));
    const own = (await client.push({ stations: [] }, { identity: 'shared' })).body.pushId;
    await stranger.push({ stations: [] }, { identity: 'shared' });
    const found = async (query: string) =>
      (await client.get(`/api/v1/pushes?idempotencyKey=shared${query}`)).body.items.map(
        (item: { pushId: string }) => item.pushId,
      );
    expect([
      await found(''),
      // A page has the pushes whose ids are below its cursor.
      await found(`&cursor=${BigInt(own) + 9n}`),
      await found(`&cursor=${own}`),
    ]).to.deep.equal([[own], [own], []]);
  });

  it('COV-0 COV-4 requests for a large push share a count that is running, but a failed count is not kept', async () => {
    const push = (await findPush(database.store, partner.partnerOrgId, await pushTo(['2026-01'])))!;
    const many = mock.fn(() => Promise.reject(new Error('unavailable')));
    const failing = { many } as unknown as Db;
    const count = () => countRows(failing, { ...push, counts: { ...push.counts, accepted: 20_000 } });
    // Two requests at once cause one statement. After it has failed, the next two cause another.
    for (const statements of [1, 2]) {
      await Promise.allSettled([count(), count()]);
      expect(many.mock.callCount()).to.equal(statements);
    }
  });

  it('the stations of a push are counted only after its bills', async () => {
    const push = (await findPush(database.store, partner.partnerOrgId, await pushTo(['2026-01'])))!;
    // The first statement fails, so no second one follows. The first must be that for the bills.
    const fail = mock.fn((_statement: unknown) => Promise.reject(new Error('unavailable')));
    await Promise.allSettled([countRows({ many: fail, one: fail } as unknown as Db, push)]);
    expect(fail.mock.callCount()).to.equal(1);
    expect(JSON.stringify(fail.mock.calls[0]!.arguments)).to.contain(`${Places.text}`);
  });
});
