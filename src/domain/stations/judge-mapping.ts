/**
 * Checks whether a station mapping may be created or changed. It must not share months with another partner's mapping
 * (DEC-28), and no bill may be left without a mapping (DEC-23).
 *
 * `before` is the stored mapping (null for a new one), and `after` is the mapping with the requested change. Each
 * `refuse…` function is one check, and returns null if the check passes.
 */

import type { RefusalKind } from '../refusal-kind.ts';
import { joinTexts, type Text } from '../text.ts';
import {
  ABSENT_MONTHS_MAX,
  absentMonthsOf,
  isActive,
  type MappingPeriod,
  overlapOf,
  periodText,
  reachesBeyond,
} from './mapping-period.ts';
import { changesTerms, type MappingFields, type MappingRequest } from './station-mapping.ts';

export interface MappingRefusal {
  readonly kind: RefusalKind;
  readonly code: string;
  /** The description of the error. */
  readonly fault: Text;
  /** A request that the client can send instead. */
  readonly remedy: Text;
  /** Further fields for the body of the error response. */
  readonly members?: Readonly<Record<string, unknown>>;
}

export interface StationBill {
  readonly billYearMonth: string;
  readonly paymentStatus: string;
}

export interface OtherMapping
  extends MappingPeriod,
    Pick<MappingFields, 'partnerOrgId' | 'partnerStationNo'> {
  readonly partnerName: string;
}

/** The data that was read from the database for the check. For a new mapping, only the first three are filled in. */
export interface MappingFacts {
  /** Whether the requested platform station exists. */
  readonly isPlatformStation: boolean;
  /** Another station of the same partner that is mapped to the same platform station; null if there is none. */
  readonly takenBy: string | null;
  /** Mappings of the platform station by other partners. */
  readonly others: readonly OtherMapping[];
  /** The station's bills, including deleted ones. */
  readonly bills: readonly StationBill[];
  /** Whether we have bills of our own under the platform station that the mapping had before. */
  readonly hasPlatformBills: boolean;
  /** Months with a valid earlier payment under that platform station, ascending (PAY-13). */
  readonly monthsPaidEarlier: readonly string[];
  /** Months of accepted bills that are still being processed (DEC-24). */
  readonly monthsInProgress: readonly string[];
}

export type Judgement =
  { readonly refusal: null; readonly mapping: MappingFields } | { readonly refusal: MappingRefusal };

/**
 * @param after the mapping after the requested change
 * @returns the refusal, or the mapping to store, with the reason for its overlap
 */
export function judgeMapping(
  before: MappingFields | null,
  after: MappingFields,
  requested: MappingRequest,
  facts: MappingFacts,
): Judgement {
  const refusal =
    refuseNoStation(requested, facts) ??
    refuseMonths(after, requested) ??
    refuseAbsence(after) ??
    (before === null ? null : refuseLeavingBills(before, after, requested.reason ?? null, facts)) ??
    refuseTerms(before, after, requested);
  if (refusal !== null) return { refusal };
  const overlap = judgeOverlap(before, after, requested, facts);
  if (!('overlapReason' in overlap)) return { refusal: overlap };
  const taken = refuseTaken(requested.platformStationNo ?? after.platformStationId, facts);
  if (taken !== null) return { refusal: taken };
  return { refusal: null, mapping: { ...after, ...overlap } };
}

function refuseNoStation({ platformStationId }: MappingRequest, facts: MappingFacts): MappingRefusal | null {
  if (platformStationId == null || facts.isPlatformStation) return null;
  return {
    kind: 'invalid',
    code: 'NO_SUCH_PLATFORM_STATION',
    fault: {
      en: `We have no station ${platformStationId}.`,
      zh: `我方电站 ${platformStationId} 不存在。`,
    },
    remedy: { en: 'Check the id.', zh: '请检查编号。' },
  };
}

function refuseMonths(after: MappingFields, requested: MappingRequest): MappingRefusal | null {
  const { returnFromMonth, activeToMonth } = requested;
  const endsBeforeReturn =
    returnFromMonth !== undefined && (activeToMonth ?? returnFromMonth) < returnFromMonth;
  if (isActive(after, after.activeFromMonth) && !endsBeforeReturn) return null;
  return {
    kind: 'malformed',
    code: 'END_BEFORE_BEGINNING',
    fault: {
      en: 'activeToMonth must not be before activeFromMonth.',
      zh: 'activeToMonth 不能早于 activeFromMonth。',
    },
    remedy: { en: 'Correct the months.', zh: '请更正月份。' },
  };
}

function refuseAbsence(after: MappingFields): MappingRefusal | null {
  if (absentMonthsOf(after).length <= ABSENT_MONTHS_MAX) return null;
  return {
    kind: 'invalid',
    code: 'ABSENCE_TOO_LONG',
    fault: {
      en: `A station can be away from a partner for at most ${ABSENT_MONTHS_MAX} months.`,
      zh: `电站离开合作方的时间不能超过 ${ABSENT_MONTHS_MAX} 个月。`,
    },
    remedy: { en: 'Check the month of the return.', zh: '请检查回归月份。' },
  };
}

