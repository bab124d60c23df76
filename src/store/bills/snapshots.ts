/**
 * Statements on the bill snapshots, from which bills are selected for payment (DEC-9, SNP-3, SNP-4).
 *
 * A snapshot is a copy of the figures of one difference: one partner, platform station and month. `financialVersion`
 * counts the changes of the difference, so it shows which state was copied. The stations and months to work on are sent
 * as JSON, which `JSON_TABLE` turns into the table `v`.
 */
import { BillSnapshot, IncomeDifference } from '../entities/difference.ts';
import { PartnerBill, PlatformAccount } from '../entities/income.ts';
import type { Sql } from '../sql.ts';
import { alias, columnNames, tableName } from '../statement.ts';

const a = alias(PlatformAccount, 'a');
const b = alias(PartnerBill, 'b');
const d = alias(IncomeDifference, 'd');
const s = alias(BillSnapshot, 's');
const snapshots = alias(BillSnapshot);

export interface SnapshotRefresh {
  readonly taskId: string;
  /** The number of the task's request that this refresh fulfils. */
  readonly generation: number;
  readonly partnerOrgId: string;
  readonly platformStationId: string;
  readonly months: readonly string[];
}

/** The `ON DUPLICATE KEY` clause changes nothing; it only skips existing snapshots. */
const INSERT_MISSING = `INSERT INTO ${tableName(BillSnapshot)}
  (${columnNames(BillSnapshot, 'partnerOrgId', 'platformStationId', 'billYearMonth')})
  SELECT ${d.partnerOrgId}, ${d.stationId}, ${d.shareMonth}
    FROM JSON_TABLE(?, '$[*]' COLUMNS (partnerOrgId BIGINT UNSIGNED PATH '$[0]', stationId BIGINT UNSIGNED PATH '$[1]',
           shareMonth CHAR(7) CHARACTER SET utf8mb4 PATH '$[2]')) v
    STRAIGHT_JOIN ${d}
       ON ${d.partnerOrgId} = v.partnerOrgId AND ${d.stationId} = v.stationId
      AND ${d.shareMonth} = v.shareMonth COLLATE utf8mb4_bin
   ORDER BY ${d.partnerOrgId}, ${d.stationId}, ${d.shareMonth}
  ON DUPLICATE KEY UPDATE ${snapshots.billYearMonth} = VALUES(${snapshots.billYearMonth})`;

/**
 * Creates a row for each of these months that has a difference but no snapshot (SNP-3). The refresh that follows writes
 * the values. The caller holds the stations' guards.
 */
export async function insertMissingSnapshots(
  sql: Sql,
  refreshes: readonly Pick<SnapshotRefresh, 'partnerOrgId' | 'platformStationId' | 'months'>[],
): Promise<void> {
  const rows = refreshes.flatMap(({ partnerOrgId, platformStationId, months }) =>
    months.map((month) => [partnerOrgId, platformStationId, month]),
  );
  if (rows.length === 0) return;
  await sql.change(INSERT_MISSING, [JSON.stringify(rows)]);
}

/**
 * The platform account of the station, if there is exactly one (DIF-11). The difference may be older than the account,
 * so the account is looked up again.
 */
const ONLY_PLATFORM_ACCOUNT = `(SELECT IF(COUNT(*) = 1, MIN(${a.id}), NULL) FROM ${a}
  WHERE ${a.partnerOrgId} = ${d.partnerOrgId} AND ${a.smallStationId} = ${d.stationId} AND ${a.delFlag} = 0)`;

const REFRESH = `UPDATE JSON_TABLE(?, '$[*]' COLUMNS (taskId BIGINT UNSIGNED PATH '$[0]', generation INT PATH '$[1]',
         partnerOrgId BIGINT UNSIGNED PATH '$[2]', stationId BIGINT UNSIGNED PATH '$[3]',
         shareMonth CHAR(7) CHARACTER SET utf8mb4 PATH '$[4]')) v
  STRAIGHT_JOIN ${s}
     ON ${s.partnerOrgId} = v.partnerOrgId AND ${s.platformStationId} = v.stationId
    AND ${s.billYearMonth} = v.shareMonth COLLATE utf8mb4_bin
  STRAIGHT_JOIN ${d}
     ON ${d.partnerOrgId} = ${s.partnerOrgId} AND ${d.stationId} = ${s.platformStationId}
    AND ${d.shareMonth} = ${s.billYearMonth}
  LEFT JOIN ${b} ON ${b.id} = ${d.partnerBillId}
  SET ${s.partnerBillId} = ${d.partnerBillId}, ${s.platformBillId} = ${d.platformBillId}, ${s.diffId} = ${d.id},
      ${s.canonicalAccountId} = COALESCE(${ONLY_PLATFORM_ACCOUNT}, ${d.platformAccountId}, ${d.partnerAccountId}),
      ${s.partnerRent} = ${d.partnerRent}, ${s.platformRent} = ${d.platformRent},
      ${s.deductionAmount} = ${d.partnerDeduction}, ${s.freezeAmount} = ${d.partnerFreeze},
      ${s.paymentStatus} = ${d.paymentStatus}, ${s.paidAmount} = ${d.paidAmount},
      ${s.currentPayable} = ${d.currentPayable}, ${s.partnerQueryStatus} = ${b.partnerQueryStatus},
      ${s.preRentCheckResult} = ${d.preRentCheckResult}, ${s.acceptNo} = ${d.acceptNo},
      ${s.dataVersion} = ${d.dataVersion}, ${s.financialVersion} = ${d.financialVersion},
      ${s.taskId} = v.taskId, ${s.requestGeneration} = v.generation,
      ${s.snapshotTime} = NOW(3), ${s.updateTime} = NOW(3)
  WHERE ${s.financialVersion} <= ${d.financialVersion}`;

/**
 * Refreshes existing rows from the current differences and bills. The caller holds the stations' guards. A row accepts
 * only a financial version that is not lower than its own, and stores the task and generation that wrote it.
 */
export async function refreshExistingSnapshots(
  sql: Sql,
  refreshes: readonly SnapshotRefresh[],
): Promise<number> {
  const rows = refreshes.flatMap(({ taskId, generation, partnerOrgId, platformStationId, months }) =>
    months.map((month) => [taskId, generation, partnerOrgId, platformStationId, month]),
  );
  if (rows.length === 0) return 0;
  return sql.change(REFRESH, [JSON.stringify(rows)]);
}
