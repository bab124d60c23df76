/**
 * The errands of clerks, partners and the bank in `bank.property.test.ts`. Each uses the operators' API, and tells the
 * model what has happened. An errand that the product refuses changes nothing. Lin submits, and Wang audits.
 */

import { expect } from 'chai';
import { confirmingConcerns } from '../../support/api/approval.ts';
import { confirming } from '../../support/api/confirming.ts';
import { ADMIN_TOKEN, type Answer } from '../../support/api/control-plane.ts';
import { importsOn } from '../../support/api/imports.ts';
import { listOverpaidBills } from '../../support/api/overpaid.ts';
import { endsOf, showResultFile } from '../../support/api/result-files.ts';
import {
  backdateOrder,
  FEBRUARY,
  JANUARY,
  makePayableRoofs,
  type PayableRoofs,
  type Payments,
} from '../../support/worlds/payments.ts';
import { acceptPush, bill } from '../../support/worlds/stages.ts';
import {
  Bank,
  type Fate,
  fenOf,
  type List,
  type Month,
  type Movement,
  nameOf,
  yuanOf,
} from './bank-model.ts';

export type Person = 'Lin' | 'Wang';
export type Browsers = Readonly<Record<Person, Record<string, string>>>;
export type Channel = 'API' | 'file';

export interface Order {
  readonly id: string;
  readonly roofs: PayableRoofs;
}

const RENT = 12_000;
const NO_DEDUCTION = { deduction_amount: '0.00' };
const REASON = 'Asked the bank';
const FILE_WORDS = { PAID: '成功', FAILED: '失败', RETURNED: '退票' };
let lastEvent = 0;

const confirmingSeen = confirming('LARGE_EXCESS', 'WARNINGS_NOT_ACCEPTED', 'BILL_NOT_SEEN', 'NEW_WARNINGS');

export class Office {
  readonly bank: Bank;
  readonly orders: Order[] = [];
  readonly partners: readonly PayableRoofs[];
  /** Everything that has happened, for the message of a failure. */
  readonly story: { readonly kind: string; readonly detail: string }[] = [];
  readonly #world: Payments;
  readonly #browsers: Browsers;

  /** One partner has three households, and another one bills the first of them too. */
  static async open(world: Payments, browsers: Browsers): Promise<Office> {
    const options = { months: [JANUARY, FEBRUARY], bill: { ...NO_DEDUCTION, rent: yuanOf(RENT) } };
    const first = await makePayableRoofs(world, { ...options, stations: 3 });
    const platformStationIds = [first.bills[0]!.platformStationId];
    const second = await makePayableRoofs(world, { ...options, platformStationIds });
    return new Office(world, browsers, [first, second]);
  }

  constructor(world: Payments, browsers: Browsers, partners: readonly PayableRoofs[]) {
    this.#world = world;
    this.#browsers = browsers;
    this.partners = partners;
    this.bank = new Bank(
      partners.flatMap(({ partnerOrgId, bills }) =>
        bills.map((one) => ({ ...one, partnerOrgId, worth: RENT, settled: 0, writtenOff: 0 })),
      ),
    );
  }

  note(kind: string, detail = ''): void {
    this.story.push({ kind, detail });
  }

  /** Runs the tasks that earlier errands have left, such as the release of bills. */
  async work(): Promise<void> {
    for (const { partnerOrgId } of this.partners) await this.#world.drain(partnerOrgId);
  }

  async get<Path extends string>(path: Path) {
    const { status, text, body } = await this.#world.plane.ask('GET', path);
    expect(status, text).to.equal(200);
    return body;
  }

  /** @param body a string is a CSV file. @returns null if the request is refused because of the state of things */
  async #post(who: Person | 'program', path: string, body: object | string): Promise<Answer['body'] | null> {
    const headers = {
      ...(who === 'program' ? { authorization: `Bearer ${ADMIN_TOKEN}` } : this.#browsers[who]),
      'content-type': typeof body === 'string' ? 'text/csv' : 'application/json',
    };
    const send = (sent: object | string) => this.#world.plane.ask('POST', path, sent, { headers });
    const answer: Answer = await (typeof body === 'string'
      ? send(body)
      : confirmingConcerns(body, (sent) => confirmingSeen(sent, send)));
    if (answer.status < 300) return answer.body;
    expect(answer.status, `${path}: ${answer.text}`).to.be.oneOf([403, 409, 422]);
    this.note('refusal', `${path} ${answer.body.code}`);
    return null;
  }

