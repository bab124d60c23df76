/** Decides whether the rows of one roof are steps, parts that add up, or repeats (IMP-24). */
import { addUp, faultOfRows, normalRows, type PlanRow, rowText } from './rent-plan.ts';

export interface RoofRow {
  readonly rows: readonly PlanRow[];
  /** Such as 南坡. Empty if the file does not say. */
  readonly mounting: string;
  /** False if it names another partner or household than the roof's first row. */
  readonly isOfSameLease: boolean;
}

export class RoofLeases {
  readonly #parts: { readonly mounting: string; rows: PlanRow[] }[] = [];

  /** @returns false for a repeat */
  add({ rows, mounting, isOfSameLease }: RoofRow): boolean {
    const own = normalRows(rows);
    const isRepeatIn = ({ rows: known }: { rows: PlanRow[] }) =>
      own.every((row) => known.some((one) => rowText(one) === rowText(row)));
    const twinIn = ({ rows: known }: { rows: PlanRow[] }) =>
      known.find((one) => one.firstDay === own[0]?.firstDay && one.lastDay === own[0].lastDay);
    // The rows for two partners of a station may have the same lease.
    if (!isOfSameLease && this.#parts.some(isRepeatIn)) return false;
    const alike = this.#parts.filter((one) => one.mounting === mounting || !isOfSameLease);
    let part = isOfSameLease ? alike.find((one) => twinIn(one) === undefined) : alike[0];
    const twinned = part === undefined && alike.find((one) => mayCorrect(own[0]!, twinIn(one)!));
    if (twinned) {
      if (alike.some(isRepeatIn)) return false;
      part = twinned;
    }
    if (part === undefined) this.#parts.push({ mounting, rows: own });
    else part.rows = normalRows([...part.rows, ...own]);
    return true;
  }

  /** Rows of one part that overlap are kept as they are, so that the plan is refused for that. */
  get rows(): PlanRow[] {
    const wrong = this.#parts.find(({ rows }) => faultOfRows(rows) !== null);
    return wrong?.rows ?? normalRows(addUp(this.#parts.flatMap(({ rows }) => rows)));
  }
}

/** An amendment changes the panels or the price, and a further part usually has both of its own. */
const mayCorrect = (one: PlanRow, other: PlanRow) =>
  one.panels === other.panels || one.price === other.price || one.panels === null || other.panels === null;
