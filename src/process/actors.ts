/** The actor of each stage. */
import type { Redis } from 'ioredis';
import { accountActor, fullRefreshActor } from '../../actors/account-shard.ts';
import { bulkActionActor } from '../../actors/bulk-action.ts';
import { diffActor } from '../../actors/diff.ts';
import { importActor } from '../../actors/import.ts';
import { lockReleaseActor } from '../../actors/lock-release.ts';
import { paymentSubmitActor } from '../../actors/payment-submit.ts';
import { sessionCleanupActor } from '../../actors/session-cleanup.ts';
import { snapshotActor } from '../../actors/snapshot.ts';
import { stationActor } from '../../actors/station.ts';
import type { Config } from '../../config/config.ts';
import type { HandlerRegistry, StageHandler } from '../engine/stage-handler.ts';
import type { Store } from '../store/store.ts';

export function buildActors(config: Config, store: Store, redis: Redis): HandlerRegistry {
  const leases = { redis, prefix: config.redisPrefix, leaseMs: config.leases.stationLeaseMs };
  const actors: readonly StageHandler[] = [
    stationActor({ store, leases }),
    diffActor({ store }),
    accountActor({ timeLimitMs: config.accounts.timeLimitMs }),
    fullRefreshActor({ timeLimitMs: config.accounts.timeLimitMs }),
    snapshotActor(store),
    paymentSubmitActor(),
    lockReleaseActor(),
    sessionCleanupActor(),
    // A bulk retry calls the handlers of other stages. It gets a function, because the map is built below.
    bulkActionActor({ handlers: () => handlers }),
    importActor('mapping-import'),
    importActor('import'),
  ];
  const handlers: HandlerRegistry = new Map(actors.map((actor) => [actor.stage, actor]));
  return handlers;
}
