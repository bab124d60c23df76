/** Says for one month of a station what became of each yuan of its rent, from the coverage (ROF-5). */
import { dueMonthOf } from '../ledger/payment-terms.ts';
import { type Amount, amount, moneyText, sumOf } from '../money.ts';
import type { ObstacleCode } from '../obstacles/obstacles.ts';
import { hasOrderPaid, type RoofAccounts, reasonIn, reasonOfUncovered } from '../owed/accounts.ts';
import type { CoverSource } from '../owed/cover-sources.ts';
import { type OwedReason, REASONS_OF_RENT, UNASKED_REASONS } from '../owed/owed-words.ts';
import { billOf, isSameMonth, mappingOf, type PartnerMonth, type RoofBooks } from '../owed/roof-books.ts';
import type { Cover } from '../owed/take-rent.ts';
import { ownerIn } from './roof-periods.ts';

/** Entries of the first kinds are not owed any more. A month's entries come in this order. */
export const ENTRY_KINDS = [
  'OPENING_DEBT',
  'DEDUCTED',
  'OFFSET',
  'PAID',
  'SETTLED',
  'GIVEN_UP',
  'ROUNDING',
  ...REASONS_OF_RENT,
] as const;

/** The bank's part of a payment. */
export interface SentMoney {
  /** Of the last transfer. */
  readonly time: string | null;
  readonly lastFour: string | null;
  /** Of the whole transfers, which may have paid other months too. */
  readonly amount: string;
  readonly transfers: number;
}

export interface PassbookEntry {
  readonly kind: (typeof ENTRY_KINDS)[number];
  readonly amount: string;
  readonly billMonth: string | null;
  readonly obstacles: ObstacleCode[];
  readonly payeeName: string | null;
  readonly sent: SentMoney | null;
}

export interface PassbookSources {
  readonly books: RoofBooks;
  readonly accounts: RoofAccounts;
  /** By the id of a payment. */
  readonly sent: ReadonlyMap<string, SentMoney>;
  /** By the id of a bill that asks for rent. */
  readonly obstacles: ReadonlyMap<string, ObstacleCode[]>;
  readonly currentMonth: string;
}

const BARE = { billMonth: null, obstacles: [], payeeName: null, sent: null };

/** @returns null if no rent of this partner counts in the month, or the partner pays it itself and nothing of the month stays ours (FLW-2) */
export function passbookOf(sources: PassbookSources, of: PartnerMonth) {
  const { books, accounts, currentMonth } = sources;
  const mapping = mappingOf(books, of.partnerOrgId);
  const earned = accounts.months.find((one) => isSameMonth(one, of));
  // Money that is given back stands in a month of its owner, which may be an earlier partner's.
  const rents = accounts.rents.filter((one) =>
    one.kind === 'GIVEN_BACK' ? one.month === of.month : isSameMonth(one, of),
  );
  const opening = rents.find(({ kind }) => kind === 'OPENING');
  if (mapping === undefined || (earned ?? opening) === undefined) return null;
  const isOwed = accounts.accounts.some(({ openItems }) =>
    openItems.some((item) => isSameMonth(item, of) && amount(item.amount).greaterThan(0)),
  );
  if (mapping.paysItself && !isOwed && !hasOrderPaid(accounts, of)) return null;

  const dueMonth = dueMonthOf(mapping.cycle, of.month) ?? of.month;
  // A frozen amount explains why less is paid, so it keeps its reason before it is due.
  const dated = (reason: OwedReason) =>
    (reason === 'FROZEN' ? reason : reasonIn({ reason, dueMonth }, currentMonth)) as PassbookEntry['kind'];
  const bill = billOf(books, of);
  const { unchecked = [], others = [] } = Object.groupBy(rents, (rent) =>
    reasonOfUncovered(books, rent) === 'TO_CHECK' ? 'unchecked' : 'others',
  );
  const uncovered = others.reduce((sum, one) => sum.plus(one.uncovered), amount(null));
  // A later partner may have taken the rent over, so the parts of all partners count.
  const unasked = accounts.accounts
    .flatMap(({ openItems }) => openItems)
    .filter(({ month, reason }) => month === of.month && UNASKED_REASONS.includes(reason));
  const entries = [
    ...rents.flatMap(({ covers }) => covers.map((cover) => entryOf(sources, cover, dated))),
    ...unchecked.map((rent) => ({
      ...BARE,
      id: bill!.partnerBillId,
      kind: dated('TO_CHECK'),
      amount: moneyText(rent.uncovered),
      billMonth: of.month,
    })),
    ...unasked.map((item) => ({ ...BARE, id: '', kind: dated(item.reason), amount: item.amount })),
    {
      ...BARE,
      id: '',
      kind: 'ROUNDING' as const,
      amount: moneyText(uncovered.minus(sumOf(unasked.map((item) => item.amount)))),
    },
  ].filter((entry) => amount(entry.amount).greaterThan(0));
  const text = (value: Amount | undefined) => moneyText(value ?? amount(null));
  return {
    householdName: ownerIn(books.owners, of.month).householdName,
    opening: text(opening?.amount),
    rent: moneyText(sumOf([earned?.rent, bill?.kept])),
    deduction: earned?.deduction ?? '0.00',
    frozen: text(rents.find(({ kind }) => kind === 'FROZEN')?.amount),
    dueMonth,
    entries: [...Map.groupBy(entries, ({ kind, id }) => `${kind} ${id}`).values()]
      .map((same): PassbookEntry => {
        const { id: _, ...first } = same[0]!;
        return { ...first, amount: moneyText(sumOf(same.map((one) => one.amount))) };
      })
      .sort((one, other) => ENTRY_KINDS.indexOf(one.kind) - ENTRY_KINDS.indexOf(other.kind)),
  };
}

