/** The statement that compares accounts with the sums of their bills, for partners' accounts and for our own. */
import { FINDINGS_LIMIT, type FoundRow, type Reader, TOTAL_COUNT } from '../store/invariants/found.ts';
import { inRange, type KeyRange } from '../store/invariants/key-ranges.ts';
import type { Column, Statement } from '../store/statement.ts';

type Columns<Name extends string> = Readonly<Record<Name, Column<unknown>>>;

/** How each total of an account is computed from its bills that are not deleted (DEC-5). */
export const sumsOf = (
  bill: Columns<'rent' | 'preRent' | 'freezeAmount' | 'deductionAmount' | 'currentPayable' | 'paidAmount'>,
) => ({
  billCount: 'COUNT(*)',
  totalRent: `SUM(${bill.rent})`,
  totalPreRent: `SUM(COALESCE(${bill.preRent}, 0))`,
  totalFreeze: `SUM(COALESCE(${bill.freezeAmount}, 0))`,
  totalDeduction: `SUM(COALESCE(${bill.deductionAmount}, 0))`,
  totalPayable: `SUM(${bill.currentPayable})`,
  totalPaid: `SUM(${bill.paidAmount})`,
});
const monthsOf = ({ billYearMonth }: Columns<'billYearMonth'>) => ({
  firstBillMonth: `MIN(${billYearMonth})`,
  lastBillMonth: `MAX(${billYearMonth})`,
});

interface AccountTables<Total extends string> {
  readonly accounts: Statement &
    Columns<NoInfer<Total> | 'id' | 'partnerOrgId' | 'firstBillMonth' | 'lastBillMonth' | 'delFlag'>;
  readonly bills: Statement & Columns<'customerAccountId' | 'billYearMonth' | 'delFlag'>;
  /** The column that names the account's station in a finding. */
  readonly stationColumn: Statement;
  readonly sums: Readonly<Record<Total, string>>;
  /** True if a task will still update the totals. */
  readonly isRefreshPending: string;
}

export function listWrongAccounts<Total extends string>(
  reader: Reader,
  range: KeyRange,
  { accounts: a, bills, stationColumn, sums, isRefreshPending }: AccountTables<Total>,
): Promise<FoundRow[]> {
  const ofAccounts = inRange([a.id], range);
  const ofBills = inRange([bills.customerAccountId], range);
  const totals = Object.keys(sums) as Total[];
  const months = monthsOf(bills);
  const summed = Object.entries({ ...sums, ...months }).map(([name, sum]) => `${sum} ${name}`);
  const mismatches = [
    ...totals.map((name) => `${a[name]} <> COALESCE(t.${name}, 0)`),
    ...(['firstBillMonth', 'lastBillMonth'] as const).map((name) => `NOT (${a[name]} <=> t.${name})`),
  ];
  const findingColumns = totals.map((name) => `${a[name]} ${name}, COALESCE(t.${name}, 0) ${name}OfBills`);
  return reader.many<FoundRow>(
    `SELECT ${a.id} targetId, ${TOTAL_COUNT}, ${a.partnerOrgId} partnerOrgId, ${stationColumn.text},
      ${findingColumns.join(', ')}
       FROM ${a.text}
       LEFT JOIN (SELECT ${bills.customerAccountId} accountId, ${summed.join(', ')} FROM ${bills.text}
                   WHERE ${ofBills.sql} AND ${bills.delFlag} = 0
                   GROUP BY ${bills.customerAccountId}) t ON t.accountId = ${a.id}
      WHERE ${ofAccounts.sql} AND ${a.delFlag} = 0 AND (${mismatches.join(' OR ')}) AND NOT ${isRefreshPending}
      ORDER BY ${a.id} ${FINDINGS_LIMIT}`,
    [...ofBills.values, ...ofAccounts.values],
  );
}
