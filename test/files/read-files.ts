/** Reads a file with the columns of a small table of bills. */
import { expect } from 'chai';
import { RefusedError } from '../../src/errors/errors.ts';
import { readTable, requireColumns } from '../../src/files/read-table.ts';
import type { ReadOptions, Table, TableColumns, TableRow } from '../../src/files/table.ts';

export const COLUMNS = {
  station: {
    kind: 'code',
    heading: { en: 'Station number', zh: '站号' },
    otherHeadings: ['电站编号'],
    required: true,
  },
  month: { kind: 'month', heading: { en: 'Month', zh: '账期' }, required: true },
  amount: { kind: 'amount', heading: { en: 'Amount', zh: '金额' } },
  remark: { kind: 'text', heading: { en: 'Remark', zh: '备注' } },
  time: { kind: 'time', heading: { en: 'Paid at', zh: '付款时间' } },
  ratio: { kind: 'decimal', heading: { en: 'Share', zh: '比例' } },
  deduction: { kind: 'amount', heading: { en: 'Deduction', zh: '扣款' } },
} as const satisfies TableColumns;

export async function allRows(table: Table): Promise<TableRow[]> {
  const rows: TableRow[] = [];
  for await (const group of table.rows()) rows.push(...group);
  return rows;
}

export async function read(
  file: string | Buffer,
  options: ReadOptions = {},
  columns: TableColumns = COLUMNS,
) {
  await using table = await readTable({ bytes: Buffer.from(file) }, columns, options);
  const rows = await allRows(table);
  expect(rows).to.have.length(table.rowCount);
  return {
    layout: table.layout,
    rows,
    /** For each row, its values that are not empty; then `!` and the column of each fault. */
    lines: rows.map(({ cells, faults }) =>
      [
        ...Object.values(cells).filter((value) => value !== null),
        ...faults.map(({ column }) => `!${column ?? 'row'}`),
      ].join(' '),
    ),
    notes: table.layout.notes.map(({ en }) => en).join(' '),
  };
}

export async function linesOf(file: string | Buffer, options: ReadOptions = {}): Promise<string[]> {
  return (await read(file, options)).lines;
}

/** The refusal for a caller that answers at once. */
export async function refusalOf(
  file: string | Buffer,
  options: ReadOptions = {},
  columns: TableColumns = COLUMNS,
): Promise<RefusedError> {
  const refusal = await read(file, options, columns)
    .then((table) => requireColumns(table, columns))
    .catch((error: unknown) => error);
  expect(refusal).to.be.instanceOf(RefusedError);
  expect((refusal as RefusedError).detail.zh).to.match(/\p{Script=Han}/u);
  return refusal as RefusedError;
}
