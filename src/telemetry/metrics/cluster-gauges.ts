/** Defines the Prometheus gauges of the whole installation, and the figures from which each takes its values. */
import type { Registry } from 'prom-client';
import type { ReceivedPart } from '../../domain/overview/today.ts';
import type { ClusterFigures } from './cluster-figures.ts';
import { type GaugeText, gaugeAtScrape, type Sample } from './gauges.ts';

/** Numbers of tasks, and durations in seconds (`…S`). The help texts of the gauges below describe each. */
export interface StageFigures {
  readonly stage: string;
  readonly taskType: string;
  readonly waiting: number;
  readonly running: number;
  readonly failed: number;
  readonly retrying: number;
  readonly stopped: number;
  readonly stoppedS: number;
  readonly slotsWithWork: number;
  readonly oldestS: number;
  readonly pausedOldestS: number;
  /** How long the stage has been paused; 0 if it is not. */
  readonly pausedS: number;
  readonly outageTasks: number;
  readonly outageS: number;
}

export interface InspectionFigures {
  readonly rule: string;
  readonly findings: number;
  /** The rule could not be checked. */
  readonly broken: boolean;
}

/** The bills of a month at one processing step, such as PAID, and their rent in yuan. */
export interface MonthPart {
  readonly code: ReceivedPart | 'FAILED' | 'MISSING';
  readonly bills: number;
  readonly rent: number;
}

export interface MonthFigures {
  readonly month: string;
  /** The amounts that partners have sent. The parts add up to the whole amount. */
  readonly received: readonly MonthPart[];
  /** Bills that were refused or failed (FAILED), or that are expected and were not sent (MISSING). */
  readonly stuck: readonly MonthPart[];
}

/** Each part is read separately, so that an error in one does not prevent the export of the others. */
export interface FigureParts {
  readonly stages: readonly StageFigures[];
  readonly pausedPartners: number;
  readonly unmatchedResults: number;
  readonly paymentsOnHold: 0 | 1;
  readonly refusedForGap: 0 | 1;
  /** Null before the first attempt. `successS` is Unix time, or 0. */
  readonly backup: { readonly successS: number; readonly failed: number } | null;
  readonly largestBacklogs: readonly { readonly partner: string; readonly tasks: number }[];
  readonly oldestPushes: readonly { readonly partner: string; readonly ageS: number }[];
  readonly inspection: {
    /** Unix time; null before the first inspection has ended. */
    readonly endedS: number | null;
    readonly rules: readonly InspectionFigures[];
  };
  /** Null if the database user may not read it. */
  readonly historyLength: number | null;
  readonly keptPushes: readonly { readonly reason: string; readonly pushes: number }[];
  /** Waiting messages for each webhook. */
  readonly messages: readonly {
    readonly webhook: string;
    readonly waiting: number;
    readonly oldestS: number;
  }[];
  /** Waiting deliveries for each callback, by its id. */
  readonly deliveries: readonly {
    readonly callback: string;
    readonly waiting: number;
    readonly oldestS: number;
  }[];
  readonly redisMemory: { readonly usedBytes: number; readonly maxBytes: number };
  readonly month: MonthFigures;
}

interface ClusterGauge extends GaugeText {
  /** One `[value, labels]` for each series; undefined if the figure is not known, so that nothing is exported. */
  readonly samplesOf: (figures: Partial<FigureParts>) => readonly Sample[] | undefined;
}

const byStage = (
  name: string,
  help: string,
  figure: Exclude<keyof StageFigures, 'stage' | 'taskType'>,
): ClusterGauge => ({
  name,
  help,
  labelNames: ['stage'],
  samplesOf: ({ stages }) => stages?.map((one) => [one[figure], { stage: one.stage }]),
});

const ofMonth = (
  name: string,
  help: string,
  kind: 'received' | 'stuck',
  figure: 'bills' | 'rent',
): ClusterGauge => {
  const label = kind === 'received' ? 'part' : 'reason';
  return {
    name,
    help,
    labelNames: ['month', label],
    samplesOf: ({ month }) =>
      month?.[kind].map((one) => [one[figure], { month: month.month, [label]: one.code }]),
  };
};

