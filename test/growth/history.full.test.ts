/** Runs five months of a company, and compares all its tables with a company whose third and fourth month were loaded. */
import { expect } from 'chai';
import { setUpCompany, UNWATCHED } from '../../bench/company.ts';
import { loadMonths, MONTHLY_ID, MONTHLY_KEY, propertyOf } from '../../bench/history.ts';
import { runMonth } from '../../bench/month.ts';
import type { Db } from '../../src/store/db.ts';
import { identifier, sql } from '../../src/store/statement.ts';
import { Tasks } from '../support/database/tables.ts';
import { startBenchServer } from './bench-server.ts';

/** In each project company, one bill differs, one fails, and one is ordinary. */
const ROOFS = 15;

const SHORT_LIVED =
  /^(pushed_row|push_identity|income_diff_handover|account_refresh_outcome|published_event|new_event|mapping_import_row|import_change|import_file_piece)/;
const OF_THE_PROCESSES =
  /^(stage_slot|scheduler_leader|station_guard|console_|inspection_|installation|allowed_release|used_key|payment_hold|data_gap|data_mark|data_conversion|payment_order_counter)/;
/** Random values, counters of changes, and the marks of a push whose rows were removed. */
const BY_CHANCE =
  /(hash|token|trace_id|fence|worker|worker_id|slot_no|state_version|shown|sealed\w*|kept_coverage|retired_at|rows_removed_at|expires_at|fingerprint|_attempt|generation)$/;
/** Notes of tasks, imports and audits that have ids, times or balances in them. A copy keeps those of its original. */
const NOTES =
  /^(task_data|result|error_message|error_values|samples|statements|bank_statement|after_state|target|fact|subject)$/;

describe('growth: the history of the benchmark', function () {
  this.timeout(600_000);

  it('RUN-35 loaded months leave the rows that running them leaves, and pass the inspection', async () => {
    const [run, loaded] = await Promise.all([rowsAfterFiveMonths(false), rowsAfterFiveMonths(true)]);
    expect(run.get('fi_resident_income_payment_fact')).to.have.length(5 * ROOFS);
    for (const [table, rows] of run) {
      // A diff of the whole table would be too long to print.
      const copies = loaded.get(table)!;
      const at = rows.findIndex((row, index) => row !== copies[index]);
      expect(copies, `${table}\nrun:    ${rows[at]}\nloaded: ${copies[at]}\n`).to.deep.equal(rows);
    }
  });
});

async function rowsAfterFiveMonths(isLoaded: boolean) {
  await using server = await startBenchServer();
  const company = await setUpCompany(server, ROOFS, UNWATCHED);
  for (const index of isLoaded ? [0, 1] : [0, 1, 2, 3]) await runMonth(company, index);
  if (isLoaded) await loadMonths(company, 1, 2);
  await runMonth(company, 4);
  // The comparison leaves out ids. The inspection follows them.
  await server.call('verify');
  return await readTables(server.store);
}

async function readTables(db: Db) {
  const tables = new Map<string, string[]>();
  for (const table of (await db.many(sql`SHOW TABLES`)).flatMap(Object.values)) {
    if (SHORT_LIVED.test(table) || OF_THE_PROCESSES.test(table)) continue;
    const isKept = table === Tasks.text ? sql`${Tasks.pushId} = 0` : sql`TRUE`;
    const rows = await db.many(sql`SELECT * FROM ${identifier(table)} WHERE ${isKept}`);
    tables.set(table, rows.map((row) => JSON.stringify(row, comparable)).sort());
  }
  return tables;
}

function comparable(key: string, value: unknown): unknown {
  const name = key.replaceAll(/[A-Z]/g, (capital) => `_${capital.toLowerCase()}`).replace(/ids$/, 'id');
  if (BY_CHANCE.test(name)) return undefined;
  if ([MONTHLY_ID, MONTHLY_KEY].some((pattern) => pattern.test(propertyOf(name)))) return value !== null;
  // The subject of a matched line is a random reference.
  if (NOTES.test(name) && value !== null && !/^RT\w{12}$/.test(String(value)))
    return (
      JSON.stringify(value, (inner, one) => (inner === '' ? one : comparable(inner, one)))
        .replaceAll(/[\da-f-]*\d[\da-f-]*/g, '#')
        // A masked sample keeps four digits if its random reference happens to look like an account number.
        .replaceAll(/\*{4}#X?/g, '****')
    );
  if (typeof value !== 'string') return value;
  // The benchmark's users have random names.
  return value
    .replace(/[ T]\d\d:\d\d.*/, '')
    .replace(/^RT\w{12}/, 'RT')
    .replace(/^([a-z]+)-[\da-f]{8}\b/, '$1');
}
