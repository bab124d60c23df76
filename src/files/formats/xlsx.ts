/**
 * Streams the sheets of an XLSX workbook (ECMA-376). Libraries either keep a whole sheet in memory, or do not report
 * the formats and merged ranges on which the meaning of a cell depends.
 */
import { posix } from 'node:path';
import { addColumns, asFormula, putCell, type SheetCell, type SheetSink, textCell } from '../sheet.ts';
import type { TableLimits } from '../table.ts';
import { tooMany, unreadable } from '../table-refusals.ts';
import {
  type Attributes,
  attribute,
  CellText,
  isTrue,
  isZero,
  type MarkupHandler,
  parseMarkup,
} from './markup.ts';
import { MergedCells, type MergedRange } from './merged-cells.ts';
import {
  builtInPattern,
  generalFormat,
  isoDateCell,
  type NumberFormat,
  numberCell,
  numberFormats,
  UNCALCULATED,
} from './number-formats.ts';
import { SharedStrings } from './shared-strings.ts';
import { positionOf, SheetSurvey } from './sheet-survey.ts';
import { readXlsxComments } from './xlsx-comments.ts';
import type { ZipParts } from './zip-parts.ts';

const SHEET_ROWS_MAX = 1_048_576;

interface Workbook {
  readonly strings: SharedStrings;
  /** By the number of a cell's style. */
  readonly formats: readonly NumberFormat[];
  /** The numbers of the styles and shared texts that are struck through. */
  readonly struckStyles: ReadonlySet<number>;
  readonly struckStrings: ReadonlySet<number>;
  /** Programs that write formulas without calculating them store 0, and ask for a calculation on opening. */
  readonly isUncalculated: boolean;
  readonly cellLengthMax: number;
}

/** @param scratchFd an empty temporary file */
export async function readXlsx(
  zip: ZipParts,
  sink: SheetSink,
  limits: TableLimits,
  scratchFd: number,
): Promise<void> {
  const path = (await readRelations(zip, '')).find(({ type }) => type === 'officeDocument')?.path;
  if (path === undefined) throw unreadable();
  const relations = await readRelations(zip, path);
  const partOf = (type: string) => relations.find((one) => one.type === type && zip.has(one.path))?.path;
  const { sheets, is1904, isUncalculated } = await readSheetList(zip, path);
  const relationsById = new Map(relations.map((relation) => [relation.id, relation]));
  const survey = new SheetSurvey(limits.rowsMax);
  const rangesByPath = new Map<string, MergedRange[]>();
  for (const { id, isHidden } of sheets) {
    if (isHidden) continue;
    const relation = relationsById.get(id);
    if (relation === undefined || rangesByPath.has(relation.path)) throw unreadable();
    if (relation.type === 'worksheet')
      rangesByPath.set(relation.path, await survey.search(zip.read(relation.path)));
  }
  const { cellLengthMax } = limits;
  const workbook = {
    ...(await readStrings(zip, partOf('sharedStrings'), cellLengthMax, scratchFd)),
    ...(await readStyles(zip, partOf('styles'), is1904)),
    isUncalculated,
    cellLengthMax,
  };
  for (const { id, name, isHidden } of sheets) {
    sink.beginSheet({ name, isHidden });
    const sheetPath = relationsById.get(id)?.path ?? '';
    const ranges = rangesByPath.get(sheetPath);
    if (isHidden || ranges === undefined) continue;
    if (sink.addComment && zip.has(relationsPathOf(sheetPath)))
      await readXlsxComments(zip, await readRelations(zip, sheetPath), cellLengthMax, sink.addComment);
    await parseMarkup('xml', zip.read(sheetPath), sheetHandler(workbook, new MergedCells(ranges), sink));
  }
}

const relationsPathOf = (path: string): string =>
  posix.join(posix.dirname(path), '_rels', `${posix.basename(path)}.rels`);

