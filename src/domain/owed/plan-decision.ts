/**
 * Works out to which open items a clerk's decision applies, and how it changes the amount due of bills (OWE-6). It
 * writes nothing.
 */
import { judgeBills } from '../ledger/proposal-check.ts';
import { outstandingOf, worthOf } from '../ledger/worth.ts';
import { type Amount, amount, lesserOf, moneyText, sumOf } from '../money.ts';
import { ownerIn } from '../overview/roof-periods.ts';
import type { Text } from '../text.ts';
import { calculateAccounts, type OpenItem } from './accounts.ts';
import { coverRents } from './cover.ts';
import { type DecisionKind, type OwedReason, UNASKED_REASONS } from './owed-words.ts';
import { booksOfPartner } from './partner-books.ts';
import {
  billOf,
  companyIn,
  type DecidedItem,
  type Decision,
  isByRent,
  mappingOf,
  type PartnerMonth,
  periodCompanyOf,
  type RoofBill,
  type RoofBooks,
  reachOf,
} from './roof-books.ts';

export interface DecisionRequest {
  readonly kind: DecisionKind;
  readonly ownerId: string;
  /** Null means the highest possible amount. */
  readonly amount: string | null;
  /** If set, the decision applies only to open items with this reason. */
  readonly partReason: OwedReason | null;
  /**
   * If set, the decision applies only to open items of this month. For CUT and DIVIDE, it is the month of the bill to
   * adjust, and null means the oldest bill that asks for too much.
   */
  readonly month: string | null;
  /** The month until which the items are postponed. It is set for WAIT, and null for all other kinds. */
  readonly untilMonth: string | null;
}

type Limits = Pick<RoofBill, 'raisedTo' | 'cutTo'>;

export interface BillChange extends PartnerMonth, Limits {
  readonly partnerBillId: string;
  /** Decisions of releases before 0.7.0 lack `paid`. */
  readonly before: Limits & { readonly worth: string; readonly paid?: string };
}

export interface Plan {
  readonly amount: string;
  readonly parts: readonly DecidedItem[];
  readonly bills: readonly BillChange[];
}

export interface Refusal {
  readonly code: string;
  readonly message: Text;
}

/**
 * For each kind of decision: the reasons of the open items to which it applies, in the order in which it uses them. CUT
 * and DIVIDE have none, because they apply to a bill.
 */
export const DECIDED_REASONS: Readonly<Record<DecisionKind, readonly OwedReason[]>> = {
  PAY: ['NOT_PROPOSED', 'NO_BILL'],
  GIVEN_UP: UNASKED_REASONS,
  CUT: [],
  DIVIDE: [],
  SETTLED: ['PAID_TO_OTHER_OWNER'],
  PAY_RIGHT_OWNER: ['PAID_TO_OTHER_OWNER'],
  REFUNDED: ['PAID_TOO_MUCH', 'GOT_FOR_OTHER_OWNER', 'ADVANCE'],
  OFFSET: ['PAID_TOO_MUCH', 'ADVANCE'],
  WRITTEN_OFF: ['PAID_TOO_MUCH', 'ADVANCE'],
  WAIT: ['PAID_TO_OTHER_OWNER', ...UNASKED_REASONS, 'PAID_TOO_MUCH', 'ADVANCE'],
};

