/** Collects what the steps of a write have done with each row. */

import type { RowOutcome, RowRefusal } from '../../../../domain/imports/import.ts';
import type { RowEnd } from '../../../imports/import-kind.ts';
import type { StationRowRequest } from '../station-rows.ts';

const UNCHANGED: RowEnd = { outcome: 'UNCHANGED' };
/** A row has the highest outcome of its steps: it has created something if its station, mapping, card or plan is new. */
const RANKS = { UNCHANGED: 0, CHANGED: 1, CREATED: 2 } satisfies Partial<Record<RowOutcome, number>>;

export class RowEnds {
  readonly all: readonly StationRowRequest[];
  readonly #ends = new Map<StationRowRequest, RowEnd>();

  constructor(all: readonly StationRowRequest[]) {
    this.all = all;
  }

  get open(): StationRowRequest[] {
    return this.all.filter((row) => this.endOf(row).outcome !== 'REFUSED');
  }

  get refused(): StationRowRequest[] {
    return this.all.filter((row) => this.endOf(row).outcome === 'REFUSED');
  }

  endOf(row: StationRowRequest): RowEnd {
    return this.#ends.get(row) ?? UNCHANGED;
  }

  refuse(row: StationRowRequest, { code, message }: RowRefusal): void {
    this.#ends.set(row, { outcome: 'REFUSED', refusal: { code, message } });
  }

  end(row: StationRowRequest, end: RowEnd): void {
    const earlier = this.endOf(row).outcome;
    if (end.outcome === 'REFUSED') this.refuse(row, end.refusal);
    else if (earlier !== 'REFUSED') {
      const outcome = RANKS[earlier] > RANKS[end.outcome] ? earlier : end.outcome;
      this.#ends.set(row, { outcome, ...(end.note && { note: end.note }) });
    }
  }

  /** @param ends in the order of the rows */
  endAll(rows: readonly StationRowRequest[], ends: readonly RowEnd[]): void {
    for (const [at, row] of rows.entries()) this.end(row, ends[at]!);
  }
}
