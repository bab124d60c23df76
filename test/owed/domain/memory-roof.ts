/**
 * One station with its partners and owners, in memory. The product makes every calculation; this class only stores
 * what the database stores, and refreshes as a transaction would. Amounts are yuan, and month 1 is January 2025.
 */
import { NOTHING_OF_OURS } from '../../../src/domain/ledger/chosen-side.ts';
import type { PaymentCycle } from '../../../src/domain/ledger/payment-terms.ts';
import { project } from '../../../src/domain/ledger/projection.ts';
import { type Judgement, judgeBills } from '../../../src/domain/ledger/proposal-check.ts';
import { outstandingOf } from '../../../src/domain/ledger/worth.ts';
import { ownerIn, ownersOf } from '../../../src/domain/overview/roof-periods.ts';
import { calculateAccounts, isOpenWork, reasonIn } from '../../../src/domain/owed/accounts.ts';
import { coverRents } from '../../../src/domain/owed/cover.ts';
import { listMonthsOfOtherBills, listShrunkRaises } from '../../../src/domain/owed/covered-months.ts';
import type { DecisionKind } from '../../../src/domain/owed/owed-words.ts';
import { booksOfPartner } from '../../../src/domain/owed/partner-books.ts';
import { type DecisionRequest, type Plan, planDecision } from '../../../src/domain/owed/plan-decision.ts';
import { recipientOf } from '../../../src/domain/owed/recipient.ts';
import type {
  Decision,
  OurBill,
  RoofBill,
  RoofBooks,
  RoofMapping,
  RoofPayment,
  StoredLimits,
} from '../../../src/domain/owed/roof-books.ts';
import { companyIn, isByRent, isSameMonth, mappingOf } from '../../../src/domain/owed/roof-books.ts';
import { monthOf, numberOf, rounded, total } from '../../ledger/domain/memory-station.ts';

type Stored<Row> = { -readonly [Name in keyof Row]: Row[Name] };
export type Payment = Stored<RoofPayment>;

export const text = (yuan: number) => rounded(yuan).toFixed(2);

export interface MappingTerms {
  readonly from?: number;
  readonly cycle?: PaymentCycle | null;
  readonly basis?: 'RENT' | 'PROPOSAL';
  readonly opening?: number;
  readonly allowance?: number;
}

export interface Figures {
  readonly rent?: number;
  /** The proposal, or with RENT the advance. */
  readonly preRent?: number;
  readonly deduction?: number;
  readonly freeze?: number;
}

/** VERIFIED names no side. */
export type Choice = 'VERIFIED' | 'PARTNER' | 'PLATFORM' | 'UNQUALIFIED';

type OfBill = { readonly month: number; readonly partner: string };

/** Something that happened, so that it can be repeated in a real system. */
export type Step =
  | { readonly kind: 'map'; readonly partner: string; readonly terms: MappingTerms }
  | ({ readonly kind: 'end' | 'company' } & OfBill)
  | ({ readonly kind: 'ours' | 'theirs'; readonly figures: Figures } & OfBill)
  | ({ readonly kind: 'push'; readonly figures: Figures } & OfBill)
  | ({ readonly kind: 'plan'; readonly rent: number | null } & OfBill)
  | ({ readonly kind: 'judge'; readonly verdict: Choice } & OfBill)
  | ({ readonly kind: 'book'; readonly amount: string; readonly ownerId: string | null } & OfBill)
  | { readonly kind: 'sell'; readonly month: number; readonly ownerId: string }
  | ({ readonly kind: 'order' | 'result' | 'refund'; readonly id: string; readonly amount: string } & OfBill)
  | { readonly kind: 'decide'; readonly request: DecisionRequest; readonly amount: string };

export class MemoryRoof {
  readonly steps: Step[] = [];
  today: number;
  readonly mappings: Stored<RoofMapping>[] = [];
  readonly ourBills: Stored<OurBill>[] = [];
  readonly bills: Stored<RoofBill>[] = [];
  readonly payments: Payment[] = [];
  readonly decisions: (Decision & Plan)[] = [];
  /** The ids of the later owners by their first months. */
  readonly sales = new Map<number, string>();
  /** The RENT bills that a decision has entered, and that the partner has not replaced. */
  readonly entered = new Set<RoofBill>();
  #otherOwnerLimits: StoredLimits | null = null;
  /** The months whose bill of ours was deleted, as `A9`. */
  readonly #lost = new Set<string>();
  #judgements = new Map<string, Judgement>();
  #lastId = 0;

