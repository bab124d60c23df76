/** The spellings of ordinary programs in a JSON push, and repeated requests that an earlier release accepted. */
import { expect } from 'chai';
import { PushIdentity } from '../../src/store/entities/push.ts';
import { alias, sql } from '../../src/store/statement.ts';
import {
  type PartnerApi,
  type PartnerClient,
  startPartnerApi,
  stationOf,
} from '../support/api/partner-api.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { makeMapping, makePartner } from '../support/rows/factory.ts';

const identities = alias(PushIdentity);
/** Above 2^53, where a binary floating-point number would change the last digit. */
const LONG_ID = '9007199254740993';

describe('the spellings of a push', () => {
  let database: TestStore;
  let api: PartnerApi;
  let client: PartnerClient;

  before(async () => {
    database = await openTestStore();
    api = await startPartnerApi(database.store);
    const partner = await makePartner(database.store);
    client = api.as(partner);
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

  /** The digests were computed by the last release that knew only one spelling of each field. */
  const earlier: [what: string, type: string, body: string, digest: string][] = [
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
  ];
  for (const [what, type, body, digest] of earlier) {
    it(`ING-2 a push that an earlier release accepted is recognised when it is repeated: ${what}`, async () => {
      const request = { identity: digest, headers: { 'content-type': type } };
      const { pushId } = (
        await client.push({ stations: [stationOf('OLD', ['2026-01'])] }, { identity: digest })
      ).body;
      await database.store.change(
        sql`UPDATE ${identities} SET ${identities.contentDigest} = ${digest} WHERE ${identities.pushId} = ${pushId}`,
      );
      expect((await client.push(body, request)).body).to.include({ code: 'IDEMPOTENCY', pushId });
      expect((await client.push(body.replace('2026-05', '2026-04'), request)).status).to.equal(422);
    });
  }
});
