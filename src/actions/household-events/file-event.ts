/**
 * A clerk reports a sale, a death or a closed card. Payments that could go wrong are stopped at once (HAP-2). All else
 * waits for another clerk (`decide-event.ts`).
 *
 * Protected by: the guard of the platform station.
 */

import { isDeepStrictEqual } from 'node:util';
import type { Happening, ShownCard } from '../../domain/household-events/household-event.ts';
import { alsoAtOf, makesCardUnusable } from '../../domain/household-events/household-event.ts';
import { lastFourOf, maskedAccount } from '../../domain/masked.ts';
import { faultsOfDetails, readDetails } from '../../domain/payees/account-checks.ts';
import type { AccountDetails } from '../../domain/payees/bank-account.ts';
import type { Period } from '../../domain/stations/edit-periods.ts';
import { RefusedError } from '../../errors/errors.ts';
import { recordOperation } from '../../store/audit/operation-audit.ts';
import type { Db } from '../../store/db.ts';
import {
  findEvent,
  insertEvent,
  listEventsOfStation,
  type StoredEvent,
} from '../../store/household-events/household-events.ts';
import { openNumber, sealNumber } from '../../store/payees/account-numbers.ts';
import type { StoredVersion } from '../../store/payees/versions.ts';
import { findStopTime } from '../../store/payments/stops/payment-stops.ts';
import type { Store } from '../../store/store.ts';
import type { Transaction } from '../../store/transaction.ts';
import type { Author } from '../payees/account-audit.ts';
import { holdPayees, rejectVersions } from '../payees/decide-accounts.ts';
import { setPaymentStop } from '../payments/stops/stop-payments.ts';
import { lockStations } from '../stations/change-history.ts';
import { carryOut, getOwnerConcerned, getOwners, type ReportedEvent, tryOut } from './carry-out.ts';
import { listPayeesOf, lockCardsElsewhere } from './other-roofs.ts';
import * as refusals from './refusals.ts';

type Filer = Author & { readonly reason: string };
type Filed = { readonly isNew: boolean; readonly event: StoredEvent };

/** @returns with `isNew` false, the event that this request repeats @throws RefusedError; then nothing was changed */
export function fileEvent(store: Store, written: ReportedEvent, filer: Filer): Promise<Filed> {
  const report = { ...written, card: written.card && checkCard(written.card) };
  return store.transaction('file household event', (tx) => fileReport(tx, report, filer, null));
}

/** @param uploadedBy of the ledger, if the report comes from one @throws RefusedError */
export async function fileReport(
  tx: Transaction,
  report: ReportedEvent,
  filer: Filer,
  uploadedBy: string | null,
): Promise<Filed> {
  const { platformStationId, happening, card } = report;
  await lockStations(tx, [report]);
  const owner = getOwnerConcerned(await getOwners(tx, platformStationId), happening);
  const payees = await listPayeesOf(tx, platformStationId, owner.id!);
  const earlier = await listEventsOfStation(tx, platformStationId);
  const [last] = earlier;
  if (last !== undefined && isRepeat(tx, report, last, owner, payees)) return { isNew: false, event: last };
  if (last?.status === 'WAITING') throw refusals.anotherWaits();
  if (happening.kind === 'CARD_CLOSED' && payees.every(({ status }) => status === 'WAITING'))
    throw refusals.noCard();

  const stopTime = happening.kind === 'CARD_CLOSED' ? null : await placeStop(tx, report, earlier, filer);
  const elsewhere = await lockCardsElsewhere(tx, happening, owner, payees);
  if (alsoAtOf(happening).some((id) => !elsewhere.some(({ subjectId }) => subjectId === id)))
    throw refusals.otherCard();
  await holdCards(tx, happening, [...payees, ...elsewhere], filer);
  await tryOut(tx, (trial) => carryOut(trial, report, filer, filer.actor));
  const id = await insertEvent(tx, {
    platformStationId,
    happening,
    ownerId: owner.id!,
    ownerName: owner.value,
    card: card && shownCardOf(card),
    sealedNumber: card && sealNumber(tx.secretKeys, card.accountNo).sealedNumber,
    stopTime,
    reason: filer.reason,
    // A hold alone leaves nothing to approve.
    status: happening.kind === 'CARD_CLOSED' && card === null ? 'DONE' : 'WAITING',
    requestedBy: filer.actor,
    uploadedBy,
  });
  return { isNew: true, event: await recordEvent(tx, id, 'HOUSEHOLD_EVENT_FILE', filer) };
}

function checkCard(written: AccountDetails): AccountDetails {
  const card = readDetails(written);
  const [fault] = faultsOfDetails(card);
  if (fault !== undefined) throw new RefusedError('invalid', fault.code, fault.message);
  return card;
}

function shownCardOf({ accountNo, ...details }: AccountDetails): ShownCard {
  return { ...details, lastFour: lastFourOf(accountNo) };
}

/** A request that is done is repeated only as long as its result holds. The same can happen again later. */
function isRepeat(
  tx: Transaction,
  { happening, card }: ReportedEvent,
  last: StoredEvent,
  owner: Period,
  payees: readonly StoredVersion[],
): boolean {
  if (!isDeepStrictEqual([happening, card && shownCardOf(card)], [last.happening, last.card])) return false;
  if (last.status === 'REJECTED') return false;
  if (last.status === 'WAITING')
    return card === null || openNumber(tx.secretKeys, last.sealedNumber!) === card.accountNo;
  if (happening.kind !== 'CARD_CLOSED') return owner.value === happening.newOwner;
  return payees.find(({ status }) => status === 'APPROVED')?.lastFour === last.card?.lastFour;
}

/**
 * The stop of a rejected request passes to the next one of its kind. Any other stop has a reason of its own.
 * @returns the time of the stop, if the approval may lift it
 */
async function placeStop(
  tx: Transaction,
  { platformStationId, happening }: ReportedEvent,
  earlier: readonly StoredEvent[],
  filer: Filer,
): Promise<string | null> {
  const isPlaced = await setPaymentStop(tx, platformStationId, { ...filer, stopped: true });
  const time = await findStopTime(tx, platformStationId);
  const isLeftOver = earlier.some((one) => one.stopTime === time && one.happening.kind === happening.kind);
  return isPlaced || isLeftOver ? time : null;
}

/** After a death, a waiting card is rejected too, because anybody's approval would replace the held card. */
export async function holdCards(
  tx: Transaction,
  happening: Happening,
  payees: readonly StoredVersion[],
  author: Author,
): Promise<void> {
  if (!makesCardUnusable(happening)) return;
  const unusable = payees.filter(({ holder }) => happening.kind !== 'DIED' || holder !== happening.newOwner);
  await holdPayees(
    tx,
    unusable.map(({ id }) => id),
    author,
  );
  if (happening.kind === 'DIED') await rejectVersions(tx, unusable, author);
}

export async function recordEvent(
  db: Db,
  id: string,
  action: `HOUSEHOLD_EVENT_${'FILE' | 'APPROVE' | 'REJECT' | 'WITHDRAW' | 'REVEAL'}`,
  { actor, reason }: Author,
): Promise<StoredEvent> {
  const event = (await findEvent(db, id))!;
  const { happening, card } = event;
  const after = {
    happened: happening.kind,
    ...('newOwner' in happening && { householdName: happening.newOwner }),
    ...(card && { accountHolder: card.holder, accountNo: maskedAccount(card.lastFour) }),
  };
  await recordOperation(db, { actor, reason, action, target: event.platformStationId, before: null, after });
  return event;
}
