/**
 * The place of a pushed bill says how far it has been processed. A bill has exactly one place at any time (COV-2).
 * Places are stored as numbers, so a number must never change its meaning.
 */
import type { StageName } from '../tasks/stage.ts';

export const Place = {
  /** Refused because of its data. */
  INVALID: 1,
  /** Refused by the check for payment locks. */
  LOCKED: 2,
  STATION_PENDING: 3,
  STATION_FAILED: 4,
  /** Not written, because a later push had written the bill already. */
  STALE: 5,
  /** Written, but replaced by a later push before its processing ended. */
  SUPERSEDED: 6,
  DIFF_PENDING: 7,
  DIFF_FAILED: 8,
  /** Compared, but not processed further, because the partner pays its households itself. */
  PAYMENT_DISABLED: 9,
  ACCOUNT_PENDING: 10,
  ACCOUNT_FAILED: 11,
  /** The refresh of its account failed repeatedly, and the task continued without it. */
  SKIPPED: 12,
  SNAPSHOT_PENDING: 13,
  SNAPSHOT_FAILED: 14,
  /** Processed, but the month has no snapshot from which bills are selected for payment. */
  NO_SNAPSHOT: 15,
  /** Completely processed: the snapshot shows this bill. */
  CURRENT: 16,
  CANCELLED: 17,
} as const;
export type PlaceName = keyof typeof Place;
export type Place = (typeof Place)[PlaceName];

/** The steps of the funnel, in order (COV-1). */
export const FUNNEL_STAGES = [
  'requested',
  'valid',
  // Not refused because of a bill lock.
  'unlocked',
  // Written as the partner's bill.
  'committed',
  // Compared with our own bill.
  'inDifference',
  'paymentEnabled',
  'refreshed',
  'snapshotCurrent',
] as const;
export type FunnelStage = (typeof FUNNEL_STAGES)[number];

/**
 * The last funnel stage that a bill in this place has reached, and whether it is still being processed (`under way`),
 * has failed (`exception`), has ended without an error (`named end`), or has reached the last stage (`goal`).
 */
interface PlaceMeaning {
  readonly reached: FunnelStage;
  readonly kind: 'under way' | 'exception' | 'named end' | 'goal';
}

/**
 * A bill can become SUPERSEDED or CANCELLED at several stages. So its row also stores the first funnel stage that it
 * did not reach (`left_at`), which takes precedence over `reached` (DEC-22).
 */
export const PLACE_MEANINGS: Readonly<Record<PlaceName, PlaceMeaning>> = {
  INVALID: { reached: 'requested', kind: 'exception' },
  LOCKED: { reached: 'valid', kind: 'exception' },
  STATION_PENDING: { reached: 'unlocked', kind: 'under way' },
  STATION_FAILED: { reached: 'unlocked', kind: 'exception' },
  STALE: { reached: 'unlocked', kind: 'named end' },
  SUPERSEDED: { reached: 'committed', kind: 'named end' },
  DIFF_PENDING: { reached: 'committed', kind: 'under way' },
  DIFF_FAILED: { reached: 'committed', kind: 'exception' },
  PAYMENT_DISABLED: { reached: 'inDifference', kind: 'named end' },
  ACCOUNT_PENDING: { reached: 'paymentEnabled', kind: 'under way' },
  ACCOUNT_FAILED: { reached: 'paymentEnabled', kind: 'exception' },
  SKIPPED: { reached: 'paymentEnabled', kind: 'exception' },
  SNAPSHOT_PENDING: { reached: 'refreshed', kind: 'under way' },
  SNAPSHOT_FAILED: { reached: 'refreshed', kind: 'exception' },
  // No snapshot is out of date, and the bill can be paid. Its row still stores the last stage as `left_at`.
  NO_SNAPSHOT: { reached: 'snapshotCurrent', kind: 'goal' },
  CURRENT: { reached: 'snapshotCurrent', kind: 'goal' },
  CANCELLED: { reached: 'unlocked', kind: 'exception' },
};

/** The places of a bill that a stage has not finished: it is pending there, or has failed and can be retried. */
export const WAITING_FOR_STATION: readonly PlaceName[] = ['STATION_PENDING', 'STATION_FAILED'];
export const WAITING_FOR_DIFF: readonly PlaceName[] = ['DIFF_PENDING', 'DIFF_FAILED'];
export const WAITING_FOR_ACCOUNT: readonly PlaceName[] = ['ACCOUNT_PENDING', 'ACCOUNT_FAILED'];
export const WAITING_FOR_SNAPSHOT: readonly PlaceName[] = ['SNAPSHOT_PENDING', 'SNAPSHOT_FAILED'];

/** The stage that must process a bill in this place next. */
export const WAITS_FOR_STAGE: Readonly<Partial<Record<PlaceName, StageName>>> = {
  STATION_PENDING: 'bill-station',
  DIFF_PENDING: 'income-diff',
  ACCOUNT_PENDING: 'account-shard',
  SNAPSHOT_PENDING: 'bill-snapshot',
};

export interface RowsAtPlace {
  readonly place: PlaceName;
  readonly rows: number;
}

export function awaitedStages(places: readonly RowsAtPlace[]): StageName[] {
  return places.flatMap(({ place, rows }) => (rows > 0 ? (WAITS_FOR_STAGE[place] ?? []) : []));
}

export function placesOf(...kinds: readonly PlaceMeaning['kind'][]): PlaceName[] {
  return (Object.keys(PLACE_MEANINGS) as PlaceName[]).filter((place) =>
    kinds.includes(PLACE_MEANINGS[place].kind),
  );
}

/** The places that mean that a bill has reached this stage of the funnel. Short of the goal, `left_at` decides if it is set. */
export function placesThatReached(stage: FunnelStage): PlaceName[] {
  return (Object.keys(PLACE_MEANINGS) as PlaceName[]).filter(
    (place) => funnelStageNumber(PLACE_MEANINGS[place].reached) >= funnelStageNumber(stage),
  );
}

/** Whether the move makes failed bills continue. Their push is then in progress again (COV-4). */
export function isReopening(move: { readonly from: readonly PlaceName[]; readonly to: PlaceName }): boolean {
  const isUnderWay = PLACE_MEANINGS[move.to].kind === 'under way';
  return isUnderWay && move.from.some((place) => PLACE_MEANINGS[place].kind === 'exception');
}

export const PLACE_NAMES = Object.keys(Place) as [PlaceName, ...PlaceName[]];
const NAMES_BY_NUMBER = new Map<number, PlaceName>(PLACE_NAMES.map((name) => [Place[name], name]));

/** @throws Error if the number is not a place */
export function placeName(place: number): PlaceName {
  const name = NAMES_BY_NUMBER.get(place);
  if (name === undefined) throw new Error(`${place} is not a place`);
  return name;
}

/** The number stored as `left_at` for the funnel stage that a row did not reach. */
export function funnelStageNumber(stage: FunnelStage): number {
  return FUNNEL_STAGES.indexOf(stage);
}
