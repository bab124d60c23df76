/** The refusal of a faulty body names its cause and stays small, on every route that takes JSON. */

import { expect } from 'chai';
import { z } from 'zod';
import { readBody } from '../../src/api/read-body.ts';
import { ROUTES } from '../../src/api/routes.ts';
import { ADMIN_TOKEN, type ControlPlane, startControlPlane } from '../support/api/control-plane.ts';
import type { TestStore } from '../support/database/database.ts';
import { makeEngine, openToyStore } from '../support/engine/engine.ts';

const RESPONSE_BYTES_MAX = 16 * 1024;
const DEEP = '['.repeat(100_000) + ']'.repeat(100_000);

describe('api: faulty bodies', () => {
  let testStore: TestStore;
  let plane: ControlPlane;

  before(async () => {
    testStore = await openToyStore();
    plane = await startControlPlane({ engine: makeEngine(testStore.store).engine });
  });
  after(async () => {
    await plane.close();
    await testStore.drop();
  });

  async function refusalOf(path: string, body: unknown, { method = 'POST', headers = {} } = {}) {
    const init = { headers: { authorization: `Bearer ${ADMIN_TOKEN}`, ...headers } };
    const { status, text, body: problem } = await plane.ask(method, path, body, init);
    expect(status, path).to.be.within(400, 499);
    expect(Buffer.byteLength(text), path).to.be.below(RESPONSE_BYTES_MAX);
    return problem;
  }
  const verdicts = (length: number) =>
    Array.from({ length }, (_, at) => ({
      partnerBillId: String(at + 1),
      acceptNo: '1',
      partnerQueryStatus: 'VERIFIED',
    }));

  it('CNF-2 if a body may have several forms, the faults are those of the nearest form, in both languages', async () => {
    const tooMany = { verifications: verdicts(501) };
    expect((await refusalOf('/verifications', tooMany)).detail).to.match(/\/verifications: .*500/);
    const inChinese = await refusalOf('/verifications', tooMany, { headers: { 'accept-language': 'zh' } });
    expect(inChinese.detail).to.match(/\/verifications：\p{Script=Han}.*500/u);
    const wrong = { ...verdicts(1)[0], partnerQueryStatus: 'FINE' };
    for (const [body, pointer] of [
      [{ verifications: [...verdicts(2), wrong] }, '/verifications/2/partnerQueryStatus'],
      [wrong, '/partnerQueryStatus'],
    ] as const)
      expect((await refusalOf('/verifications', body)).faults[0].pointer).to.equal(pointer);
  });

  it('CNF-2 every route refuses deep nesting by naming the limit', async () => {
    const routes = ROUTES.filter(({ body, needs }) => body !== undefined && needs === undefined);
    expect(routes).to.have.length.above(100);
    for (const { address } of routes) {
      const [method, path] = address.replaceAll(/\{\w+\}/g, '1').split(' ');
      const { detail } = await refusalOf(path!, DEEP, { method });
      expect(detail, address).to.contain('nested deeper than 32 levels');
    }
  });

  it('CNF-2 brackets in a text are no nesting, unless the text is read as JSON', async () => {
    const { faults } = await refusalOf('/own-stations', { platformStationNo: `\\"${DEEP}` });
    expect(faults[0].pointer).to.equal('/platformStationNo');
    const job = '/jobs/residentIncomePaymentSelectionLockReleaseAsyncTask';
    const { detail } = await refusalOf(job, { data: `{"taskCodes":${DEEP}}` });
    expect(detail).to.contain('nested deeper than 32 levels');
  });

  it('CNF-2 a refusal stays small, however many faults the body has and however long its names are', async () => {
    const bills = (length: number) => ({ partnerOrgId: '1', bills: Array(length).fill({}) });
    const long = '名'.repeat(40_000);
    const names = Object.fromEntries(Array.from({ length: 20_000 }, (_, at) => [`n${at}`, 0]));
    for (const [path, body, cause] of [
      ['/platform-bills', bills(80_000), 'more than 50000 values'],
      ['/platform-bills', bills(40_000), '/bills/0/billYearMonth'],
      ['/platform-bills', bills(500), 'and 995 more'],
      ['/platform-bills', { ...names, partnerOrgId: '1' }, 'Unrecognized key'],
      ['/platform-bills', { [long]: 0 }, 'Unrecognized key'],
      ['/platform-bills', `{"${long}":"\\ud800"}`, 'incomplete character'],
      ['/platform-bills', { reason: 'x'.repeat(256 * 1024) }, '256 KiB'],
      ['/tasks/run', { [long]: 0, data: { [long]: 0 } }, 'is given twice'],
    ] as const)
      expect((await refusalOf(path, body)).detail).to.contain(cause);
  });

  it('CNF-2 the check of a large body ends at the first entry that cannot be read', () => {
    let checked = 0;
    const entry = z.preprocess((value) => ++checked && value, z.string());
    expect(() => readBody({ body: Array(40_000).fill(0) }, z.array(entry))).to.throw('/0: ');
    expect(checked, 'once in each language').to.equal(2);
  });

  it('CNF-2 JSON in another encoding than UTF-8 is refused', async () => {
    const headers = { 'content-type': 'application/json; charset=utf-16' };
    expect(await refusalOf('/own-stations', '{}', { headers })).to.include({ status: 415 });
  });

  it('CNF-2 the sign-in refuses a large or deeply nested form with a short response', async () => {
    const headers = { 'content-type': 'application/x-www-form-urlencoded' };
    for (const body of ['a&'.repeat(120_000), 'a&'.repeat(2_000), `token${'[a]'.repeat(1_000)}=1`]) {
      const { status, text } = await plane.askBare('/admin/login', { method: 'POST', headers, body });
      expect(status).to.be.within(400, 499);
      expect(text).to.have.length.below(RESPONSE_BYTES_MAX);
    }
  });
});
