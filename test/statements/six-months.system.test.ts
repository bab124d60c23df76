/**
 * Six months of two partners and two project companies, chosen by a seed. `statement-model.ts` keeps the test's own
 * books. A month ends when the test opens the next one; `statements.test.ts` has the real midnight.
 */

import { expect } from 'chai';
import * as fc from 'fast-check';
import { recordEarlierPayments } from '../../src/actions/payments/results/earlier-payments.ts';
import { closePastMonths } from '../../src/actions/statements/close-months.ts';
import { addMonths } from '../../src/domain/month.ts';
import { BALANCES, FIGURES, figuresFrom } from '../../src/domain/statements/figures.ts';
import { StatementEntry, StatementPeriod } from '../../src/store/entities/monthly-statement.ts';
import { Migration20261228Statements } from '../../src/store/migrations/20261228-statements.ts';
import { alias, sql } from '../../src/store/statement.ts';
import { advancePeriod } from '../../src/store/statements/period.ts';
import { yuanOf } from '../payments/results/bank-model.ts';
import { confirmingBills, confirmingWarnings } from '../support/api/confirming.ts';
import { ADMIN_TOKEN } from '../support/api/control-plane.ts';
import { type PartnerApi, startPartnerApi } from '../support/api/partner-api.ts';
import { addUser, signedInAs } from '../support/api/users.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { type MadePartner, makeMapping } from '../support/rows/factory.ts';
import { sizeOf } from '../support/run/full-run.ts';
import {
  approvePublished,
  ask,
  listPushedBills,
  openPayments,
  type Payments,
  submitAll,
} from '../support/worlds/payments.ts';
import { acceptPush, makeStagedPartner, bill as pushedBill } from '../support/worlds/stages.ts';
import {
  type Bill,
  Books,
  excessOf,
  lossOf,
  overpaidOf,
  type Posting,
  type Station,
  sumPostings,
  worthOf,
} from './statement-model.ts';
import { compareWithBooking } from './unbooked.ts';

const COMPANIES = ['71', '72'];
const STATIONS_PER_PARTNER = 4;
const SETTLEMENTS = ['REFUNDED', 'OFFSET', 'WRITTEN_OFF'] as const;
const TIME = '2026-07-01T08:00:00.000Z';