export function planDecision(
  books: RoofBooks,
  request: DecisionRequest,
  currentMonth: string,
): Plan | Refusal {
  const { kind, ownerId } = request;
  if (kind === 'CUT' || kind === 'DIVIDE') return planCut(books, request, currentMonth);
  if (kind === 'REFUNDED' && request.partReason === 'NOT_PROPOSED') return planReturnOfRent(books, request);
  const all = openItemsOf(books, ownerId);
  let openItems = DECIDED_REASONS[kind]
    .filter((reason) => reason === (request.partReason ?? reason))
    .flatMap((reason) => all.filter((item) => item.reason === reason))
    .filter((item) => item.month === (request.month ?? item.month) && canDecide(request, item, currentMonth));
  if (openItems.length === 0) return NOTHING_TO_DECIDE;
  const raises = kind === 'PAY' && request.partReason !== 'NO_BILL';
  // A supplementary payment goes last to a month whose own bill a clerk has rejected, because the partner may still
  // correct that bill. For such a month, the console suggests verifying the rejected bill at our amount instead.
  if (raises)
    openItems = openItems
      .filter((item) => listRaisable(books, item).length > 0)
      .toSorted((one, other) => Number(hasRejectedRent(books, one)) - Number(hasRejectedRent(books, other)));
  if (openItems.length === 0) return NO_BILL_TO_RAISE;

  const unasked = all.filter(({ reason }) => UNASKED_REASONS.includes(reason));
  const most =
    kind === 'OFFSET' ? lesserOf(sumOfItems(openItems), sumOfItems(unasked)) : sumOfItems(openItems);
  if (most.isZero()) return NOTHING_TO_OFFSET;
  const decided = request.amount === null ? most : amount(request.amount);
  if (decided.greaterThan(most)) return exceeds(most);
  const taken = takeUpTo(openItems, decided);
  const last = openItems[taken.length - 1]!;
  if (kind === 'PAY' && !raises && isByRent(books, last) && last.amount !== taken.at(-1)!.amount)
    return WHOLE_MONTHS;
  const plan = {
    amount: moneyText(decided),
    parts: [...taken, ...(kind === 'OFFSET' ? takeUpTo(unasked, decided) : [])].map(asDecided),
    bills: raises ? raiseBills(books, taken, currentMonth) : [],
  };
  if (kind !== 'PAY_RIGHT_OWNER') return plan;
  const after = withDecision(books, { ...request, ...plan, id: 'new' });
  const isFreed = (item: OpenItem) =>
    item.reason === 'NOT_PROPOSED' && item.dueMonth <= latestDue(taken, currentMonth);
  const freed = openItemsOf(after, ownerId).filter(
    (item) => isFreed(item) && listRaisable(after, item).length > 0,
  );
  return { ...plan, bills: raiseBills(after, takeUpTo(freed, decided), currentMonth) };
}

export function hasRejectedRent(books: RoofBooks, of: PartnerMonth): boolean {
  return billOf(books, of)?.verdict === 'UNQUALIFIED' && isByRent(books, of);
}

/**
 * Plans the refund of money that the owner was entitled to. The amount is subtracted from the payments of the requested
 * month, or else from the newest payments. The rent of those payments is then owed again.
 */
function planReturnOfRent(books: RoofBooks, request: DecisionRequest): Plan | Refusal {
  const { ownerId, amount: asked } = request;
  const { sources, rents } = coverRents(books);
  const covers = rents.flatMap((rent) => rent.covers);
  const received = sources
    .filter(
      (one) => one.kind === 'PAID' && one.ownerId === ownerId && one.month === (request.month ?? one.month),
    )
    .toSorted((one, other) => other.month.localeCompare(one.month))
    .map((source) => {
      const sum = covers.reduce(
        (all, one) => (one.source === source ? all.plus(one.amount) : all),
        source.left,
      );
      const { partnerOrgId, month, id: paymentId } = source;
      return { reason: 'NOT_PROPOSED' as const, partnerOrgId, month, paymentId, amount: moneyText(sum) };
    });
  if (asked === null || amount(asked).greaterThan(sumOfItems(received))) return exceeds(sumOfItems(received));
  return { amount: moneyText(amount(asked)), parts: takeUpTo(received, amount(asked)), bills: [] };
}

/** The books after a decision. */
export function withDecision(books: RoofBooks, decision: Decision & Pick<Plan, 'bills'>): RoofBooks {
  return { ...withLimits(books, decision.bills), decisions: [...books.decisions, decision] };
}

function withLimits(books: RoofBooks, changes: readonly BillChange[]): RoofBooks {
  const bills = books.bills.map((bill) => {
    const { raisedTo, cutTo } = changes.findLast((one) => one.partnerBillId === bill.partnerBillId) ?? bill;
    return { ...bill, raisedTo, cutTo };
  });
  return { ...books, bills };
}

