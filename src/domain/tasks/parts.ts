/** Divides the rows of large work into parts that several workers can do at the same time (ENG-23). */
import { NO_PARTNER } from '../ids.ts';

/** Stands in the code of a part, after the code of its whole. */
export const PART_MARK = ':PART:';
/** Work with at most so many rows is not divided. */
export const UNDIVIDED_MAX = 1_000;
/** Parts run side by side and hold their locks until they commit, so they are smaller than a step of undivided work. */
const PART_SIZE = { min: 100, max: 500 };

/** How a row depends on others. Rows that share a key stay together. */
export interface Ties {
  readonly partnerOrgId: string | null;
  readonly keys: readonly string[];
}

export interface TiedRow extends Ties {
  readonly no: number;
}

/** The first pending rows after a number, or among some numbers. */
export interface RowChoice {
  readonly limit: number;
  readonly after?: number;
  readonly among?: readonly number[] | undefined;
}

/** The data of a part's task. */
export interface Part {
  /** The code of the task that was divided. */
  readonly whole: string;
  readonly rowNos: readonly number[];
}

export function partIn(taskData: unknown): Part | null {
  return typeof (taskData as Part | null)?.whole === 'string' ? (taskData as Part) : null;
}

/** @returns by partner, the groups of rows that are tied directly or through other rows. The first partner named counts. */
export function groupTiedRows(rows: readonly TiedRow[]): Map<string, TiedRow[][]> {
  const parents = rows.map((_, at) => at);
  const rootOf = (from: number) => {
    let at = from;
    for (; parents[at] !== at; at = parents[at]!) parents[at] = parents[parents[at]!]!;
    return at;
  };
  const firstWith = new Map<string, number>();
  for (const [at, { keys }] of rows.entries())
    for (const key of keys)
      if (firstWith.has(key)) parents[rootOf(at)] = rootOf(firstWith.get(key)!);
      else firstWith.set(key, at);
  return Map.groupBy(
    Map.groupBy(rows, (_, at) => rootOf(at)).values(),
    (group) => group.find((row) => row.partnerOrgId !== null)?.partnerOrgId ?? NO_PARTNER,
  );
}

/** Fills parts with whole groups, so that each slot gets the same number of parts. @returns ascending row numbers */
export function packParts(groups: readonly (readonly TiedRow[])[], slots: number): number[][] {
  const count = groups.reduce((sum, group) => sum + group.length, 0);
  const rounds = Math.ceil(count / slots / PART_SIZE.max);
  const size = Math.max(PART_SIZE.min, count / slots / rounds);
  const parts: number[][] = [];
  for (const group of groups) {
    if ((parts.at(-1)?.length ?? size) >= size) parts.push([]);
    for (const { no } of group) parts.at(-1)!.push(no);
  }
  return parts.map((part) => part.sort((one, other) => one - other));
}
