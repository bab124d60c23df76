/** The compared engines, in the order of the table. */
import { bullMq } from './bullmq.ts';
import type { Contender } from './contender.ts';
import { graphileWorker } from './graphile-worker.ts';
import { pgBoss, transactionalPgBoss } from './pg-boss.ts';
import { rooftally } from './rooftally.ts';
import { sidequest } from './sidequest.ts';

export const CONTENDERS: readonly Contender[] = [
  rooftally,
  bullMq,
  sidequest,
  graphileWorker,
  pgBoss,
  transactionalPgBoss,
];
