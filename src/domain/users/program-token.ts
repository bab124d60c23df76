/** Tokens for programs: their form, and when they work (USR-19). */
import type { Text } from '../text.ts';
import { readUserName } from './user-name.ts';
import type { UserRole } from './user-role.ts';

/** Tells these tokens from the admin token, and lets scanners for leaked secrets find them. */
export const PROGRAM_TOKEN_PREFIX = 'rooftally_program_';
/** Release 0.7.0 does not know duties. It does not know this prefix either, so it refuses a limited token (USR-26). */
export const LIMITED_TOKEN_PREFIX = 'rooftally_limited_';
/** With the user's name before it, the name fits the 64 characters of an order's responsible person. */
export const PROGRAM_NAME_LENGTH_MAX = 20;

export const PROGRAM_NAME_RULE: Text = {
  en: `must have 1 to ${PROGRAM_NAME_LENGTH_MAX} letters, digits, spaces, or . _ @ -, and be none of the names that the system uses`,
  zh: `必须为 1 至 ${PROGRAM_NAME_LENGTH_MAX} 个字母、汉字、数字、空格或 . _ @ -，且不能是系统保留的名称`,
};

/** @returns null if the name is not allowed */
export function readProgramName(typed: string): string | null {
  const name = readUserName(typed);
  return name !== null && name.length <= PROGRAM_NAME_LENGTH_MAX ? name : null;
}

export const PROGRAM_TOKEN_STATES = ['VALID', 'SUSPENDED', 'REVOKED'] as const;
export type ProgramTokenState = (typeof PROGRAM_TOKEN_STATES)[number];

/** The creator has seen the token. If it outlived the creator's rights, it would give them back. */
export function stateOfToken(token: {
  readonly revokedTime: string | null;
  readonly creatorDisabledTime: string | null;
  /** Null for a token that belongs to no person. */
  readonly creatorRoles: readonly UserRole[] | null;
}): ProgramTokenState {
  if (token.revokedTime !== null) return 'REVOKED';
  if (token.creatorRoles === null) return 'VALID';
  return token.creatorDisabledTime === null && token.creatorRoles.includes('admin') ? 'VALID' : 'SUSPENDED';
}
