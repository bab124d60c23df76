/**
 * Decides whether a pushed bill is accepted, from the station mapping, the earlier rows of the same push, and the bill
 * locks. The checks stand in their order of precedence: the first one that fails gives the reason (DEC-16).
 */
import type { PaymentCycle } from '../ledger/payment-terms.ts';
import { isActive, type MappingPeriod, periodText } from '../stations/mapping-period.ts';
import { type StationNumbers, whyNumberIsOutdated } from '../stations/station-numbers.ts';
import { type MonthRules, refuseMonth } from './check-row.ts';
import { pointerTo, type Refusal, refusal } from './refusal.ts';

export interface MappedStation extends MappingPeriod {
  /** Empty if none is registered. Then the partner may send any. */
  readonly partnerStationId: string;
  /** If null, bills are accepted, but they are compared only after the mapping was completed (DEC-3). */
  readonly platformStationId: string | null;
  /** Null: the cycle of the partner. */
  readonly paymentCycle?: PaymentCycle | null;
  /** Only if the station was found by a former number (NUM-3). */
  readonly renumbered?: StationNumbers | undefined;
}

/**
 * Results of the payment-lock check for a station and month; `UNKNOWN` if the check failed (ING-4). It must come
 * first: a push keeps positions in this list in a typed array, which starts filled with 0.
 */
export const LOCK_ANSWERS = ['UNKNOWN', 'FREE', 'LOCKED'] as const;
export type LockAnswer = (typeof LOCK_ANSWERS)[number];

export interface RowToJudge {
  readonly stationNo: string;
  /** Null if the partner did not send it. */
  readonly partnerStationId: string | null;
  readonly month: string;
  /** JSON pointers into the request body, such as `/stations/0` and `/stations/0/bills/3`. */
  readonly stationPointer: string;
  readonly billPointer: string;
}

export interface RowContext {
  /** Null if the partner has no station with this number. */
  readonly mapping: MappedStation | null;
  /**
   * JSON pointer to an earlier row for the same station and month that was accepted; null if there is none. Refused
   * rows do not count.
   */
  readonly acceptedBefore: string | null;
  readonly lock: LockAnswer;
  /** Without `cycles`, the month was checked with the row's own fields. */
  readonly months?: MonthRules;
}

/** The row's own fields were checked before, see `check-row.ts`. @returns null if the row is accepted */
export function judgeRow(row: RowToJudge, context: RowContext): Refusal | null {
  const { mapping, months } = context;
  if (months?.cycles !== undefined) {
    const cycle = mapping?.paymentCycle ?? months.cycles.ofPartner;
    const tooLate = refuseMonth(row.month, row.billPointer, cycle, months.currentMonth);
    if (tooLate !== null) return tooLate;
  }
  if (
    mapping !== null &&
    mapping.partnerStationId !== '' &&
    row.partnerStationId !== null &&
    row.partnerStationId !== mapping.partnerStationId
  ) {
    return refusal('INVALID_FIELD', pointerTo(row.stationPointer, 'partnerStationId'), {
      en: `Send partnerStationId as "${mapping.partnerStationId}", the registered id of station "${row.stationNo}", or ask us to change the registration. Received: "${row.partnerStationId}".`,
      zh: `电站 "${row.stationNo}" 登记的 partnerStationId 为 "${mapping.partnerStationId}"，请按此填写，或联系我方更改登记。收到的值："${row.partnerStationId}"。`,
    });
  }
  if (mapping === null) {
    return refusal('UNKNOWN_STATION', pointerTo(row.stationPointer, 'partnerStationNo'), {
      en: `Station "${row.stationNo}" is not registered. Correct the station number, or ask us to register the station.`,
      zh: `电站 "${row.stationNo}" 未登记。请更正合作方站号，或联系我方登记该电站。`,
    });
  }
  const outdated = mapping.renumbered && whyNumberIsOutdated(mapping.renumbered, row.stationNo, row.month);
  if (outdated)
    return refusal('UNKNOWN_STATION', pointerTo(row.stationPointer, 'partnerStationNo'), outdated);
  if (!isActive(mapping, row.month)) {
    const period = periodText(mapping);
    return refusal('UNKNOWN_STATION', pointerTo(row.billPointer, 'billYearMonth'), {
      en: `Station "${row.stationNo}" is registered ${period.en}, but this bill is for ${row.month}. Correct the month, or ask us to extend the registration.`,
      zh: `电站 "${row.stationNo}" 的登记账期为 ${period.zh}，而该账单的账期为 ${row.month}。请更正账期，或联系我方延长登记。`,
    });
  }
  if (context.acceptedBefore !== null) {
    return refusal('DUPLICATE_IN_PUSH', row.billPointer, {
      en: `Send only one bill for station "${row.stationNo}" and month ${row.month}. The bill at ${context.acceptedBefore} of this push was accepted.`,
      zh: `电站 "${row.stationNo}" 的 ${row.month} 账期只能有一笔账单。本次报送中 ${context.acceptedBefore} 处的账单已接收。`,
    });
  }
  // Locks belong to platform stations, so a station without one cannot be locked.
  if (mapping.platformStationId === null || context.lock === 'FREE') return null;
  if (context.lock === 'LOCKED') {
    return refusal('PAYMENT_LOCKED', row.billPointer, {
      en: `The bill of station "${row.stationNo}" for ${row.month} is being paid and cannot be changed. Send it again after the payment has ended.`,
      zh: `电站 "${row.stationNo}" 的 ${row.month} 账单正在付款，暂时不能更改。请在付款结束后重新报送。`,
    });
  }
  return refusal('PAYMENT_CHECK_UNAVAILABLE', row.billPointer, {
    en: `Could not check whether the bill of station "${row.stationNo}" for ${row.month} is being paid. Send it again later.`,
    zh: `暂时无法确认电站 "${row.stationNo}" 的 ${row.month} 账单是否正在付款。请稍后重新报送。`,
  });
}
