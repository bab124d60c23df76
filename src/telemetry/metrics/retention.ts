/** Metrics about the removal of old rows (RET-1), exported by the process that runs it. */
import { Counter, Histogram, type Registry } from 'prom-client';
import type { ClusterFigures } from './cluster-figures.ts';
import type { FigureParts } from './cluster-gauges.ts';
import type { Observer } from './observer.ts';

const TRANSACTION_BUCKETS_S = [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5];

export function retentionObserver(
  registry: Registry,
  figures: ClusterFigures<FigureParts>,
): Pick<Observer, 'removed' | 'removalSkipped' | 'retentionRan'> {
  const registers = [registry];
  const rows = new Counter({
    name: 'rooftally_retention_removed_rows_total',
    help: 'Old rows that were removed, by table',
    labelNames: ['table'],
    registers,
  });
  const transactions = new Histogram({
    name: 'rooftally_retention_piece_seconds',
    help: 'Time of one transaction of the removal',
    buckets: TRANSACTION_BUCKETS_S,
    registers,
  });
  const runs = new Counter({
    name: 'rooftally_retention_runs_total',
    help: 'Runs of the removal, by how they ended',
    labelNames: ['end'],
    registers,
  });
  const skipped = new Counter({
    name: 'rooftally_removals_held_back_total',
    help: 'Times that nothing old was removed because the clocks of database and process differ by five minutes or more',
    labelNames: ['removal'],
    registers,
  });
  return {
    removed(removed, tookMs) {
      for (const [table, count] of Object.entries(removed)) rows.inc({ table }, count);
      transactions.observe(tookMs / 1000);
    },
    removalSkipped: (job) => skipped.inc({ removal: job }),
    retentionRan(end, kept) {
      runs.inc({ end });
      // Expired pushes that are still needed. They are a gauge of the whole installation, not a counter.
      figures.update({ keptPushes: [...kept].map(([reason, pushes]) => ({ reason, pushes })) });
    },
  };
}