/** The cycle and the opening balance decide how much is paid, so a change needs a reason even without bills (AMT-8). */
function refuseTerms(
  before: MappingFields | null,
  after: MappingFields,
  { reason }: MappingRequest,
): MappingRefusal | null {
  if (before === null || !changesTerms(before, after) || reason !== undefined) return null;
  return {
    kind: 'invalid',
    code: 'REASON_NEEDED',
    fault: {
      en: `This changes the payment cycle or the opening balance of station ${before.partnerStationNo}.`,
      zh: `此更改涉及电站 ${before.partnerStationNo} 的付款周期或期初余额。`,
    },
    remedy: { en: 'Send a reason.', zh: '请填写原因。' },
  };
}

function refuseTaken(station: string | null, { takenBy }: MappingFacts): MappingRefusal | null {
  if (takenBy === null) return null;
  return {
    kind: 'conflict',
    code: 'PLATFORM_STATION_TAKEN',
    fault: {
      en: `Another station of this partner, ${takenBy}, is already mapped to our station ${station}.`,
      zh: `该合作方的另一电站 ${takenBy} 已关联到我方电站 ${station}。`,
    },
    remedy: {
      en:
        'Two stations of a partner cannot be mapped to the same station of ours. If the ' +
        'partner has renumbered the station, change the number of the existing mapping.',
      zh: '同一合作方的两个电站不能关联到同一我方电站。如合作方更换了站号，请在现有的站号对照中更改站号。',
    },
    members: { partnerStationNo: takenBy },
  };
}

/**
 * Months that are shared with another partner's mapping need a reason.
 * An overlap that exists already needs no new reason, so that it can be made smaller (DEC-28).
 * @returns the reason to store with the mapping, or the refusal
 */
function judgeOverlap(
  before: MappingFields | null,
  after: MappingFields,
  requested: MappingRequest,
  { others }: MappingFacts,
): Pick<MappingFields, 'overlapReason'> | MappingRefusal {
  const { platformStationId } = after;
  if (platformStationId === null) return { overlapReason: null };
  const shared = others.flatMap((other) => {
    const period = overlapOf(after, other);
    return period === null ? [] : [{ other, period }];
  });
  if (shared.length === 0) return { overlapReason: null };
  // The old months count only if the mapping stays with the same platform station.
  const previous = before?.platformStationId === platformStationId ? before : null;
  const sinceReturn = { activeFromMonth: requested.returnFromMonth ?? '', activeToMonth: null };
  const newlyShared = shared
    .filter(({ period }) => previous === null || reachesBeyond(period, previous))
    // The other mapping must end before the return, and not before an overlap that was allowed earlier.
    .map(({ other, period }) => ({ other, period: overlapOf(period, sinceReturn) ?? period }));
  if (newlyShared.length === 0) return { overlapReason: previous?.overlapReason ?? null };
  if (requested.overlapAllowedBecause !== undefined)
    return { overlapReason: requested.overlapAllowedBecause };
  const overlapText = joinTexts(
    newlyShared.map(({ other, period }) => {
      const shown = periodText(period);
      return {
        en: `station ${other.partnerStationNo} of partner ${other.partnerName} is also mapped to it ${shown.en}`,
        zh: `合作方“${other.partnerName}”的电站 ${other.partnerStationNo} 在 ${shown.zh}也关联到该电站`,
      };
    }),
  );
  const station = requested.platformStationNo ?? platformStationId;
  const overlaps = newlyShared.map(({ other, period }) => ({
    partnerOrgId: other.partnerOrgId,
    partnerName: other.partnerName,
    partnerStationNo: other.partnerStationNo,
    activeFromMonth: other.activeFromMonth,
    activeToMonth: other.activeToMonth,
    sharedFromMonth: period.activeFromMonth,
    sharedToMonth: period.activeToMonth,
  }));
  return {
    kind: 'conflict',
    code: 'MAPPING_OVERLAP',
    fault: {
      en: `Two partners could be paid for our station ${station}: ${overlapText.en}.`,
      zh: `我方电站 ${station} 可能向两个合作方付款：${overlapText.zh}。`,
    },
    remedy: {
      en: 'End the other mapping earlier (activeToMonth), choose other months, or send allowOverlap: true with a reason.',
      zh: '请提前结束另一条站号对照（activeToMonth）、选择其他账期，或发送 allowOverlap: true 并说明原因。',
    },
    members: { overlaps, toConfirm: { allowOverlap: true } },
  };
}

/** Refuses a change that would leave bills without a mapping, or that affects bills and has no reason (DEC-23). */
function refuseLeavingBills(
  before: MappingFields,
  after: MappingFields,
  reason: string | null,
  facts: MappingFacts,
): MappingRefusal | null {
  const { bills } = facts;
  const refusal =
    refuseMove(before, after, facts) ??
    refuseLeavingPayments(before, after, facts) ??
    refuseOpenBills(before, after, facts);
  if (refusal !== null) return refusal;
  const affected = changesIdOrCompany(before, after) ? bills : bills.filter(isCutOff(before, after));
  if (affected.length === 0 || reason !== null) return null;
  return {
    kind: 'invalid',
    code: 'REASON_NEEDED',
    fault: {
      en: `This change affects ${affected.length} bills of station ${before.partnerStationNo}.`,
      zh: `此更改涉及电站 ${before.partnerStationNo} 的 ${affected.length} 笔账单。`,
    },
    remedy: { en: 'Send a reason.', zh: '请填写原因。' },
  };
}

