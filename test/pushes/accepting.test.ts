/**
 * A push is accepted in one transaction, whichever statement fails, and the order number is written last (ING-6). The
 * `identity` of a push is its idempotency key. `untilWaiting` returns when a transaction waits for a row lock.
 */
import { IsolationLevel } from '@mikro-orm/mysql';
import { expect } from 'chai';
import { pick, sql } from '../../src/store/statement.ts';
import {
  type PartnerApi,
  type PartnerClient,
  startPartnerApi,
  stationOf,
} from '../support/api/partner-api.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { plain } from '../support/database/plain-sql.ts';
import { Partners, PushedRows, Pushes, Tasks } from '../support/database/tables.ts';
import { holdRows, untilWaiting } from '../support/engine/engine.ts';
import { type MadePartner, makeMapping, makePartner } from '../support/rows/factory.ts';

/** The number of rows that a push of two stations with two bills each writes, by table. */
const WRITTEN = {
  partner_push: 1,
  open_push: 1,
  push_identity: 1,
  pushed_row: 4,
  pushed_row_place: 4,
  [Tasks.text]: 2,
};
const NOTHING = Object.fromEntries(Object.keys(WRITTEN).map((table) => [table, 0]));
const MONTHS = ['2026-04', '2026-05'];

describe('accepting a push', () => {
  let database: TestStore;
  let api: PartnerApi;
  let partner: MadePartner;
  let client: PartnerClient;
  let body: object;

  before(async () => {
    database = await openTestStore({}, { lockWaitTimeoutS: 30 });
    api = await startPartnerApi(database.store);
  });
  after(async () => {
    await api.close();
    await database.drop();
  });
  beforeEach(async () => {
    for (const table of Object.keys(WRITTEN)) await database.store.change(plain(`DELETE FROM ${table}`));
    partner = await makePartner(database.store);
    client = api.as(partner);
    const stations = [1, 2].map(() => makeMapping(database.store, partner.partnerOrgId));
    const numbers = (await Promise.all(stations)).map((one) => one.partnerStationNo);
    body = { stations: numbers.map((no) => stationOf(no, MONTHS)) };
    api.woken.length = 0;
  });

  /** Counts the rows of each table, including uncommitted ones. */
  function countDirty(): Promise<Record<string, number>> {
    return database.store.orm.em.fork().transactional(
      async (em) => {
        const counts: Record<string, number> = {};
        for (const table of Object.keys(WRITTEN)) {
          const [row] = await em.execute<{ n: number | string }[]>(`SELECT COUNT(*) n FROM ${table}`);
          counts[table] = Number(row!.n);
        }
        return counts;
      },
      { isolationLevel: IsolationLevel.READ_UNCOMMITTED },
    );
  }

  it('ING-6 the order number is assigned last: a push that waits for it has written everything else, and no worker is woken yet', async () => {
    // The order number comes from a counter in the partner's row, so the push must wait for this lock.
    const held = await holdRows(
      database.store,
      sql`SELECT ${Partners.acceptSeq} FROM ${Partners}
           WHERE ${Partners.partnerOrgId} = ${partner.partnerOrgId} FOR UPDATE`,
    );
    const answering = client.push(body);
    await untilWaiting(database.store);
    expect(await countDirty()).to.deep.equal(WRITTEN);
    expect(api.woken).to.deep.equal([]);
    await held.release();
    expect((await answering).status).to.equal(202);
    expect(api.woken).to.deep.equal([['bill-station', partner.partnerOrgId]]);
  });

  it('ING-6 so order numbers follow the commits: a push that takes long to write its rows does not delay a later one', async () => {
    const first = await makeMapping(database.store, partner.partnerOrgId);
    // Simulates a large push that is still writing its rows.
    // The trigger makes the inserts for the station `first` wait for a row that the test has locked.
    await database.store.change(sql`CREATE TABLE slow_rows (id BIGINT UNSIGNED PRIMARY KEY)`);
    await database.store.change(
      sql`CREATE TRIGGER slow_rows BEFORE INSERT ON ${PushedRows} FOR EACH ROW
         IF NEW.${PushedRows.partnerStationNo} = ${first.partnerStationNo} THEN
           INSERT INTO slow_rows (id) VALUES (0) ON DUPLICATE KEY UPDATE id = 0;
         END IF`,
    );
    try {
      await database.store.change(sql`INSERT INTO slow_rows (id) VALUES (0)`);
      const slow = await holdRows(database.store, sql`SELECT id FROM slow_rows FOR UPDATE`);
      const begun = client.push(
        { stations: [stationOf(first.partnerStationNo, MONTHS)] },
        { identity: 'begun-first' },
      );
      await untilWaiting(database.store);
      expect((await client.push(body, { identity: 'begun-later' })).status).to.equal(202);
      await slow.release();
      expect((await begun).status).to.equal(202);
    } finally {
      await database.store.change(sql`DROP TRIGGER slow_rows`);
      await database.store.change(sql`DROP TABLE slow_rows`);
    }
    const numbers = await database.store.many(
      sql`SELECT ${Pushes.idempotencyKey} identity, ${pick(Pushes, 'acceptNo')}
            FROM ${Pushes} ORDER BY ${Pushes.acceptNo}`,
    );
    expect(numbers).to.deep.equal([
      { identity: 'begun-later', acceptNo: '1' },
      { identity: 'begun-first', acceptNo: '2' },
    ]);
  });

  for (const table of [...Object.keys(WRITTEN), 'partner']) {
    it(`ING-6 ING-2 ING-5 ENG-2 acceptance is one transaction: if ${table} cannot be written, nothing is stored, the response is not 202, and the key can be used again`, async () => {
      const event = table === 'partner' ? 'UPDATE' : 'INSERT';
      await database.store.change(
        plain(
          `CREATE TRIGGER refused BEFORE ${event} ON ${table} FOR EACH ROW SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'full'`,
        ),
      );
      try {
        const answer = await client.push(body, { identity: 'broken' });
        expect([answer.status, answer.body.code]).to.deep.equal([500, 'INTERNAL']);
      } finally {
        await database.store.change(sql`DROP TRIGGER refused`);
      }
      expect(await countDirty()).to.deep.equal(NOTHING);
      expect(api.woken).to.deep.equal([]);
      const again = await client.push(body, { identity: 'broken' });
      expect([again.status, again.body.code]).to.deep.equal([202, 'ACCEPTED']);
      expect(await countDirty()).to.deep.equal(WRITTEN);
    });
  }

  it('ING-5 ING-6 a push without rows creates no work and wakes no worker', async () => {
    const answer = await client.push({ stations: [] });
    expect([answer.status, answer.body.code]).to.deep.equal([202, 'SKIPPED']);
    expect(await countDirty()).to.deep.equal({ ...NOTHING, partner_push: 1, open_push: 1, push_identity: 1 });
    expect(api.woken).to.deep.equal([]);
  });
});