  constructor(terms: MappingTerms = {}, today = 11) {
    this.today = today;
    this.handOver({ from: 7, cycle: 'LAST_QUARTER', ...terms });
  }

  /** The partner of the newest mapping. The first is A. */
  get partner(): string {
    return this.mappings.at(-1)!.partnerOrgId;
  }

  handOver({ from = 7, cycle = null, basis = 'PROPOSAL', opening = 0, allowance = 0 }: MappingTerms): this {
    if (this.mappings.length > 0) this.endMapping(from - 1);
    this.mappings.push({
      partnerOrgId: 'ABCDEFGHIJKLMNOPQRSTUVWXYZ'[this.mappings.length]!,
      projectCompanyId: '1',
      companyChanges: [],
      activeFromMonth: monthOf(from),
      activeToMonth: null,
      cycle,
      basisChanges: basis === 'RENT' ? null : [{ fromMonth: monthOf(0), basis }],
      opening: text(opening),
      allowance: text(allowance),
      paysItself: false,
    });
    this.steps.push({
      kind: 'map',
      partner: this.partner,
      terms: { from, cycle, basis, opening, allowance },
    });
    return this.refresh();
  }

  endMapping(last: number): this {
    this.mappings.at(-1)!.activeToMonth = monthOf(last);
    this.steps.push({ kind: 'end', month: last, partner: this.partner });
    return this.refresh();
  }

  changeCompany(from: number): this {
    const mapping = this.mappings.at(-1)!;
    mapping.companyChanges = [
      ...mapping.companyChanges,
      { fromMonth: monthOf(from), formerCompanyId: mapping.projectCompanyId },
    ];
    mapping.projectCompanyId = String(++this.#lastId + 1);
    this.steps.push({ kind: 'company', month: from, partner: this.partner });
    return this.refresh();
  }

  setOurs(
    month: number,
    { rent = 100, deduction = 0, freeze = 0 }: Figures = {},
    partner = this.partner,
  ): this {
    const bill = {
      partnerOrgId: partner,
      month: monthOf(month),
      rent: text(rent),
      deduction: text(deduction),
      freeze: text(freeze),
    };
    const known = this.ourBills.find((one) => one.partnerOrgId === partner && one.month === bill.month);
    if (known === undefined) this.ourBills.push(bill);
    else Object.assign(known, bill);
    this.steps.push({ kind: 'ours', month, partner, figures: { rent, deduction, freeze } });
    return this;
  }

  /** Both sides have these figures, and the partner's bill is verified. */
  receive(month: number, figures: Figures = {}, partner = this.partner): this {
    const stored = this.#store(month, figures, partner);
    this.billOf(month, partner)!.verdict = 'VERIFIED';
    this.setOurs(month, figures, partner);
    this.steps.push({ kind: 'theirs', month, partner, figures: stored });
    return this.refresh();
  }

  /** The partner sends a month, perhaps again. */
  push(month: number, figures: Figures = {}, partner = this.partner): this {
    this.steps.push({ kind: 'push', month, partner, figures: this.#store(month, figures, partner) });
    return this.refresh();
  }

  /** A plan writes our bill, which states only the rent. With null, it deletes the bill. */
  plan(month: number, rent: number | null, partner = this.partner): this {
    const of = { partnerOrgId: partner, month: monthOf(month) };
    const at = this.ourBills.findIndex((one) => isSameMonth(one, of));
    const [former] = at < 0 ? [] : this.ourBills.splice(at, 1);
    if (rent !== null) this.ourBills.push({ ...of, rent: text(rent), deduction: null, freeze: null });
    else if (former !== undefined) this.#lost.add(`${partner}${month}`);
    const bill = this.billOf(month, partner);
    if (bill !== undefined && Number(former?.rent ?? 0) !== (rent ?? 0)) this.#endVerdict(bill);
    if (bill?.ourAmounts != null) bill.ourAmounts = this.#ourAmountsOf(bill);
    this.steps.push({ kind: 'plan', month, partner, rent });
    return this.refresh();
  }

  judge(month: number, verdict: Choice, partner = this.partner): this {
    const bill = this.billOf(month, partner)!;
    const isWithdrawn = verdict === 'UNQUALIFIED' && this.#losesAccepted(bill);
    if (isWithdrawn) bill.acceptedAmounts = {};
    bill.verdict = verdict === 'UNQUALIFIED' ? verdict : 'VERIFIED';
    if (verdict === 'PARTNER' && !this.entered.has(bill)) bill.ourAmounts = null;
    if (verdict === 'PLATFORM') bill.ourAmounts = this.#ourAmountsOf(bill);
    this.steps.push({ kind: 'judge', month, partner, verdict });
    return this.refresh();
  }

  #losesAccepted(bill: RoofBill): boolean {
    const { deduction, freeze } = bill.acceptedAmounts ?? {};
    const above = Number(deduction) - Number(bill.deduction) || Number(freeze) - Number(bill.freeze);
    const ours = this.ourBills.find((one) => isSameMonth(one, bill))?.deduction ?? bill.deduction;
    const isDisputed = Number(bill.paid) <= 0 || Number(ours) < Number(bill.deduction);
    return bill.verdict === 'VERIFIED' ? above >= 0 : above === 0 && isDisputed;
  }

  #endVerdict(bill: Stored<RoofBill>): void {
    const { deduction, freeze, verdict, paymentBasis } = bill;
    if (verdict === 'VERIFIED' && paymentBasis === 'PROPOSAL') bill.acceptedAmounts = { deduction, freeze };
    bill.verdict = 'NOT_VERIFIED';
  }

  /** Later bills have the basis PROPOSAL. */
  beginProposals(from: number): this {
    this.mappings.at(-1)!.basisChanges = [{ fromMonth: monthOf(from), basis: 'PROPOSAL' }];
    return this;
  }

  /** The bills so far were written by release 0.5.0, which stored no accepted amounts. */
  asUpgraded(): this {
    for (const bill of this.bills) bill.acceptedAmounts = null;
    return this.refresh();
  }

  #ourAmountsOf(bill: RoofBill) {
    const { rent, deduction, freeze } =
      this.ourBills.find((one) => isSameMonth(one, bill)) ?? NOTHING_OF_OURS;
    return { rent, deduction, freeze };
  }

