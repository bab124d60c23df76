/**
 * One request changes several months of a station. Our own bills begin later than the partner's bills (DIF-11, DEC-5).
 *
 * Each test has a new partner with one station. The partner has pushed bills for `EARLIER` and `LATER`; we have a bill
 * for `LATER` only. Each has a rent of 120.00, a pre-rent of 100.00 and no deduction, and none is verified. `ours.send`
 * writes our own bills through the API; the 0 in `ours.bill(0, …)` is the index of the station. `makePayableRoofs` adds a
 * second partner to the same platform station.
 */

import { expect } from 'chai';
import type { AccountRefresh } from '../../src/domain/ledger/account-refresh.ts';
import { BillSnapshot } from '../../src/store/entities/difference.ts';
import { PlatformAccount } from '../../src/store/entities/income.ts';
import { sumStationAmounts } from '../../src/store/ledger/partner-bills.ts';
import { alias, pick, sql } from '../../src/store/statement.ts';
import { confirmingBills } from '../support/api/confirming.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { plain } from '../support/database/plain-sql.ts';
import {
  Differences,
  PartnerAccounts,
  PartnerBills,
  PlatformAccounts,
  PlatformBills,
  type PushedRows,
  Snapshots,
} from '../support/database/tables.ts';
import { listTasks } from '../support/engine/tasks.ts';
import { type Columns, changeRow, makePlatformAccount } from '../support/rows/factory.ts';
import {
  makePayableRoofs,
  openPayments,
  openSession,
  type Payments,
  verify,
} from '../support/worlds/payments.ts';
import { MATCHING_AMOUNTS, makePlatformWorld, type PlatformWorld } from '../support/worlds/platform-bills.ts';
import { acceptPush, bill } from '../support/worlds/stages.ts';

const ourAccount = alias(PlatformAccount, 'a');
const snapshot = alias(BillSnapshot, 's');

const EARLIER = '2024-01';
const LATER = '2024-02';
/** Without a deduction, no pre-rent check is needed. */
const AMOUNTS = { ...MATCHING_AMOUNTS, deductionAmount: '0.00' };
const PUSHED = { deduction_amount: '0.00' } satisfies Columns<typeof PushedRows>;

