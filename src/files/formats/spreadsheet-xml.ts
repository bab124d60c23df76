/** Reads the format "XML Spreadsheet 2003", which programs often name `.xls`. */
import {
  addColumns,
  asFormula,
  putCell,
  type SheetCell,
  type SheetSink,
  textCell,
  withoutAuthor,
} from '../sheet.ts';
import { unreadable } from '../table-refusals.ts';
import { type Attributes, attribute, CellText, isTrue, isZero, parseMarkup } from './markup.ts';
import { MergedCells } from './merged-cells.ts';
import { isoDateCell, type NumberFormat, numberCell, numberFormats, UNCALCULATED } from './number-formats.ts';

const NAMED_PATTERNS = new Map([
  ['Percent', '0.00%'],
  ['Fixed', '0.00'],
  ['Standard', '#,##0.00'],
  ['Currency', '#,##0.00'],
  ['Short Date', 'yyyy/m/d'],
  ['Medium Date', 'd-mmm-yy'],
  ['Long Date', 'yyyy/m/d'],
  ['General Date', 'yyyy/m/d h:mm'],
  ['General Number', 'General'],
  ['Scientific', 'General'],
]);

export async function readSpreadsheetXml(
  chunks: Iterable<string>,
  sink: SheetSink,
  cellLengthMax: number,
): Promise<void> {
  const text = new CellText(cellLengthMax);
  const patterns = new Map<string | undefined, string>();
  const formatOf = numberFormats(false);
  let styleId: string | undefined;
  const struckStyles = new Set<string | undefined>();
  let struck: number[] = [];
  let hiddenColumns = new Set<number>();
  let columnNo = 0;
  let sheetName = '';
  let merged = new MergedCells();
  let rowNo = 0;
  let row: Attributes = {};
  let cells: SheetCell[] = [];
  let position = 0;
  let cell: Attributes = {};
  let type: string | undefined;
  let isInData = false;
  let isInComment = false;
  let author: string | undefined;
  const comment = new CellText(cellLengthMax);
  // A sheet says only after its rows that it is hidden, so a first pass finds the hidden ones.
  const hiddenNames = await findHiddenSheets(chunks);

  await parseMarkup('xml', chunks, {
    open(name, attributes) {
      if (name === 'Style') {
        styleId = attribute(attributes, 'ID') ?? '';
        if (struckStyles.has(attribute(attributes, 'Parent'))) struckStyles.add(styleId);
      } else if (name === 'Font' && isTrue(attribute(attributes, 'StrikeThrough'))) struckStyles.add(styleId);
      else if (name === 'S' && isInData) struck.push(position);
      else if (name === 'Column') {
        const first = countOf(attributes, 'Index') || columnNo + 1;
        columnNo = first + countOf(attributes, 'Span');
        if (isHidden(attributes, 'Width')) addColumns(hiddenColumns, first - 1, columnNo - 1);
      } else if (name === 'NumberFormat') {
        const pattern = attribute(attributes, 'Format') ?? 'General';
        patterns.set(styleId, NAMED_PATTERNS.get(pattern) ?? pattern);
      } else if (name === 'Worksheet') {
        sheetName = attribute(attributes, 'Name') ?? '';
        sink.beginSheet({ name: sheetName, isHidden: hiddenNames.has(sheetName) });
        merged = new MergedCells();
        hiddenColumns = new Set();
        rowNo = columnNo = 0;
      } else if (name === 'Row') {
        rowNo = countOf(attributes, 'Index') || rowNo + 1;
        row = attributes;
        cells = [];
        struck = [];
        position = 0;
      } else if (name === 'Cell') {
        position = (countOf(attributes, 'Index') || position + 1) - 1;
        while (merged.isCovered(rowNo, position) && !attribute(attributes, 'Index')) position++;
        cell = attributes;
        type = undefined;
      } else if (name === 'Comment') {
        isInComment = true;
        author = attribute(attributes, 'Author');
      } else if (name === 'Data' && !isInComment) {
        type = attribute(attributes, 'Type') ?? 'String';
        isInData = true;
      }
    },
    text(piece) {
      if (isInData) text.add(piece);
      else if (isInComment && sink.addComment) comment.add(piece);
    },
    close(name) {
      if (name === 'Data') isInData = false;
      else if (name === 'Comment') {
        isInComment = false;
        sink.addComment?.({ rowNo, position, text: withoutAuthor(comment.take(), author) });
      } else if (name === 'Cell') {
        const numberFormat = formatOf(patterns.get(attribute(cell, 'StyleID')));
        const value = cellOf(text.take().trim(), type, numberFormat);
        if (!attribute(cell, 'Formula')) putCell(cells, position, value);
        else putCell(cells, position, type === undefined ? UNCALCULATED : asFormula(value));
        if (struckStyles.has(attribute(cell, 'StyleID') ?? attribute(row, 'StyleID'))) struck.push(position);
        const right = position + countOf(cell, 'MergeAcross');
        merged.addInNextRow({
          top: rowNo,
          bottom: rowNo + countOf(cell, 'MergeDown'),
          left: position,
          right,
        });
        position = right + 1;
      } else if (name === 'Row') {
        sink.addRow({
          rowNo,
          cells: merged.fill(rowNo, cells),
          isHidden: isHidden(row, 'Height'),
          struck,
          hiddenColumns,
        });
        rowNo += countOf(row, 'Span');
      }
    },
  });
}

async function findHiddenSheets(chunks: Iterable<string>): Promise<Set<string>> {
  const hidden = new Set<string>();
  let sheetName: string | null = null;
  let element = '';
  await parseMarkup('xml', chunks, {
    open(name, attributes) {
      element = name;
      if (name === 'Worksheet') sheetName = attribute(attributes, 'Name') ?? '';
    },
    text(piece) {
      if (element === 'Visible' && piece.includes('Hidden')) hidden.add(sheetName ?? '');
    },
  });
  if (sheetName === null) throw unreadable();
  return hidden;
}

function isHidden(attributes: Attributes, size: 'Height' | 'Width'): boolean {
  return isTrue(attribute(attributes, 'Hidden')) || isZero(attribute(attributes, size));
}

function countOf(attributes: Attributes, name: string): number {
  const count = Number(attribute(attributes, name) ?? 0);
  if (!Number.isInteger(count) || count < 0 || count > 2 ** 24) throw unreadable();
  return count;
}

function cellOf(text: string, type: string | undefined, numberFormat: NumberFormat): SheetCell {
  if (type === 'Number') return numberCell(text, numberFormat);
  if (type === 'Boolean') return isTrue(text) ? 'TRUE' : 'FALSE';
  return type === 'DateTime' ? isoDateCell(text) : textCell(text);
}
