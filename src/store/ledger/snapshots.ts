/**
 * Statements on the bill snapshots, from which bills are selected for payment (DEC-9, SNP-3, SNP-4).
 *
 * A snapshot is a copy of the figures of one difference: one partner, platform station and month. `financialVersion`
 * counts the changes of the difference, so it shows which state was copied. The stations and months to work on are sent
 * as JSON, which `JSON_TABLE` turns into the table `v`.
 *
 * In a difference, `stationId` is the platform station and `shareMonth` the bill month. In our own account, the
 * platform station is `smallStationId`.
 */

import type { Db } from '../db.ts';
import { BillSnapshot, IncomeDifference } from '../entities/difference.ts';
import { PartnerBill, PlatformAccount } from '../entities/income.ts';
import { alias, assign, columnNames, sql, tableName } from '../statement.ts';

const ownAccount = alias(PlatformAccount, 'a');
const partnerBill = alias(PartnerBill, 'b');
const difference = alias(IncomeDifference, 'd');
const snapshot = alias(BillSnapshot, 's');
const snapshots = alias(BillSnapshot);

export interface SnapshotRefresh {
  readonly taskId: string;
  /** The number of the task's request that this refresh fulfils. */
  readonly generation: number;
  readonly partnerOrgId: string;
  readonly platformStationId: string;
  readonly months: readonly string[];
}

/** The refresh in the transaction of a verdict or a payment (ACC-17). The snapshot keeps its last task. */
interface RefreshWithoutTask extends Omit<SnapshotRefresh, 'taskId' | 'generation'> {
  readonly taskId: null;
  readonly generation: null;
}

/**
 * Creates a row for each of these months that has a difference but no snapshot (SNP-3). The refresh that follows writes
 * the values. The caller holds the stations' guards.
 */
export async function insertMissingSnapshots(
  db: Db,
  refreshes: readonly Pick<SnapshotRefresh, 'partnerOrgId' | 'platformStationId' | 'months'>[],
): Promise<void> {
  const rows = refreshes.flatMap(({ partnerOrgId, platformStationId, months }) =>
    months.map((month) => [partnerOrgId, platformStationId, month]),
  );
  if (rows.length === 0) return;
  // The `ON DUPLICATE KEY` clause changes nothing; it only skips existing snapshots.
  await db.change(sql`INSERT INTO ${tableName(BillSnapshot)}
      (${columnNames(BillSnapshot, 'partnerOrgId', 'platformStationId', 'billYearMonth')})
      SELECT ${difference.partnerOrgId}, ${difference.stationId}, ${difference.shareMonth}
        FROM JSON_TABLE(${JSON.stringify(rows)}, '$[*]' COLUMNS (partnerOrgId BIGINT UNSIGNED PATH '$[0]',
          stationId BIGINT UNSIGNED PATH '$[1]',
               shareMonth CHAR(7) CHARACTER SET utf8mb4 PATH '$[2]')) v
        STRAIGHT_JOIN ${difference.by('uk_income_difference')}
           ON ${difference.partnerOrgId} = v.partnerOrgId AND ${difference.stationId} = v.stationId
          AND ${difference.shareMonth} = v.shareMonth COLLATE utf8mb4_bin
       ORDER BY ${difference.partnerOrgId}, ${difference.stationId}, ${difference.shareMonth}
      ON DUPLICATE KEY UPDATE ${snapshots.billYearMonth} = VALUES(${snapshots.billYearMonth})`);
}

/**
 * The platform account of the station, if there is exactly one (DIF-11). The difference may be older than the account,
 * so the account is looked up again.
 */
const ONLY_PLATFORM_ACCOUNT = sql`(SELECT IF(COUNT(*) = 1, MIN(${ownAccount.id}), NULL)
  FROM ${ownAccount.by('idx_platform_account')}
  WHERE ${ownAccount.partnerOrgId} = ${difference.partnerOrgId}
    AND ${ownAccount.smallStationId} = ${difference.stationId} AND ${ownAccount.delFlag} = 0)`;

/** The values that a snapshot takes from the difference (SQL alias `d`) and from the partner's bill (`b`). */
export const COPIED_FIGURES = {
  partnerBillId: difference.partnerBillId,
  platformBillId: difference.platformBillId,
  diffId: difference.id,
  // Our own account of the station, or the partner's if no account of ours is found.
  canonicalAccountId: sql`COALESCE(${ONLY_PLATFORM_ACCOUNT}, ${difference.platformAccountId},
    ${difference.partnerAccountId})`,
  partnerRent: difference.partnerRent,
  platformRent: difference.platformRent,
  deductionAmount: difference.partnerDeduction,
  freezeAmount: difference.partnerFreeze,
  paymentStatus: difference.paymentStatus,
  paidAmount: difference.paidAmount,
  currentPayable: difference.currentPayable,
  partnerQueryStatus: partnerBill.partnerQueryStatus,
  preRentCheckResult: difference.preRentCheckResult,
  acceptNo: difference.acceptNo,
  dataVersion: difference.dataVersion,
  financialVersion: difference.financialVersion,
  snapshotTime: sql`NOW(3)`,
  updateTime: sql`NOW(3)`,
};

/**
 * Refreshes existing rows from the current differences and bills. The caller holds the stations' guards. A row accepts
 * only a financial version that is not lower than its own, and stores the task and generation that wrote it.
 */
export async function refreshExistingSnapshots(
  db: Db,
  refreshes: readonly (SnapshotRefresh | RefreshWithoutTask)[],
): Promise<number> {
  const rows = refreshes.flatMap(({ taskId, generation, partnerOrgId, platformStationId, months }) =>
    months.map((month) => [taskId, generation, partnerOrgId, platformStationId, month]),
  );
  if (rows.length === 0) return 0;
  return db.change(sql`UPDATE JSON_TABLE(${JSON.stringify(rows)}, '$[*]' COLUMNS (taskId BIGINT UNSIGNED PATH '$[0]',
    generation INT PATH '$[1]',
             partnerOrgId BIGINT UNSIGNED PATH '$[2]', stationId BIGINT UNSIGNED PATH '$[3]',
             shareMonth CHAR(7) CHARACTER SET utf8mb4 PATH '$[4]')) v
      STRAIGHT_JOIN ${snapshot.by('uk_bill_snapshot')}
         ON ${snapshot.partnerOrgId} = v.partnerOrgId AND ${snapshot.platformStationId} = v.stationId
        AND ${snapshot.billYearMonth} = v.shareMonth COLLATE utf8mb4_bin
      STRAIGHT_JOIN ${difference.by('uk_income_difference')}
         ON ${difference.partnerOrgId} = ${snapshot.partnerOrgId}
        AND ${difference.stationId} = ${snapshot.platformStationId}
        AND ${difference.shareMonth} = ${snapshot.billYearMonth}
      LEFT JOIN ${partnerBill.by('PRIMARY')} ON ${partnerBill.id} = ${difference.partnerBillId}
      SET ${assign(snapshot, COPIED_FIGURES)},
          ${snapshot.taskId} = COALESCE(v.taskId, ${snapshot.taskId}),
          ${snapshot.requestGeneration} = COALESCE(v.generation, ${snapshot.requestGeneration})
      WHERE ${snapshot.financialVersion} <= ${difference.financialVersion}`);
}
