/** A push of 100,000 rows in a process whose memory is too small to hold all of them (ING-7). */
import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { expect } from 'chai';
import type { SqlValue } from '../../src/store/statement.ts';
import { pick, sql } from '../../src/store/statement.ts';
import { bodyIn, FORMS, type Form, type StationToSend } from '../support/api/push-formats.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { Mappings, PushedRows, Pushes } from '../support/database/tables.ts';
import { listTasks } from '../support/engine/tasks.ts';
import { type MadePartner, makeBillLock, makePartner } from '../support/rows/factory.ts';
import { FULL_RUN } from '../support/run/full-run.ts';

const STATIONS = 8_334;
const MONTHS = 12;
const ROWS = 100_000;
/** A prime, so that its multiples modulo `ROWS` reach every row once. */
const SHUFFLE_STEP = 7_919;
/** The body has some 30 MB of text, which would be more than 100 MB of objects. */
const HEAP_MB = 96;
const [JSON_FORM, , , NDJSON_ZIPPED, , CSV_ZIPPED] = FORMS as [Form, Form, Form, Form, Form, Form];
const GROWTH_BYTES_MAX = 150 * 1024 * 1024;

describe('a push of 100,000 rows', () => {
  let database: TestStore;
  let partner: MadePartner;
  let child: ChildProcess;
  let url: string;
  /** The push that all tests look at, sent by whichever of them comes first. */
  let sent: ReturnType<typeof sendFirst> | null = null;

  before(async function () {
    this.timeout(60_000);
    database = await openTestStore();
    partner = await makePartner(database.store);
    await mapStations();
    child = fork(new URL('../support/system/ingest-process.ts', import.meta.url), [database.databaseUrl], {
      execArgv: [`--max-old-space-size=${HEAP_MB}`, '--max-semi-space-size=8'],
    });
    const [ready] = (await once(child, 'message')) as [{ url: string }];
    url = ready.url;
  });
  after(async () => {
    if (child.connected) {
      child.send('stop');
      await once(child, 'exit');
    }
    await database.drop();
  });

  const stationNo = (at: number) => `STATION-${String(at).padStart(7, '0')}`;

  async function mapStations(): Promise<void> {
    const rows = Array.from({ length: STATIONS }, (_, at): SqlValue[] => [
      partner.partnerOrgId,
      stationNo(at),
      `SID${at}`,
      500_000 + at,
      1,
      'Company',
      '2010-01',
    ]);
    for (let from = 0; from < rows.length; from += 1_000) {
      const chunk = rows.slice(from, from + 1_000);
      await database.store.change(
        sql`INSERT INTO ${Mappings} (${Mappings.partnerOrgId}, ${Mappings.partnerStationNo},
                ${Mappings.partnerStationId}, ${Mappings.platformStationId},
           ${Mappings.projectCompanyId}, ${Mappings.projectCompanyName}, ${Mappings.activeFromMonth})
         VALUES ${chunk}`,
      );
    }
  }

  function bill(at: number) {
    const month = `2025-${String((at % MONTHS) + 1).padStart(2, '0')}`;
    return {
      billYearMonth: month,
      settlementAmount: '1234.56',
      shareRatio: '0.85',
      period: 3,
      sharingBlockCount: 12,
      unitPrice: '0.355',
      rent: '120.00',
      preRent: '0.00',
      freezeAmount: '0',
      deductionAmount: '10.5',
      remark: '月度收益 正常结算',
      rowId: `r-${at}`,
    };
  }

  /** One entry for each bill, shuffled, so that the rows of a station are far apart in the request. */
  function stationsToSend(): StationToSend[] {
    const stations: StationToSend[] = [];
    for (let at = 0; at < ROWS; at++) {
      const station = Math.floor(at / MONTHS);
      stations.push({
        partnerStationNo: stationNo(station),
        partnerStationId: `SID${station}`,
        bills: [bill(at)],
      });
    }
    return stations.map((_, at) => stations[(at * SHUFFLE_STEP) % ROWS]!);
  }

  /** Each row has a rent of 120.00. */
  const QUERY = `?totalCount=${ROWS}&totalAmount=12000000.00`;

  async function push(form: Form, body: Buffer, identity: string) {
    const startedMs = performance.now();
    const response = await fetch(`${url}/api/v1/pushes${QUERY}`, {
      method: 'POST',
      headers: {
        authorization: `Bearer ${partner.key}`,
        ...form.headers,
        'idempotency-key': identity,
      },
      body,
    });
    const text = await response.text();
    return {
      status: response.status,
      replayed: response.headers.get('idempotency-replayed'),
      body: JSON.parse(text),
      seconds: (performance.now() - startedMs) / 1000,
    };
  }

  async function memory(): Promise<{ rss: number; peakRss: number }> {
    child.send('rss');
    return (await once(child, 'message'))[0];
  }

  async function sendFirst() {
    // Causes the one refused row.
    await makeBillLock(database.store, { platformStationId: '500007', month: '2025-03' });
    const body = bodyIn(JSON_FORM, stationsToSend());
    const before = await memory();
    const answer = await push(JSON_FORM, body, 'large');
    return { body, answer, rssBefore: before.rss, peakRss: (await memory()).peakRss };
  }
  function firstPush() {
    sent ??= sendFirst();
    return sent;
  }

  it('ING-7 ING-3 the push is accepted with a fixed amount of memory, each row with its receipt in order; repeating it, too', async function () {
    this.timeout(240_000);
    const { body, answer: first, rssBefore, peakRss } = await firstPush();
    expect([first.status, first.body.code]).to.deep.equal([202, 'PARTIALLY_ACCEPTED']);
    expect(first.body.counts).to.deep.equal({ requested: ROWS, accepted: ROWS - 1, refused: 1 });
    expect(first.body.receipts).to.have.length(ROWS);
    first.body.receipts.forEach((receipt: { index: number; rowId: string }, at: number) => {
      if (receipt.index !== at || receipt.rowId !== `r-${(at * SHUFFLE_STEP) % ROWS}`)
        throw new Error(`Receipt ${at} is not in order`);
    });
    console.log(
      `      ${first.seconds.toFixed(1)} s for ${(body.length / 1e6).toFixed(0)} MB, resident memory +${((peakRss - rssBefore) / 1e6).toFixed(0)} MB`,
    );
    expect(peakRss - rssBefore).to.be.lessThan(GROWTH_BYTES_MAX);

    const second = await push(JSON_FORM, body, 'large');
    expect([second.status, second.replayed]).to.deep.equal([202, 'true']);
    expect(
      second.body.receipts.every(
        (receipt: object, at: number) => JSON.stringify(receipt) === JSON.stringify(first.body.receipts[at]),
      ),
    ).to.equal(true);
  });

  // A repeat is read, checked and hashed like the first, and all its receipts are sent; only the inserts are skipped.
  // The short run measures only JSON at this size, and compares the formats with small pushes.
  for (const form of FULL_RUN ? [NDJSON_ZIPPED, CSV_ZIPPED] : []) {
    it(`ING-2 ING-7 as ${form.name} the push needs no more memory, and is recognised as the same push`, async function () {
      this.timeout(240_000);
      const { answer: first, rssBefore } = await firstPush();
      const text = bodyIn(form, stationsToSend());
      const answer = await push(form, text, 'large');
      expect([answer.status, answer.replayed]).to.deep.equal([202, 'true']);
      expect(
        answer.body.receipts.every(
          (receipt: object, at: number) =>
            JSON.stringify(receipt) === JSON.stringify(first.body.receipts[at]),
        ),
      ).to.equal(true);
      const { peakRss } = await memory();
      console.log(
        `      ${answer.seconds.toFixed(1)} s for ${(text.length / 1e6).toFixed(1)} MB, resident memory +${((peakRss - rssBefore) / 1e6).toFixed(0)} MB`,
      );
      expect(peakRss - rssBefore).to.be.lessThan(GROWTH_BYTES_MAX);
    });
  }

  it('ING-6 the rows of a station are stored together, and each accepted row belongs to exactly one task', async function () {
    this.timeout(240_000);
    await firstPush();
    const push = await database.store.one(
      sql`SELECT ${pick(Pushes, 'pushId')} FROM ${Pushes} WHERE ${Pushes.partnerOrgId} = ${partner.partnerOrgId}`,
    );
    const tasks = await listTasks<{ firstRowNo: number; lastRowNo: number; partnerStationNo: string }>(
      database.store,
      { pushId: push.pushId },
    );
    const ranges = tasks.map((task) => task.taskData).sort((one, other) => one.firstRowNo - other.firstRowNo);
    const gaps = ranges.filter(({ firstRowNo }, at) => firstRowNo !== (ranges[at - 1]?.lastRowNo ?? 0) + 1);
    expect([ranges.length, ranges.at(-1)?.lastRowNo, gaps.length]).to.deep.equal([STATIONS, ROWS, 0]);
    const firstRows =
      await database.store.many(sql`SELECT ${pick(PushedRows, 'partnerStationNo')} FROM ${PushedRows}
           WHERE ${PushedRows.pushId} = ${push.pushId}
             AND ${PushedRows.rowNo} IN (${ranges.map((range) => range.firstRowNo)})
           ORDER BY ${PushedRows.rowNo}`);
    const strays = ranges.filter((range, at) => range.partnerStationNo !== firstRows[at]?.partnerStationNo);
    expect(strays).to.deep.equal([]);
  });
});
