/** The words that people write instead of a value (FIL-10). */
import { plainText } from '../domain/spellings.ts';
import { type SheetCell, type SheetRow, shownText } from './sheet.ts';

const NO_VALUE = /^\(?([-/\\_─━]+|[无無空]|暂无|没有|空白|不适用|n\/a|n\.a\.?|none|null|nil)\)?。?$/i;
const NOT_KNOWN = /^(暂缺|不详|未知|待定|待补充?|[?]+|unknown|tbd)$/i;
const NO_END =
  /^((长期|長期|永久|一直|持续)(有效)?|至今|迄今|至现在|[无不]限期?|无(固定)?期限|不定期|未(结束|到期|终止)|∞|no end|open([- ]ended)?|ongoing|indefinite(ly)?|permanent|unlimited|long[- ]term|(to )?present|to date)$/i;
const DITTO =
  /^\(?(同 *[上前]|同上一?行|[与和]上(相同|同)|[如见]上|[〃々″“”]{1,2}|ditto|(same )?as above)\)?[.。]?$/i;

const matching = (words: RegExp) => (text: string | null) =>
  text !== null && text.length < 16 && !/[0-9]/.test(text) && words.test(plainText(text));

/** A bank may fill the whole width of an empty cell with dashes. */
export const saysNoValue = (text: string | null): boolean =>
  matching(NO_VALUE)(text) || (text !== null && /^[-—–－─━_]+$/.test(text));
/** No name. For a month or a number, an empty cell may mean something else, so these words stay faults there. */
export const saysNotKnown = matching(NOT_KNOWN);
export const saysNoEnd = matching(NO_END);
export const saysDitto = matching(DITTO);

/** A ditto without a value above it stays, and is a fault when it is read. */
export function fillDittos(row: SheetRow, above: SheetRow | null): SheetRow {
  if (above === null || !row.cells.some(isDitto)) return row;
  return { ...row, cells: row.cells.map((cell, at) => (isDitto(cell) ? (above.cells[at] ?? cell) : cell)) };
}

function isDitto(cell: SheetCell): boolean {
  return saysDitto(shownText(cell));
}