/**
 * Plans the undoing of a decision. It is refused if a payment order or a later decision relies on the decision.
 * @returns the changes that restore the earlier adjustments (`raisedTo`, `cutTo`) of the decision's bills
 */
export function planUndoing(
  books: RoofBooks,
  decision: Decision & Pick<Plan, 'bills'>,
): BillChange[] | Refusal {
  const changes: BillChange[] = [];
  for (const { before, ...change } of decision.bills) {
    const bill = books.bills.find((one) => one.partnerBillId === change.partnerBillId)!;
    const isRaise = change.raisedTo !== before.raisedTo;
    const isPaidSince = [before.worth, before.paid ?? 0].every((one) => amount(bill.paid).greaterThan(one));
    if (bill.isInOrder || (isRaise && isPaidSince)) return ORDER_RELIES;
    if (bill.cutTo !== change.cutTo || amount(bill.raisedTo).greaterThan(amount(change.raisedTo)))
      return LATER_DECISION;
    // The upward adjustment may have been reduced automatically since the decision. Undoing must not increase it again.
    const raisedTo = amount(bill.raisedTo).lessThan(amount(before.raisedTo))
      ? bill.raisedTo
      : before.raisedTo;
    changes.push(changeOf(bill, { raisedTo, cutTo: before.cutTo }));
  }
  const without = { ...books, decisions: books.decisions.filter(({ id }) => id !== decision.id) };
  const unfoundedOrders = (some: RoofBooks) =>
    coverRents(some).sources.reduce(
      (sum, one) => (one.kind === 'ORDERED' ? sum.plus(one.left) : sum),
      amount(null),
    );
  return unfoundedOrders(without).greaterThan(unfoundedOrders(books)) ? ORDER_RELIES : changes;
}

/**
 * The owner's verified bills that ask for more than is owed, oldest first, each with the amount that is too much
 * (`excess`): 30 if a bill asks for 130 yuan and 100 are owed. What is owed is counted separately for each run of
 * months with one owner and project company. Bills in a payment order, and bills that a clerk has approved anyway, are
 * left out.
 */
export function listExcesses(books: RoofBooks, ownerId: string, currentMonth: string) {
  const { sources } = coverRents(books);
  const excesses = books.mappings.flatMap((mapping) => {
    const bills = books.bills.filter(({ partnerOrgId }) => partnerOrgId === mapping.partnerOrgId);
    const isApproved = (month: string) => bills.some((bill) => bill.month === month && bill.isApproved);
    const judged = judgeBills(booksOfPartner(books, mapping, currentMonth), ({ month }) => isApproved(month));
    return bills.flatMap((bill) => {
      const judgement = judged.get(bill.month);
      const isCuttable = bill.verdict === 'VERIFIED' && !bill.isInOrder && !bill.isApproved;
      if (!isCuttable || judgement === undefined) return [];
      // `judgement.excess` can miss one case, because a rent-based bill (one that pays its own month's rent) is not
      // limited to the rent in our own bills. Another payment may already have paid that month. The part of the bill
      // for which no unpaid rent is left (`unfounded`) is then too much as well, so the larger of the two amounts
      // applies.
      const unfounded = sources.find(
        (one) => one.kind === 'NOT_ORDERED' && one.isByRent && one.bill === bill,
      )?.left;
      const excess = lesserOf(
        unfounded?.greaterThan(judgement.excess) ? unfounded : amount(judgement.excess),
        amount(judgement.rest),
      );
      if (excess.isZero()) return [];
      return ownerIn(books.owners, bill.month).ownerId === ownerId ? { bill, excess } : [];
    });
  });
  return excesses.sort((one, other) => one.bill.month.localeCompare(other.bill.month));
}

/**
 * The bills that can be adjusted downward or split: those that ask for more than is owed. For CUT, the list also has
 * the oldest rent-based bill whose adjustment would recover a debt of the owner.
 */