  #store(month: number, figures: Figures, partner: string): Figures {
    const { rent = 100, preRent = 0, deduction = 0, freeze = 0 } = figures;
    const amounts = {
      rent: text(rent),
      preRent: text(preRent),
      deduction: text(deduction),
      freeze: text(freeze),
    };
    const known = this.billOf(month, partner);
    if (known !== undefined) {
      this.entered.delete(known);
      this.#endVerdict(known);
      Object.assign(known, amounts);
    } else
      this.bills.push({
        ...amounts,
        partnerBillId: `${partner}${month}`,
        partnerOrgId: partner,
        month: monthOf(month),
        paymentBasis:
          this.mappings.find((one) => one.partnerOrgId === partner)!.basisChanges === null
            ? 'RENT'
            : 'PROPOSAL',
        verdict: 'NOT_VERIFIED',
        cameMonth: monthOf(this.today),
        ourAmounts: null,
        acceptedAmounts: {},
        paymentStatus: 'NOT_VERIFIED',
        ...{
          paid: '0.00',
          writtenOff: '0.00',
          kept: '0.00',
          keptNow: '0.00',
          raisedTo: null,
          cutTo: null,
          second: null,
        },
        ...{ isBlocked: false, isInOrder: false, isApproved: false },
      });
    this.bills.sort((one, other) => one.month.localeCompare(other.month));
    return { rent, preRent, deduction, freeze };
  }

  /** Bills with a rent of 100 and these proposals, from July on. */
  propose(proposals: readonly number[], figures: Figures = {}): this {
    for (const [at, preRent] of proposals.entries()) this.receive(7 + at, { ...figures, preRent });
    return this;
  }

  /** @returns the buyer's id */
  sell(from: number): string {
    for (const payment of this.payments.filter(({ ownerId }) => ownerId === null)) {
      const known = this.books().owners.filter(({ fromMonth }) => (fromMonth ?? '') <= payment.month);
      const evidence = { ...payment, assumedOwners: known.map(({ ownerId }) => ownerId).join() };
      Object.assign(payment, recipientOf(this.books().owners, [], evidence, true));
    }
    this.sales.set(from, String(++this.#lastId));
    this.steps.push({ kind: 'sell', month: from, ownerId: this.sales.get(from)! });
    this.refresh();
    return this.sales.get(from)!;
  }

  /** The amount that an order could take now. */
  payableOf(month: number, partner = this.partner): number {
    const bill = this.billOf(month, partner);
    const isPayable = bill !== undefined && ['PAYABLE', 'PARTIALLY_PAID'].includes(bill.paymentStatus);
    return isPayable && !bill.isInOrder && !bill.isBlocked ? outstandingOf(bill).toNumber() : 0;
  }

  /** By partner and month, such as `A9`. */
  payable(): Record<string, number> {
    const all = this.bills.map(
      (one) => [one.partnerBillId, this.payableOf(numberOf(one.month), one.partnerOrgId)] as const,
    );
    return Object.fromEntries(all.filter(([, payable]) => payable > 0));
  }

  order(month: number, partner = this.partner): Payment {
    const payable = this.payableOf(month, partner);
    if (payable === 0) throw new Error(`${partner}${month} is not payable`);
    const bill = this.billOf(month, partner)!;
    // A month that is partly paid keeps its company (HIS-3).
    const earlier = this.payments.find((one) => isSameMonth(one, bill) && Number(one.amount) > 0);
    const of = {
      partnerOrgId: partner,
      month: monthOf(month),
      projectCompanyId: earlier?.projectCompanyId ?? companyIn(mappingOf(this, partner)!, bill.month),
      householdName: null,
      time: null,
    };
    const ownerId = this.ownerIn(month);
    this.payments.push({
      ...of,
      id: `order ${++this.#lastId}`,
      state: 'ORDERED',
      amount: text(payable),
      ownerId,
    });
    this.#note('order', this.payments.at(-1)!, payable).refresh();
    return this.payments.at(-1)!;
  }

  /** The bank's result. With 0, the transfer has failed or come back. */
  settle(payment: Payment, paid = Number(payment.amount)): this {
    Object.assign(payment, { state: 'PAID', amount: text(paid) });
    return this.#note('result', payment, paid).refresh();
  }

  /** A payment that was made outside an order. @param ownerId null if nobody has recorded who got it */
  book(month: number, yuan: number, ownerId: string | null, partner = this.partner): this {
    const of = { partnerOrgId: partner, month: monthOf(month), ownerId, amount: text(yuan) };
    const unknown = { projectCompanyId: null, householdName: null, time: null };
    this.payments.push({ ...of, ...unknown, id: `earlier ${++this.#lastId}`, state: 'PAID' });
    this.steps.push({ kind: 'book', month, partner, amount: text(yuan), ownerId });
    return this.refresh();
  }

  /** The refund of an overpaid bill. */
  refund(payment: Payment, yuan: number): this {
    payment.amount = text(Number(payment.amount) - yuan);
    return this.#note('refund', payment, yuan).refresh();
  }

  #note(kind: 'order' | 'result' | 'refund', { id, month, partnerOrgId }: Payment, yuan: number): this {
    this.steps.push({ kind, id, month: numberOf(month), partner: partnerOrgId, amount: text(yuan) });
    return this;
  }

  pay(month: number, partner = this.partner): this {
    return this.settle(this.order(month, partner));
  }

  /** @returns the plan, or the code of the refusal */
  decide(kind: DecisionKind, ownerId: string, more: Partial<DecisionRequest> = {}): Plan | string {
    const request = { kind, ownerId, amount: null, partReason: null, month: null, untilMonth: null, ...more };
    const plan = planDecision(this.books(), request, monthOf(this.today));
    if ('code' in plan) return plan.code;
    this.steps.push({ kind: 'decide', request, amount: plan.amount });
    this.decisions.push({ ...request, ...plan, id: String(++this.#lastId) });
    for (const { partnerBillId, raisedTo, cutTo } of plan.bills)
      Object.assign(this.bills.find((one) => one.partnerBillId === partnerBillId)!, { raisedTo, cutTo });
    const missing = kind === 'PAY' ? plan.parts.filter(({ reason }) => reason === 'NO_BILL') : [];
    for (const item of missing) {
      const { rent, deduction, freeze } = this.ourBills.find((one) => isSameMonth(one, item))!;
      const preRent = isByRent(this.books(), item) ? 0 : Number(item.amount);
      const figures = { rent: Number(rent), preRent, deduction: Number(deduction), freeze: Number(freeze) };
      this.#store(numberOf(item.month), figures, item.partnerOrgId);
      const bill = this.billOf(numberOf(item.month), item.partnerOrgId)!;
      if (bill.paymentBasis !== 'RENT') continue;
      this.entered.add(bill);
      bill.ourAmounts = this.#ourAmountsOf(bill);
    }
    this.refresh();
    return plan;
  }

  accounts() {
    return calculateAccounts(this.books()).accounts;
  }

  /** An owner's parts as `8 NOT_PROPOSED 20`, with `!` behind open work. */
  itemsOfOwner(ownerId = '0'): string[] {
    const now = monthOf(this.today);
    const { openItems } = this.accounts().find((one) => one.ownerId === ownerId)!;
    return openItems.map(
      (item) =>
        `${numberOf(item.month)} ${reasonIn(item, now)} ${Number(item.amount)}${isOpenWork(item, now) ? '!' : ''}`,
    );
  }

  billOf(month: number, partner = this.partner): Stored<RoofBill> | undefined {
    return this.bills.find((one) => one.partnerBillId === `${partner}${month}`);
  }

  judgementOf(month: number, partner = this.partner): Judgement | undefined {
    return this.#judgements.get(`${partner}${month}`);
  }

  ownerIn(month: number): string {
    return ownerIn(this.books().owners, monthOf(month)).ownerId;
  }

  books(): RoofBooks {
    const { mappings, ourBills, bills, payments, decisions } = this;
    const changes = [...this.sales]
      .sort(([one], [other]) => one - other)
      .map(([from, id]) => ({ id, fromMonth: monthOf(from), formerName: null }));
    return {
      owners: ownersOf(changes, null),
      mappings,
      ourBills,
      bills,
      payments: payments.map((one) =>
        this.#lost.has(`${one.partnerOrgId}${numberOf(one.month)}`) ? { ...one, hasLostOurBill: true } : one,
      ),
      decisions,
      otherOwnerLimits: this.#otherOwnerLimits,
      carried: null,
    };
  }

  refresh(): this {
    for (const bill of this.bills) {
      const own = this.payments.filter(
        (one) => one.partnerOrgId === bill.partnerOrgId && one.month === bill.month,
      );
      bill.paid = text(total(own.map((one) => (one.state === 'PAID' ? Number(one.amount) : 0))));
      bill.isInOrder = own.some(({ state }) => state === 'ORDERED');
    }
    for (const [id, raisedTo] of listShrunkRaises(this.books()))
      this.bills.find((one) => one.partnerBillId === id)!.raisedTo = raisedTo;
    const coverage = coverRents(this.books());
    this.#otherOwnerLimits = coverage.otherOwnerLimits;
    const books = this.books();
    this.#judgements = new Map(
      this.mappings.flatMap((mapping) =>
        [...judgeBills(booksOfPartner(books, mapping, monthOf(this.today)), () => false)].map(
          ([month, judgement]) => [`${mapping.partnerOrgId}${numberOf(month)}`, judgement] as const,
        ),
      ),
    );
    const ofOthers = [
      ...listMonthsOfOtherBills(books, coverage),
      ...this.payments.filter((one) => Number(one.amount) > 0),
    ];
    for (const bill of this.bills) {
      const proposalCheck = this.#judgements.get(bill.partnerBillId)?.result ?? null;
      const checked = {
        ...bill,
        partnerQueryStatus: bill.verdict,
        preRentCheckResult: 'PASS',
        proposalCheck,
      };
      bill.paymentStatus = project(checked, true).paymentStatus;
      bill.isBlocked = ofOthers.some(
        (one) => one.month === bill.month && one.partnerOrgId !== bill.partnerOrgId,
      );
    }
    return this;
  }
}
