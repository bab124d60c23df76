/**
 * A partner's payment flow is disabled and enabled again, through HTTP, with real workers (DIF-6, ACC-14, DEC-20).
 *
 * Each test has a new partner with 90 processed bills (30 stations, three months). Once a bill is verified and
 * refreshed, 110.00 of it is payable: a rent of 120.00 minus a deduction of 10.00.
 */

import { expect } from 'chai';
import { AS, sql } from '../../src/store/statement.ts';
import { confirmingFlow } from '../support/api/confirming.ts';
import { plain } from '../support/database/plain-sql.ts';
import { PartnerBills } from '../support/database/tables.ts';
import { eventually } from '../support/engine/engine.ts';
import { countTasks, UNFINISHED } from '../support/engine/tasks.ts';
import { makeRoofs, type Roofs } from '../support/rows/roofs.ts';
import {
  askControlOrThrow,
  assertConsistent,
  placesOf,
  push,
  startTestSystem,
  type TestSystem,
  untilDone,
} from '../support/system/rooftally.ts';

const MONTHS = ['2026-01', '2026-02', '2026-03'];
const SNAPSHOTS = 'fi_resident_income_payment_bill_dimension_snapshot';
const TABLES = ['fi_monthly_income_difference', 'fi_customer_bill_partner', 'fi_customer_bill', SNAPSHOTS];

describe('a full refresh', () => {
  let system: TestSystem;
  let roofs: Roofs;
  let pushId: string;
  before(async () => {
    system = await startTestSystem();
  });
  beforeEach(async () => {
    roofs = await makeRoofs(system.store, { stations: 30, months: MONTHS });
    pushId = (await push(system.url, roofs.partner.key, roofs.pushOf())).body.pushId;
    await untilDone(system.url, roofs.partner.key, pushId);
  });
  after(() => system.stop());
  afterEach(async () => {
    await untilTasksEnded();
    await assertConsistent(system.store);
  });

  const admin = (method: string, path: string, body: object) =>
    askControlOrThrow(system.url, method, path, body);
  const setFlow = (paymentFlow: string) =>
    confirmingFlow({ paymentFlow }, (sent) => admin('PUT', `/partners/${roofs.partner.partnerOrgId}`, sent));
  /** Waits for the full refreshes and for the tasks that they create. */
  const untilTasksEnded = () =>
    eventually('no work is left', async () => (await countTasks(system.store, { status: UNFINISHED })) === 0);
  /** For each table: the number of rows, the payment status and the payable sum, such as `60 PAYABLE 6600.00`. */
  async function statusesOf(): Promise<Record<string, string>> {
    const found: Record<string, string> = {};
    for (const table of TABLES) {
      const rows = await system.store.many(
        sql`SELECT CONCAT(COUNT(*), ' ', ${PartnerBills.paymentStatus}, ' ',
                SUM(${PartnerBills.currentPayable})) ${AS.text('text')} FROM ${plain(table)}
             WHERE ${PartnerBills.partnerOrgId} = ${roofs.partner.partnerOrgId} GROUP BY ${PartnerBills.paymentStatus}
             ORDER BY ${PartnerBills.paymentStatus}`,
      );
      found[table] = rows.map((row) => row.text).join(', ');
    }
    return found;
  }
  const inAllTables = (text: string) => Object.fromEntries(TABLES.map((table) => [table, text]));

  /** Verifies by SQL, so that no refresh is started. */
  const verifyAll = () =>
    system.store.change(
      sql`UPDATE ${PartnerBills} SET ${PartnerBills.partnerQueryStatus} = 'VERIFIED'
           WHERE ${PartnerBills.partnerOrgId} = ${roofs.partner.partnerOrgId}`,
    );

  it('ACC-14 a refresh by an operator updates all months up to the given one, including snapshots, and no later month', async () => {
    await verifyAll();
    const requested = { partnerOrgId: roofs.partner.partnerOrgId, cutOffMonth: '2026-02' };
    await admin('POST', '/full-refreshes', requested);
    await untilTasksEnded();
    expect(await statusesOf()).to.deep.equal(inAllTables('30 NOT_VERIFIED 0.00, 60 PAYABLE 6600.00'));
    await admin('POST', '/full-refreshes', { ...requested, cutOffMonth: '2026-03' });
    await untilTasksEnded();
    expect(await statusesOf()).to.deep.equal(inAllTables('90 PAYABLE 9900.00'));
  });

  it('DIF-6 DEC-20 after payment is disabled, all tables have NOT_APPLICABLE; after it is enabled, the bills are payable again', async () => {
    await verifyAll();
    await setFlow('DISABLED');
    await untilTasksEnded();
    expect(await statusesOf()).to.deep.equal(inAllTables('90 NOT_APPLICABLE 0.00'));
    await setFlow('ENABLED');
    await untilTasksEnded();
    expect(await statusesOf()).to.deep.equal(inAllTables('90 PAYABLE 9900.00'));
    expect(await placesOf(system.store, pushId), 'the places do not change').to.deep.equal({ CURRENT: 90 });
  });

  it('DIF-14 if payment is changed several times while refreshes are running and waiting, the last setting decides', async () => {
    for (const flow of ['DISABLED', 'ENABLED', 'DISABLED', 'ENABLED', 'DISABLED']) await setFlow(flow);
    await untilTasksEnded();
    expect(await statusesOf()).to.deep.equal(inAllTables('90 NOT_APPLICABLE 0.00'));
  });
});
