/** Keeps the partner's bills that an import replaces, brings them back, and deletes withdrawn ones. Writers hold the guards. */

import { BILL_CONTENT } from '../../domain/ledger/verification.ts';
import type { Db } from '../db.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { FileImport } from '../entities/import.ts';
import { WithdrawnBill } from '../entities/import-change.ts';
import { PartnerAccount, PartnerBill } from '../entities/income.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { Push, PushedRow } from '../entities/push.ts';
import { keepChanges } from '../imports/import-changes.ts';
import { ASKED, askedMonths } from '../payments/results/paid-amounts.ts';
import {
  ACCOUNT_OF_ROW,
  BILL_OF_ROW,
  isLaterInSql,
  ROW_VERSION,
  ROWS_WITH_PARTNER,
} from '../pushes/station-units.ts';
import { inRanges, type RowRange } from '../row-ranges.ts';
import {
  AS,
  alias,
  columnNames,
  joined,
  narrowed,
  outerAlias,
  pick,
  type RowOf,
  type Statement,
  sql,
  tableName,
  valueById,
} from '../statement.ts';
import { hasBillsOfMonths } from './billed-months.ts';
import { keepVerdicts } from './former-verdicts.ts';

const account = alias(PartnerAccount, 'a');
const bill = alias(PartnerBill, 'b');
const bills = alias(PartnerBill);
const difference = alias(IncomeDifference);
const fileImport = alias(FileImport, 'i');
const mapping = outerAlias(StationMappingTable, 'm');
const push = alias(Push, 'p');
const pushedRow = alias(PushedRow, 'r');

/** All that a push writes. */
const PUSHED = [
  ...BILL_CONTENT,
  'stationId',
  'contentHash',
  'previousValues',
  'lastPushTime',
  'pushId',
  'pushRowNo',
  'ignoredMarks',
  'acceptNo',
  'dataVersion',
  'comparesDeductions',
] as const;
export type PushedValues = Readonly<Record<(typeof PUSHED)[number], string | null>>;

/** They are texts, because a JSON number would not keep every decimal. */
const PUSHED_VALUES = narrowed<{ pushed: PushedValues }>(
  sql`JSON_OBJECT(${joined(
    PUSHED.map((name) => sql`${name}, CAST(${bill[name]} AS CHAR)`),
    ', ',
  )}) ${AS.unknown('pushed')}`,
);

export interface AccountMonth {
  readonly customerAccountId: string;
  readonly billYearMonth: string;
}

export function keyOfAccountMonth({ customerAccountId, billYearMonth }: AccountMonth): string {
  return `${billYearMonth}/${customerAccountId.padStart(20, '0')}`;
}

export function isAnyImported(pushIds: readonly string[]): Statement {
  return sql`EXISTS (SELECT 1 FROM ${fileImport.by('idx_import_push')} WHERE ${fileImport.pushId} IN (${pushIds}))`;
}

/** Call it before the rows are written (UND-1). */
export async function keepReplacedBills(db: Db, ranges: readonly RowRange[]): Promise<void> {
  const rows = await db.many(
    sql`SELECT ${fileImport.id.as('importId')}, ${account.id.as('customerAccountId')}, ${bill.id} ${AS.textOrNull('billId')},
               ${pick(pushedRow, 'partnerStationNo', 'billYearMonth', 'rent')}, ${PUSHED_VALUES}
          FROM ${ROWS_WITH_PARTNER} STRAIGHT_JOIN ${fileImport.by('idx_import_push')} ON ${fileImport.pushId} = ${push.pushId}
          STRAIGHT_JOIN ${ACCOUNT_OF_ROW} LEFT JOIN ${BILL_OF_ROW}
         WHERE ${inRanges(pushedRow, ranges)} AND ${pushedRow.accepted} = 1
           AND (${bill.id} IS NULL OR ${isLaterInSql({ dataVersion: ROW_VERSION, acceptNo: push.acceptNo }, bill)})`,
  );
  for (const [importId, own] of Map.groupBy(rows, (row) => row.importId)) {
    const changes = own.map(
      ({ billId, customerAccountId, partnerStationNo, billYearMonth, rent, pushed }) => {
        const written = { customerAccountId, billYearMonth: billYearMonth! };
        return {
          subject: keyOfAccountMonth(written),
          cells: { partnerStationNo, billYearMonth, rent },
          former: billId === null ? null : pushed,
          written,
        };
      },
    );
    await keepChanges(db, importId, changes);
    await keepVerdicts(
      db,
      importId,
      own.flatMap(({ billId }) => billId ?? []),
    );
  }
}

