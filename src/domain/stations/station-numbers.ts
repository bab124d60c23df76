/**
 * The numbers that a partner's station has had, and when one may change (NUM-1, NUM-2). The present number names the
 * station in every month. A former number names it only in its own months, and a mistaken one in none.
 */
import type { Text } from '../text.ts';
import type { MappingRefusal } from './judge-mapping.ts';
import { changeAfter } from './periods.ts';

export interface NumberChange {
  readonly id: string;
  readonly formerNo: string;
  /** The first month of the next number. Null: the former number was a mistake. */
  readonly fromMonth: string | null;
}

export interface StationNumbers {
  /** The present number. */
  readonly partnerStationNo: string;
  /** Oldest first. */
  readonly changes: readonly NumberChange[];
}

type Renumbering = NumberChange & { readonly fromMonth: string };

/** The changes from a month, oldest first. */
export function renumberingsOf({ changes }: StationNumbers): Renumbering[] {
  return changes.filter((change): change is Renumbering => change.fromMonth !== null);
}

export function numberIn(station: StationNumbers, month: string): string {
  return changeAfter(renumberingsOf(station), month)?.formerNo ?? station.partnerStationNo;
}

/** Whether the number was really the station's in earlier months. Then no other station of the partner may have it. */
export function wasNumberOf(station: StationNumbers, stationNo: string): boolean {
  return renumberingsOf(station).some(({ formerNo }) => formerNo === stationNo);
}

/** @returns why a bill or payment of this month cannot be given under a former number; null if it can */
export function whyNumberIsOutdated(station: StationNumbers, formerNo: string, month: string): Text | null {
  if (numberIn(station, month) === formerNo) return null;
  const { partnerStationNo: present } = station;
  return {
    en: `The station number "${formerNo}" does not apply to ${month}. The station now has the number "${present}"; use this one.`,
    zh: `站号 "${formerNo}" 不适用于 ${month} 账期。该电站现在的站号是 "${present}"，请改用此站号。`,
  };
}

export interface NumberRequest {
  /** The present number. */
  readonly partnerStationNo: string;
  readonly newStationNo: string;
  /** Null corrects a mistake. */
  readonly fromMonth: string | null;
}

export interface NumberFacts extends StationNumbers {
  readonly activeFromMonth: string;
  /** The present number of another station of the partner that has the new number, or had it in earlier months. */
  readonly takenBy: string | null;
  /** Months of pushed bills that are still being processed, or whose failed tasks may be retried. */
  readonly monthsInProgress: readonly string[];
}

export interface NumberPlan {
  /** The first month that gets the new number; null if all months do. */
  readonly firstMonth: string | null;
  /** Whether the last change from a month is taken back. */
  readonly isTakenBack: boolean;
  readonly removed: readonly NumberChange[];
}

export function planNumberChange(request: NumberRequest, station: StationNumbers): NumberPlan {
  const { newStationNo, fromMonth } = request;
  const last = renumberingsOf(station).at(-1);
  const isTakenBack = fromMonth === null && last?.formerNo === newStationNo;
  const removed = station.changes.filter((change) =>
    change.fromMonth === null ? change.formerNo === newStationNo : isTakenBack && change.id === last.id,
  );
  return { firstMonth: fromMonth ?? last?.fromMonth ?? null, isTakenBack, removed };
}

export function refuseNumberChange(request: NumberRequest, facts: NumberFacts): MappingRefusal | null {
  return refuseTaken(request, facts) ?? refuseMonth(request, facts) ?? refuseWorkUnderWay(facts);
}

