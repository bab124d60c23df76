/** Reads the body of a push as a table, and refuses what a sender without a preview must not get wrong (ING-12). */

import { readBillTable, seemsProposal } from '../../actions/ledger/bill-table.ts';
import type { IngestLimits } from '../../actions/pushes/accept/limits.ts';
import {
  LINE_BYTES_MAX,
  linePointer,
  lineTooLarge,
  malformedLine,
} from '../../actions/pushes/accept/line-blocks.ts';
import { tooManyBills } from '../../actions/pushes/accept/push-limits.ts';
import type { SpoolFile } from '../../actions/pushes/accept/spool-file.ts';
import type { PushEvents, SourceEvent } from '../../actions/pushes/accept/station-source.ts';
import { PUSH_COLUMNS, type PushColumn } from '../../actions/pushes/push-columns.ts';
import { billRows, rowPointer, TableEvents, unreadFieldOf } from '../../actions/pushes/table-events.ts';
import { isUnnamed } from '../../domain/imports/text-marks.ts';
import type { BasisChanges, PaymentBasis } from '../../domain/ledger/payment-terms.ts';
import { findNumber } from '../../domain/pushes/ignored-fields.ts';
import { whyOtherPartner } from '../../domain/pushes/java-fields.ts';
import { andOthers, joinTexts, type Text } from '../../domain/text.ts';
import { isFinalRefusal, RefusedError } from '../../errors/errors.ts';
import { HeadingMatcher } from '../../files/headings.ts';
import { readTable } from '../../files/read-table.ts';
import type { FileTable, TableRow } from '../../files/table.ts';
import type { Db } from '../../store/db.ts';

const LISTED_MAX = 5;
const KNOWN_COLUMNS = Object.keys(PUSH_COLUMNS).join(', ');

const PARTNER_ID = /^partner[ _-]?org[ _-]?id$/i;

const RENT_IS_PAID: Text = {
  en: 'your basis of payment (paymentBasis) is RENT, so we pay the rent and not a proposal. Ask us to change it, or remove the column',
  zh: '贵司的付款依据（paymentBasis）是“按租金”，我方支付租金而非拟付租金。请联系我方更改付款依据，或删除该列',
};

/** A column of advances is refused even without `strict`, because its sender may mean the proposals (AMT-9). */
const OF_RENT_BASIS = new HeadingMatcher(PUSH_COLUMNS);
const PROPOSAL_IS_PAID: Text = {
  en: 'Your basis of payment (paymentBasis) is PROPOSAL, so a column of advances is not read. Name it preRent if it has the proposed amounts, or remove it.',
  zh: '贵司的付款依据（paymentBasis）是“按拟付租金”，不读取预付租金列。如该列是拟付租金，请将列名改为“拟付租金”，否则请删除该列。',
};

export interface TableBodyOptions {
  readonly charset: string | undefined;
  readonly strict: boolean;
  readonly limits: IngestLimits;
  readonly db: Db;
  readonly partner: { readonly partnerOrgId: string; readonly basisChanges: BasisChanges };
}

type BillTable = FileTable<PushColumn> & { readonly basis: PaymentBasis };

export function tableBodyEvents(body: SpoolFile, options: TableBodyOptions): PushEvents {
  const events = new TableEvents();
  const headings = new Map<string, string>();
  return {
    pointers: events,
    batches: readBatches(body, events, headings, options),
    headingOf: (name) => headings.get(name) ?? name,
  };
}

/** @param headings is filled with the heading of each column, before the first event */
async function* readBatches(
  body: SpoolFile,
  events: TableEvents,
  headings: Map<string, string>,
  options: TableBodyOptions,
): AsyncGenerator<readonly SourceEvent[]> {
  await using table = await readBody(body, options);
  refuseWrongHeadings(table, options.strict);
  for (const [at, { heading }] of table.layout.columns.entries()) headings.set(unreadFieldOf(at), heading);
  for await (const rows of billRows(options.db, options.partner.partnerOrgId, table)) {
    for (const { row } of rows) refuseWrongRow(row, table, options);
    yield events.eventsOf(rows);
  }
}

async function readBody(body: SpoolFile, { charset, limits, partner }: TableBodyOptions): Promise<BillTable> {
  const options = {
    ...(charset === undefined ? {} : { charset }),
    refuseShortRows: true,
    acceptNoRows: true,
    temporaryDir: limits.spoolDir,
    // A long cell refuses only its bill, as in JSON. The limit for a line comes first.
    limits: { rowsMax: limits.rowsMax, bytesMax: limits.bytesMax, cellLengthMax: 2 * LINE_BYTES_MAX },
  };
  try {
    return await readBillTable({
      columns: PUSH_COLUMNS,
      basisChanges: partner.basisChanges,
      read: (columns) => body.lend((file) => readTable({ file }, columns, options)),
    });
  } catch (error) {
    throw isFinalRefusal(error) ? asProblemOfPush(error, limits) : error;
  }
}

