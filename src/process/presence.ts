/** Decides whether this process holds a named lock, by which others notice its death at once (ENG-24). */
import type { Logger } from 'pino';
import type { KeptConnections } from '../store/kept-connections.ts';
import type { Store } from '../store/store.ts';
import type { Presence } from '../store/tasks/presence.ts';
import { PresenceLock } from '../store/tasks/presence-lock.ts';
import type { Cleanup } from './cleanups.ts';
import type { StartOptions } from './options.ts';

/** The lock takes one connection of the pool for good. A smaller pool needs all its connections for the work. */
const POOL_MIN = 4;
const BY_LEASES = 'crashes are noticed by leases only';

/** @returns null if only leases decide */
export async function holdPresence(
  { config, roles }: Pick<StartOptions, 'config' | 'roles'>,
  { store, connections }: { readonly store: Store; readonly connections: KeptConnections },
  log: Logger,
  cleanups: Cleanup[],
): Promise<Presence | null> {
  if (roles.every((role) => role === 'api')) return null;
  if (!config.presenceLock || config.databasePoolMax < POOL_MIN) {
    const reason = config.presenceLock
      ? `ROOFTALLY_DATABASE_POOL is below ${POOL_MIN}`
      : 'ROOFTALLY_PRESENCE_LOCK is off';
    log.info({ reason }, BY_LEASES);
    return null;
  }
  const lock = new PresenceLock(connections, {
    onRegained: (doubtMs) => log.info({ judgesAgainInS: doubtMs / 1000 }, 'presence lock regained'),
  });
  cleanups.push({ what: 'presence lock', step: () => lock.stop() });
  const fault = await lock.start(store);
  if (fault !== null) {
    log.warn({ err: fault, reason: 'named locks do not work on this database' }, BY_LEASES);
    return null;
  }
  const silenceFault = await lock.findSilenceFault(store);
  if (silenceFault !== null) log.warn({ err: silenceFault }, 'frozen processes are noticed by leases only');
  return lock;
}
