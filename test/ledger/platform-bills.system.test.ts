/**
 * Changes our own bills through HTTP: what a request writes, what it refuses, and that a repeated request writes
 * nothing.
 *
 * Each test has a new partner with two stations (`own`). `own.bill(0, month)` builds our bill of the first station, by
 * default with `MATCHING_AMOUNTS`: the same as the partner's bill (rent 120.00, pre-rent 100.00, deduction 10.00,
 * frozen 0.00). `own.send` posts bills and deletions; `own.drain` runs the comparison and the stages after it.
 */

import { expect } from 'chai';
import type { DifferenceRequest, PlatformEntry } from '../../src/domain/ledger/difference-request.ts';
import { addMonths, shanghaiMonth } from '../../src/domain/month.ts';
import { readMonthTimeMs } from '../../src/store/clock.ts';
import { PlatformAccount, PlatformBill } from '../../src/store/entities/income.ts';
import { AS, alias, pick, row, sql } from '../../src/store/statement.ts';
import { kindOf } from '../../src/store/tasks/guards.ts';
import { confirmingBills } from '../support/api/confirming.ts';
import { listAudit } from '../support/api/control-plane.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import {
  Audits,
  Differences,
  Guards,
  Locks,
  OrderBills,
  PartnerBills,
  PlatformAccounts,
  PlatformBills,
  Tasks,
} from '../support/database/tables.ts';
import { holdRows, untilWaiting } from '../support/engine/engine.ts';
import { listTasks } from '../support/engine/tasks.ts';
import { acceptWrites, refuseWrites, UNKNOWN_REFUSAL } from '../support/faults/refused-writes.ts';
import {
  makeBillLock,
  makePartner,
  makePlatformAccount,
  makePropStation,
  releaseBillLock,
} from '../support/rows/factory.ts';
import { openPayments, type Payments, submitAll } from '../support/worlds/payments.ts';
import { MATCHING_AMOUNTS, makePlatformWorld, type PlatformWorld } from '../support/worlds/platform-bills.ts';
import { acceptPush, bill } from '../support/worlds/stages.ts';

const ownAccount = alias(PlatformAccount, 'a');
const ownBill = alias(PlatformBill, 'b');

const JANUARY = '2026-01';
const FEBRUARY = '2026-02';

