/**
 * Finds what speaks against verifying bills as they are: the owners' accounts, large excesses, and numbers in ignored
 * fields (OWE-16, OWE-18, VER-33, VER-34).
 */

import { inSteps } from '../../domain/in-steps.ts';
import type { Side } from '../../domain/ledger/difference.ts';
import { hasLargeExcess, paysPartnersAmount } from '../../domain/ledger/large-excess.ts';
import { ownerIn } from '../../domain/overview/roof-periods.ts';
import type { Warning } from '../../domain/owed/warning-words.ts';
import { listVerdictWarnings } from '../../domain/owed/warnings.ts';
import { warnOfIgnoredFields } from '../../domain/pushes/ignored-fields.ts';
import type { Db } from '../../store/db.ts';
import { listVerifiableBills, type VerifiableBill } from '../../store/ledger/verifications.ts';
import { readRoofs } from '../../store/owed/roofs.ts';
import { findWaitingFields } from './waiting-fields.ts';

/** A person is shown the warnings of at most this many bills of a bulk verification. */
export const WARNED_BILLS_MAX = 100;
const BILLS_AT_ONCE = 1_000;

export interface WarnedBill {
  readonly partnerBillId: string;
  readonly platformStationId: string;
  readonly partnerStationNo: string;
  readonly householdName: string | null;
  readonly billYearMonth: string;
  readonly warnings: readonly Warning[];
}

/** @returns the first `limit` bills that have a warning */
export async function listWarnedBills(
  db: Db,
  billIds: readonly string[],
  limit: number,
): Promise<WarnedBill[]> {
  const bills: WarnedBill[] = [];
  for (const some of inSteps(billIds, WARNED_BILLS_MAX)) {
    bills.push(...(await readWarnings(db, some)));
    if (bills.length >= limit) break;
  }
  return bills.slice(0, limit);
}

async function readWarnings(db: Db, billIds: readonly string[]): Promise<WarnedBill[]> {
  const rows = await listVerifiableBills(db, billIds);
  const roofs = await readRoofs(
    db,
    rows.flatMap((row) => row.platformStationId ?? []),
  );
  const waiting = await findWaitingFields(db, rows);
  return rows.flatMap(({ partnerBillId, platformStationId, partnerStationNo, billYearMonth }) => {
    if (platformStationId === null) return [];
    const roof = roofs.get(platformStationId);
    const bill = roof?.bills.find((one) => one.partnerBillId === partnerBillId);
    const fields = waiting.get(partnerBillId);
    const warnings = [
      ...(fields === undefined ? [] : [warnOfIgnoredFields(fields)]),
      ...(roof === undefined || bill === undefined ? [] : listVerdictWarnings(roof, bill)),
    ];
    const householdName = roof === undefined ? null : ownerIn(roof.owners, billYearMonth).householdName;
    const names = { partnerBillId, platformStationId, partnerStationNo, householdName, billYearMonth };
    return warnings.length === 0 ? [] : { ...names, warnings };
  });
}

/** @param side the side that the verdict names */
export async function listLargeExcesses(
  db: Db,
  billIds: readonly string[],
  side: Side | undefined,
): Promise<VerifiableBill[]> {
  const found: VerifiableBill[] = [];
  for (const some of inSteps(side === 'PLATFORM' ? [] : billIds, BILLS_AT_ONCE))
    found.push(
      ...(await listVerifiableBills(db, some)).filter(
        (bill) => hasLargeExcess(bill) && paysPartnersAmount(side, bill.ourAmounts !== null),
      ),
    );
  return found;
}
