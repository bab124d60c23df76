/** The columns of a lease. A ledger with steps or mountings is read again, with a column for each (IMP-17, IMP-23). */
import { readRange } from '../../../domain/rent-plans/lease.ts';
import { findLeaseColumns, type LeaseColumn } from '../../../domain/rent-plans/lease-columns.ts';
import { yearsText } from '../../../domain/rent-plans/lease-headings.ts';
import { normaliseHeading } from '../../../files/read-table.ts';
import type { FileTable, ReadOptions, TableColumns, TableLayout, TableRow } from '../../../files/table.ts';
import type { ReadColumns } from '../../imports/import-kind.ts';

const UNITS = ['', '(元/块)', '(元/块/年)', '(元/块·年)', '(元/年/块)', '(元/年)', '(元/块/月)'];
const AMOUNT = {
  kind: 'amount',
  unitInCell: '^(每[块片户年月]){1,2}|元?([/每·.*]{1,2}[块片户年月]){1,2}$',
} as const;

export const PLAN_COLUMNS = {
  firstDay: {
    kind: 'time',
    heading: { en: 'Lease from', zh: '起租日期' },
    otherHeadings: ['起租时间', '起租日', '计租日期', '租赁开始日期', 'First day'],
    spareHeadings: [
      '计租起始日',
      '计租开始日期',
      '开始付租日期',
      '起付日期',
      '合同开始日期',
      '并网日期',
      '并网时间',
      '并网发电日期',
    ],
    takesMonth: true,
  },
  lastDay: {
    kind: 'time',
    heading: { en: 'Lease to', zh: '到期日期' },
    otherHeadings: ['到期时间', '到期日', '止租日期', '租赁结束日期', 'Last day'],
    isEnd: true,
    takesMonth: true,
  },
  term: {
    kind: 'text',
    heading: { en: 'Term', zh: '租期' },
    otherHeadings: ['租期(年)', '租赁期限', '租赁期限(年)', '租赁年限', 'Term (years)'],
    spareHeadings: '合同期限 合同期限(年) 合同年限 租赁期 起止日期 起止时间 租赁起止日期 租赁起止时间'.split(
      ' ',
    ),
  },
  yearlyRent: {
    ...AMOUNT,
    heading: { en: 'Yearly rent', zh: '年租金' },
    otherHeadings: ['年租金(元/年)', '年租金总额', 'Annual rent'],
  },
  panels: {
    kind: 'decimal',
    heading: { en: 'Panels', zh: '组件块数' },
    otherHeadings: ['块数', '组件数量', '组件数', '光伏板块数', '安装块数'],
    spareHeadings: '总块数 合计块数 组件总数 组件总块数 实际安装块数 实际块数 装机块数'.split(' '),
    unitInCell: '(?<=[0-9])[块片]$',
  },
  panelPrice: {
    ...AMOUNT,
    heading: { en: 'Price per panel', zh: '每块单价' },
    otherHeadings: ['单价', '租金单价', '每块年租金', 'Price', 'Price per panel per year'].flatMap((word) =>
      UNITS.map((u) => word + u),
    ),
    isRate: true,
  },
  monthlyRent: { ...AMOUNT, heading: { en: 'Monthly rent', zh: '月租金' } },
  endedOn: {
    kind: 'text',
    heading: { en: 'Ended on', zh: '解约日期' },
    spareHeadings: '解约时间 退租日期 退租时间 终止日期 合同终止日期 拆除日期 拆除时间'.split(' '),
    takesMonth: true,
    isEnd: true,
  },
  // The usual headings of these two are in `headings-in-context.ts`.
  priceUnit: { kind: 'text', heading: { en: 'Unit of the price', zh: '单价的单位' } },
  paidUntil: {
    kind: 'text',
    heading: { en: 'Rent paid until', zh: '已付租金截止日' },
    takesMonth: true,
    isEnd: true,
  },
} as const satisfies TableColumns;

export const PLAN_HINTS = {
  firstDay: {
    en:
      'From the earliest lease date that the file gives for a station, ' +
      'the file’s rows replace that station’s rent plan.',
    zh: '自文件中该电站最早的起租日期起，以文件为准。',
  },
  term: {
    en: 'The number of years, such as 20, or the start and end dates. Used only if “Lease to” is empty.',
    zh: '年数（例如 20）或起止日期。仅在未填“到期日期”时使用。',
  },
  yearlyRent: {
    en:
      'Give the yearly rent, or the number of panels and their price, or the ' +
      'monthly rent. If a row has more than one of these, they must agree.',
    zh: '年租金、组件块数和单价、月租金，三者填其一；同时填写时须一致。',
  },
  panelPrice: {
    en: 'If the price changes during the lease, add another row, or a column such as “Price years 11-25”.',
    zh: '调价可另起一行，也可另设一列，例如“前10年单价”“后15年单价”。',
  },
  endedOn: {
    en: 'Only for a lease that was ended early: its last day.',
    zh: '仅提前解约时填写：计租的最后一天。',
  },
  priceUnit: {
    en: 'Only if the rows have different units, such as “per panel per month”.',
    zh: '仅当各行单位不同时填写，例如“元/块/月”。',
  },
  paidUntil: {
    en: 'Only for rent that was paid outside Rooftally. A new plan begins after this day.',
    zh: '仅用于在本系统之外已付的租金。新的租金计划从这一天之后开始生成账单。',
  },
} as const;

