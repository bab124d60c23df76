/** Reads the work list of failed transfers, with each owner's village, phone and card (PYE-20). */
import { cardStateOf, failureKeyOf } from '../../domain/payees/failed-transfer.ts';
import { isOwners } from '../../domain/payees/judge-entry.ts';
import { detailsOf, EMPTY_REGISTER, presentOwnerOf } from '../../domain/register/versions.ts';
import { isoInstant } from '../../store/instant.ts';
import type { IdPageRequest } from '../../store/lists/id-page.ts';
import { listLiveVersions, listVersions } from '../../store/payees/versions.ts';
import {
  type FailedTransferFilter,
  listFailedTransfers,
} from '../../store/payments/results/failed-transfers.ts';
import { listMaskedRegisters, listRegisters } from '../../store/register/registers.ts';
import { listOwnerChanges } from '../../store/stations/periods.ts';
import type { Store } from '../../store/store.ts';
import { readNameCodes } from './new-card-rows.ts';

/** A caller that asks for unmasked phone numbers must record this in the audit log (REG-5). */
export async function readFailedTransfers(
  store: Store,
  filter: FailedTransferFilter,
  page: IdPageRequest,
  { isMasked }: { readonly isMasked: boolean },
) {
  const { items: rows, nextCursor } = await listFailedTransfers(store, filter, page);
  const stationIds = rows.map((row) => row.platformStationId);
  const registers = await (isMasked ? listMaskedRegisters : listRegisters)(store, stationIds);
  const sales = await listOwnerChanges(store, stationIds);
  const nameCodeOf = await readNameCodes(store, stationIds);
  const cards = Map.groupBy(await listLiveVersions(store, 'PAYEE', stationIds), (card) => card.subjectId);
  const failedCards = await listVersions(
    store,
    rows.flatMap((row) => row.failedPayeeId ?? []),
  );
  const items = rows.map(({ ownerId, failedPayeeId, ...row }) => {
    const stationId = row.platformStationId;
    const register = registers.get(stationId) ?? EMPTY_REGISTER;
    const owner = register.owners.find((one) => one.ownerId === ownerId);
    const newest = cards.get(stationId)?.findLast((card) => card.ownerId === ownerId);
    const inForce = newest && isOwners(newest, sales.get(stationId) ?? []) ? newest : undefined;
    const failed = failedCards.find(({ id }) => id === failedPayeeId);
    return {
      ...row,
      billCount: Number(row.billCount),
      failedTime: isoInstant(row.failedTime),
      township: register.place.township,
      village: register.place.village,
      phone: owner === undefined ? null : detailsOf(register, owner).phone,
      isFormerOwner: owner !== presentOwnerOf(register),
      failedCard: failed
        ? { holder: failed.holder, bankName: failed.bankName, lastFour: failed.lastFour }
        : null,
      payeeId: newest?.id ?? null,
      cardState: failedPayeeId === null ? null : cardStateOf(inForce, failedPayeeId),
      failureKey: failureKeyOf({
        stationId,
        ownerId,
        nameCode: nameCodeOf(stationId, ownerId),
        versionId: newest?.id,
      }),
    };
  });
  return { items, nextCursor };
}
