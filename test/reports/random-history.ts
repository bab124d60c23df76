/**
 * Plays a random history of one roof through the API. Months are those of 2025, and cut-offs those of November.
 * A step that finds nothing to act on, or that the product refuses, is passed over.
 */

import { expect } from 'chai';
import * as fc from 'fast-check';
import { writeJournal } from '../../src/actions/bank/write-journal.ts';
import type { Home, Office } from '../owed/decisions-set-up.ts';
import { confirmingBills, confirmingWarnings } from '../support/api/confirming.ts';
import type { Answer } from '../support/api/control-plane.ts';
import { monthOf, paid } from '../support/worlds/household.ts';
import { approvePublished, ask, type OpenSubmit } from '../support/worlds/payments.ts';
import { acceptPush } from '../support/worlds/stages.ts';
import { type PlayedBatch, PlayedBatches } from './played-batches.ts';

export const VILLAGE = '东庄村';

const MONTHS = [7, 8, 9, 10];
const CYCLES = [
  null,
  'LAST_MONTH',
  'LAST_QUARTER',
  'QUARTER_AHEAD',
  'YEAR_AHEAD_07',
  'LAST_YEAR_09',
  'THIS_YEAR_12',
] as const;
const KINDS = [
  ...[
    'ourBill',
    'ourBill',
    'push',
    'push',
    'verdict',
    'verdict',
    'order',
    'order',
    'pay',
    'pay',
    'pay',
    'fail',
  ],
  ...['return', 'return', 'earlierPayment', 'sale', 'move', 'move', 'move', 'cancelledMove', 'secondPartner'],
  ...['waiver', 'waiver', 'decision', 'decision', 'approval', 'settlement'],
] as const;
const KINDS_WITH_BATCHES = [
  ...['batches', 'batches', 'batches', 'withdrawal', 'withdrawal', 'withdrawal'],
  ...['pay', 'fail', 'return', 'move', 'waiver', 'undo'],
] as const;
export type StepKind = (typeof KINDS | typeof KINDS_WITH_BATCHES)[number];

/** `choice` picks among whatever the step offers then. */
const anyStepOf = (kinds: readonly StepKind[]) =>
  fc.record({
    kind: fc.constantFrom(...kinds),
    month: fc.constantFrom(...MONTHS),
    choice: fc.nat(59),
  });

export const anyHistory = fc.record({
  paymentBasis: fc.constantFrom('RENT', 'PROPOSAL'),
  paymentCycle: fc.constantFrom(...CYCLES),
  opening: fc.constantFrom(0, 0, 150, -50),
  /** The choice of each month's first bill. */
  bills: fc.array(fc.nat(59), { minLength: MONTHS.length, maxLength: MONTHS.length }),
  steps: fc.array(anyStepOf(KINDS), { maxLength: 16, size: 'max' }),
});
export type History = typeof anyHistory extends fc.Arbitrary<infer Value> ? Value : never;

/** July to September have a bill. A move gives an order a second batch. */
export const anyHistoryWithBatches = fc
  .array(anyStepOf(KINDS_WITH_BATCHES), { minLength: 4, maxLength: 8, size: 'max' })
  .map(
    (steps): History => ({
      ...{ paymentBasis: 'RENT', paymentCycle: null, opening: 0, bills: [2, 2, 2, 0] },
      steps: [{ kind: 'move', month: 8, choice: 0 }, ...steps],
    }),
  );

type Step = History['steps'][number];

interface PaidBill {
  readonly order: OpenSubmit;
  readonly orderBillId: string;
  readonly amount: string;
}

const pick = <One>(all: readonly One[], choice: number): One | undefined => all[choice % all.length];
const yuan = (value: number | undefined) => value?.toFixed(2) ?? null;

function isAccepted({ status, text }: Answer): boolean {
  expect(status, text).to.be.below(500);
  return status < 300;
}

export class PlayedRoof {
  readonly #office: Office;
  readonly #history: History;
  readonly #homes: Home[] = [];
  readonly #openOrders: OpenSubmit[] = [];
  readonly #paidBills: PaidBill[] = [];
  readonly #moveMonths: number[] = [];
  readonly #batches: PlayedBatches;
  /** The amounts of the decisions that were not undone, by id. */
  readonly #decided = new Map<string, string>();
  #lastNo = 0;

