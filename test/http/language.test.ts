/** The reader's language is chosen by Accept-Language; codes and pointers are the same in all (ING-3, ING-10). */
import { expect } from 'chai';
import { type ControlPlane, startControlPlane } from '../support/api/control-plane.ts';
import { type PartnerApi, startPartnerApi, stationOf } from '../support/api/partner-api.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { makeEngine } from '../support/engine/engine.ts';
import { type MadePartner, makeMapping, makePartner } from '../support/rows/factory.ts';

const CHINESE = /\p{Script=Han}/u;

describe('the language of a response', () => {
  let database: TestStore;
  let api: PartnerApi;
  let plane: ControlPlane;
  let partner: MadePartner;

  before(async () => {
    database = await openTestStore();
    api = await startPartnerApi(database.store);
    plane = await startControlPlane({ engine: makeEngine(database.store).engine });
    partner = await makePartner(database.store);
    await makeMapping(database.store, partner.partnerOrgId, { partner_station_no: 'KNOWN' });
  });
  after(async () => {
    await api.close();
    await plane.close();
    await database.drop();
  });

  const table: [accepted: string, language: string, title: string][] = [
    ['zh-CN,zh;q=0.9,en;q=0.8', 'zh', '未授权'],
    ['zh-Hans-CN', 'zh', '未授权'],
    ['en-GB,en;q=0.9,zh;q=0.8', 'en', 'Unauthorized'],
    ['fr', 'en', 'Unauthorized'],
    ['*', 'en', 'Unauthorized'],
  ];
  for (const [accepted, language, title] of table) {
    it(`ING-10 Accept-Language: ${accepted} gives an error message in ${language}`, async () => {
      const { headers, body } = await api.ask('/api/v1/pushes', { headers: { 'accept-language': accepted } });
      expect(body).to.include({ title, code: 'UNAUTHENTICATED' });
      expect(CHINESE.test(body.detail)).to.equal(language === 'zh');
      expect(headers.get('content-language')).to.equal(language);
      expect(headers.get('vary')?.toLowerCase()).to.contain('accept-language');
    });
  }

  it('ING-3 ING-2 receipts, repeated responses and the rows of a push use the language of each request', async () => {
    const stations = [stationOf('KNOWN', ['2026-05']), stationOf('UNKNOWN', ['2026-05'])];
    const refusalTextIn = async (language: string) => {
      // `identity` is the Idempotency-Key. It stays the same, so later calls repeat the first push.
      const request = { identity: 'both', headers: { 'accept-language': language } };
      const { status, headers, body } = await api.as(partner).push({ stations }, request);
      expect([status, headers.get('content-language')]).to.deep.equal([202, language]);
      expect(body.receipts[1]).to.include({ reason: 'UNKNOWN_STATION' });
      const rows = await api.ask(`${body.links.bills}?place=INVALID`, {
        headers: { authorization: `Bearer ${partner.key}`, 'accept-language': language },
      });
      expect(rows.body.items[0].message).to.equal(body.receipts[1]!.message);
      return body.receipts[1]!.message as string;
    };
    const first = await refusalTextIn('zh');
    const inEnglish = await refusalTextIn('en');
    expect(first).to.match(/^电站 "UNKNOWN" 未登记/);
    expect(inEnglish).to.match(/^Station "UNKNOWN" is not registered/);
    expect(await refusalTextIn('zh')).to.equal(first);
  });

  it('ING-3 if all rows are refused, the error and the receipts are in Chinese', async () => {
    const { status, body } = await api
      .as(partner)
      .push(
        { stations: [stationOf('KNOWN', ['2026-05'], { rent: -1 })] },
        { headers: { 'accept-language': 'zh' } },
      );
    expect([status, body.code, body.title]).to.deep.equal([422, 'REJECTED', '内容无法处理']);
    expect(body.receipts[0]!.message).to.match(/^rent 应为.*收到的值：-1。$/);
  });

  it('ENG-4 errors in a body are described in Chinese, whether the text is ours or that of the library', async () => {
    const { status, body } = await plane.ask(
      'POST',
      '/notes',
      { stationId: '1', billYearMonth: 'May', text: 7 },
      { headers: { authorization: 'Bearer test-admin-token-0123456789', 'accept-language': 'zh' } },
    );
    expect([status, body.code]).to.deep.equal([400, 'MALFORMED_BODY']);
    expect(body.detail).to.match(/^未执行任何操作。/);
    for (const fault of body.faults!) expect(fault.message, fault.pointer).to.match(CHINESE);
  });
});
