/** Joins the rows of one roof as a person has answered for each row that overlaps an earlier one (IMP-40). */
import type { Choice } from '../imports/difference.ts';
import { addDays } from '../month.ts';
import { addUp, normalRows, type PlanRow, rowsBefore } from './rent-plan.ts';
import type { RoofRow } from './roof-leases.ts';

type Part = Pick<RoofRow, 'rows' | 'mounting'>;

/** Each has the spellings of one property that tells a mounting from the others. */
const FEATURES: readonly RegExp[] = [
  ...[/东|east/i, /南|前坡|south/i, /西|west/i, /北|后坡|north/i],
  ...[/[斜坡]/, /平(屋?[顶面]|房)/, /阳光[房棚]/, /院/, /车棚/, /彩钢/, /地面/, /门楼/],
  ...[/主坡/, /副坡/, /[主正]房/, /[厢偏配]房/, /一期/, /二期/, /三期/],
];

/** Two parts certainly differ only if each has a feature that the other lacks. 南坡（调价） may be 南坡, and 补充协议 any part. */
function mayBeSame({ mounting: one }: Part, { mounting: other }: Part): boolean {
  const hasOwn = (name: string, rival: string) =>
    FEATURES.some((word) => word.test(name) && !word.test(rival));
  return !hasOwn(one, other) || !hasOwn(other, one);
}

/** The earlier parts that `part` may amend, repeat or enlarge. */
export function rivalsOf<Earlier extends Part>(part: Part, earlier: readonly Earlier[]): Earlier[] {
  const overlaps = (row: PlanRow) =>
    part.rows.some(({ firstDay, lastDay }) => firstDay <= row.lastDay && row.firstDay <= lastDay);
  return earlier.filter((one) => mayBeSame(one, part) && one.rows.some(overlaps));
}

const from = (rows: readonly PlanRow[], day: string) =>
  rows
    .filter(({ lastDay }) => lastDay >= day)
    .map((row) => (row.firstDay < day ? { ...row, firstDay: day } : row));

/**
 * | answer | the part |
 * |---|---|
 * | `add`, or none | adds to the others |
 * | `replace` | ends its rivals on the day before its first day |
 * | `add-from`, `replace-from` | the same, from the given day |
 * | `interrupt` | replaces its rivals on its own days only |
 * | `ignore` | does not count |
 *
 * @param parts in the order of their first days
 */
export function joinParts(parts: readonly (Part & { readonly choice?: Choice | undefined })[]): PlanRow[] {
  const joined: { readonly mounting: string; rows: PlanRow[] }[] = [];
  for (const { mounting, rows, choice } of parts) {
    const { answer = 'add', when: firstDay = rows[0]!.firstDay } = choice ?? {};
    if (answer === 'ignore') continue;
    const part = { mounting, rows: from(rows, firstDay) };
    for (const rival of answer.startsWith('add') ? [] : rivalsOf(part, joined)) {
      const resumed = answer === 'interrupt' ? from(rival.rows, addDays(rows.at(-1)!.lastDay, 1)) : [];
      rival.rows = [...rowsBefore(rival.rows, firstDay), ...resumed];
    }
    joined.push(part);
  }
  return normalRows(addUp(joined.flatMap(({ rows }) => rows)));
}