/** The parts to which a part refers. The empty path stands for the whole file. */
async function readRelations(zip: ZipParts, path: string) {
  const folder = posix.dirname(path);
  const relations: { id: string; type: string; path: string }[] = [];
  await parseMarkup('xml', zip.read(relationsPathOf(path)), {
    open(name, { Id = '', Type = '', Target = '' }) {
      if (name !== 'Relationship') return;
      const target = posix.resolve('/', folder, Target.replaceAll('\\', '/')).slice(1).toLowerCase();
      relations.push({ id: Id, type: posix.basename(Type), path: target });
    },
  });
  return relations;
}

async function readSheetList(zip: ZipParts, path: string) {
  const sheets: { id: string; name: string; isHidden: boolean }[] = [];
  let is1904 = false;
  let isUncalculated = false;
  await parseMarkup('xml', zip.read(path), {
    open(name, attributes) {
      if (name === 'workbookPr') is1904 ||= isTrue(attributes.date1904);
      if (name === 'calcPr') isUncalculated = isTrue(attributes.fullCalcOnLoad);
      if (name !== 'sheet') return;
      const isHidden = (attributes.state ?? 'visible') !== 'visible';
      sheets.push({ id: attribute(attributes, 'id') ?? '', name: attributes.name ?? '', isHidden });
    },
  });
  if (sheets.length === 0) throw unreadable();
  return { sheets, is1904, isUncalculated };
}

async function readStyles(
  zip: ZipParts,
  path: string | undefined,
  is1904: boolean,
): Promise<Pick<Workbook, 'formats' | 'struckStyles'>> {
  const struckStyles = new Set<number>();
  if (path === undefined) return { formats: [], struckStyles };
  const struckFonts: boolean[] = [];
  const patterns = new Map<number, string | undefined>();
  const ids: number[] = [];
  let list = '';
  await parseMarkup('xml', zip.read(path), {
    open(name, { numFmtId, formatCode, fontId, val = '1' }) {
      if (['numFmts', 'fonts', 'cellXfs', 'cellStyleXfs', 'dxfs'].includes(name)) list = name;
      if (name === 'numFmt' && list === 'numFmts') patterns.set(Number(numFmtId), formatCode);
      if (name === 'font' && list === 'fonts') struckFonts.push(false);
      if (name === 'strike' && list === 'fonts') struckFonts[struckFonts.length - 1] = isTrue(val);
      if (name !== 'xf' || list !== 'cellXfs') return;
      if (struckFonts[Number(fontId)]) struckStyles.add(ids.length);
      ids.push(Number(numFmtId));
    },
  });
  const formatOf = numberFormats(is1904);
  return { formats: ids.map((id) => formatOf(patterns.get(id) ?? builtInPattern(id))), struckStyles };
}

async function readStrings(zip: ZipParts, path: string | undefined, lengthMax: number, fd: number) {
  const strings = new SharedStrings(fd);
  const struckStrings = new Set<number>();
  if (path === undefined) return { strings, struckStrings };
  let index = -1;
  const value = new CellValue(lengthMax);
  await parseMarkup('xml', zip.read(path), {
    open(name, { val = '1' }) {
      if (name === 'si') index++;
      else if (name === 'strike' && isTrue(val)) struckStrings.add(index);
      value.open(name);
    },
    text: (text) => value.text(text),
    close: (name) => (name === 'si' ? strings.add(textCell(value.take()) ?? '') : value.close(name)),
  });
  return { strings, struckStrings };
}

/** Collects a value `v`, or the pieces `t` of a text without its phonetic guide `rPh`. */
class CellValue {
  readonly #text: CellText;
  #isInValue = false;
  #isInGuide = false;

  constructor(lengthMax: number) {
    this.#text = new CellText(lengthMax);
  }

  open(name: string): void {
    if (name === 'rPh') this.#isInGuide = true;
    this.#isInValue = !this.#isInGuide && (name === 't' || name === 'v');
  }

