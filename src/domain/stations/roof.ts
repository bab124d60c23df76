/** A row of a ledger as typed values, and what the answers make of it (CHG-1). */

import type { OwnerHappening } from '../household-events/household-event.ts';
import type { AnsweredDoubt, Doubt } from '../imports/doubt.ts';
import type { RowRefusal } from '../imports/import.ts';
import type { PaymentCycle } from '../ledger/payment-terms.ts';
import type { AccountDetails } from '../payees/bank-account.ts';
import type { Entry } from '../payees/judge-entry.ts';
import type { DetailChanges } from '../register/fields.ts';
import type { RentPlan } from '../rent-plans/rent-plan.ts';
import { fault } from './naming-faults.ts';
import type { MappingRequest } from './station-mapping.ts';
import { OVERLAP_REASON_MAX } from './station-mapping.ts';

/** The values that stand in one cell each, under the name of their column. Null if the cell is empty or wrong. */
export const ROOF_FIELDS = [
  'platformStationId',
  'platformStationNo',
  'platformStationName',
  'householdName',
  'projectCompanyId',
  'projectCompanyName',
  'partnerName',
  'partnerStationNo',
  'partnerStationId',
  'newStationNo',
  'activeFromMonth',
  'activeToMonth',
  'returnFromMonth',
  'changeFromMonth',
  'overlapReason',
  'openingBalance',
  'holder',
  'bankName',
] as const;
export type RoofField = (typeof ROOF_FIELDS)[number];

/** An empty cell changes nothing, so this code removes a mapping's own cycle. */
export const PARTNERS_CYCLE = 'PARTNER';
export type RoofCycle = PaymentCycle | typeof PARTNERS_CYCLE;

/** What one row says about its roof. A kind of file that lacks a column says nothing there. */
export interface Roof extends Readonly<Record<RoofField, string | null>> {
  readonly sheet: string | null;
  readonly rowNo: number;
  /** Null also for a word such as 季付, until an answer gives its meaning. */
  readonly paymentCycle: RoofCycle | null;
  /** The cycle as it is written. */
  readonly cycleWord: string | null;
  readonly card: WrittenCard | null;
  /** The cells of the household register. A wrong one is left out later, and does not refuse the row (REG-3). */
  readonly details: Readonly<DetailChanges>;
  readonly leaseStart: string | null;
  /** A last day, in a row that may have no rent. `day` is null if it cannot be read. */
  readonly leaseEnd: { readonly day: string | null; readonly isEarly: boolean } | null;
  readonly paidUntil: { readonly day: string | null } | null;
  /** Each refuses the row. Those of the card go with the card. */
  readonly faults: readonly RowRefusal[];
  readonly cardFaults: readonly RowRefusal[];
  /** The columns whose cells are wrong. */
  readonly wrongColumns: readonly string[];
  /** The cells stand under other headings than their own, so they say nothing, and any may hold a card number (SEC-2). */
  readonly isShifted: boolean;
}

/** A roof as the books should have it. A value that an answer has left out is null, like an empty cell. */
export interface WantedRoof extends Roof {
  /** From all rows of the roof. */
  readonly lease?: RoofLease | undefined;
  /** A price step, or a row of a refused lease. It says nothing about its station, mapping or card. */
  readonly hasOnlyLease?: boolean;
  /** The months of a new mapping. One that `beganIn` the first month of the stored plan moves with that plan (IMP-26). */
  readonly months?: {
    readonly activeFromMonth: string;
    readonly activeToMonth: string | undefined;
    readonly beganIn: string | undefined;
  };
  /** For a stored roof: how its rent plan changes. Null if it stays. */
  readonly plan?: RowPlan | null;
  /** Like "New from", but only for the project company (CHG-7). */
  readonly movesFromMonth?: string;
  readonly seenOwner?: SeenOwner;
  /** The answer about another owner's name. */
  readonly ownerChoice?: Pick<AnsweredDoubt, 'answer' | 'when'>;
  /** The row's name is not written. If it `isDoubted`, the row may describe another house, and brings no details. */
  readonly withheldOwner?: { readonly name: string; readonly isDoubted: boolean };
  readonly event?: OwnerEvent;
  /** The question whose answer has left the card out. */
  readonly cardDoubt?: Doubt;
  readonly note?: RowRefusal;
  /** Holds back all rows of the roof. */
  readonly refusal?: RowRefusal;
}

