/** Lists the leases for operators: they show which stations are being worked on at the moment (ENG-18). */
import { listExpiringKeys } from './expiring-keys.ts';
import { type LeaseOptions, leaseKey } from './lease.ts';

/** The longest list that is returned. A cluster has only a few leases for each running task. */
export const LEASES_LISTED_MAX = 5_000;

export interface LeaseView {
  /** The station: `platform:12` (platform station 12) or `partner:7:ST-1` (station ST-1 of partner 7). */
  readonly name: string;
  /** All leases that were requested together have the same token. */
  readonly token: string;
  readonly remainingMs: number;
}

/**
 * Returns the leases by name, without those that end while they are read.
 * @throws the error of ioredis if Redis cannot be reached
 */
export async function listLeases({
  redis,
  prefix,
}: Pick<LeaseOptions, 'redis' | 'prefix'>): Promise<LeaseView[]> {
  const keys = await listExpiringKeys(redis, leaseKey(prefix, ''), LEASES_LISTED_MAX);
  return keys.map(({ name, value, remainingMs }) => ({ name, token: value, remainingMs }));
}
