/** Compares an order as it stands with our own books and with the last audited order (AUD-6). */

import { type BasisChanges, latestBasis } from '../../ledger/payment-terms.ts';
import { amount } from '../../money.ts';
import { warningsOf } from '../../payees/bank-account.ts';
import { expectedRentOfBill, type RentPlan } from '../../rent-plans/rent-plan.ts';
import { type Concern, NO_DETAILS, type TermChange } from './concern.ts';

type Nullable<Name extends string> = Readonly<Record<Name, string | null>>;
type Answer = Pick<Concern, 'reason' | 'cause' | 'fact'> & Partial<Concern>;

/** The station's bill of the latest month that an earlier audit has approved. */
export type LastAudited = Nullable<'rent' | 'householdName' | 'payeeId'> & { readonly billYearMonth: string };

/** `theirs` and `ours` are the rent less deduction and frozen amount. The account is the payee's. */
export interface Standing
  extends Nullable<'theirs' | 'ours' | 'ourRent' | 'householdName' | 'payeeId'>,
    Nullable<'holder' | 'lastFour' | 'enteredBy' | 'decidedBy'> {
  readonly orderBillId: string;
  readonly billYearMonth: string;
  readonly warnings: number | null;
  /** The partner's rent, if it differs from ours only by the rounding of a period (DIF-18). */
  readonly roundedRent?: string | null;
}

/** Our bill now, and before a person raised it after the partner's had come. `withheld` is deducted or frozen. */
export interface LateEntry extends Nullable<'formerRent' | 'formerWithheld' | 'note'> {
  readonly month: string;
  readonly rent: string;
  readonly withheld: string;
  readonly actor: string;
  readonly time: string;
}

/** A waiting month has the plan's bill, which would have changed but for its order. */
type Plan = Nullable<'waitingMonths'> & RentPlan;

export function askAboutBill(
  bill: Standing,
  entries: readonly LateEntry[],
  last?: LastAudited,
  plan?: Plan,
): Concern[] {
  return [
    askAboutAmount(bill),
    askAboutPlan(bill, plan),
    ...entries.map((one) => askAboutEntry(one, last)),
    askAboutRecipient(bill, last),
  ]
    .filter((answer) => answer !== null)
    .map((answer) => ({ ...NO_DETAILS, orderBillId: bill.orderBillId, ...answer }));
}

function askAboutAmount({ theirs: now, ours: was, ourRent, roundedRent }: Standing): Answer | null {
  const rounding = amount(roundedRent ?? ourRent).minus(amount(ourRent));
  return now === was || (!rounding.isZero() && amount(now).minus(amount(was)).equals(rounding))
    ? null
    : { reason: 'DIFFERS_FROM_BOOKS', cause: 'NET_RENT', fact: `${was} ${now}`, was, now };
}

function askAboutPlan({ billYearMonth: subject, ourRent: now }: Standing, plan?: Plan): Answer | null {
  const was = expectedRentOfBill(plan, subject, plan?.waitingMonths?.includes(subject) ?? false);
  const isAbove = was !== null && amount(now).greaterThan(was);
  return isAbove ? { reason: 'ABOVE_PLAN', cause: 'PLAN', fact: `${was} ${now}`, subject, was, now } : null;
}

function askAboutEntry(entry: LateEntry, last?: LastAudited): Answer | null {
  const { month, rent, withheld, formerRent, formerWithheld, actor, note } = entry;
  const about = {
    reason: 'OUR_BILL_CHANGED',
    fact: `${month} ${entry.time}`,
    subject: month,
    actor,
    note,
  } as const;
  const exceeds = (standard: string | null) => standard !== null && amount(rent).greaterThan(standard);
  // The audit of a later month has not seen the raise of this one.
  const isOvertaken = last !== undefined && last.billYearMonth > month;
  if (exceeds(last?.rent ?? formerRent) || (isOvertaken && exceeds(formerRent)))
    return exceeds(formerRent)
      ? { ...about, cause: 'BILL_CHANGED', was: formerRent, now: rent }
      : { ...about, cause: 'BILL_ENTERED', was: last!.rent, now: rent };
  if (amount(withheld).lessThan(amount(formerWithheld)))
    return { ...about, cause: 'LESS_WITHHELD', was: formerWithheld, now: withheld };
  return last ? null : { ...about, reason: 'OUR_BILLS_LATE', cause: 'BILL_ENTERED', now: rent };
}

/** Accounts are compared if both orders have one, and else the names. */
function askAboutRecipient(bill: Standing, last?: LastAudited): Answer | null {
  const { payeeId, householdName: now } = bill;
  const [was, lastPayeeId] = [last?.householdName ?? null, last?.payeeId ?? null];
  const isRenamed = last !== undefined && was !== now;
  if (payeeId === null)
    return isRenamed ? { reason: 'OTHER_RECIPIENT', cause: 'NAME', fact: '', was, now } : null;
  const isChanged = isRenamed || warningsOf(bill.warnings!).includes('CHANGED');
  if (lastPayeeId === null ? !isChanged : lastPayeeId === payeeId) return null;
  // An older account returns by a change of the station's history, which its approver has not seen.
  const settledFor = BigInt(payeeId) > BigInt(lastPayeeId ?? 0) ? bill.decidedBy : null;
  const account = { subject: bill.holder, now: bill.lastFour, actor: bill.enteredBy };
  return { reason: 'NEW_ACCOUNT', cause: 'ACCOUNT', fact: payeeId, ...account, settledFor };
}

/** The columns of a partner that decide how much is paid, and to whom. */
export interface Terms
  extends Nullable<'tolerance' | 'roundingAllowance' | 'autoVerifyUpTo' | 'paymentCycle'> {
  readonly keepsVerdicts: number;
  /** Missing in the terms that release 0.4.0 has stored. */
  readonly comparesDeductions?: number;
  readonly paysToPayees: number;
  readonly basisChanges: BasisChanges;
}

/** The terms have the names that the audit log gives them. */
export function askAboutTerms(audited: Terms, present: Terms): TermChange[] {
  const valuesOf = ({ basisChanges, ...terms }: Terms): Record<string, TermChange['now']> => ({
    ...terms,
    keepsVerdicts: terms.keepsVerdicts === 1,
    comparesDeductions: (terms.comparesDeductions ?? present.comparesDeductions) === 1,
    paysToPayees: terms.paysToPayees === 1,
    paymentBasis: latestBasis(basisChanges),
    paymentBasisFrom: basisChanges?.at(-1)?.fromMonth ?? null,
  });
  const before = valuesOf(audited);
  return Object.entries(valuesOf(present))
    .map(([term, now]) => ({ term, was: before[term] ?? null, now }))
    .filter(({ was, now }) => was !== now);
}
