/** The spellings of ordinary programs in a JSON push, and repeated requests that an earlier release accepted. */
import { expect } from 'chai';
import { PushedRow, PushIdentity } from '../../src/store/entities/push.ts';
import { alias, pick, sql } from '../../src/store/statement.ts';
import { encode } from '../files/write-files.ts';
import {
  type PartnerApi,
  type PartnerClient,
  startPartnerApi,
  stationOf,
} from '../support/api/partner-api.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { makeMapping, makePartner } from '../support/rows/factory.ts';

const identities = alias(PushIdentity);
const rows = alias(PushedRow);
const WITH_JAVA_FIELDS =
  '{"stations":[{"partnerStationNo":"OLD","bills":[{"billYearMonth":"2026-05","rent":7.0000},{"billYearMonth":202606,"rent":8,"rentPayMethod":"M"}]},{"partnerStationNo":17,"partnerOrgId":1,"bills":[{"billYearMonth":"2026-05","rent":1}]}]}';
/** Above 2^53, where a binary floating-point number would change the last digit. */
const LONG_ID = '9007199254740993';

describe('the spellings of a push', () => {
  let database: TestStore;
  let api: PartnerApi;
  let client: PartnerClient;
  let partnerOrgId: string;

  before(async () => {
    database = await openTestStore();
    api = await startPartnerApi(database.store);
    const partner = await makePartner(database.store);
    client = api.as(partner);
    partnerOrgId = partner.partnerOrgId;
    await makeMapping(database.store, partner.partnerOrgId, {
      partner_station_no: LONG_ID,
      partner_station_id: LONG_ID,
    });
    await makeMapping(database.store, partner.partnerOrgId, { partner_station_no: 'OLD' });
  });
  after(async () => {
    await api.close();
    await database.drop();
  });

  it('ING-11 ING-2 a push as Java libraries write it is accepted, and is the same push as in the plain spelling', async () => {
    const station = `{"partnerStationNo":${LONG_ID},"partnerStationId":${LONG_ID},"householdName":null,"bills":[
      {"billYearMonth":202605,"rent":131.8800,"preRent":0E-8,"isSupplement":0,"period":"3","rowId":${LONG_ID}},
      {"billYearMonth":"2026-06-01","rent":"1.0E2","preRent":"","supplement":true,"remark":null}]}`;
    const identity = 'java';
    const java = await client.push(`{"stations":[${station}],"totalCount":"2","totalAmount":231.8800}`, {
      identity,
    });
    expect([java.body.code, java.body.amounts?.accepted], java.text).to.deep.equal(['ACCEPTED', '231.88']);
    expect(java.body.receipts[0]).to.include({
      partnerStationNo: LONG_ID,
      billYearMonth: '2026-05',
      rowId: LONG_ID,
    });

    const bills = [
      { billYearMonth: '2026-05', rent: '131.88', preRent: '0', period: 3, rowId: LONG_ID },
      { billYearMonth: '2026-06', rent: '100', isSupplement: true },
    ];
    const query = '?totalCount=2&totalAmount=231.8800';
    const plain = { stations: [{ partnerStationNo: LONG_ID, partnerStationId: LONG_ID, bills }] };
    const lines = { identity, query, headers: { 'content-type': 'application/x-ndjson' } };
    for (const again of [
      await client.push(plain, { identity, query }),
      await client.push(station.replaceAll('\n', ''), lines),
    ])
      expect(again.body).to.deep.equal({ ...java.body, code: 'IDEMPOTENCY' });
  });

  /** One bill for each method, from January on. */
  const billsWith = (...methods: unknown[]) =>
    methods.map((rentPayMethod, at) => ({ billYearMonth: `2026-0${at + 1}`, rent: 7, rentPayMethod }));
  const pushJson = (body: unknown, options: Parameters<PartnerClient['push']>[1] = {}) =>
    client.push(JSON.stringify(body), options);
  const methodsOf = async (pushId: string) =>
    (
      await database.store.many(
        sql`SELECT ${pick(rows, 'rentPayMethod')} FROM ${rows} WHERE ${rows.pushId} = ${pushId} AND ${rows.accepted} = 1 ORDER BY ${rows.receiptIndex}`,
      )
    ).map(({ rentPayMethod }) => rentPayMethod);

  it('ING-14 ING-2 a list with the partner’s id and a method on each bill is the same push as its table', async () => {
    const request = { identity: 'list', query: '?totalCount=3' };
    const bills = JSON.stringify(billsWith('CARD', 'CASH', null));
    const list = `\ufeff${' '.repeat(70_000)}\n[{"bills":${bills},"partnerOrgId":${partnerOrgId},"partnerStationNo":"OLD"}]`;
    const { body } = await client.push(list, request);
    expect(body.code).to.equal('ACCEPTED');
    expect(await methodsOf(body.pushId)).to.deep.equal(['CARD', 'CASH', null]);
    const table =
      'partnerStationNo,billYearMonth,rent,rentPayMethod\nOLD,2026-01,7,CARD\nOLD,2026-02,7,CASH\nOLD,2026-03,7,';
    const again = await client.push(table, { ...request, headers: { 'content-type': 'text/csv' } });
    expect(again.body).to.deep.equal({ ...body, code: 'IDEMPOTENCY' });
    expect((await client.push(list.replace('CASH', 'CARD'), request)).body.code).to.equal('IDENTITY_REUSED');
    expect((await client.push('[]')).body.code).to.equal('SKIPPED');
    for (const broken of ['[', '[1]', '[{}]', '[][]'])
      expect((await client.push(broken)).status, broken).to.equal(400);
  });

  it('ING-14 a contradiction refuses only its own bills, and the receipt points into the body as it was sent', async () => {
    const stations = [
      { partnerStationNo: 'OLD', bills: billsWith('CARD', '', 'CASH', true), rentPayMethod: 'CARD' },
      { partnerStationNo: LONG_ID, partnerOrgId: `${partnerOrgId}0`, bills: billsWith('CARD', null) },
      { partnerStationNo: LONG_ID, partnerOrgId: null, bills: billsWith(null) },
    ];
    const refused = ['/0/rentPayMethod', '/0/bills/3/rentPayMethod', '/1/partnerOrgId', '/1/partnerOrgId'];
    for (const [sent, query, prefix] of [
      [stations, '', ''],
      [stations, '?strict=false', ''],
      [{ stations, partnerOrgId }, '', '/stations'],
    ] as const) {
      const { body } = await pushJson(sent, { query });
      expect(
        body.receipts.flatMap((receipt) => ('pointer' in receipt && receipt.pointer) || []),
      ).to.deep.equal(refused.map((pointer) => prefix + pointer));
      expect(await methodsOf(body.pushId)).to.deep.equal(['CARD', 'CARD', null]);
    }
    const ofOther = await pushJson({ stations, partnerOrgId: `${partnerOrgId}0` });
    expect(ofOther.body).to.include({ code: 'MALFORMED_BODY', pointer: '/partnerOrgId' });
  });

  it('ING-14 with strict=false, another partner’s id is refused, and a bill’s payment method is ignored', async () => {
    const query = '?strict=false';
    const { body } = await client.push(WITH_JAVA_FIELDS, { query });
    expect(body.receipts.map((receipt) => 'pointer' in receipt && receipt.pointer)).to.deep.equal([
      null,
      null,
      '/stations/1/partnerOrgId',
    ]);
    expect(await methodsOf(body.pushId)).to.deep.equal([null, null]);
    const ofOther = { stations: [stationOf('OLD', ['2026-01'])], partnerOrgId: `${partnerOrgId}0` };
    expect((await pushJson(ofOther, { query })).body).to.include({
      code: 'MALFORMED_BODY',
      pointer: '/partnerOrgId',
    });
  });

  it('ING-14 with strict=false, another partner’s id is also refused on a bill and in a table', async () => {
    const query = '?strict=false';
    const bills = [partnerOrgId, `${partnerOrgId}0`].map((id, at) => ({
      billYearMonth: `2026-0${at + 1}`,
      rent: '100',
      partnerOrgId: id,
    }));
    const { body } = await pushJson({ stations: [{ partnerStationNo: 'OLD', bills }] }, { query });
    expect(body.receipts.map((receipt) => 'pointer' in receipt && receipt.pointer)).to.deep.equal([
      null,
      '/stations/0/bills/1/partnerOrgId',
    ]);
    const pushTable = async (id: string) => {
      const table = `partnerOrgId,partnerStationNo,billYearMonth,rent\n${id},OLD,2026-01,100`;
      return (await client.push(table, { query, headers: { 'content-type': 'text/csv' } })).body;
    };
    expect((await pushTable(partnerOrgId)).counts).to.include({ accepted: 1 });
    expect(await pushTable(`${partnerOrgId}0`)).to.include({ code: 'MALFORMED_BODY', line: 2 });
  });

  it('ING-2 ING-14 a push whose partner’s id an earlier release ignored is recognised when it is repeated', async () => {
    const digest = '205106d367ee5c3c20eed3510f7efbf4b9d79988b22553a57eb9395373ca5a6a';
    const request = { identity: digest, query: '?strict=false' };
    const { pushId } = (await client.push({ stations: [stationOf('OLD', ['2026-01'])] }, request)).body;
    await database.store.change(
      sql`UPDATE ${identities} SET ${identities.contentDigest} = ${digest} WHERE ${identities.pushId} = ${pushId}`,
    );
    expect((await client.push(WITH_JAVA_FIELDS, request)).body).to.include({ code: 'IDEMPOTENCY', pushId });
  });

  it('ING-11 null is an empty list, and an exponent may have a small e, in JSON and NDJSON', async () => {
    const lines = [
      '{"bills":null,"partnerStationNo":"none"}',
      '{"partnerStationNo":"OLD","bills":[{"billYearMonth":"2026-05","rent":1.5e+2,"freezeAmount":-2.8e-14,"period":1e1}]}',
    ];
    const identity = 'go';
    const headers = { 'content-type': 'application/x-ndjson' };
    const plain = stationOf('OLD', ['2026-05'], { rent: '150.00', freezeAmount: '0', period: 10 });
    const answers = [
      await client.push(`{"stations":[${lines}]}`, { identity }),
      await client.push(lines.join('\n'), { identity, headers }),
      await client.push({ stations: [plain] }, { identity }),
      await client.push({ stations: null }),
    ];
    expect(answers.map(({ body }) => body.code)).to.deep.equal([
      'ACCEPTED',
      'IDEMPOTENCY',
      'IDEMPOTENCY',
      'SKIPPED',
    ]);
  });

  it('ING-11 the receipt of a bill that is a reference names $ref, with and without strict', async () => {
    for (const query of ['', '?strict=false']) {
      const stations = [{ partnerStationNo: 'OLD', bills: [{ $ref: '$.stations[0].bills[0]' }] }];
      const [receipt] = (await client.push({ stations }, { query })).body.receipts;
      expect(receipt!.pointer).to.equal('/stations/0/bills/0/$ref');
      expect(receipt!.message).to.contain('instead of the reference "$ref"');
    }
  });

  /** The first two digests follow the rules of 0.5.0, the third and the last those of 0.7.0. The others were computed by the last release that knew only one spelling of each field. */
  const earlier: [what: string, type: string, body: string, digest: string, statusOfOther?: number][] = [
    [
      'JSON with rows that it refused for the Java system’s fields',
      'application/json',
      WITH_JAVA_FIELDS,
      'd330e80a9e5d2989cb365657d7d3609a71315c9cd210c57b12879b43e9df42b7',
    ],
    [
      'JSON with a small e and the Java system’s fields',
      'application/json',
      '{"stations":[{"partnerStationNo":"OLD","bills":[{"billYearMonth":"2026-05","rent":7.0000},{"billYearMonth":202606,"rent":8e0,"rentPayMethod":"M"}]}]}',
      '630ff8861a58a5b24ec0efd0fedce4743d968db84d36f09c642944b7424bcc85',
    ],
    [
      'JSON with a row that it refused for a small e',
      'application/json',
      '{"stations":[{"partnerStationNo":"OLD","bills":[{"billYearMonth":"2026-05","rent":7.0000,"rentPayMethod":"M","remark":"1e2"},{"billYearMonth":202606,"rent":8,"freezeAmount":2.8e-14,"period":"1e1"}]}]}',
      '9b7feb49f6e635cec9df4a22d32cebd0bb7ac08fae7288ddd5618d7e501c4a68',
    ],
    [
      'plain JSON',
      'application/json',
      '{"stations":[{"partnerStationNo":"OLD","bills":[{"billYearMonth":"2026-05","rent":7}]}]}',
      '8893e3c1f714e4a5a3461ab57992dbc6c7bf9ae1b0b6ca7512382edc1a064817',
    ],
    [
      'JSON with rows that it refused for their spelling',
      'application/json',
      '{"stations":[{"partnerStationNo":"OLD","bills":[{"billYearMonth":"2026-05","rent":7},{"billYearMonth":202606,"rent":131.8800,"isSupplement":0}]},{"partnerStationNo":17,"bills":[{"billYearMonth":"2026-05","rent":1}]}]}',
      '4d9a85dfdabb8baf9e5038ac32c617dafe1d943f8745a43cdedbdc506dc484b6',
    ],
    [
      'CSV with a row that it refused for its spelling',
      'text/csv',
      '\ufeffpartnerStationNo,billYearMonth,rent,period,isSupplement,remark\r\nOLD,2026-05,7,3,true, x \r\nOLD,2026/6,"1,234.50",,0,\r\n',
      '96d3dcf0b2e269138b78830cfc93398ebd799d2fd935298c59ddabcd1753ebb8',
    ],
    [
      'CSV with a wrong totals row, which it took for a bill',
      'text/csv',
      'partnerStationNo,billYearMonth,rent\nOLD,2026-05,7\n合计,,9\n',
      '677b361e2f7e5147a17033a0b1f7e832200f50e19d9e5dc354785bd0b84f8882',
    ],
    [
      'CSV with a cell that begins with a stray quote',
      'text/csv',
      'partnerStationNo,billYearMonth,rent,remark\nOLD,2026-05,7,"Sun" Ltd\n',
      '2da8cdb4fa0707c244d7e6a1889751155407cf71f81886e9261c303809e0b4b0',
      400,
    ],
  ];
  for (const [what, type, body, digest, statusOfOther = 422] of earlier) {
    it(`ING-2 a push that an earlier release accepted is recognised when it is repeated: ${what}`, async () => {
      const request = { identity: digest, headers: { 'content-type': type } };
      const { pushId } = (
        await client.push({ stations: [stationOf('OLD', ['2026-01'])] }, { identity: digest })
      ).body;
      await database.store.change(
        sql`UPDATE ${identities} SET ${identities.contentDigest} = ${digest} WHERE ${identities.pushId} = ${pushId}`,
      );
      expect((await client.push(body, request)).body).to.include({ code: 'IDEMPOTENCY', pushId });
      expect((await client.push(body.replace('2026-05', '2026-04'), request)).status).to.equal(statusOfOther);
    });
  }

  /** Release 0.7.0 read the name in each table as 郑伟, and computed the digest. */
  const tableOf = (month: string, blankLines = 0) =>
    `partnerStationNo,billYearMonth,rent,householdName\n${'\n'.repeat(blankLines)}OLD,${month},7,郑伟\n`;
  const encoded: [what: string, type: string, bodyOf: (month: string) => Buffer][] = [
    ['GBK that is valid UTF-8', 'text/csv', (month) => encode(tableOf(month), 'gbk')],
    ['GBK after 200 kB', 'text/csv', (month) => encode(tableOf(month, 200_000), 'gbk')],
    [
      'UTF-16 that is declared as UTF-8',
      'text/csv; charset=utf-8',
      (month) => encode(tableOf(month), 'utf-16be'),
    ],
    ['UTF-8 that is declared as GBK', 'text/csv; charset=gbk', (month) => Buffer.from(tableOf(month))],
  ];
  for (const [at, [what, type, bodyOf]] of encoded.entries()) {
    it(`ING-2 FIL-2 a stored push is recognised although its encoding is found differently today: ${what}`, async () => {
      const digest = 'cc0c36a1848dc21f198fc931e195d8776a62832a191b4c71c5281c66884cb65f';
      const identity = `encoded-${at}`;
      const { pushId } = (await client.push({ stations: [stationOf('OLD', ['2026-01'])] }, { identity }))
        .body;
      await database.store.change(
        sql`UPDATE ${identities} SET ${identities.contentDigest} = ${digest} WHERE ${identities.pushId} = ${pushId}`,
      );
      const request = { identity, headers: { 'content-type': type } };
      expect((await client.push(bodyOf('2026/5'), request)).body).to.include({ code: 'IDEMPOTENCY', pushId });
      expect((await client.push(bodyOf('2026/4'), request)).body.code).to.be.oneOf([
        'IDENTITY_REUSED',
        'MALFORMED_BODY',
      ]);
    });
  }
});