  text(text: string): void {
    if (this.#isInValue) this.#text.add(text);
  }

  close(name: string): void {
    if (name === 'rPh') this.#isInGuide = false;
    this.#isInValue = false;
  }

  /** Characters that XML cannot hold are written as `_x000D_`. */
  take(): string {
    const text = this.#text.take();
    if (!text.includes('_x')) return text;
    return text.replace(/_x([0-9A-F]{4})_/gi, (_, code) => String.fromCharCode(Number.parseInt(code, 16)));
  }
}

/** A row or cell without an address `r` follows the one before it. */
function sheetHandler(workbook: Workbook, merged: MergedCells, sink: SheetSink): MarkupHandler {
  const value = new CellValue(workbook.cellLengthMax);
  let rowNo = 0;
  let isHidden = false;
  let cells: SheetCell[] = [];
  let struck: number[] = [];
  const hiddenColumns = new Set<number>();
  let position = -1;
  let cell: Attributes = {};
  let hasFormula = false;
  let hasValue = false;
  let isInData = false;
  return {
    open(name, attributes) {
      if (name === 'sheetData') isInData = true;
      if (name === 'col' && (isTrue(attributes.hidden) || isZero(attributes.width)))
        addColumns(hiddenColumns, Number(attributes.min) - 1, Number(attributes.max) - 1);
      if (!isInData) return;
      value.open(name);
      if (name === 'c') {
        position = attributes.r ? positionOf(attributes.r) : position + 1;
        cell = attributes;
        hasFormula = hasValue = false;
      } else if (name === 'v' || name === 'is') {
        // Some programs write an inline text and a value beside it.
        value.take();
        hasValue = true;
      } else if (name === 'f') hasFormula = true;
      else if (name === 'strike' && isTrue(attributes.val ?? '1')) struck.push(position);
      else if (name === 'row') {
        rowNo = attributes.r ? Number(attributes.r) : rowNo + 1;
        if (!Number.isInteger(rowNo)) throw unreadable();
        if (rowNo > SHEET_ROWS_MAX)
          throw tooMany({ en: 'rows in a sheet', zh: '行（单个工作表）' }, SHEET_ROWS_MAX);
        isHidden = isTrue(attributes.hidden) || isZero(attributes.ht);
        struck = [];
        cells = [];
        position = -1;
      }
    },
    text: (text) => value.text(text),
    close(name) {
      if (!isInData) return;
      value.close(name);
      if (name === 'c') {
        const text = value.take();
        const isResult =
          cell.t === 'str' ? hasValue : text !== '' && !(workbook.isUncalculated && text === '0');
        if (!hasFormula) putCell(cells, position, cellOf(text, cell, workbook));
        else putCell(cells, position, isResult ? asFormula(cellOf(text, cell, workbook)) : UNCALCULATED);
        if (text !== '' && isStruck(text, cell, workbook)) struck.push(position);
      } else if (name === 'row')
        sink.addRow({ rowNo, cells: merged.fill(rowNo, cells), isHidden, struck, hiddenColumns });
      else if (name === 'sheetData') isInData = false;
    },
    isDone: () => !sink.wantsRows,
  };
}

function isStruck(text: string, { t: type, s: style = '0' }: Attributes, workbook: Workbook): boolean {
  return (
    workbook.struckStyles.has(Number(style)) || (type === 's' && workbook.struckStrings.has(Number(text)))
  );
}

/** The type `t` is a number by default, `s` a shared text, `b` a truth value and `d` a date; `s` is the style. */
function cellOf(text: string, { t: type = 'n', s: style = '0' }: Attributes, workbook: Workbook): SheetCell {
  if (text === '') return null;
  if (type === 'n') return numberCell(text.trim(), workbook.formats[Number(style)] ?? generalFormat);
  if (type === 's') return workbook.strings.get(Number(text)) || null;
  if (type === 'b') return isTrue(text) ? 'TRUE' : 'FALSE';
  return type === 'd' ? isoDateCell(text) : textCell(text);
}