/** Whether the mapping changes from one platform station to another. */
export function isMoving(before: MappingFields, after: MappingFields): boolean {
  return before.platformStationId !== null && before.platformStationId !== after.platformStationId;
}

/** Bills of both sides were compared and paid under the old platform station, so a mapping with bills cannot move. */
function refuseMove(
  before: MappingFields,
  after: MappingFields,
  { bills, hasPlatformBills }: MappingFacts,
): MappingRefusal | null {
  if (!isMoving(before, after) || (bills.length === 0 && !hasPlatformBills)) return null;
  const { partnerStationNo } = before;
  return {
    kind: 'conflict',
    code: 'MAPPING_HAS_BILLS',
    fault: {
      en:
        `Station ${partnerStationNo} already has bills under one of our ` +
        'stations, so it cannot be mapped to another one.',
      zh: `电站 ${partnerStationNo} 在现在的我方电站下已有账单，不能改为关联到其他电站。`,
    },
    remedy: {
      en:
        'If the number is wrong, correct it (POST /station-numbers). If the partner has no ' +
        'such station, also end this mapping (activeToMonth). Our correct station can then ' +
        'get the number, and the partner must send the bills again.',
      zh: '如站号填错，请更正站号（POST /station-numbers）；如该电站不属于此合作方，还须结束此站号对照（activeToMonth）。之后即可把原站号用于正确的我方电站，并请合作方重新报送账单。',
    },
  };
}

/**
 * An earlier payment names the platform station. After a move, the bills of the partner's station would not find it, and
 * would be paid again. A mapping may lose months, because the payment still counts if it gets them back.
 */
function refuseLeavingPayments(
  before: MappingFields,
  after: MappingFields,
  { monthsPaidEarlier: months }: MappingFacts,
): MappingRefusal | null {
  if (!isMoving(before, after) || months.length === 0) return null;
  const { partnerStationNo } = before;
  return {
    kind: 'conflict',
    code: 'MAPPING_HAS_EARLIER_PAYMENTS',
    fault: {
      en:
        `Station ${partnerStationNo} has earlier payments ` +
        `(${months.join(', ')}), so it cannot be mapped to another of our ` +
        'stations.',
      zh: `电站 ${partnerStationNo} 已有历史付款（${months.join('、')}），不能改为关联到其他电站。`,
    },
    remedy: {
      en: 'Reverse them, change the mapping, and import them again.',
      zh: '请先冲销这些历史付款，更改站号对照后再重新导入。',
    },
    members: { months },
  };
}

/** Bills with these statuses need no further payment. */
const CLOSED_STATUSES = new Set(['PAID', 'SETTLED', 'UNQUALIFIED', 'NOT_APPLICABLE']);

/** Refuses to drop months with unpaid bills: they could still be paid, but the partner could not correct them. */
function refuseOpenBills(
  before: MappingFields,
  after: MappingFields,
  { bills, monthsInProgress }: MappingFacts,
): MappingRefusal | null {
  const open = bills
    .filter((bill) => !CLOSED_STATUSES.has(bill.paymentStatus))
    .map((bill) => bill.billYearMonth);
  const losingMapping = [...open, ...monthsInProgress].filter((billYearMonth) =>
    isCutOff(before, after)({ billYearMonth }),
  );
  const months = [...new Set(losingMapping)].sort();
  if (months.length === 0) return null;
  return {
    kind: 'conflict',
    code: 'MAPPING_HAS_OPEN_BILLS',
    fault: {
      en: `Station ${before.partnerStationNo} has unpaid bills in months that the mapping would no longer include: ${months.join(', ')}.`,
      zh: `电站 ${before.partnerStationNo} 在站号对照将不再包含的账期内仍有未付账单：${months.join('、')}。`,
    },
    remedy: {
      en: 'Keep these months in the mapping, or first pay the bills or reject them (UNQUALIFIED).',
      zh: '请保留这些账期，或先付款或将账单标记为 UNQUALIFIED（不合格）。',
    },
    members: { months },
  };
}

/** Returns a test for bills whose month the mapping includes before the change, but not after it. */
function isCutOff(before: MappingFields, after: MappingFields) {
  return ({ billYearMonth }: Pick<StationBill, 'billYearMonth'>) =>
    isActive(before, billYearMonth) && !isActive(after, billYearMonth);
}

function changesIdOrCompany(before: MappingFields, after: MappingFields): boolean {
  return (['partnerStationId', 'projectCompanyId', 'projectCompanyName'] as const).some(
    (field) => before[field] !== after[field],
  );
}
