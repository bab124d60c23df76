/** Shows the approver of new cards the owners' phone numbers and their changes, and audits each number (REG-8). */
import { type PhoneHistory, phoneHistoryOf } from '../../domain/register/phone-history.ts';
import { recordOperations } from '../../store/audit/operation-audit.ts';
import { findEvent, type StoredEvent } from '../../store/household-events/household-events.ts';
import { listVersions } from '../../store/payees/versions.ts';
import { listCardsWithPhoneHistory, listLastApprovals } from '../../store/register/card-phones.ts';
import { listRegisters } from '../../store/register/registers.ts';
import { listStationsNamed } from '../../store/stations/named.ts';
import type { Store } from '../../store/store.ts';
import { noSuchEvent } from '../household-events/refusals.ts';
import type { DetailAuthor } from './write-details.ts';

const CARDS_PER_STEP = 500;

export interface OwnerPhone extends PhoneHistory {
  /** Null for the people of a household event. */
  readonly accountId: string | null;
  readonly platformStationId: string;
  readonly platformStationNo: string;
}

/** @param importId adds all its waiting payees with a changed phone number */
export async function revealCardPhones(
  store: Store,
  accountIds: readonly string[],
  importId: string | undefined,
  author: DetailAuthor,
): Promise<OwnerPhone[]> {
  const ofImport = importId === undefined ? [] : await listCardsWithPhoneHistory(store, importId);
  const ids = [...new Set([...accountIds, ...ofImport])];
  const revealed: OwnerPhone[] = [];
  while (ids.length > 0) {
    const cards = await listVersions(store, ids.splice(0, CARDS_PER_STEP));
    const phones = await listPhones(
      store,
      cards.filter(({ kind }) => kind === 'PAYEE'),
      null,
    );
    const wanted = phones.filter(({ accountId, isChanged }) => isChanged || accountIds.includes(accountId!));
    revealed.push(...(await audited(store, wanted, author)));
  }
  return revealed;
}

/** The owner concerned, and then the new number that waits with the event. @throws RefusedError */
export async function revealEventPhones(
  store: Store,
  eventId: string,
  author: DetailAuthor,
): Promise<OwnerPhone[]> {
  const event = await findEvent(store, eventId);
  if (event === null) throw noSuchEvent();
  const card = { id: null, subjectId: event.platformStationId, ownerId: event.ownerId };
  return audited(store, await listPhones(store, [card], event), author);
}

async function listPhones(
  store: Store,
  cards: readonly { readonly id: string | null; readonly subjectId: string; readonly ownerId: string }[],
  event: StoredEvent | null,
): Promise<OwnerPhone[]> {
  if (cards.length === 0) return [];
  const stationIds = cards.map(({ subjectId }) => subjectId);
  const registers = await listRegisters(store, stationIds);
  const approvals = await listLastApprovals(store, stationIds);
  const numbers = new Map(
    (await listStationsNamed(store, [], stationIds)).map((one) => [one.id, one.stationNo]),
  );
  return cards.flatMap(({ id: accountId, subjectId, ownerId }) => {
    const register = registers.get(subjectId);
    const owner = register?.owners.find((one) => one.ownerId === ownerId);
    if (register === undefined || owner === undefined) return [];
    const approval = approvals.find((one) => one.subjectId === subjectId && one.ownerId === ownerId);
    const waiting = register.waiting.filter((one) => one.eventId === event?.id && one.field === 'phone');
    // With a corrected name, the waiting number replaces a number of the same person.
    const isChanged = event?.happening.kind === 'NAME_CORRECTED';
    return [
      phoneHistoryOf(register, owner, approval?.time ?? null),
      ...waiting.map((one) => ({
        ...phoneHistoryOf({ ...register, versions: [one] }, one, null),
        isChanged,
      })),
    ].map((history) => ({
      ...history,
      accountId,
      platformStationId: subjectId,
      platformStationNo: numbers.get(subjectId)!,
    }));
  });
}

async function audited(store: Store, phones: OwnerPhone[], author: DetailAuthor): Promise<OwnerPhone[]> {
  await recordOperations(
    store,
    phones
      .filter(({ phone, changes }) => phone !== null || changes.length > 0)
      .map(({ platformStationId: target, householdName }) => ({
        ...author,
        action: 'REGISTER_REVEAL',
        target,
        before: null,
        after: { householdName, registerFields: ['phone'] },
      })),
  );
  return phones;
}