describe('control: platform bills', () => {
  let world: Payments;
  let own: PlatformWorld;
  before(async () => {
    world = await openPayments();
  });
  after(() => world.close());
  beforeEach(async () => {
    own = await makePlatformWorld(world, 2);
    await world.store.change(sql`DELETE FROM ${Audits}`);
  });

  const storedBills = () =>
    world.store.many<Record<string, unknown>>(
      sql`SELECT ${ownBill.id}, ${ownBill.smallStationId} station, ${ownBill.billYearMonth} month, ${ownBill.rent},
                 ${pick(ownBill, 'preRent')}, ${ownBill.delFlag} deleted,
                 ${pick(ownAccount, 'billCount', 'totalRent')}
            FROM ${ownBill} JOIN ${ownAccount} ON ${ownAccount.id} = ${ownBill.customerAccountId}
           WHERE ${ownBill.partnerOrgId} = ${own.partnerOrgId}
           ORDER BY ${ownBill.smallStationId}, ${ownBill.billYearMonth}`,
    );
  /** The difference requests about our own bills. Their push id is '0', because they belong to no push. */
  const messages = () =>
    listTasks<DifferenceRequest<PlatformEntry>>(world.store, {
      partnerOrgId: own.partnerOrgId,
      stage: 'income-diff',
      pushId: '0',
    });
  const ledger = () =>
    world.store.many(
      row<Record<string, unknown>>(
        sql`SELECT ${Differences.status}, ${Differences.platformRent} rent,
                   ${Differences.financialVersion} version, ${Differences.partnerQueryStatus} verdict,
                   ${Differences.paymentStatus} payment,
                   ${Differences.currentPayable} payable, ${Differences.bothSidesReady} ready
              FROM ${Differences}
             WHERE ${Differences.partnerOrgId} = ${own.partnerOrgId}
             ORDER BY ${Differences.stationId}, ${Differences.shareMonth}`,
      ),
    );
  /** Pushes the partner's bill for every station and processes it at all stages. */
  async function pushPartnerBills(months: readonly string[] = [JANUARY]): Promise<void> {
    await acceptPush(
      world.store,
      own.partnerOrgId,
      own.stations.map((mapping) => ({ mapping, bills: months.map((month) => bill(month)) })),
    );
    await world.stages.turnsUpTo('bill-snapshot', own.partnerOrgId);
  }
  const verdicts = () =>
    world.store.many(
      row<Record<string, unknown>>(
        sql`SELECT ${PartnerBills.partnerQueryStatus} status, ${PartnerBills.unqualifiedFlag} flag,
                   ${PartnerBills.unqualifiedReason} reason,
                   ${PartnerBills.lastUnqualifiedTime} time, ${PartnerBills.reverifyFlag} reverify
              FROM ${PartnerBills}
             WHERE ${PartnerBills.partnerOrgId} = ${own.partnerOrgId} ORDER BY ${PartnerBills.id}`,
      ),
    );
  async function setAllVerdicts(partnerQueryStatus: 'VERIFIED' | 'UNQUALIFIED'): Promise<void> {
    const bills = await world.store.many(
      sql`SELECT ${PartnerBills.id.as('partnerBillId')}, ${pick(PartnerBills, 'acceptNo')} FROM ${PartnerBills}
           WHERE ${PartnerBills.partnerOrgId} = ${own.partnerOrgId}`,
    );
    const verifications = bills.map((one) => ({ ...one, partnerQueryStatus, reason: 'seen on site' }));
    const answer = await confirmingBills({ verifications }, (sent) =>
      world.plane.ask('POST', '/verifications', sent),
    );
    expect(answer.status, answer.text).to.equal(200);
    await world.drain(own.partnerOrgId);
  }

  describe('what a request writes', () => {
    it('DEC-15 DIF-11 the first bill creates the account with the station’s number, and the next bill uses it', async () => {
      const { status, body } = await own.send({ bills: [own.bill(0, JANUARY)] });
      expect([status, body.created, body.changed, body.deleted, body.unchanged]).to.deep.equal([
        200, 1, 0, 0, 0,
      ]);
      await own.send({ bills: [own.bill(0, FEBRUARY)] });
      const accounts = await world.store.many(
        sql`SELECT ${PlatformAccounts.smallStationId} station, ${PlatformAccounts.smallStationNo} no,
                   ${PlatformAccounts.billCount} bills, ${PlatformAccounts.totalRent} rent,
                   ${PlatformAccounts.firstBillMonth} first,
                   ${PlatformAccounts.lastBillMonth} last FROM ${PlatformAccounts}
             WHERE ${PlatformAccounts.partnerOrgId} = ${own.partnerOrgId}`,
      );
      const station = own.stations[0]!.platformStationId;
      expect(accounts).to.deep.equal([
        { station, no: `P${station}`, bills: 2, rent: '240.00', first: JANUARY, last: FEBRUARY },
      ]);
    });

    it('DEC-15 the bills of two stations in one request go to the account of their own station', async () => {
      await own.send({ bills: [own.bill(1, JANUARY, { rent: '1.00' })] });
      await own.send({
        bills: [own.bill(0, JANUARY, { rent: '20.00' }), own.bill(1, FEBRUARY, { rent: '300.00' })],
      });
      expect((await storedBills()).map(({ rent, totalRent }) => [rent, totalRent])).to.have.deep.members([
        ['20.00', '20.00'],
        ['1.00', '301.00'],
        ['300.00', '301.00'],
      ]);
    });

    for (const name of ['rent', 'preRent', 'deductionAmount', 'freezeAmount']) {
      it(`DEC-15 DIF-4 a bill in which only ${name} differs is not the same content`, async () => {
        await own.send({ bills: [own.bill(0, JANUARY, MATCHING_AMOUNTS)] });
        const { body } = await own.send({
          bills: [own.bill(0, JANUARY, { ...MATCHING_AMOUNTS, [name]: '7.77' })],
        });
        expect(body).to.include({ changed: 1, unchanged: 0 });
      });
    }

    it('DEC-15 DIF-11 DEC-7 the account is kept when its bills are deleted, and is used again for new bills', async () => {
      await own.send({ bills: [own.bill(0, JANUARY)] });
      const [first] = await storedBills();
      await own.send({ deletions: [own.deletion(0, JANUARY)] });
      expect((await storedBills())[0]).to.include({ deleted: 1, billCount: 0, totalRent: '0.00' });
      // Gives the deleted bill figures that the new one, which reuses its row, must not inherit.
      await world.store.change(
        sql`UPDATE ${PlatformBills}
               SET ${PlatformBills.paymentStatus} = 'PAYABLE', ${PlatformBills.currentPayable} = 5
             WHERE ${PlatformBills.id} = ${first!.id as string}`,
      );
      const { body } = await own.send({ bills: [own.bill(0, JANUARY, { rent: '7' })] });
      expect(body.bills).to.deep.equal([{ pointer: '/bills/0', outcome: 'CREATED', billId: first!.id }]);
      expect(await storedBills()).to.deep.equal([
        { ...first, rent: '7.00', preRent: null, billCount: 1, totalRent: '7.00' },
      ]);
      const anew = await world.store.one(
        sql`SELECT ${PlatformBills.paymentStatus} status, ${PlatformBills.currentPayable} payable
              FROM ${PlatformBills} WHERE ${PlatformBills.id} = ${first!.id as string}`,
      );
      expect(anew, 'nothing of the deleted one').to.deep.equal({ status: 'NOT_VERIFIED', payable: '0.00' });
    });

    for (const table of [Tasks, Audits])
      it(`ENG-2 bill, message and audit entry are one transaction: if ${table.text} cannot be written, none is stored`, async () => {
        await refuseWrites(world.store, table, UNKNOWN_REFUSAL);
        try {
          expect((await own.send({ bills: [own.bill(0, JANUARY)] })).status).to.equal(500);
        } finally {
          await acceptWrites(world.store);
        }
        expect([await storedBills(), await messages(), await listAudit(world.store)]).to.deep.equal([
          [],
          [],
          [],
        ]);
      });

    it('DIF-1 DIF-4 CON-4 ENG-2 ENG-7 many bills and deletions in one request: one message for the changes and one for the deletions, each with its bills and its origin', async () => {
      await own.send({ bills: [own.bill(0, JANUARY), own.bill(1, JANUARY)] });
      const traceId = 'a'.repeat(32);
      const before = (await messages()).length;
      const answer = await world.plane.ask(
        'POST',
        '/platform-bills',
        {
          partnerOrgId: own.partnerOrgId,
          bills: [own.bill(1, FEBRUARY), own.bill(0, FEBRUARY), own.bill(0, JANUARY, { rent: '1.00' })],
          deletions: [own.deletion(1, JANUARY)],
        },
        {
          headers: {
            authorization: 'Bearer test-admin-token-0123456789',
            traceparent: `00-${traceId}-${'b'.repeat(16)}-01`,
          },
        },
      );
      expect(answer.body).to.include({ created: 2, changed: 1, deleted: 1, unchanged: 0 });
      const [changed, deleted, ...others] = (await messages()).slice(before);
      expect(others).to.deep.equal([]);
      expect(answer.body.taskCodes).to.deep.equal([changed!.taskCode, deleted!.taskCode]);
      const [first, second] = own.stations.map((station) => station.platformStationId);
      const ids = new Map((await storedBills()).map((row) => [`${row.station}/${row.month}`, row.id]));
      const months = (station: string, ...named: string[]) => ({
        platformStationId: station,
        bills: named.map((billYearMonth) => ({
          billId: ids.get(`${station}/${billYearMonth}`),
          billYearMonth,
        })),
      });
      expect(changed!.taskData.requestparams).to.deep.equal({
        entry: 'PLATFORM_CHANGED',
        stations: [months(second!, FEBRUARY), months(first!, FEBRUARY, JANUARY)],
      });
      expect(deleted!.taskData.requestparams).to.deep.equal({
        entry: 'PLATFORM_DELETED',
        stations: [months(second!, JANUARY)],
      });
      expect(changed!.taskData.taskMainId).to.match(/^[1-9]\d{17,18}$/);
      expect(deleted!.taskData.taskMainId).to.not.equal(changed!.taskData.taskMainId);
      expect(changed!.taskData.parentTraceId).to.equal(traceId);
      const { nowMs } = await world.store.one(sql`SELECT UNIX_TIMESTAMP(NOW(3)) * 1000 ${AS.text('nowMs')}`);
      expect(Number(nowMs) - Number(changed!.taskData.startTime)).to.be.within(0, 20_000);
      expect(world.wake.woken.some((wake) => wake === `income-diff/${own.partnerOrgId}`)).to.equal(true);
    });

    it('USR-8 the audit has the user and the change, with the amounts before and after', async () => {
      await own.send({ bills: [own.bill(0, JANUARY)] });
      await own.send({ bills: [own.bill(0, JANUARY, { rent: '1.00' })] });
      await own.send({ deletions: [own.deletion(0, JANUARY)] });
      const target = `${own.partnerOrgId}:${own.stations[0]!.platformStationId}:${JANUARY}`;
      // Amounts that are passed to `own.bill` replace all default amounts, so the others are missing.
      const rentOnly = {
        ...MATCHING_AMOUNTS,
        rent: '1.00',
        settlementAmount: null,
        preRent: null,
        freezeAmount: null,
        deductionAmount: null,
      };
      const rows = await listAudit(world.store);
      // `verdictReset` is null, because these changes ended no verification of a partner's bill.
      expect(rows.map(({ actor, ...row }) => row)).to.deep.equal([
        {
          action: 'PLATFORM_BILL_CREATED',
          target,
          before: null,
          after: { ...MATCHING_AMOUNTS, verdictReset: null },
          reason: null,
        },
        {
          action: 'PLATFORM_BILL_CHANGED',
          target,
          before: MATCHING_AMOUNTS,
          after: { ...rentOnly, verdictReset: null },
          reason: null,
        },
        {
          action: 'PLATFORM_BILL_DELETED',
          target,
          before: rentOnly,
          after: { verdictReset: null },
          reason: null,
        },
      ]);
      expect(new Set(rows.map((row) => row.actor)).size).to.equal(1);
    });

    it('DEC-15 sending the same content again writes nothing, creates no task and counts no version', async () => {
      await pushPartnerBills();
      const body = { bills: [own.bill(0, JANUARY)], deletions: [] };
      await own.send(body);
      await own.drain();
      await setAllVerdicts('VERIFIED');
      const times = () =>
        world.store.many(sql`SELECT ${PlatformBills.id}, ${PlatformBills.updateTime}
              FROM ${PlatformBills} ORDER BY ${PlatformBills.id}`);
      const before = [
        await storedBills(),
        await messages(),
        await ledger(),
        await listAudit(world.store),
        await times(),
      ];
      const { status, body: answer } = await own.send({
        bills: [own.bill(0, JANUARY, { ...MATCHING_AMOUNTS, rent: '120', preRent: '100.0' })],
      });
      expect(status).to.equal(200);
      expect(answer).to.include({ created: 0, changed: 0, unchanged: 1, verdictsReset: 0 });
      expect(answer.taskCodes).to.deep.equal([]);
      await own.drain();
      expect([
        await storedBills(),
        await messages(),
        await ledger(),
        await listAudit(world.store),
        await times(),
      ]).to.deep.equal(before);
      await own.send({ deletions: [own.deletion(0, JANUARY)] });
      const gone = [await storedBills(), await messages()];
      expect((await own.send({ deletions: [own.deletion(0, JANUARY)] })).body).to.include({
        deleted: 0,
        unchanged: 1,
      });
      expect([await storedBills(), await messages()]).to.deep.equal(gone);
    });
  });

  describe('verification of the partner’s bill', () => {
    const reset = { status: 'NOT_VERIFIED', flag: 0, reason: null, time: null, reverify: 1 };
    beforeEach(async () => {
      await own.send({ bills: [own.bill(0, JANUARY), own.bill(1, JANUARY)] });
      await pushPartnerBills();
    });

    for (const verdict of ['VERIFIED', 'UNQUALIFIED'] as const)
      it(`DEC-8 DEC-25 ${verdict} ends immediately if a compared amount of our bill changes, for this bill only`, async () => {
        await setAllVerdicts(verdict);
        const { body } = await own.send({
          bills: [own.bill(0, JANUARY, { ...MATCHING_AMOUNTS, deductionAmount: '11.00' })],
        });
        expect(body.verdictsReset).to.equal(1);
        const [first, second] = await verdicts();
        expect(first).to.deep.equal(reset);
        expect(second!.status).to.equal(verdict);
        const [changed] = (await listAudit(world.store)).filter(
          ({ action }) => action === 'PLATFORM_BILL_CHANGED',
        );
        expect(changed!.after.verdictReset.was).to.equal(verdict);
        await own.drain();
        expect((await ledger())[0]).to.include({
          status: 'MISMATCHED',
          verdict: 'NOT_VERIFIED',
          payment: 'NOT_VERIFIED',
          payable: '0.00',
        });
        await assertNoFindings(world.store);
      });

    it('DEC-25 the verification is kept if no compared amount changes; a missing amount counts as 0', async () => {
      await own.send({ bills: [own.bill(0, JANUARY, { ...MATCHING_AMOUNTS, freezeAmount: null })] });
      await own.drain();
      await setAllVerdicts('VERIFIED');
      const version = (await ledger())[0]!.version;
      const { body } = await own.send({ bills: [own.bill(0, JANUARY)] });
      expect(body).to.include({ changed: 1, verdictsReset: 0 });
      await own.drain();
      expect((await ledger())[0]).to.include({ verdict: 'VERIFIED', payment: 'PAYABLE', version });
      await assertNoFindings(world.store);
    });

    it('DEC-7 DEC-25 deleting our bill always ends the verification', async () => {
      // All our amounts become 0, so that the deletion changes no compared amount.
      await own.send({ bills: [own.bill(0, JANUARY, { rent: '0.00' })] });
      await own.drain();
      await setAllVerdicts('UNQUALIFIED');
      expect((await own.send({ deletions: [own.deletion(0, JANUARY)] })).body.verdictsReset).to.equal(1);
      expect((await verdicts())[0]).to.deep.equal(reset);
    });

    it('DEC-25 a bill cannot be verified until its difference contains the change of our bill', async () => {
      await acceptPush(world.store, own.partnerOrgId, [
        { mapping: own.stations[0]!, bills: [bill(FEBRUARY)] },
      ]);
      await world.stages.turnsUpTo('bill-snapshot', own.partnerOrgId);
      await own.send({ bills: [own.bill(0, JANUARY, { rent: '1.00' })] });
      const bills = await world.store.many(
        sql`SELECT ${PartnerBills.id.as('partnerBillId')}, ${pick(PartnerBills, 'acceptNo')} FROM ${PartnerBills}
             WHERE ${PartnerBills.partnerOrgId} = ${own.partnerOrgId} ORDER BY ${PartnerBills.id}`,
      );
      // The bills are January of station 0, January of station 1, and February of station 0.
      const verdictOn = (index: number) =>
        confirmingBills(
          {
            ...bills[index],
            partnerQueryStatus: 'VERIFIED',
            reason: 'seen on site',
          },
          (sent) => world.plane.ask('POST', '/verifications', sent),
        );
      expect((await verdictOn(0)).body.code).to.equal('DIFFERENCE_BEHIND');
      expect((await verdictOn(1)).status, 'another station’s').to.equal(200);
      expect((await verdictOn(2)).status, 'another month’s').to.equal(200);
      await own.drain();
      expect((await verdictOn(0)).status).to.equal(200);
    });

    it('DEC-24 a bill cannot be reserved for payment until its difference contains the change of our bill', async () => {
      await setAllVerdicts('VERIFIED');
      // Change an amount that is not used for payments, so that only the pending difference keeps the bill from being
      // paid.
      await own.send({ bills: [own.bill(0, JANUARY, { ...MATCHING_AMOUNTS, freezeAmount: null })] });
      const submit = await submitAll(world, { partnerOrgId: own.partnerOrgId, months: [JANUARY] });
      await world.turn('payment-submit', own.partnerOrgId);
      const reserved = await world.store.many(
        sql`SELECT ${OrderBills.platformStationId.as('station')} FROM ${OrderBills}
             WHERE ${OrderBills.paymentOrderId} = ${submit.orderId}`,
      );
      expect(reserved.map((row) => row.station)).to.deep.equal([own.stations[1]!.platformStationId]);
    });
  });

  describe('refused requests', () => {
    /** Checks the answer's status and code, and that nothing was written. */
    async function expectRefused(
      body: Parameters<PlatformWorld['send']>[0],
      expected: string,
      pointers: string[],
    ) {
      const before = [await storedBills(), await messages(), (await listAudit(world.store)).length];
      const answer = await own.send(body);
      expect(`${answer.status} ${answer.body.code}`).to.equal(expected);
      expect(answer.body.faults.map((fault: { pointer: string }) => fault.pointer)).to.deep.equal(pointers);
      expect([await storedBills(), await messages(), (await listAudit(world.store)).length]).to.deep.equal(
        before,
      );
      return answer;
    }

    it('DEC-4 if one month is being paid, by any partner’s payment, the whole request is refused', async () => {
      await own.send({ bills: [own.bill(0, JANUARY), own.bill(1, JANUARY)] });
      const platformStationId = own.stations[0]!.platformStationId!;
      const other = await makePartner(world.store);
      const lock = await makeBillLock(world.store, {
        platformStationId,
        month: JANUARY,
        partnerOrgId: other.partnerOrgId,
      });
      await world.store.change(sql`DELETE FROM ${Audits}`);
      const changed = own.bill(0, JANUARY, { rent: '1.00' });
      await expectRefused({ bills: [own.bill(1, FEBRUARY), changed] }, '409 PAYMENT_LOCKED', ['/bills/1']);
      await expectRefused({ deletions: [own.deletion(0, JANUARY)] }, '409 PAYMENT_LOCKED', ['/deletions/0']);
      await world.store.change(
        sql`UPDATE ${Locks} SET ${Locks.lockStatus} = 'ACTIVE' WHERE ${Locks.id} = ${lock}`,
      );
      await expectRefused({ bills: [changed] }, '409 PAYMENT_LOCKED', ['/bills/0']);
      expect(JSON.stringify((await own.send({ bills: [changed] })).body), 'the way out').to.include(
        'void the order',
      );
      expect((await own.send({ bills: [own.bill(0, JANUARY)] })).body.unchanged, 'nothing to write').to.equal(
        1,
      );
      expect((await own.send({ bills: [own.bill(0, FEBRUARY)] })).status, 'another month').to.equal(200);
      await releaseBillLock(world.store, lock);
      expect((await own.send({ bills: [changed] })).status).to.equal(200);
    });

    it('DEC-4 ENG-16 a change that waited for a reservation finds the lock and is refused', async () => {
      const platformStationId = own.stations[0]!.platformStationId!;
      await own.send({ bills: [own.bill(0, JANUARY)] });
      const another = await world.stages.testStore.openAnother();
      const held = await holdRows(
        another,
        sql`SELECT * FROM ${Guards}
             WHERE ${Guards.kind} = ${kindOf('PLATFORM_STATION')}
               AND ${Guards.platformStationId} = ${platformStationId} FOR UPDATE`,
      );
      const change = own.send({ bills: [own.bill(0, JANUARY, { rent: '1.00' })] });
      await untilWaiting(world.store, 1);
      await makeBillLock(world.store, { platformStationId, month: JANUARY });
      await held.release();
      expect((await change).body.code).to.equal('PAYMENT_LOCKED');
      await world.store.change(sql`DELETE FROM ${Locks}`);
    });

    it('DEC-3 DEC-7 DEC-15 DIF-11 each error has its pointer: unknown station, station of another partner, nothing to delete, two accounts', async () => {
      const unmapped = await makePropStation(world.store);
      const where = {
        partnerOrgId: own.partnerOrgId,
        platformStationId: own.stations[1]!.platformStationId!,
      };
      await expectRefused({ deletions: [own.deletion(0, JANUARY)] }, '404 NO_SUCH_BILL', ['/deletions/0']);
      await makePlatformAccount(world.store, where);
      await makePlatformAccount(world.store, where);
      const at = (platformStationId: string) => ({ platformStationId, billYearMonth: JANUARY, rent: '1.00' });
      const { body } = await expectRefused(
        { bills: [own.bill(0, JANUARY), at('999999999'), at(unmapped), own.bill(1, JANUARY)] },
        '422 NO_SUCH_PLATFORM_STATION',
        ['/bills/1', '/bills/2', '/bills/3'],
      );
      expect(body.faults.map((fault: { code: string }) => fault.code)).to.deep.equal([
        'NO_SUCH_PLATFORM_STATION',
        'STATION_NOT_MAPPED',
        'DUPLICATE_ACCOUNT',
      ]);
      expect(body.detail).to.match(/\(\/bills\/1 and 2 more\)\.$/);
      await expectRefused({ bills: [own.bill(1, JANUARY)] }, '409 DUPLICATE_ACCOUNT', ['/bills/0']);
    });

    it('DEC-2 a month that has not begun in Shanghai is refused', async () => {
      await expectRefused({ bills: [own.bill(0, '2099-01')] }, '422 MONTH_IN_FUTURE', ['/bills/0']);
      const nextMonth = addMonths(shanghaiMonth(await readMonthTimeMs(world.store)), 1);
      await expectRefused({ bills: [own.bill(0, nextMonth)] }, '422 MONTH_IN_FUTURE', ['/bills/0']);
    });

    it('DEC-2 the first possible month is 2010-01', async () => {
      await expectRefused({ bills: [own.bill(0, '2009-12')] }, '400 MALFORMED_BODY', [
        '/bills/0/billYearMonth',
      ]);
      expect((await own.send({ bills: [own.bill(0, '2010-01')] })).body).to.include({ created: 1 });
    });

    it('ING-1 an unknown partner is refused', async () => {
      const body = { partnerOrgId: '999999999', bills: [own.bill(0, JANUARY)] };
      const answer = await world.plane.ask('POST', '/platform-bills', body);
      expect([answer.status, answer.body.code]).to.deep.equal([404, 'NO_SUCH_PARTNER']);
    });

    /** The pointer '' stands for the whole body. */
    const malformed: [what: string, body: () => Parameters<PlatformWorld['send']>[0], pointers: string[]][] =
      [
        ['nothing at all', () => ({}), ['']],
        ['more than 500', () => ({ bills: Array.from({ length: 501 }, () => own.bill(0, JANUARY)) }), ['']],
        ['no rent', () => ({ bills: [own.deletion(0, JANUARY)] }), ['/bills/0/rent']],
        [
          'a number, which may have lost digits',
          () => ({ bills: [own.bill(0, JANUARY, { rent: 120 })] }),
          ['/bills/0/rent'],
        ],
        [
          'a third decimal',
          () => ({ bills: [own.bill(0, JANUARY, { ...MATCHING_AMOUNTS, preRent: '1.001' })] }),
          ['/bills/0/preRent'],
        ],
        [
          'a negative amount',
          () => ({ bills: [own.bill(0, JANUARY, { rent: '-1.00' })] }),
          ['/bills/0/rent'],
        ],
        ['no month', () => ({ bills: [own.bill(0, '2026-13')] }), ['/bills/0/billYearMonth']],
        [
          'a month before 2010',
          () => ({ deletions: [own.deletion(0, '2009-12')] }),
          ['/deletions/0/billYearMonth'],
        ],
        [
          'a field that is not known',
          () => ({ bills: [{ ...own.bill(0, JANUARY), remark: 'x' }] }),
          ['/bills/0'],
        ],
        [
          'an invalid id',
          () => ({
            bills: [{ ...own.bill(0, JANUARY), platformStationId: 'abc' }],
            deletions: [{ ...own.deletion(0, JANUARY), platformStationId: '1e5' }],
          }),
          ['/bills/0/platformStationId', '/deletions/0/platformStationId'],
        ],
        [
          'a station-month twice',
          () => ({ bills: [own.bill(0, JANUARY), own.bill(0, JANUARY)] }),
          ['/bills/1'],
        ],
        [
          'one both written and deleted',
          () => ({ bills: [own.bill(0, JANUARY)], deletions: [own.deletion(0, JANUARY)] }),
          ['/deletions/0'],
        ],
      ];
    for (const [what, body, pointers] of malformed)
      it(`DEC-1 ${what}: 400, with a pointer to the entry`, async () => {
        const answer = await own.send(body());
        expect([answer.status, answer.body.code]).to.deep.equal([400, 'MALFORMED_BODY']);
        expect([
          ...new Set(answer.body.faults.map((fault: { pointer: string }) => fault.pointer)),
        ]).to.deep.equal(pointers);
        expect(await storedBills()).to.deep.equal([]);
      });
  });

  describe('the list', () => {
    it('CON-2 our bills show their project company, and can be chosen by it', async () => {
      await own.send({ bills: [own.bill(0, JANUARY)] });
      const path = `/platform-bills?partnerOrgId=${own.partnerOrgId}` as const;
      const { items } = (await world.plane.ask('GET', path)).body;
      expect(items[0]!.projectCompanyName).to.be.a('string');
      const ofCompany = async (id: string | null) =>
        (await world.plane.ask('GET', `${path}&projectCompanyId=${id}`)).body.items;
      expect(await ofCompany(items[0]!.projectCompanyId)).to.deep.equal(items);
      expect(await ofCompany('987654321')).to.deep.equal([]);
    });

    it('DEC-7 our bills are listed by partner, station and month, newest first; deleted ones only on request', async () => {
      await own.send({ bills: [own.bill(0, JANUARY), own.bill(1, JANUARY), own.bill(0, FEBRUARY)] });
      await own.send({ deletions: [own.deletion(1, JANUARY)] });
      const list = async (query: string) =>
        (
          await world.plane.ask('GET', `/platform-bills?partnerOrgId=${own.partnerOrgId}&${query}`)
        ).body.items.map(
          (row: Record<string, unknown>) =>
            `${own.stations.findIndex((one) => one.platformStationId === row.platformStationId)} ${row.billYearMonth} ${row.rent} ${row.deleted}`,
        );
      expect(await list('')).to.deep.equal([`0 ${FEBRUARY} 120.00 false`, `0 ${JANUARY} 120.00 false`]);
      expect(await list('deleted=all'))
        .to.include(`1 ${JANUARY} 120.00 true`)
        .and.to.have.length(3);
      expect(await list(`billYearMonth=${FEBRUARY}`)).to.deep.equal([`0 ${FEBRUARY} 120.00 false`]);
      expect(await list(`platformStationId=${own.stations[1]!.platformStationId}`)).to.deep.equal([]);
      expect((await world.plane.ask('GET', '/platform-bills?status=x')).status).to.equal(400);
    });
  });
});