export function listCuttable(
  books: RoofBooks,
  { kind, ownerId }: Pick<DecisionRequest, 'kind' | 'ownerId'>,
  currentMonth: string,
) {
  const excesses = listExcesses(books, ownerId, currentMonth);
  const debtIn = (some: RoofBooks) =>
    sumOfItems(openItemsOf(some, ownerId).filter(({ reason }) => reason === 'PAID_TOO_MUCH'));
  const debt = kind === 'CUT' ? debtIn(books) : amount(null);
  for (const bill of debt.isZero() ? [] : books.bills) {
    const isFree =
      bill.verdict === 'VERIFIED' && !bill.isInOrder && !excesses.some((one) => one.bill === bill);
    const excess = lesserOf(debt, outstandingOf(bill));
    if (
      !isFree ||
      excess.isZero() ||
      bill.paymentBasis !== 'RENT' ||
      ownerIn(books.owners, bill.month).ownerId !== ownerId
    )
      continue;
    if (debtIn(withLimits(books, [cutBy(bill, excess)])).lessThan(debt))
      return [...excesses, { bill, excess }];
  }
  return excesses;
}

function cutBy(bill: RoofBill, cut: Amount): BillChange {
  const cutTo = worthOf(bill).minus(cut);
  const raisedTo = bill.raisedTo && moneyText(lesserOf(amount(bill.raisedTo), cutTo));
  return changeOf(bill, { raisedTo, cutTo: moneyText(cutTo) });
}

function planCut(books: RoofBooks, request: DecisionRequest, currentMonth: string): Plan | Refusal {
  const found = listCuttable(books, request, currentMonth).find(
    ({ bill }) => bill.month === (request.month ?? bill.month),
  );
  if (found === undefined) return NOTHING_TO_CUT;
  const { bill, excess } = found;
  const cut = request.amount === null ? excess : amount(request.amount);
  if (cut.greaterThan(excess)) return exceeds(excess);
  const plan = { amount: moneyText(cut), parts: [], bills: [cutBy(bill, cut)] };
  if (request.kind === 'CUT') return plan;

  const after = withDecision(books, { ...request, ...plan, id: 'new' });
  const company = periodCompanyOf(books, bill);
  const others = calculateAccounts(after)
    .accounts.flatMap(({ openItems }) => openItems)
    .filter((item) => item.reason === 'NOT_PROPOSED' && item.month <= reachOf(books, bill))
    .filter(
      (item) =>
        item.ownerId !== request.ownerId ||
        item.projectCompanyId !== company ||
        item.partnerOrgId !== bill.partnerOrgId,
    )
    .filter((item) => listRaisable(after, item).length > 0);
  if (others.length === 0) return NOTHING_TO_DIVIDE;
  const taken = takeUpTo(others, cut);
  const raised = raiseBills(after, taken, currentMonth);
  // A split lowers one bill, and adds the amount to bills of the owner or company that it belongs to. Refuse it if one
  // of those bills would then ask for more than is owed, and so be blocked. This happens if that bill's owner was
  // overpaid, because the overpayment counts against all of that owner's bills. The split would only block another bill
  // instead.
  if (raised.some((one) => !excessAfter(after, one, currentMonth).isZero())) return NOTHING_TO_DIVIDE;
  return { ...plan, parts: taken.map(asDecided), bills: [...plan.bills, ...raised] };
}

function canDecide(
  { kind, month, partReason }: DecisionRequest,
  item: OpenItem,
  currentMonth: string,
): boolean {
  if (kind === 'WAIT') return item.workMonth !== null;
  // A new bill is a larger step than an adjustment, so PAY creates one only if the request names the reason NO_BILL.
  if (kind === 'PAY' && item.reason === 'NO_BILL' && partReason === null) return false;
  // The current month's bill is not late yet, so it is created only if the request names that month.
  if (kind === 'PAY' && item.reason === 'NO_BILL' && item.month >= currentMonth && month === null)
    return false;
  // An advance is rent that was paid ahead, and that later bills recover through deductions. Clerks can decide about it
  // only if the request names the reason ADVANCE, and only once it is known when the owner's bills end, for example
  // after a sale. Until then `workMonth` is null, and a later bill may still deduct the advance.
  if (item.reason === 'ADVANCE') return partReason === 'ADVANCE' && item.workMonth !== null;
  if (item.reason === 'PAID_TO_OTHER_OWNER') return item.workMonth !== null;
  return (
    item.dueMonth <= currentMonth ||
    amount(item.amount).isNegative() ||
    (kind === 'GIVEN_UP' && month !== null)
  );
}

