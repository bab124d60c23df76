/**
 * The problems in the example (its scenes), and where they occur. Each one has a cause that happens in real life.
 * They are at fixed stations and months and never random.
 */
import { type ExamplePartner, HEGUANG, QINGGENG } from './partners.ts';

export interface StationMonth {
  readonly partner: ExamplePartner;
  /** The partner's stations are counted from 1. */
  readonly station: number;
  readonly month: string;
}

/** The clerk's spreadsheet wrote the month in another format. */
export const BAD_MONTH: StationMonth = { partner: QINGGENG, station: 14, month: '2026-10' };
export const BAD_MONTH_TEXT = '2026/10';

/** A correction was sent as a negative rent, which is not allowed. */
export const NEGATIVE_RENT: StationMonth = { partner: QINGGENG, station: 27, month: '2026-03' };
export const NEGATIVE_RENT_TEXT = '-56.20';

/** The partner's export wrote the last bill of a page twice. */
export const DUPLICATE: StationMonth = { partner: HEGUANG, station: 9, month: '2026-06' };

/** A station that was sold and has no mapping any more. */
export const UNKNOWN_STATION = { partner: HEGUANG, partnerStationNo: 'HG411621-0999', month: '2026-10' };

/** A payment order has locked this month before the push arrives (ING-4). */
export const LOCKED_BEFORE: StationMonth = { partner: QINGGENG, station: 33, month: '2026-04' };

/** A payment order locks this month after the push was accepted and before its bills are stored (STA-9). */
export const LOCKED_MEANWHILE: StationMonth = { partner: QINGGENG, station: 41, month: '2026-09' };

/** The station has a mapping, but without a platform station (DEC-3). */
export const NO_PLATFORM_STATION = { partner: HEGUANG, station: 22 };

/**
 * An operator cancelled the snapshot task of this station. Until a person decides, its account is not refreshed
 * (SNP-1).
 */
export const SNAPSHOT_CANCELLED = { partner: HEGUANG, station: 31 };
export const SNAPSHOT_CANCELLED_REASON =
  'Roof under legal dispute: its payment read model is frozen until the case is decided';

/**
 * The meters were read with a wrong factor. The correction arrives while the regular file is still being processed, so
 * the regular file's bills for these stations and months become SUPERSEDED.
 */
export const CORRECTED = {
  partner: QINGGENG,
  stations: [5, 18, 52],
  months: ['2026-08', '2026-09', '2026-10'],
};
/** "Correction of the meter factor" */
export const CORRECTED_REMARK = '电表倍率更正';

/** The export of September was forgotten and sent after that of October, so its bills are STALE. */
export const LATE = { partner: HEGUANG, stations: [3, 12], months: ['2026-08', '2026-09'] };
export const DATA_VERSION = { main: 20261031, late: 20260930 };

/** The demo requests the snapshots up to this month for all bills, also for those that only the partner has. */
export const LAST_OPEN_MONTH = '2026-08';

/** These later months are not open for payment yet, so they have no snapshot (SNP-3). */
export const NO_SNAPSHOT: readonly StationMonth[] = [
  { partner: QINGGENG, station: 2, month: '2026-10' },
  { partner: QINGGENG, station: 23, month: '2026-10' },
  { partner: QINGGENG, station: 46, month: '2026-09' },
  { partner: QINGGENG, station: 46, month: '2026-10' },
  { partner: HEGUANG, station: 16, month: '2026-10' },
  { partner: HEGUANG, station: 35, month: '2026-10' },
];

/** We have no account for this station, so only the partner has bills for it. */
export const NO_PLATFORM_ACCOUNT = { partner: QINGGENG, station: 57 };

/**
 * We booked the electricity of a replaced meter twice. This gives differences of more than 100 yuan, which a person
 * must settle.
 */
export const BOOKED_TWICE: readonly StationMonth[] = [
  { partner: QINGGENG, station: 28, month: '2026-05' },
  { partner: QINGGENG, station: 37, month: '2026-06' },
  { partner: QINGGENG, station: 52, month: '2026-05' },
  { partner: HEGUANG, station: 24, month: '2026-07' },
  { partner: HEGUANG, station: 32, month: '2026-08' },
  { partner: HEGUANG, station: 19, month: '2026-10' },
];

/** The partner sent no bill for these months, although the station's mapping is active (COV-5). */
export const NEVER_SENT: readonly StationMonth[] = [
  { partner: QINGGENG, station: 38, month: '2026-10' },
  { partner: HEGUANG, station: 27, month: '2026-10' },
];

export function isAt(scene: StationMonth, orgCode: string, station: number, month: string): boolean {
  return scene.partner.orgCode === orgCode && scene.station === station && scene.month === month;
}

export function isOneOf(
  scenes: readonly StationMonth[],
  orgCode: string,
  station: number,
  month: string,
): boolean {
  return scenes.some((scene) => isAt(scene, orgCode, station, month));
}