  constructor(office: Office, history: History) {
    this.#office = office;
    this.#history = history;
    this.#batches = new PlayedBatches(office);
  }

  get stationId(): string {
    return this.#homes[0]!.platformStationId;
  }

  get decidedAmounts(): string[] {
    return [...this.#decided.values()];
  }

  /** The amounts of the bills in the batches with this state. */
  amountsIn(state: PlayedBatch['state']): string[] {
    return this.#batches.list(state).flatMap(({ bills }) => bills.map((one) => one.amount));
  }

  /** The amounts of the bills in the orders that await approval. */
  async readSubmittedAmounts(): Promise<string[]> {
    const amounts = [];
    for (const { orderId } of this.#openOrders)
      for (const one of (await this.#office.get(`/payment-orders/${orderId}/bills`)).items)
        amounts.push(one.amount);
    return amounts;
  }

  /** Our rent is 100 a month. Most months get a verified bill of the partner. */
  async begin(): Promise<void> {
    const { paymentBasis, paymentCycle, opening, bills } = this.#history;
    const home = await this.#office.addHome({ paymentBasis, paymentCycle });
    this.#homes.push(home);
    await home.changeMapping({
      activeFromMonth: monthOf(MONTHS[0]!),
      openingBalance: yuan(opening),
      householdName: '首位户主',
    });
    await ask(this.#office.world, `/own-stations/${this.stationId}/register`, {
      village: VILLAGE,
      reason: 'Ledger',
    });
    await home.setOurRents(Object.fromEntries(MONTHS.map((month) => [month, 100])));
    const billed = MONTHS.filter((_, at) => bills[at]! % 4 > 0);
    for (const month of billed) await this.#push(home, month, bills[MONTHS.indexOf(month)]!);
    if (billed.length > 0) await home.judge(billed);
    await this.#drain();
  }

  /** @returns whether the step has changed anything */
  async take(step: Step): Promise<boolean> {
    const isTaken = await this.#take(step, pick(this.#homes, step.choice >> 2)!);
    await this.#drain();
    return isTaken;
  }

  async #drain(): Promise<void> {
    for (const home of this.#homes) await home.drain();
    await this.#office.drain();
    await writeJournal(this.#office.world.store, []);
  }

  async #post(path: string, body: object): Promise<boolean> {
    return isAccepted(
      await confirmingBills({ reason: 'Agreed', ...body }, (sent) =>
        this.#office.world.plane.ask('POST', path, sent),
      ),
    );
  }

  async #take({ kind, month, choice }: Step, home: Home): Promise<boolean> {
    switch (kind) {
      case 'ourBill':
        return this.#changeOurBill(home, month, choice);
      case 'push':
        await this.#push(home, month, choice);
        return choice % 2 === 0 || this.#judge(home, month, 0);
      case 'verdict':
        return this.#judge(home, month, choice);
      case 'order':
        return this.#order(home);
      case 'pay':
        await this.#order(home);
        return this.#reportResults(true);
      case 'batches':
        await this.#batches.equip(home);
        await this.#drain();
        if (!(await this.#order(home))) return false;
        await this.#batches.make(this.#openOrders.pop()!, choice);
        return true;
      case 'withdrawal': {
        const batch = pick(this.#batches.list('due', 'sent', 'withdrawn'), choice);
        if (batch === undefined) return false;
        await this.#batches.advance(batch);
        if (batch.state === 'sent') await this.#batches.advance(batch);
        return true;
      }
      case 'undo': {
        const id = pick([...this.#decided.keys()], choice);
        return id !== undefined && (await this.#office.undo(id)) === 'APPROVED' && this.#decided.delete(id);
      }
      case 'fail':
        return this.#reportResults(false);
      case 'return':
        return this.#returnPayment(choice);
      case 'earlierPayment':
        await home.payEarlier(month, yuan(pick([40, 100, 200], choice))!);
        return true;
      case 'sale':
        return this.#editHistory({
          ...{ subject: 'OWNER', action: 'NEW' },
          ...{ fromMonth: monthOf(month), householdName: `买方${++this.#lastNo}` },
        });
      case 'move':
        return this.#move(month);
      case 'cancelledMove': {
        const from = this.#moveMonths.pop();
        if (from === undefined) return false;
        return this.#editHistory({ subject: 'COMPANY', action: 'TAKE_BACK', period: monthOf(from) });
      }
      case 'secondPartner':
        return this.#addPartner(month, choice);
      case 'waiver':
      case 'decision':
        return this.#decide(home, choice, (one) => (one === 'GIVEN_UP') === (kind === 'waiver'));
      case 'approval':
        return this.#approveExcess(home, choice);
      case 'settlement':
        return this.#settleOverpayment(home, choice);
    }
  }

  async #changeOurBill({ partnerOrgId }: Home, month: number, choice: number): Promise<boolean> {
    const bill = { platformStationId: this.stationId, billYearMonth: monthOf(month) };
    const amounts = pick(
      [{ rent: '80.00' }, { rent: '150.00' }, { rent: '100.00', deductionAmount: '20.00' }, null],
      choice,
    );
    const change = amounts ? { bills: [{ ...bill, ...amounts }] } : { deletions: [bill] };
    return this.#post('/platform-bills', { partnerOrgId, ...change });
  }

  async #push({ partnerOrgId, mapping, drain }: Home, month: number, choice: number): Promise<void> {
    const isProposal = this.#history.paymentBasis === 'PROPOSAL';
    const deduction = [30, 120][choice % 11];
    const bill = {
      bill_year_month: monthOf(month),
      rent: yuan(pick([100, 100, 100, 130, 92.5], choice)),
      // With RENT, an advance of the same amount lets the deduction pass.
      pre_rent: yuan(isProposal ? pick([100, 100, 0, 60, 200, 300], choice >> 1) : deduction),
      deduction_amount: yuan(deduction),
      freeze_amount: yuan(choice % 7 === 3 ? 25 : undefined),
    };
    await acceptPush(this.#office.world.store, partnerOrgId, [{ mapping, bills: [bill] }]);
    await drain();
  }

  async #listBills({ partnerOrgId }: Home) {
    return (await this.#office.get(`/partner-bills?partnerOrgId=${partnerOrgId}`)).items;
  }

  async #judge(home: Home, month: number, choice: number): Promise<boolean> {
    const bill = (await this.#listBills(home)).find((one) => one.billYearMonth === monthOf(month));
    if (bill === undefined) return false;
    const verdict = pick(
      [
        { partnerQueryStatus: 'VERIFIED' },
        { partnerQueryStatus: 'VERIFIED', side: 'PLATFORM' },
        { partnerQueryStatus: 'UNQUALIFIED' },
      ],
      choice,
    );
    return this.#post('/verifications', { partnerBillId: bill.id, acceptNo: bill.acceptNo, ...verdict });
  }

  async #order(home: Home): Promise<boolean> {
    if (!(await this.#listBills(home)).some(({ state }) => state === 'TO_PAY')) return false;
    const before = await this.#readOwedByCompany();
    this.#openOrders.push(await home.order(...MONTHS));
    await this.#drain();
    // An order has its companies from the bills, so it proves that the rent stood under the company that pays it.
    // Of two partners' bills for one month, either may pay it.
    if (this.#homes.length === 1)
      expect(await this.#readOwedByCompany(), 'What we owe after an order').to.deep.equal(before);
    return true;
  }

  async #readOwedByCompany(): Promise<Record<string, string>> {
    const { byPayingAccount } = await this.#office.get('/owner-balance-sums');
    return Object.fromEntries(byPayingAccount.map((one) => [one.projectCompanyId, one.owed]));
  }

  async #report({ orderId, versionId }: OpenSubmit, orderBillId: string, result: object): Promise<void> {
    await approvePublished(this.#office.world, { orderId, versionId });
    await ask(this.#office.world, `/payment-orders/${orderId}/payment-results`, {
      paymentOrderVersionId: versionId,
      results: [{ eventId: `result-${++this.#lastNo}`, orderBillId, ...result }],
    });
  }

  async #reportResults(isPaid: boolean): Promise<boolean> {
    const orders = this.#openOrders.splice(0);
    const sent: Pick<PlayedBatch, 'order' | 'bills'>[] = [];
    for (const order of orders)
      sent.push({ order, bills: (await this.#office.get(`/payment-orders/${order.orderId}/bills`)).items });
    // Only one batch gets its results, so that an order can be partly answered.
    for (const batch of this.#batches.list('sent').slice(0, 1)) {
      sent.push(batch);
      batch.state = 'answered';
    }
    for (const { order, bills } of sent)
      for (const { orderBillId, amount } of bills) {
        await this.#report(order, orderBillId, isPaid ? paid(amount) : { outcome: 'FAILED' });
        if (isPaid) this.#paidBills.push({ order, orderBillId, amount });
      }
    return sent.length > 0;
  }

  async #returnPayment(choice: number): Promise<boolean> {
    if (this.#paidBills.length === 0) return false;
    const { order, orderBillId, amount } = this.#paidBills.splice(choice % this.#paidBills.length, 1)[0]!;
    await this.#report(order, orderBillId, {
      outcome: 'RETURNED',
      amount,
      returnedTime: '2025-09-25T08:00:00.000Z',
    });
    return true;
  }

  #editHistory(edit: object): Promise<boolean> {
    return this.#post(`/own-stations/${this.stationId}/history`, edit);
  }

  async #move(month: number): Promise<boolean> {
    const { projectCompanyId } = await ask(this.#office.world, '/project-companies', {
      projectCompanyName: `公司${++this.#lastNo}`,
    });
    const edit = { subject: 'COMPANY', action: 'NEW', fromMonth: monthOf(month), projectCompanyId };
    const isMoved = await this.#editHistory(edit);
    if (isMoved) this.#moveMonths.push(month);
    return isMoved;
  }

  /** Both partners have the roof from this month on. */
  async #addPartner(month: number, choice: number): Promise<boolean> {
    const openBatches = this.#batches.list('due', 'sent', 'withdrawn');
    if (this.#homes.length > 1 || this.#openOrders.length + openBatches.length > 0) return false;
    const { paymentBasis, paymentCycle } = this.#history;
    const home = await this.#office.addHome({ paymentBasis, paymentCycle }, this.#homes[0]);
    this.#homes.push(home);
    await home.changeMapping({
      activeFromMonth: monthOf(month),
      openingBalance: yuan(pick([0, 70], choice)),
    });
    await home.receive({ [month]: [pick([100, 110, 90], choice)!, paymentBasis === 'RENT' ? null : 100] });
    return true;
  }

  async #decide(home: Home, choice: number, isWanted: (kind: string) => boolean): Promise<boolean> {
    const options = (await home.accounts()).flatMap((account, owner) =>
      account.options
        .filter(({ kind }) => kind !== 'WAIT' && isWanted(kind))
        .map((one) => ({ ...one, owner })),
    );
    if (options.length === 0) return false;
    const { kind, owner, partReason, month } = pick(options, choice)!;
    const id = await home.decide(kind, owner, { ...(partReason && { partReason }), ...(month && { month }) });
    this.#decided.set(id, (await this.#office.get('/owner-decisions')).items[0]!.amount);
    return true;
  }

  async #approveExcess(home: Home, choice: number): Promise<boolean> {
    const held = (await this.#listBills(home)).find((one) => one.paymentStatus === 'PRE_RENT_FAILED');
    if (held?.proposalCheck == null) return false;
    const bills = [{ partnerBillId: held.id, excess: held.proposalCheck.excess }];
    return this.#post('/proposal-approvals', { bills, keepsExcess: choice % 3 > 0 });
  }

  async #settleOverpayment(home: Home, choice: number): Promise<boolean> {
    const overpaid = (await home.accounts())
      .flatMap(({ parts: openItems }) => openItems)
      .find(({ reason }) => reason === 'BILL_OVERPAID');
    if (overpaid === undefined) return false;
    const request = await this.#office.post('Lin', '/overpayment-settlements', {
      partnerBillId: overpaid.partnerBillId,
      kind: pick(['REFUNDED', 'WRITTEN_OFF'], choice),
      amount: overpaid.amount.slice(1),
    });
    if (!isAccepted(request)) return false;
    return isAccepted(
      await confirmingWarnings({}, (sent) =>
        this.#office.post('Wang', `/overpayment-settlements/${request.body.id}/approve`, sent),
      ),
    );
  }
}
