/**
 * JSON, NDJSON and CSV, compressed or not, through HTTP: the same content is recognised as the same push (ING-2,
 * ING-7, ING-9).
 *
 * `bodyIn` writes stations in one of the `FORMS`, and `send` adds its headers. `identity` is the Idempotency-Key, a
 * new one by default; a repeated push has the code IDEMPOTENCY. The partner has two stations: `knownNo`, and
 * `lockedNo`, whose month 2026-05 is locked for payment.
 */

import { expect } from 'chai';
import { sql } from '../../src/store/statement.ts';
import {
  type Answer,
  type PartnerApi,
  type PartnerClient,
  type PushRequest,
  startPartnerApi,
} from '../support/api/partner-api.ts';
import { bodyIn, FORMS, type Form, type StationToSend } from '../support/api/push-formats.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { PushedRows } from '../support/database/tables.ts';
import { listTasks } from '../support/engine/tasks.ts';
import {
  type Columns,
  type MadePartner,
  makeBillLock,
  makeMapping,
  makePartner,
} from '../support/rows/factory.ts';

// In `FORMS`, each format is followed by its compressed form.
const [JSON_FORM, , NDJSON, , CSV] = FORMS as [Form, Form, Form, Form, Form, Form];
const HEADER = 'partnerStationNo,billYearMonth,rent';