/** Partners' programs know the codes of the push route, not those of the reader. */
function asProblemOfPush({ kind, code, detail, members }: RefusedError, limits: IngestLimits): RefusedError {
  const line = members.line as number | undefined;
  if (code === 'NO_FILE') return malformedLine(1, { en: 'the body is empty', zh: '请求内容为空' });
  if (code === 'NO_ROWS') return malformedLine(1, { en: 'the row of headings is missing', zh: '缺少标题行' });
  if (code === 'TOO_MANY_ROWS') return tooManyBills(limits.rowsMax);
  if (code === 'TOTAL_MISMATCH') {
    const unreadableRents = { count: 0, pointers: [] };
    return new RefusedError('invalid', 'TOTALS_MISMATCH', detail, { ...members, unreadableRents });
  }
  if (kind !== 'too-large')
    return new RefusedError(
      'malformed',
      'MALFORMED_BODY',
      detail,
      line === undefined ? {} : { pointer: linePointer(line), line },
    );
  return line === undefined
    ? new RefusedError('too-large', 'PUSH_TOO_LARGE', detail, members)
    : lineTooLarge(line, { en: 'Check for a missing closing quote.', zh: '请检查是否缺少右引号。' });
}

function refuseWrongHeadings({ layout, headingRow, rowCount, basis }: BillTable, strict: boolean): void {
  const { columns, missing, ambiguous = [] } = layout;
  const faults: Text[] = missing.map((name) =>
    ambiguous.some((one) => one.name === name)
      ? { en: `the column ${name} appears twice`, zh: `列 ${name} 重复` }
      : { en: `the column ${name} is missing`, zh: `缺少列 ${name}` },
  );
  // Otherwise a stray quote that has swallowed all rows would give a push without bills.
  if (rowCount === 0 && columns.some(({ name, heading }) => name === null && /[\r\n]/.test(heading)))
    faults.push({
      en: 'a heading contains a line break. Check its quotes',
      zh: '标题包含换行符，请检查引号',
    });
  const doubled = ambiguous.flatMap(({ headings }) => headings);
  const unknown = strict
    ? columns.filter(
        ({ name, heading }) => name === null && !doubled.includes(heading) && !isUnnamed(heading),
      )
    : [];
  if (unknown.length > 0) {
    const listed = unknown.slice(0, LISTED_MAX).map(({ heading }) => JSON.stringify(heading.slice(0, 40)));
    const others = andOthers(unknown.length, listed.length, '列');
    faults.push({
      en: `unknown columns: ${listed.join(', ')}${others.en}. ?strict=false ignores them`,
      zh: `无法识别的列：${listed.join('、')}${others.zh}。使用 ?strict=false 可忽略这些列`,
    });
  }
  if (basis === 'RENT' && unknown.some(({ heading }) => seemsProposal(heading))) faults.push(RENT_IS_PAID);
  if (faults.length === 0) return;
  const { en, zh } = joinTexts(faults);
  throw malformedRow(headingRow, {
    en: `In the headings, ${en}. Known columns: ${KNOWN_COLUMNS}.`,
    zh: `标题行有误：${zh}。可用列：${KNOWN_COLUMNS}。`,
  });
}

function refuseWrongRow(
  row: TableRow<PushColumn>,
  { layout: { columns }, basis }: BillTable,
  { strict, partner }: TableBodyOptions,
): void {
  const ofWholeRow = row.faults.find(({ column }) => column === null);
  if (ofWholeRow !== undefined) throw malformedRow(row, ofWholeRow.message);
  for (const [at, { heading, name }] of columns.entries()) {
    if (name !== null || !row.written[at]) continue;
    if (strict) {
      throw malformedRow(row, {
        en: `The column ${heading} has a value but no heading. ?strict=false ignores it.`,
        zh: `列 ${heading} 有内容但没有标题。使用 ?strict=false 可忽略该列。`,
      });
    }
    const otherPartner = PARTNER_ID.test(heading) && whyOtherPartner(row.written[at], partner.partnerOrgId);
    if (otherPartner) throw malformedRow(row, otherPartner);
    if (
      basis === 'PROPOSAL' &&
      findNumber(row.written[at]) !== null &&
      OF_RENT_BASIS.findKnown(heading) === 'preRent'
    )
      throw malformedRow(row, PROPOSAL_IS_PAID);
  }
}

function malformedRow(row: Pick<TableRow, 'sheet' | 'rowNo'>, why: Text): RefusedError {
  const detail = { en: `Correct line ${row.rowNo}. ${why.en}`, zh: `请更正第 ${row.rowNo} 行。${why.zh}` };
  return new RefusedError('malformed', 'MALFORMED_BODY', detail, {
    pointer: rowPointer(row),
    line: row.rowNo,
  });
}
