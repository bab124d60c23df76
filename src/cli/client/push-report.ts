/** The API's answers about pushes, as far as the command line reads them. A row is one pushed bill. */

import type { FunnelStep, PushState, Share } from '../../domain/pushes/funnel.ts';
import type { FunnelStage, PlaceName } from '../../domain/pushes/place.ts';
import type { PushDelay } from '../../domain/pushes/push-delay.ts';
import type { PushAmounts, PushCounts } from '../../domain/pushes/push-outcome.ts';
import type { Receipt } from '../../domain/pushes/receipt.ts';

/** A receipt as the command line prints it. The reason may be any code that the server sends. */
export type PrintedReceipt = Omit<Receipt, 'contentHash' | 'reason'> & { readonly reason: string | null };

/** The immediate answer to a push. */
export interface PushReply {
  readonly pushId: string;
  readonly pushNo: string;
  readonly traceId: string;
  /** For example `ACCEPTED`, `PARTIALLY_ACCEPTED` or `REJECTED`. */
  readonly code: string;
  readonly counts: PushCounts;
  readonly amounts: PushAmounts;
  /** Until then, a request with the same idempotency key counts as a repetition. */
  readonly expiresAt: string;
  readonly receipts: readonly PrintedReceipt[];
}

/** The rows that are at one place now. Each row is at exactly one place. */
export interface PlaceSum extends Share {
  readonly place: PlaceName;
}

/** The progress of a push at the time `asOf`. */
export interface PushReport {
  readonly pushId: string;
  readonly pushNo: string;
  readonly traceId: string;
  readonly state: PushState;
  readonly asOf: string;
  /** Null if processing is not paused. */
  readonly pausedSince: string | null;
  /** Null if no lost worker and no lock delays the push. */
  readonly delayedBy: PushDelay | null;
  /** The overall result of saving the stations. Null until each station has had its first attempt. */
  readonly stationOutcome: string | null;
  readonly funnel: readonly FunnelStep[];
  readonly places: readonly PlaceSum[];
}

export function rowsAt(report: PushReport, place: PlaceName): number {
  return report.places.find((sum) => sum.place === place)?.rows ?? 0;
}

export function rowsThatReached(report: PushReport, stage: FunnelStage): number {
  return report.funnel.find((step) => step.stage === stage)?.rows ?? 0;
}

export function rowsInProgress(report: PushReport): number {
  return report.funnel.reduce((sum, step) => sum + step.pending.rows, 0);
}
