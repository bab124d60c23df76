/** The words with which people label a totals row, and the amounts in it (FIL-7). */
import { plainText, readAmount } from '../domain/spellings.ts';
import { readCell } from './cell-values.ts';
import { ownText, ownTexts, type RichCell, type SheetRow } from './sheet.ts';

const MAY_BE_TOTAL = /[计計总總]|total|sum/i;
const TOTAL =
  /^#?(?:(?:金额|本页|本表)?(?:合计|总计|共计|小计|合計|總計|总合计)(?:金额)?|汇总|总金额|总额|(?:grand|sub-?)?totals?(?:amount)?|sum)(?:$|[:(,]|人民币|共?[0-9]+[笔条户个行])/i;
/** The total of a part, such as `8月合计` or `QG-1 Total`. */
const PART_TOTAL = /(?:合计|总计|小计|汇总| (?:sub-?)?total)[:]?$/i;

export interface TotalLabel {
  /** Whether the label names a part of the rows, which need not stand together. */
  readonly isOfPart: boolean;
  /** 0 is a subtotal, 1 a total, 2 a grand total. Each covers the rows since the last one of at least its level. */
  readonly level: 0 | 1 | 2;
}

export function readTotalLabel(written: string): TotalLabel | null {
  if (written.length > 80 || !MAY_BE_TOTAL.test(written)) return null;
  const text = plainText(written);
  const compact = text.replace(/[\s【】[\]]/g, '');
  if (!TOTAL.test(compact)) return PART_TOTAL.test(text) ? { isOfPart: true, level: 0 } : null;
  const level = /小计|本页|sub/i.test(compact) ? 0 : /总计|總計|总合计|grand/i.test(compact) ? 2 : 1;
  return { isOfPart: false, level };
}

export function beginsAsTotal(row: SheetRow): boolean {
  return readTotalLabel(ownTexts(row)[0] ?? '') !== null;
}

/** @param isOnlyAmount if so, the total may be split at its commas, or stand in the label: `合计：1578.52元` */
export function totalAt(
  row: SheetRow,
  position: number,
  isShifted: boolean,
  isOnlyAmount: boolean,
): string | null {
  const cell = row.cells[position] ?? null;
  const rest = row.cells.slice(position).map(ownText).join(',');
  const split = isShifted ? /^[1-9][0-9]{0,2}(,[0-9]{3})+(\.[0-9]+)?(?=,|$)/.exec(rest)?.[0] : undefined;
  if (split !== undefined && !isOnlyAmount) return null;
  const own =
    split ??
    (cell === null || ownText(cell) === null ? null : typeof cell === 'string' ? cell : unmerged(cell));
  const reading = own === null ? null : readCell(own, 'amount');
  if (reading !== null && 'value' in reading) return reading.value;
  const inLabel = isOnlyAmount
    ? ownTexts(row)
        .join(' ')
        .slice(0, 300)
        .match(/-?[0-9][0-9,]*\.[0-9]{2}(?![0-9.])/g)
    : null;
  const labelled = inLabel?.length === 1 && ownTexts(row).length === 1 ? readAmount(inLabel[0]) : null;
  return labelled !== null && 'value' in labelled ? labelled.value : null;
}

function unmerged({ merged: _, ...cell }: RichCell): RichCell {
  return cell;
}
