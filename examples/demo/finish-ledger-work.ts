/** Runs the tasks that follow from the example's own bills, because no worker may have started yet. */
import { setTimeout as pause } from 'node:timers/promises';
import { accountActor } from '../../actors/account-shard.ts';
import { diffActor } from '../../actors/diff.ts';
import { snapshotActor } from '../../actors/snapshot.ts';
import type { Engine } from '../../src/engine/engine.ts';
import { takeTurn } from '../../src/engine/take-turn.ts';
import { TurnGate } from '../../src/engine/turn-gate.ts';
import { Failure } from '../../src/errors/errors.ts';
import type { Store } from '../../src/store/store.ts';
import { countUnfinishedWork } from '../../src/store/tasks/unfinished-work.ts';
import { monotonicMs } from '../../src/telemetry/clock.ts';
import { silentObserver } from '../../src/telemetry/metrics/observer.ts';

const DEADLINE_MS = 180_000;
const TURN_MS = 10_000;
/** Between two looks while the tasks are with a running worker. */
const POLL_MS = 20;

/** @throws Failure if the work does not end, for example because a stage is paused */
export async function finishLedgerWork(store: Store, partnerOrgIds: readonly string[]): Promise<void> {
  const engine = ledgerEngine(store);
  const endMs = monotonicMs() + DEADLINE_MS;
  while (monotonicMs() < endMs) {
    const work = await countUnfinishedWork(store, {
      stages: [...engine.handlers.keys()],
      kinds: ['waiting', 'running'],
    });
    const waiting = work.filter((one) => one.kind === 'waiting' && partnerOrgIds.includes(one.partnerOrgId));
    if (waiting.length === 0 && !work.some(({ kind, count }) => kind === 'running' && count > 0)) return;
    for (const { stage, partnerOrgId } of waiting)
      await takeTurn(
        engine,
        engine.handlers.get(stage)!,
        { stage, partnerOrgId, slotNo: 1 },
        { contended: false },
      );
    await pause(POLL_MS);
  }
  throw new Failure('EXAMPLE_NOT_LOADED', {
    en: 'The example’s own bills were not processed in time. Resume paused stages and partners, and load it again.',
    zh: '示例的我方账单未能按时处理完毕。请恢复已暂停的处理阶段和合作方，然后重新载入。',
  });
}

function ledgerEngine(store: Store): Engine {
  const handlers = [diffActor({ store }), accountActor({ timeLimitMs: TURN_MS }), snapshotActor(store)];
  return {
    store,
    wake: {
      wakeStage: () => {},
      wakeSlot: async () => {},
      wakeSlotAtFence: async () => {},
      listRunning: async () => [],
    },
    handlers: new Map(handlers.map((handler) => [handler.stage, handler])),
    observer: silentObserver,
    limits: { slotLeaseMs: 30_000, sliceMs: TURN_MS, sliceContendedMs: TURN_MS, combineStages: true },
    worker: `example-${process.pid}`,
    presence: null,
    turns: new TurnGate(),
    stopping: new AbortController().signal,
  };
}
