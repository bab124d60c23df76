/**
 * After a large push into a new database, MySQL still has statistics from a time when the tables were small. It then
 * reads whole tables instead of a few rows, and a locking statement waits for all rows that it reads, so twenty
 * partners waited for each other. Therefore some statements name their index.
 */
import { expect } from 'chai';
import type { Db } from '../../src/store/db.ts';
import { AS, sql } from '../../src/store/statement.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { plain } from '../support/database/plain-sql.ts';
import { makeRoofs, type Roofs } from '../support/rows/roofs.ts';
import { acceptPush, bill, openStages, placesByRow, type Stages } from '../support/worlds/stages.ts';

const STATIONS_BEFORE = 600;
const STATIONS = 20;
/** The statistics that every table gets. The first case must come first: it keeps the statistics of the new tables. */
const OLD_STATISTICS = [
  { name: 'never renewed since the tables were created', rows: null },
  { name: 'of empty tables', rows: 0 },
  { name: 'with more rows than in a batch, but fewer than there are', rows: 100 },
];
const MONTH = '2026-01';
/** A statement may read a few rows for each of its stations (here up to 420), but never the whole table. */
const ROWS_PER_CALL_MAX = 500;
/** The inspection reads all stations. It must not read all of them again for each one, which is over 400,000 rows. */
const INSPECTED_ROWS_MAX = 30_000;

describe('store: table statistics from a time when the tables were small', function () {
  this.timeout(120_000);
  let stages: Stages;
  let roofs: Roofs;
  let unpushed: Roofs['stations'][number][];
  before(async () => {
    stages = await openStages({ isNew: true });
    for (const table of await listTables(stages.store))
      await stages.store.change(plain(`ALTER TABLE ${table} STATS_AUTO_RECALC = 0`));
    const stations = STATIONS_BEFORE + 2 * OLD_STATISTICS.length * STATIONS;
    roofs = await makeRoofs(stages.store, { stations, months: [MONTH] });
    unpushed = [...roofs.stations];
    await pushThrough(unpushed.splice(0, STATIONS_BEFORE), { combineStages: true });
  });
  after(() => stages.close());

  async function pushThrough(stations: Roofs['stations'], limits: { combineStages: boolean }): Promise<void> {
    const { partnerOrgId } = roofs.partner;
    Object.assign(stages.engine.limits, limits);
    const { pushId } = await acceptPush(
      stages.store,
      partnerOrgId,
      stations.map((mapping) => ({ mapping, bills: [bill(MONTH)] })),
    );
    await stages.turnsUpTo('bill-snapshot', partnerOrgId);
    expect(new Set(await placesByRow(stages.store, pushId))).to.deep.equal(new Set(['CURRENT']));
  }

  /** Checks how many rows each statement of the work has read on average, as the server reports it. */
  async function expectRowsPerCall(rowsMax: number, work: () => Promise<void>): Promise<void> {
    await stages.store.change(sql`TRUNCATE performance_schema.events_statements_summary_by_digest`);
    await work();
    const statements = await stages.store.many(
      sql`SELECT LEFT(digest_text, 160) ${AS.text('statement')},
                 sum_rows_examined / count_star ${AS.text('rowsPerCall')}
            FROM performance_schema.events_statements_summary_by_digest
           WHERE schema_name = DATABASE() ORDER BY rowsPerCall DESC`,
    );
    expect(statements.length, 'statements seen').to.be.above(20);
    expect(statements.filter((one) => Number(one.rowsPerCall) > rowsMax)).to.deep.equal([]);
  }

  for (const { name, rows } of OLD_STATISTICS)
    describe(name, () => {
      if (rows !== null) beforeEach(() => setStatistics(stages.store, rows));

      for (const combineStages of [false, true])
        it(`ENG-17 no statement of the bill chain reads or locks more rows than it needs, with ${combineStages ? 'combined' : 'separate'} stages`, async () => {
          const stations = unpushed.splice(0, STATIONS);
          await expectRowsPerCall(ROWS_PER_CALL_MAX, () => pushThrough(stations, { combineStages }));
          // The second push changes the rows that the first has inserted.
          await expectRowsPerCall(ROWS_PER_CALL_MAX, () => pushThrough(stations, { combineStages }));
        });

      it('no statement of the inspection reads a whole table again for each station', async () => {
        await expectRowsPerCall(INSPECTED_ROWS_MAX, () => assertNoFindings(stages.store));
      });
    });
});

async function listTables(db: Db): Promise<string[]> {
  const tables = await db.many(
    sql`SELECT table_name ${AS.text('name')} FROM information_schema.tables
         WHERE table_schema = DATABASE() AND table_type = 'BASE TABLE'`,
  );
  return tables.map(({ name }) => name);
}

/** Sets the statistics of every table and index of this database to this number of rows. */
async function setStatistics(db: Db, rows: number): Promise<void> {
  await db.change(
    sql`UPDATE mysql.innodb_table_stats SET n_rows = ${rows}, clustered_index_size = 1
         WHERE database_name = DATABASE()`,
  );
  await db.change(
    sql`UPDATE mysql.innodb_index_stats SET stat_value = ${rows}
         WHERE database_name = DATABASE() AND stat_name LIKE 'n_diff%'`,
  );
  // Makes the server load the changed statistics.
  await db.change(plain(`FLUSH TABLES ${(await listTables(db)).join(', ')}`));
}
