/** Reads the tables of an HTML page, which banks name `.xls`. Like Excel, it puts them below each other on one sheet. */
import { addColumns, asFormula, putCell, type SheetCell, type SheetSink, textCell } from '../sheet.ts';
import { unreadable } from '../table-refusals.ts';
import { HtmlLooks } from './html-looks.ts';
import { type Attributes, CellText, parseMarkup } from './markup.ts';
import { MergedCells } from './merged-cells.ts';

const INVISIBLE = new Set(['script', 'style', 'title', 'xml']);

export async function readHtml(
  chunks: Iterable<string>,
  sink: SheetSink,
  cellLengthMax: number,
): Promise<void> {
  const text = new CellText(cellLengthMax);
  let merged = new MergedCells();
  let rowNo = 1;
  let isHidden = false;
  let cells: SheetCell[] = [];
  let position = 0;
  let cell: Attributes | null = null;
  let invisibleDepth = 0;
  let unclosedTables = 0;
  let hasTable = false;
  const looks = new HtmlLooks();
  /** For each open element, whether it or one around it is struck through. */
  const strikes: boolean[] = [];
  let isCellStruck = false;
  let struck: number[] = [];
  let hiddenColumns = new Set<number>();
  let columnCount = 0;

  function endCell(): void {
    const shown = textCell(text.take().replace(/ +/g, ' '));
    // Text outside of cells, such as a title, gets a cell too.
    if (cell === null && shown === null) return;
    while (merged.isCovered(rowNo, position)) position++;
    const value = withNumber(shown, cell?.['x:num']);
    putCell(cells, position, cell?.['x:fmla'] ? asFormula(value) : value);
    if (isCellStruck) struck.push(position);
    isCellStruck = false;
    if (cell !== null && !isHidden && looks.isHidden(cell)) addColumns(hiddenColumns, position, position);
    const [height, width] = [spanOf(cell?.rowspan), spanOf(cell?.colspan)];
    merged.addInNextRow({
      top: rowNo,
      bottom: rowNo + height - 1,
      left: position,
      right: position + width - 1,
    });
    position += width;
    cell = null;
  }

  function endRow(isExplicit: boolean): void {
    endCell();
    if (position === 0 && !isExplicit) return;
    sink.addRow({ rowNo, cells: merged.fill(rowNo, cells), isHidden, struck, hiddenColumns });
    struck = [];
    rowNo++;
    cells = [];
    position = 0;
  }

  sink.beginSheet({ name: '' });
  await parseMarkup('html', chunks, {
    open(name, attributes) {
      strikes.push(strikes.at(-1) || looks.isStruck(name, attributes));
      if (INVISIBLE.has(name)) invisibleDepth++;
      else if (name === 'col') {
        const first = columnCount;
        columnCount += spanOf(attributes.span);
        if (looks.isHidden(attributes)) addColumns(hiddenColumns, first, columnCount - 1);
      } else if (name === 'td' || name === 'th') {
        endCell();
        cell = attributes;
      } else if (name === 'tr') {
        endRow(false);
        isHidden = looks.isHidden(attributes);
      } else if (name === 'table') {
        hasTable = true;
        unclosedTables++;
      } else if (name === 'br' || name === 'p' || name === 'div') {
        if (cell === null) endRow(false);
        else text.add('\n');
      }
    },
    text(piece) {
      if (invisibleDepth > 0) return looks.addToStyleSheet(piece);
      if (strikes.at(-1) && piece.trim() !== '') isCellStruck = true;
      text.add(piece.replace(/\s+/g, ' '));
    },
    close(name, isImplied) {
      strikes.pop();
      if (name === 'style') looks.endStyleSheet();
      if (INVISIBLE.has(name)) invisibleDepth--;
      else if (name === 'td' || name === 'th') endCell();
      else if (name === 'tr') endRow(true);
      else if (name === 'table') {
        endRow(false);
        merged = new MergedCells();
        hiddenColumns = new Set();
        columnCount = 0;
        if (!isImplied) unclosedTables--;
      }
    },
  });
  // A download that was cut off would lose rows unnoticed.
  if (!hasTable || unclosedTables > 0) throw unreadable();
}

function spanOf(text: string | undefined): number {
  return Math.max(1, Number.parseInt(text ?? '', 10) || 1);
}

/** Excel writes the exact value of a number beside the rounded one. For a date, it is the number of the day. */
function withNumber(shown: string | null, exact: string | undefined): SheetCell {
  if (shown === null || !exact) return shown;
  const number = Number(exact);
  const isRounded = Math.abs(Number(shown.replace(/[,¥￥]/g, '')) - number) < 1;
  return isRounded ? { shown, number, isPadded: /^0[0-9]+$/.test(shown) } : shown;
}
