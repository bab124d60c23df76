/**
 * Files the household events of a ledger's rows, and withdraws them in an undo (CHG-2, CHG-11).
 *
 * Protected by: the guards of the platform stations.
 */

import type { OwnerHappening } from '../../../../domain/household-events/household-event.ts';
import type { ShownChanges } from '../../../../domain/imports/import.ts';
import type { KeptChange } from '../../../../domain/imports/undo.ts';
import { maskCardNumbers, maskedAccount } from '../../../../domain/masked.ts';
import { fault } from '../../../../domain/stations/naming-faults.ts';
import type { SeenOwner } from '../../../../domain/stations/roof.ts';
import { findEvent } from '../../../../store/household-events/household-events.ts';
import { keepChanges } from '../../../../store/imports/import-changes.ts';
import { findImport } from '../../../../store/imports/imports.ts';
import { openNumber } from '../../../../store/payees/account-numbers.ts';
import { listHistories } from '../../../../store/stations/history.ts';
import type { Transaction } from '../../../../store/transaction.ts';
import { rejectWaitingEvent } from '../../../household-events/decide-event.ts';
import { fileReport } from '../../../household-events/file-event.ts';
import type { ImportContext, UndoContext, UndoEnd } from '../../../imports/import-kind.ts';
import type { PayeeRequest } from '../../../payees/payee-rows.ts';
import { keepEventNumbers } from '../../../register/event-numbers.ts';
import type { SealedCells } from '../../../register/sealed-cells.ts';
import { lockStations } from '../../change-history.ts';
import { authorOf } from '../mapping-rows.ts';

export interface RowEvent {
  readonly happening: OwnerHappening;
  readonly card: (PayeeRequest & { readonly lastFour: string }) | null;
  /** The new owner's phone and ID number. */
  readonly numbers: SealedCells;
}

export interface ReviewedRequest {
  /** With the name that the row writes. An earlier row of the same roof may have written it already. */
  readonly seenOwner?: (SeenOwner & { readonly writtenName?: string | null }) | undefined;
  readonly event?: RowEvent;
}

export const OWNER_CHANGED = fault(
  'CHANGED_MEANWHILE',
  'The station’s owner has changed since the file was checked. Upload the file again.',
  '检查之后，该电站的户主已有变更。请重新上传文件。',
);

export function changesOfEvent({ happening, card }: RowEvent, { ownerName }: SeenOwner): ShownChanges {
  return {
    householdName: [ownerName, happening.newOwner],
    ...(happening.kind === 'SOLD' && { changeFromMonth: [null, happening.fromMonth] }),
    ...(card && { holder: [null, card.holder], accountNo: [null, maskedAccount(card.lastFour)] }),
  };
}

/** The answers and the card of such a row were meant for another person. */
export async function listRowsOfChangedOwners<Row extends ReviewedRequest>(
  tx: Transaction,
  rows: readonly Row[],
): Promise<Row[]> {
  const histories = await listHistories(
    tx,
    rows.flatMap(({ seenOwner }) => seenOwner?.platformStationId ?? []),
  );
  return rows.filter(({ seenOwner: seen }) => {
    const owner = histories.get(seen?.platformStationId ?? '')?.owners.at(-1);
    if (seen === undefined || owner === undefined || owner.value === seen.writtenName) return false;
    return owner.id !== seen.ownerId || owner.value !== seen.ownerName;
  });
}

const SUBJECT = 'event/';
type KeptEvent = KeptChange<
  { readonly ownerName: string | null },
  { readonly id: string; readonly newOwner: string }
>;
export const isEventChange = (change: KeptChange): change is KeptEvent => change.subject.startsWith(SUBJECT);

/** @throws RefusedError, so that the rows are tried again in halves */
export async function fileRowEvents(
  tx: Transaction,
  context: ImportContext,
  rows: readonly ReviewedRequest[],
): Promise<void> {
  if (rows.length === 0) return;
  const { importId } = context;
  const { actor, reason } = authorOf(context);
  const filer = { actor, reason: maskCardNumbers(reason) };
  const { createdBy } = (await findImport(tx, importId))!;
  const kept: KeptEvent[] = [];
  for (const row of rows) {
    const [{ happening, card, numbers }, { platformStationId, ownerName }] = [row.event!, row.seenOwner!];
    const report = { platformStationId, happening, card: card && openCard(tx, card) };
    const { isNew, event } = await fileReport(tx, report, filer, createdBy);
    if (!isNew) continue;
    await keepEventNumbers(tx, event, happening.newOwner, numbers, { ...filer, importId });
    kept.push({
      subject: SUBJECT + platformStationId,
      cells: { platformStationId },
      former: { ownerName },
      written: { id: event.id, newOwner: happening.newOwner },
    });
  }
  await keepChanges(tx, importId, kept);
}

function openCard(
  tx: Transaction,
  { sealedNumber, fromMonth: _, lastFour: _shown, ...details }: NonNullable<RowEvent['card']>,
) {
  return { ...details, accountNo: openNumber(tx.secretKeys, sealedNumber) };
}

/** As after any withdrawal, the payment stop and the hold of the card stay (HAP-5). */
export async function undoEvents(
  tx: Transaction,
  { author }: UndoContext,
  changes: readonly KeptEvent[],
): Promise<UndoEnd[]> {
  await lockStations(
    tx,
    changes.map(({ cells }) => ({ platformStationId: cells.platformStationId! })),
  );
  const ends: UndoEnd[] = [];
  for (const { written } of changes) {
    const event = (await findEvent(tx, written.id))!;
    if (event.status === 'WAITING') await rejectWaitingEvent(tx, event, author);
    ends.push(
      event.status === 'DONE'
        ? 'EVENT_APPROVED'
        : { changes: { householdName: [written.newOwner, event.ownerName] } },
    );
  }
  return ends;
}
