/** Numbers the rows of a push by station number, then by month, so that the rows of a station lie together (ING-6). */
import type { ReadPush } from './check-rows.ts';

/** The rows' indexes in the request, sorted. `[2, 0, 1]` means that the third row of the request has row number 1. */
export type RowOrder = Uint32Array;

/** Stands for a station number that is missing or unreadable. Such rows are refused, and are sorted first. */
const NO_STATION_NO = '';

/** Gives a station's present number for a former one, so that its rows get one task under both (NUM-3). */
export type PresentNoOf = (sentNo: string | null) => string | null;
export const AS_SENT: PresentNoOf = (sentNo) => sentNo;

export function orderRows(push: ReadPush, presentNoOf: PresentNoOf = AS_SENT): RowOrder {
  const { rows } = push;
  const ranks = rankStations(push, presentNoOf);
  return Uint32Array.from({ length: rows.length }, (_, index) => index).sort(
    (a, b) =>
      ranks[rows.stationIndex(a)]! - ranks[rows.stationIndex(b)]! ||
      rows.monthNumber(a) - rows.monthNumber(b) ||
      a - b,
  );
}

/**
 * Returns a rank for each station entry; entries of the same station have the same rank. Station numbers are compared
 * by code units, which gives the same order on every machine.
 */
function rankStations({ stations }: ReadPush, presentNoOf: PresentNoOf): Uint32Array {
  // An entry is one occurrence of a station in the request; CSV has one on each line. Entries with equal fields share
  // one stored "content". So the contents are ranked, and each entry gets the rank of its content. The "shown" number
  // is the station number as it was sent, even if it is invalid.
  const stationNos = Array.from(
    { length: stations.contentCount },
    (_, at) => presentNoOf(stations.shownStationNoOf(at)) ?? NO_STATION_NO,
  );
  const sorted = [...new Set(stationNos)].sort((a, b) => (a < b ? -1 : a > b ? 1 : 0));
  const rankOf = new Map(sorted.map((number, rank) => [number, rank]));
  const contentRanks = stationNos.map((number) => rankOf.get(number)!);
  return Uint32Array.from(
    { length: stations.length },
    (_, index) => contentRanks[stations.contentIndex(index)]!,
  );
}

/** A station with an accepted row. Its range may also contain refused rows. */
export interface StationRange {
  readonly partnerStationNo: string;
  /** Row numbers begin with 1. The last row belongs to the range. */
  readonly firstRowNo: number;
  readonly lastRowNo: number;
}

/** @returns the stations with accepted rows, and the number of all stations in the push */
export function stationRanges(
  order: RowOrder,
  rows: { isAccepted(index: number): boolean; stationNoOf(index: number): string | null },
): { ranges: StationRange[]; stationCount: number } {
  const stationNoAt = (position: number) => rows.stationNoOf(order[position]!) ?? NO_STATION_NO;
  const ranges: StationRange[] = [];
  let stationCount = 0;
  for (let first = 0; first < order.length;) {
    const partnerStationNo = stationNoAt(first);
    let end = first;
    let hasAccepted = false;
    for (; end < order.length && stationNoAt(end) === partnerStationNo; end++) {
      hasAccepted ||= rows.isAccepted(order[end]!);
    }
    if (hasAccepted) ranges.push({ partnerStationNo, firstRowNo: first + 1, lastRowNo: end });
    if (partnerStationNo !== NO_STATION_NO) stationCount += 1;
    first = end;
  }
  return { ranges, stationCount };
}
