/** Watches pushes until a condition is met, and shows their funnel in the meantime. */
import { setTimeout as pause } from 'node:timers/promises';
import { Failure } from '../errors.ts';
import type { ApiClient } from './api-client.ts';
import { drawFunnel, type FunnelColumn, progressLine } from './funnel.ts';
import type { LiveLines } from './live-lines.ts';
import { type PushReport, rowsInProgress } from './push-report.ts';

export interface WatchedPush {
  readonly label: string;
  readonly client: ApiClient;
  readonly pushId: string;
}

export interface Watch {
  readonly pushes: readonly WatchedPush[];
  readonly until: (reports: readonly PushReport[]) => boolean;
  /** Describes the condition, for the error message if it is not met in time. */
  readonly what: string;
  readonly deadlineMs: number;
  readonly lines: LiveLines;
}

const POLL_INTERVAL_MS = 250;

/** @throws Failure `TIMED_OUT`, which names what is still in progress */
export async function watchPushes(watch: Watch): Promise<PushReport[]> {
  const endMs = Date.now() + watch.deadlineMs;
  for (;;) {
    const reports = await Promise.all(watch.pushes.map(readReport));
    watch.lines.show(draw(watch, reports));
    if (watch.until(reports)) {
      watch.lines.keep();
      return reports;
    }
    if (Date.now() > endMs) throw timedOut(watch, reports);
    await pause(POLL_INTERVAL_MS);
  }
}

export function readReport(push: WatchedPush): Promise<PushReport> {
  return push.client.get<PushReport>(`/api/v1/pushes/${push.pushId}`);
}

export function nothingUnderWay(reports: readonly PushReport[]): boolean {
  return reports.every((report) => report.state !== 'IN_PROGRESS');
}

function draw(watch: Watch, reports: readonly PushReport[]): string[] {
  const columns: FunnelColumn[] = watch.pushes.map(({ label }, index) => ({
    label,
    report: reports[index]!,
  }));
  return watch.lines.isLive ? drawFunnel(columns, watch.lines.width) : columns.map(progressLine);
}

function timedOut(watch: Watch, reports: readonly PushReport[]): Failure {
  const unfinished = watch.pushes.flatMap(({ label, pushId }, index) => {
    const places = reports[index]!.places.filter(({ place, rows }) => place.endsWith('_PENDING') && rows > 0);
    const at = places.map(({ place, rows }) => `${place} ${rows}`).join(', ');
    return rowsInProgress(reports[index]!) > 0 ? [`${label} (${pushId}): ${at}`] : [];
  });
  const listed = unfinished.join('; ');
  const progress =
    unfinished.length > 0
      ? { en: `still in progress: ${listed}`, zh: `仍在处理：${listed}` }
      : { en: 'nothing is in progress', zh: '没有处理中的账单' };
  const waited = Math.round(watch.deadlineMs / 1000);
  return new Failure('TIMED_OUT', {
    en: `Waited ${waited} s for ${watch.what}; ${progress.en}`,
    zh: `已等待${watch.what} ${waited} 秒；${progress.zh}`,
  });
}
