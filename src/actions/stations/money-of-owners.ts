/**
 * Finds what was entered before a change of owner, and would send one owner's money to another after it: payees in a
 * later owner's name (HIS-9), and refunds and offsets (HIS-10).
 */

import { warningsOf } from '../../domain/payees/bank-account.ts';
import { isOwners, namesLaterOwner } from '../../domain/payees/judge-entry.ts';
import { changesOf, type Periods, periodIn } from '../../domain/stations/edit-periods.ts';
import type { StationRefusal } from '../../domain/stations/station.ts';
import type { Db } from '../../store/db.ts';
import { listLiveVersions, type StoredVersion } from '../../store/payees/versions.ts';
import { addWarning } from '../../store/payees/warnings.ts';
import { listRefundsAndOffsets } from '../../store/payments/overpayments/settlements.ts';
import { listSettlingBills } from '../../store/payments/overpayments/settling-bills.ts';
import type { EditedPeriods } from '../../store/stations/history.ts';
import type { Transaction } from '../../store/transaction.ts';
import { holdPayees } from '../payees/decide-accounts.ts';
import type { Author } from './change-companies.ts';

export interface AffectedPayees {
  /** Former owners' payees in the name of a later owner. */
  readonly stoppedPayees: readonly StoredVersion[];
  /** Payees that count for nobody after the change (PYE-2). Stopped ones may be among them. */
  readonly unclearPayees: readonly StoredVersion[];
}

export const NO_PAYEES: AffectedPayees = { stoppedPayees: [], unclearPayees: [] };

/** @returns by platform station */
export async function findAffectedPayees(
  db: Db,
  edits: readonly EditedPeriods[],
): Promise<Map<string, AffectedPayees>> {
  const stationIds = edits.map(({ platformStationId }) => platformStationId);
  const liveOf = Map.groupBy(await listLiveVersions(db, 'PAYEE', stationIds), ({ subjectId }) => subjectId);
  return new Map(
    edits.map(({ platformStationId, before, after }) => {
      const live = liveOf.get(platformStationId) ?? [];
      const stoppedPayees = live.filter((one) => namesLaterOwner(one, after));
      const unclearPayees = live.filter(
        (one) => !hasOwner(one, after) && (hasOwner(one, before) || stoppedPayees.includes(one)),
      );
      return [platformStationId, { stoppedPayees, unclearPayees }];
    }),
  );
}

function hasOwner(version: StoredVersion, owners: Periods): boolean {
  // A change that is not stored yet has no id, and no versions.
  const changes = changesOf(owners).map((one) => ({ ...one, id: one.id ?? '', formerName: one.former }));
  return isOwners(version, changes);
}

/** A payee that counts for nobody is not suspended, because freeing it would not make it payable. */
export function payeesToHold({ stoppedPayees, unclearPayees }: AffectedPayees): StoredVersion[] {
  return stoppedPayees.filter((one) => !unclearPayees.includes(one));
}

/** A waiting version cannot be suspended. The new warning refuses an approval by a clerk who has looked before the change. */
export async function stopPayees(
  tx: Transaction,
  versions: readonly StoredVersion[],
  author: Author,
): Promise<void> {
  const idsOf = (some: readonly StoredVersion[]) => some.map(({ id }) => id);
  const unwarned = versions.filter(({ warnings }) => !warningsOf(warnings).includes('LATER_OWNER'));
  await addWarning(tx, idsOf(unwarned), 'LATER_OWNER');
  await holdPayees(tx, idsOf(versions), author);
}

/**
 * A settlement is between us and the owner who was paid too much, so its months may pass only to that owner.
 * @returns by platform station
 */
export async function refuseSettledMonths(
  db: Db,
  edits: readonly EditedPeriods[],
): Promise<Map<string, StationRefusal>> {
  const editOf = new Map(edits.map((edit) => [edit.platformStationId, edit]));
  const settlements = await listRefundsAndOffsets(db, [...editOf.keys()]);
  const bills = await listSettlingBills(
    db,
    settlements.map(({ partnerBillId }) => partnerBillId),
  );
  const paidOwners = new Map(bills.map(({ partnerBillId, paidOwnerId }) => [partnerBillId, paidOwnerId]));
  const refusals = new Map<string, StationRefusal>();
  for (const { platformStationId, partnerBillId, billYearMonth, offsetMonth } of settlements) {
    const { before, after } = editOf.get(platformStationId)!;
    const months = offsetMonth === null ? [billYearMonth] : [billYearMonth, offsetMonth];
    const passesToOther = (month: string) =>
      ![periodIn(before, month).id, paidOwners.get(partnerBillId)].includes(periodIn(after, month).id);
    if (months.some(passesToOther)) refusals.set(platformStationId, settled(billYearMonth, offsetMonth));
  }
  return refusals;
}

function settled(month: string, offsetMonth: string | null): StationRefusal {
  const how =
    offsetMonth === null
      ? { en: 'refunded', zh: '已退回' }
      : { en: `offset against ${offsetMonth}`, zh: `已在 ${offsetMonth} 账期抵减` };
  return {
    kind: 'conflict',
    code: 'MONTH_HAS_SETTLEMENT',
    message: {
      en: `An overpayment for ${month} was ${how.en}. After this change, that would count for another owner. First undo the settlement under Overpayments, or let the new owner begin after the settled months.`,
      zh: `${month} 账期的多付款${how.zh}，此变更会把它算到另一位户主名下。请先在“多付”中撤销该项处理，或让新户主从所涉账期之后开始。`,
    },
  };
}