/**
 * The bills that could be adjusted upward to pay the open item. They have the item's owner, partner and project
 * company, are verified and not in a payment order, and may pay the item's month.
 */
function listRaisable(books: RoofBooks, item: OpenItem): RoofBill[] {
  const mapping = mappingOf(books, item.partnerOrgId)!;
  return books.bills.filter(
    (bill) =>
      bill.partnerOrgId === item.partnerOrgId &&
      bill.verdict === 'VERIFIED' &&
      !bill.isInOrder &&
      reachOf(books, bill) >= item.month &&
      ownerIn(books.owners, bill.month).ownerId === item.ownerId &&
      companyIn(mapping, bill.month) === item.projectCompanyId,
  );
}

/**
 * Chooses the bills whose amount due is raised, so that they pay these open items of unpaid rent.
 *
 * If an item's month has a rent-based bill (one that pays its own month's rent), that bill is raised if possible. The
 * other items of one owner, partner and project company are all added to one bill. It is the oldest bill that may pay
 * all their months and would not then be blocked for asking more than is owed. The oldest is preferred because a later
 * bill might not be due yet.
 */
function raiseBills(books: RoofBooks, openItems: readonly OpenItem[], currentMonth: string): BillChange[] {
  const hasOwnBill = (item: OpenItem) =>
    isByRent(books, item) && listRaisable(books, item).some(({ month }) => month === item.month);
  const groups = Map.groupBy(openItems, (item) =>
    [item.ownerId, item.partnerOrgId, item.projectCompanyId, hasOwnBill(item) && item.month].join(),
  );
  const changes = new Map<string, BillChange>();
  for (const own of groups.values()) {
    const last = own.toSorted((one, other) => one.month.localeCompare(other.month)).at(-1)!;
    const usable = listRaisable(books, last);
    const later = usable.filter(({ month }) => month >= last.month);
    const raises = (later.length > 0 ? later : usable.slice(-1)).map((bill) => {
      const worth = amount(changes.get(bill.partnerBillId)?.raisedTo ?? moneyText(worthOf(bill)));
      const from = worth.greaterThan(bill.paid) ? worth : amount(bill.paid);
      return changeOf(bill, { raisedTo: moneyText(from.plus(sumOfItems(own))), cutTo: bill.cutTo });
    });
    const isOnly = raises.length === 1 || hasOwnBill(last);
    const raise =
      raises.find((one) => isOnly || excessAfter(books, one, currentMonth).isZero()) ?? raises[0]!;
    changes.set(raise.partnerBillId, raise);
  }
  return [...changes.values()];
}

/**
 * The amount by which the bill would ask for more than is owed, if its amount due were raised as in `raise`. Such an
 * excess blocks the bill's payment. Zero if there would be none.
 */
export function excessAfter(books: RoofBooks, raise: BillChange, currentMonth: string): Amount {
  const { ownerId } = ownerIn(books.owners, raise.month);
  const held = listExcesses(withLimits(books, [raise]), ownerId, currentMonth).find(
    ({ bill }) => bill.partnerBillId === raise.partnerBillId,
  );
  return held?.excess ?? amount(null);
}

function changeOf(bill: RoofBill, limits: Limits): BillChange {
  const { partnerBillId, partnerOrgId, month, raisedTo, cutTo, paid } = bill;
  return {
    partnerBillId,
    partnerOrgId,
    month,
    ...limits,
    before: { raisedTo, cutTo, worth: moneyText(worthOf(bill)), paid },
  };
}

function openItemsOf(books: RoofBooks, ownerId: string): readonly OpenItem[] {
  return calculateAccounts(books).accounts.find((one) => one.ownerId === ownerId)?.openItems ?? [];
}

