/**
 * After a large push into a new database, MySQL still has statistics from a time when the tables were small. It then
 * reads whole tables instead of a few rows, and a locking statement waits for all rows that it reads, so twenty
 * partners waited for each other. Therefore some statements name their index.
 */
import { expect } from 'chai';
import type { Sql } from '../../src/store/sql.ts';
import { makeRoofs, type Roofs } from '../support/roofs.ts';
import { acceptPush, bill, openStages, placesByRow, type Stages } from '../support/stages.ts';

const STATIONS_BEFORE = 600;
const STATIONS = 20;
/** The number of rows in the statistics of every table: more than in a batch, and fewer than there are. */
const ROWS_AT_FIRST = 100;
const MONTH = '2026-01';
/** A statement may read a few rows for each of its stations (here up to 420), but never the whole table. */
const ROWS_PER_CALL_MAX = 500;

describe('store: table statistics from a time when the tables were small', function () {
  this.timeout(120_000);
  let stages: Stages;
  let roofs: Roofs;
  before(async () => {
    stages = await openStages();
    roofs = await makeRoofs(stages.store, { stations: STATIONS_BEFORE + STATIONS, months: [MONTH] });
    await pushThrough(roofs.stations.slice(0, STATIONS_BEFORE));
  });
  after(() => stages.close());

  async function pushThrough(stations: Roofs['stations']): Promise<string> {
    const { partnerOrgId } = roofs.partner;
    const accepted = await acceptPush(
      stages.store,
      partnerOrgId,
      stations.map((mapping) => ({ mapping, bills: [bill(MONTH)] })),
    );
    await stages.turnsUpTo('bill-snapshot', partnerOrgId);
    return accepted.pushId;
  }

  it('ENG-17 no statement of the bill chain reads or locks more rows than it needs', async () => {
    await setStatistics(stages.store, ROWS_AT_FIRST);
    // In this table, MySQL counts the calls and the examined rows of each kind of statement.
    await stages.store.change('TRUNCATE performance_schema.events_statements_summary_by_digest');
    const pushId = await pushThrough(roofs.stations.slice(-STATIONS));
    expect(new Set(await placesByRow(stages.store, pushId))).to.deep.equal(new Set(['CURRENT']));
    const statements = await stages.store.many<{ statement: string; rowsPerCall: string }>(
      `SELECT LEFT(digest_text, 160) statement, sum_rows_examined / count_star rowsPerCall
         FROM performance_schema.events_statements_summary_by_digest
        WHERE schema_name = DATABASE() ORDER BY rowsPerCall DESC`,
    );
    expect(statements.length, 'statements seen').to.be.above(20);
    expect(statements.filter((one) => Number(one.rowsPerCall) > ROWS_PER_CALL_MAX)).to.deep.equal([]);
  });
});

/** Sets the statistics of every table and index of this database to this number of rows. */
async function setStatistics(sql: Sql, rows: number): Promise<void> {
  const tables = await sql.many<{ name: string }>(
    "SELECT table_name name FROM information_schema.tables WHERE table_schema = DATABASE() AND table_type = 'BASE TABLE'",
  );
  for (const { name } of tables) await sql.change(`ALTER TABLE ${name} STATS_AUTO_RECALC = 0`);
  await sql.change(
    'UPDATE mysql.innodb_table_stats SET n_rows = ?, clustered_index_size = 1 WHERE database_name = DATABASE()',
    [rows],
  );
  await sql.change(
    "UPDATE mysql.innodb_index_stats SET stat_value = ? WHERE database_name = DATABASE() AND stat_name LIKE 'n_diff%'",
    [rows],
  );
  // Makes the server load the changed statistics.
  await sql.change(`FLUSH TABLES ${tables.map(({ name }) => name).join(', ')}`);
}
