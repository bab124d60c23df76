/** The real code of releases before 0.7.0, taken from the git history, must stop before an upgrade. */
import { rmSync } from 'node:fs';
import { expect } from 'chai';
import { PROJECT_FOLDER } from '../../src/cli/folders.ts';
import { listPendingMigrations } from '../../src/store/open-store.ts';
import { RELEASE } from '../../src/telemetry/release.ts';
import { ADMIN_TOKEN } from '../support/system/rooftally.ts';
import { type Answer, type Ask, askUntil, clientOf } from './client.ts';
import { openOffice, reason } from './office.ts';
import { ADMIN_PATH, checkOut } from './releases.ts';
import { openSharedDatabase, type SharedDatabase } from './shared-database.ts';

const PASSWORD = 'a long enough password';
const [JULY, AUGUST] = ['2026-07', '2026-08'];

describe('releases: an upgrade from a release before 0.7.0', function () {
  this.timeout(300_000);
  let database: SharedDatabase;
  let checkout: string;
  beforeEach(async () => {
    database = await openSharedDatabase();
  });
  afterEach(async () => {
    await database.close();
    rmSync(checkout, { recursive: true });
  });

  async function outputOf(exitCode: number, folder: string, command: string): Promise<string> {
    const { exited, output } = database.run(folder, command);
    expect(await exited, output()).to.equal(exitCode);
    return output();
  }

  for (const [release, commit, role] of [
    ['0.3.0', '8bb07892', 'scheduler'],
    ['0.4.0', '7dbc01f1', 'worker'],
    ['0.6.0', '412f6cd4', 'api'],
  ] as const)
    it(`RUN-59 the migration is refused while the ${role} of ${release} runs, and succeeds after its stop`, async () => {
      checkout = checkOut(commit);
      const old = await database.start(checkout, role);
      const pending = await listPendingMigrations(database.store);
      for (const command of ['migrate', 'serve'])
        expect(await outputOf(1, PROJECT_FOLDER, command)).to.contain(`A process of Rooftally ${release}`);
      expect(await listPendingMigrations(database.store)).to.deep.equal(pending);

      await old.stop();
      await outputOf(0, PROJECT_FOLDER, 'migrate');
      // Releases up to 0.3.0 do not read the minimum.
      if (release !== '0.3.0')
        expect(await outputOf(1, checkout, 'serve')).to.contain(`needs Rooftally ${RELEASE} or later`);
    });

  /** Our rent is 100. August proposes 100 and is verified, after one of three Julys that 0.5.0 has misjudged. */
  async function enterHistories(url: string, ask: Ask): Promise<void> {
    for (const name of ['lin', 'wang'])
      await ask('/users', { name, password: PASSWORD, roles: ['admin', 'clerk'] });
    async function begin(roof: string, paymentBasis: string) {
      const office = await openOffice(ask, roof, { name: roof, paymentBasis, autoVerifyUpTo: '1000' });
      const send = (kind: string, ...lines: string[]) =>
        office.importFile(`kind=${kind}&partner=${roof}`, lines);
      await send(
        'stations',
        '电站编号,户主姓名,项目公司,合作方站号,生效月份',
        `${roof},示例户,示例公司,${roof},${JULY}`,
      );
      await send(
        'own-bills',
        '电站编号,账期,租金,抵扣金额',
        `${roof},${JULY},100,0`,
        `${roof},${AUGUST},100,0`,
      );
      const push = (row: string) => send('bills', '合作方站号,账期,租金,抵扣金额,拟付租金', `${roof},${row}`);
      return { ...office, push };
    }
    for (const roof of ['UNVERIFIED', 'REJECTED']) {
      const office = await begin(roof, 'PROPOSAL');
      await office.push(`${JULY},100,0,100`);
      await office.payDue();
      await office.push(`${JULY},100,90,100`);
      if (roof === 'REJECTED') await office.judge();
      await office.push(`${AUGUST},100,0,100`);
    }
    const office = await begin('DIFFERENT', 'RENT');
    await office.push(`${JULY},130,0,130`);
    const { items } = await ask(`/differences?partnerOrgId=${office.partnerOrgId}`);
    const { partnerBillId, acceptNo } = items.find((one: Answer) => one.partnerBillId !== null);
    const verdict = { partnerBillId, acceptNo, reason, partnerQueryStatus: 'VERIFIED' };
    await ask('/verifications', { verifications: [verdict] }, 'lin');
    await office.payDue();
    const changed = await fetch(`${url}${ADMIN_PATH}/partners/${office.partnerOrgId}`, {
      method: 'PUT',
      headers: { authorization: `Bearer ${ADMIN_TOKEN}`, 'content-type': 'application/json' },
      body: JSON.stringify({ paymentBasis: 'PROPOSAL', paymentBasisFrom: AUGUST, reason }),
    });
    expect(changed.status, await changed.text()).to.equal(200);
    await office.push(`${AUGUST},100,0,100`);
  }

  /** By roof: the status of August's bill, and the owner's balance. */
  async function readRoofs(ask: Ask): Promise<Record<string, string>> {
    const { items } = await ask('/partner-bills');
    const roofs: Record<string, string> = {};
    for (const bill of items.filter((one: Answer) => one.billYearMonth === AUGUST)) {
      const { accounts } = await ask(`/own-stations/${bill.platformStationId}/accounts`);
      roofs[bill.partnerStationNo] = `${bill.paymentStatus} ${accounts[0].balance}`;
    }
    return roofs;
  }

  it('OWE-16 RUN-60 the deductions and differences that 0.5.0 has stored count as they do today', async () => {
    checkout = checkOut('4d4edf3c');
    const askOf = (url: string) => clientOf({ url, adminToken: ADMIN_TOKEN, userPassword: PASSWORD }).ask;
    const old = await database.start(checkout);
    await enterHistories(old.url, askOf(old.url));
    expect(await readRoofs(askOf(old.url))).to.deep.equal({
      UNVERIFIED: 'PRE_RENT_FAILED 10.00',
      REJECTED: 'PRE_RENT_FAILED 10.00',
      DIFFERENT: 'PRE_RENT_FAILED 100.00',
    });
    await old.stop();

    const ask = askOf((await database.start(PROJECT_FOLDER)).url);
    await askUntil(ask, '/upgrade', ({ state }) => state === 'DONE');
    await askUntil(ask, '/workload', ({ partners }) => partners.length === 0);
    expect(await readRoofs(ask)).to.deep.equal({
      UNVERIFIED: 'PRE_RENT_FAILED 100.00',
      REJECTED: 'PAYABLE 100.00',
      DIFFERENT: 'PAYABLE 100.00',
    });
    const { lines } = await ask('/inbox');
    expect(lines.find(({ code }: Answer) => code === 'PAID_BILLS_CHANGED')).to.include({ count: 1 });
    await outputOf(0, PROJECT_FOLDER, 'verify');
  });
});