function latestDue(openItems: readonly OpenItem[], currentMonth: string): string {
  return [currentMonth, ...openItems.map(({ dueMonth }) => dueMonth)].sort().at(-1)!;
}

function sumOfItems(openItems: readonly DecidedItem[]): Amount {
  return sumOf(openItems.map((item) => item.amount)).abs();
}

/**
 * Takes open items in the given order until they add up to `wanted`. The last item may be taken in part. The returned
 * amounts are positive.
 */
function takeUpTo<One extends DecidedItem>(openItems: readonly One[], wanted: Amount): One[] {
  let left = wanted;
  return openItems.flatMap((item) => {
    const taken = lesserOf(left, amount(item.amount).abs());
    left = left.minus(taken);
    return taken.isZero() ? [] : { ...item, amount: moneyText(taken) };
  });
}

function asDecided({ reason, partnerOrgId, month, paymentId, amount: decided }: OpenItem): DecidedItem {
  return { reason, partnerOrgId, month, paymentId, amount: decided };
}

const refusal = (code: string, en: string, zh: string): Refusal => ({ code, message: { en, zh } });

const exceeds = (most: Amount) =>
  refusal(
    'AMOUNT_TOO_HIGH',
    `This decision can now apply to at most ${moneyText(most)}. Check the owner’s account again.`,
    `目前只有 ${moneyText(most)} 元可以这样处理，请重新查看该户主的账目。`,
  );
const NOTHING_TO_DECIDE = refusal(
  'NOTHING_TO_DECIDE',
  'This owner has no open item to which the decision applies. Rent that is not ' +
    'yet due and amounts in a payment order cannot be decided yet.',
  '该户主没有适用此处理的款项。未到期的租金和付款中的款项暂不能处理。',
);
const NO_BILL_TO_RAISE = refusal(
  'NO_BILL_TO_RAISE',
  'A supplementary payment is added to one of this owner’s bills, for ' +
    'the month of the rent or a later month. That bill must be verified ' +
    'and not in a payment order, and there is no such bill.',
  '补付须通过该户主当月或之后的一张账单进行，但目前没有已核对且不在付款单中的账单。',
);
const WHOLE_MONTHS = refusal(
  'WHOLE_MONTHS_ONLY',
  'A bill that the partner has not sent is entered at the full amount of our bill. Enter ' +
    'the total rent of one or more whole months, starting with the oldest month.',
  '缺少的账单须按我方全额补录，请从最早的账期起，填写整月租金之和。',
);
const NOTHING_TO_OFFSET = refusal(
  'NOTHING_TO_OFFSET',
  'There is nothing to offset against: this owner has no unpaid rent ' +
    'that the partner has not yet proposed for payment.',
  '该户主没有尚未拟付的租金，无法抵减。',
);
const NOTHING_TO_CUT = refusal(
  'NOTHING_TO_CUT',
  'This owner has no bill that can be adjusted. The bill must be verified, must ' +
    'not be in a payment order, and must ask for more than is owed.',
  '该户主没有已核对、不在付款单中且金额超出应付的账单。',
);
const NOTHING_TO_DIVIDE = refusal(
  'NOTHING_TO_DIVIDE',
  'The payment cannot be split: no other owner or project company has unproposed rent that ' +
    'could be added to one of its own bills. Use a downward adjustment instead.',
  '其他户主或项目公司没有可通过其账单补付的未拟付租金。请改用调减。',
);
const ORDER_RELIES = refusal(
  'ORDER_RELIES',
  'A payment order relies on this decision, so it cannot be undone.',
  '已有付款单依据此项处理，不能撤销。',
);
const LATER_DECISION = refusal(
  'LATER_DECISION',
  'A later decision has changed the same bill. Undo the later decision first.',
  '之后的另一项处理更改了同一张账单，请先撤销该项处理。',
);
export const OTHER_WAITS = refusal(
  'OTHER_DECISION_WAITS',
  'Another decision about this owner is awaiting approval. Approve or reject it first.',
  '该户主已有一项处理待批准，请先批准或驳回。',
);
