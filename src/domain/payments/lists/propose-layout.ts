/** Tells headings, example transfers and the rows around them apart, and proposes the content of each (TRF-10). */
import { findCents } from '../../decimal-text.ts';
import { maskLongNumbers, plainDigits } from '../../masked.ts';
import { TEMPLATE_LIMITS, unitOfNotes } from './bank-template.ts';
import { proposeColumn, type TemplateColumn, unitOf } from './template-headings.ts';
import { isSumMark, MARKS, markDate, markExamples, markOfLabel, type Rows } from './template-marks.ts';

type Row = Rows[number];

/** Account, holder and amount. */
export const COLUMNS_MIN = 3;

const isAccount = (text: string) => /^'?(\d[\d*x]{9,31}|\d\.\d+E\+\d+)$/i.test(plainDigits(text));
const isWord = (text: string) => /\p{L}/u.test(text) && !isAccount(text);
const centsIn = (text = '') => findCents(text.replace(/[,¥￥元]/g, '')) ?? 0n;
const isLabelled = (row: Row) => /\{\{/.test(markExamples([row.filter(isWord)], false).join());
const isExample = (row: Row) =>
  row.length >= COLUMNS_MIN && row.some(isAccount) && row.some(isWord) && !isLabelled(row);
const shapeOf = (row: Row) => [row.findLastIndex(isAccount), row.findIndex(isWord)].join();

/** @returns null if there are neither headings nor an example */
export function proposeRows(rows: Rows) {
  const all = rows.filter(isExample);
  const ranks = rows.slice(0, TEMPLATE_LIMITS.titleRows + 1).map((row) => rankAsHeadings(row, all));
  const headingsAt = ranks.indexOf(Math.max(1, ...ranks));
  const hasHeadings = headingsAt >= 0;
  if (!hasHeadings && all.length === 0) return null;
  // A row of sums may have an account too, but in another place.
  const model = hasHeadings ? all.find((row) => rows.indexOf(row) > headingsAt) : all.at(-1);
  const examples = all.filter((row) => shapeOf(row) === shapeOf(model ?? []));
  const first = hasHeadings ? headingsAt : rows.indexOf(examples[0]!);
  const above = rows.slice(0, first);
  const below = rows.slice(Math.max(first, rows.indexOf(examples.at(-1)!)) + 1);
  const unit = unitOfNotes([...above, ...below]);

  const columns = rows[first]!.map(maskLongNumbers).map((heading, at): TemplateColumn => {
    const example = examples[0]?.[at] ?? '';
    const column = hasHeadings ? proposeColumn(heading) : { ...proposeColumn(''), heading };
    const { content } = column;
    if (content === 'AMOUNT' || (!hasHeadings && /^[\d,]+\.\d\d$/.test(example)))
      return { ...column, content: (unitOf(heading) ?? unit) === '分' ? 'AMOUNT_IN_FEN' : 'AMOUNT' };
    if (content === 'DAY' && ![example, MARKS.DAY].includes(markDate(example)))
      return { ...column, content: 'CONSTANT', text: markDate(example) };
    const isCode = /币种|标[志识]|方式|类型|种类/.test(heading) && /^(\w{1,3}|人民币)$/.test(example);
    return content === 'CONSTANT' && isCode ? { ...column, text: example } : column;
  });

  const amountAt = columns.findIndex(({ content }) => content.startsWith('AMOUNT'));
  // An example total with decimals is in yuan, even if the transfers are not.
  const isInFen =
    columns[amountAt]?.content === 'AMOUNT_IN_FEN' &&
    (unit === '分' || !/\d\.\d\d/.test([above, below].join()));
  const sum = examples.reduce((all, row) => all + centsIn(row[amountAt]), 0n);
  const isSum = (text: string) => sum > 0n && centsIn(text) === sum;
  const isCount = (text: string) => /^\d{1,7}$/.test(text) && [0, Number(text)].includes(examples.length);
  const markAll = (given: Rows) => {
    const marked = markExamples(given, isInFen);
    const lacks = (mark: string) => !marked.join().includes(mark);
    // Without a label, only the examples tell that a number is their sum or their count.
    const total = isInFen ? MARKS.TOTAL_IN_FEN : MARKS.TOTAL;
    return marked
      .map((row) => row.map((text) => (lacks('总金额') && isSum(text) ? total : maskLongNumbers(text))))
      .map((row) => {
        const count = row.filter(isCount).length === 1 ? MARKS.COUNT : '{{?}}';
        return row.map((text) => (lacks(MARKS.COUNT) && row.some(isSumMark) && isCount(text) ? count : text));
      });
  };
  // A bank would read the remarks and signatures below the examples as transfers, so they are left out.
  const isFooter = (row: Row, no: number) =>
    isLabelled(row) ||
    row.some(isSum) ||
    /^(\*|end|eof)$/i.test(row.join('')) ||
    (row.some(isCount) && isLabelled(below[no - 1] ?? []));
  const kept = below.filter(
    (row, no) => isFooter(row, no) && !/制表人|[审复]核人|[签盖][字章]|说明|注[意:：]/.test(row.join()),
  );
  const withTotal = (row: Row) => columns.map((_, at) => row[at] || (at === amountAt ? '0' : ''));
  const footerRows = markAll(
    kept.map((row) => (/^[合总]\s*计.?$/.test(row.join('')) ? withTotal(row) : row)),
  );
  const optional = { ...(!hasHeadings && { hasHeadings }), ...(footerRows.length > 0 && { footerRows }) };
  return { titleRows: markAll(above), columns, ...optional };
}

/** Known headings count most, then other words. 0: the row cannot have the headings. */
function rankAsHeadings(row: Row, examples: Rows): number {
  const words = row.filter(isWord);
  const known = words.map((text) => proposeColumn(text).content).filter((content) => content !== 'CONSTANT');
  const hasSums = !known.includes('PAYEE_ACCOUNT') && words.some((text) => isSumMark(markOfLabel(text)));
  if (words.length < COLUMNS_MIN || (hasSums && examples.length > 0) || row.some(isAccount)) return 0;
  return known.length * TEMPLATE_LIMITS.columns + words.length;
}
