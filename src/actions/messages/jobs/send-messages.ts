/**
 * Sends messages to people through webhooks (MSG-1). Each webhook is served separately and nothing waits for it, so a
 * receiver that does not answer delays no other receiver and no other job.
 *
 * 1. In a transaction: take the webhook's turn (a lease on sending to it), and put the waiting messages into a batch.
 * 2. Outside of any transaction: send the batch as one message.
 * 3. In a transaction: store the result, if this process still has the turn.
 *
 * If a process dies after step 2, the message may have arrived. It is sent again, with a note that it may be a
 * repetition.
 * If the receiver refuses a message several times while others wait, it is set aside and sent again later.
 */
import { exponentialBackOff } from '../../../domain/tasks/back-off.ts';
import type { Engine } from '../../../engine/engine.ts';
import type { BackgroundJob } from '../../../engine/scheduler/scheduler.ts';
import { Failure } from '../../../errors/errors.ts';
import {
  type Batch,
  finishBatch,
  hasOtherMessages,
  hasWaitingMessages,
  postponeBatch,
  setBatchAside,
  takeTurn,
} from '../../../store/messages/messages.ts';
import type { Wording } from '../compose.ts';
import { deliver, SEND_LEASE_MS, type SendResult } from '../deliver.ts';
import { FORMATS, type Webhook } from '../formats.ts';
import type { News } from '../news.ts';

const RUN_EVERY_MS = 2_000;
/** A refused batch is set aside after this many attempts. If it was set aside before, one attempt is enough. */
const REFUSALS_MAX = 3;
/** How long a batch is set aside. Doubled each time, up to an hour. */
const SET_ASIDE_MS = 10 * 60_000;
const SET_ASIDE_MAX_MS = 60 * 60_000;

export interface MessageOptions {
  readonly webhooks: readonly Webhook[];
  readonly wording: Wording;
  /** Minimum time between two messages to a webhook. Events in the meantime are combined in one message. */
  readonly intervalMs: number;
  readonly everyMs?: number;
}

export function sendMessages(options: MessageOptions): BackgroundJob {
  const sending = new Map<string, Promise<void>>();
  /** The last delivered batch of each webhook. If its result could not be stored, it is not sent again. */
  const delivered = new Map<string, string>();
  const serve = async (engine: Engine, webhook: Webhook): Promise<void> => {
    try {
      await sendNext(engine, webhook, options, delivered);
    } catch (error) {
      engine.observer.warn(`scheduler: messages to ${webhook.name}`, error);
    } finally {
      sending.delete(webhook.name);
    }
  };
  return {
    name: 'send-messages',
    everyMs: options.everyMs ?? RUN_EVERY_MS,
    runOnce: async (engine) => {
      if (engine.stopping.aborted) return;
      for (const webhook of options.webhooks)
        if (!sending.has(webhook.name)) sending.set(webhook.name, serve(engine, webhook));
    },
    settled: async () => {
      await Promise.all(sending.values());
    },
  };
}

async function sendNext(
  engine: Engine,
  webhook: Webhook,
  { wording, intervalMs }: MessageOptions,
  delivered: Map<string, string>,
): Promise<void> {
  const { store, observer } = engine;
  if (!(await hasWaitingMessages(store, webhook.name))) return;
  const batch = await store.transaction('take messages', (tx) => takeTurn(tx, webhook.name, SEND_LEASE_MS));
  if (batch === null) return;
  if (delivered.get(webhook.name) !== batch.batchNo) {
    const delivery = { id: `rooftally-${batch.id}`, news: batch.news as News[], repeated: batch.inDoubt };
    const result = await deliver(webhook, delivery, wording);
    observer.messageSent(webhook.name, result.outcome);
    if (result.outcome !== 'delivered') return postpone(engine, webhook, batch, result, intervalMs);
    delivered.set(webhook.name, batch.batchNo);
  }
  await store.transaction('finish messages', (tx) => finishBatch(tx, batch, intervalMs));
}

/**
 * Plans the next attempt, in one of two ways:
 * - Usually the whole webhook pauses, and then the same batch is sent again.
 * - A batch that is refused repeatedly is set aside for `againMs`, so that the messages behind it can be sent.
 *   `batch.refusals` counts how often this has happened.
 *
 * The outcome `limited` means that the receiver's rate limit was reached. After `unclear`, the message may have
 * arrived, which `inDoubt` records.
 */
async function postpone(
  { store, observer }: Engine,
  webhook: Webhook,
  batch: Batch,
  { outcome, answer, hasResponded }: SendResult,
  intervalMs: number,
): Promise<void> {
  observer.warn(`messages to ${webhook.name}`, new Failure('WEBHOOK_REFUSED', answer));
  const isRefusedRepeatedly =
    outcome === 'refused' && hasResponded && (batch.refusals > 0 || batch.attempt >= REFUSALS_MAX);
  if (isRefusedRepeatedly && (await hasOtherMessages(store, batch))) {
    const againMs = Math.min(SET_ASIDE_MAX_MS, SET_ASIDE_MS * 2 ** Math.min(10, batch.refusals));
    const wait = { inDoubt: batch.inDoubt, answer, pauseMs: intervalMs, againMs };
    return store.transaction('postpone messages', (tx) => setBatchAside(tx, batch, wait));
  }
  const pauseMinMs = outcome === 'limited' ? FORMATS[webhook.kind].rateLimitPauseMs : intervalMs;
  await postponeBatch(store, batch, {
    inDoubt: batch.inDoubt || outcome === 'unclear',
    answer,
    pauseMs: Math.max(pauseMinMs, exponentialBackOff(batch.attempt, Math.random())),
  });
}
