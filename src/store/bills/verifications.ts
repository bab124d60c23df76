/**
 * Statements for verifying a bill: they read it with its difference, and write the result to both (DEC-8).
 *
 * The result (the verdict) is VERIFIED or UNQUALIFIED. Its column is `partnerQueryStatus`.
 */

import type { PaymentFlow } from '../../domain/partner.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { PartnerAccount, PartnerBill } from '../entities/income.ts';
import { PartnerTable, StationMappingTable } from '../entities/partner.ts';
import type { Sql } from '../sql.ts';
import { AS, alias, type Picked, pick, typed } from '../statement.ts';
import { isPlatformChangeDue } from './platform-changes.ts';

const a = alias(PartnerAccount, 'a');
const b = alias(PartnerBill, 'b');
const d = alias(IncomeDifference, 'd');
const m = alias(StationMappingTable, 'm');
const p = alias(PartnerTable, 'p');

export interface VerifiableBill
  extends Picked<
    typeof b,
    'partnerOrgId' | 'billYearMonth' | 'acceptNo' | 'dataVersion' | 'partnerQueryStatus' | 'unqualifiedReason'
  > {
  readonly partnerBillId: string;
  readonly partnerStationNo: string;
  /** Null if the partner's station is not mapped to a platform station. */
  readonly platformStationId: string | null;
  /** CNY. */
  readonly rent: string;
  readonly paymentFlow: PaymentFlow | null;
  /** This and the next three values come from the difference. All are null if the bill was not compared yet. */
  readonly diffId: string | null;
  readonly diffAcceptNo: string | null;
  readonly diffStatus: string | null;
  readonly bothSidesReady: number | null;
  /** A hash of the values that a user is shown; see `STATE_HASH`. */
  readonly shown: string;
  /** 1 if an unfinished comparison task names our own bill of this station and month. */
  readonly platformChangeDue: number | string;
}

const PLATFORM_CHANGE_DUE = isPlatformChangeDue({
  partner: b.partnerOrgId.text,
  station: m.platformStationId.text,
  month: b.billYearMonth.text,
});

/**
 * A hash of the values that can change without a new push: the verification, our own bill, and the status of the
 * difference. It tells whether the user saw the current values.
 */
const STATE_HASH = `SHA2(CONCAT_WS('/', COALESCE(${b.partnerQueryStatus}, ''), ${d.status}, ${d.platformSettlement},
    ${d.platformRent}, ${d.platformPreRent}, ${d.platformFreeze}, ${d.platformDeduction}), 256)`;

const VERIFIABLE_BILLS = typed`SELECT ${b.id.as('partnerBillId')}, ${pick(b, 'partnerOrgId')},
    ${pick(a, 'partnerStationNo')},
    ${pick(m, 'platformStationId')}, ${pick(b, 'billYearMonth', 'rent', 'acceptNo', 'dataVersion')},
    ${pick(b, 'partnerQueryStatus', 'unqualifiedReason')}, ${pick(p, 'paymentFlow')}, ${d.id.as('diffId')},
    ${d.acceptNo.as('diffAcceptNo')}, ${d.status.as('diffStatus')}, ${pick(d, 'bothSidesReady')},
    ${STATE_HASH} ${AS.text('shown')},
    ${PLATFORM_CHANGE_DUE} ${AS.numeric('platformChangeDue')}
  FROM ${b}
  JOIN ${a} ON ${a.id} = ${b.customerAccountId}
  JOIN ${p} ON ${p.partnerOrgId} = ${b.partnerOrgId}
  LEFT JOIN ${m} ON ${m.partnerOrgId} = ${a.partnerOrgId} AND ${m.partnerStationNo} = ${a.partnerStationNo}
  LEFT JOIN ${d}
    ON ${d.partnerOrgId} = ${b.partnerOrgId} AND ${d.stationId} = ${m.platformStationId}
   AND ${d.shareMonth} = ${b.billYearMonth} AND ${d.partnerBillId} = ${b.id}
  WHERE ${b.id} IN (?) AND ${b.delFlag} = 0 ORDER BY ${b.id}`;

export async function listVerifiableBills(sql: Sql, ids: readonly string[]): Promise<VerifiableBill[]> {
  if (ids.length === 0) return [];
  return sql.many<VerifiableBill>(VERIFIABLE_BILLS, [ids]);
}

export interface VerdictToWrite {
  readonly partnerBillId: string;
  readonly diffId: string;
  readonly partnerQueryStatus: string;
  readonly reason: string | null;
}

const VERDICTS = `JSON_TABLE(?, '$[*]' COLUMNS (billId BIGINT UNSIGNED PATH '$[0]', diffId BIGINT UNSIGNED PATH '$[1]',
  verdict VARCHAR(16) CHARACTER SET utf8mb4 PATH '$[2]', reason VARCHAR(255) CHARACTER SET utf8mb4 PATH '$[3]')) v`;
const UNQUALIFIED = "v.verdict = 'UNQUALIFIED'";
const UPDATE_BILLS = `UPDATE ${VERDICTS} STRAIGHT_JOIN ${b} ON ${b.id} = v.billId
  SET ${b.partnerQueryStatus} = v.verdict, ${b.unqualifiedFlag} = IF(${UNQUALIFIED}, 1, 0),
      ${b.unqualifiedReason} = IF(${UNQUALIFIED}, v.reason, NULL),
      ${b.lastUnqualifiedTime} = IF(${UNQUALIFIED}, NOW(3), ${b.lastUnqualifiedTime}), ${b.reverifyFlag} = 0,
      ${b.lostVerification} = NULL,
      ${b.updateTime} = NOW(3)`;
const UPDATE_DIFFERENCES = `UPDATE ${VERDICTS} STRAIGHT_JOIN ${d} ON ${d.id} = v.diffId
  SET ${d.partnerQueryStatus} = v.verdict, ${d.financialVersion} = ${d.financialVersion} + 1,
      ${d.updateTime} = NOW(3)`;

/**
 * Writes to the bill first, then to the difference (ENG-17), and increases its financial version. The caller holds the
 * guards of the platform stations.
 */
export async function writeVerdicts(sql: Sql, verdicts: readonly VerdictToWrite[]): Promise<void> {
  if (verdicts.length === 0) return;
  const rows = JSON.stringify(
    verdicts.map((verdict) => [
      verdict.partnerBillId,
      verdict.diffId,
      verdict.partnerQueryStatus,
      verdict.reason,
    ]),
  );
  await sql.changeExactly(verdicts.length, 'writing verdicts on bills', UPDATE_BILLS, [rows]);
  await sql.changeExactly(verdicts.length, 'writing verdicts on differences', UPDATE_DIFFERENCES, [rows]);
}
