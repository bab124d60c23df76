/**
 * Judges the rows of a push and stores which are accepted. `index` is a row's position in the request.
 *
 * Refusals are not stored, only the few numbers from which `refusal` computes them again. So a push with only refused
 * rows takes no more memory than another.
 */
import { centsText } from '../../../domain/decimal-text.ts';
import type { IgnoredField } from '../../../domain/pushes/ignored-fields.ts';
import {
  judgeRow,
  LOCK_ANSWERS,
  type LockAnswer,
  type MappedStation,
} from '../../../domain/pushes/judge-row.ts';
import {
  type PushAmounts,
  type PushCode,
  type PushCounts,
  pushCode,
} from '../../../domain/pushes/push-outcome.ts';
import type { Refusal } from '../../../domain/pushes/refusal.ts';
import { billPointer, hasInvalidFields, type ReadPush } from './check-rows.ts';
import { AS_SENT, type PresentNoOf } from './row-order.ts';

/** Returns null if the partner has no such station. */
export type MappingOf = (stationIndex: number) => MappedStation | null;

const NO_DUPLICATE = 0;

export class AcceptanceResults {
  readonly #push: ReadPush;
  readonly #mappingOf: MappingOf;
  readonly #presentNoOf: PresentNoOf;
  /** For each row, the result of the check for a bill lock, as a position in LOCK_ANSWERS. It starts as 0, UNKNOWN. */
  readonly #locks: Uint8Array;
  readonly #accepted: Uint8Array;
  /** For each row, the index of the accepted row that it duplicates, plus one; 0 if there is none. */
  readonly #acceptedBefore: Uint32Array;
  #lastAccepted: number | null = null;
  #acceptedCount = 0;
  #acceptedCents = 0n;

  constructor(push: ReadPush, mappingOf: MappingOf, presentNoOf: PresentNoOf = AS_SENT) {
    this.#presentNoOf = presentNoOf;
    this.#push = push;
    this.#mappingOf = mappingOf;
    this.#locks = new Uint8Array(push.rows.length);
    this.#accepted = new Uint8Array(push.rows.length);
    this.#acceptedBefore = new Uint32Array(push.rows.length);
  }

  get acceptedCount(): number {
    return this.#acceptedCount;
  }

  get acceptedCents(): bigint {
    return this.#acceptedCents;
  }

  isAccepted(index: number): boolean {
    return this.#accepted[index] === 1;
  }

  mappingOf(index: number): MappedStation | null {
    return this.#mappingOf(this.#push.rows.stationIndex(index));
  }

  /** The number under which the row is stored: the station's present one, or else the one that was sent. */
  stationNoOf(index: number): string | null {
    const { rows, stations } = this.#push;
    return this.#presentNoOf(stations.shownStationNo(rows.stationIndex(index)));
  }

  /** The index of the accepted row that this one duplicates; null if there is none. */
  acceptedBefore(index: number): number | null {
    const before = this.#acceptedBefore[index]!;
    return before === NO_DUPLICATE ? null : before - 1;
  }

  /** Without an answer a lock is `UNKNOWN`, and a row that depends on it is refused (ING-4). */
  setLock(index: number, answer: LockAnswer): void {
    this.#locks[index] = LOCK_ANSWERS.indexOf(answer);
  }

  /** Must be called once for each row, sorted by station and month, so that a duplicate follows the accepted row. */
  judge(index: number): void {
    if (hasInvalidFields(this.#push, index)) return;
    const last = this.#lastAccepted;
    if (last !== null && this.#isSameStationMonth(last, index)) this.#acceptedBefore[index] = last + 1;
    if (this.refusal(index) !== null) return;
    this.#accepted[index] = 1;
    this.#lastAccepted = index;
    this.#acceptedCount += 1;
    this.#acceptedCents += this.#push.rows.rentCents(index);
  }

  /** Null if the row is accepted, and also if it has invalid fields. `refusalOf` in `receipts.ts` covers those. */
  refusal(index: number): Refusal | null {
    if (hasInvalidFields(this.#push, index)) return null;
    const { rows, stations } = this.#push;
    const stationIndex = rows.stationIndex(index);
    const before = this.acceptedBefore(index);
    return judgeRow(
      {
        stationNo: stations.shownStationNo(stationIndex)!,
        partnerStationId: stations.partnerStationId(stationIndex),
        month: rows.month(index),
        stationPointer: stations.pointer(stationIndex),
        billPointer: billPointer(this.#push, index),
      },
      {
        mapping: this.mappingOf(index),
        months: this.#push.rules,
        lock: LOCK_ANSWERS[this.#locks[index]!]!,
        acceptedBefore: before === null ? null : billPointer(this.#push, before),
      },
    );
  }

  #isSameStationMonth(a: number, b: number): boolean {
    const { rows } = this.#push;
    return rows.monthNumber(a) === rows.monthNumber(b) && this.stationNoOf(a) === this.stationNoOf(b);
  }
}

export function listIgnoredFields(push: ReadPush, rowResults: AcceptanceResults): IgnoredField[] {
  return push.ignored?.list(push.rows.length, (index) => rowResults.isAccepted(index)) ?? [];
}

export interface PushSummary {
  readonly code: PushCode;
  readonly counts: PushCounts;
  readonly amounts: PushAmounts;
}

export function summaryOf(push: ReadPush, rowResults: AcceptanceResults): PushSummary {
  const requested = push.rows.length;
  const accepted = rowResults.acceptedCount;
  const counts = { requested, accepted, refused: requested - accepted };
  return {
    code: pushCode(counts),
    counts,
    amounts: {
      requested: centsText(push.cents),
      accepted: centsText(rowResults.acceptedCents),
      refused: centsText(push.cents - rowResults.acceptedCents),
    },
  };
}
