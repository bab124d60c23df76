/**
 * Plays random events of one partner with proposals on the real database and stages, and keeps the model's books
 * beside them. Each event concerns several stations. Orders and lists are checked as they are made.
 */

import { expect } from 'chai';
import type { Random } from '../../examples/generator/random.ts';
import { moveCutOffsTo } from '../../src/actions/ledger/jobs/move-cut-offs.ts';
import { keyOfConcern } from '../../src/domain/payments/audit/concern.ts';
import type { StageName } from '../../src/domain/tasks/stage.ts';
import { PartnerAccount, PartnerBill } from '../../src/store/entities/income.ts';
import { BillLock, OrderBill } from '../../src/store/entities/payment.ts';
import { PaymentListLine } from '../../src/store/entities/payment-list.ts';
import { listConcerns } from '../../src/store/payments/audit/concerns.ts';
import { alias, pick, sql } from '../../src/store/statement.ts';
import { decideOrder } from '../support/api/approval.ts';
import { confirmingBills } from '../support/api/confirming.ts';
import { readSurpluses } from '../support/api/overpaid.ts';
import { expectSameJudgements } from '../support/checks/carried-books.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { drain } from '../support/engine/drain.ts';
import { type MadeMapping, makeMapping } from '../support/rows/factory.ts';
import { ask, type Payments } from '../support/worlds/payments.ts';
import { acceptPush } from '../support/worlds/stages.ts';
import {
  type Bill,
  type Books,
  CYCLES,
  type Cycle,
  check,
  cutOffIn,
  earnedBy,
  setVerdict,
  statusOf,
  sum,
} from './proposals-model.ts';

const a = alias(PartnerAccount, 'a');
const b = alias(PartnerBill, 'b');
const l = alias(BillLock, 'l');
const line = alias(PaymentListLine, 'line');
const o = alias(OrderBill, 'o');

/** Submits come first, so that they meet bills whose refresh is still to come. */
const STAGES: readonly StageName[] = [
  'payment-submit',
  'lock-release',
  'session-cleanup',
  'income-diff',
  'account-full',
  'account-shard',
  'bill-snapshot',
];
/** With few round amounts, a rest often equals a sum, or misses it by one fen. */
const RENTS = [10_000, 10_000, 10_000, 5_000, 15_000, 0];
const DEDUCTIONS = [0, 0, 0, 0, 0, 0, 0, 0, 0, 1_000, 5_000, 12_000];
const OPENINGS = [0, 0, 0, 10_000, -5_000];
const PAID_TIME = '2025-12-01T08:00:00Z';
const RETURNED_TIME = '2025-12-02T08:00:00Z';

interface Station extends Books {
  readonly mapping: MadeMapping;
  readonly story: string[];
}

interface Place {
  readonly station: Station;
  readonly month: number;
}

interface Line {
  readonly station: Station;
  readonly bill: Bill;
  readonly orderBillId: string;
  readonly amount: number;
}

interface Order {
  readonly path: string;
  readonly paymentOrderVersionId: string;
  isListed: boolean;
  /** The bills that the order still holds. */
  lines: Line[];
  /** Payments that have not come back. */
  paid: Line[];
}

export class Play {
  /** Names of the statuses and events that have occurred. */
  readonly seen = new Set<string>();
  readonly #world: Payments;
  readonly #random: Random;
  readonly #stations: Station[] = [];
  readonly #orders: Order[] = [];
  /** The bills that were approved, and not excluded since. */
  readonly #approved = new Set<Order['lines'][number]['bill']>();
  #partnerOrgId = '';
  #first = 0;
  #today = 0;
  /** Pushed bills wait for their comparison without a task. */

  constructor(world: Payments, random: Random) {
    this.#world = world;
    this.#random = random;
  }

