/**
 * Plays years of a roof's life, and keeps its own purse for each person. The purses and the true rents share no code
 * with the product. Amounts are yuan; month 1 is January 2025.
 */
import * as fc from 'fast-check';
import { CYCLE_KINDS, dueMonthOf } from '../../../src/domain/ledger/payment-terms.ts';
import { isOpenWork, type OpenItem } from '../../../src/domain/owed/accounts.ts';
import type { DecisionKind } from '../../../src/domain/owed/owed-words.ts';
import { monthOf, numberOf, rounded, total } from '../../ledger/domain/memory-station.ts';
import { MemoryRoof, type Payment } from './memory-roof.ts';

const sometimes = <Value>(oneIn: number, value: fc.Arbitrary<Value>) =>
  fc.oneof({ weight: oneIn - 1, arbitrary: fc.constant(null) }, { weight: 1, arbitrary: value });

const anyTerms = fc.record({
  cycle: fc.constantFrom(
    null,
    'LAST_QUARTER' as const,
    'LAST_MONTH' as const,
    ...CYCLE_KINDS,
    'YEAR_AHEAD_08' as const,
  ),
  basis: fc.constantFrom('PROPOSAL' as const, 'PROPOSAL' as const, 'RENT' as const),
  allowance: fc.constantFrom(0, 0, 1),
});

const anyMonth = fc.record({
  rent: fc.constantFrom(100, 100, 100, 150, 180.83),
  deduction: fc.constantFrom(0, 0, 0, 0, 0, 0, 0, 10, 10, 200),
  freeze: fc.constantFrom(0, 0, 0, 0, 0, 0, 0, 0, 0, 40),
  partner: fc.constantFrom(
    ...([
      'honest',
      'honest',
      'honest',
      'honest',
      'rounds',
      'forgets',
      'underpays',
      'overpays',
      'silent',
    ] as const),
  ),
  /** A buyer or an heir has the roof from this month on. The company learns of it so many months later. */
  newOwner: sometimes(9, fc.constantFrom(0, 0, 1, 3, 5)),
  handOver: sometimes(14, fc.record({ terms: anyTerms, takesOver: fc.boolean() })),
  newCompany: sometimes(25, fc.constant(true)),
  correction: sometimes(
    6,
    fc.record({ monthsAgo: fc.nat(5), rent: fc.constantFrom(56.97, 100, 150), isProposed: fc.boolean() }),
  ),
  bank: fc.constantFrom(...(['pays', 'pays', 'pays', 'pays', 'pays', 'waits', 'fails', 'returns'] as const)),
  /** The clerk works off the inbox, and this number makes her choices. */
  clerk: sometimes(5, fc.nat(5)),
});

export const anyYears = (monthsMax: number) =>
  fc.record({
    terms: anyTerms,
    opening: fc.constantFrom(0, 0, 0, 150, -120),
    months: fc.array(anyMonth, { minLength: 3, maxLength: monthsMax, size: 'max' }),
    lastChoice: fc.nat(5),
  });
type Drawn<Of> = Of extends fc.Arbitrary<infer Value> ? Value : never;
export type Years = Drawn<ReturnType<typeof anyYears>>;
type Month = Years['months'][number];

export const FIRST = 1;

/** A month in which nothing happens, for lives that are written out. */
export const PLAIN: Years['months'][number] = {
  ...{ rent: 100, deduction: 0, freeze: 0, partner: 'honest', bank: 'pays' },
  ...{ newOwner: null, handOver: null, newCompany: null, correction: null, clerk: null },
};
export const PROPOSALS = { cycle: null, basis: 'PROPOSAL', allowance: 0 } as const;
const ROUNDS_MAX = 12;

