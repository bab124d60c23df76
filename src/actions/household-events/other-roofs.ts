/** A closed card, or that of a dead holder, is unusable at every roof that has it (HAP-10). */

import { type Happening, makesCardUnusable } from '../../domain/household-events/household-event.ts';
import { isSameName } from '../../domain/payments/results/row-doubts.ts';
import type { Period } from '../../domain/stations/edit-periods.ts';
import type { Db } from '../../store/db.ts';
import { listSameCards, listSharedCards } from '../../store/payees/same-cards.ts';
import type { StoredVersion } from '../../store/payees/versions.ts';
import { listLiveVersions } from '../../store/payees/versions.ts';
import type { Transaction } from '../../store/transaction.ts';
import { lockVersions } from '../payees/decide-accounts.ts';

export async function listPayeesOf(db: Db, stationId: string, ownerId: string): Promise<StoredVersion[]> {
  return (await listLiveVersions(db, 'PAYEE', [stationId])).filter((payee) => payee.ownerId === ownerId);
}

/**
 * Locks the other roofs. If a dead owner was paid on another person's card, that card stays good elsewhere.
 * @param payees those of the owner at the reported station
 * @returns their versions that are in force, approved or held
 */
export async function lockCardsElsewhere(
  tx: Transaction,
  happening: Happening,
  owner: Period,
  payees: readonly StoredVersion[],
): Promise<StoredVersion[]> {
  if (!makesCardUnusable(happening)) return [];
  const unusable = payees.filter(
    (one) =>
      isInForce(one) && (happening.kind === 'CARD_CLOSED' || isSameName(one.holder, owner.value ?? '')),
  );
  const ids = await listSameCards(
    tx,
    unusable.map(({ id }) => id),
  );
  return ids.length === 0 ? [] : (await lockVersions(tx, ids)).filter(isInForce);
}

/** @returns by station: the other roofs that are paid to a card that its owner holds */
export async function listOtherRoofsOfOwners(
  db: Db,
  stationIds: readonly string[],
): Promise<Map<string, { readonly otherId: string; readonly otherNo: string }[]>> {
  const shared = stationIds.length === 0 ? [] : await listSharedCards(db, stationIds);
  return Map.groupBy(
    shared.filter(({ holder, householdName }) => isSameName(holder, householdName ?? '')),
    ({ subjectId }) => subjectId,
  );
}

function isInForce({ status }: StoredVersion): boolean {
  return status === 'APPROVED' || status === 'HELD';
}
