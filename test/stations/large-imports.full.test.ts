/**
 * Imports very many station mappings, as CSV and as XLSX. The only server is killed while it checks the first file,
 * and during each of the two imports. In the end, each row has its receipt and each mapping was changed once. The full
 * run has 20,000 rows and measures how long requests and the pushes of another partner wait meanwhile.
 */
import { PassThrough } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { expect } from 'chai';
import { writeXlsx } from '../../src/files/write/xlsx.ts';
import { findFreePort } from '../../src/stack/ports.ts';
import { AS, sql } from '../../src/store/statement.ts';
import type { AskOrThrow, BodyOf } from '../support/api/answer-types.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { Audits, ImportRows, Mappings } from '../support/database/tables.ts';
import { allowedP95Ms, formatWaits, type Waits, waitsOf } from '../support/engine/waits.ts';
import { stopWrites } from '../support/faults/standstill.ts';
import { makePartner, makePropStations } from '../support/rows/factory.ts';
import { makeRoofs, type Roofs } from '../support/rows/roofs.ts';
import { noteFigure } from '../support/run/figures.ts';
import { FULL_RUN, sizeOf } from '../support/run/full-run.ts';
import {
  ADMIN_TOKEN,
  askControlOrThrow,
  push,
  startTestSystem,
  type TestSystem,
  until,
  untilDone,
} from '../support/system/rooftally.ts';
import { spawnServe, untilStarted } from '../support/system/worker-process.ts';

const ROWS = sizeOf({ short: 600, full: 20_000 });
const PUSHES = sizeOf({ short: 1, full: 10 });
const STATIONS_OF_PUSH = 20;
const DEADLINE_MS = sizeOf({ short: 300_000, full: 1_800_000 });

interface Server {
  readonly url: string;
  /** Kills the process without a shutdown, like a power failure. */
  kill(): Promise<void>;
}

interface ShownImport {
  readonly id: string;
  readonly state: string;
  readonly rows: Readonly<Record<string, number>>;
  readonly pendingRows: number;
}

