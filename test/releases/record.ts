/**
 * Records a release for `releases.system.test.ts`: `node test/releases/record.ts <commit>`. It runs the demo of that commit,
 * adds the stories that it lacks, starts more work, and dumps the database in a state in which a task is running. The
 * dump is what a power cut would leave.
 */

import { execSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { brotliCompressSync } from 'node:zlib';
import { type Connection, createConnection } from 'mysql2/promise';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { sql } from '../../src/store/statement.ts';
import { EXACT_VALUES, listInserts, rowsOf } from '../support/database/copied-rows.ts';
import { Tasks } from '../support/database/tables.ts';
import { TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { until } from '../support/system/rooftally.ts';
import { clientOf } from './client.ts';
import { openOffice } from './office.ts';
import { ADMIN_PATH, DUMP, folderOf } from './releases.ts';
import { enterStories } from './stories.ts';

const PROJECT = join(import.meta.dirname, '../..');
const ENVIRONMENT = {
  PATH: process.env.PATH,
  LANG: 'C',
  ROOFTALLY_PORT: '0',
  // The demo's own key would be lost with its folder, and the dump's account numbers could not be read.
  ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING,
};

const commit = process.argv[2]!;
const checkout = mkdtempSync(join(tmpdir(), 'rooftally-release-'));
execSync(`git archive ${commit} | tar -x -C "${checkout}"`, { cwd: PROJECT });
execSync('npm ci --ignore-scripts', { cwd: checkout });
mkdirSync(join(checkout, '.stack'));
symlinkSync(join(PROJECT, '.stack/packages'), join(checkout, '.stack/packages'));

const demo = spawn(process.execPath, ['src/cli/main.ts', 'demo'], { cwd: checkout, env: ENVIRONMENT });
const ended = once(demo, 'close');
demo.stderr.pipe(process.stderr);
for await (const line of createInterface(demo.stdout)) if (line.includes('Ctrl-C')) break;
demo.stdout.resume();
const state = JSON.parse(readFileSync(join(checkout, '.stack/demo/state.json'), 'utf8'));
const { send, read, ask } = clientOf(state);

try {
  mkdirSync(folderOf(commit), { recursive: true });
  await enterStories(ask);
  await leaveSubmitWaiting();
  const dump = await dumpWhileTaskRuns();
  writeFileSync(join(folderOf(commit), DUMP), brotliCompressSync(JSON.stringify(dump)));
} finally {
  demo.kill('SIGINT');
  await ended;
  rmSync(checkout, { recursive: true });
}

/** Verifies a bill, and submits it while the stage is paused. */
async function leaveSubmitWaiting(): Promise<void> {
  const billYearMonth = '2026-07';
  const { partnerOrgId, importFile, judge } = await openOffice(ask, 'KENAN', { name: '克南光伏' });
  await importFile('kind=stations&partner=KENAN', [
    '电站编号,户主姓名,项目公司,合作方站号,生效月份',
    `KN-001,示例户未,示例县克南新能源有限公司,KN-001,${billYearMonth}`,
  ]);
  for (const kind of ['own-bills', 'bills'])
    await importFile(`kind=${kind}&partner=KENAN`, ['合作方站号,账期,租金', `KN-001,${billYearMonth},100`]);
  await judge();
  const [{ partnerBillId }] = (await ask(`/differences?partnerOrgId=${partnerOrgId}`)).items;
  await ask('/stages/payment-submit/pause', {});
  const { id } = await ask('/payment-sessions', { partnerOrgId, months: [billYearMonth] });
  await until('the bill to be payable', 60_000, async () =>
    (await send(`${ADMIN_PATH}/payment-sessions/${id}/bills`, { partnerBillIds: [partnerBillId] })).ok
      ? true
      : null,
  );
  await ask(`/payment-sessions/${id}/submit`, {});
}

/** Pushes an example file again, and takes snapshots of the database until one has a running task. */
async function dumpWhileTaskRuns(): Promise<string[]> {
  const database = await createConnection({ uri: state.databaseUrl, ...EXACT_VALUES });
  try {
    const file = '2-heguang.json';
    const { key } = state.partners.find(({ orgCode }: { orgCode: string }) => orgCode === state.files[file]);
    const body = JSON.parse(readFileSync(join(checkout, 'examples/pushes', file), 'utf8'));
    await read('/api/v1/pushes', body, { Authorization: `Bearer ${key}`, 'Idempotency-Key': 'in-flight' });
    const running = sql`SELECT 1 FROM ${Tasks} WHERE ${Tasks.status} = ${TaskStatus.RUNNING}`;
    await database.query('SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ');
    for (let attempt = 0; attempt < 10_000; attempt++) {
      await database.query('START TRANSACTION WITH CONSISTENT SNAPSHOT');
      if ((await rowsOf(database, running.text, [...running.values])).length > 0) return await dump(database);
    }
    throw new Error('No task was seen running');
  } finally {
    await database.end();
  }
}

async function dump(database: Connection): Promise<string[]> {
  const statements: string[] = [];
  for (const table of (await rowsOf(database, 'SHOW TABLES')).flatMap(Object.values)) {
    statements.push((await rowsOf(database, 'SHOW CREATE TABLE ??', [table]))[0]!['Create Table']);
    statements.push(...(await listInserts(database, table)));
  }
  return statements;
}
