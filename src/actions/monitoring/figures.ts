/**
 * Reads the figures of the whole installation from the database, for Prometheus. Each exported function returns some
 * parts of `FigureParts`; `metrics/cluster-gauges.ts` describes them. Names that end in `S` are seconds.
 */
import { routeOf } from '../../../queues/route.ts';
import { amount } from '../../domain/money.ts';
import { type Bills, partsOf, RECEIVED_PARTS, sumOfBills } from '../../domain/overview/today.ts';
import type { StageName } from '../../domain/tasks/stage.ts';
import { type CountedWork, sumOfStage } from '../../domain/tasks/unfinished-work.ts';
import {
  backlogByStage,
  countSlotsWithWork,
  largestBacklogs,
  waitingWorkOf,
} from '../../domain/tasks/waiting-work.ts';
import { DAY_MS, watchChanges } from '../../engine/scheduler/watch-changes.ts';
import { readActivityMark } from '../../store/activity-marks.ts';
import { findBackupOutcome } from '../../store/backups/outcome.ts';
import type { Db } from '../../store/db.ts';
import { countWaitingDeliveries } from '../../store/events/deliveries.ts';
import { findHistoryLength } from '../../store/history-length.ts';
import { findLatestInspection, listInspectionResults } from '../../store/inspection/inspections.ts';
import { findStoredGap } from '../../store/installation/data-gaps.ts';
import { findPaymentHold } from '../../store/installation/payment-holds.ts';
import { isoInstant } from '../../store/instant.ts';
import { findDefaultMonth } from '../../store/ledger/default-month.ts';
import { listWaitingMessages } from '../../store/messages/messages.ts';
import {
  listBillGroups,
  readExpected,
  readLockedOrFailed,
  readUnfinishedBills,
} from '../../store/overview/today.ts';
import { sumOpenResults } from '../../store/payments/results/bank-results.ts';
import {
  countLaneSlots,
  listOldestOpenPushes,
  listOutageFigures,
  listPausedPartners,
  listPausedStages,
  readPartnerCodes,
} from '../../store/tasks/task-figures.ts';
import { countUnfinishedWork } from '../../store/tasks/unfinished-work.ts';
import type { FigureParts, MonthPart, StageFigures } from '../../telemetry/metrics/cluster-gauges.ts';

/** Limits the series of a metric with the label `partner`. */
const PARTNERS_MAX = 20;

export async function readWork(
  db: Db,
): Promise<Pick<FigureParts, 'stages' | 'pausedPartners' | 'largestBacklogs' | 'oldestPushes'>> {
  const pausedPartners = await listPausedPartners(db);
  const work = await countUnfinishedWork(db);
  return {
    stages: await readStages(db, work, new Set(pausedPartners)),
    pausedPartners: pausedPartners.length,
    largestBacklogs: await withPartnerCodes(db, largestBacklogs(waitingWorkOf(work), PARTNERS_MAX)),
    oldestPushes: await withPartnerCodes(db, await listOldestOpenPushes(db, PARTNERS_MAX)),
  };
}

async function readStages(
  db: Db,
  unfinished: readonly CountedWork[],
  pausedPartners: ReadonlySet<string>,
): Promise<StageFigures[]> {
  const pausedS = new Map((await listPausedStages(db)).map((one) => [one.stage, Number(one.pausedS)]));
  const outages = new Map((await listOutageFigures(db)).map((one) => [one.stage, one]));
  const work = waitingWorkOf(unfinished);
  const pauses = { stages: new Set<StageName>(pausedS.keys()), partners: pausedPartners };
  const lanes = await countLaneSlots(
    db,
    work.filter(({ dueTasks }) => dueTasks > 0),
  );
  return backlogByStage(work, pauses).map(({ stage, tasks, oldestS, pausedOldestS }) => {
    const { running, failed, retrying, stopped, stoppedS } = sumOfStage(unfinished, stage);
    return {
      stage,
      taskType: routeOf(stage).taskType,
      waiting: tasks,
      running,
      failed,
      retrying,
      stopped,
      stoppedS,
      slotsWithWork: countSlotsWithWork(routeOf(stage), work, lanes, pauses),
      oldestS,
      pausedOldestS,
      pausedS: pausedS.get(stage) ?? 0,
      outageTasks: Number(outages.get(stage)?.tasks ?? 0),
      outageS: Number(outages.get(stage)?.oldestS ?? 0),
    };
  });
}

/** Metrics name a partner by its code, or by its id if it has none. */
async function withPartnerCodes<Figure extends { readonly partnerOrgId: string }>(
  db: Db,
  figures: readonly Figure[],
): Promise<(Omit<Figure, 'partnerOrgId'> & { readonly partner: string })[]> {
  const codes = await readPartnerCodes(
    db,
    figures.map(({ partnerOrgId }) => partnerOrgId),
  );
  return figures.map(({ partnerOrgId, ...rest }) => ({
    partner: codes.get(partnerOrgId) ?? partnerOrgId,
    ...rest,
  }));
}