/** Entries with the same kind and `id` are joined. */
function entryOf(
  sources: PassbookSources,
  { source, isForOtherOwner, amount: covered }: Cover,
  dated: (reason: OwedReason) => PassbookEntry['kind'],
): PassbookEntry & { readonly id: string } {
  const { id, kind, bill } = source;
  const entry = { ...BARE, id, amount: moneyText(covered), billMonth: source.month };
  if (kind === 'NOT_ORDERED' || kind === 'RAISE') {
    const obstacles = sources.obstacles.get(bill!.partnerBillId) ?? [];
    const reason = bill!.verdict !== 'VERIFIED' ? 'TO_CHECK' : obstacles.length > 0 ? 'BLOCKED' : 'TO_PAY';
    return { ...entry, id: bill!.partnerBillId, kind: dated(reason), obstacles };
  }
  if (kind === 'GIVEN_UP') return { ...entry, kind: source.isOffset ? 'OFFSET' : kind, billMonth: null };
  if (kind === 'DEBT')
    return id.startsWith('opening')
      ? { ...entry, kind: 'OPENING_DEBT', billMonth: null }
      : { ...entry, kind: 'DEDUCTED' };
  const payment = { ...entry, ...paymentOf(sources, source) };
  if (isForOtherOwner) return { ...payment, kind: 'PAID_TO_OTHER_OWNER' };
  return payment.kind === 'OFFSET' ? { ...payment, sent: null } : payment;
}

/** The part of a payment that was offset, or settled between two owners, has the payment's id and a suffix. */
function paymentOf({ books, sent }: PassbookSources, source: CoverSource) {
  const [id, suffix] = source.id.split('/');
  const whole = books.payments.find((one) => one.id === id && one.state === source.kind)!;
  const named = { billMonth: whole.month, payeeName: whole.householdName };
  if (source.kind !== 'PAID') return { ...named, kind: 'IN_ORDER' as const, sent: null };
  const isOffset = books.payments.some((one) => one.id === source.id && isSameMonth(one, source));
  return {
    ...named,
    kind: suffix === undefined ? ('PAID' as const) : isOffset ? ('OFFSET' as const) : ('SETTLED' as const),
    sent: sent.get(id!) ?? null,
  };
}