  /** Each cycle gets stations. Their mappings name it, unless it is the partner's. */
  async open(partnerCycle: Cycle, stationsOfEachCycle: number, firstMonth: number): Promise<void> {
    const paymentCycle = partnerCycle === 'NONE' ? null : partnerCycle;
    const terms = { paymentFlow: 'ENABLED', paymentBasis: 'PROPOSAL', paymentCycle };
    const partner = await ask(this.#world, '/partners', { orgCode: 'PLAY', name: 'Play', ...terms });
    this.#partnerOrgId = partner.partnerOrgId;
    this.#first = firstMonth;
    this.#today = firstMonth - 1;
    for (const named of CYCLES)
      for (let count = 0; count < stationsOfEachCycle; count++) {
        const cycle = named === 'NONE' ? partnerCycle : named;
        const opening = this.#random.pick(OPENINGS);
        const mapping = await makeMapping(this.#world.store, this.#partnerOrgId, {
          payment_cycle: cycle === partnerCycle ? null : cycle,
          opening_balance: yuan(opening),
        });
        this.#stations.push({ cycle, opening, mapping, ours: new Map(), bills: new Map(), story: [] });
      }
  }

  async beginMonth(): Promise<void> {
    await moveCutOffsTo(this.#world.store, this.#partnerOrgId, monthText(++this.#today));
  }

  /** Writes most of our missing bills. A station with the cycle QUARTER_AHEAD gets those of its whole quarter. */
  async sendOurs(): Promise<void> {
    const missing = this.#freePlaces().filter(({ station, month }) => !station.ours.has(month));
    await this.#writeOurs(this.#some(missing, 0.85), []);
  }

  async sendTheirs(): Promise<void> {
    const missing = this.#freePlaces().filter(({ station, month }) => !station.bills.has(month));
    await this.#push(this.#some(missing, 0.8));
  }

  /** Changes or deletes bills of either side. Their comparison and refresh are left to do. */
  async correct(): Promise<void> {
    await this.#correctSome(0.3);
  }

  async #correctSome(share: number): Promise<Place[]> {
    const free = Map.groupBy(this.#freePlaces(), ({ station }) => station);
    const places = this.#some([...free.values()], share).map((all) => this.#random.pick(all));
    if (this.#random.chance(0.5)) {
      await this.#push(places);
      return places;
    }
    const deleted = this.#some(places, 0.2).filter(({ station, month }) => station.ours.has(month));
    const written = places.filter((place) => !deleted.includes(place));
    await this.#writeOurs(written, deleted);
    return places;
  }

  async #writeOurs(written: readonly Place[], deleted: readonly Place[]): Promise<void> {
    if (written.length + deleted.length === 0) return;
    const change = ({ station, month }: Place, rent: number | null) => {
      const bill = station.bills.get(month);
      const isChanged = rent === null || rent !== (station.ours.get(month) ?? 0);
      if (bill !== undefined && isChanged) setVerdict(bill, 'NOT_VERIFIED');
      if (rent === null) station.ours.delete(month);
      else station.ours.set(month, rent);
      this.#note(station, month, `our rent ${rent}`);
      const where = { platformStationId: station.mapping.platformStationId, billYearMonth: monthText(month) };
      return rent === null ? where : { ...where, rent: yuan(rent) };
    };
    await ask(this.#world, '/platform-bills', {
      partnerOrgId: this.#partnerOrgId,
      bills: written.map((place) => change(place, this.#random.pick(RENTS))),
      deletions: deleted.map((place) => change(place, null)),
    });
  }

  async #push(places: readonly Place[]): Promise<void> {
    if (places.length === 0) return;
    const stations = [...Map.groupBy(places, ({ station }) => station)].map(([station, all]) => ({
      mapping: station.mapping,
      bills: all.map(({ month }) => {
        const { rent, proposal, deduction, freeze } = this.#propose(station, month);
        this.#note(station, month, `rent ${rent}, proposal ${proposal}, deduction ${deduction}`);
        return {
          bill_year_month: monthText(month),
          rent: yuan(rent),
          pre_rent: proposal === null ? null : yuan(proposal),
          deduction_amount: yuan(deduction),
          freeze_amount: yuan(freeze),
        };
      }),
    }));
    await acceptPush(this.#world.store, this.#partnerOrgId, stations);
    await this.#world.turn('bill-station', this.#partnerOrgId);
  }

  /** Most proposals are the month's rent, nothing, or all that has not been proposed yet. */
  #propose(station: Station, month: number): Bill {
    const random = this.#random;
    const rent = (random.chance(0.9) ? station.ours.get(month) : undefined) ?? random.pick(RENTS);
    const deduction = random.pick(DEDUCTIONS);
    const earlier = [...station.bills.values()].filter((bill) => bill.month < month);
    const upTo = station.cycle === 'QUARTER_AHEAD' ? cutOffIn(station, month) : month;
    const open =
      station.opening +
      sum(station.ours, ([ourMonth, ourRent]) => (ourMonth <= upTo ? ourRent : 0)) -
      sum(earlier, (bill) => (bill.proposal ?? 0) + bill.deduction) -
      deduction;
    const amount = random.pick([
      0,
      0,
      rent - deduction,
      rent - deduction,
      rent,
      open,
      open,
      open + 1,
      30_000,
      null,
    ]);
    const proposal = amount === null ? null : Math.max(0, amount);
    if (station.bills.has(month)) setVerdict(station.bills.get(month)!, 'NOT_VERIFIED');
    const pushed = {
      rent,
      proposal,
      deduction,
      freeze: random.pick([0, 2_000]),
      verdict: 'NOT_VERIFIED',
    } as const;
    const bill = Object.assign(station.bills.get(month) ?? { month, paid: 0, isInOrder: false }, pushed);
    station.bills.set(month, bill);
    return bill;
  }

