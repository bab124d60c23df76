/**
 * Previews, approves and rejects household events. One approval changes the owner, approves the card, decides about the
 * money and lifts the stop, all or nothing (HAP-3). A rejection leaves the stop and the hold in place (HAP-5).
 *
 * Protected by: the guard of the platform station.
 */

import { decisionsOf, type EventMoney, shownOf } from '../../domain/household-events/event-money.ts';
import { alsoAtOf, type Happening } from '../../domain/household-events/household-event.ts';
import { isSamePerson } from '../../domain/users/user-name.ts';
import {
  decideEventIfWaiting,
  findEvent,
  insertEvent,
  listEventsOfStations,
  type StoredEvent,
} from '../../store/household-events/household-events.ts';
import { openNumber } from '../../store/payees/account-numbers.ts';
import { findStopTime } from '../../store/payments/stops/payment-stops.ts';
import type { Store } from '../../store/store.ts';
import type { Transaction } from '../../store/transaction.ts';
import { applyDecision, requestDecision, requireFilled } from '../owed/decide.ts';
import type { Author } from '../payees/account-audit.ts';
import { type Approval, approveVersions } from '../payees/decide-accounts.ts';
import { refuse } from '../payments/refusals.ts';
import { setPaymentStop } from '../payments/stops/stop-payments.ts';
import { settleEventNumbers } from '../register/event-numbers.ts';
import { keepNumbersAfterRename } from '../register/write-details.ts';
import { lockStations } from '../stations/change-history.ts';
import { requireSecondPerson } from '../users/second-person.ts';
import {
  carryOut,
  getOwnerConcerned,
  getOwners,
  type Outcome,
  type ReportedEvent,
  tryOut,
} from './carry-out.ts';
import { holdCards, recordEvent } from './file-event.ts';
import { listPayeesOf, lockCardsElsewhere } from './other-roofs.ts';
import * as refusals from './refusals.ts';

/** Says what the approval of this report would do now. @throws RefusedError, as the filing would */
export function previewReport(store: Store, report: ReportedEvent, actor: string): Promise<Outcome> {
  return store.transaction('preview household event', async (tx) => {
    await lockStations(tx, [report]);
    return tryOut(tx, (trial) => carryOut(trial, report, { actor, reason: null }, actor));
  });
}

/** @throws RefusedError, as the approval would */
export function previewEvent(store: Store, id: string, actor: string): Promise<Outcome> {
  return store.transaction('preview household event', async (tx) => {
    const event = await lockEvent(tx, id);
    return tryOut(tx, (trial) => carryOutEvent(trial, event, { actor, reason: null }));
  });
}

interface EventApproval extends Approval {
  /** From the preview. */
  readonly shown?: string | undefined;
}

/** A repeat changes nothing. @throws RefusedError; then nothing was changed */
export function approveEvent(store: Store, id: string, approval: EventApproval): Promise<StoredEvent> {
  const { actor, reason } = approval;
  return store.transaction('approve household event', async (tx) => {
    const event = await lockEvent(tx, id);
    for (const asker of [event.requestedBy, event.uploadedBy])
      requireSecondPerson('HOUSEHOLD_EVENT', [asker], { name: actor });
    if (event.status === 'DONE') return event;

    const author = { actor, reason: reason ?? event.reason };
    const { payee, money, elsewhere } = await carryOutEvent(tx, event, author);
    if (event.happening.kind === 'NAME_CORRECTED') {
      const { platformStationId, ownerId, ownerName } = event;
      await keepNumbersAfterRename(tx, [{ platformStationId, ownerId, ownerName: ownerName ?? '' }], author);
    }
    await settleEventNumbers(tx, event, 'DONE');
    const [refusal] = payee?.status === 'WAITING' ? await approveVersions(tx, [payee], approval) : [];
    if (refusal !== undefined) throw refusal;
    await carryOutElsewhere(tx, event, elsewhere, { ...approval, ...author });
    if (await ownsStop(tx, event))
      await setPaymentStop(tx, event.platformStationId, { ...author, stopped: false });
    await decideOnMoney(tx, event, money, approval);
    return markApproved(tx, id, approval);
  });
}

async function carryOutEvent(tx: Transaction, event: StoredEvent, author: Author): Promise<Outcome> {
  const { platformStationId, happening } = event;
  if (event.status !== 'WAITING') throw refusals.decided();
  const owner = getOwnerConcerned(await getOwners(tx, platformStationId), happening);
  if (owner.id !== event.ownerId) throw refusals.ownerChanged();
  // Somebody may have freed the dead owner's card since the filing.
  if (happening.kind === 'DIED') {
    const payees = await listPayeesOf(tx, platformStationId, event.ownerId);
    const elsewhere = await lockCardsElsewhere(tx, happening, owner, payees);
    await holdCards(tx, happening, [...payees, ...elsewhere], author);
  }
  return carryOut(
    tx,
    { platformStationId, happening, card: wholeCardOf(tx, event) },
    author,
    event.requestedBy,
  );
}

function wholeCardOf(tx: Transaction, { card, sealedNumber }: StoredEvent): ReportedEvent['card'] {
  return card && { ...card, accountNo: openNumber(tx.secretKeys, sealedNumber!) };
}

