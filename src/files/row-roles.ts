/** Tells totals and notes from the rows of a table (FIL-4, FIL-7). In doubt a row is data, so that it gets a receipt. */
import { findUnitInNote } from '../domain/declared-units.ts';
import { plainText } from '../domain/spellings.ts';
import { saysNoValue } from './filler-words.ts';
import type { PlacedColumn } from './row-reader.ts';
import { mergedAs, ownText, ownTexts, type SheetRow } from './sheet.ts';
import { readTotalLabel, type TotalLabel } from './total-labels.ts';

const COUNT = '[0-9一二两三四五六七八九十百]+ ?(?:户|人|家|座|[个座]?电?站|个|households?|stations?)';
/** `共2户`, `东王村(2户)`, `户数:2`. */
const COUNTED_GROUP = new RegExp(
  `(?:^|[共计(:, 村组镇乡]|共有)${COUNT}(?:[)。.]*$|,)|^(?:总?户数|总?人数|电站数量?|count)[: ]*[0-9]+$`,
  'i',
);
/** `一、东王村`, `东王村3组`, `【东王村】`. */
const GROUP_TITLE =
  /^\(?[一二三四五六七八九十]+[、.)]|^【\D+】$|^[\p{Script=Han}0-9、.() -]+(?:[村镇乡县组队批]|社区|街道|片区):?$/u;

/** @param previous the values of the last row of data */
export function findTotalLabel(
  row: SheetRow,
  columns: readonly PlacedColumn[],
  values: readonly (string | null)[],
  previous: readonly (string | null)[] | null,
): TotalLabel | null {
  for (let position = 0; position < row.cells.length; position++) {
    const written = ownText(row.cells[position]);
    const label =
      written === null
        ? null
        : (readTotalLabel(written) ?? (position === 0 ? groupTotal(written, columns, values) : null));
    if (label === null) continue;
    if (isUndated(row, columns, position)) return label;
    const isWhole = !label.isOfPart;
    const keys = columns.flatMap((column, at) => (isKey(column) ? [{ ...column, at }] : []));
    const filled = keys.filter((key) => key.position !== position && values[key.at] !== null);
    const lacksKey = keys.some(({ at, isRequired }) => values[at] === null && (isRequired || previous?.[at]));
    const isInKey = keys.some((key) => key.position === position);
    // A row of data may have such a word as its remark, or as the end of a name.
    const isFirst = row.cells.slice(0, position).every((cell) => ownText(cell) === null);
    const isBesideKey = isWhole && lacksKey && (isFirst || label.level === 0);
    if (filled.length === 0 ? isFirst || lacksKey : isBesideKey || (isInKey && (isWhole || lacksKey)))
      return filled.length > 0 ? { isOfPart: true, level: 0 } : label;
  }
  return null;
}

/** Where each row needs a date, a row with neither a date nor a code is no row of data, wherever its label stands. */
function isUndated({ cells }: SheetRow, columns: readonly PlacedColumn[], labelAt: number): boolean {
  const dates = columns.filter(
    ({ kind, isRequired, position }) => kind === 'time' && isRequired && position !== -1,
  );
  // A date that is merged with the cell above counts as a date.
  const isEmpty = ({ position }: PlacedColumn) =>
    position === labelAt || cells[position] == null || saysNoValue(ownText(cells[position]) ?? '0');
  return dates.length > 0 && [...dates, ...columns.filter(isKey)].every(isEmpty);
}

/** The count of a group with an amount beside it, and with no other key. */
function groupTotal(
  text: string,
  columns: readonly PlacedColumn[],
  values: readonly (string | null)[],
): TotalLabel | null {
  const filled = () => columns.filter((column, at) => values[at] !== null && column.position !== 0);
  const isTotal =
    text.length < 40 &&
    text.includes('户') &&
    COUNTED_GROUP.test(plainText(text)) &&
    filled().length > 0 &&
    filled().every(({ kind }) => kind === 'amount' || kind === 'decimal');
  return isTotal ? { isOfPart: true, level: 0 } : null;
}

