/** Approves, rejects, holds, frees and reveals versions of bank accounts (PYE-5 to PYE-9). */

import {
  ACCOUNT_KINDS,
  type AccountWarning,
  bitsOf,
  canBeHeld,
  HELD_FOR_KEY,
  hasEntered,
  warningsOf,
} from '../../domain/payees/bank-account.ts';
import { hasSameNumber, isOwners } from '../../domain/payees/judge-entry.ts';
import type { RefusedError } from '../../errors/errors.ts';
import { listAccessOf } from '../../store/audit/account-access.ts';
import { openNumber } from '../../store/payees/account-numbers.ts';
import { listLiveWithSameNumber, listSameCards } from '../../store/payees/same-cards.ts';
import {
  decideIfWaiting,
  endHoldsOfReplaced,
  freeIfSuspended,
  getSealedNumber,
  holdIfApprovedOrSuspended,
  listHoldsOfNumbers,
  listLiveVersions,
  listVersions,
  lockSubjects,
  replaceIfApprovedOrSuspended,
  type StoredVersion,
} from '../../store/payees/versions.ts';
import { addWarning, renewFingerprints } from '../../store/payees/warnings.ts';
import { listOwnerChanges } from '../../store/stations/periods.ts';
import type { Store } from '../../store/store.ts';
import type { Transaction } from '../../store/transaction.ts';
import { refuseSamePerson, requireSecondPerson } from '../users/second-person.ts';
import { type Author, recordVersions } from './account-audit.ts';
import { renewWarnings } from './enter-accounts.ts';
import * as refusals from './refusals.ts';

export interface Approval extends Author {
  /** The warnings that the approver has seen. A version with any other one is not approved. */
  readonly acceptedWarnings: readonly AccountWarning[];
}

export interface Rejection extends Author {
  /** Other people can only withdraw what they have entered. */
  readonly isClerk: boolean;
}

/** @throws RefusedError */
export async function approveAccount(store: Store, id: string, approval: Approval): Promise<void> {
  const [refusal] = await store.transaction('approve bank account', async (tx) =>
    approveVersions(tx, [await lockVersion(tx, id)], approval),
  );
  // Thrown after the commit, because a warning that was found only now must be stored for the next look.
  if (refusal !== undefined) throw refusal;
}

/**
 * Each version is approved as a single one, with the warnings that were accepted for it (PYE-11).
 * @returns how many were approved
 */
export function approveAccounts(
  store: Store,
  seen: readonly { readonly id: string; readonly acceptedWarnings: readonly AccountWarning[] }[],
  author: Author,
): Promise<number> {
  const accepted = new Map(seen.map(({ id, acceptedWarnings }) => [id, bitsOf(acceptedWarnings)]));
  return store.transaction('approve bank accounts', async (tx) => {
    const versions = await lockVersions(tx, [...accepted.keys()]);
    let leftOut = 0;
    for (const [bits, some] of Map.groupBy(versions, ({ id }) => accepted.get(id)!))
      leftOut += (await approveVersions(tx, some, { ...author, acceptedWarnings: warningsOf(bits) })).length;
    return versions.length - leftOut;
  });
}

/**
 * Approves those of the locked versions that may be approved. The others stay as they are.
 * @returns why versions were left out
 */
export async function approveVersions(
  tx: Transaction,
  versions: readonly StoredVersion[],
  approval: Approval,
): Promise<RefusedError[]> {
  const approver = { name: approval.actor };
  requireSecondPerson('BANK_ACCOUNT', [], approver);
  const stationIds = versions.flatMap(({ kind, subjectId }) => (kind === 'PAYEE' ? subjectId : []));
  const changesOf = await listOwnerChanges(tx, stationIds);
  const obstacleOf = (version: StoredVersion): RefusedError | null => {
    if (version.status !== 'WAITING') return refusals.wrongStatus(version.status);
    if (version.isGivenUp) return refusals.keyGivenUp();
    const asSame = refuseSamePerson('BANK_ACCOUNT', [version.enteredBy, version.uploadedBy], approver);
    if (asSame !== null) return asSame;
    if (!isOwners(version, changesOf.get(version.subjectId) ?? [])) return refusals.ownerUnclear();
    const unseen = warningsOf(version.warnings & ~bitsOf(approval.acceptedWarnings));
    return unseen.length === 0 ? null : refusals.warningsNotAccepted(unseen, warningsOf(version.warnings));
  };
  // A household may have been renamed, or the same number entered elsewhere in the same moment.
  const renewed = await renewWarnings(
    tx,
    versions.filter(({ status }) => status === 'WAITING'),
  );
  const all = [...renewed, ...versions.filter(({ status }) => status !== 'WAITING')];
  const obstacles = all.map(obstacleOf);
  const approved = all.filter((_, at) => obstacles[at] === null);
  const predecessors = await listPredecessors(tx, approved);
  await replaceIfApprovedOrSuspended(tx, idsOf(predecessors));
  // An account that is entered again after its key was given up continues the old one (SEC-10).
  const successors = new Map(approved.map((version) => [ownerOf(version), version]));
  const continued = predecessors.flatMap((former) => {
    const next = successors.get(ownerOf(former))!;
    return former.isGivenUp && hasSameNumber(former, next)
      ? [[former.fingerprint, next.fingerprint] as const]
      : [];
  });
  await renewFingerprints(tx, new Map(continued));
  await decideIfWaiting(tx, idsOf(approved), 'APPROVED', approval.actor);
  for (const some of Map.groupBy(approved, (one) => `${one.enteredBy} ${one.uploadedBy}`).values()) {
    const { enteredBy, uploadedBy } = some[0]!;
    const access = await listAccessOf(tx, [enteredBy, uploadedBy ?? enteredBy], approval.actor);
    if (access.length > 0) await addWarning(tx, idsOf(some), 'APPROVER_ACCOUNT');
  }
  await recordVersions(tx, 'APPROVE', approved, approval);
  await continueHolds(tx, approved, approval);
  return obstacles.filter((obstacle) => obstacle !== null);
}

