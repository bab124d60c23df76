/** Compares the totals rows of a file with the sums of its rows (FIL-7). */
import { centsText, toCents } from '../domain/decimal-text.ts';
import type { Text } from '../domain/text.ts';
import { RefusedError } from '../errors/errors.ts';
import type { TotalLabel } from './total-labels.ts';

/** The sum of a column up to some row, and the number of its cells that could not be read. */
interface Sum {
  readonly cents: bigint;
  readonly unreadCount: number;
}

interface Total extends TotalLabel {
  readonly rowNo: number;
  readonly heading: Text;
  readonly cents: bigint;

  /** The sum of the rows above it. */
  readonly above: Sum;
  /** The same for the totals row before it of at least its level, and for the next totals row. */
  readonly since: Sum;
  next?: Sum;
}

const ZERO: Sum = { cents: 0n, unreadCount: 0 };

/** One amount column of one sheet. */
export class ControlTotals {
  #sum = ZERO;
  /** The sum at the last headings. */
  #atHeadings = ZERO;
  /** For each level, the sum at the last total of at least this level. */
  readonly #atTotal = [ZERO, ZERO, ZERO];
  /** Totals that are not the sum of rows above them. */
  readonly #open: Total[] = [];
  #lastAgreeing: Total | null = null;

  /** Each amount that was rounded may move a total by half a cent. */
  roundedCount = 0;

  get cents(): bigint {
    return this.#sum.cents;
  }

  beginTable(): void {
    this.#atHeadings = this.#sum;
  }

  /** @param amount null if the cell could not be read */
  addRow(amount: string | null): void {
    const { cents, unreadCount } = this.#sum;
    this.#sum =
      amount === null
        ? { cents, unreadCount: unreadCount + 1 }
        : { cents: cents + toCents(amount), unreadCount };
  }

  isSumAbove(amount: string, level = 0): boolean {
    return [ZERO, this.#atHeadings, ...this.#atTotal.slice(level)].some(
      (start) => this.cents - start.cents === toCents(amount),
    );
  }

  addTotal(amount: string, place: Pick<Total, 'rowNo' | 'heading' | 'isOfPart' | 'level'>): void {
    const total = { ...place, cents: toCents(amount), above: this.#sum, since: this.#atTotal[place.level]! };
    const last = this.#open.at(-1);
    if (last !== undefined) last.next ??= this.#sum;
    if (this.isSumAbove(amount, place.level)) this.#lastAgreeing = total;
    else this.#open.push(total);
    this.#atTotal.fill(this.#sum, 0, place.level + 1);
  }

  /**
   * A total may also stand above its rows, or be that of all sheets.
   * @returns notes for the person
   * @throws RefusedError if a total differs
   */
  check(placeOf: (rowNo: number) => Text, allSheetsCents: bigint, namesAgreement: boolean): Text[] {
    const notes: Text[] = [];
    let agreeing = this.#lastAgreeing;
    for (const total of this.#open) {
      const { rowNo, heading, cents, above, next = this.#sum } = total;
      const isSumBelow = next !== above && cents === next.cents - above.cents;
      if (isSumBelow || cents === this.cents || cents === allSheetsCents) {
        agreeing ??= total;
        continue;
      }
      const place = placeOf(rowNo);
      const [stated, summed] = [centsText(cents), centsText(this.#likelySum(total))];
      const difference = {
        en: `The total of “${heading.en}” in ${place.en} is ${stated}, but the rows add up to ${summed}.`,
        zh: `${place.zh}“${heading.zh}”的合计为 ${stated}，但各行相加为 ${summed}。`,
      };
      if (this.#sum.unreadCount > 0)
        notes.push({
          en: `${difference.en} Some amounts could not be read.`,
          zh: `${difference.zh}部分金额无法读取。`,
        });
      else if (
        this.roundedCount > 0 &&
        Math.abs(Number(cents - this.#likelySum(total))) <= Math.ceil(this.roundedCount / 2)
      )
        notes.push({
          en: `${difference.en} The rows were rounded to cents.`,
          zh: `${difference.zh}各行已四舍五入到分。`,
        });
      else if (total.isOfPart && total !== this.#onlyTotalAtEnd()) notes.push(difference);
      else
        throw new RefusedError(
          'invalid',
          'TOTAL_MISMATCH',
          {
            en: `${difference.en} Add the missing rows, or correct the total.`,
            zh: `${difference.zh}请补上缺少的行，或更正合计。`,
          },
          { line: rowNo, mismatches: [{ field: heading.en, stated, found: summed }] },
        );
    }
    if (agreeing === null || !namesAgreement || notes.length > 0) return notes.slice(0, 3);
    const { heading, rowNo, cents } = agreeing;
    const place = placeOf(rowNo);
    return [
      {
        en: `The total of “${heading.en}” in ${place.en} agrees with the rows: ${centsText(cents)}.`,
        zh: `${place.zh}“${heading.zh}”的合计与各行相符：${centsText(cents)}。`,
      },
    ];
  }

  /** Whatever its label says, a single total below all rows is that of the table. */
  #onlyTotalAtEnd(): Total | undefined {
    const [first] = this.#open;
    return this.#open.length === 1 && this.#lastAgreeing === null && first!.above === this.#sum
      ? first
      : undefined;
  }

  #likelySum({ above, since }: Total): bigint {
    if (above === ZERO) return this.cents;
    return above === since ? above.cents : above.cents - since.cents;
  }
}
