/** A station mapping: which platform station a partner's station is, and in which months (DEC-3). */
import type { PaymentCycle } from '../ledger/payment-terms.ts';
import { absentMonthsOf, type MappingPeriod, periodOf, returnedIn } from './mapping-period.ts';

export interface MappingFields extends MappingPeriod {
  readonly partnerOrgId: string;
  readonly partnerStationNo: string;
  /** The partner's own id of the station; empty if none is registered. Stations are looked up by their number. */
  readonly partnerStationId: string;
  /** If null, bills are stored, but not compared until the mapping was completed (DEC-3). */
  readonly platformStationId: string | null;
  readonly projectCompanyId: string;
  readonly projectCompanyName: string;
  /**
   * Why the mapping may share months with another partner's mapping of the same platform station (DEC-28); null if
   * nobody allowed it.
   */
  readonly overlapReason: string | null;
  /** Null: the cycle of the partner (AMT-3). */
  readonly paymentCycle: PaymentCycle | null;
  /** The station's rent, less payments and deductions, that is not stored here. It may be negative (AMT-8). */
  readonly openingBalance: string;
}

/** A request to create or change a mapping. Fields that are absent keep their values in an existing mapping. */
export interface MappingRequest {
  readonly partnerStationNo: string;
  /** A platform station cannot be removed from a mapping, so null leaves it unchanged. */
  readonly platformStationId?: string | null | undefined;
  /** The number of that station, by which a refusal then names it. */
  readonly platformStationNo?: string | undefined;
  readonly partnerStationId?: string | undefined;
  readonly projectCompanyId?: string | undefined;
  readonly projectCompanyName?: string | undefined;
  readonly activeFromMonth?: string | undefined;
  /** Null if the mapping has no end. */
  readonly activeToMonth?: string | null | undefined;
  /** The station returns to the partner in this month. The mapping keeps its earlier months (NUM-6). */
  readonly returnFromMonth?: string | undefined;
  /** Replaces the months between a hand-over and a return. */
  readonly absentMonths?: readonly string[] | undefined;
  /**
   * Why the mapping may share months with another partner's mapping of the same platform station. If absent, it may
   * not.
   */
  readonly overlapAllowedBecause?: string | undefined;
  /** Null removes the mapping's own cycle. */
  readonly paymentCycle?: PaymentCycle | null | undefined;
  /** With two decimals. */
  readonly openingBalance?: string | undefined;
  /** The opening balance that the user saw. If an approval has changed it since, the request is refused. */
  readonly seenOpeningBalance?: string | undefined;
  /** Why the mapping is changed, for the audit. */
  readonly reason?: string | undefined;
  /**
   * When the mapping that the user saw was last changed; null if there was no mapping. If it has changed since then,
   * the request is refused. If absent, this is not checked.
   */
  readonly seenTime?: string | null | undefined;
}

/** The length of the database column that stores why an overlap was allowed. */
export const OVERLAP_REASON_MAX = 255;

export const NO_OPENING_BALANCE = '0.00';

const REQUIRED_FIELDS = ['projectCompanyId', 'projectCompanyName', 'activeFromMonth'] as const;

/** @returns the fields that a new mapping needs and the request does not have */
export function missingFields(requested: MappingRequest): string[] {
  return REQUIRED_FIELDS.filter((field) => requested[field] === undefined);
}

/** @param before null if there is no mapping yet. Then the request must have all required fields. */
export function requestedMapping(
  partnerOrgId: string,
  before: MappingFields | null,
  requested: MappingRequest,
): MappingFields {
  return {
    partnerOrgId,
    partnerStationNo: before?.partnerStationNo ?? requested.partnerStationNo,
    partnerStationId: requested.partnerStationId ?? before?.partnerStationId ?? '',
    platformStationId: requested.platformStationId ?? before?.platformStationId ?? null,
    projectCompanyId: (requested.projectCompanyId ?? before?.projectCompanyId)!,
    projectCompanyName: (requested.projectCompanyName ?? before?.projectCompanyName)!,
    ...requestedPeriod(before, requested),
    // `judgeMapping` replaces this by `overlapAllowedBecause` if the change leads to newly shared months.
    overlapReason: before?.overlapReason ?? null,
    paymentCycle:
      requested.paymentCycle === undefined ? (before?.paymentCycle ?? null) : requested.paymentCycle,
    openingBalance: requested.openingBalance ?? before?.openingBalance ?? NO_OPENING_BALANCE,
  };
}

/** A period without any month is returned as it was requested, and `judgeMapping` refuses it. */
function requestedPeriod(before: MappingPeriod | null, requested: MappingRequest): MappingPeriod {
  const { returnFromMonth } = requested;
  const kept =
    before === null || returnFromMonth === undefined ? before : returnedIn(before, returnFromMonth);
  const activeFromMonth = (requested.activeFromMonth ?? kept?.activeFromMonth)!;
  const activeToMonth =
    requested.activeToMonth === undefined ? (kept?.activeToMonth ?? null) : requested.activeToMonth;
  const absent = requested.absentMonths ?? absentMonthsOf(kept ?? {});
  if (absent.length === 0) return { activeFromMonth, activeToMonth };
  return (
    periodOf(activeFromMonth, activeToMonth, absent) ?? {
      activeFromMonth,
      activeToMonth,
      absentMonths: absent.join(','),
    }
  );
}

export type MappingField = Exclude<keyof MappingFields, 'partnerOrgId' | 'partnerStationNo'>;

export const MAPPING_FIELDS: readonly MappingField[] = [
  'partnerStationId',
  'platformStationId',
  'projectCompanyId',
  'projectCompanyName',
  'activeFromMonth',
  'activeToMonth',
  'absentMonths',
  'overlapReason',
  'paymentCycle',
  'openingBalance',
];

export function changedFields(before: MappingFields | null, after: MappingFields): MappingField[] {
  const stored: Partial<MappingFields> = before ?? { openingBalance: NO_OPENING_BALANCE };
  return MAPPING_FIELDS.filter((field) => (stored[field] ?? null) !== (after[field] ?? null));
}

export function changesTerms(before: MappingFields, after: MappingFields): boolean {
  return before.paymentCycle !== after.paymentCycle || before.openingBalance !== after.openingBalance;
}

const SEEN_TERMS = [
  'platformStationId',
  'activeFromMonth',
  'activeToMonth',
  'paymentCycle',
  'openingBalance',
] as const;

/** The fields of a mapping that decide what is paid, and for which station. */
export type SeenTerms = {
  readonly [Field in (typeof SEEN_TERMS)[number]]?: MappingFields[Field] | undefined;
};

/** The stored terms that a change replaces. A mapping's first station replaces none. */
export function replacedTerms(before: MappingFields, after: MappingFields): SeenTerms {
  const replaced = SEEN_TERMS.filter(
    (field) => before[field] !== after[field] && (field !== 'platformStationId' || before[field] !== null),
  );
  return Object.fromEntries(replaced.map((field) => [field, before[field]]));
}