function isKey({ kind, position }: PlacedColumn): boolean {
  return position !== -1 && (kind === 'code' || kind === 'month');
}

/** Whether a row has an amount, number, month or time in its place. */
export function hasTypedValue(columns: readonly PlacedColumn[], values: readonly (string | null)[]): boolean {
  return columns.some(({ kind }, at) => values[at] !== null && kind !== 'text' && kind !== 'code');
}

const NOTE_START =
  /^(?:(?:制表|制单|填表|填报|审核|复核|审批|批准|经办|负责|出纳|会计|财务|主管|单位|签字|签名|签章|盖章|打印|导出|备注|说明|注|提示|温馨提示|特别提示|日期|(?:总|成功|失败)笔数)[\p{Script=Han}()]{0,6} ?:|(?:制表|制单|填表|审核|复核|审批|经办|负责)人?$|(?:notes?|remarks?|source|signature|date|(?:prepared|checked|approved|reviewed|signed|printed|exported|generated)(?: by| on| at)?) ?:|第 ?[0-9]+ ?页|page [0-9]|共 ?[0-9]+ ?[笔条页行]|以下空白|[-=*_`]{3}|# )/iu;
const CODE_LIKE = /^(?=\D*[0-9])[\w./-]+$/;

/** `2026年4月退票名单`, `失败明细（共1笔）` */
const LIST_TITLE = /(明细|名单|清单)表?(如下)?($|[\s(（:：,，】\]])/u;

export function beginsAsTitle({ cells }: SheetRow): boolean {
  return LIST_TITLE.test(ownText(cells.find((cell) => cell !== null)) ?? '');
}

/** A signature line, a remark or the title of a part. */
export function isNote(
  row: SheetRow,
  columns: readonly PlacedColumn[],
  values: readonly (string | null)[],
): boolean {
  const texts = ownTexts(row).map((text) => plainText(text.slice(0, 200)));
  const first = texts[0]!;
  const position = row.cells.findIndex((cell) => ownText(cell) !== null);
  const hasOwn = (kinds: readonly string[], test = (_: string) => true) =>
    columns.some(
      (column, at) =>
        kinds.includes(column.kind) &&
        values[at] != null &&
        ownText(row.cells[column.position]) !== null &&
        test(values[at]),
    );
  const hasCode = hasOwn(
    ['code'],
    (value) => CODE_LIKE.test(value) && !/^[0-9]{4}[-/.][0-9]{1,2}[-/.][0-9]{1,2}$/.test(value),
  );
  const kind = columns.find((column) => column.position === position)?.kind;
  if (NOTE_START.test(first)) return !hasCode && (!hasOwn(['amount']) || first.includes('笔数'));
  if (hasCode || hasTypedValue(columns, values)) return false;
  if (texts.length <= 3 && beginsAsTitle(row)) return true;
  if (texts.length <= 2 && findUnitInNote(texts.join(' ')) !== null) return true;
  if (texts.every((text) => /^[\p{Script=Han} ()]{2,12}:/u.test(text))) return true;
  if (
    texts.length <= 3 &&
    COUNTED_GROUP.test(texts.join(' ')) &&
    (texts.length === 1 || !/[0-9]/.test(first))
  )
    return true;
  if (texts.length > 1) return false;
  if (GROUP_TITLE.test(first)) return true;
  if (kind === undefined && /^[0-9]{1,6}$/.test(first)) return true;
  if (mergedAs(row.cells[position + 1]) === 'beside') return true;
  // A whole row in one cell, as after pasting with another delimiter.
  if (/[0-9]/.test(first) && first.split(/[,;\t|]| +(?=[0-9])/).length > 2 && !/[。]/.test(first))
    return false;
  const isOnlyColumn = columns.filter((column) => column.position !== -1).length === 1;
  if (isOnlyColumn && kind !== undefined) return false;
  const isSentence =
    /[。;!]|^[0-9]{1,2}[.、] ?\D{4}|^#|(\S+ ){3}/.test(first) || /\p{Script=Han}{12}/u.test(first);
  return kind === 'text' ? /[。]/.test(first) : isSentence || /^[\p{Script=Han}():]+$/u.test(first);
}
