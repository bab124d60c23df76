/**
 * Keeps the phone and ID number of a buyer or heir until the household event is decided (REG-2).
 *
 * Protected by: the guard of the platform station, which the caller holds.
 */

import { OWNER_FIELDS } from '../../domain/register/fields.ts';
import { judgeCell } from '../../domain/register/judge-cell.ts';
import { findOwnerNamed } from '../../domain/register/versions.ts';
import { deleteDetails, insertDetails, listRegisters } from '../../store/register/registers.ts';
import type { Transaction } from '../../store/transaction.ts';
import { openCells, type SealedCells } from './sealed-cells.ts';
import { type DetailAuthor, writeDetails } from './write-details.ts';

interface NamedEvent {
  readonly id: string;
  readonly platformStationId: string;
}

/** Leaves out a malformed number, and a number of the former owner that was left in the row. */
export async function keepEventNumbers(
  tx: Transaction,
  { id: eventId, platformStationId }: NamedEvent,
  ownerName: string,
  sealed: SealedCells,
  { actor: enteredBy, importId = null }: DetailAuthor,
): Promise<void> {
  const register = (await listRegisters(tx, [platformStationId])).get(platformStationId)!;
  // The approver may have seen the numbers already, so a repeated filing does not replace them.
  if (register.waiting.some((one) => one.eventId === eventId)) return;
  const cells = openCells(tx.secretKeys, sealed);
  const origin = { platformStationId, eventId, importId, enteredBy, source: 'IMPORT' } as const;
  const versions = OWNER_FIELDS.flatMap((field) => {
    const judged = judgeCell(register, { ownerId: 'new', ownerName }, field, cells[field] ?? '');
    return judged === null || 'fault' in judged
      ? []
      : { ...origin, ownerId: '0', ownerName, field, value: judged.value };
  });
  await insertDetails(tx, versions);
}

/** For an approval, call it after the owner has changed. */
export async function settleEventNumbers(
  tx: Transaction,
  { id, platformStationId }: NamedEvent,
  status: 'DONE' | 'REJECTED',
): Promise<void> {
  const register = (await listRegisters(tx, [platformStationId])).get(platformStationId);
  const waiting = register?.waiting.filter(({ eventId, isErased }) => eventId === id && !isErased) ?? [];
  if (register === undefined || waiting.length === 0) return;
  await deleteDetails(
    tx,
    waiting.map((one) => one.id),
  );
  const { ownerName, enteredBy: actor, importId } = waiting[0]!;
  const owner = findOwnerNamed(register, ownerName);
  if (status === 'REJECTED' || owner === undefined) return;
  const values = Object.fromEntries(waiting.map(({ field, value }) => [field, value ?? undefined]));
  await writeDetails(tx, [{ register, owner, values }], 'IMPORT', { actor, importId, reason: null });
}
