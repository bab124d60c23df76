/** The steps of "Coming from the Java system" lead from an empty database to a bank file with accounts. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'chai';
import { PROJECT_FOLDER } from '../../src/cli/folders.ts';
import type { BodyOf } from '../support/api/answer-types.ts';
import { addUser, signedInAs } from '../support/api/users.ts';
import { getBlock } from '../support/checks/pages.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { runShell, writeProgram } from '../support/servers/shell.ts';
import { ADMIN_TOKEN, startTestSystem, type TestSystem, until } from '../support/system/rooftally.ts';

const PAGE = 'docs/operations/from-java.md';
const DEADLINE_MS = 60_000;
const MONTHS = ['2026-07', '2026-08', '2026-09'];
const PAYING_ACCOUNT_NO = '990000371425000017';

/** Sends the requests of the console for a signed-in user. Each must succeed. */
function personAt(url: string, userId: string) {
  const send = async (method: string, path: string, body?: object) => {
    const response = await fetch(`${url}/admin/api/v1${path}`, {
      method,
      headers: { ...signedInAs(ADMIN_TOKEN, userId), 'content-type': 'application/json' },
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
    });
    const text = await response.text();
    if (!response.ok) throw new Error(`${method} ${path}: ${text}`);
    return text;
  };
  const ask = async <Method extends string, Path extends string>(
    method: Method,
    path: Path,
    body?: object,
  ): Promise<BodyOf<Method, Path>> => JSON.parse(await send(method, path, body));
  const waitFor = <Path extends string>(path: Path, isReached: (body: BodyOf<'GET', Path>) => boolean) =>
    until(path, DEADLINE_MS, async () => {
      const body = await ask('GET', path);
      return isReached(body) ? body : null;
    });
  return { ask, waitFor, download: (path: string) => send('GET', path) };
}

describe('coming from the Java system', () => {
  const programs = mkdtempSync(join(tmpdir(), 'rooftally-from-java-'));
  let system: TestSystem;
  let lin: ReturnType<typeof personAt>;
  let wang: ReturnType<typeof personAt>;

  before(async () => {
    system = await startTestSystem({ environment: { ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING } });
    lin = personAt(system.url, await addUser(system.store, 'lin', ['admin', 'operator', 'clerk']));
    wang = personAt(system.url, await addUser(system.store, 'wang', ['clerk']));
    const server = `--url ${system.url} --token ${ADMIN_TOKEN}`;
    writeProgram(programs, 'npx', `shift\nexec node bin/rooftally.mjs "$@" ${server}`);
  });
  after(async () => {
    await system.stop();
    rmSync(programs, { recursive: true });
  });

  it('TRF-1 the steps of the page end in a bank file with both payees and the amounts of its table', async () => {
    const partnerOrgId = await importFiles();
    await approveAccounts();
    await lin.ask('PUT', `/partners/${partnerOrgId}/approvers`, { approvers: ['wang'], reason: 'As before' });
    await verifyBills(partnerOrgId);
    const { paymentOrderId, paymentOrderVersionId } = await submitOrder(partnerOrgId);

    const { concerns } = await wang.waitFor(
      `/payment-orders/${paymentOrderId}`,
      ({ auditStatus }) => auditStatus === 'PENDING',
    );
    const reasons = concerns!.reasons.map(({ reason }) => reason);
    expect(reasons).to.have.members(['TERMS_CHANGED']);
    await wang.ask('POST', `/payment-orders/${paymentOrderId}/audit-results`, {
      eventId: 'audit',
      paymentOrderVersionId,
      result: 'APPROVED',
      confirmed: { factCount: concerns!.factCount, reasons },
    });
    await lin.ask('POST', `/payment-orders/${paymentOrderId}/payment-list`, { paymentOrderVersionId });

    const list = await lin.download(`/payment-orders/${paymentOrderId}/payment-list?format=csv`);
    expect(list).to.contain(PAYING_ACCOUNT_NO);
    const file = await lin.download(`/payment-orders/${paymentOrderId}/bank-files?batchNo=1&again=true`);
    const [, ...transfers] = file.trim().split('\n');
    expect(transfers.map((line) => line.split(',').slice(1, 4))).to.have.deep.members([
      ['9900003714250201634', '程文斌', '400.00'],
      ['9900003714250202582', '胡桂英', '160.00'],
    ]);
    await untilIdle();
    await assertNoFindings(system.store);
  }).timeout(3 * DEADLINE_MS);

  async function importFiles(): Promise<string> {
    const lines = getBlock(PAGE, 'rooftally import', { 'http://127.0.0.1:8080': system.url });
    const environment = { ROOFTALLY_ADMIN_TOKEN: ADMIN_TOKEN };
    await runShell(lines, { cwd: PROJECT_FOLDER, programs, environment });
    return (await lin.ask('GET', '/partners')).items[0]!.partnerOrgId;
  }

  async function approveAccounts(): Promise<void> {
    const company = (await lin.ask('GET', '/project-companies')).items[0]!;
    const { id } = await lin.ask('POST', `/project-companies/${company.projectCompanyId}/paying-accounts`, {
      holder: company.projectCompanyName,
      accountNo: PAYING_ACCOUNT_NO,
      bankName: '示例农村商业银行齐河支行',
    });
    await wang.ask('POST', `/bank-accounts/${id}/approve`, {});
    const { presets } = await lin.ask('GET', `/bank-accounts/${id}/template`);
    await lin.ask('PUT', `/bank-accounts/${id}/template`, {
      ...presets.CCB,
      format: 'csv',
      encoding: 'utf-8',
    });

    const importId = (await wang.ask('GET', '/imports?kind=payees')).items[0]!.id;
    const { shown } = await wang.ask('GET', `/imports/${importId}/payees`);
    await wang.ask('POST', `/imports/${importId}/payees/approve`, { shown });
    await wang.waitFor(`/imports/${importId}/payees/progress`, ({ last }) => last?.state === 'DONE');
  }

  async function verifyBills(partnerOrgId: string): Promise<void> {
    await lin.waitFor('/pushes', ({ items }) => items[0]?.state === 'COMPLETE');
    await untilIdle();
    const { id } = await lin.ask('POST', '/bulk-verifications', {
      partnerOrgId,
      verification: 'NOT_VERIFIED',
      comparison: 'MATCHED',
    });
    await lin.ask('POST', `/bulk-verifications/${id}/start`, {});
    await lin.waitFor(`/bulk-actions/${id}`, ({ state }) => state === 'DONE');
  }

  async function submitOrder(partnerOrgId: string) {
    const { id } = await lin.ask('POST', '/payment-sessions', { partnerOrgId, months: MONTHS });
    await lin.waitFor(`/payment-sessions/${id}`, ({ missingSnapshots }) => missingSnapshots === 0);
    await lin.ask('POST', `/payment-sessions/${id}/bills`, { months: MONTHS });
    return lin.ask('POST', `/payment-sessions/${id}/submit`, {});
  }

  const untilIdle = () => lin.waitFor('/workload', ({ partners }) => partners.length === 0);
});
