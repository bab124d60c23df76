/** Decides whose account an entry is, and whether it is a new version (PYE-1, PYE-2). */
import type { Periods } from '../stations/edit-periods.ts';
import { type Change, changeAfter, FIRST_OWNER, ownerIdIn } from '../stations/periods.ts';
import { type AccountDetails, type AccountStatus, EXTRA_DETAILS } from './bank-account.ts';

export interface Version extends Omit<AccountDetails, 'accountNo'> {
  readonly id: string;
  readonly ownerId: string;
  readonly fromMonth: string | null;
  readonly fingerprint: string;
  readonly status: AccountStatus;
  /** Not null if its key was given up. No entry equals such a version, so that it can be replaced (SEC-9). */
  readonly isGivenUp?: string | null;
}

export interface Entry extends Omit<AccountDetails, 'accountNo'> {
  /** The number's fingerprints under all keys. */
  readonly fingerprints: readonly string[];
  /** Null if the person has named none. */
  readonly fromMonth: string | null;
}

export type OwnerChanges = readonly (Change & { readonly id: string; readonly formerName: string | null })[];

export type EntryVerdict<Stored> =
  | { readonly outcome: 'MONTH_NEEDED' }
  | { readonly outcome: 'UNCHANGED'; readonly inForce: Stored }
  | {
      readonly outcome: 'CREATED' | 'CHANGED';
      readonly ownerId: string;
      readonly fromMonth: string;
      /** The owner's live versions, oldest first. */
      readonly before: readonly Stored[];
      /** Also for a buyer's first payee: an invented sale redirects the rent like a changed card. */
      readonly hadAccount: boolean;
      /** The owner's card on hold has the same number, so the entry is no new card (PYE-8). */
      readonly hasHeldNumber: boolean;
    };

/**
 * Without a month, an account is known to be the owner's only today. So it gets the current month, and a sale that is
 * recorded late does not leave the buyer's account with the seller.
 * @param live the subject's versions with a live status, oldest first
 */
export function judgeEntry<Stored extends Version>(
  entry: Entry,
  live: readonly Stored[],
  changes: OwnerChanges,
  currentMonth: string,
): EntryVerdict<Stored> {
  const fromMonth = entry.fromMonth ?? currentMonth;
  const ownerId = ownerIdIn(changes, fromMonth);
  const inForce = [...new Map(live.map((one) => [one.ownerId, one])).values()].find(
    (one) =>
      (entry.fromMonth === null || one.ownerId === ownerId) &&
      isOwners(one, changes) &&
      isSameAccount(one, entry),
  );
  if (inForce !== undefined) return { outcome: 'UNCHANGED', inForce };
  if (entry.fromMonth === null && changes.length > 0) return { outcome: 'MONTH_NEEDED' };
  const before = live.filter((one) => one.ownerId === ownerId);
  const hadAccount = live.some(({ status }) => status !== 'WAITING');
  const hasHeldNumber = before.some(
    (one) => one.status === 'HELD' && !one.isGivenUp && entry.fingerprints.includes(one.fingerprint),
  );
  const outcome = before.length === 0 ? 'CREATED' : 'CHANGED';
  return { outcome, ownerId, fromMonth, before, hadAccount, hasHeldNumber };
}

/**
 * False if the version's month has passed to a later owner since it was entered, unless its holder has the name of its
 * own owner. Then it counts for nobody. A buyer keeps the version if the sale is corrected to a later month.
 */
export function isOwners(
  version: Pick<Version, 'ownerId' | 'fromMonth' | 'holder'>,
  changes: OwnerChanges,
): boolean {
  if (version.fromMonth === null) return true;
  const firstMonth =
    version.ownerId === FIRST_OWNER ? '' : changes.find(({ id }) => id === version.ownerId)?.fromMonth;
  if (firstMonth === undefined) return false;
  const sale = changeAfter(changes, firstMonth);
  return sale === null || version.fromMonth < sale.fromMonth || version.holder === sale.formerName;
}

/** Whether the holder is not the version's own owner, but a later one. */
export function namesLaterOwner({ ownerId, holder }: Version, owners: Periods): boolean {
  const at = owners.findIndex(({ id }) => id === ownerId);
  return at >= 0 && owners.slice(at).findIndex(({ value }) => value === holder) > 0;
}

export function isSameAccount(version: Version, entry: Entry): boolean {
  return (
    !version.isGivenUp &&
    entry.fingerprints.includes(version.fingerprint) &&
    version.holder === entry.holder &&
    version.bankName === entry.bankName &&
    version.bankCode === entry.bankCode &&
    // A file without these columns must not replace every payee that has them.
    EXTRA_DETAILS.every((name) => !entry[name] || entry[name] === version[name])
  );
}

type Numbered = Pick<Version, 'fingerprint' | 'isGivenUp'> & { readonly lastFour: string };

/** Of a number whose key was given up, only the last four digits can be compared (SEC-10). */
export function hasSameNumber(former: Numbered, next: Numbered): boolean {
  return former.isGivenUp ? former.lastFour === next.lastFour : former.fingerprint === next.fingerprint;
}
