/** The events from which an engineer can tell afterwards what the cluster did (RUN-57). Each becomes one log line. */
import type { Logger } from 'pino';
import type { StageName } from '../../domain/tasks/stage.ts';

interface OfLane {
  readonly stage: StageName;
  readonly partnerOrgId: string;
}

/** `formerWorker` is the name under which that process logs its own lines. */
export type ClusterEvent =
  | { readonly event: 'worker found dead'; readonly formerWorker: string; readonly slots: number }
  /** `formerWorker` is null if the process held no slot. */
  | {
      readonly event: 'silent process disconnected';
      readonly formerWorker: string | null;
      readonly sessions: number;
    }
  | ({ readonly event: 'tasks rescued'; readonly tasks: number; readonly formerWorker: string } & OfLane)
  | ({ readonly event: 'worker fenced'; readonly slotNo: number } & OfLane)
  | ({ readonly event: 'task failed permanently'; readonly taskCode: string; readonly code: string } & OfLane)
  | ({ readonly event: 'batch met a lock'; readonly tasks: number } & OfLane)
  | ({ readonly event: 'task waits for a lock'; readonly taskCode: string } & OfLane)
  | ({
      readonly event: 'task done after waiting for a lock';
      readonly taskCode: string;
      readonly waitedS: number;
    } & OfLane)
  | {
      readonly event: 'database server changed';
      readonly formerServer: string;
      readonly server: string;
      readonly lastHeartbeat: string;
    }
  | { readonly event: 'data may be missing'; readonly lastHeartbeat: string }
  | { readonly event: 'payments put on hold'; readonly cause: string; readonly missingSince: string | null }
  /** `formerWorker` is null if the previous leader has stepped down, or if there was none. */
  | { readonly event: 'scheduler elected'; readonly formerWorker: string | null };

/** Lines with a `taskCode` can come by the thousand, so the log counts their repeats (RUN-2). */
export function logEvent(log: Logger, { event, ...fields }: ClusterEvent): void {
  // A machine that is switched off at night has a data gap at each start.
  const isRoutine =
    event === 'data may be missing' ||
    (event === 'scheduler elected' && 'formerWorker' in fields && fields.formerWorker === null);
  log[isRoutine ? 'info' : 'warn'](fields, event);
}