for (const seed of Array.from({ length: sizeOf({ short: 1, full: 5 }) }, (_, at) => at + 1))
  describe(`statements of six months, seed ${seed}`, function () {
    this.timeout(180_000);
    let world: Payments;
    let api: PartnerApi;
    let approver: Record<string, string>;
    const partners: MadePartner[] = [];
    const stations: Station[] = [];
    const books = new Books();
    const payments: { bill: Bill; fen: number; path: string; versionId: string; orderBillId: string }[] = [];
    let settlements = 0;
    let numbers: number[];
    const below = (limit: number) => numbers.pop()! % limit;
    const pickFrom = <T>(all: readonly T[]) => all[below(all.length)];

    before(async () => {
      numbers = await fc.sample(fc.noBias(fc.nat()), { seed, numRuns: 2_000 });
      world = await openPayments({ combineStages: true });
      api = await startPartnerApi(world.store);
      approver = signedInAs(ADMIN_TOKEN, await addUser(world.store, 'Wang', ['clerk']));
      for (const projectCompanyId of COMPANIES) {
        await ask(world, '/project-companies', { projectCompanyId, projectCompanyName: projectCompanyId });
        partners.push(await makeStagedPartner(world.store));
      }
      for (const { partnerOrgId } of partners)
        for (let at = 0; at < STATIONS_PER_PARTNER; at++) {
          const projectCompanyId = COMPANIES[at % 2]!;
          const company = { project_company_id: projectCompanyId, project_company_name: projectCompanyId };
          const mapping = await makeMapping(world.store, partnerOrgId, company);
          stations.push({ partnerOrgId, projectCompanyId, mapping });
        }
    });
    after(async () => {
      await api.close();
      await world.close();
    });

    const get = async <Path extends string>(path: Path) => (await world.plane.ask('GET', path)).body;
    const isRowOf = (bill: Bill) => (row: { partnerStationNo: string | null; billYearMonth: string }) =>
      row.partnerStationNo === bill.station.mapping.partnerStationNo && row.billYearMonth === bill.month;
    const storedOf = async (bill: Bill) =>
      (await listPushedBills(world.store, bill.station.partnerOrgId)).find(isRowOf(bill))!;

    async function push(partnerOrgId: string, bills: readonly Bill[]): Promise<void> {
      const pushed = bills.map(({ station, month, rent, deduction, freeze }) => ({
        mapping: station.mapping,
        bills: [
          pushedBill(month, {
            rent: yuanOf(rent),
            deduction_amount: yuanOf(deduction),
            freeze_amount: yuanOf(freeze),
          }),
        ],
      }));
      await acceptPush(world.store, partnerOrgId, pushed);
      await world.stages.turnsUpTo('bill-snapshot', partnerOrgId);
    }

    async function judge(bills: readonly Bill[], partnerQueryStatus: string): Promise<void> {
      const verifications = (await Promise.all(bills.map(storedOf))).map(({ partnerBillId, acceptNo }) => ({
        partnerBillId,
        acceptNo,
        partnerQueryStatus,
        reason: 'Looked at',
      }));
      if (verifications.length > 0)
        await confirmingBills({ verifications }, (sent) => ask(world, '/verifications', sent));
    }

    function count(bill: Bill): void {
      bill.state = 'counted';
      books.post(bill, 'rent', bill.rent);
      books.post(bill, 'deductions', bill.deduction);
    }

    /** One bill was paid before Rooftally, in full. It is never verified. */
    async function receiveBills(partnerOrgId: string, month: string): Promise<void> {
      const bills = stations
        .filter((station) => station.partnerOrgId === partnerOrgId)
        .map((station): Bill => {
          const amounts = { rent: 9_000 + below(9_000), deduction: below(2) * 777, freeze: below(3) * 501 };
          return {
            station,
            month,
            state: 'unverified',
            ...amounts,
            paid: 0,
            writtenOff: 0,
            paidByOrders: 0,
            projectCompanyId: station.projectCompanyId,
          };
        });
      books.bills.push(...bills);
      if (below(2) === 0) {
        const bill = pickFrom(bills)!;
        const { partnerStationNo, platformStationId } = bill.station.mapping;
        bill.paid = worthOf(bill);
        const payment = {
          partnerOrgId,
          partnerStationNo,
          platformStationId: platformStationId!,
          billYearMonth: month,
        };
        await world.store.transaction('test', (tx) =>
          recordEarlierPayments(
            tx,
            [{ ...payment, amount: yuanOf(bill.paid), paidTime: null, remark: null }],
            {
              importId: '1',
              actor: 'Lin',
            },
          ),
        );
        count(bill);
        books.post(bill, 'earlierPayments', bill.paid);
      }
      await push(partnerOrgId, bills);
    }

    async function verifyMost(own: readonly Bill[]): Promise<void> {
      const open = own.filter(({ state }) => state !== 'counted');
      const groups = Map.groupBy(open, () => below(6));
      const rejected = (groups.get(0) ?? []).filter(({ state }) => state === 'unverified');
      const verified = [...groups].flatMap(([choice, bills]) => (choice > 1 ? bills : []));
      await judge(rejected, 'UNQUALIFIED');
      await judge(verified, 'VERIFIED');
      for (const bill of rejected) bill.state = 'rejected';
      verified.forEach(count);
    }

    /** A bill that is paid in full counts without a new verification. */
    async function correct(bill: Bill | undefined, change: number): Promise<void> {
      if (bill === undefined) return;
      const loss = lossOf(bill);
      bill.rent += change;
      books.post(bill, 'corrections', change);
      books.post(bill, 'writtenOff', lossOf(bill) - loss);
      await push(bill.station.partnerOrgId, [bill]);
      if (bill.paid < worthOf(bill)) await judge([bill], 'VERIFIED');
    }

    async function settle(bill: Bill, own: readonly Bill[]): Promise<void> {
      const kind = SETTLEMENTS[settlements % SETTLEMENTS.length]!;
      const fen = 1 + below(overpaidOf(bill));
      const target = own.find(
        (one) => one.station === bill.station && one.state === 'counted' && worthOf(one) - one.paid >= fen,
      );
      if (kind === 'OFFSET' && target === undefined) return;
      settlements++;
      await judge([bill], 'VERIFIED');
      const { id } = await ask(world, '/overpayment-settlements', {
        partnerBillId: (await storedOf(bill)).partnerBillId,
        kind,
        amount: yuanOf(fen),
        reason: 'Agreed',
        ...(kind === 'OFFSET' ? { offsetMonth: target!.month } : {}),
      });
      const headers = { ...approver, 'content-type': 'application/json' };
      const approval = await confirmingWarnings({}, (sent) =>
        world.plane.ask('POST', `/overpayment-settlements/${id}/approve`, sent, { headers }),
      );
      expect(approval.status, approval.text).to.equal(200);
      if (kind === 'WRITTEN_OFF') bill.writtenOff += fen;
      else bill.paid -= fen;
      if (kind !== 'OFFSET') return books.post(bill, kind === 'REFUNDED' ? 'refunded' : 'writtenOff', fen);
      target!.paid += fen;
      books.post(bill, 'offsets', -fen);
      books.post(target!, 'offsets', fen);
    }

    async function pay(partnerOrgId: string, own: readonly Bill[]): Promise<void> {
      const payable = own.filter((bill) => bill.state === 'counted' && bill.paid < worthOf(bill));
      if (payable.length === 0) return;
      const months = [...new Set(payable.map(({ month }) => month))];
      const { orderId, versionId } = await submitAll(world, { partnerOrgId, months });
      await world.drain(partnerOrgId);
      await approvePublished(world, { orderId, versionId });
      const { items } = await get(`/payment-orders/${orderId}/bills`);
      const path = `/payment-orders/${orderId}/payment-results`;
      const results = payable.map((bill) => {
        const { orderBillId } = items.find(isRowOf(bill))!;
        const result = { eventId: `result-${orderBillId}`, orderBillId };
        if (below(6) === 0) return { ...result, outcome: 'FAILED' };
        const fen = worthOf(bill) - bill.paid;
        bill.paid += fen;
        bill.paidByOrders += fen;
        books.post(bill, 'paid', fen);
        payments.push({ bill, fen, path, versionId, orderBillId });
        return { ...result, outcome: 'PAID', amount: yuanOf(fen), paidTime: TIME };
      });
      await ask(world, path, { paymentOrderVersionId: versionId, results });
    }

    async function moveAndReturn(): Promise<void> {
      const { bill, fen, path, versionId, orderBillId } = payments.splice(below(payments.length), 1)[0]!;
      await move(bill.station);
      const result = { eventId: `back-${orderBillId}`, outcome: 'RETURNED', orderBillId, returnedTime: TIME };
      await ask(world, path, { paymentOrderVersionId: versionId, results: [result] });
      const loss = lossOf(bill);
      bill.paid -= fen;
      bill.writtenOff = Math.min(bill.writtenOff, excessOf(bill));
      books.post(bill, 'returned', fen);
      books.post(bill, 'writtenOff', lossOf(bill) - loss);
      bill.paidByOrders -= fen;
      books.moveIfUnpaid(bill);
      if (
        (await get(`/partner-bills/${(await storedOf(bill)).partnerBillId}`)).partnerQueryStatus !==
        'VERIFIED'
      )
        await judge([bill], 'VERIFIED');
    }

    async function move(station: Station): Promise<void> {
      const projectCompanyId = COMPANIES.find((id) => id !== station.projectCompanyId)!;
      const { partnerOrgId, mapping } = station;
      await ask(world, `/own-stations/${mapping.platformStationId}/history`, {
        subject: 'COMPANY',
        action: 'CORRECT',
        partnerOrgId,
        projectCompanyId,
        reason: 'Sold',
      });
      books.move(station, projectCompanyId);
    }

    async function workOneMonth(billMonth: string): Promise<void> {
      for (const { partnerOrgId } of partners) {
        await receiveBills(partnerOrgId, billMonth);
        const own = books.bills.filter(({ station }) => station.partnerOrgId === partnerOrgId);
        await verifyMost(own);
        const counted = own.filter(({ state }) => state === 'counted');
        await correct(
          pickFrom(counted.filter(({ paid, rent }) => paid > 0 && rent > 5_000)),
          -1 - below(3_000),
        );
        await correct(pickFrom(counted), 1 + below(3_000));
        await world.drain(partnerOrgId);
        for (const bill of own.filter((one) => overpaidOf(one) > 0).slice(-2)) await settle(bill, own);
        await world.drain(partnerOrgId);
        await pay(partnerOrgId, own);
        await world.drain(partnerOrgId);
      }
      await move(pickFrom(stations)!);
      await moveAndReturn();
      for (const { partnerOrgId } of partners) await world.drain(partnerOrgId);
    }

    async function expectStatements(month: string, postings: readonly Posting[]): Promise<void> {
      for (const [by, key] of [
        ['PARTNER', 'partnerOrgId'],
        ['PROJECT_COMPANY', 'projectCompanyId'],
      ] as const) {
        const { items, isFinal } = await get(`/statements?month=${month}&by=${by}`);
        expect([isFinal, items.length]).to.deep.equal([true, 2]);
        for (const statement of items) {
          const own = postings.filter((posting) => posting[key] === statement[key]);
          const query = `month=${month}&${key}=${statement[key]}`;
          const expected = sumPostings(own);
          expect(statement, query).to.include(expected);
          const { items: lines } = await get(`/statement-lines?${query}`);
          expect(Object.fromEntries(lines.map((line) => [line.figure, line.amount]))).to.deep.equal(expected);
        }
      }
      const { items: rows } = await get(`/statement-bills?month=${month}&limit=200`);
      for (const bill of books.bills)
        for (const company of COMPANIES) {
          const row = rows.find((one) => isRowOf(bill)(one) && one.projectCompanyId === company);
          const own = postings.filter((one) => one.bill === bill && one.projectCompanyId === company);
          expect(figuresFrom((name) => row?.[name] ?? '0.00')).to.deep.equal(sumPostings(own));
        }
      for (const figure of FIGURES)
        expect((await get(`/statement-bills?month=${month}&limit=200&figure=${figure}`)).items).to.deep.equal(
          rows.filter((row) => row[figure] !== '0.00'),
        );
      for (const partner of partners)
        expect((await api.as(partner).get(`/api/v1/statement?month=${month}`)).body).to.deep.equal({
          month,
          isFinal: true,
          ...sumPostings(postings.filter(({ partnerOrgId }) => partnerOrgId === partner.partnerOrgId)),
        });
    }

    /** The bytes of a month's answers and files. */
    async function download(month: string): Promise<string[]> {
      const paths = [
        `/statements?month=${month}`,
        `/statements?month=${month}&by=PROJECT_COMPANY&format=csv`,
        `/statement-lines?month=${month}&projectCompanyId=${COMPANIES[0]}&format=xlsx`,
        `/statement-bills?month=${month}&format=csv`,
      ];
      const files: string[] = [];
      for (const path of paths) {
        const { status, text } = await world.plane.ask('GET', path);
        expect(status, path).to.equal(200);
        files.push(text);
      }
      return files;
    }

    it('STM-1 STM-2 STM-3 STM-4 STM-5 STM-7 each statement equals the own sums, and earlier ones stay byte for byte', async () => {
      const closed = new Map<string, string[]>();
      for (let at = 0; at < 6; at++) {
        await workOneMonth(addMonths('2026-01', at));
        const { currentMonth: month } = await closePastMonths(world.store);
        await advancePeriod(world.store, 'openMonth', addMonths(month, 1));
        // In turn, the scheduler carries the balances in small steps, or the first reader does it.
        if (at % 2 === 0) await closePastMonths(world.store, 3);
        await expectStatements(month, books.endMonth());
        closed.set(month, await download(month));
      }
      for (const [month, files] of closed) expect(await download(month), month).to.deep.equal(files);
      expect(books.unusedFigures).to.deep.equal([]);
      await assertNoFindings(world.store, ['OVERPAID']);
    });

    it('STM-6 the migration, also when it is run twice, gives these bills the balances that they have now', async () => {
      const figuresOf = async (names: readonly string[]) =>
        (await get('/statement-lines')).items.flatMap(({ figure, amount }) =>
          names.includes(figure) ? amount : [],
        );
      const balances = await figuresOf(['opening', ...BALANCES]);
      for (const table of [alias(StatementEntry), alias(StatementPeriod)])
        await world.store.change(sql`DELETE FROM ${table}`);
      const { orm } = world.store;
      for (let run = 0; run < 2; run++)
        await new Migration20261228Statements(orm.em.getDriver(), orm.config).up();
      expect((await compareWithBooking(world.store)).missing).to.deep.equal([]);
      expect(await figuresOf(['opening', ...BALANCES])).to.deep.equal(balances);
    });
  });
