/**
 * Verdicts, payments and pre-rent checks after later pushes, and a partner's terms for verdicts (VER-10 to VER-17).
 *
 * A bill has a rent of 120.00, a pre-rent of 100.00 and a deduction of 10.00 unless a test says otherwise, so 110.00 is
 * payable. A *state* is "<verification> <payment status> <payable>". No worker runs by itself. The whole database is
 * inspected after the last test.
 */

import { expect } from 'chai';
import { askPreRentChecks } from '../../src/actions/ledger/jobs/ask-pre-rent-checks.ts';
import { NO_PARTNER } from '../../src/domain/ids.ts';
import type { StageHandler } from '../../src/engine/stage-handler.ts';
import { takeTurn } from '../../src/engine/take-turn.ts';
import { Migration20261227HeldAndPaidStatuses } from '../../src/store/migrations/20261227-held-and-paid-statuses.ts';
import { Migration20261227VerdictTerms } from '../../src/store/migrations/20261227-verdict-terms.ts';
import { sql } from '../../src/store/statement.ts';
import { decideOrder } from '../support/api/approval.ts';
import { confirmingBills, confirmingFlow } from '../support/api/confirming.ts';
import { listAudit } from '../support/api/control-plane.ts';
import { importsOn } from '../support/api/imports.ts';
import { describeStates, expectTodayMatchesLists, withAllDetails } from '../support/checks/today.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { plain } from '../support/database/plain-sql.ts';
import {
  Differences,
  Mappings,
  PartnerAccounts,
  PartnerBills,
  type Partners,
  PlatformBills,
  type PushedRows,
  Snapshots,
} from '../support/database/tables.ts';
import { signal, untilWaiting } from '../support/engine/engine.ts';
import { listTasks, UNFINISHED } from '../support/engine/tasks.ts';
import { type Columns, makeMapping } from '../support/rows/factory.ts';
import {
  ask,
  FEBRUARY,
  JANUARY,
  listPushedBills,
  locksOf,
  makePayableRoofs,
  openPayments,
  openSession,
  type PayableRoofs,
  type Payments,
  payAll,
  submitAll,
  verify,
} from '../support/worlds/payments.ts';
import { acceptPush, bill, makeStagedPartner, placesByRow } from '../support/worlds/stages.ts';

type Bill = Columns<typeof PushedRows>;
type Roofs = Pick<PayableRoofs, 'partnerOrgId' | 'mappings'>;

const MARCH = '2026-03';
const PAYABLE = 'VERIFIED PAYABLE 110.00';
const HELD = 'VERIFIED PRE_RENT_FAILED 0.00';
const WAITING = 'NOT_VERIFIED NOT_VERIFIED 0.00';
const OUR_AMOUNTS = {
  settlementAmount: '180.00',
  rent: '120.00',
  preRent: '100.00',
  deductionAmount: '10.00',
};

