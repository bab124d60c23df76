/**
 * Writes our bills from the rent plans when a month begins, and those that have waited for an order (PLN-3, PLN-5). Each
 * plan stores the month at which it is due, so the job catches up after an outage.
 *
 * Protected by: the guards of the platform stations. Bills and marks are written in one transaction.
 */
import { inSteps } from '../../../domain/in-steps.ts';
import { earlierMonth, laterMonth } from '../../../domain/month.ts';
import { inBackground } from '../../../engine/scheduler/in-background.ts';
import type { BackgroundJob } from '../../../engine/scheduler/scheduler.ts';
import { readCurrentMonth } from '../../../store/clock.ts';
import { listLocksOf } from '../../../store/payments/locks/bill-locks.ts';
import {
  listDuePlans,
  listWaitingPlans,
  lockPlans,
  saveMarks,
} from '../../../store/rent-plans/rent-plans.ts';
import type { Store } from '../../../store/store.ts';
import { guardFromMonth, lockGuards } from '../../../store/tasks/guards.ts';
import { BILLS_AT_ONCE, followPlans } from '../planned-bills.ts';

const RUN_EVERY_MS = 5_000;

export function writePlannedBills(): BackgroundJob {
  return inBackground('write-planned-bills', RUN_EVERY_MS, async ({ store, stopping, observer }) =>
    followDuePlans(store, await readCurrentMonth(store), {
      stopping,
      warn: (what, error) => observer.warn(what, error),
    }),
  );
}

interface Run {
  readonly stopping?: AbortSignal;
  /** Without it, the first failure is thrown. */
  readonly warn?: (what: string, error: unknown) => void;
}

interface Due {
  readonly platformStationId: string;
  readonly fromMonth: string;
}

/** A station that fails stops only itself. The next run tries it again. */
export async function followDuePlans(
  store: Store,
  month: string,
  { stopping, warn }: Run = {},
): Promise<void> {
  const failed: string[] = [];
  const attempt = (due: readonly Due[]): Promise<void> =>
    follow(store, due, month).catch(async (error: unknown) => {
      if (warn === undefined || stopping?.aborted) throw error;
      if (due.length > 1) for (const half of inSteps(due, Math.ceil(due.length / 2))) await attempt(half);
      else {
        failed.push(due[0]!.platformStationId);
        warn(`rent plan of station ${failed.at(-1)}`, error);
      }
    });
  while (!stopping?.aborted && failed.length < BILLS_AT_ONCE) {
    const due = await listDuePlans(store, month, failed, BILLS_AT_ONCE);
    if (due.length === 0) break;
    await attempt(due);
  }
  const waiting = (await listWaitingPlans(store)).flatMap(({ platformStationId, months }) =>
    months.split(',').map((one) => ({ platformStationId, month: one })),
  );
  for (const step of inSteps(waiting, BILLS_AT_ONCE)) {
    const free = (await listLocksOf(store, step)).filter(({ locked }) => !locked);
    if (free.length > 0 && !stopping?.aborted)
      await attempt(
        free.map(({ platformStationId, month: fromMonth }) => ({ platformStationId, fromMonth })),
      );
  }
}

function follow(store: Store, due: readonly Due[], currentMonth: string): Promise<void> {
  return store.transaction('write planned bills', async (tx) => {
    await lockGuards(
      tx,
      due.map(({ platformStationId, fromMonth }) => guardFromMonth(platformStationId, fromMonth)),
    );
    const stored = await lockPlans(
      tx,
      due.map((one) => one.platformStationId),
    );
    const plans = [...stored.values()].map(
      ({ dueMonth, waitingMonths, lacksPartner, changedBy, reason, changeTime, ...plan }) => ({
        ...plan,
        fromMonth: [
          currentMonth,
          lacksPartner ? plan.billFromMonth : laterMonth(dueMonth ?? currentMonth, plan.billFromMonth),
          waitingMonths?.slice(0, 7) ?? currentMonth,
        ].reduce(earlierMonth),
        enteredBy: { actor: changedBy, note: reason, createTime: changeTime },
      }),
    );
    const writer = { tx, actor: 'scheduler', reason: null };
    const followed = await followPlans(tx, plans, { currentMonth, isChange: false }, writer);
    await saveMarks(tx, new Map([...followed].map(([stationId, { marks }]) => [stationId, marks])));
  });
}