function refuseTaken(
  { partnerStationNo, newStationNo }: NumberRequest,
  { takenBy }: NumberFacts,
): MappingRefusal | null {
  if (takenBy === null) return null;
  if (takenBy !== newStationNo) return formerNumberOf(newStationNo, takenBy);
  const spare = `${newStationNo}-X`;
  return {
    kind: 'conflict',
    code: 'STATION_NO_IN_USE',
    fault: {
      en: `Another station of this partner has the number ${newStationNo}.`,
      zh: `该合作方的另一电站正在使用站号 ${newStationNo}。`,
    },
    remedy: {
      en: `If the two numbers were swapped, correct ${newStationNo} to a spare number such as ${spare}, then ${partnerStationNo} to ${newStationNo}, then ${spare} to ${partnerStationNo}. The bills stay with their households, so reject the unpaid ones, and have the partner send all bills of both stations again.`,
      zh: `如果两个电站的站号填反了：先把 ${newStationNo} 更正为临时站号（如 ${spare}），再把 ${partnerStationNo} 更正为 ${newStationNo}，最后把 ${spare} 更正为 ${partnerStationNo}。已有账单仍留在原户主名下，因此请把未付账单标记为不合格，并请合作方重新报送这两个电站的全部账单。`,
    },
    members: { partnerStationNo: takenBy },
  };
}

/** The partner may still send earlier months under a former number, so that number cannot name a second station. */
export function formerNumberOf(formerNo: string, presentNo: string): MappingRefusal {
  return {
    kind: 'conflict',
    code: 'FORMER_STATION_NO',
    fault: {
      en: `${formerNo} is a former number of the partner’s station ${presentNo}, and still applies to its earlier months.`,
      zh: `${formerNo} 是该合作方电站 ${presentNo} 的曾用站号，仍适用于其以前的账期。`,
    },
    remedy: {
      en: `If you mean that station, use ${presentNo}. Another station needs another number.`,
      zh: `如指该电站，请使用 ${presentNo}；其他电站须使用别的站号。`,
    },
    members: { partnerStationNo: presentNo },
  };
}

/** Each number holds for at least one month. */
function refuseMonth({ fromMonth }: NumberRequest, facts: NumberFacts): MappingRefusal | null {
  const since = renumberingsOf(facts).at(-1)?.fromMonth ?? facts.activeFromMonth;
  if (fromMonth === null || fromMonth > since) return null;
  return {
    kind: 'invalid',
    code: 'NUMBER_MONTH_TOO_EARLY',
    fault: {
      en: `Station ${facts.partnerStationNo} has had this number only since ${since}.`,
      zh: `电站 ${facts.partnerStationNo} 自 ${since} 起才使用此站号。`,
    },
    remedy: { en: 'Choose a later month, or correct the number.', zh: '请选择更晚的月份，或改为更正错误。' },
  };
}

/** Tasks name a station by its number, so they must end before it changes. */
function refuseWorkUnderWay({ partnerStationNo, monthsInProgress }: NumberFacts): MappingRefusal | null {
  if (monthsInProgress.length === 0) return null;
  const months = monthsInProgress.toSorted();
  return {
    kind: 'conflict',
    code: 'STATION_HAS_WORK_UNDER_WAY',
    fault: {
      en: `Pushed bills of station ${partnerStationNo} are still being processed, or have failed: ${months.join(', ')}.`,
      zh: `电站 ${partnerStationNo} 有报送的账单仍在处理或处理失败：${months.join('、')}。`,
    },
    remedy: {
      en: 'Wait until they are done, or retry or cancel their failed tasks. Then change the number.',
      zh: '请等待处理完成，或重试、撤销失败的任务，然后再更改站号。',
    },
    members: { months },
  };
}

export function noSuchMapping(stationNo: string, presentNo: string | null): MappingRefusal {
  return {
    kind: 'conflict',
    code: 'STATION_NOT_MAPPED',
    fault: { en: `The partner has no station ${stationNo}.`, zh: `该合作方没有站号为 ${stationNo} 的电站。` },
    remedy:
      presentNo === null
        ? { en: 'Check the number.', zh: '请检查站号。' }
        : { en: `Its number has been changed to ${presentNo}.`, zh: `其站号已改为 ${presentNo}。` },
  };
}
