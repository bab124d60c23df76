/** The remedy for a pushed bill that was refused or failed, and who must act. */
import type { Actor } from '../overview/month-outcome-codes.ts';
import { PLACE_MEANINGS, type PlaceName } from './place.ts';

export const REMEDY_CODES = [
  'NONE',
  'WAIT',
  'CORRECT_AND_PUSH_AGAIN',
  'PUSH_AGAIN_AFTER_PAYMENT',
  'PUSH_AGAIN',
  'COMPLETE_MAPPING_AND_RETRY',
  'CHECK_STATION_MAPPING',
  'RETRY_AFTER_PAYMENT',
  'RETRY_TASK',
  'RESUME_TASK',
] as const;
export type RemedyCode = (typeof REMEDY_CODES)[number];

export interface Remedy {
  readonly code: RemedyCode;
  readonly actor: Actor;
}

const BY_REASON: Readonly<Record<string, Remedy>> = {
  INVALID_FIELD: { code: 'CORRECT_AND_PUSH_AGAIN', actor: 'PARTNER' },
  DUPLICATE_IN_PUSH: { code: 'CORRECT_AND_PUSH_AGAIN', actor: 'PARTNER' },
  UNKNOWN_STATION: { code: 'CHECK_STATION_MAPPING', actor: 'OPERATOR' },
  PAYMENT_LOCKED: { code: 'PUSH_AGAIN_AFTER_PAYMENT', actor: 'PARTNER' },
  PAYMENT_CHECK_UNAVAILABLE: { code: 'PUSH_AGAIN', actor: 'PARTNER' },
  NO_PLATFORM_STATION: { code: 'COMPLETE_MAPPING_AND_RETRY', actor: 'OPERATOR' },
};

/**
 * @param reason why the row was refused, or the last error code of its task
 * @param isStopped the row waits for a stopped task
 */
export function remedyOf(place: PlaceName, reason: string | null, isStopped = false): Remedy {
  if (isStopped) return { code: 'RESUME_TASK', actor: 'OPERATOR' };
  const { kind } = PLACE_MEANINGS[place];
  if (kind === 'under way') return { code: 'WAIT', actor: 'NOBODY' };
  // The bill is done, or has ended early without an error, for example because a later push has replaced it.
  if (kind !== 'exception') return { code: 'NONE', actor: 'NOBODY' };
  if (place === 'CANCELLED') return { code: 'PUSH_AGAIN', actor: 'PARTNER' };
  // This bill was accepted before its month was locked. We have its data, so the partner need not push it again.
  if (place === 'STATION_FAILED' && reason === 'PAYMENT_LOCKED')
    return { code: 'RETRY_AFTER_PAYMENT', actor: 'OPERATOR' };
  return BY_REASON[reason ?? ''] ?? { code: 'RETRY_TASK', actor: 'OPERATOR' };
}
