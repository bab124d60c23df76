/**
 * Polls the reports of pushes until a condition is met, and shows their progress in the meantime: as a chart on a
 * terminal, otherwise as lines for a log.
 */
import { setTimeout as pause } from 'node:timers/promises';
import { pollPauseMs } from '../../domain/polling.ts';
import { Failure } from '../../errors/errors.ts';
import { drawFunnel, type FunnelColumn, progressLine } from '../output/funnel.ts';
import type { LiveLines } from '../output/live-lines.ts';
import type { ApiClient } from './api-client.ts';
import { type PushReport, rowsInProgress } from './push-report.ts';

export interface WatchedPush {
  readonly label: string;
  readonly client: ApiClient;
  readonly pushId: string;
}

interface WatchedColumn extends FunnelColumn {
  readonly report: PushReport;
}

export interface Watch {
  readonly pushes: readonly WatchedPush[];
  readonly until: (reports: readonly PushReport[]) => boolean;
  /** Completes the error message "Waited 600 s for …". */
  readonly what: string;
  /** The longest time to wait. */
  readonly deadlineMs: number;
  /** Where the progress is shown. */
  readonly lines: LiveLines;
  /** The lines to show instead of the chart or the lines for a log. */
  readonly draw?: (columns: readonly WatchedColumn[]) => string[];
}

const LONGEST_PAUSE_MS = 250;

/** @throws Failure `TIMED_OUT`, which names what is still in progress */
export async function watchPushes(watch: Watch): Promise<PushReport[]> {
  const endMs = Date.now() + watch.deadlineMs;
  for (let round = 0; ; round++) {
    const reports = await Promise.all(watch.pushes.map(readReport));
    watch.lines.show(draw(watch, reports));
    if (watch.until(reports)) {
      // Leaves the last chart on the screen, so that later output appears below it.
      watch.lines.keep();
      return reports;
    }
    if (Date.now() > endMs) throw timedOut(watch, reports);
    await pause(pollPauseMs(round, LONGEST_PAUSE_MS));
  }
}

export function readReport(push: WatchedPush): Promise<PushReport> {
  return push.client.get<PushReport>(`/api/v1/pushes/${push.pushId}`);
}

export function areAllComplete(reports: readonly PushReport[]): boolean {
  return reports.every((report) => report.state !== 'IN_PROGRESS');
}

function draw(watch: Watch, reports: readonly PushReport[]): string[] {
  const columns: WatchedColumn[] = watch.pushes.map(({ label }, index) => ({
    label,
    report: reports[index]!,
  }));
  if (watch.draw !== undefined) return watch.draw(columns);
  return watch.lines.isLive ? drawFunnel(columns, watch.lines.width) : columns.map(progressLine);
}

function timedOut(watch: Watch, reports: readonly PushReport[]): Failure {
  const unfinished = watch.pushes.flatMap(({ label }, index) => {
    const places = reports[index]!.places.filter(({ place, rows }) => place.endsWith('_PENDING') && rows > 0);
    const rowsByPlace = places.map(({ place, rows }) => `${place} ${rows}`).join(', ');
    return rowsInProgress(reports[index]!) > 0
      ? [`${label} (${reports[index]!.pushNo}): ${rowsByPlace}`]
      : [];
  });
  const listed = unfinished.join('; ');
  const progress =
    unfinished.length > 0
      ? { en: `still in progress: ${listed}`, zh: `仍在处理：${listed}` }
      : { en: 'nothing is in progress', zh: '没有处理中的账单' };
  const waitedS = Math.round(watch.deadlineMs / 1000);
  return new Failure('TIMED_OUT', {
    en: `Waited ${waitedS} s for ${watch.what}; ${progress.en}`,
    zh: `已等待${watch.what} ${waitedS} 秒；${progress.zh}`,
  });
}
