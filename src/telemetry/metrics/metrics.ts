/**
 * The metrics of one process, named `rooftally_*`: an observer that the engine reports to, and a registry for
 * Prometheus.
 */
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { Counter, collectDefaultMetrics, Gauge, Histogram, Registry } from 'prom-client';
import { COMPLETED_STATES } from '../../domain/pushes/funnel.ts';
import { STAGES } from '../../domain/tasks/stage.ts';
import { ClusterFigures, type Leadership } from './cluster-figures.ts';
import { type FigureParts, registerClusterGauges } from './cluster-gauges.ts';
import type { Observer } from './observer.ts';
import { retentionObserver } from './retention.ts';

const WAIT_BUCKETS_S = [0.005, 0.02, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60, 300, 1800];
const RUN_BUCKETS_S = [0.002, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 120, 300];
const NS_PER_S = 1e9;

export interface Metrics {
  readonly registry: Registry;
  readonly observer: Observer;
  /** Only exported by the process that leads the scheduler. */
  readonly figures: ClusterFigures<FigureParts>;
}

export interface MetricsOptions {
  readonly readLeadership: () => Promise<Leadership>;
  readonly onWarning: Observer['warn'];
  readonly onEvent?: Observer['tell'] | undefined;
}

/**
 * Memory, garbage collection and event loop of this process. Their timers cannot be stopped, so they are created only
 * once, even if Rooftally is started several times in a process, as in tests and the benchmark.
 */
let processMetrics: Registry | undefined;

export function createMetrics({ readLeadership, ...logging }: MetricsOptions): Metrics {
  processMetrics ??= createProcessMetrics();
  const registry = Registry.merge([processMetrics]);
  const figures = new ClusterFigures<FigureParts>(readLeadership);
  registerClusterGauges(registry, figures);
  return { registry, observer: createObserver(registry, figures, logging), figures };
}

function createProcessMetrics(): Registry {
  const registry = new Registry();
  collectDefaultMetrics({ register: registry });
  registerEventLoopLag(registry);
  return registry;
}

function registerEventLoopLag(registry: Registry): void {
  const delay = monitorEventLoopDelay({ resolution: 10 });
  delay.enable();
  new Gauge({
    name: 'rooftally_event_loop_lag_seconds',
    help: '99th percentile of the event loop delay since the last scrape',
    registers: [registry],
    collect() {
      // The mean is NaN if nothing was measured since the last scrape.
      this.set(Number.isNaN(delay.mean) ? 0 : delay.percentile(99) / NS_PER_S);
      delay.reset();
    },
  });
}

function createObserver(
  registry: Registry,
  figures: ClusterFigures<FigureParts>,
  { onWarning, onEvent = () => {} }: Pick<MetricsOptions, 'onWarning' | 'onEvent'>,
): Observer {
  const counter = <Label extends string>(name: string, help: string, labelNames: readonly Label[]) =>
    new Counter({ name: `rooftally_${name}`, help, labelNames: [...labelNames], registers: [registry] });
  const histogram = (name: string, help: string, buckets: number[]) =>
    new Histogram({ name: `rooftally_${name}`, help, labelNames: ['stage'], buckets, registers: [registry] });

  const claimed = counter('task_claims_total', 'Tasks claimed', ['stage']);
  const claimsLost = counter('slot_claims_lost_total', 'Wakes that found their slot taken', ['stage']);
  const ends = counter('task_ends_total', 'Task runs, by result', ['stage', 'end']);
  const fenced = counter('fenced_writes_total', 'Transactions refused because the slot was lost', ['stage']);
  const rescued = counter('task_rescues_total', 'Tasks given back because their slot was lost', ['stage']);
  const halved = counter('batches_halved_total', 'Batches split to find a failing task', ['stage']);
  const conflicts = counter(
    'transaction_conflicts_total',
    'Transactions run again after a deadlock or lock wait',
    [],
  );
  const wakes = counter('wakes_total', 'Wakes after a commit', ['stage', 'outcome']);
  const found = counter('scan_finds_total', 'Slots woken by the scan for due work', []);
  const dead = counter('scan_dead_slots_total', 'Slots with an expired lease, found by the scan', []);
  const completions = counter(
    'push_completions_total',
    'Pushes found complete, again or for the first time',
    ['state'],
  );
  const messages = counter(
    'webhook_sends_total',
    'Attempts to send a message to a webhook, by how they ended',
    ['webhook', 'outcome'],
  );
  const callbacks = counter(
    'callback_sends_total',
    'Attempts to send an event to a callback, by the state in which they left its delivery',
    ['callback', 'state'],
  );
  const scans = new Histogram({
    name: 'rooftally_scan_seconds',
    help: 'Time of a scan for due work',
    buckets: RUN_BUCKETS_S,
    registers: [registry],
  });
  const waits = histogram(
    'task_wait_seconds',
    'Time that a due task waited until it was claimed',
    WAIT_BUCKETS_S,
  );
  const runs = histogram('task_run_seconds', 'Time of the transaction in which tasks ended', RUN_BUCKETS_S);
  // Prometheus does not see the first event as an increase if the series begins with it. So these series begin at 0.
  for (const state of COMPLETED_STATES) completions.inc({ state }, 0);
  for (const stage of STAGES) {
    for (const end of ['succeeded', 'failed', 'failed-for-good']) ends.inc({ stage, end }, 0);
    fenced.inc({ stage }, 0);
    rescued.inc({ stage }, 0);
    waits.zero({ stage });
    runs.zero({ stage });
  }

  return {
    claimed(stage, tasks, waitedMs) {
      claimed.inc({ stage }, tasks);
      for (const ms of waitedMs) waits.observe({ stage }, Math.max(0, ms) / 1000);
    },
    claimLost: (stage) => claimsLost.inc({ stage }),
    ended(stage, end, tasks, runMs) {
      ends.inc({ stage, end }, tasks);
      runs.observe({ stage }, runMs / 1000);
    },
    fenced: (stage) => fenced.inc({ stage }),
    rescued: (stage, tasks) => rescued.inc({ stage }, tasks),
    batchHalved: (stage) => halved.inc({ stage }),
    conflict: () => conflicts.inc(),
    woken: (stage, outcome) => wakes.inc({ stage, outcome }),
    scanned(woken, deadSlots, tookMs) {
      found.inc(woken);
      dead.inc(deadSlots);
      scans.observe(tookMs / 1000);
    },
    completed: (state) => completions.inc({ state }),
    messageSent: (webhook, outcome) => messages.inc({ webhook, outcome }),
    callbackSent: (callback, state) => callbacks.inc({ callback, state }),
    ...retentionObserver(registry, figures),
    tell: onEvent,
    warn: onWarning,
  };
}