export async function readInspection(db: Db): Promise<Pick<FigureParts, 'inspection'>> {
  const run = await findLatestInspection(db);
  if (run === null) return { inspection: { endedS: null, rules: [] } };
  const results = await listInspectionResults(db, run.id);
  return {
    inspection: {
      endedS: Date.parse(isoInstant(run.endedTime!)) / 1_000,
      rules: results.map(({ code, findingCount, outcome }) => ({
        rule: code,
        findings: findingCount,
        broken: outcome === 'BROKEN',
      })),
    },
  };
}

/** `readInspection` and `readMonth` for regular use: they read again only after a change. */
export function restingReaders(db: Db) {
  const versionOf = watchChanges(DAY_MS);
  return {
    inspection: remembered(
      async () => (await findLatestInspection(db))?.endedTime,
      () => readInspection(db),
    ),
    month: remembered(
      async () => versionOf(await readActivityMark(db)),
      () => readMonth(db),
    ),
  };
}

function remembered<Value>(readVersion: () => Promise<unknown>, read: () => Promise<Value>) {
  let last: { readonly version: unknown; readonly value: Value } | null = null;
  return async () => {
    const version = await readVersion();
    if (last === null || last.version !== version) last = { version, value: await read() };
    return last.value;
  };
}

export async function readUnmatchedResults(
  db: Db,
): Promise<Pick<FigureParts, 'unmatchedResults' | 'paymentsOnHold' | 'refusedForGap'>> {
  return {
    unmatchedResults: (await sumOpenResults(db)).count,
    paymentsOnHold: (await findPaymentHold(db)) === null ? 0 : 1,
    refusedForGap: (await findStoredGap(db))?.isRefused ? 1 : 0,
  };
}

export async function readBackup(db: Db): Promise<Pick<FigureParts, 'backup'>> {
  const last = await findBackupOutcome(db);
  const successS = new Date(last?.successTime ?? 0).getTime() / 1_000;
  return { backup: last && { successS, failed: Number(last.failure !== null) } };
}

/** InnoDB's history length: the number of undo records that are not purged yet. */
export async function readHistory(db: Db): Promise<Pick<FigureParts, 'historyLength'>> {
  return { historyLength: await findHistoryLength(db) };
}

export async function readMessages(
  db: Db,
  webhooks: readonly string[],
): Promise<Pick<FigureParts, 'messages'>> {
  const waiting = webhooks.length === 0 ? [] : await listWaitingMessages(db);
  const waitingAt = (webhook: string) => waiting.find((one) => one.webhook === webhook);
  return {
    messages: webhooks.map((webhook) => ({
      webhook,
      waiting: Number(waitingAt(webhook)?.waiting ?? 0),
      oldestS: Number(waitingAt(webhook)?.oldestS ?? 0),
    })),
  };
}

export async function readDeliveries(db: Db): Promise<Pick<FigureParts, 'deliveries'>> {
  const rows = await countWaitingDeliveries(db);
  return {
    deliveries: rows.map(({ id, waiting, oldestS }) => ({
      callback: id,
      waiting: Number(waiting),
      oldestS: Number(oldestS),
    })),
  };
}

/**
 * Reads the latest past month with bills, as the console's first page shows it. Received bills are divided into parts
 * by their processing step, such as PAYABLE or PAID. A part without bills is reported as 0.
 */
export async function readMonth(db: Db): Promise<Pick<FigureParts, 'month'>> {
  const month = await findDefaultMonth(db);
  // Stations without a stored bill, by partner: `processing` if an accepted bill waits to be written, else `missing`.
  const { missing, processing } = await readExpected(db, month);
  const parts = partsOf(
    await listBillGroups(db, month, 'STATUS'),
    await readLockedOrFailed(db, month),
    sumOfBills([...processing.values()]),
  );
  const { failed } = await readUnfinishedBills(db, month);
  return {
    month: {
      month,
      received: RECEIVED_PARTS.map((code) =>
        toPart(code, parts.find((part) => part.code === code) ?? sumOfBills([])),
      ),
      stuck: [
        toPart('FAILED', sumOfBills([...failed.values()])),
        toPart('MISSING', sumOfBills([...missing.values()])),
      ],
    },
  };
}

/** Amounts become floating-point numbers here, because Prometheus knows no others. */
const toPart = (code: MonthPart['code'], { bills, amount: rent }: Bills): MonthPart => ({
  code,
  bills,
  rent: amount(rent).toNumber(),
});