/**
 * Each roof gets its own record of the event. A roof whose card was replaced since, or that has a request of its own,
 * stays as it is. A new card with further warnings waits for its own approval.
 */
async function carryOutElsewhere(
  tx: Transaction,
  event: StoredEvent,
  elsewhere: Outcome['elsewhere'],
  approval: Approval,
): Promise<void> {
  const { happening, requestedBy } = event;
  if (happening.kind === 'SOLD') return;
  const waiting = await listEventsOfStations(tx, alsoAtOf(happening), ['WAITING']);
  const isChosen = ({ subjectId }: Outcome['elsewhere'][number]) =>
    alsoAtOf(happening).includes(subjectId) && !waiting.some((one) => one.platformStationId === subjectId);
  for (const { subjectId, ownerId } of elsewhere.filter(isChosen)) {
    const owner = getOwnerConcerned(await getOwners(tx, subjectId), { ...happening, ownerId });
    const passes = happening.kind === 'DIED' && owner.value !== happening.newOwner;
    const own: Happening = passes
      ? { kind: 'DIED', newOwner: happening.newOwner, ownerId }
      : { kind: 'CARD_CLOSED', ownerId };
    const report = { platformStationId: subjectId, happening: own, card: wholeCardOf(tx, event) };
    const { payee } = await carryOut(tx, report, approval, requestedBy);
    if (payee?.status === 'WAITING') await approveVersions(tx, [payee], approval);
    const { card, reason, uploadedBy } = event;
    const id = await insertEvent(tx, {
      ...report,
      ownerId: owner.id!,
      ownerName: owner.value,
      card,
      reason,
      requestedBy,
      uploadedBy,
      sealedNumber: null,
      stopTime: null,
      status: 'WAITING',
    });
    await markApproved(tx, id, approval);
  }
}

async function markApproved(tx: Transaction, id: string, approval: Approval): Promise<StoredEvent> {
  await decideEventIfWaiting(tx, id, {
    status: 'DONE',
    decidedBy: approval.actor,
    decisionReason: approval.reason,
  });
  return recordEvent(tx, id, 'HOUSEHOLD_EVENT_APPROVE', approval);
}

/** Each decision is stored like any other, so that it can be undone by itself. */
async function decideOnMoney(
  tx: Transaction,
  event: StoredEvent,
  money: EventMoney,
  approval: EventApproval,
): Promise<void> {
  const { platformStationId, happening, reason, requestedBy } = event;
  const requests = happening.kind === 'SOLD' ? decisionsOf(happening, money) : [];
  if (requests.length === 0) return;
  if (approval.shown !== shownOf(money)) throw refusals.moneyChanged(shownOf(money));
  await requireFilled(tx);
  for (const request of requests) {
    const asked = await requestDecision(tx, { ...request, platformStationId, reason }, requestedBy);
    const made =
      'refusal' in asked ? asked : await applyDecision(tx, asked.decision, approval.actor, approval.reason);
    if ('refusal' in made) throw refuse(made.refusal.code, made.refusal.message);
  }
}

async function ownsStop(tx: Transaction, { platformStationId, stopTime }: StoredEvent): Promise<boolean> {
  return stopTime !== null && stopTime === (await findStopTime(tx, platformStationId));
}

/**
 * The number is returned only after the audit's entry is committed (PYE-9). This needs no guard, because the number of a
 * request is never replaced by another. @throws RefusedError
 */
export function revealCard(store: Store, id: string, author: Author): Promise<string | null> {
  return store.transaction('reveal account number', async (tx) => {
    const event = await findEvent(tx, id);
    if (event === null) throw refusals.noSuchEvent();
    const { sealedNumber } = event;
    if (sealedNumber !== null) await recordEvent(tx, id, 'HOUSEHOLD_EVENT_REVEAL', author);
    return sealedNumber && openNumber(tx.secretKeys, sealedNumber);
  });
}

/** The audit calls it a withdrawal if the author has filed the request. @throws RefusedError */
export function rejectEvent(store: Store, id: string, author: Author): Promise<StoredEvent> {
  return store.transaction('reject household event', async (tx) => {
    const event = await lockEvent(tx, id);
    if (event.status === 'DONE') throw refusals.decided();
    return event.status === 'REJECTED' ? event : rejectWaitingEvent(tx, event, author);
  });
}

/** The caller has read the event under its station's guard. */
export async function rejectWaitingEvent(
  tx: Transaction,
  event: StoredEvent,
  author: Author,
): Promise<StoredEvent> {
  const [{ id }, { actor, reason }] = [event, author];
  await settleEventNumbers(tx, event, 'REJECTED');
  await decideEventIfWaiting(tx, id, { status: 'REJECTED', decidedBy: actor, decisionReason: reason });
  const isOwn = isSamePerson(event.requestedBy, actor);
  return recordEvent(tx, id, isOwn ? 'HOUSEHOLD_EVENT_WITHDRAW' : 'HOUSEHOLD_EVENT_REJECT', author);
}

async function lockEvent(tx: Transaction, id: string): Promise<StoredEvent> {
  const seen = await findEvent(tx, id);
  if (seen === null) throw refusals.noSuchEvent();
  await lockStations(tx, [seen]);
  return (await findEvent(tx, id))!;
}
