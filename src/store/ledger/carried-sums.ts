/**
 * An account stores the sums of its bills up to a month, so that work reads only the later bills (ACC-18).
 *
 * A carried bill has no `touchedTime`. The database sets this column when any statement inserts or changes a bill, so
 * the code that writes bills need not know of the sums. If a bill of a carried month is touched, the sums are ignored
 * and all bills are read. Only a DELETE leaves no trace, and must be followed by `forgetCarriedSums`.
 */
import { compareIds } from '../../domain/ids.ts';
import { inSteps } from '../../domain/in-steps.ts';
import {
  type AccountSums,
  chooseMonthToCarry,
  type SummedAccount,
  type SummedBill,
  sumAccount,
} from '../../domain/ledger/account-sums.ts';
import type { Db } from '../db.ts';
import { PartnerAccount, PartnerBill, PlatformAccount, PlatformBill } from '../entities/income.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { AS, alias, type Columns, pick, type Statement, sql } from '../statement.ts';
import { memberText } from '../text-in-sql.ts';
import { countedPreRentOf } from './counted-pre-rent.ts';

const mapping = alias(StationMappingTable, 'm');
const ownBill = alias(PlatformBill, 'b');
const partnerBill = alias(PartnerBill, 'b');

export const SIDES = {
  partner: {
    account: alias(PartnerAccount, 'a'),
    bill: partnerBill,
    byMonth: partnerBill.by('uk_partner_bill'),
    billsByTouch: partnerBill.by('idx_partner_bill_touched'),
    paymentBasis: partnerBill.paymentBasis,
    countedPreRent: countedPreRentOf(partnerBill),
  },
  platform: {
    account: alias(PlatformAccount, 'our_account'),
    bill: ownBill,
    byMonth: ownBill.by('uk_platform_bill'),
    billsByTouch: ownBill.by('idx_platform_bill_touched'),
    paymentBasis: sql`NULL`,
    countedPreRent: sql`NULL`,
  },
};
export type AccountSide = keyof typeof SIDES;

export interface AccountWithBills extends SummedAccount {
  readonly id: string;
  /** Null unless the account was found by its station. */
  readonly stationId: string | null;
  readonly carriedToMonth: string | null;
}

/** Limits memory, because after an upgrade all bills of each account are read. */
const ACCOUNTS_AT_ONCE = 250;

export function inGroups(ids: readonly string[]): Generator<string[]> {
  return inSteps([...new Set(ids)].sort(compareIds), ACCOUNTS_AT_ONCE);
}

export function listAccountsWithBills(db: Db, side: AccountSide, ids: readonly string[]) {
  const { account } = SIDES[side];
  return readAccounts(db, side, {
    stationId: sql`NULL`,
    from: account.by('PRIMARY'),
    condition: sql`${account.id} IN (${ids})`,
  });
}

/** The accounts of all partners at these platform stations. */
export function listStationAccountsWithBills(db: Db, stationIds: readonly string[]) {
  const { account } = SIDES.partner;
  return readAccounts(db, 'partner', {
    stationId: mapping.platformStationId,
    from: sql`${mapping.by('idx_mapping_platform')} STRAIGHT_JOIN ${account.by('uk_partner_account')}
      ON ${account.partnerOrgId} = ${mapping.partnerOrgId} AND ${account.partnerStationNo} = ${mapping.partnerStationNo}`,
    condition: sql`${mapping.platformStationId} IN (${stationIds})`,
  });
}

type AccountSource = Readonly<Record<'stationId' | 'from' | 'condition', Statement>>;

async function readAccounts(db: Db, side: AccountSide, source: AccountSource): Promise<AccountWithBills[]> {
  const { account } = SIDES[side];
  const { valid = [], outdated = [] } = Object.groupBy(
    await selectAccounts(db, side, source, account.carriedSums),
    ({ carried, carriedToMonth, bills }) =>
      carried !== null && bills.some(({ month }) => month <= carriedToMonth!) ? 'outdated' : 'valid',
  );
  if (outdated.length === 0) return valid;
  const condition = sql`${source.condition} AND ${account.id} IN (${outdated.map(({ id }) => id)})`;
  return [...valid, ...(await selectAccounts(db, side, { ...source, condition }, sql`NULL`))];
}

interface JoinedRow
  extends Omit<SummedBill, 'isTouched'>,
    Pick<AccountWithBills, 'stationId' | 'carriedToMonth'> {
  readonly accountId: string;
  readonly sums: string | null;
  readonly touched: string | number;
}