export class Life {
  readonly roof: MemoryRoof;
  readonly seen = new Set<string>();
  /** Called after a change of this month's bills or money. */
  onChange: (month: number) => void = () => {};
  onOrder: (order: Payment) => void = () => {};
  readonly #today: number | null;
  readonly #opening: number;
  readonly #truth = new Map<number, { rent: number; deduction: number; freeze: number; partner: string }>();
  /** A person is named after the first month of the ownership; the first person is 0. */
  readonly #persons = [{ from: 0, knownFrom: 0 }];
  readonly #purses = new Map<number, number>();
  /** By `person month`. */
  readonly #waived = new Map<string, number>();
  /** The rent that was set against a debt before any of it was waived. A lowered rent shrinks the waiver first. */
  readonly #offsetFirst = new Map<string, number>();
  readonly #refunds = new Map<number, number>();
  readonly #gifts = new Map<number, number>();
  /** The rent that the present partner believes it has not proposed yet, by month. */
  #unproposed = new Map<number, number>();

  /** @param today if given, all the months lie in its past */
  constructor({ terms, opening }: Pick<Years, 'terms' | 'opening'>, today: number | null = null) {
    this.roof = new MemoryRoof({ ...terms, opening, from: FIRST }, today ?? FIRST);
    this.#today = today;
    this.#opening = opening;
    this.#unproposed.set(FIRST - 1, opening);
  }

