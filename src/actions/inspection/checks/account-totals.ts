/** The statement that compares accounts with the sums of their bills, for partners' accounts and for our own. */
import { FINDINGS_LIMIT, type FoundRow, type Reader, TOTAL_COUNT } from '../../../store/inspection/found.ts';
import { hasUnchangedMonths, inRange, type KeyRange } from '../../../store/inspection/key-ranges.ts';
import {
  AS,
  type Columns,
  type Indexed,
  identifier,
  joined,
  type Statement,
  sql,
} from '../../../store/statement.ts';
import { memberText } from '../../../store/text-in-sql.ts';

/** How each total of an account is computed from its bills that are not deleted (DEC-5). */
export const sumsOf = (
  bill: Columns<'rent' | 'preRent' | 'freezeAmount' | 'deductionAmount' | 'currentPayable' | 'paidAmount'>,
) => ({
  billCount: sql`COUNT(*)`,
  totalRent: sql`SUM(${bill.rent})`,
  totalPreRent: sql`SUM(COALESCE(${bill.preRent}, 0))`,
  totalFreeze: sql`SUM(COALESCE(${bill.freezeAmount}, 0))`,
  totalDeduction: sql`SUM(COALESCE(${bill.deductionAmount}, 0))`,
  totalPayable: sql`SUM(${bill.currentPayable})`,
  totalPaid: sql`SUM(${bill.paidAmount})`,
});
/** Where each total is among the carried sums. */
const CARRIED = {
  billCount: 'billCount',
  totalRent: 'rent',
  totalPreRent: 'preRent',
  totalFreeze: 'freeze',
  totalDeduction: 'deduction',
  cumulativeDeduction: 'deduction',
  totalPayable: 'payable',
  totalPaid: 'paid',
} as const;
const MONTHS = ['firstBillMonth', 'lastBillMonth'] as const;
const monthRangeOf = ({ billYearMonth }: Columns<'billYearMonth'>) => ({
  firstBillMonth: sql`MIN(${billYearMonth})`,
  lastBillMonth: sql`MAX(${billYearMonth})`,
});

/** The tables of one side. `Total` is the names of the account's totals, such as `totalRent`. */
interface AccountTables<Total extends keyof typeof CARRIED> {
  readonly accounts: Indexed<never> &
    Columns<
      NoInfer<Total> | 'id' | 'partnerOrgId' | 'firstBillMonth' | 'lastBillMonth' | 'delFlag' | 'carriedSums'
    >;
  readonly bills: Statement & Columns<'customerAccountId' | 'billYearMonth' | 'delFlag' | 'touchedTime'>;
  /** `bills`, read by the index that has `touchedTime`. */
  readonly billsByTouch: Statement;
  /** The column that names the account's station in a finding. */
  readonly stationColumn: Statement;
  /** For each total, the SQL expression that computes it from the bills. */
  readonly sums: Readonly<Record<Total, Statement>>;
  /** An SQL condition: true if a task will still update the totals. */
  readonly isRefreshPending: Statement;
}

/** A finding has each total twice: as it is stored (`totalRent`), and as the bills give it (`totalRentOfBills`). */
export async function listWrongAccounts<Total extends keyof typeof CARRIED>(
  reader: Reader,
  given: KeyRange,
  tables: AccountTables<Total>,
): Promise<FoundRow[]> {
  const { accounts, bills, stationColumn, sums, isRefreshPending } = tables;
  const range = hasUnchangedMonths(given) ? { keys: await listSuspects(reader, given, tables) } : given;
  if ('keys' in range && range.keys.length === 0) return [];
  // Without the generic totals, so that the compiler can work out the row.
  const a: Statement & Columns<'id' | 'partnerOrgId' | 'delFlag'> = accounts;
  // The inspection reads one range of account ids at a time.
  const ofAccounts = inRange([a.id], range);
  const ofBills = inRange([bills.customerAccountId], range);
  const totals = Object.keys(sums) as Total[];
  const months = monthRangeOf(bills);
  const summed: Statement[] = [
    ...totals.map((name) => sql`${sums[name]} ${identifier(name)}`),
    ...MONTHS.map((name) => sql`${months[name]} ${identifier(name)}`),
  ];
  const computed = (name: string) => sql`computed.${identifier(name)}`;
  const mismatches: Statement[] = [
    ...totals.map((name) => sql`${accounts[name]} <> COALESCE(${computed(name)}, 0)`),
    ...MONTHS.map((name) => sql`NOT (${accounts[name]} <=> ${computed(name)})`),
  ];
  const findingColumns: Statement[] = totals.map(
    (name) =>
      sql`${accounts[name]} ${identifier(name)}, COALESCE(${computed(name)}, 0) ${identifier(`${name}OfBills`)}`,
  );
  // `TOTAL_COUNT` is no total of an account: it counts all findings, also those beyond `FINDINGS_LIMIT`.
  return reader.many<FoundRow>(sql`SELECT ${a.id.as('targetId')}, ${TOTAL_COUNT},
            ${a.partnerOrgId} partnerOrgId, ${stationColumn}, ${joined(findingColumns, ', ')}
       FROM ${a}
       LEFT JOIN (SELECT ${bills.customerAccountId} accountId, ${joined(summed, ', ')} FROM ${bills}
                   WHERE ${ofBills} AND ${bills.delFlag} = 0
                   GROUP BY ${bills.customerAccountId}) computed ON computed.accountId = ${a.id}
      WHERE ${ofAccounts} AND ${a.delFlag} = 0 AND (${joined(mismatches, ' OR ')}) AND NOT ${isRefreshPending}
      ORDER BY ${a.id} ${FINDINGS_LIMIT}`);
}

/**
 * The accounts whose totals are not their carried sums plus their open bills (ACC-18). A carried bill that was changed
 * counts twice here, so its account is among them.
 */
async function listSuspects<Total extends keyof typeof CARRIED>(
  reader: Reader,
  range: KeyRange,
  { accounts, bills, billsByTouch, sums }: AccountTables<Total>,
): Promise<string[]> {
  const a: Indexed<never> & Columns<'id' | 'carriedSums' | (typeof MONTHS)[number]> = accounts;
  const { firstBillMonth, lastBillMonth } = monthRangeOf(bills);
  const agreements: Statement[] = [
    ...(Object.keys(sums) as Total[]).map(
      (name) => sql`${accounts[name]} =
        ${sums[name]} + COALESCE(CAST(${memberText(a.carriedSums, CARRIED[name as keyof typeof CARRIED])} AS DECIMAL(30, 2)), 0)`,
    ),
    sql`${a.firstBillMonth} = COALESCE(${memberText(a.carriedSums, 'firstMonth')}, ${firstBillMonth})`,
    sql`${a.lastBillMonth} = ${lastBillMonth}`,
  ];
  const rows = await reader.many(
    sql`SELECT ${a.id} ${AS.text('id')} FROM ${a.by('PRIMARY')} WHERE ${inRange([a.id], range)}
           AND (SELECT ${joined(agreements, ' AND ')} FROM ${billsByTouch}
                 WHERE ${bills.customerAccountId} = ${a.id} AND ${bills.touchedTime} IS NOT NULL
                   AND ${bills.delFlag} = 0) IS NOT TRUE`,
  );
  return rows.map(({ id }) => id);
}
