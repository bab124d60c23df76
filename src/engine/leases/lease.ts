/**
 * Leases in Redis tell other workers early that a station is busy, so that they do not wait in the database (ENG-18).
 * They do not decide who may write: that is the guard row, which also stores the lease's fence. See
 * docs/development/decisions/leases-and-locks.md.
 *
 * The holder stops trusting a lease a little before Redis ends it: it counts the lease time on its own clock from just
 * before the request, and subtracts a margin (ENG-19).
 * A lease is renewed while the work runs. Its owner releases it after the transaction has ended.
 */
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { Redis } from 'ioredis';
import { LEASE_MAX_MS } from '../../domain/clocks.ts';
import { monotonicMs } from '../../telemetry/clock.ts';

/** A lease is not trusted any more this long before Redis ends it. For short leases the margin is a quarter. */
const TRUST_MARGIN_MS = 1_000;
const TRUST_MARGIN_SHARE = 1 / 4;
const RENEWALS_PER_LEASE = 3;

/** Loads a Lua script. The end of its name says how many keys it takes for n leases. */
const script = (name: string) => readFileSync(new URL(`./lua/${name}.lua`, import.meta.url), 'utf8');
const ACQUIRE = script('acquire-leases-2n');
const RENEW = script('renew-leases-n');
const RELEASE = script('release-leases-n');

/** One requested lease. */
export interface LeaseRequest {
  /** The name of the station's guard row, such as `platform:12`. */
  readonly name: string;
  /** The fence that the guard row already has. The lease gets a higher one. */
  readonly floor: string;
}

export interface LeaseOptions {
  readonly redis: Redis;
  readonly prefix: string;
  readonly leaseMs: number;
}

/** The leases that one holder has requested together. */
export class HeldLeases {
  readonly #options: LeaseOptions;
  /** A random value that Redis stores in each lease, so that only this holder can renew or release it. */
  readonly #token: string;
  readonly #fences: ReadonlyMap<string, string>;
  readonly #timer: NodeJS.Timeout;
  #trustedUntilMs: number;

  constructor(options: LeaseOptions, token: string, fences: ReadonlyMap<string, string>, askedAtMs: number) {
    this.#options = options;
    this.#token = token;
    this.#fences = fences;
    this.#trustedUntilMs = askedAtMs + trustMs(options.leaseMs);
    this.#timer = setInterval(() => void this.#renew(), options.leaseMs / RENEWALS_PER_LEASE);
    this.#timer.unref();
  }

  /** The fence of a lease; undefined if another holder has the lease. */
  fenceOf(name: string): string | undefined {
    return this.#fences.get(name);
  }

  /** Whether a new transaction may still begin under these leases. */
  areTrusted(): boolean {
    return monotonicMs() < this.#trustedUntilMs;
  }

  /**
   * Releases the leases. Call it after the transaction has ended, with commit or rollback. If Redis cannot be reached,
   * the leases end by themselves.
   */
  async release(): Promise<void> {
    clearInterval(this.#timer);
    const keys = [...this.#fences.keys()].map((name) => leaseKey(this.#options.prefix, name));
    if (keys.length === 0) return;
    await this.#options.redis.eval(RELEASE, keys.length, ...keys, this.#token).catch(() => 0);
  }

  async #renew(): Promise<void> {
    const askedAtMs = monotonicMs();
    const keys = [...this.#fences.keys()].map((name) => leaseKey(this.#options.prefix, name));
    if (keys.length === 0) return;
    const renewedCount = await this.#options.redis
      .eval(RENEW, keys.length, ...keys, this.#token, String(this.#options.leaseMs))
      .catch(() => null);
    // Without an answer nothing changes: the trust ends by itself before the leases do.
    if (renewedCount === null) return;
    // A lost lease does not come back, so no new transaction may begin under these leases.
    this.#trustedUntilMs =
      renewedCount === keys.length ? askedAtMs + trustMs(this.#options.leaseMs) : Number.NEGATIVE_INFINITY;
  }
}

function trustMs(leaseMs: number): number {
  return leaseMs - Math.min(TRUST_MARGIN_MS, leaseMs * TRUST_MARGIN_SHARE);
}

/**
 * Requests all leases at once, in sorted order, and does not wait for busy ones.
 * @param owner the name by which `voidLeasesOf` can free them
 * @throws the error of ioredis if Redis cannot be reached
 */
export async function acquireLeases(
  options: LeaseOptions,
  requests: readonly LeaseRequest[],
  owner?: string,
): Promise<HeldLeases> {
  const sorted = [...requests].sort((left, right) => (left.name < right.name ? -1 : 1));
  const token = owner === undefined ? randomUUID() : `${owner}@${randomUUID()}`;
  const askedAtMs = monotonicMs();
  if (sorted.length === 0) return new HeldLeases(options, token, new Map(), askedAtMs);
  const keys = sorted.flatMap(({ name }) => [
    leaseKey(options.prefix, name),
    counterKey(options.prefix, name),
  ]);
  const fences = (await options.redis.eval(
    ACQUIRE,
    keys.length,
    ...keys,
    token,
    String(options.leaseMs),
    // A lease with more time left than this counts as expired: the clock of Redis was set back.
    String(LEASE_MAX_MS),
    deadOwnerKey(options.prefix, ''),
    ...sorted.map((request) => request.floor),
  )) as string[];
  // The script returns '' for a lease that another holder has.
  const held = sorted.flatMap(({ name }, index) => {
    const fence = fences[index];
    return fence === undefined || fence === '' ? [] : [[name, fence] as const];
  });
  return new HeldLeases(options, token, new Map(held), askedAtMs);
}

/** Lets others take the leases of a dead owner. Finding them would mean reading all keys, so the owner is marked. */
export async function voidLeasesOf({ redis, prefix }: LeaseOptions, owner: string): Promise<void> {
  await redis.set(deadOwnerKey(prefix, owner), '', 'PX', LEASE_MAX_MS);
}

function deadOwnerKey(prefix: string, owner: string): string {
  return `${prefix}:dead-owner:${owner}`;
}

function leaseKey(prefix: string, name: string): string {
  return `${prefix}:lease:${name}`;
}

/** The key of the counter from which the fences of a lease are taken. */
function counterKey(prefix: string, name: string): string {
  return `${prefix}:lease-fence:${name}`;
}
