/** The phone number that the approver of a new card calls, and how it has changed since the last approved card (REG-8). */
import { maskedAccount } from '../masked.ts';
import {
  type DetailSource,
  type DetailVersion,
  findVersion,
  hasName,
  type Person,
  type Register,
} from './versions.ts';

export interface PhoneChange {
  readonly before: string | null;
  /** Set if the former number was stored under another name. */
  readonly formerName: string | null;
  readonly after: string | null;
  readonly source: DetailSource;
  readonly importId: string | null;
  readonly enteredBy: string;
  readonly createTime: string;
}

export interface PhoneHistory {
  readonly householdName: string;
  readonly phone: string | null;
  /** False for a first number that comes with a first card. */
  readonly isChanged: boolean;
  /** Oldest first. */
  readonly changes: readonly PhoneChange[];
}

const shown = (version: DetailVersion | undefined): string | null =>
  version?.value ?? (version?.lastFour ? maskedAccount(version.lastFour) : null);

/**
 * Covers the whole ownership period, so that a change of the owner's name hides nothing.
 * @param approvedTime of the period's last approved card, in the form of `createTime`
 */
export function phoneHistoryOf(register: Register, owner: Person, approvedTime: string | null): PhoneHistory {
  const versions = register.versions.filter(
    ({ field, ownerId }) => field === 'phone' && ownerId === owner.ownerId,
  );
  const changes = versions.flatMap((version, at) => {
    const { source, importId, enteredBy, createTime } = version;
    const former = versions[at - 1];
    const [before, after] = [shown(former), shown(version)];
    if (createTime < (approvedTime ?? '') || (before === after && (source === 'RENAME' || after === null)))
      return [];
    const formerName = former === undefined || hasName(former, owner.ownerName) ? null : former.ownerName;
    return { before, formerName, after, source, importId, enteredBy, createTime };
  });
  return {
    householdName: owner.ownerName,
    phone: findVersion(register, 'phone', owner)?.value ?? null,
    isChanged: changes.length > (approvedTime === null ? 1 : 0),
    changes,
  };
}
