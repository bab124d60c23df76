/** The options with which a process is started. */
import type { DestinationStream } from 'pino';
import type { Config } from '../../config/config.ts';
import type { Services } from '../api/route.ts';
import type { BackupReporter } from '../domain/backups/backup-status.ts';
import type { StageName } from '../domain/tasks/stage.ts';
import type { Engine } from '../engine/engine.ts';
import type { SchedulerJob } from '../engine/scheduler/scheduler.ts';
import type { FolderIdentity } from '../store/installation/payment-holds.ts';
import type { DiskReader } from '../telemetry/disk.ts';

export type Role = 'api' | 'worker' | 'scheduler';

export interface StartOptions extends Pick<Services, 'readDemoOffers' | 'findGeneratedKey'> {
  readonly config: Config;
  readonly roles: readonly Role[];
  /** The stages that the role `worker` runs. Default: all. */
  readonly stages?: readonly StageName[];
  /** Gets the scheduler's jobs, and returns those that it runs. The benchmark runs the others itself. */
  readonly chooseJobs?: (jobs: readonly SchedulerJob[], engine: Engine) => readonly SchedulerJob[];
  /** Where the log is written. Default: standard output. */
  readonly logTo?: DestinationStream;
  /** Of the data folder that has the database. */
  readonly folderIdentity?: FolderIdentity;
  /** Only `rooftally start` makes backups. */
  readonly backups?: BackupReporter | undefined;
  /** Measures the disk of the embedded database (RUN-51). */
  readonly readDisk?: DiskReader | undefined;
  /** True for `rooftally start`, which commands on its machine look for. */
  readonly isStandalone?: boolean;
}