  /** Verifies most bills that wait. Rejects a few, also verified ones, and takes some rejections back. */
  async giveVerdicts(): Promise<void> {
    await this.drain();
    const verifications = [];
    for (const { station, bill, partnerBillId, acceptNo } of await this.#readBills()) {
      const share = { NOT_VERIFIED: 0.85, VERIFIED: 0.02, UNQUALIFIED: 0.2 }[bill.verdict];
      if (bill.isInOrder || statusOf(bill, 'PASSED').status === 'PAID' || !this.#random.chance(share))
        continue;
      const isRejected =
        bill.verdict === 'VERIFIED' || (bill.verdict === 'NOT_VERIFIED' && this.#random.chance(0.08));
      setVerdict(bill, isRejected ? 'UNQUALIFIED' : 'VERIFIED');
      this.#note(station, bill.month, bill.verdict);
      verifications.push({ partnerBillId, acceptNo, partnerQueryStatus: bill.verdict, reason: 'Looked at' });
    }
    if (verifications.length > 0)
      await confirmingBills({ verifications }, (sent) => ask(this.#world, '/verifications', sent));
  }

  /** Orders what is payable in most months. Sometimes bills are corrected between the submit and its work. */
  async order(): Promise<void> {
    const months = this.#some(range(this.#first, this.#today + 2), 0.8);
    const payable = this.#stations.flatMap((station) =>
      [...check(station, this.#today)]
        .filter(([bill, result]) => statusOf(bill, result).payable > 0)
        .filter(([bill]) => !bill.isInOrder && months.includes(bill.month))
        .map(([bill]) => nameOf({ station, bill })),
    );
    if (payable.length === 0) return;
    const opened = { partnerOrgId: this.#partnerOrgId, months: months.map(monthText) };
    await this.drain();
    const session = `/payment-sessions/${(await ask(this.#world, '/payment-sessions', opened)).id}`;
    await this.drain();
    await ask(this.#world, `${session}/bills`, {});
    const { paymentOrderId, paymentOrderVersionId } = await ask(this.#world, `${session}/submit`, {});
    const isDisturbed = this.#random.chance(0.4);
    if (isDisturbed) await this.#correctSome(0.5);
    await this.drain();
    const lines = await this.#readLines(paymentOrderVersionId);
    if (!isDisturbed) expect(lines.map(nameOf), 'the bills of the order').to.have.members(payable);
    if (lines.length === 0) return void (await ask(this.#world, `${session}/cancel`));
    for (const { station, bill, amount } of lines) {
      this.#note(station, bill.month, `ordered ${amount}`);
      const { payable: expected } = statusOf(bill, check(station, this.#today).get(bill));
      expect(amount, this.#tell(station)).to.equal(expected);
    }
    for (const { bill } of lines) bill.isInOrder = true;
    const path = `/payment-orders/${paymentOrderId}`;
    this.#orders.push({ path, paymentOrderVersionId, isListed: false, lines, paid: [] });
    this.#expectWithinEarnings(lines, this.#orders);
  }

  /** Audits an order and makes its list, or voids it. Sometimes bills are corrected just before the list. */
  async list(): Promise<void> {
    const [order] = this.#orders.filter(({ isListed, lines }) => !isListed && lines.length > 0);
    if (order === undefined) return;
    if (this.#random.chance(0.1)) return this.#void(order);
    const { path, paymentOrderVersionId } = order;
    const excluded = this.#some(order.lines.slice(1), 0.05);
    await decideOrder(this.#world, path, {
      paymentOrderVersionId,
      eventId: `audit-${paymentOrderVersionId}`,
      result: 'APPROVED',
      unqualifiedBills: excluded.map(({ orderBillId }) => ({ orderBillId, reason: 'Not as agreed' })),
    });
    for (const { bill } of excluded) setVerdict(bill, 'UNQUALIFIED');
    await this.#release(order, excluded, 'excluded by the audit');
    const disapproved = excluded.filter(({ bill }) => this.#approved.delete(bill));
    for (const { bill } of order.lines) this.#approved.add(bill);
    const corrected = this.#random.chance(0.5) ? await this.#correctSome(0.5) : [];
    const passed = order.lines.filter(
      ({ station, bill }) => check(station, this.#today).get(bill) === 'PASSED',
    );
    const { status, text } = await this.#world.plane.ask('POST', `${path}/payment-list`, {
      paymentOrderVersionId,
    });
    expect(status, text).to.be.oneOf([201, 409]);
    const rows = await this.#world.store.many(
      sql`SELECT ${pick(line, 'orderBillId', 'amount')} FROM ${line}
           WHERE ${line.paymentOrderVersionId} = ${paymentOrderVersionId}`,
    );
    const amounts = new Map(rows.map(({ orderBillId, amount }) => [orderBillId, fen(amount)]));
    const [ordered, listed] = [
      order.lines,
      order.lines.filter(({ orderBillId }) => amounts.has(orderBillId)),
    ];
    // AUD-3: a rent that was corrected after the audit can be a new reason, and so can the exclusion of another month.
    const concerns = await listConcerns(
      this.#world.store,
      ordered.map((one) => one.orderBillId),
    );
    const hasLateConcern = ({ station, orderBillId }: (typeof ordered)[number]) => {
      const isAt = (one: { readonly station: unknown }) => one.station === station;
      const reasons = [
        ...(corrected.some(isAt) ? ['UNUSUAL_RENT', 'OUR_BILL_CHANGED', 'OUR_BILLS_LATE'] : []),
        ...(excluded.some(isAt) ? ['MAY_BE_PAID', 'UNUSUAL_RENT'] : []),
        // AUD-6: that month may have been the last approved bill, so our entries are now compared with another one.
        ...(disapproved.some(isAt) ? ['OUR_BILL_CHANGED', 'OUR_BILLS_LATE'] : []),
      ];
      // A list without lines is refused, and stores no concern.
      if (status === 409) return reasons.length > 0;
      return concerns.some(
        (one) => one.isLate === 1 && one.orderBillId === orderBillId && reasons.includes(one.reason),
      );
    };
    const others = this.#orders.filter(({ isListed }) => isListed);
    this.#expectWithinEarnings(listed, [...others, { lines: listed }]);
    for (const one of ordered)
      expect(
        amounts.get(one.orderBillId),
        `the line of ${nameOf(one)}, with the late concerns [${concerns.filter(({ isLate, orderBillId }) => isLate === 1 && orderBillId === one.orderBillId).map(keyOfConcern)}]\n${this.#tell(one.station)}`,
      ).to.equal(passed.includes(one) && !hasLateConcern(one) ? one.amount : undefined);
    if (listed.length === 0) return this.#void(order);
    order.isListed = true;
    await this.#release(
      order,
      ordered.filter((one) => !listed.includes(one)),
      'left off a list',
    );
  }

  async #void(order: Order): Promise<void> {
    await ask(this.#world, `${order.path}/void`);
    await this.#release(order, order.lines, 'voided');
  }

  /** The bank answers most lines of the oldest list that still has some. */
  async pay(): Promise<void> {
    const [order] = this.#orders.filter(({ isListed, lines }) => isListed && lines.length > 0);
    if (order === undefined) return;
    const answered = this.#some(order.lines, order.lines.length > 3 ? 0.9 : 1);
    const results = answered.map((one) => {
      const { station, bill, orderBillId } = one;
      const amount = this.#random.pick([0, Math.ceil(one.amount * 0.35), one.amount, one.amount, one.amount]);
      this.#note(station, bill.month, `paid ${amount}`);
      if (amount < one.amount) this.seen.add(amount === 0 ? 'failed' : 'paid in part');
      const result = { eventId: `result-${orderBillId}`, orderBillId };
      if (amount === 0) return { ...result, outcome: 'FAILED' };
      bill.paid += amount;
      order.paid.push({ ...one, amount });
      return { ...result, outcome: 'PAID', amount: yuan(amount), paidTime: PAID_TIME };
    });
    await this.#report(order, results);
    await this.#release(order, answered, 'answered');
  }

  async returnPayments(): Promise<void> {
    const orders = this.#orders.filter(({ paid }) => paid.length > 0);
    if (orders.length === 0) return;
    const order = this.#random.pick(orders);
    const returned = this.#some(order.paid, 0.3);
    order.paid = order.paid.filter((one) => !returned.includes(one));
    const results = returned.map(({ station, bill, orderBillId, amount }) => {
      bill.paid -= amount;
      this.#note(station, bill.month, `returned ${amount}`);
      this.seen.add('returned');
      return {
        eventId: `return-${orderBillId}`,
        outcome: 'RETURNED',
        orderBillId,
        returnedTime: RETURNED_TIME,
      };
    });
    await this.#report(order, results);
  }

  async #report({ path, paymentOrderVersionId }: Order, results: readonly object[]): Promise<void> {
    if (results.length > 0)
      await ask(this.#world, `${path}/payment-results`, { paymentOrderVersionId, results });
  }

  async #release(order: Order, lines: readonly Line[], why: string): Promise<void> {
    for (const { station, bill } of lines) {
      bill.isInOrder = false;
      this.#note(station, bill.month, `released: ${why}`);
    }
    order.lines = order.lines.filter((one) => !lines.includes(one));
    if (lines.length > 0) await this.#world.turn('lock-release', this.#partnerOrgId);
  }

  /** The stations of the new lines stay within their earnings, even if all these orders are paid in full. */
  #expectWithinEarnings(added: readonly Line[], orders: readonly Pick<Order, 'lines'>[]): void {
    const open = orders.flatMap(({ lines }) => lines);
    for (const { station } of added) {
      const paid = sum(station.bills.values(), (bill) => bill.paid);
      const toPay = sum(open, (one) => (one.station === station ? one.amount : 0));
      expect(paid + toPay, `beyond its earnings\n${this.#tell(station)}`).to.be.at.most(
        earnedBy(station, this.#today),
      );
    }
  }

  /** A submit that has met a bill before its refresh is postponed, so scheduled tasks run too. */
  drain(): Promise<void> {
    return drain(this.#world.engine, {
      stages: STAGES,
      partnerOrgId: this.#partnerOrgId,
      withScheduled: true,
    });
  }

  /** Does all waiting work, and compares each bill with the model. */
  async compare(): Promise<void> {
    await this.drain();
    const rows = await this.#readBills();
    expect(rows.length).to.equal(sum(this.#stations, ({ bills }) => bills.size));
    const results = new Map(this.#stations.flatMap((station) => [...check(station, this.#today)]));
    for (const { station, bill, paymentStatus, currentPayable, paidAmount } of rows) {
      const { status, payable } = statusOf(bill, results.get(bill));
      const found = [paymentStatus, fen(currentPayable), fen(paidAmount)];
      const expected = [status, payable, bill.paid];
      if (String(found) !== String(expected))
        expect(found, `${nameOf({ station, bill })}\n${this.#tell(station)}`).to.deep.equal(expected);
      this.seen.add(status);
    }
    const stationIds = this.#stations.map(({ mapping }) => mapping.platformStationId!);
    await expectSameJudgements(this.#world.store, this.#partnerOrgId, stationIds);
  }

  /** Corrections of paid months leave overpayments. The inspection reports these, and nothing else. */
  async inspect(): Promise<void> {
    const overpaid = this.#stations.flatMap((station) =>
      [...station.bills.values()].flatMap((bill) => {
        const excess = bill.paid - (bill.proposal ?? bill.paid);
        return excess > 0 ? [`${nameOf({ station, bill })} ${yuan(excess)}`] : [];
      }),
    );
    const bills = await this.#readBills();
    const surpluses = await readSurpluses(
      this.#world.store,
      bills.map(({ partnerBillId }) => partnerBillId),
    );
    expect(
      bills
        .filter((one) => surpluses.has(one.partnerBillId))
        .map((one) => `${nameOf(one)} ${surpluses.get(one.partnerBillId)}`),
    ).to.have.members(overpaid);
    await assertNoFindings(this.#world.store, overpaid.length > 0 ? ['OVERPAID'] : []);
  }

  async #readBills() {
    const rows = await this.#world.store.many(
      sql`SELECT ${b.id.as('partnerBillId')}, ${pick(a, 'partnerStationNo')},
                 ${pick(b, 'acceptNo', 'billYearMonth', 'paymentStatus', 'currentPayable', 'paidAmount')}
            FROM ${b} JOIN ${a} ON ${a.id} = ${b.customerAccountId}
           ORDER BY ${a.partnerStationNo}, ${b.billYearMonth}`,
    );
    return rows.map((row) => {
      const station = this.#stations.find(
        ({ mapping }) => mapping.partnerStationNo === row.partnerStationNo,
      )!;
      return { ...row, station, bill: station.bills.get(monthNumber(row.billYearMonth))! };
    });
  }

  async #readLines(versionId: string): Promise<Line[]> {
    const rows = await this.#world.store.many(
      sql`SELECT ${o.id.as('orderBillId')}, ${pick(o, 'platformStationId', 'billYearMonth', 'amount')}
            FROM ${l} JOIN ${o} ON ${o.id} = ${l.orderBillId}
           WHERE ${l.paymentOrderVersionId} = ${versionId} AND ${l.lockStatus} = 'ACTIVE'
           ORDER BY ${o.platformStationId}, ${o.billYearMonth}`,
    );
    return rows.map(({ orderBillId, platformStationId, billYearMonth, amount }) => {
      const station = this.#stations.find(({ mapping }) => mapping.platformStationId === platformStationId)!;
      return {
        station,
        bill: station.bills.get(monthNumber(billYearMonth))!,
        orderBillId,
        amount: fen(amount),
      };
    });
  }

  /** The months for which a bill can be written: up to today or a later cut-off, and in no order. */
  #freePlaces(): Place[] {
    return this.#stations.flatMap((station) =>
      range(this.#first, Math.max(this.#today, cutOffIn(station, this.#today)))
        .filter((month) => station.bills.get(month)?.isInOrder !== true)
        .map((month) => ({ station, month })),
    );
  }

  #some<Item>(items: readonly Item[], share: number): Item[] {
    return items.filter(() => this.#random.chance(share));
  }

  #note(station: Station, month: number, event: string): void {
    station.story.push(`in ${monthText(this.#today)}, for ${monthText(month)}: ${event}`);
  }

  #tell({ cycle, opening, story }: Station): string {
    return [`${cycle}, opening ${opening}, today ${monthText(this.#today)}`, ...story, ''].join('\n');
  }
}

function nameOf({ station, bill }: Pick<Line, 'station' | 'bill'>): string {
  return `${station.mapping.partnerStationNo} ${monthText(bill.month)}`;
}

function range(first: number, last: number): number[] {
  return Array.from({ length: last - first + 1 }, (_, at) => first + at);
}

function monthText(month: number): string {
  return `${Math.floor(month / 12)}-${String((month % 12) + 1).padStart(2, '0')}`;
}

function monthNumber(text: string): number {
  return Number(text.slice(0, 4)) * 12 + Number(text.slice(5)) - 1;
}

function yuan(amountInFen: number): string {
  return (amountInFen / 100).toFixed(2);
}

function fen(text: string): number {
  return Number(text.replace('.', ''));
}