  play(month: number, events: Month): void {
    const { roof } = this;
    roof.today = this.#today ?? month + 1;
    if (events.newOwner !== null && month > FIRST)
      this.#persons.push({ from: month, knownFrom: month + events.newOwner });
    this.#recordSales(month);
    if (events.handOver !== null && month > FIRST) {
      const opening = events.handOver.takesOver ? Math.max(0, total([...this.#unproposed.values()])) : 0;
      roof.handOver({ ...events.handOver.terms, from: month, opening });
      this.#unproposed = new Map([[month - 1, opening]]);
      this.seen.add('a handover');
    } else if (events.newCompany) roof.changeCompany(month);
    this.#bill(month, events);
    if (events.correction !== null) this.#correct(month - events.correction.monthsAgo, events.correction);
    this.#pay(events.bank);
    if (events.clerk !== null) this.workOffInbox(events.clerk);
  }

  /** All sales are recorded, the last mapping ends, the bank answers, and more than a year passes. */
  comeToRest(lastMonth: number): void {
    this.#recordSales(Number.POSITIVE_INFINITY);
    this.roof.today = this.#today ?? lastMonth + 16;
    this.roof.endMapping(lastMonth);
    this.#pay('pays');
  }

  /** True rent less purse, by the owner's id. Rent that a person has waived, and money written off, are not owed. */
  trueBalances(): Record<string, number> {
    const balances = this.#persons.map(({ from: person }) => {
      const own = [...this.#truth].filter(([month]) => this.#personIn(month) === person);
      const earned = own.map(([month, { rent, deduction }]) => {
        const left = rent - deduction - (this.#offsetFirst.get(`${person} ${month}`) ?? 0);
        const waived = Math.min(this.#waived.get(`${person} ${month}`) ?? 0, Math.max(0, left));
        return rent - deduction - waived;
      });
      const opening = person === 0 ? this.#opening - (this.#waived.get('0 0') ?? 0) : 0;
      const balance = total([
        ...earned,
        opening,
        this.#gifts.get(person) ?? 0,
        -(this.#purses.get(person) ?? 0),
      ]);
      return [person === 0 ? '0' : this.roof.sales.get(person)!, balance];
    });
    return Object.fromEntries(balances);
  }

  listOpenWork(): OpenItem[] {
    const now = monthOf(this.roof.today);
    return this.roof.accounts().flatMap(({ openItems }) => openItems.filter((item) => isOpenWork(item, now)));
  }

  workOffInbox(choice: number): void {
    const { roof } = this;
    for (let round = 0; round < ROUNDS_MAX; round++) {
      const before = roof.decisions.length + roof.payments.length;
      for (const { ownerId } of roof.accounts())
        for (let cuts = 0; this.#decide('DIVIDE', ownerId) || this.#decide('CUT', ownerId); cuts++)
          if (cuts > 2 * roof.bills.length) throw new Error('Dividing and cutting do not come to an end');
      const work = new Map(this.listOpenWork().map((item) => [`${item.ownerId} ${item.reason}`, item]));
      for (const item of work.values()) this.#workOff(item, choice + round);
      this.#pay('pays');
      if (before === roof.decisions.length + roof.payments.length && work.size === 0) return;
    }
  }

  #workOff({ ownerId, reason, paymentId, amount }: OpenItem, choice: number): void {
    if (reason === 'BILL_OVERPAID') {
      const payment = this.roof.payments.find(({ id }) => id === paymentId!.split('/')[0]);
      const isStill = this.listOpenWork().some(
        (one) => one.reason === reason && one.paymentId === paymentId && one.amount === amount,
      );
      if (payment === undefined || !isStill) return;
      add(this.#purses, this.#personOf(ownerId), Number(amount));
      this.roof.refund(payment, -Number(amount));
      return;
    }
    const kinds: Partial<Record<OpenItem['reason'], DecisionKind[]>> = {
      PAID_TO_OTHER_OWNER: choice % 2 === 0 ? ['SETTLED'] : ['PAY_RIGHT_OWNER'],
      NOT_PROPOSED: choice % 6 === 5 ? ['GIVEN_UP'] : ['PAY', 'WAIT'],
      FROZEN: choice % 2 === 0 ? ['GIVEN_UP'] : ['WAIT'],
      NO_BILL: choice % 3 === 0 ? ['WAIT'] : ['GIVEN_UP'],
      PAID_TOO_MUCH: [(['REFUNDED', 'WRITTEN_OFF', 'OFFSET'] as const)[choice % 3]!, 'REFUNDED'],
    };
    kinds[reason]!.some((kind) => this.#decide(kind, ownerId, reason));
  }

  /** Makes the decision, and moves the money that moves with it in real life. */
  #decide(kind: DecisionKind, ownerId: string, partReason: OpenItem['reason'] | null = null): boolean {
    const { roof } = this;
    const givers = new Map(
      roof
        .accounts()
        .flatMap(({ openItems }) =>
          openItems.flatMap((one) =>
            one.reason === 'GOT_FOR_OTHER_OWNER' ? [[one.paymentId, one.ownerId]] : [],
          ),
        ),
    );
    const plan = roof.decide(kind, ownerId, {
      partReason,
      untilMonth: kind === 'WAIT' ? monthOf(roof.today + 3) : null,
    });
    if (typeof plan === 'string') return false;
    this.seen.add(kind);
    const person = this.#personOf(ownerId);
    for (const { month, amount, paymentId } of plan.parts) {
      const yuan = Number(amount);
      if (kind === 'SETTLED') {
        add(this.#purses, person, yuan);
        add(this.#purses, this.#personOf(givers.get(paymentId)!), -yuan);
      } else if (kind === 'REFUNDED') {
        add(this.#purses, person, -yuan);
        add(this.#refunds, person, yuan);
      } else if (kind === 'GIVEN_UP') this.#waive(person, numberOf(month), yuan);
      // A debt that was offset can turn out to be another owner's, like one that was refunded.
      else if (kind === 'OFFSET' && paymentId !== null) add(this.#refunds, person, Math.abs(yuan));
      else if (kind === 'OFFSET' && !this.#waived.has(`${person} ${numberOf(month)}`))
        add(this.#offsetFirst, `${person} ${numberOf(month)}`, yuan);
      // A deduction that is written off for one person is no gift if the month turns out to be another's.
      else if (
        kind === 'WRITTEN_OFF' &&
        (!paymentId!.startsWith('deduction') || this.#personIn(numberOf(month)) === person)
      )
        add(this.#gifts, person, yuan);
    }
    return true;
  }

  /** Besides the month's rent, a person can waive a refund or an offset that has turned out to be for another owner's debt. */
  #waive(person: number, month: number, yuan: number): void {
    const truth = this.#truth.get(month);
    const rent = truth === undefined ? this.#opening : truth.rent - truth.deduction;
    const [waived, offset] = [this.#waived, this.#offsetFirst].map(
      (sums) => sums.get(`${person} ${month}`) ?? 0,
    );
    const left = Math.max(0, rent - waived! - offset!);
    const ofRefund = Math.min(Math.max(0, yuan - left), this.#refunds.get(person) ?? 0);
    add(this.#refunds, person, -ofRefund);
    add(this.#gifts, person, -ofRefund);
    add(this.#waived, `${person} ${month}`, yuan - ofRefund);
  }

  #recordSales(month: number): void {
    for (const { from, knownFrom } of this.#persons.slice(1)) {
      // A sale is recorded after those before it.
      if (knownFrom > month) return;
      if (!this.roof.sales.has(from)) this.roof.sell(from);
      if (this.listOpenWork().some(({ reason }) => reason === 'PAID_TO_OTHER_OWNER'))
        this.seen.add('a late sale');
    }
  }

  #bill(month: number, { rent, deduction, freeze, partner }: Month): void {
    const { roof } = this;
    const { cycle, basisChanges } = roof.mappings.at(-1)!;
    const figures = { rent, deduction, freeze };
    this.#truth.set(month, { ...figures, partner: roof.partner });
    this.#unproposed.set(month, Math.max(rent - deduction - freeze, Math.min(0, rent - deduction)));
    this.onChange(month);
    if (partner === 'silent') return void roof.setOurs(month, figures).refresh();
    const isDue = (one: number) => numberOf(dueMonthOf(cycle, monthOf(one)) ?? monthOf(one)) <= month + 1;
    const due = [...this.#unproposed.keys()].filter(isDue);
    const owed = Math.max(0, total(due.map((one) => this.#unproposed.get(one)!)));
    if (owed > 0) for (const one of due) this.#unproposed.delete(one);
    const proposals = {
      honest: owed,
      rounds: Math.round(owed),
      forgets: 0,
      underpays: owed * 0.6,
      overpays: owed + 30,
    };
    // A RENT bill brings the advance that it deducts.
    roof.receive(month, { ...figures, preRent: basisChanges === null ? deduction : proposals[partner] });
  }

  #correct(month: number, { rent, isProposed }: NonNullable<Month['correction']>): void {
    const truth = this.#truth.get(month);
    const bill = truth && this.roof.billOf(month, truth.partner);
    if (truth === undefined || bill?.isInOrder || truth.deduction > rent || truth.deduction > truth.rent)
      return;
    const change = isProposed && bill?.paymentBasis === 'PROPOSAL' ? rent - truth.rent : 0;
    truth.rent = rent;
    this.onChange(month);
    if (bill === undefined) this.roof.setOurs(month, truth, truth.partner).refresh();
    else
      this.roof.receive(
        month,
        { ...truth, preRent: Math.max(0, Number(bill.preRent) + change) },
        truth.partner,
      );
  }

  #pay(bank: Month['bank']): void {
    const { roof } = this;
    for (const { month, partnerOrgId } of roof.bills) {
      if (roof.payableOf(numberOf(month), partnerOrgId) === 0) continue;
      this.onChange(numberOf(month));
      this.onOrder(roof.order(numberOf(month), partnerOrgId));
    }
    if (bank === 'waits') return;
    for (const order of roof.payments.filter(({ state }) => state === 'ORDERED'))
      this.#settle(order, bank === 'fails' ? 0 : Number(order.amount));
    const isDecided = ({ id }: Payment) =>
      roof.steps.some((step) => step.kind === 'refund' && step.id === id) ||
      roof.decisions.some(({ parts: openItems }) =>
        openItems.some(({ paymentId }) => paymentId?.startsWith(id)),
      );
    const returned = roof.payments.findLast((one) => Number(one.amount) > 0 && !isDecided(one));
    if (bank === 'returns' && returned !== undefined) this.#settle(returned, 0);
  }

  #settle(payment: Payment, paid: number): void {
    const before = payment.state === 'PAID' ? Number(payment.amount) : 0;
    add(this.#purses, this.#personOf(payment.ownerId!), paid - before);
    this.onChange(numberOf(payment.month));
    this.roof.settle(payment, paid);
  }

  #personIn(month: number): number {
    return this.#persons.findLast(({ from }) => from <= month)!.from;
  }

  #personOf(ownerId: string): number {
    return [...this.roof.sales].find(([, id]) => id === ownerId)?.[0] ?? 0;
  }
}

function add<Key>(sums: Map<Key, number>, key: Key, yuan: number): void {
  sums.set(key, rounded((sums.get(key) ?? 0) + yuan));
}