describe('payment: several months of a station in one request', () => {
  let world: Payments;
  let ours: PlatformWorld;
  before(async () => {
    world = await openPayments();
  });
  after(() => world.close());
  beforeEach(async () => {
    ours = await makePlatformWorld(world);
    await push(EARLIER);
    expect((await ours.send({ bills: [ours.bill(0, LATER, AMOUNTS)] })).status).to.equal(200);
    await ours.drain();
    await push(LATER);
  });

  async function push(month: string): Promise<void> {
    await acceptPush(world.store, ours.partnerOrgId, [
      { mapping: ours.stations[0]!, bills: [bill(month, PUSHED)] },
    ]);
    await world.stages.turnsUpTo('bill-snapshot', ours.partnerOrgId);
  }
  /** Reads our account (`fi_customer_account`) or the partner's. Both tables have the same names for these columns. */
  const totalsOf = (table: string) =>
    world.store.one(
      sql`SELECT ${PartnerAccounts.totalPayable.as('payable')}, ${PartnerAccounts.totalPaid.as('paid')}
            FROM ${plain(table)}
           WHERE ${PartnerAccounts.partnerOrgId} = ${ours.partnerOrgId}`,
    );
  const verifyAll = async () => {
    const bills = await world.store.many(
      sql`SELECT ${PartnerBills.id.as('partnerBillId')}, ${pick(PartnerBills, 'acceptNo')} FROM ${PartnerBills}
           WHERE ${PartnerBills.partnerOrgId} = ${ours.partnerOrgId} ORDER BY ${PartnerBills.id}`,
    );
    const verifications = bills.map((one) => ({
      ...one,
      partnerQueryStatus: 'VERIFIED',
      reason: 'looked at',
    }));
    expect(
      (await confirmingBills({ verifications }, (sent) => world.plane.ask('POST', '/verifications', sent)))
        .status,
    ).to.equal(200);
    await world.drain(ours.partnerOrgId);
  };

  it('DIF-11 DEC-5 DEC-8 with both bills verified, our account has the payable amount of our bill, and the partner’s account that of both', async () => {
    await verifyAll();
    expect(await totalsOf('fi_customer_account')).to.deep.equal({ payable: '120.00', paid: '0.00' });
    expect(await totalsOf('fi_customer_account_partner')).to.deep.equal({ payable: '240.00', paid: '0.00' });
    await assertNoFindings(world.store);
  });

  it('DIF-11 if we have two accounts for the station, the refresh after a verification names neither', async () => {
    const { partnerOrgId } = ours;
    const platformStationId = ours.stations[0]!.platformStationId!;
    const second = await makePlatformAccount(world.store, { partnerOrgId, platformStationId });
    await verifyAll();
    const tasks = await listTasks<AccountRefresh>(world.store, { partnerOrgId, stage: 'account-shard' });
    expect(tasks.at(-1)!.taskData.platformAccountScopes[0]).to.include({
      canonicalSide: 'PARTNER',
      platformAccountId: null,
    });
    // Other tests inspect the whole database, so the totals of our account must be correct again.
    await changeRow(world.store, PlatformAccounts, { id: second }, { del_flag: 1 });
    await push(LATER);
  });

  it('DIF-11 DEC-9 the snapshots of both months name the same account, ours', async () => {
    // Insert empty snapshots, which the refresh after the verification fills.
    await world.store.change(
      sql`INSERT INTO ${Snapshots} (${Snapshots.partnerOrgId}, ${Snapshots.platformStationId},
              ${Snapshots.billYearMonth})
       SELECT ${Differences.partnerOrgId}, ${Differences.stationId}, ${Differences.shareMonth}
         FROM ${Differences} WHERE ${Differences.partnerOrgId} = ${ours.partnerOrgId}`,
    );
    await verifyAll();
    const accounts = await world.store.many(
      sql`SELECT DISTINCT ${snapshot.canonicalAccountId} = ${ourAccount.id} ours FROM ${snapshot}
            JOIN ${ourAccount} ON ${ourAccount.partnerOrgId} = ${snapshot.partnerOrgId}
           WHERE ${snapshot.partnerOrgId} = ${ours.partnerOrgId}`,
    );
    expect(accounts).to.deep.equal([{ ours: 1 }]);
  });

  it('DEC-9 each partner and month of a station has its own snapshot, with its own bill, account and rent', async () => {
    const platformStationIds = [ours.stations[0]!.platformStationId!];
    const other = await makePayableRoofs(world, {
      platformStationIds,
      months: [EARLIER, LATER],
      bill: { rent: '77.00' },
      verified: false,
    });
    // Opening a selection session creates the missing snapshots, for this partner only.
    await openSession(world, other);
    const { id: account } = await world.store.one(
      sql`SELECT ${pick(PlatformAccounts, 'id')} FROM ${PlatformAccounts}
           WHERE ${PlatformAccounts.partnerOrgId} = ${other.partnerOrgId}`,
    );
    const snapshots = await world.store.many(
      sql`SELECT ${Snapshots.partnerBillId} bill, ${Snapshots.canonicalAccountId} account,
                 ${Snapshots.partnerRent} rent
            FROM ${Snapshots}
           WHERE ${Snapshots.platformStationId} = ${platformStationIds[0]!} ORDER BY ${Snapshots.billYearMonth}`,
    );
    expect(snapshots).to.deep.equal(
      other.bills.map((one) => ({ bill: one.partnerBillId, account, rent: '77.00' })),
    );
  });

  it('DEC-5 DEC-7 each total of our account is the sum of its own amount, without deleted bills', async () => {
    /** Returns the number of bills, rent, pre-rent, frozen amount, deduction and last month. */
    const totals = async () =>
      Object.values(
        await world.store.one<object>(
          sql`SELECT ${PlatformAccounts.billCount}, ${PlatformAccounts.totalRent}, ${PlatformAccounts.totalPreRent},
                     ${PlatformAccounts.totalFreeze}, ${PlatformAccounts.totalDeduction},
                     ${PlatformAccounts.lastBillMonth}
                FROM ${PlatformAccounts} WHERE ${PlatformAccounts.partnerOrgId} = ${ours.partnerOrgId}`,
        ),
      );
    const later = ours.bill(0, LATER, {
      rent: '40.00',
      preRent: '30.00',
      freezeAmount: '20.00',
      deductionAmount: '10.00',
    });
    const both = [2, '44.00', '33.00', '22.00', '11.00', LATER];
    await ours.send({
      bills: [
        later,
        ours.bill(0, EARLIER, {
          rent: '4.00',
          preRent: '3.00',
          freezeAmount: '2.00',
          deductionAmount: '1.00',
        }),
      ],
    });
    expect(await totals()).to.deep.equal(both);
    await ours.send({ deletions: [ours.deletion(0, LATER)] });
    expect(await totals()).to.deep.equal([1, '4.00', '3.00', '2.00', '1.00', EARLIER]);
    const marked = await world.store.one(
      sql`SELECT ${PlatformBills.rent} FROM ${PlatformBills}
           WHERE ${PlatformBills.partnerOrgId} = ${ours.partnerOrgId} AND ${PlatformBills.delFlag} = 1`,
    );
    expect(marked).to.deep.equal({ rent: '40.00' });
    await ours.send({ bills: [later] });
    expect(await totals()).to.deep.equal(both);
    await ours.drain();
  });

  it('DEC-5 DEC-20 the totals of a station for the pre-rent check cover all months and partners', async () => {
    const platformStationIds = [ours.stations[0]!.platformStationId!];
    await makePayableRoofs(world, {
      platformStationIds,
      months: [EARLIER, LATER],
      bill: { pre_rent: '3.00', deduction_amount: '2.00' },
      verified: false,
    });
    const totals = await sumStationAmounts(world.store, platformStationIds);
    // The deduction is 2 × 2.00. The pre-rent is 2 × 100.00 of the first partner + 2 × 3.00 of the second.
    expect([...totals.values()]).to.deep.equal([{ deduction: '4.00', preRent: '206.00' }]);
  });

  it('DEC-15 DEC-25 a change of our bill concerns neither another month nor another partner of the station', async () => {
    await verifyAll();
    const other = await makePayableRoofs(world, {
      platformStationIds: [ours.stations[0]!.platformStationId!],
      months: [LATER],
    });
    const { body } = await ours.send({ bills: [ours.bill(0, LATER, { rent: '1.00' })] });
    expect(body).to.include({ changed: 1, verdictsReset: 1 });
    // This would throw if the pending comparison of our bill also blocked the other partner's verification.
    await verify(world, other.bills, 'UNQUALIFIED');
    await ours.drain();
  });
});
