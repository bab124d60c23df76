/** The bank accounts of households and project companies (PYE-1). */
import { isSamePerson } from '../users/user-name.ts';

/** `PAYEE`: the account that gets a station's rent. `PAYING`: the account from which a project company pays. */
export const ACCOUNT_KINDS = ['PAYEE', 'PAYING'] as const;
export type AccountKind = (typeof ACCOUNT_KINDS)[number];

/**
 * The newest version that is not `REJECTED` is in force. Money moves only while it is `APPROVED`. A withdrawn version
 * is `REJECTED` too. A version becomes `REPLACED` when a newer one is approved, so it is never in force.
 */
export const ACCOUNT_STATUSES = ['WAITING', 'APPROVED', 'REJECTED', 'HELD', 'REPLACED'] as const;
export type AccountStatus = (typeof ACCOUNT_STATUSES)[number];

/** The versions that are in force, or will be again if a waiting change is rejected. */
export const LIVE_STATUSES: readonly AccountStatus[] = ['WAITING', 'APPROVED', 'HELD'];

/** As `heldBy`: the account is held only because its key was given up, and is freed when the key is back (SEC-9). */
export const HELD_FOR_KEY = 'command-line/give-up-key';

export function canBeHeld({ status, heldBy }: { status: AccountStatus; heldBy: string | null }): boolean {
  return status === 'APPROVED' || heldBy === HELD_FOR_KEY;
}

/** One page of the list. More are approved with their import (PYE-7). */
export const APPROVED_TOGETHER_MAX = 200;

/** Why an approver should look twice (PYE-6). Each is stored as the bit of its position, so add only at the end. The column holds eight. */
export const ACCOUNT_WARNINGS = [
  'CHANGED',
  'SHARED',
  'OTHER_HOLDER',
  'DOUBTFUL_NUMBER',
  'LATER_OWNER',
  'DOUBTFUL_NAME',
  'OTHER_BANK',
  /** Added by the approval itself, so it is never accepted (USR-15). */
  'APPROVER_ACCOUNT',
] as const;
export type AccountWarning = (typeof ACCOUNT_WARNINGS)[number];

/** The column is a signed byte, so the eighth bit makes the number negative. */
export function bitsOf(warnings: readonly AccountWarning[]): number {
  return Int8Array.of(
    warnings.reduce((bits, warning) => bits | (1 << ACCOUNT_WARNINGS.indexOf(warning)), 0),
  )[0]!;
}

export function warningsOf(bits: number): AccountWarning[] {
  return ACCOUNT_WARNINGS.filter((warning) => (bits & bitsOf([warning])) !== 0);
}

/** Only some banks' files need these: the place of a payee's branch, and a company's number at its bank (TRF-11). */
export const EXTRA_DETAILS = ['province', 'city', 'customerNo'] as const;
export type ExtraDetails = { readonly [Name in (typeof EXTRA_DETAILS)[number]]?: string | null | undefined };

/** Leaves out the empty ones. */
export function extraDetailsOf(details: ExtraDetails): { [Name in keyof ExtraDetails]?: string } {
  return Object.fromEntries(
    EXTRA_DETAILS.map((name) => [name, details[name]?.trim()]).filter(([, text]) => text),
  );
}

export interface AccountDetails extends ExtraDetails {
  readonly holder: string;
  /** Digits only. */
  readonly accountNo: string;
  readonly bankName: string;
  readonly bankCode: string | null;
}

/** The people who count as having entered a version. Only a version from a file has an uploader. */
export interface Enterers {
  readonly enteredBy: string;
  readonly uploadedBy: string | null;
}

export function hasEntered({ enteredBy, uploadedBy }: Enterers, name: string): boolean {
  return [enteredBy, uploadedBy].some((one) => one !== null && isSamePerson(one, name));
}