describe('imports of many station mappings', function () {
  this.timeout(DEADLINE_MS);
  let system: TestSystem;
  let server: Server;
  let others: Roofs;

  before(async () => {
    // This system only provides the database and the settings. The server that is killed does all the work.
    system = await startTestSystem({ roles: ['api'] });
    others = await makeRoofs(system.store, { stations: STATIONS_OF_PUSH, months: ['2026-01'] });
    server = await startServer();
  });
  after(async () => {
    await server?.kill();
    await system?.stop();
  });

  let servers = 0;
  const startServer = async (): Promise<Server> => {
    const name = `server-${++servers}`;
    const port = String(await findFreePort());
    const { child, exited } = spawnServe(system, name, {
      role: 'all',
      environment: { ROOFTALLY_PORT: port },
    });
    await untilStarted(child, name);
    return {
      url: `http://127.0.0.1:${port}`,
      kill: async () => {
        child.kill('SIGKILL');
        await exited;
      },
    };
  };
  const restart = async () => {
    await server.kill();
    server = await startServer();
  };

  const ask: AskOrThrow = (method, path, body) => askControlOrThrow(server.url, method, path, body);
  const upload = async (partnerOrgId: string, file: Buffer): Promise<ShownImport> => {
    const path = `/imports?kind=mappings&partner=${partnerOrgId}`;
    const response = await fetch(`${server.url}/admin/api/v1${path}`, {
      method: 'POST',
      headers: { authorization: `Bearer ${ADMIN_TOKEN}`, 'content-type': 'application/octet-stream' },
      body: new Uint8Array(file),
    });
    const text = await response.text();
    expect(response.status, text.slice(0, 300)).to.equal(202);
    return JSON.parse(text);
  };
  /** Sends pushes of another partner, one after the other, and returns how long they took. */
  const pushOthers = async (): Promise<Waits> => {
    const pushIds: string[] = [];
    for (let round = 0; round < PUSHES; round++) {
      const reply = await push(server.url, others.partner.key, others.pushOf());
      await untilDone(server.url, others.partner.key, reply.body.pushId, DEADLINE_MS);
      pushIds.push(reply.body.pushId);
    }
    return waitsOf(system.store, pushIds);
  };
  /** Returns the longest time that a small request takes while `meanwhile` is running. */
  const longestAnswer = async <T>(meanwhile: Promise<T>): Promise<{ result: T; longestMs: number }> => {
    let isOver = false;
    const over = () => {
      isOver = true;
    };
    void meanwhile.then(over, over);
    let longestMs = 0;
    while (!isOver) {
      const fromMs = performance.now();
      await fetch(`${server.url}/healthz`).then((response) => response.text());
      longestMs = Math.max(longestMs, performance.now() - fromMs);
    }
    return { result: await meanwhile, longestMs };
  };
  const untilSeen = (id: string, what: string, isSeen: (one: ShownImport) => boolean) =>
    until(`import ${id} to be ${what}`, DEADLINE_MS, async () => {
      const one: ShownImport = await ask('GET', `/imports/${id}`);
      return isSeen(one) ? one : null;
    });
  const untilChecked = ({ id }: ShownImport) => untilSeen(id, 'checked', ({ state }) => state === 'CHECKED');
  /** Starts the import, and kills the server in the middle of it. */
  const carryOut = async (id: string) => {
    const fromMs = performance.now();
    await ask('POST', `/imports/${id}/start`, { reason: 'Takeover' });
    const waitsDuringImport = FULL_RUN ? await pushOthers() : null;
    await untilSeen(id, 'under way', ({ pendingRows }) => pendingRows < ROWS);
    await restart();
    const atKill: ShownImport = await ask('GET', `/imports/${id}`);
    const done = await untilSeen(id, 'done', ({ state }) => state === 'DONE');
    expect(atKill.pendingRows, 'rows that the killed server had left').to.be.within(1, ROWS - 1);
    expect(done.pendingRows).to.equal(0);
    return { done, waitsDuringImport, tookMs: performance.now() - fromMs };
  };
  /** Returns, by row number, the outcome and whether it was carried out, such as `CREATED true`. */
  const receiptsOf = async (id: string) => {
    const receipts = new Map<number, string>();
    for (let cursor: string | null = ''; cursor !== null;) {
      const page: BodyOf<'GET', '/imports/{id}/rows'> = await ask(
        'GET',
        `/imports/${id}/rows?limit=200${cursor}`,
      );
      for (const row of page.items) receipts.set(row.rowNo, `${row.outcome} ${row.isDone}`);
      cursor = page.nextCursor === null ? null : `&cursor=${page.nextCursor}`;
    }
    return receipts;
  };
  /** The number of audit entries with this action, and the number of different stations in them. */
  const changesOf = async (action: string) => {
    const { changes, stations } = await system.store.one(
      sql`SELECT COUNT(*) ${AS.text('changes')}, COUNT(DISTINCT ${Audits.target}) ${AS.text('stations')} FROM ${Audits}
           WHERE ${Audits.action} = ${action}`,
    );
    return [Number(changes), Number(stations)];
  };

  it('CON-42 after a server was killed, no row of a CSV or XLSX file is lost or imported twice', async () => {
    const { partnerOrgId } = await makePartner(system.store);
    const platformStations = await makePropStations(system.store, ROWS);
    const rows = platformStations.map(({ stationNo }, at) => [
      `S-${at + 1}`,
      `SID-${at + 1}`,
      stationNo,
      'Sunny project',
      '77',
      '2026-01',
    ]);
    // The partner's station number and id, our station number, the project company's name and id, the first month.
    const headings = [
      '合作方电站编码',
      '合作方电站编号',
      '我方电站编码',
      '项目公司',
      '项目公司编号',
      '生效月份',
    ];
    const csv = Buffer.from([headings, ...rows].map((cells) => cells.join(',')).join('\r\n'));
    const waitsWithoutImport = FULL_RUN ? await pushOthers() : null;

    // Kill the server while it checks the file. The next server checks it again. `stopWrites` makes the insert of
    // the last row wait, so that the check cannot end before. Its number is ROWS + 1, because the headings are row 1.
    const lastRow = await stopWrites(
      system.database,
      sql`INSERT ON ${ImportRows}`,
      sql`NEW.${ImportRows.rowNo} > ${ROWS}`,
    );
    const interrupted = await upload(partnerOrgId, csv);
    await until('the check to be under way', DEADLINE_MS, () =>
      system.store.maybeOne(sql`SELECT 1 FROM ${ImportRows} LIMIT 1`),
    );
    await restart();
    await lastRow.end();
    expect((await untilChecked(interrupted)).rows).to.deep.equal({
      CREATED: ROWS,
      CHANGED: 0,
      UNCHANGED: 0,
      REFUSED: 0,
    });
    expect(await changesOf('STATION_MAPPING_CREATE')).to.deep.equal([0, 0]);

    const checkedFromMs = performance.now();
    const { result: created, longestMs } = await longestAnswer(upload(partnerOrgId, csv).then(untilChecked));
    const checkMs = performance.now() - checkedFromMs;
    expect(created.rows).to.deep.equal({ CREATED: ROWS, CHANGED: 0, UNCHANGED: 0, REFUSED: 0 });
    const first = await carryOut(created.id);
    expect(first.done.rows).to.deep.equal({ CREATED: ROWS, CHANGED: 0, UNCHANGED: 0, REFUSED: 0 });
    expect([...(await receiptsOf(created.id)).values()]).to.deep.equal(Array(ROWS).fill('CREATED true'));
    expect(await changesOf('STATION_MAPPING_CREATE')).to.deep.equal([ROWS, ROWS]);

    // The second file changes every mapping: it adds a last month, which needs an answer.
    const xlsx = await sheetOf(
      [...headings, '失效月份'],
      rows.map((cells) => [...cells, '2030-12']),
    );
    const changed = await longestAnswer(upload(partnerOrgId, xlsx).then(untilChecked));
    expect(changed.result.rows).to.deep.equal({ CREATED: 0, CHANGED: 0, UNCHANGED: 0, REFUSED: ROWS });
    await ask('POST', `/imports/${changed.result.id}/checks`, { answers: { OTHER_LAST_MONTH: 'take' } });
    const answered = await untilChecked(changed.result);
    expect(answered.rows).to.deep.equal({ CREATED: 0, CHANGED: ROWS, UNCHANGED: 0, REFUSED: 0 });
    const second = await carryOut(changed.result.id);
    expect([...(await receiptsOf(changed.result.id)).values()]).to.deep.equal(
      Array(ROWS).fill('CHANGED true'),
    );
    expect(await changesOf('STATION_MAPPING_CHANGE')).to.deep.equal([ROWS, ROWS]);
    const made = await system.store.one(
      sql`SELECT COUNT(*) ${AS.text('stations')},
                 COUNT(DISTINCT ${Mappings.platformStationId}) ${AS.text('platformStations')}
            FROM ${Mappings}
           WHERE ${Mappings.partnerOrgId} = ${partnerOrgId} AND ${Mappings.activeFromMonth} = '2026-01'
             AND ${Mappings.activeToMonth} = '2030-12'`,
    );
    expect([Number(made.stations), Number(made.platformStations)]).to.deep.equal([ROWS, ROWS]);
    await assertNoFindings(system.store);
    // Only the full run has measured the pushes.
    if (waitsWithoutImport === null || first.waitsDuringImport === null || second.waitsDuringImport === null)
      return;

    noteFigure(`check of ${ROWS} station mappings as CSV, s`, seconds(checkMs));
    noteFigure(
      'longest answer to others during the check (CSV, XLSX), ms',
      `${longestMs.toFixed(0)}, ${changed.longestMs.toFixed(0)}`,
    );
    noteFigure(
      `import of ${ROWS} mappings with pushes beside it and a kill -9 (CSV, XLSX), s`,
      `${seconds(first.tookMs)}, ${seconds(second.tookMs)}`,
    );
    noteFigure(
      'a push of others alone, ms (median, 95th percentile, longest)',
      formatWaits(waitsWithoutImport),
    );
    noteFigure('a push of others beside the import (CSV), ms', formatWaits(first.waitsDuringImport));
    noteFigure('a push of others beside the import (XLSX), ms', formatWaits(second.waitsDuringImport));
    expect(first.waitsDuringImport.p95).to.be.at.most(allowedP95Ms(waitsWithoutImport));
    expect(second.waitsDuringImport.p95).to.be.at.most(allowedP95Ms(waitsWithoutImport));
  });
});

async function sheetOf(headings: readonly string[], rows: readonly (readonly string[])[]): Promise<Buffer> {
  const output = new PassThrough();
  const whole = buffer(output);
  async function* pieces() {
    yield rows;
  }
  await writeXlsx(output, headings, pieces());
  return whole;
}

function seconds(ms: number): string {
  return (ms / 1_000).toFixed(1);
}
