/** The money that a household event concerns, from the books after its change of owner (HAP-4, HAP-8). */
import { moneyText, sumOf } from '../money.ts';
import { calculateAccounts, type OpenItem } from '../owed/accounts.ts';
import { type DecisionRequest, listExcesses, planDecision, withDecision } from '../owed/plan-decision.ts';
import type { RoofBooks } from '../owed/roof-books.ts';
import type { Sale } from './household-event.ts';

export const PERSON_ROLES = ['SELLER', 'BUYER', 'HEIR', 'OWNER'] as const;

export interface Person {
  readonly role: (typeof PERSON_ROLES)[number];
  readonly ownerId: string;
  readonly householdName: string | null;
}

export type EventMoney = ReturnType<typeof moneyOf>;

const ALL = { amount: null, partReason: null, month: null, untilMonth: null } as const;

/** @param books undefined for a station without a mapping */
export function moneyOf(books: RoofBooks | undefined, people: readonly Person[], currentMonth: string) {
  const openItems =
    books === undefined ? [] : calculateAccounts(books).accounts.flatMap((one) => one.openItems);
  const sum = (ownerId: string | undefined, counts: (item: OpenItem) => boolean) =>
    moneyText(
      sumOf(openItems.map((one) => (one.ownerId === ownerId && counts(one) ? one.amount : null))).abs(),
    );
  const isMisdirected = ({ reason }: OpenItem) => reason === 'PAID_TO_OTHER_OWNER';
  const [sellerId, buyerId] = ['SELLER', 'BUYER'].map(
    (role) => people.find((one) => one.role === role)?.ownerId,
  );
  const steps = books && sellerId && buyerId ? planUnproposed(books, sellerId, buyerId, currentMonth) : [];
  const sumOfSteps = (kind: DecisionRequest['kind']) =>
    moneyText(sumOf(steps.flatMap(({ request, paid }) => (request.kind === kind ? paid : []))));
  const figures = {
    owners: people.map(({ ownerId, ...person }) => ({
      ...person,
      unpaid: sum(ownerId, (item) => !item.amount.startsWith('-') && !isMisdirected(item)),
      inOrder: sum(ownerId, ({ reason }) => reason === 'IN_ORDER'),
      advanced: sum(ownerId, ({ reason }) => reason === 'ADVANCE'),
      paidTooMuch: sum(ownerId, ({ reason }) => reason === 'PAID_TOO_MUCH' || reason === 'BILL_OVERPAID'),
    })),
    paidToSeller: sum(buyerId, (item) => isMisdirected(item) && item.workMonth !== null),
    orderedForSeller: sum(buyerId, (item) => isMisdirected(item) && item.workMonth === null),
    toDivide: sumOfSteps('DIVIDE'),
    toPay: sumOfSteps('PAY'),
  };
  return { figures, buyerId, unproposed: steps.map(({ request }) => request) };
}

/** Divides each held proposal of one of them that includes the other's rent. Then pays the seller's remaining due rent. */
function planUnproposed(books: RoofBooks, sellerId: string, buyerId: string, currentMonth: string) {
  const divisions = [sellerId, buyerId].flatMap((ownerId) =>
    listExcesses(books, ownerId, currentMonth).map(
      ({ bill }): DecisionRequest => ({ ...ALL, kind: 'DIVIDE', ownerId, month: bill.month }),
    ),
  );
  let after = books;
  return [...divisions, { ...ALL, kind: 'PAY', ownerId: sellerId } as const].flatMap((request, at) => {
    const plan = planDecision(after, request, currentMonth);
    if ('code' in plan) return [];
    after = withDecision(after, { ...request, ...plan, id: `new ${at}` });
    return { request, paid: plan.parts.map((item) => item.amount) };
  });
}

/** The decisions that the clerk has chosen, as far as there is money to decide about. */
export function decisionsOf(sale: Sale, { figures, buyerId, unproposed }: EventMoney): DecisionRequest[] {
  const { paidToSeller: kind } = sale;
  const amount = figures.paidToSeller;
  return [
    ...(sale.unproposed === 'PAY' ? unproposed : []),
    ...(kind === 'LATER' || amount === '0.00' ? [] : [{ ...ALL, kind, ownerId: buyerId!, amount }]),
  ];
}

/** An approval repeats this text, so that it decides only about amounts that its clerk has seen. */
export function shownOf({ figures: { paidToSeller, toDivide, toPay } }: EventMoney): string {
  return [paidToSeller, toDivide, toPay].join(' ');
}