describe('ledger: verdicts and checks after later pushes', () => {
  let world: Payments;
  before(async () => {
    world = await openPayments();
  });
  after(async () => {
    await assertNoFindings(world.store).finally(() => world.close());
  });

  const get = async (path: string) => (await world.plane.ask('GET', path)).body;
  /** In the order of stations and months. */
  const billsOf = async ({ partnerOrgId }: Roofs) => {
    const { items } = await get(`/partner-bills?partnerOrgId=${partnerOrgId}`);
    const order = await listPushedBills(world.store, partnerOrgId);
    return order.map(({ partnerBillId }) => items.find((one: { id: string }) => one.id === partnerBillId));
  };
  const statesOf = async (roofs: Roofs) =>
    (await billsOf(roofs)).map(
      (one) => `${one.partnerQueryStatus} ${one.paymentStatus} ${one.currentPayable}`,
    );
  const accept = ({ partnerOrgId, mappings }: Roofs, bills: readonly Bill[]) =>
    acceptPush(
      world.store,
      partnerOrgId,
      mappings.map((mapping) => ({ mapping, bills })),
    );
  const combinedTurn = (partnerOrgId: string, handlers = world.engine.handlers) =>
    takeTurn(
      { ...world.engine, handlers, limits: { ...world.engine.limits, combineStages: true } },
      handlers.get('bill-station')!,
      { stage: 'bill-station', partnerOrgId, slotNo: 1 },
      { contended: false },
    );
  /** Pushes these bills for each station. If the stages are combined, a single turn must do everything. */
  const push = async (roofs: Roofs, bills: readonly Bill[], isCombined = false) => {
    await accept(roofs, bills);
    const { partnerOrgId } = roofs;
    await (isCombined ? combinedTurn(partnerOrgId) : world.stages.turnsUpTo('bill-snapshot', partnerOrgId));
    expect(await listTasks(world.store, { partnerOrgId, status: UNFINISHED })).to.deep.equal([]);
  };
  const writeOurs = async ({ partnerOrgId, mappings }: Roofs, billYearMonth: string, amounts = {}) => {
    const bills = mappings.map(({ platformStationId }) => ({
      platformStationId,
      billYearMonth,
      ...OUR_AMOUNTS,
      ...amounts,
    }));
    await ask(world, '/platform-bills', { partnerOrgId, bills });
    await world.stages.turnsUpTo('bill-snapshot', partnerOrgId);
  };
  const makeStation = async (partner: Columns<typeof Partners>): Promise<Roofs> => {
    const { partnerOrgId } = await makeStagedPartner(world.store, partner);
    return { partnerOrgId, mappings: [await makeMapping(world.store, partnerOrgId)] };
  };
  const endMappings = ({ partnerOrgId }: Roofs, month: string) =>
    world.store.change(sql`UPDATE ${Mappings} SET ${Mappings.activeToMonth} = ${month}
      WHERE ${Mappings.partnerOrgId} = ${partnerOrgId}`);
  const verifyAll = async ({ partnerOrgId }: Roofs) => {
    const verifications = (await listPushedBills(world.store, partnerOrgId)).map(
      ({ partnerBillId, acceptNo }) => ({
        partnerBillId,
        acceptNo,
        partnerQueryStatus: 'VERIFIED',
        reason: 'looked at',
      }),
    );
    await confirmingBills({ verifications }, (sent) => ask(world, '/verifications', sent));
    await world.drain(partnerOrgId);
  };
  const selectable = async ({ partnerOrgId }: Roofs, months = [JANUARY, FEBRUARY]) => {
    const session = await openSession(world, { partnerOrgId, months });
    return (await ask(world, `/payment-sessions/${session.id}/bills`, {})).selection.chosen;
  };
  /** A clerk rejects the first of three bills, and the audit the second. */
  const makeRejected = async () => {
    const roofs = await makePayableRoofs(world, { stations: 3 });
    await verify(world, [roofs.bills[0]!], 'UNQUALIFIED');
    const submit = await submitAll(world, roofs);
    await world.drain(roofs.partnerOrgId);
    const [lock] = await locksOf(world.store, submit.orderId);
    await decideOrder(world, `/payment-orders/${submit.orderId}`, {
      eventId: `audit-${submit.orderId}`,
      paymentOrderVersionId: submit.versionId,
      result: 'APPROVED',
      unqualifiedBills: [{ orderBillId: lock!.orderBillId, reason: 'wrong roof' }],
    });
    await ask(world, `/payment-orders/${submit.orderId}/void`, { reason: 'begin again' });
    await world.drain(roofs.partnerOrgId);
    await push(roofs, [bill(JANUARY)]);
    return roofs;
  };
  const rejectionsOf = async (roofs: Roofs) =>
    (await billsOf(roofs)).map(({ rejectedBefore: one }) => one && `${one.by}: ${one.reason}`);
  const REJECTIONS = ['CLERK: not as agreed', 'AUDIT: wrong roof', null];

  describe('a month that is sent again', () => {
    const figuresOf = async (month: string) => {
      const today = await get(`/today?month=${month}`);
      return [
        ...describeStates(today).filter((one) => !one.startsWith('NO_BILL')),
        `deducted ${today.deducted}`,
      ];
    };

    it('VER-10 paid bills stay paid in lists, Today and the selection; a correction makes no figure negative', async () => {
      const month = '2026-05';
      const roofs = await makePayableRoofs(world, { months: [month] });
      await payAll(world, roofs);
      const before = await figuresOf(month);
      expect(before).to.deep.equal(['DONE 2 220.00', 'deducted 20.00']);

      await push(roofs, [bill(month)]);
      expect(await statesOf(roofs)).to.deep.equal(Array(2).fill('NOT_VERIFIED PAID 0.00'));
      expect(await figuresOf(month)).to.deep.equal(before);
      expect(
        withAllDetails((await get(`/today?month=${month}`)).inbox)
          .filter((one) => one.month === month)
          .map(({ code }) => code),
      ).to.not.include('VERIFICATIONS_LOST');
      await expectTodayMatchesLists(get, month);
      const session = await openSession(world, roofs);
      const partnerBillIds = [roofs.bills[0]!.partnerBillId];
      const refused = await world.plane.ask('POST', `/payment-sessions/${session.id}/bills`, {
        partnerBillIds,
      });
      expect(refused.body.faults?.[0]).to.include({ reason: 'PAID' });

      await push(roofs, [bill(month, { rent: '30.00' })]);
      expect(await figuresOf(month)).to.deep.equal(['DONE 2 220.00', 'deducted 0.00']);
      expect((await get(`/today?month=${month}`)).received).to.deep.equal({ bills: 2, amount: '60.00' });

      await push(roofs, [bill(month, { rent: '150.00' })]);
      expect(await statesOf(roofs)).to.deep.equal([WAITING, WAITING]);
      expect(await figuresOf(month)).to.deep.equal(['TO_CHECK 2 60.00', 'DONE 0 220.00', 'deducted 20.00']);
    });

    it('VER-11 a bill that a clerk or the audit has rejected says so, and is verified only on its own', async () => {
      const roofs = await makeRejected();
      expect(await statesOf(roofs)).to.deep.equal([WAITING, WAITING, WAITING]);
      expect(await rejectionsOf(roofs)).to.deep.equal(REJECTIONS);

      const { id } = await ask(world, '/bulk-verifications', { partnerOrgId: roofs.partnerOrgId });
      await confirmingBills({ reason: 'month end' }, (sent) =>
        ask(world, `/bulk-verifications/${id}/start`, sent),
      );
      await world.turn('bulk-action', NO_PARTNER);
      await world.drain(roofs.partnerOrgId);
      expect(await statesOf(roofs)).to.deep.equal([WAITING, WAITING, PAYABLE]);
      expect(JSON.stringify(await get(`/bulk-actions/${id}/items`)).match(/REJECTED_BEFORE/g)).to.have.length(
        2,
      );

      await verifyAll(roofs);
      expect(await statesOf(roofs)).to.deep.equal([PAYABLE, PAYABLE, PAYABLE]);
      expect(await rejectionsOf(roofs)).to.deep.equal(REJECTIONS);
    });
  });

  describe('the terms of a partner', () => {
    it('VER-12 VER-13 both are off by default, can be changed, and are audited; a wrong amount is refused', async () => {
      const { partnerOrgId, ...created } = await ask(world, '/partners', { orgCode: 'TERMS', name: 'Terms' });
      expect(created).to.include({ keepsVerdicts: false, autoVerifyUpTo: null });
      const put = (body: object) =>
        world.plane.ask('PUT', `/partners/${partnerOrgId}`, { ...body, reason: 'agreed' });
      const terms = { keepsVerdicts: true, autoVerifyUpTo: '500.50' };
      expect((await put({ ...terms, autoVerifyUpTo: 500.5 })).body).to.include(terms);
      expect(JSON.stringify((await listAudit(world.store)).at(-1))).to.include('"autoVerifyUpTo":"500.50"');
      for (const autoVerifyUpTo of ['-1', '1.001', 'all', true])
        expect((await put({ autoVerifyUpTo })).status, String(autoVerifyUpTo)).to.equal(400);
      expect((await put({ paused: false })).body).to.include(terms);
      expect((await put({ autoVerifyUpTo: null })).body).to.include({ ...terms, autoVerifyUpTo: null });
    });

    it('VER-12 the check of a file announces the end of a verdict only if the file changes the bill', async () => {
      const roofs = await makeStation({ keeps_verdicts: 1 });
      const details = { share_ratio: '0.5', period: 3, is_supplement: 1 };
      await push(roofs, [{ bill_year_month: JANUARY, rent: '120.00', ...details }]);
      await verifyAll(roofs);
      const imports = importsOn(world.plane, world.engine);
      const endsVerdict = async (period: number) => {
        const file = `partnerStationNo,billYearMonth,rent,shareRatio,period,isSupplement
${roofs.mappings[0]!.partnerStationNo},${JANUARY},120,0.50,${period},true`;
        const { id } = await imports.check(`kind=bills&partner=${roofs.partnerOrgId}`, file);
        const [row] = await imports.rowsOf(id);
        expect(row!.outcome).to.equal('CHANGED');
        return JSON.stringify(row!.changes).includes('NOT_VERIFIED');
      };
      expect([await endsVerdict(3), await endsVerdict(4)]).to.deep.equal([false, true]);
    });
  });

  for (const [path, isCombined] of [
    ['separate stages', false],
    ['combined stages', true],
  ] as const)
    describe(`in ${path}`, () => {
      it('VER-12 an unchanged bill keeps its verdict, and a change of any field ends it', async () => {
        const roofs = await makePayableRoofs(world, { partner: { keeps_verdicts: 1, versioned: 1 } });
        await verify(world, [roofs.bills[1]!], 'UNQUALIFIED');
        await push(roofs, [bill(JANUARY, { data_version: 2, row_id: 'another' })], isCombined);
        expect(await statesOf(roofs)).to.deep.equal([PAYABLE, 'UNQUALIFIED UNQUALIFIED 0.00']);
        expect(await selectable(roofs)).to.equal(1);
        await push(roofs, [bill(JANUARY, { data_version: 3, remark: 'new' })], isCombined);
        expect(await statesOf(roofs)).to.deep.equal([WAITING, WAITING]);
      });

      it('VER-13 a bill that equals ours is payable when its push is done, up to the amount and without tolerance', async () => {
        const roofs = await makeStation({ auto_verify_up_to: '120.00', tolerance: '1.00' });
        await writeOurs(roofs, JANUARY);
        await writeOurs(roofs, FEBRUARY, { rent: '120.01' });
        await writeOurs(roofs, MARCH);
        const bills = [
          bill(JANUARY),
          bill(FEBRUARY, { rent: '120.01' }),
          bill(MARCH, { settlement_amount: '180.01' }),
        ];
        await push(roofs, [...bills, bill('2026-04')], isCombined);
        expect(await statesOf(roofs)).to.deep.equal([PAYABLE, WAITING, WAITING, WAITING]);
        expect((await billsOf(roofs)).map((one) => one.verifiedByRule)).to.deep.equal([
          true,
          false,
          false,
          false,
        ]);
        expect(await selectable(roofs)).to.equal(1);
        await push(roofs, [bill(JANUARY, { rent: '119.00' })], isCombined);
        expect((await billsOf(roofs))[0]).to.include({
          partnerQueryStatus: 'NOT_VERIFIED',
          verifiedByRule: false,
        });
      });

      it('VER-15 a corrected advance holds the months with a deduction, and a later advance releases them', async () => {
        const roofs = await makeStation({});
        const none = { pre_rent: '0.00', deduction_amount: '0.00' };
        const advance = (month: string, pre_rent: string) =>
          bill(month, { ...none, rent: '110.00', pre_rent });
        await push(roofs, [advance(JANUARY, '10.00'), bill(FEBRUARY, { pre_rent: '0.00' })], isCombined);
        await verifyAll(roofs);
        expect(await selectable(roofs)).to.equal(2);

        await push(roofs, [advance(JANUARY, '0.00')], isCombined);
        expect(await statesOf(roofs)).to.deep.equal([WAITING, HELD]);
        await verifyAll(roofs);
        expect(await statesOf(roofs)).to.deep.equal([PAYABLE, HELD]);
        expect(await selectable(roofs)).to.equal(1);

        await push(roofs, [advance(MARCH, '10.00')], isCombined);
        expect(await statesOf(roofs)).to.deep.equal([PAYABLE, PAYABLE, WAITING]);
        expect(await selectable(roofs)).to.equal(2);
      });

      it('VER-19 a corrected advance frees no deduction until it is verified, and none once it is rejected', async () => {
        const roofs = await makeStation({});
        const correct = (pre_rent: string) =>
          push(roofs, [bill(JANUARY, { rent: '110.00', deduction_amount: '0.00', pre_rent })], isCombined);
        const february = async () => (await statesOf(roofs))[1];
        const judgeJanuary = async (partnerQueryStatus: string) => {
          const [{ id: partnerBillId, acceptNo }] = await billsOf(roofs);
          const verifications = [{ partnerBillId, acceptNo, partnerQueryStatus, reason: 'looked at' }];
          await confirmingBills({ verifications }, (sent) => ask(world, '/verifications', sent));
          await world.drain(roofs.partnerOrgId);
        };
        await correct('4.00');
        await push(roofs, [bill(FEBRUARY, { pre_rent: '0.00' })], isCombined);
        await verifyAll(roofs);
        for (const _ of [1, 2]) {
          await correct('10.00');
          expect(await february()).to.equal(HELD);
        }
        await assertNoFindings(world.store);
        await judgeJanuary('VERIFIED');
        expect(await february()).to.equal(PAYABLE);
        await correct('10.00');
        expect(await february()).to.equal(PAYABLE);
        await judgeJanuary('UNQUALIFIED');
        expect(await february()).to.equal(HELD);
        await assertNoFindings(world.store);
        await correct('10.00');
        expect(await february()).to.equal(HELD);
        await judgeJanuary('VERIFIED');
        expect(await february()).to.equal(PAYABLE);
      });
    });

  describe('automatic verification', () => {
    const RULE = { auto_verify_up_to: '500.00' };

    it('VER-13 our bill may arrive last, or be corrected until it matches', async () => {
      const roofs = await makeStation(RULE);
      await push(roofs, [bill(JANUARY)]);
      await writeOurs(roofs, JANUARY);
      expect(await statesOf(roofs)).to.deep.equal([PAYABLE]);
      await writeOurs(roofs, JANUARY, { rent: '121.00' });
      expect(await statesOf(roofs)).to.deep.equal([WAITING]);
      await writeOurs(roofs, JANUARY);
      expect(await statesOf(roofs)).to.deep.equal([PAYABLE]);
    });

    it('VER-13 VER-19 a corrected advance counts when the rule verifies it after our bill has arrived', async () => {
      const roofs = await makeStation(RULE);
      await push(roofs, [bill(JANUARY, { pre_rent: '0.00' }), bill(FEBRUARY, { pre_rent: '0.00' })]);
      await verifyAll(roofs);
      await push(roofs, [bill(JANUARY)]);
      expect(await statesOf(roofs)).to.deep.equal([WAITING, HELD]);
      await writeOurs(roofs, JANUARY);
      await world.drain(roofs.partnerOrgId);
      expect(await statesOf(roofs)).to.deep.equal([PAYABLE, PAYABLE]);
    });

    it('VER-14 a bill that was rejected before is left to a person', async () => {
      const roofs = await makePayableRoofs(world, { partner: RULE, verified: false });
      await verify(world, [roofs.bills[0]!], 'UNQUALIFIED');
      await push(roofs, [bill(JANUARY)]);
      expect(await statesOf(roofs)).to.deep.equal([WAITING, PAYABLE]);
    });

    it('VER-14 a month that was paid before is left to a person, also after a reversal and for another partner', async () => {
      const roofs = await makePayableRoofs(world, { partner: RULE, verified: false });
      const { submit, eventIds } = await payAll(world, roofs);
      await ask(world, `/payment-orders/${submit.orderId}/payment-results`, {
        paymentOrderVersionId: submit.versionId,
        results: [
          {
            eventId: 'reversed',
            outcome: 'REVERSED',
            reversedEventId: eventIds[0],
            paidTime: '2026-02-02T08:00:00.000Z',
          },
        ],
      });
      await world.drain(roofs.partnerOrgId);
      await writeOurs(roofs, JANUARY, { rent: '200.00' });
      await push(roofs, [bill(JANUARY, { rent: '200.00' })]);
      expect(await statesOf(roofs)).to.deep.equal([WAITING, WAITING]);

      const { partnerOrgId } = await makeStagedPartner(world.store, RULE);
      const shared = {
        platform_station_id: roofs.mappings[1]!.platformStationId,
        active_from_month: JANUARY,
      };
      const other = { partnerOrgId, mappings: [await makeMapping(world.store, partnerOrgId, shared)] };
      await writeOurs(other, JANUARY);
      await push(other, [bill(JANUARY)]);
      expect(await statesOf(other)).to.deep.equal([WAITING]);
      // The inspection would report the overlap.
      await endMappings(roofs, '2025-12');
    });
  });

  describe('the pre-rent check', () => {
    const makeHeld = () => makePayableRoofs(world, { stations: 1, bill: { pre_rent: '4.00' } });
    const approve = (roofs: PayableRoofs, body: object) =>
      world.plane.ask('POST', `/partner-bills/${roofs.bills[0]!.partnerBillId}/pre-rent-approval`, body);

    for (const payment_flow of ['ENABLED', 'DISABLED'])
      it(`VER-15 the advance of another partner at the station counts, with payment flow ${payment_flow}`, async () => {
        const roofs = await makeHeld();
        await endMappings(roofs, JANUARY);
        const { partnerOrgId } = await makeStagedPartner(world.store, { payment_flow });
        const later = {
          platform_station_id: roofs.mappings[0]!.platformStationId,
          active_from_month: FEBRUARY,
        };
        await push({ partnerOrgId, mappings: [await makeMapping(world.store, partnerOrgId, later)] }, [
          bill(FEBRUARY),
        ]);
        await world.drain(roofs.partnerOrgId);
        expect(await statesOf(roofs)).to.deep.equal([PAYABLE]);
      });

    it('VER-15 if the refresh of a push is cancelled, the inspection finds the outdated check and the scheduler repeats it', async () => {
      const roofs = await makeHeld();
      const { partnerOrgId } = roofs;
      await accept(roofs, [bill(FEBRUARY)]);
      await world.stages.turnsUpTo('income-diff', partnerOrgId);
      await assertNoFindings(world.store);
      const [task] = await listTasks(world.store, { partnerOrgId, status: UNFINISHED });
      await ask(world, `/tasks/${encodeURIComponent(task!.taskCode)}/cancel`, { reason: 'not wanted' });
      expect(String(await assertNoFindings(world.store).catch((error) => error))).to.include(
        'PRE_RENT_NOT_CHECKED',
      );
      await askPreRentChecks().runOnce(world.engine);
      await world.stages.turn('account-full', partnerOrgId);
      await world.drain(partnerOrgId);
      expect(await statesOf(roofs)).to.deep.equal([PAYABLE, WAITING]);
    });

    it('VER-19 a rejected bill whose pre-rent covers its own deduction holds no other month', async () => {
      const options = { stations: 1, months: [JANUARY, FEBRUARY], bill: { pre_rent: '10.00' } };
      const roofs = await makePayableRoofs(world, options);
      await verify(world, [roofs.bills[0]!], 'UNQUALIFIED');
      expect((await statesOf(roofs))[1]).to.equal(PAYABLE);
    });

    it('VER-16 a clerk approves a held bill with a reason, for the excess that was shown', async () => {
      const roofs = await makeHeld();
      const { partnerBillId } = roofs.bills[0]!;
      expect(await get(`/partner-bills/${partnerBillId}/pre-rent-check`)).to.deep.equal({
        partnerBillId,
        result: 'FAIL',
        deductionAmount: '10.00',
        totalDeduction: '10.00',
        totalPreRent: '4.00',
        excess: '6.00',
      });
      expect((await approve(roofs, { excess: '6.00' })).status).to.equal(400);
      expect((await approve(roofs, { excess: '5.00', reason: 'cash' })).body.code).to.equal('CHANGED_SINCE');
      for (const reason of ['advanced in cash', 'a double click'])
        expect((await approve(roofs, { excess: '6.00', reason })).body.result).to.equal('APPROVED');
      await world.drain(roofs.partnerOrgId);
      expect(await statesOf(roofs)).to.deep.equal([PAYABLE]);
      expect((await billsOf(roofs))[0].preRentApproval.reason).to.equal('advanced in cash');
      const entries = (await listAudit(world.store)).filter(({ action }) => action === 'DEDUCTION_APPROVE');
      expect(entries.map(({ reason }) => reason)).to.deep.equal(['advanced in cash']);
      await payAll(world, roofs);
      expect(await statesOf(roofs)).to.deep.equal(['VERIFIED PAID 0.00']);
    });

    it('VER-15 VER-16 a bill that fails the check while an order holds it is reported until it is approved', async () => {
      const roofs = await makePayableRoofs(world, { stations: 1, bill: { pre_rent: '10.00' } });
      await submitAll(world, roofs);
      await world.drain(roofs.partnerOrgId);
      await push(roofs, [bill(FEBRUARY, { pre_rent: '0.00' })]);
      expect(String(await assertNoFindings(world.store).catch((error) => error))).to.include(
        'PRE_RENT_NOT_CHECKED',
      );
      await approve(roofs, { excess: '10.00', reason: 'advanced in cash' });
      await world.drain(roofs.partnerOrgId);
      expect(await statesOf(roofs)).to.deep.equal([PAYABLE, WAITING]);
      await assertNoFindings(world.store);
    });

    it('VER-16 an approval does not cover a larger excess, and a bill that passes takes none', async () => {
      const roofs = await makeHeld();
      await approve(roofs, { excess: '6.00', reason: 'advanced in cash' });
      await world.drain(roofs.partnerOrgId);
      await push(roofs, [bill(FEBRUARY, { pre_rent: '9.99' })]);
      expect(await statesOf(roofs)).to.deep.equal([HELD, WAITING]);
      expect((await billsOf(roofs))[0].preRentApproval).to.equal(null);
      await push(roofs, [bill(FEBRUARY)]);
      await verifyAll(roofs);
      expect((await approve(roofs, { excess: '0.00', reason: 'why not' })).body.code).to.equal(
        'NOTHING_TO_APPROVE',
      );
      expect((await world.plane.ask('GET', '/partner-bills/999999999/pre-rent-check')).status).to.equal(404);
    });
  });

  it('VER-17 a payment flow that is enabled while a new station is being compared reaches its bill', async () => {
    const roofs = await makeStation({ payment_flow: 'DISABLED' });
    const { partnerOrgId } = roofs;
    const { pushId } = await accept(roofs, [bill(JANUARY)]);
    const [compared, mayCommit] = [signal(), signal()];
    const comparison = world.engine.handlers.get('income-diff')!;
    const stopped: StageHandler = {
      stage: 'income-diff',
      async work(...given) {
        const results = await comparison.work(...given);
        compared.give();
        await mayCommit.given;
        return results;
      },
    };
    const pushing = combinedTurn(partnerOrgId, new Map([...world.engine.handlers, ['income-diff', stopped]]));
    await compared.given;
    await confirmingFlow({ paymentFlow: 'ENABLED', reason: 'agreed' }, (sent) =>
      world.plane.ask('PUT', `/partners/${partnerOrgId}`, sent),
    );
    const refreshing = world.stages.turn('account-full', partnerOrgId);
    await untilWaiting(world.store).finally(() => mayCommit.give());
    await Promise.all([pushing, refreshing]);
    await world.drain(partnerOrgId);
    expect(await placesByRow(world.store, pushId)).to.deep.equal(['PAYMENT_DISABLED']);
    expect(await statesOf(roofs)).to.deep.equal([WAITING]);
  });

  it('VER-10 VER-11 VER-15 the migrations restore erased rejections and correct stored statuses', async () => {
    const rejected = await makeRejected();
    const paid = await makePayableRoofs(world, { stations: 1 });
    await payAll(world, paid);
    await push(paid, [bill(JANUARY)]);
    const held = await makePayableRoofs(world, { stations: 1, bill: { pre_rent: '4.00' } });
    await selectable(held);

    // The rows as an earlier release has left them.
    const { store } = world;
    await store.change(sql`UPDATE ${PartnerBills} SET ${PartnerBills.rejectedBy} = NULL`);
    for (const table of [PartnerBills, PlatformBills, Differences, Snapshots])
      for (const [{ partnerOrgId }, status, payable] of [
        [paid, 'NOT_VERIFIED', '0.00'],
        [held, 'PAYABLE', '110.00'],
      ] as const)
        await store.change(sql`UPDATE ${table} SET ${table.paymentStatus} = ${status}, ${table.currentPayable} = ${payable}
          WHERE ${table.partnerOrgId} = ${partnerOrgId}`);
    await store.change(sql`UPDATE ${PartnerAccounts} SET ${PartnerAccounts.totalPayable} = 110
      WHERE ${PartnerAccounts.partnerOrgId} = ${held.partnerOrgId}`);

    for (const Migration of [Migration20261227VerdictTerms, Migration20261227HeldAndPaidStatuses]) {
      const migration = new Migration(store.orm.em.getDriver(), store.orm.config);
      await migration.up();
      for (const statement of migration.getQueries()) await store.change(plain(statement as string));
    }
    expect(await rejectionsOf(rejected)).to.deep.equal(REJECTIONS);
    expect([...(await statesOf(paid)), ...(await statesOf(held))]).to.deep.equal([
      'NOT_VERIFIED PAID 0.00',
      HELD,
    ]);
    await assertNoFindings(store);
  });
});
