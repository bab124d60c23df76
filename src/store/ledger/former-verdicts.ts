/** Keeps the verdicts that an import may end, and gives them back (UND-3). The caller holds the stations' guards. */

import { VERDICTS } from '../../domain/ledger/verification.ts';
import { BILL_AMOUNTS } from '../../domain/money.ts';
import type { Db } from '../db.ts';
import { FormerVerdict } from '../entities/import-change.ts';
import { PartnerAccount, PartnerBill, PlatformAccount, PlatformBill } from '../entities/income.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { AS, alias, insertInto, is, joined, pick, sql, valueById } from '../statement.ts';

const account = alias(PartnerAccount, 'a');
const bill = alias(PartnerBill, 'b');
const former = alias(FormerVerdict, 'f');
const mapping = alias(StationMappingTable, 'm');
const ourAccount = alias(PlatformAccount, 'our_account');
const ours = alias(PlatformBill, 'ours');

const VERDICT = [
  'partnerQueryStatus',
  'verifiedByRule',
  'unqualifiedFlag',
  'unqualifiedReason',
  'lastUnqualifiedTime',
] as const;

const OUR_AMOUNTS = sql`(SELECT MAX(CONCAT_WS(' ', ${joined(
  BILL_AMOUNTS.map((name) => sql`COALESCE(${ours[name]}, 0.00)`),
  ', ',
)}))
  FROM ${account.by('PRIMARY')} STRAIGHT_JOIN ${mapping.by('uk_mapping_partner_station')}
     ON ${mapping.partnerOrgId} = ${account.partnerOrgId} AND ${mapping.partnerStationNo} = ${account.partnerStationNo}
  STRAIGHT_JOIN ${ourAccount.by('idx_platform_account')}
     ON ${ourAccount.partnerOrgId} = ${mapping.partnerOrgId} AND ${ourAccount.smallStationId} = ${mapping.platformStationId}
  STRAIGHT_JOIN ${ours.by('uk_platform_bill')} ON ${ours.customerAccountId} = ${ourAccount.id}
  WHERE ${account.id} = ${bill.customerAccountId} AND ${ours.billYearMonth} = ${bill.billYearMonth} AND ${ours.delFlag} = 0)`;

/** It has the time of the last rejection, so that an undo never overrules a later one. */
const SIDES = sql`SHA2(CONCAT_WS('/', ${bill.pushId}, ${bill.paymentBasis}, ${bill.rejectedTime}, ${OUR_AMOUNTS}), 256)`;

export async function keepVerdicts(db: Db, importId: string, billIds: readonly string[]): Promise<void> {
  if (billIds.length === 0) return;
  const rows =
    await db.many(sql`SELECT ${bill.id.as('partnerBillId')}, ${SIDES} ${AS.text('sides')}, ${pick(bill, ...VERDICT)}
    FROM ${bill.by('PRIMARY')} WHERE ${bill.id} IN (${billIds}) AND ${is(bill.partnerQueryStatus, VERDICTS)}`);
  if (rows.length === 0) return;
  const stored = alias(FormerVerdict);
  const replaced = ([...VERDICT, 'importId'] as const).map(
    (name) => sql`${stored[name]} = VALUES(${stored[name]})`,
  );
  await db.change(
    sql`${insertInto(
      FormerVerdict,
      rows.map((row) => ({ ...row, partnerQueryStatus: row.partnerQueryStatus!, importId })),
    )} ON DUPLICATE KEY UPDATE ${joined(replaced, ', ')}`,
  );
}

/** For the bills that have no verdict now. The caller requests their comparison. */
export async function restoreVerdicts(db: Db, billIds: readonly string[]): Promise<void> {
  if (billIds.length === 0) return;
  const rows = await db.many(
    sql`SELECT ${pick(bill, 'id')}, ${pick(former, ...VERDICT)} FROM ${bill.by('PRIMARY')}
        STRAIGHT_JOIN ${former.by('PRIMARY')} ON ${former.partnerBillId} = ${bill.id}
         WHERE ${bill.id} IN (${billIds}) AND ${is(bill.partnerQueryStatus, 'NOT_VERIFIED')} AND ${former.sides} = ${SIDES}`,
  );
  if (rows.length === 0) return;
  const assignments = VERDICT.map(
    (name) => sql`${bill[name]} = ${valueById(bill.id, rows, (row) => row[name])}`,
  );
  await db.changeExactly(
    rows.length,
    'restoring verdicts',
    sql`UPDATE ${bill.by('PRIMARY')} SET ${joined(assignments, ', ')}, ${bill.reverifyFlag} = 0,
           ${bill.lostVerification} = NULL, ${bill.updateTime} = NOW(3) WHERE ${bill.id} IN (${rows.map(({ id }) => id)})`,
  );
}
