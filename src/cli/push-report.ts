/** The API's answers about pushes, as far as the command line reads them. A row is one pushed bill. */

import type { PushState } from '../domain/funnel.ts';
import type { FunnelStage, PlaceName } from '../domain/place.ts';
import type { ReceiptKind } from '../domain/receipt.ts';

export interface RowsAndAmount {
  readonly rows: number;
  /** Sum of the pushed rents in CNY, as a decimal string. */
  readonly amount: string;
}

/** Says whether one bill was accepted. */
export interface Receipt {
  /** The position of the bill in the push, from 0. */
  readonly index: number;
  readonly partnerStationNo: string | null;
  readonly billYearMonth: string | null;
  /** The partner's own id for the row, if it sent one. */
  readonly rowId: string | null;
  readonly receipt: ReceiptKind;
  /** The code of a refusal, such as `INVALID_FIELD`. */
  readonly reason: string | null;
  /** Where in the push the mistake is, such as `/stations/0`. */
  readonly pointer: string | null;
  readonly message: string | null;
}

/** The immediate answer to a push. */
export interface PushReply {
  readonly pushId: string;
  readonly traceId: string;
  /** For example `ACCEPTED`, `PARTIALLY_ACCEPTED` or `REJECTED`. */
  readonly code: string;
  readonly counts: { readonly requested: number; readonly accepted: number; readonly refused: number };
  readonly amounts: { readonly requested: string; readonly accepted: string; readonly refused: string };
  /** Until then, a request with the same idempotency key counts as a repetition. */
  readonly expiresAt: string;
  readonly receipts: readonly Receipt[];
}

/** The rows that have reached one stage of processing. */
export interface FunnelStep extends RowsAndAmount {
  readonly stage: FunnelStage;
  /** Rows that reached the previous stage and stopped there, by reason. */
  readonly dropped: readonly (RowsAndAmount & { readonly reason: string })[];
  /** Rows that reached the previous stage and are waiting for this one. */
  readonly pending: RowsAndAmount;
}

/** The rows that are at one place now. Each row is at exactly one place. */
export interface PlaceSum extends RowsAndAmount {
  readonly place: PlaceName;
}

/** The progress of a push at the time `asOf`. */
export interface PushReport {
  readonly pushId: string;
  readonly traceId: string;
  readonly state: PushState;
  readonly asOf: string;
  /** Null or missing if processing is not paused. */
  readonly pausedSince?: string | null;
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