/** One statement reads sums and bills, so they fit together also for a reader without the guard. */
async function selectAccounts(
  db: Db,
  side: AccountSide,
  { stationId, from, condition }: AccountSource,
  sums: Statement,
): Promise<AccountWithBills[]> {
  const { account, bill, billsByTouch, paymentBasis, countedPreRent } = SIDES[side];
  const rows = await db.many<JoinedRow>(
    sql`SELECT ${account.id.as('accountId')}, ${stationId} ${AS.textOrNull('stationId')},
        ${pick(account, 'carriedToMonth')}, CAST(${sums} AS CHAR) ${AS.textOrNull('sums')},
        ${pick(bill, 'id', 'rent', 'preRent', 'paymentStatus', 'delFlag')}, ${bill.billYearMonth.as('month')},
        ${bill.freezeAmount.as('freeze')}, ${bill.deductionAmount.as('deduction')},
        ${bill.currentPayable.as('payable')}, ${bill.paidAmount.as('paid')},
        ${paymentBasis} ${AS.textOrNull('paymentBasis')}, ${countedPreRent} ${AS.textOrNull('countedPreRent')},
        ${bill.touchedTime} IS NOT NULL ${AS.numeric('touched')}
      FROM ${from} LEFT JOIN ${billsByTouch}
        ON ${bill.customerAccountId} = ${account.id} AND (${bill.touchedTime} IS NOT NULL OR ${sums} IS NULL)
     WHERE ${condition}`,
  );
  return [...Map.groupBy(rows, (one) => one.accountId)].map(([id, own]) => {
    const first = own[0]!;
    return {
      id,
      stationId: first.stationId,
      carriedToMonth: first.carriedToMonth,
      carried: first.sums === null ? null : (JSON.parse(first.sums) as AccountSums),
      bills: first.id === null ? [] : own.map((one) => ({ ...one, isTouched: Number(one.touched) === 1 })),
    };
  });
}

/** Carries further months forward, and replaces outdated sums. The caller has read the accounts under their guards. */
export async function carrySums(
  db: Db,
  side: AccountSide,
  accounts: readonly AccountWithBills[],
): Promise<void> {
  const { account, bill } = SIDES[side];
  const changes = accounts.flatMap(({ id, carried, carriedToMonth, bills: read }) => {
    const toMonth = chooseMonthToCarry(read);
    const isOutdated = carried === null && carriedToMonth !== null;
    if (toMonth === null && !isOutdated) return [];
    const bills = read.filter(({ month }) => toMonth !== null && month <= toMonth);
    const sums = toMonth === null ? null : JSON.stringify(sumAccount({ carried, bills }));
    return { id, bills, values: [id, toMonth, sums, Number(carried === null)] };
  });
  if (changes.length === 0) return;
  const json = JSON.stringify(
    changes.sort((one, other) => compareIds(one.id, other.id)).map((one) => one.values),
  );
  await db.changeExactly(
    changes.length,
    'carrying sums forward',
    sql`UPDATE JSON_TABLE(${json}, '$[*]' COLUMNS (id BIGINT UNSIGNED PATH '$[0]', toMonth CHAR(7) PATH '$[1]',
               sums VARCHAR(1000) PATH '$[2]', isNew INT PATH '$[3]')) v
      STRAIGHT_JOIN ${account.by('PRIMARY')} ON ${account.id} = v.id
        SET ${account.carriedToMonth} = v.toMonth, ${account.carriedSums} = v.sums,
            ${account.carriedVersion} = ${account.carriedVersion} + v.isNew`,
  );
  const billIds = changes.flatMap(({ bills }) => bills.filter((one) => one.isTouched).map(({ id }) => id));
  if (billIds.length === 0) return;
  await db.changeExactly(
    billIds.length,
    'marking carried bills',
    sql`UPDATE JSON_TABLE(${JSON.stringify(billIds.sort(compareIds))}, '$[*]' COLUMNS (id BIGINT UNSIGNED PATH '$')) v
      STRAIGHT_JOIN ${bill.by('PRIMARY')} ON ${bill.id} = v.id SET ${bill.touchedTime} = NULL`,
  );
}

/** These accounts and their stations' books are added up from all months again. The caller holds the guards. */
export async function forgetCarriedSums(db: Db, side: AccountSide, ids: readonly string[]): Promise<void> {
  if (ids.length === 0) return;
  const { account } = SIDES[side];
  await db.change(
    sql`UPDATE ${account.by('PRIMARY')} SET ${account.carriedSums} = NULL WHERE ${account.id} IN (${ids})`,
  );
}

/** The last carried month of the side's account, or null if it has no valid sums. */
export function validCarriedMonth(side: AccountSide): Statement {
  const { account, bill, billsByTouch } = SIDES[side];
  // `delFlag` is not in the index. MySQL then filters the entries inside InnoDB, instead of fetching each.
  return sql`IF(${account.carriedSums} IS NOT NULL AND (SELECT ${bill.delFlag} FROM ${billsByTouch}
      WHERE ${bill.customerAccountId} = ${account.id} AND ${bill.touchedTime} IS NOT NULL
        AND ${bill.billYearMonth} <= ${account.carriedToMonth} LIMIT 1) IS NULL, ${account.carriedToMonth}, NULL)`;
}

/** Skips an account's carried bills unless this figure of theirs is above the limit. Join them by the `touched` index. */
export function isTouchedOrCarriedAbove(
  account: Columns<'carriedSums'>,
  bill: Columns<'touchedTime'>,
  figure: 'highestRent' | 'unpaidDeductions',
  limit: Statement,
): Statement {
  return sql`(${bill.touchedTime} IS NOT NULL OR ${account.carriedSums} IS NULL
    OR CAST(${memberText(account.carriedSums, figure)} AS DECIMAL(30, 2)) > ${limit})`;
}