const ownerOf = ({ kind, subjectId, ownerId }: StoredVersion) => `${kind}:${subjectId}:${ownerId}`;

const NUMBER_ON_HOLD = '该账号已止付 / This account number is on hold';

/**
 * A hold belongs to the account number, so other details beside the same number do not end it (PYE-8). A later owner's
 * card is held only for the former owner (HIS-9).
 */
async function continueHolds(
  tx: Transaction,
  approved: readonly StoredVersion[],
  { actor }: Author,
): Promise<void> {
  const holdsOf = Map.groupBy(await listHolds(tx, approved), ({ fingerprint }) => fingerprint);
  const holderOf = (version: StoredVersion) =>
    holdsOf
      .get(version.fingerprint)
      ?.find((held) => ownerOf(held) === ownerOf(version) || !isOfLaterOwner(held))?.heldBy;
  for (const [heldBy, some] of Map.groupBy(approved, holderOf))
    if (heldBy != null) await holdPayees(tx, idsOf(some), { actor, reason: NUMBER_ON_HOLD }, heldBy);
}

function listHolds(tx: Transaction, versions: readonly StoredVersion[]): Promise<StoredVersion[]> {
  return listHoldsOfNumbers(tx, [...new Set(versions.map(({ fingerprint }) => fingerprint))]);
}

async function listPredecessors(
  tx: Transaction,
  waiting: readonly StoredVersion[],
): Promise<StoredVersion[]> {
  const changes = waiting.filter(({ warnings }) => warningsOf(warnings).includes('CHANGED'));
  const owners = new Set(changes.map(ownerOf));
  const live = await listLiveOfSubjects(tx, changes);
  return live.filter((version) => version.status !== 'WAITING' && owners.has(ownerOf(version)));
}

async function listLiveOfSubjects(
  tx: Transaction,
  versions: readonly StoredVersion[],
): Promise<StoredVersion[]> {
  const live: StoredVersion[] = [];
  for (const kind of ACCOUNT_KINDS)
    live.push(...(await listLiveVersions(tx, kind, subjectsOf(versions, kind))));
  return live;
}

/** The version before it is in force again. @throws RefusedError */
export async function rejectAccount(store: Store, id: string, rejection: Rejection): Promise<void> {
  await store.transaction('reject bank account', async (tx) => {
    const version = await lockVersion(tx, id);
    if (!rejection.isClerk && !hasEntered(version, rejection.actor)) throw refusals.notYours();
    const [refusal] = await rejectVersions(tx, [version], rejection);
    if (refusal !== undefined) throw refusal;
  });
}

/**
 * Rejects those of the locked versions that wait. The audit calls it a withdrawal if the author has entered them.
 * @returns why versions were left out
 */
export async function rejectVersions(
  tx: Transaction,
  versions: readonly StoredVersion[],
  author: Author,
): Promise<RefusedError[]> {
  const waiting = versions.filter(({ status }) => status === 'WAITING');
  await decideIfWaiting(tx, idsOf(waiting), 'REJECTED', author.actor);
  for (const [isOwn, some] of Map.groupBy(waiting, (version) => hasEntered(version, author.actor)))
    await recordVersions(tx, isOwn ? 'WITHDRAW' : 'REJECT', some, author);
  return versions.flatMap(({ status }) => (status === 'WAITING' ? [] : refusals.wrongStatus(status)));
}

/**
 * Stops payments to or from these versions, until another number is approved or another person frees them. For a
 * replaced version, a successor with the same number is suspended. Suspended ones stay as they are, unless a lost key is
 * their only cause. It locks the stations' guards, unless the caller has them.
 * @returns the ids of the versions that it has suspended
 */