  monthOf(row: { partnerStationNo: string | null; billYearMonth: string | null }): Month {
    return this.bank.months.find(
      (one) => one.partnerStationNo === row.partnerStationNo && one.billYearMonth === row.billYearMonth,
    )!;
  }

  /** Null if no version is published. */
  async #versionOf({ id }: Order): Promise<string | null> {
    const { versions, currentPublishVersion } = await this.get(`/payment-orders/${id}`);
    const published = versions.find((one) => one.targetDataVersion === currentPublishVersion);
    return published?.paymentOrderVersionId ?? null;
  }

  // Orders and lists

  /** Submits the payable bills that `takes` accepts, as a new order or as a revision. */
  async submit(roofs: PayableRoofs, takes: () => boolean, revised?: Order): Promise<Order | null> {
    const { partnerOrgId, months } = roofs;
    const revision = revised === undefined ? {} : { mode: 'REVISE', paymentOrderId: revised.id };
    const session = await this.#post('Lin', '/payment-sessions', { partnerOrgId, months, ...revision });
    if (session === null) return null;
    await this.#world.turn('bill-snapshot', partnerOrgId);
    const path = `/payment-sessions/${session.id}` as const;
    const { items } = await this.get(`${path}/candidates`);
    const partnerBillIds = items
      .filter((one) => one.state === 'TO_PAY' && takes())
      .map((one) => one.partnerBillId);
    if (partnerBillIds.length > 0) await this.#post('Lin', `${path}/bills`, { partnerBillIds });
    const submitted = partnerBillIds.length > 0 ? await this.#post('Lin', `${path}/submit`, {}) : null;
    const order = revised ?? { id: submitted?.paymentOrderId, roofs };
    if (submitted !== null) await this.#world.drain(partnerOrgId);
    if (submitted === null || (await this.#versionOf(order)) !== submitted.paymentOrderVersionId) {
      await this.#post('Lin', `${path}/cancel`, { reason: 'Nothing to pay' });
      return null;
    }
    await backdateOrder(this.#world.store, order.id);
    if (revised === undefined) this.orders.push(order);
    this.note(revised === undefined ? 'order' : 'revision', `${order.id}: bills ${partnerBillIds}`);
    return order;
  }

  /** Approves the order if that is still to be done, makes its list, and takes the file to the bank. */
  async send(order: Order, excludes: () => boolean): Promise<List | null> {
    const path = `/payment-orders/${order.id}` as const;
    const versionId = (await this.#versionOf(order))!;
    if (this.bank.lists.some((list) => list.versionId === versionId)) return null;
    const excluded = (await this.get(`${path}/bills`)).items.filter(excludes);
    const audit = await this.#post('Wang', `${path}/audit-results`, {
      eventId: `audit-${++lastEvent}`,
      paymentOrderVersionId: versionId,
      result: 'APPROVED',
      unqualifiedBills: excluded.map(({ orderBillId }) => ({ orderBillId, reason: 'No contract' })),
    });
    if (audit !== null && excluded.length > 0) this.note('exclusion', order.id);
    const request = { paymentOrderVersionId: versionId, language: 'en' };
    if ((await this.#post('Lin', `${path}/payment-list`, request)) === null) return null;

    const list = { orderId: order.id, versionId, isWithdrawn: false, isExecuted: false };
    this.bank.lists.push(list);
    const { text } = await this.#world.plane.ask('GET', `${path}/payment-list?format=csv`);
    const rows = text.split('\r\n').map((row) => row.split(','));
    for (const [reference, , , partnerStationNo, , billYearMonth, amount] of rows.slice(1)) {
      if (!billYearMonth) continue;
      const month = this.monthOf({ partnerStationNo: partnerStationNo!, billYearMonth });
      this.note('line', `${reference} of order ${order.id}: ${nameOf(month)} ${amount}`);
      this.bank.takeLine(list, month, reference!, fenOf(amount!));
    }
    return list;
  }

  /** The statement is wrong if the bank has executed the list. Otherwise the bank drops the list. */
  async withdraw(list: List): Promise<void> {
    const statement = { paymentOrderVersionId: list.versionId, reason: REASON };
    const path = `/payment-orders/${list.orderId}/payment-list/withdrawals`;
    if ((await this.#post('Wang', path, statement)) === null) return;
    list.isWithdrawn = true;
    this.note(list.isExecuted ? 'wrong withdrawal' : 'withdrawal', list.orderId);
  }

  async void({ id }: Order): Promise<void> {
    if ((await this.#post('Lin', `/payment-orders/${id}/void`, { reason: REASON })) !== null)
      this.note('void', id);
  }

  async release(order: Order): Promise<void> {
    const paymentOrderVersionId = await this.#versionOf(order);
    const release = { paymentOrderVersionId, lockReleaseReason: 'COMPENSATION_RELEASE', note: REASON };
    if ((await this.#post('Lin', '/lock-releases', release)) !== null) this.note('release', order.id);
  }

  // The bank

  execute(list: List, fateOfLine: () => Fate): void {
    this.bank.execute(list, () => {
      const fate = fateOfLine();
      this.note(fate, list.orderId);
      return fate;
    });
  }

  /**
   * Sends results of one list once, whatever the answer is.
   * @param isBrief a file has days without a time, and a whole return in the API has no amount
   */
  async report(movements: readonly Movement[], channel: Channel, isBrief: boolean): Promise<void> {
    const { orderId, versionId } = movements[0]!.line.list;
    for (const one of movements) {
      const before = this.bank.movements.slice(0, this.bank.movements.indexOf(one));
      if (one.isReported) this.note('repeat');
      else if (before.some(({ line, isReported }) => line === one.line && !isReported))
        this.note('overtaking');
      if (one.line.list.isWithdrawn) this.note('result after a withdrawal');
      this.note(`${one.outcome} by ${channel}`, `${one.eventId} ${one.amount}${isBrief ? ', brief' : ''}`);
      one.isReported = true;
      one.line.isAnswered = true;
    }
    const path = `/payment-orders/${orderId}/payment-results`;
    if (channel === 'API') {
      const results = movements.map((one) => resultOf(one, isBrief));
      await this.#post('program', path, { paymentOrderVersionId: versionId, results });
      return;
    }
    const rows = movements.map(({ line, amount, outcome, day }) =>
      [line.reference, yuanOf(amount), FILE_WORDS[outcome], isBrief ? day : `${day} 16:00:00`].join(','),
    );
    const file = ['付款参考号,金额,付款结果,付款时间', ...rows].join('\n');
    const uploaded = await this.#post('Lin', `/imports?kind=results&order=${orderId}`, file);
    if (uploaded === null) return;
    const imports = importsOn(this.#world.plane, this.#world.engine);
    const finish = () => imports.drain({ status: 202, body: uploaded } as Answer);
    await finish();
    if ((await this.#post('Lin', `/imports/${uploaded.id}/start`, {})) === null) return;
    await finish();
    this.note('receipts', endsOf(await showResultFile(this.#world, uploaded.id)).join());
  }

  // Results that wait, and mistakes

  async listWaiting() {
    const pages = this.partners.map(({ partnerOrgId }) =>
      this.get(`/unmatched-results?status=OPEN&limit=200&partnerOrgId=${partnerOrgId}`),
    );
    return (await Promise.all(pages)).flatMap(({ items }) => items);
  }

  async decide(ids: readonly string[], decision: 'BOOK' | 'DISMISS'): Promise<void> {
    if (ids.length === 0) return;
    const answer = await this.#post('Lin', '/unmatched-results/decisions', { ids, decision, reason: REASON });
    const refused = answer.refused.map(({ id, code }: Record<string, string>) => `${id} ${code}`);
    if (answer.decided > 0)
      this.note(decision === 'BOOK' ? 'booking' : 'dismissal', `${ids}; not ${refused}`);
  }

  /** A clerk enters a payment that the bank never made, and then reverses or dismisses it. */
  async enterMistake(line: Bank['lines'][number]): Promise<void> {
    // A waiting return would be booked with the payment, which shows that the bank has made it after all.
    const waiting = (await this.listWaiting()).filter(
      ({ paymentOrderId }) => paymentOrderId === line.list.orderId,
    );
    if (waiting.some(({ outcome }) => outcome === 'RETURNED')) return;
    const eventId = `mistake-${++lastEvent}`;
    const paidTime = new Date(Date.UTC(2026, 2, 1, 1, 0, lastEvent)).toISOString();
    const post = (result: object) =>
      this.#post('Lin', `/payment-orders/${line.list.orderId}/payment-results`, {
        paymentOrderVersionId: line.list.versionId,
        results: [{ paidTime, ...result }],
      });
    const { reference, amount } = line;
    this.note('mistake', reference);
    if ((await post({ eventId, outcome: 'PAID', reference, amount: yuanOf(amount) })) === null) {
      const kept = (await this.listWaiting()).filter((one) => one.eventId === eventId);
      return this.decide(idsOf(kept), 'DISMISS');
    }
    line.isAnswered = true;
    const reversal = { eventId: `${eventId}-back`, reversedEventId: eventId, reason: 'Wrong row' };
    expect(await post({ ...reversal, outcome: 'REVERSED' })).not.to.equal(null);
    this.note('reversal', reference);
  }

  // Corrections and overpayments

  /** The partner sends another rent. A bill that an order holds keeps the old one. */
  async correct(month: Month, rent: number): Promise<void> {
    const { partnerOrgId, partnerStationNo, billYearMonth } = month;
    const { mappings } = this.partners.find((one) => one.partnerOrgId === partnerOrgId)!;
    const mapping = mappings.find((one) => one.partnerStationNo === partnerStationNo)!;
    const bills = [bill(billYearMonth, { ...NO_DEDUCTION, rent: yuanOf(rent) })];
    await acceptPush(this.#world.store, partnerOrgId, [{ mapping, bills }]);
    await this.#world.stages.turnsUpTo('bill-snapshot', partnerOrgId);
    const stored = fenOf((await this.listBills()).find((one) => this.monthOf(one) === month)!.rent!);
    expect(stored).to.be.oneOf([month.worth, rent]);
    if (stored === month.worth) return;
    this.note(rent > month.worth ? 'correction upwards' : 'correction downwards', `${nameOf(month)} ${rent}`);
    month.worth = rent;
    await this.verifyAll();
  }

  async listBills() {
    const pages = this.partners.map(({ partnerOrgId }) =>
      this.get(`/partner-bills?partnerOrgId=${partnerOrgId}`),
    );
    return (await Promise.all(pages)).flatMap(({ items }) => items);
  }

  async verifyAll(): Promise<void> {
    const open = (await this.listBills()).filter((one) => one.partnerQueryStatus !== 'VERIFIED');
    if (open.length === 0) return;
    const verifications = open.map(({ id, acceptNo }) => ({
      partnerBillId: id,
      acceptNo,
      partnerQueryStatus: 'VERIFIED',
      reason: 'Agreed with the partner',
    }));
    await this.#post('Lin', '/verifications', { verifications });
    await this.work();
  }

  async listOverpayments() {
    const pages = this.partners.map(({ partnerOrgId }) =>
      listOverpaidBills((path) => this.get(path), partnerOrgId),
    );
    return (await Promise.all(pages)).flat();
  }

  async settle(month: Month, kind: 'REFUNDED' | 'OFFSET' | 'WRITTEN_OFF', fen: number): Promise<void> {
    const other = this.bank.otherMonthOf(month);
    const request = await this.#post('Lin', '/overpayment-settlements', {
      partnerBillId: month.partnerBillId,
      kind,
      amount: yuanOf(fen),
      reason: 'Agreed with the household',
      ...(kind === 'OFFSET' ? { offsetMonth: other.billYearMonth } : {}),
    });
    if (request === null) return;
    expect(await this.#post('Wang', `/overpayment-settlements/${request.id}/approve`, {})).not.to.equal(null);
    this.note(kind, `${nameOf(month)} ${fen}`);
    if (kind === 'WRITTEN_OFF') month.writtenOff += fen;
    else month.settled -= fen;
    if (kind === 'OFFSET') other.settled += fen;
  }
}

export const idsOf = (rows: readonly { readonly id: string }[]): string[] => rows.map(({ id }) => id);

function resultOf({ eventId, line, outcome, amount, day }: Movement, isBrief: boolean): object {
  const result = { eventId, outcome, reference: line.reference };
  const time = `${day}T16:00:00+08:00`;
  if (outcome === 'FAILED') return { ...result, failedTime: time };
  if (outcome === 'PAID') return { ...result, amount: yuanOf(amount), paidTime: time };
  return {
    ...result,
    returnedTime: time,
    ...(isBrief && amount === line.amount ? {} : { amount: yuanOf(amount) }),
  };
}