describe('the formats of a push', () => {
  let database: TestStore;
  let api: PartnerApi;
  let partner: MadePartner;
  let client: PartnerClient;
  let knownNo: string;
  let lockedNo: string;

  before(async () => {
    database = await openTestStore();
    api = await startPartnerApi(database.store, { limits: { rowsMax: 20, stationsMax: 4 } });
    partner = await makePartner(database.store);
    client = api.as(partner);
    knownNo = (await makeMapping(database.store, partner.partnerOrgId)).partnerStationNo;
    const locked = await makeMapping(database.store, partner.partnerOrgId);
    lockedNo = locked.partnerStationNo;
    await makeBillLock(database.store, { platformStationId: locked.platformStationId!, month: '2026-05' });
  });
  after(async () => {
    await api.close();
    await database.drop();
  });

  const send = (form: Form, body: unknown, request: PushRequest = {}): Promise<Answer> =>
    client.push(body, { ...request, headers: { ...form.headers, ...request.headers } });

  /**
   * Ten rows, of every kind that all formats can write. Only those with the rents 120.5 and 7 are accepted. The
   * readable rents add up to 120.5 + 7 + 6 × 1 = 133.50.
   */
  const everyKind = (): StationToSend[] => [
    {
      partnerStationNo: knownNo,
      householdName: '王 "小明", 户主\n二',
      bills: [
        {
          billYearMonth: '2026-05',
          rent: '120.5',
          period: 3,
          shareRatio: '0.85',
          isSupplement: true,
          rowId: 'a',
        },
        { billYearMonth: '2026-05', rent: '1', remark: 'a,b\r\n"c"', isSupplement: false, rowId: 'twice' },
        { billYearMonth: '2026-13', rent: '1', dataVersion: 7 },
        { billYearMonth: '2026-06', rent: '-5.001' },
        { billYearMonth: '2026-06', rent: '1', period: 'three', isSupplement: 'yes' },
        { billYearMonth: '2026-06' },
      ],
    },
    { partnerStationNo: 'nowhere', bills: [{ billYearMonth: '2026-05', rent: '1' }] },
    { partnerStationNo: lockedNo, bills: [{ billYearMonth: '2026-05', rent: '1' }] },
    { partnerStationNo: knownNo, bills: [{ billYearMonth: '2026-06', rent: '7' }] },
    { bills: [{ billYearMonth: '2026-05', rent: '1' }] },
  ];

  for (const first of FORMS) {
    it(`ING-2 a push that was first sent as ${first.name} is recognised as repeated in every other format`, async () => {
      const identity = `first-as-${first.name.replace(' ', '-')}`;
      const query = '?totalCount=10&totalAmount=133.50';
      const answer = await send(first, bodyIn(first, everyKind()), { identity, query });
      expect(answer.status, answer.text).to.equal(202);
      expect(answer.body.counts).to.deep.equal({ requested: 10, accepted: 2, refused: 8 });
      for (const form of FORMS) {
        const again = await send(form, bodyIn(form, everyKind()), { identity, query });
        expect(again.headers.get('idempotency-replayed'), form.name).to.equal('true');
        expect(again.body, form.name).to.deep.equal({ ...answer.body, code: 'IDEMPOTENCY' });
      }
      const other = everyKind().slice(0, -1);
      for (const form of FORMS) {
        const differing = await send(form, bodyIn(form, other), { identity });
        expect([differing.status, differing.body.code], form.name).to.deep.equal([422, 'IDENTITY_REUSED']);
      }
    });
  }

  it('ING-3 a receipt is the same in every format, except for its pointer and the advice for an unreadable cell', async () => {
    const pointers: Record<string, string[]> = {};
    const receiptsByFormat: Record<string, unknown>[][] = [];
    for (const form of FORMS) {
      const { body } = await send(form, bodyIn(form, everyKind()), { query: '?dryRun=true' });
      pointers[form.name] = body.receipts.map((receipt: { pointer: string | null }) => receipt.pointer);
      receiptsByFormat.push(
        body.receipts.map(({ pointer: _pointer, message, ...receipt }: Record<string, string | null>) => ({
          ...receipt,
          message: message?.replace(/\/(lines|stations)\/\S+/, '…'),
        })),
      );
    }
    const inJson = receiptsByFormat[0]!;
    const inTable = inJson
      .with(2, { ...inJson[2], message: '“billYearMonth” must be a month such as 2026-10.' })
      .with(3, {
        ...inJson[3],
        message: '“rent” must be an amount with at most two decimals, such as 1234.50.',
      });
    expect(receiptsByFormat).to.deep.equal(FORMS.map(({ format }) => (format === 'csv' ? inTable : inJson)));
    expect(pointers.json).to.deep.equal([
      null,
      '/stations/0/bills/1',
      '/stations/0/bills/2/billYearMonth',
      '/stations/0/bills/3/rent',
      '/stations/0/bills/4/period',
      '/stations/0/bills/5/rent',
      '/stations/1/partnerStationNo',
      '/stations/2/bills/0',
      null,
      '/stations/4/partnerStationNo',
    ]);
    expect(pointers['ndjson gzip']).to.deep.equal([
      null,
      '/lines/1/bills/1',
      '/lines/1/bills/2/billYearMonth',
      '/lines/1/bills/3/rent',
      '/lines/1/bills/4/period',
      '/lines/1/bills/5/rent',
      '/lines/2/partnerStationNo',
      '/lines/3/bills/0',
      null,
      '/lines/5/partnerStationNo',
    ]);
    // Line 1 is the header. The household's name has a line feed, so each of the first six bills takes two lines.
    // The second takes three, because of its remark.
    expect(pointers.csv).to.deep.equal([
      null,
      '/lines/4',
      '/lines/7/billYearMonth',
      '/lines/9/rent',
      '/lines/11/period',
      '/lines/13/rent',
      '/lines/15/partnerStationNo',
      '/lines/16',
      null,
      '/lines/18/partnerStationNo',
    ]);
  });

  it('ING-6 STA-5 the lines of a station in a CSV file can be anywhere, and each keeps its own station fields', async () => {
    const other = (await makeMapping(database.store, partner.partnerOrgId)).partnerStationNo;
    const [a, b] = [knownNo, other].sort() as [string, string];
    const answer = await send(
      CSV,
      [
        `householdName,${HEADER}`,
        `second,${b},2026-04,1`,
        `no month,${a},2026-0,1`,
        `,${a},2026-03,2`,
        `first,${b},2026-03,3`,
        `name,${a},2026-02,4`,
      ].join('\n'),
    );
    expect(answer.body.receipts.map((one: { receipt: string }) => one.receipt)).to.deep.equal([
      'ACCEPTED',
      'REFUSED',
      'ACCEPTED',
      'ACCEPTED',
      'ACCEPTED',
    ]);
    const rows = await database.store.many(
      sql`SELECT ${PushedRows.rowNo}, ${PushedRows.receiptIndex}, ${PushedRows.partnerStationNo},
                 ${PushedRows.householdName} FROM ${PushedRows}
           WHERE ${PushedRows.pushId} = ${answer.body.pushId} ORDER BY ${PushedRows.rowNo}`,
    );
    const row = (
      row_no: number,
      receipt_index: number,
      partner_station_no: string,
      household_name: string | null,
    ) =>
      ({
        row_no,
        receipt_index,
        partner_station_no,
        household_name,
      }) satisfies Columns<typeof PushedRows>;
    expect(rows).to.deep.equal([
      // Rows are stored by station and month, an invalid month first. The second number is the position in the file.
      row(1, 1, a, 'no month'),
      row(2, 4, a, 'name'),
      row(3, 2, a, null),
      row(4, 3, b, 'first'),
      row(5, 0, b, 'second'),
    ]);
    const tasks = await listTasks<{ firstRowNo: number; lastRowNo: number }>(database.store, {
      pushId: answer.body.pushId,
    });
    expect(tasks.map(({ taskData: { firstRowNo, lastRowNo } }) => [firstRowNo, lastRowNo])).to.deep.equal([
      [1, 3],
      [4, 5],
    ]);
  });

  it('ING-5 a push without rows is SKIPPED in each format, and is the same content in all of them', async () => {
    for (const [form, body] of [
      [JSON_FORM, '{"stations":[]}'],
      [NDJSON, '\n'],
      [CSV, `${HEADER}\r\n`],
    ] as const) {
      const answer = await send(form, body, { identity: `none-${form.name}` });
      expect([answer.status, answer.body.code]).to.deep.equal([202, 'SKIPPED']);
      expect((await send(CSV, HEADER, { identity: `none-${form.name}` })).body.code).to.equal('IDEMPOTENCY');
    }
  });

  it('ING-5 ING-10 an empty body is answered with 400 in each format', async () => {
    for (const form of [JSON_FORM, NDJSON, CSV]) {
      const answer = await send(form, '');
      expect([answer.status, answer.body.code], form.name).to.deep.equal([400, 'MALFORMED_BODY']);
    }
  });

  it('ING-10 other content types for NDJSON are accepted, too', async () => {
    for (const type of ['application/ndjson', 'application/jsonl', 'Application/X-NDJSON; charset="UTF-8"']) {
      const answer = await send(NDJSON, '\n', { headers: { 'content-type': type } });
      expect(answer.status, type).to.equal(202);
    }
  });

  it('ING-2 a body that cannot be read does not use up its key, and nothing is stored', async () => {
    const identity = 'unreadable';
    const fine = `${knownNo},2026-01,1`;
    const broken = await send(CSV, `${HEADER}\n${fine}\n"x`, { identity });
    expect([broken.status, broken.body.code, broken.body.line]).to.deep.equal([400, 'MALFORMED_BODY', 3]);
    const cut = await send(NDJSON, `{"partnerStationNo":"${knownNo}","bills":[]}\n{`, { identity });
    expect([cut.status, cut.body.code, cut.body.line]).to.deep.equal([400, 'MALFORMED_BODY', 2]);
    expect((await send(CSV, `${HEADER}\n${fine}`, { identity })).body.code).to.equal('ACCEPTED');
  });

  it('DEC-1 an unknown column is answered with 400 in strict mode; otherwise its cells are counted like unknown JSON fields', async () => {
    const stations = [
      { partnerStationNo: knownNo, bills: [{ billYearMonth: '2026-01', rent: '1', colour: 'red' }] },
      { partnerStationNo: knownNo, bills: [{ billYearMonth: '2026-02', rent: '1' }] },
    ];
    const body = `colour,${HEADER}\nred,${knownNo},2026-01,1\n,${knownNo},2026-02,1`;
    expect((await send(CSV, body)).body.detail).to.contain('unknown columns: "colour"');
    const identity = 'colours';
    const query = '?strict=false';
    const ignored = await send(CSV, body, { identity, query });
    expect([ignored.body.code, ignored.body.ignoredFieldCount]).to.deep.equal(['ACCEPTED', 1]);
    const again = await send(JSON_FORM, bodyIn(JSON_FORM, stations), { identity, query });
    expect(again.body).to.deep.equal({ ...ignored.body, code: 'IDEMPOTENCY' });
  });

  it('STA-11 partners that send versions need one in each accepted row, but the CSV column itself is not required', async () => {
    const versioned = await makePartner(database.store, { versioned: 1 });
    const mapped = await makeMapping(database.store, versioned.partnerOrgId);
    const push = (body: string) => api.as(versioned).push(body, { headers: CSV.headers });
    const line = `${mapped.partnerStationNo},2026-01,1`;
    expect((await push(`${HEADER}\n${line}`)).body.receipts[0]!.pointer).to.equal('/lines/2/dataVersion');
    expect((await push(`${HEADER},dataVersion\n${line},1`)).body.code).to.equal('ACCEPTED');
  });

  it('ING-7 one row or station above the limit is answered with 413 and the limit, in each format', async () => {
    const rows = Array.from({ length: 21 }, (_, at) => ({ billYearMonth: `20${at + 10}-01`, rent: '1' }));
    const stations = ['a', 'b', 'c', 'd', 'e'].map((name) => ({
      partnerStationNo: name,
      bills: [{ billYearMonth: '2026-01', rent: '1' }],
    }));
    for (const form of FORMS) {
      const many = await send(form, bodyIn(form, [{ partnerStationNo: knownNo, bills: rows }]));
      expect([many.status, many.body.limit], form.name).to.deep.equal([413, { name: 'rowsMax', value: 20 }]);
      const wide = await send(form, bodyIn(form, stations));
      expect([wide.status, wide.body.limit], form.name).to.deep.equal([
        413,
        { name: 'stationsMax', value: 4 },
      ]);
    }
  });

  describe('control totals in the query', () => {
    const stations = () => [
      {
        partnerStationNo: knownNo,
        bills: [
          { billYearMonth: '2026-01', rent: '100.10' },
          { billYearMonth: '2026-02', rent: 'x' },
        ],
      },
    ];

    for (const form of FORMS) {
      it(`ING-9 with ${form.name}: the totals must match, or the whole push is refused with both numbers`, async () => {
        const body = bodyIn(form, stations());
        const fits = await send(form, body, { query: '?totalCount=2&totalAmount=100.1' });
        expect(fits.body.code).to.equal('PARTIALLY_ACCEPTED');
        const differs = await send(form, body, { query: '?totalCount=3&totalAmount=100.11' });
        expect([differs.status, differs.body.code]).to.deep.equal([422, 'TOTALS_MISMATCH']);
        expect(differs.body.mismatches).to.deep.equal([
          { field: 'totalCount', stated: '3', found: '2' },
          { field: 'totalAmount', stated: '100.11', found: '100.10' },
        ]);
        expect(differs.body.unreadableRents.count).to.equal(1);
      });
    }

    it('ING-9 totals in the query and in the JSON body must be the same; otherwise the response is 400, even if one of them is right', async () => {
      const body = { stations: stations(), totalCount: 2, totalAmount: 100.1 };
      expect((await client.push(body, { query: '?totalCount=2&totalAmount=100.10' })).status).to.equal(202);
      for (const query of ['?totalCount=3', '?totalAmount=100.11']) {
        const answer = await client.push(body, { query });
        expect([answer.status, answer.body.code]).to.deep.equal([400, 'TOTALS_CONFLICT']);
        expect(answer.body.detail).to.match(/is (2|100\.10) in the body but (3|100\.11) in the query/);
      }
      const halves = { stations: stations(), totalCount: 2 };
      expect((await client.push(halves, { query: '?totalAmount=7' })).body.code).to.equal('TOTALS_MISMATCH');
    });

    it('ING-2 totals in the query are the same content as in the body; a push without totals is different content', async () => {
      const identity = 'totals';
      await client.push({ stations: stations(), totalCount: 2 }, { identity });
      const query = '?totalCount=2';
      expect((await send(CSV, bodyIn(CSV, stations()), { identity, query })).body.code).to.equal(
        'IDEMPOTENCY',
      );
      expect((await send(CSV, bodyIn(CSV, stations()), { identity })).body.code).to.equal('IDENTITY_REUSED');
    });

    it('ING-2 adding a total amount makes the content different, too', async () => {
      const identity = 'total-amount';
      await client.push({ stations: stations() }, { identity });
      const second = await client.push({ stations: stations(), totalAmount: '100.10' }, { identity });
      expect([second.status, second.body.code]).to.deep.equal([422, 'IDENTITY_REUSED']);
    });

    for (const query of [
      'totalCount=',
      'totalCount=-1',
      'totalCount=2.5',
      'totalCount=two',
      'totalAmount=',
      'totalAmount=1e-3',
      'totalAmount=1.005',
      'totalCount=2&totalCount=2',
    ]) {
      it(`ING-9 ${query} is invalid: 400, before the body is read`, async () => {
        const answer = await send(CSV, 'nonsense', { query: `?${query}` });
        expect([answer.status, answer.body.code]).to.deep.equal([400, 'MALFORMED_QUERY']);
        expect(answer.body.parameter).to.equal(query.split('=')[0]);
      });
    }
  });
});
