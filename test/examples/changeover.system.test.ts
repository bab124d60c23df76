/** A client loads stations and earlier payments as the manual shows it. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect } from 'chai';
import { getBlock } from '../support/checks/pages.ts';
import {
  ADMIN_TOKEN,
  askControlOrThrow,
  startTestSystem,
  type TestSystem,
} from '../support/system/rooftally.ts';

const PAGE = 'docs/operations/admin-api.md';

describe('the manual’s changeover through the API', () => {
  let system: TestSystem;

  before(async () => {
    system = await startTestSystem();
    await askControlOrThrow(system.url, 'POST', '/partners', {
      partnerOrgId: '860101',
      orgCode: 'XY',
      name: 'Partner',
      paymentFlow: 'ENABLED',
    });
  });
  after(() => system.stop());

  async function sendPayments(replaced: Record<string, string> = {}): Promise<string> {
    const program = getBlock(PAGE, 'kind=earlier-payments', replaced);
    const env = { API_URL: system.url, API_TOKEN: ADMIN_TOKEN };
    return (await promisify(execFile)(process.execPath, ['--input-type=module', '-e', program], { env }))
      .stdout;
  }
  const listPaid = async () =>
    (await askControlOrThrow(system.url, 'GET', '/earlier-payments')).items.map(
      ({ billYearMonth, amount }) => `${billYearMonth} ${amount}`,
    );

  it('STN-9 PAY-13 earlier payments are sent as CSV, all or none, and count once however often they are sent', async () => {
    const stations = JSON.parse(getBlock(PAGE, '/own-station-syncs').split("'").at(-2)!);
    expect(await askControlOrThrow(system.url, 'POST', '/own-station-syncs', stations)).to.deep.equal(
      JSON.parse(getBlock(PAGE, '"outcome": "CREATED"')),
    );
    const refused = await sendPayments({ 'PS3714257001,2026-09': 'UNKNOWN,2026-09' }).catch(
      (error) => error.stderr,
    );
    expect(refused).to.contain('Error: Nothing was imported');
    expect(await listPaid()).to.deep.equal([]);
    expect(await sendPayments()).to.equal('2 recorded, 0 known already\n');
    expect(await sendPayments()).to.equal('0 recorded, 2 known already\n');
    expect(await listPaid()).to.have.members(['2026-08 120.00', '2026-09 118.50']);
  });
});
