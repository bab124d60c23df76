/**
 * Large files in a real worker process, which is killed during a check and during an import. The full run has 200,000
 * rows and measures the worker's memory.
 */
import { readFileSync } from 'node:fs';
import { PassThrough } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { expect } from 'chai';
import { MEMORY_MB_MAX } from '../../bench/report.ts';
import type { ImportView } from '../../src/api/imports/import-view.ts';
import { writeXlsx } from '../../src/files/write/xlsx.ts';
import type { Statement } from '../../src/store/statement.ts';
import { AS, sql } from '../../src/store/statement.ts';
import type { AskOrThrow } from '../support/api/answer-types.ts';
import { plain } from '../support/database/plain-sql.ts';
import { ImportRows, Mappings, PlatformBills, Pushes } from '../support/database/tables.ts';
import { stopWrites } from '../support/faults/standstill.ts';
import { makeMappings, makePartner } from '../support/rows/factory.ts';
import { noteFigure } from '../support/run/figures.ts';
import { FULL_RUN, sizeOf } from '../support/run/full-run.ts';
import {
  ADMIN_TOKEN,
  askControlOrThrow,
  startTestSystem,
  type TestSystem,
  until,
} from '../support/system/rooftally.ts';
import { startWorkerProcess, type WorkerProcess } from '../support/system/worker-process.ts';

const ROWS = sizeOf({ short: 600, full: 200_000 });
const DEADLINE_MS = sizeOf({ short: 180_000, full: 1_800_000 });
const MADE_AT_ONCE = sizeOf({ short: 600, full: 2_000 });

describe('imports: large files', function () {
  this.timeout(DEADLINE_MS);
  let system: TestSystem;
  let worker: WorkerProcess;
  let partnerOrgId: string;
  let workers = 0;
  const startWorker = () =>
    startWorkerProcess(system, `importer-${++workers}`, { ROOFTALLY_SLOT_LEASE_MS: '5000' });
  const ask: AskOrThrow = (method, path, body) => askControlOrThrow(system.url, method, path, body);

  before(async () => {
    system = await startTestSystem({ roles: ['api', 'scheduler'] });
    ({ partnerOrgId } = await makePartner(system.store));
    // The work after an import is not the subject here.
    for (const stage of ['bill-station', 'income-diff']) await ask('POST', `/stages/${stage}/pause`, {});
    worker = await startWorker();
  });
  after(async () => {
    worker?.kill('SIGKILL');
    await worker?.exited;
    await system?.stop();
  });

  const upload = async (kind: string, file: Buffer): Promise<string> => {
    const response = await fetch(`${system.url}/admin/api/v1/imports?kind=${kind}&partner=${partnerOrgId}`, {
      method: 'POST',
      headers: { authorization: `Bearer ${ADMIN_TOKEN}` },
      body: new Uint8Array(file),
    });
    return ((await response.json()) as ImportView).id;
  };
  const untilSeen = (id: string, isSeen: (one: ImportView) => boolean) =>
    until(`import ${id} to go on`, DEADLINE_MS, async () => {
      const one: ImportView = await ask('GET', `/imports/${id}`);
      expect(one.state, one.refusal?.message).not.to.be.oneOf(['REFUSED', 'FAILED']);
      return isSeen(one) ? one : null;
    });
  const carryOut = async (id: string) => {
    await untilSeen(id, ({ state }) => state === 'CHECKED');
    await ask('POST', `/imports/${id}/start`, {});
    return untilSeen(id, ({ state }) => state === 'DONE');
  };
  const count = async (table: Statement) =>
    Number((await system.store.one(sql`SELECT COUNT(*) ${AS.text('n')} FROM ${table}`)).n);
  const measure = (what: string, fromMs: number) => {
    if (!FULL_RUN) return;
    const peakMb =
      Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${worker.pid}/status`, 'utf8'))![1]) / 1024;
    noteFigure(
      `${what}: s, peak MB of the worker`,
      `${((performance.now() - fromMs) / 1000).toFixed(0)}, ${peakMb.toFixed(0)}`,
    );
    expect(peakMb, what).to.be.below(MEMORY_MB_MAX);
  };
  /** Kills the worker while it waits to write the last row of a file. */
  const killAtLastRow = async (write: 'INSERT' | 'UPDATE', begin: () => Promise<string>) => {
    const stopped = await stopWrites(
      system.database,
      sql`${plain(write)} ON ${ImportRows}`,
      sql`NEW.${ImportRows.rowNo} > ${ROWS}`,
    );
    const fromMs = performance.now();
    const id = await begin();
    await untilSeen(id, ({ progress }) => progress !== null && progress.done >= ROWS - 500);
    measure(`${write === 'INSERT' ? 'check' : 'import'} of ${ROWS} stations with mappings (XLSX)`, fromMs);
    worker.kill('SIGKILL');
    await worker.exited;
    await stopped.end();
    worker = await startWorker();
    return id;
  };
  const rowsOf = (cells: (no: number) => string[]) => Array.from({ length: ROWS }, (_, at) => cells(at));

  it('IMP-2 IMP-4 ENG-21 after kills during its check and its import, each station is there once', async () => {
    const output = new PassThrough();
    const file = buffer(output);
    const rows = rowsOf((no) => [`OURS-${no}`, `户主${no}`, `项目公司${no % 20}`, `THEIRS-${no}`, '2026-01']);
    async function* pages() {
      for (let from = 0; from < ROWS; from += 1000) yield rows.slice(from, from + 1000);
    }
    await writeXlsx(output, ['电站编号', '户主姓名', '项目公司', '合作方站号', '生效月份'], pages());
    const id = await killAtLastRow('INSERT', async () => upload('stations', await file));
    await untilSeen(id, ({ state }) => state === 'CHECKED');
    await killAtLastRow('UPDATE', async () => (await ask('POST', `/imports/${id}/start`, {})).id);
    const done = await untilSeen(id, ({ state }) => state === 'DONE');
    expect(done.rows).to.deep.equal({ CREATED: ROWS, CHANGED: 0, UNCHANGED: 0, REFUSED: 0 });
    expect(await count(Mappings)).to.equal(ROWS);
  });

  for (const [kind, table, rowCount] of [
    ['bills', Pushes, 1],
    ['own-bills', PlatformBills, ROWS],
  ] as const)
    it(`IMP-4 a large file of ${kind} is imported whole`, async () => {
      ({ partnerOrgId } = await makePartner(system.store));
      const lines = ['合作方站号,账期,结算金额,租金'];
      for (let made = 0; made < ROWS; made += MADE_AT_ONCE)
        for (const { partnerStationNo } of await makeMappings(system.store, partnerOrgId, MADE_AT_ONCE))
          lines.push(`${partnerStationNo},2026-01,800,100.01`);
      const fromMs = performance.now();
      const imported = await carryOut(await upload(kind, Buffer.from(lines.join('\n'))));
      expect([imported.rows.CREATED, imported.amount]).to.deep.equal([ROWS, `${ROWS * 100 + ROWS / 100}.00`]);
      expect(await count(table)).to.equal(rowCount);
      measure(`check and import of ${ROWS} ${kind} (CSV)`, fromMs);
    });
});