/** An answer selects one of these. */
export type RoofChange = Partial<WantedRoof>;

export interface WrittenCard extends Entry, AccountDetails {
  /** The file names no holder, so the row's owner stands in. */
  readonly isHolderAssumed?: boolean;
  /** Only in a row that was exported from the list of failed transfers (PYE-22). */
  readonly failureKey?: string;
}

/** The rent plan that all rows of one roof state together (IMP-18). */
export interface RoofLease extends RentPlan {
  readonly first: Roof;
  /** By the number of the row. */
  readonly faults: ReadonlyMap<number, RowRefusal>;
  /** The rows after the first that have added to the plan. */
  readonly furtherRowNos: readonly number[];
  /** The file says that the months before it are paid (IMP-39). */
  readonly unpaidFromMonth?: string;
  /** A person has chosen `billFromMonth`. Only then does it move a stored plan back. */
  readonly isMonthChosen: boolean;
}

export interface RowPlan {
  readonly after: RentPlan;
  /** The stored plan that the preview has shown. */
  readonly seen: RentPlan | null;
}

/** The present owner at the time of the check. */
export interface SeenOwner {
  readonly platformStationId: string;
  readonly ownerId: string | null;
  readonly ownerName: string | null;
}

/** A sale, a death or a corrected name, with the new owner's card and numbers. It needs a second clerk (CHG-2). */
export interface OwnerEvent {
  readonly happening: OwnerHappening;
  readonly card: WrittenCard | null;
  readonly numbers: Pick<DetailChanges, 'phone' | 'idNumber'>;
}

export const NO_CARD: RoofChange = { card: null, cardFaults: [] };

/** Whether the cell is empty, as opposed to filled or wrong. */
export const isEmpty = (roof: Roof, field: RoofField): boolean =>
  roof[field] === null && !roof.wrongColumns.includes(field);

/** Identifies a row within its file. Each sheet has its own row numbers. */
export const placeOf = ({ sheet, rowNo }: Pick<Roof, 'sheet' | 'rowNo'>): string => `${sheet}/${rowNo}`;

export const END_BEFORE_BEGINNING = fault(
  'END_BEFORE_BEGINNING',
  'The mapping would end before it begins. Correct “Active from” or “Active to”.',
  '失效月份不能早于生效月份。请更正。',
);

export function faultsOf({ faults, cardFaults, activeFromMonth, activeToMonth }: Roof): RowRefusal[] {
  const endsEarly = activeFromMonth !== null && activeToMonth !== null && activeToMonth < activeFromMonth;
  return [...faults, ...cardFaults, ...(endsEarly ? [END_BEFORE_BEGINNING] : [])];
}

/** Null: the partner's cycle. Undefined: the row names none. */
export function requestedCycleOf({
  paymentCycle,
}: Pick<Roof, 'paymentCycle'>): PaymentCycle | null | undefined {
  return paymentCycle === PARTNERS_CYCLE ? null : (paymentCycle ?? undefined);
}

/** The fields of a mapping that stand in the row as they are. Empty cells change nothing. */
export function mappingRequestOf(partnerStationNo: string, roof: Roof): MappingRequest {
  return {
    partnerStationNo,
    partnerStationId: roof.partnerStationId ?? undefined,
    activeFromMonth: roof.activeFromMonth ?? undefined,
    activeToMonth: roof.activeToMonth ?? undefined,
    overlapAllowedBecause: roof.overlapReason?.slice(0, OVERLAP_REASON_MAX),
    paymentCycle: requestedCycleOf(roof),
    openingBalance: roof.openingBalance ?? undefined,
  };
}