/** A table whose leases are read. */
export type LeaseLayout = TableLayout & { readonly leaseColumns?: readonly LeaseColumn[] };

export function leaseColumnsOf(
  { columns, ambiguous = [] }: TableLayout,
  options: ReadOptions,
): LeaseColumn[] {
  const choices = { ...options.remembered, ...options.assignments };
  return findLeaseColumns(
    columns.map((column) => {
      const key = normaliseHeading(column.heading);
      const rivalFor = ambiguous.find(({ headings }) => headings.includes(column.heading))?.name;
      // An earlier choice without years must not silently beat a known heading (IMP-3).
      const isOld = rivalFor !== undefined && !Object.hasOwn(options.assignments ?? {}, key);
      const chosen = Object.hasOwn(choices, key) ? choices[key] : undefined;
      return { ...column, rivalFor, chosen: isOld && chosen === rivalFor ? undefined : chosen };
    }),
  );
}

export async function readLeaseTable(
  read: ReadColumns,
  columns: TableColumns,
  options: ReadOptions,
): Promise<FileTable & { readonly layout: { readonly leaseColumns: readonly LeaseColumn[] } }> {
  let table = await read(columns, options);
  const leaseColumns = leaseColumnsOf(table.layout, options);
  const written = table.layout.columns;
  const parts = leaseColumns.filter(({ name, cell }) => name !== cell);
  const hasRange = written.some(({ name, samples }) => name === 'term' && samples.some(readRange));
  if (parts.length > 0 || (hasRange && columns.firstDay!.required)) {
    await table[Symbol.asyncDispose]();
    const ofParts = parts.map(({ name, cell }) => {
      const { otherHeadings: _, ...column } = columns[name]!;
      return [cell, { ...column, heading: { en: cell, zh: cell } }];
    });
    const assigned = parts.map(({ at, cell }) => [normaliseHeading(written[at]!.heading), cell]);
    const firstDay = { ...columns.firstDay!, ...(hasRange && { required: false }) };
    table = await read(
      { ...columns, firstDay, ...Object.fromEntries(ofParts) },
      { ...options, assignments: { ...options.assignments, ...Object.fromEntries(assigned) } },
    );
  }
  const partOf = (cell: string | null) => parts.find((one) => one.cell === cell);
  const positionOf = ({ at, cell }: LeaseColumn) =>
    parts.length === 0
      ? at
      : table.layout.columns.findIndex(
          ({ name, heading }) => name === cell && (partOf(cell) || heading === written[at]!.heading),
        );
  const layout = {
    ...table.layout,
    columns: table.layout.columns.map((column) => {
      const { name, cell, years } = partOf(column.name) ?? {};
      return name && cell ? { ...column, name, cell, ...(years && { years: yearsText(years) }) } : column;
    }),
    leaseColumns: leaseColumns.map((one) => ({ ...one, at: positionOf(one) })).filter(({ at }) => at !== -1),
  };
  const hasOwners = written.some(({ name }) => name === 'householdName');
  const named = (row: TableRow): TableRow => ({
    ...row,
    faults: row.faults.map((one) => ({ ...one, column: partOf(one.column)?.name ?? one.column })),
  });
  return {
    ...table,
    layout,
    async *rows() {
      let above: TableRow | undefined;
      for await (const rows of table.rows())
        yield rows.map((row) => {
          above = hasOwners ? continued(named(row), above, layout) : named(row);
          return above;
        });
    },
  };
}

const NAMES = ['platformStationNo', 'partnerStationNo', 'platformStationId', 'householdName'];

/** Saved as CSV, the merged cells of a roof are empty in its further rows. A row of sums has no price for a panel. */
function continued(row: TableRow, above: TableRow | undefined, layout: LeaseLayout): TableRow {
  const { leaseColumns: columns = [] } = layout;
  const { cells, faults } = row;
  const amounts = columns.filter(({ name }) => name !== 'panels');
  const hasPrice = amounts.some(
    ({ name, cell }) => cells[cell] != null && (name === 'panelPrice' || cells.firstDay),
  );
  if (above?.sheet !== row.sheet || !hasPrice || NAMES.some((name) => cells[name] != null)) return row;
  // A step has days of its own and the panels above, and a further part the days above and panels of its own.
  const own = cells.firstDay
    ? ['lastDay', 'term', ...amounts.map(({ cell }) => cell)]
    : columns.map(({ cell }) => cell);
  const taken = Object.entries(above.cells).filter(([name]) => cells[name] == null && !own.includes(name));
  const filled = { ...cells, ...Object.fromEntries(taken) };
  const isFilledIn = (column: string | null) =>
    filled[column ?? ''] != null &&
    layout.columns.every(({ name }, at) => name !== column || row.written[at] === null);
  return { ...row, cells: filled, faults: faults.filter(({ column }) => !isFilledIn(column)) };
}