export const CLUSTER_GAUGES: readonly ClusterGauge[] = [
  {
    name: 'rooftally_tasks',
    help: 'Tasks that have not ended, by type and status. WAITING includes stations that wait for a comparison task, FAILED have no automatic retry left, and STOPPED wait for a person to resume them',
    labelNames: ['stage', 'type', 'status'],
    samplesOf: ({ stages }) =>
      stages?.flatMap(({ stage, taskType: type, waiting, running, failed, stopped }): Sample[] => [
        [waiting, { stage, type, status: 'WAITING' }],
        [running, { stage, type, status: 'RUNNING' }],
        [failed, { stage, type, status: 'FAILED' }],
        [stopped, { stage, type, status: 'STOPPED' }],
      ]),
  },
  byStage('rooftally_retrying_tasks', 'Waiting tasks whose last attempt has failed', 'retrying'),
  byStage(
    'rooftally_task_oldest_stopped_seconds',
    'How long the oldest stopped task of a stage has been stopped; 0 without one',
    'stoppedS',
  ),
  byStage(
    'rooftally_slots_with_work',
    'Slots that run tasks, and free slots that due tasks could fill; work of paused stages and partners does not count',
    'slotsWithWork',
  ),
  byStage(
    'rooftally_task_oldest_waiting_seconds',
    'How long the oldest due work of a stage has been due; work of paused stages and partners does not count',
    'oldestS',
  ),
  byStage(
    'rooftally_paused_partner_oldest_waiting_seconds',
    'How long the oldest due work has been due whose partner is paused',
    'pausedOldestS',
  ),
  byStage('rooftally_stage_paused_seconds', 'How long the stage has been paused; 0 if it is not', 'pausedS'),
  byStage(
    'rooftally_outage_waiting_tasks',
    'Tasks that wait because the database refuses their work, or the temporary folder is full',
    'outageTasks',
  ),
  byStage(
    'rooftally_outage_waiting_seconds',
    'How long the first of the tasks has been waiting because the database refuses their work, or the temporary folder is full',
    'outageS',
  ),
  {
    name: 'rooftally_partners_paused',
    help: 'Partners whose work is paused',
    samplesOf: ({ pausedPartners }) => (pausedPartners === undefined ? undefined : [[pausedPartners]]),
  },
  {
    name: 'rooftally_partner_waiting_tasks',
    help: 'Tasks that wait, for the 20 partners that have most',
    labelNames: ['partner'],
    samplesOf: ({ largestBacklogs }) => largestBacklogs?.map(({ partner, tasks }) => [tasks, { partner }]),
  },
  {
    name: 'rooftally_partner_oldest_push_seconds',
    help: 'Time since the oldest unfinished push was accepted, for the 20 partners that have waited longest; missing for a partner without one',
    labelNames: ['partner'],
    samplesOf: ({ oldestPushes }) => oldestPushes?.map(({ partner, ageS }) => [ageS, { partner }]),
  },
  {
    name: 'rooftally_inspection_findings',
    help: 'What the latest inspection found, by rule; missing if the rule could not be checked',
    labelNames: ['rule'],
    samplesOf: ({ inspection }) =>
      inspection?.rules.filter(({ broken }) => !broken).map(({ rule, findings }) => [findings, { rule }]),
  },
  {
    name: 'rooftally_inspection_broken',
    help: '1 if the latest inspection could not check the rule',
    labelNames: ['rule'],
    samplesOf: ({ inspection }) => inspection?.rules.map(({ rule, broken }) => [broken ? 1 : 0, { rule }]),
  },
  {
    name: 'rooftally_inspection_end_timestamp_seconds',
    help: 'When the latest inspection ended',
    samplesOf: ({ inspection }) => (inspection?.endedS == null ? undefined : [[inspection.endedS]]),
  },
  {
    name: 'rooftally_unmatched_results',
    help: 'Payment results that did not fit the books and wait for a clerk',
    samplesOf: ({ unmatchedResults }) => (unmatchedResults === undefined ? undefined : [[unmatchedResults]]),
  },
  {
    name: 'rooftally_payments_held',
    help: '1 while all payments are held, after a restore or on request',
    samplesOf: ({ paymentsOnHold }) => (paymentsOnHold === undefined ? undefined : [[paymentsOnHold]]),
  },
  {
    name: 'rooftally_data_gap_refused',
    help: '1 from the refusal of a payment list or download until the question about missing data is answered',
    samplesOf: ({ refusedForGap }) => (refusedForGap === undefined ? undefined : [[refusedForGap]]),
  },
  {
    name: 'rooftally_backup_success_timestamp_seconds',
    help: 'Unix time of the last good backup by `start` or `backup`; 0 if all have failed, and missing before the first attempt',
    samplesOf: ({ backup }) => (backup == null ? undefined : [[backup.successS]]),
  },
  {
    name: 'rooftally_backup_failed',
    help: '1 if the last backup has failed; missing before the first attempt',
    samplesOf: ({ backup }) => (backup == null ? undefined : [[backup.failed]]),
  },
  {
    name: 'rooftally_innodb_history_length',
    help: 'Undo records that InnoDB has yet to purge; missing if the database user lacks the privilege PROCESS',
    samplesOf: ({ historyLength }) => (historyLength == null ? undefined : [[historyLength]]),
  },
  {
    name: 'rooftally_retention_kept_pushes',
    help: 'Pushes that the last removal of old rows kept although their idempotency key has expired, by reason',
    labelNames: ['reason'],
    samplesOf: ({ keptPushes }) => keptPushes?.map(({ reason, pushes }) => [pushes, { reason }]),
  },
  {
    name: 'rooftally_webhook_waiting_messages',
    help: 'Messages that wait to be sent to a webhook',
    labelNames: ['webhook'],
    samplesOf: ({ messages }) => messages?.map(({ webhook, waiting }) => [waiting, { webhook }]),
  },
  {
    name: 'rooftally_webhook_waiting_seconds',
    help: 'How long the oldest of these messages has been waiting',
    labelNames: ['webhook'],
    samplesOf: ({ messages }) => messages?.map(({ webhook, oldestS }) => [oldestS, { webhook }]),
  },
  {
    name: 'rooftally_callback_waiting_events',
    help: 'Events that wait to be sent to a callback',
    labelNames: ['callback'],
    samplesOf: ({ deliveries }) => deliveries?.map(({ callback, waiting }) => [waiting, { callback }]),
  },
  {
    name: 'rooftally_callback_waiting_seconds',
    help: 'How long the oldest of these events has been waiting',
    labelNames: ['callback'],
    samplesOf: ({ deliveries }) => deliveries?.map(({ callback, oldestS }) => [oldestS, { callback }]),
  },
  {
    name: 'rooftally_redis_memory_used_bytes',
    help: 'Memory that Redis uses',
    samplesOf: ({ redisMemory }) => (redisMemory === undefined ? undefined : [[redisMemory.usedBytes]]),
  },
  {
    name: 'rooftally_redis_memory_max_bytes',
    help: 'Memory that Redis may use: its maxmemory, or without one the memory of its machine',
    samplesOf: ({ redisMemory }) => (redisMemory === undefined ? undefined : [[redisMemory.maxBytes]]),
  },
  ofMonth(
    'rooftally_month_received_bills',
    'Bills that partners have sent for the latest past month with bills, by processing step',
    'received',
    'bills',
  ),
  ofMonth(
    'rooftally_month_received_rent_yuan',
    'Rent that partners have sent for the latest past month with bills, by processing step',
    'received',
    'rent',
  ),
  ofMonth(
    'rooftally_month_stuck_bills',
    'Bills of the latest past month with bills that were refused or failed, or that no partner has sent yet',
    'stuck',
    'bills',
  ),
  ofMonth(
    'rooftally_month_stuck_rent_yuan',
    'Rent of the latest past month with bills that was refused or failed, or that no partner has sent yet',
    'stuck',
    'rent',
  ),
];

export function registerClusterGauges(registry: Registry, figures: ClusterFigures<FigureParts>): void {
  for (const gauge of CLUSTER_GAUGES)
    gaugeAtScrape(registry, gauge, async () => gauge.samplesOf(await figures.read()) ?? []);
}