export async function holdPayees(
  tx: Transaction,
  ids: readonly string[],
  author: Author,
  heldBy = author.actor,
): Promise<string[]> {
  const named = await lockVersions(tx, ids);
  const replaced = named.filter(({ status }) => status === 'REPLACED');
  const numberOf = (version: StoredVersion) => `${ownerOf(version)}:${version.fingerprint}`;
  const numbers = new Set(replaced.map(numberOf));
  const successors = (await listLiveOfSubjects(tx, replaced)).filter(
    (version) => numbers.has(numberOf(version)) && !ids.includes(version.id),
  );
  const held = [...named, ...successors].filter(canBeHeld);
  await holdIfApprovedOrSuspended(tx, idsOf(held), heldBy);
  await recordVersions(tx, 'HOLD', held, author);
  return idsOf(held);
}

/**
 * Like `holdPayees`, for a fault of the account itself: its number is put on hold wherever it is used (PYE-8). A caller
 * that already holds guards may deadlock on those of the other stations; its transaction then runs again (ENG-13).
 */
export async function holdNumbers(
  tx: Transaction,
  ids: readonly string[],
  author: Author,
): Promise<string[]> {
  return holdPayees(tx, [...new Set([...ids, ...(await listLiveWithSameNumber(tx, ids))])], author);
}

/** Frees those that are held only for a lost key, and can be read again. @returns how many */
export async function freeAfterKeyLoss(
  tx: Transaction,
  ids: readonly string[],
  author: Author,
): Promise<number> {
  const freed = (await lockVersions(tx, ids)).filter((one) => one.heldBy === HELD_FOR_KEY && !one.isGivenUp);
  await freeIfSuspended(tx, idsOf(freed));
  await recordVersions(tx, 'FREE', freed, author);
  return freed.length;
}

/** For a clerk who learns without a payment that an account is wrong. @throws RefusedError */
export async function holdAccount(store: Store, id: string, author: Author): Promise<void> {
  await store.transaction('hold bank account', async (tx) => {
    // All guards are locked at once, and so in their order.
    await lockVersions(tx, [id, ...(await listLiveWithSameNumber(tx, [id]))]);
    const version = await lockVersion(tx, id);
    if (!canBeHeld(version)) throw refusals.wrongStatus(version.status);
    await holdNumbers(tx, [id], author);
  });
}

/**
 * @param isEverywhere also frees the same card at the other stations at which the same person has held it
 * @throws RefusedError
 */
export async function freeAccount(
  store: Store,
  id: string,
  author: Author,
  isEverywhere = false,
): Promise<void> {
  await store.transaction('free bank account', async (tx) => {
    const version = await lockVersion(tx, id);
    if (version.status !== 'HELD') throw refusals.wrongStatus(version.status);
    if (version.isGivenUp) throw refusals.keyGivenUp();
    requireSecondPerson('BANK_ACCOUNT', [version.heldBy], { name: author.actor });
    const same = isEverywhere ? await lockVersions(tx, await listSameCards(tx, [id])) : [];
    const freed = [
      version,
      ...same.filter((one) => one.status === 'HELD' && one.heldBy === version.heldBy && !hasOwnCause(one)),
    ];
    await freeIfSuspended(tx, idsOf(freed));
    const replaced = (await listHolds(tx, [version])).filter(({ status }) => status === 'REPLACED');
    await endHoldsOfReplaced(tx, idsOf(replaced));
    await recordVersions(tx, 'FREE', freed, author);
  });
}

function hasOwnCause(version: StoredVersion): boolean {
  return Boolean(version.isGivenUp) || isOfLaterOwner(version);
}

function isOfLaterOwner({ warnings }: StoredVersion): boolean {
  return warningsOf(warnings).includes('LATER_OWNER');
}

/** The number is returned only after the audit's entry is committed. @throws RefusedError */
export function revealNumber(store: Store, id: string, author: Author): Promise<string> {
  return store.transaction('reveal account number', async (tx) => {
    const versions = await listVersions(tx, [id]);
    if (versions.length === 0) throw refusals.noSuchAccount();
    await recordVersions(tx, 'REVEAL', versions, author);
    return openNumber(tx.secretKeys, await getSealedNumber(tx, id));
  });
}

/** Locks the subjects of these versions, and reads the versions again under the lock. */
export async function lockVersions(tx: Transaction, ids: readonly string[]): Promise<StoredVersion[]> {
  const seen = await listVersions(tx, ids);
  for (const kind of ACCOUNT_KINDS) await lockSubjects(tx, kind, subjectsOf(seen, kind));
  return listVersions(tx, ids);
}

async function lockVersion(tx: Transaction, id: string): Promise<StoredVersion> {
  const [version] = await lockVersions(tx, [id]);
  if (version === undefined) throw refusals.noSuchAccount();
  return version;
}

function subjectsOf(versions: readonly StoredVersion[], kind: StoredVersion['kind']): string[] {
  return versions.filter((version) => version.kind === kind).map(({ subjectId }) => subjectId);
}

function idsOf(versions: readonly StoredVersion[]): string[] {
  return versions.map(({ id }) => id);
}