const STANDING = sql`${bill.id.as('partnerBillId')}, ${pick(bill, 'partnerOrgId', 'customerAccountId', 'billYearMonth')},
  ${pick(bill, 'partnerQueryStatus', 'paidAmount', 'paymentBasis', 'ourAmounts', 'raisedTo', 'cutTo')},
  ${pick(account, 'partnerStationNo')}, ${pick(mapping, 'platformStationId')}, ${PUSHED_VALUES}`;
export type StandingBill = RowOf<typeof STANDING>;

export async function listStandingBills(db: Db, months: readonly AccountMonth[]): Promise<StandingBill[]> {
  const found: StandingBill[] = [];
  for (const [month, own] of Map.groupBy(months, (one) => one.billYearMonth))
    found.push(
      ...(await db.many(
        sql`SELECT ${STANDING} FROM ${bill.by('uk_partner_bill')}
          STRAIGHT_JOIN ${account.by('PRIMARY')} ON ${account.id} = ${bill.customerAccountId}
          LEFT JOIN ${mapping.by('uk_mapping_partner_station')}
            ON ${mapping.partnerOrgId} = ${account.partnerOrgId} AND ${mapping.partnerStationNo} = ${account.partnerStationNo}
         WHERE ${bill.customerAccountId} IN (${own.map((one) => one.customerAccountId)}) AND ${bill.billYearMonth} = ${month}`,
      )),
    );
  return found;
}

/** The partner's bills of these months of our stations. */
export async function listBillsOfStationMonths(
  db: Db,
  partnerOrgId: string,
  months: readonly Record<'platformStationId' | 'billYearMonth', string>[],
): Promise<StandingBill[]> {
  if (
    !(await hasBillsOfMonths(
      db,
      partnerOrgId,
      months.map((one) => one.billYearMonth),
    ))
  )
    return [];
  return db.many(
    sql`SELECT ${STANDING} FROM ${askedMonths(months.map((one) => ({ ...one, partnerOrgId })))}
        STRAIGHT_JOIN ${mapping.by('uk_mapping_partner_platform')}
           ON ${mapping.partnerOrgId} = ${ASKED.partner} AND ${mapping.platformStationId} = ${ASKED.station}
        STRAIGHT_JOIN ${account.by('uk_partner_account')}
           ON ${account.partnerOrgId} = ${mapping.partnerOrgId} AND ${account.partnerStationNo} = ${mapping.partnerStationNo}
        STRAIGHT_JOIN ${bill.by('uk_partner_bill')}
           ON ${bill.customerAccountId} = ${account.id} AND ${bill.billYearMonth} = ${ASKED.month}`,
  );
}

/** Marks the bills whose content changes, as a push does for `resetVerification`. */
export async function restorePushedValues(
  db: Db,
  rows: readonly { readonly id: string; readonly former: PushedValues; readonly isSame: boolean }[],
): Promise<void> {
  if (rows.length === 0) return;
  // Values that release 0.3.0 has kept have no `comparesDeductions`.
  const lacking = { comparesDeductions: '0' };
  const assignments = PUSHED.map(
    (name) =>
      sql`${bill[name]} = ${valueById(bill.id, rows, ({ former }) => ({ ...lacking, ...(former as Partial<PushedValues>) })[name] ?? null)}`,
  );
  await db.changeExactly(
    rows.length,
    'restoring bills',
    sql`UPDATE ${bill.by('PRIMARY')} SET ${joined(assignments, ', ')}, ${bill.updateTime} = NOW(3),
           ${bill.reverifyFlag} = ${bill.reverifyFlag} OR ${valueById(bill.id, rows, ({ isSame }) => Number(!isSame))}
         WHERE ${bill.id} IN (${rows.map(({ id }) => id)})`,
  );
}

const OF_WITHDRAWN = [
  'id',
  'customerAccountId',
  'billYearMonth',
  'rejectedBy',
  'rejectedTime',
  'rejectedReason',
  'createTime',
] as const;

/** The differences lose their bills at once, so that no refresh looks for them. The caller requests the comparison. */
export async function deletePartnerBills(
  db: Db,
  billIds: readonly string[],
  diffIds: readonly string[],
): Promise<void> {
  if (billIds.length === 0) return;
  await db.change(sql`REPLACE INTO ${tableName(WithdrawnBill)} (${columnNames(WithdrawnBill, ...OF_WITHDRAWN)})
    SELECT ${pick(bill, ...OF_WITHDRAWN)} FROM ${bill.by('PRIMARY')} WHERE ${bill.id} IN (${billIds})`);
  await db.changeExactly(
    billIds.length,
    'withdrawing bills',
    sql`DELETE FROM ${bills} WHERE ${bills.id} IN (${billIds})`,
  );
  await db.changeExactly(
    diffIds.length,
    'taking withdrawn bills from differences',
    sql`UPDATE ${difference.by('PRIMARY')} SET ${difference.partnerBillId} = NULL WHERE ${difference.id} IN (${diffIds})`,
  );
}
