/** Pushes through a real nginx that adds `X-Request-Id` (ING-2). */
import { expect } from 'chai';
import { type PartnerApi, startPartnerApi, stationOf } from '../support/api/partner-api.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { makeMapping, makePartner } from '../support/rows/factory.ts';
import { type Nginx, startIngress } from '../support/servers/nginx.ts';

const DOWNLOAD_TIMEOUT_MS = 600_000;

describe('pushes behind nginx', () => {
  let database: TestStore;
  let api: PartnerApi;
  let nginx: Nginx | undefined;
  let key: string;

  before(async function () {
    this.timeout(DOWNLOAD_TIMEOUT_MS);
    database = await openTestStore();
    api = await startPartnerApi(database.store, { trustProxy: 1 });
    const partner = await makePartner(database.store);
    await makeMapping(database.store, partner.partnerOrgId, { partner_station_no: 'A1' });
    key = partner.key;
    nginx = await startIngress(api.url);
  });
  after(async () => {
    await nginx?.stop();
    await api.close();
    await database.drop();
  });

  const push = async (headers: Record<string, string>) => {
    const response = await fetch(`${nginx!.url}/api/v1/pushes`, {
      method: 'POST',
      headers: { authorization: `Bearer ${key}`, 'content-type': 'application/json', ...headers },
      body: JSON.stringify({ stations: [stationOf('A1', ['2026-05'])] }),
    });
    const body = (await response.json()) as Record<'code' | 'pushId' | 'identity', string>;
    return { ...body, requestId: response.headers.get('x-passed-request-id') };
  };

  it('ING-2 Idempotency-Key decides, although each request gets another X-Request-Id', async () => {
    const first = await push({ 'idempotency-key': 'may' });
    const again = await push({ 'idempotency-key': 'may' });
    expect([first.code, again.code, again.pushId]).to.deep.equal(['ACCEPTED', 'IDEMPOTENCY', first.pushId]);
    expect(first.identity).to.match(/_may$/);
    expect(first.requestId)
      .to.match(/^[0-9a-f]{32}$/)
      .and.not.equal(again.requestId);
  });

  it('ING-2 a key in X-Request-Id works if the proxy passes it on', async () => {
    const codes = [
      (await push({ 'x-request-id': 'own' })).code,
      (await push({ 'x-request-id': 'own' })).code,
    ];
    expect(codes).to.deep.equal(['ACCEPTED', 'IDEMPOTENCY']);
  });

  it('ING-2 with the proxy’s id as its only key, a repeated request is a new push, as the manual warns', async () => {
    const [first, again] = [await push({}), await push({})];
    expect([first.code, again.code]).to.deep.equal(['ACCEPTED', 'ACCEPTED']);
    expect(again.pushId).to.not.equal(first.pushId);
  });
});
