import type { Logger } from 'pino';
import type { Config } from '../../config/config.ts';
import { reconcileRegularly } from '../actions/bank/reconcile.ts';
import { announceCompletion } from '../actions/events/announce.ts';
import { forgetEvents } from '../actions/events/jobs/forget-events.ts';
import { publishEvents } from '../actions/events/jobs/publish-events.ts';
import { sendCallbacks } from '../actions/events/jobs/send-callbacks.ts';
import { bindEarlierQuestions } from '../actions/imports/jobs/bind-earlier-questions.ts';
import { rules } from '../actions/inspection/all.ts';
import { inspect } from '../actions/inspection/inspect.ts';
import { inspectRegularly } from '../actions/inspection/jobs/inspect.ts';
import { askPreRentChecks } from '../actions/ledger/jobs/ask-pre-rent-checks.ts';
import { convertAcceptedAmounts } from '../actions/ledger/jobs/convert-accepted-amounts.ts';
import { moveCutOffs } from '../actions/ledger/jobs/move-cut-offs.ts';
import { announceFindings, announcePush, insertNews } from '../actions/messages/announce.ts';
import { forgetMessages } from '../actions/messages/jobs/forget-messages.ts';
import { reportFailedBackup } from '../actions/messages/jobs/report-failed-backup.ts';
import { sendMessages } from '../actions/messages/jobs/send-messages.ts';
import { warnOfDisk } from '../actions/messages/jobs/warn-of-disk.ts';
import { countMonths } from '../actions/overview/jobs/count-months.ts';
import { renewStaleAccounts } from '../actions/owed/jobs/renew-accounts.ts';
import { forgetNonces } from '../actions/partners/jobs/forget-nonces.ts';
import { endFailedSubmits } from '../actions/payments/jobs/end-failed-submits.ts';
import { findInvalidSessions } from '../actions/payments/jobs/find-invalid-sessions.ts';
import { noticeRestore } from '../actions/payments/jobs/notice-restore.ts';
import { numberCompletions } from '../actions/pushes/jobs/number-completions.ts';
import { writePlannedBills } from '../actions/rent-plans/jobs/write-planned-bills.ts';
import { removeOldRows } from '../actions/retention/jobs/remove-old-rows.ts';
import { closeStatementMonths } from '../actions/statements/jobs/close-statement-months.ts';
import { forgetWrongPasswords } from '../actions/users/jobs/forget-wrong-passwords.ts';
import { forgetStopRequests } from '../engine/scheduler/forget-stop-requests.ts';
import { keepSlots } from '../engine/scheduler/keep-slots.ts';
import { mendDueTimes } from '../engine/scheduler/mend-due-times.ts';
import { scanDueWork } from '../engine/scheduler/scan-due-work.ts';
import { type SchedulerJob, startScheduler } from '../engine/scheduler/scheduler.ts';
import { listenForWakes } from '../engine/scheduler/wake-leader.ts';
import type { Cleanup } from './cleanups.ts';
import type { StartOptions } from './options.ts';
import type { Parts } from './parts.ts';

export function startSchedulerRole(
  { config, chooseJobs }: Required<Pick<StartOptions, 'config' | 'chooseJobs'>>,
  parts: Parts,
  log: Logger,
  cleanups: Cleanup[],
): void {
  const jobs = chooseJobs(buildJobs(config, parts, log), parts.engine);
  // Clean-ups run in reverse: the scheduler stops first, then `settled` waits for the work that a job has left running.
  for (const job of jobs) cleanups.push({ what: job.name, step: async () => job.settled?.() });
  const scheduler = startScheduler(parts.engine, { leaseMs: config.scheduler.leaderLeaseMs, jobs });
  cleanups.push({ what: 'scheduler', step: () => scheduler.stop() });
  const stopListening = listenForWakes(parts.redis, config.redisPrefix, {
    onWake: scheduler.wake,
    onError: (error) => parts.engine.observer.warn('redis of the scheduler', error),
  });
  cleanups.push({ what: 'redis of the scheduler', step: async () => stopListening() });
}

/** The scheduler's jobs, in the order in which they run. */
export function buildJobs(
  config: Config,
  { engine, store, monitoring, readDisk }: Parts,
  log: Logger,
): SchedulerJob[] {
  const { scanIntervalMs, inspectIntervalMs } = config.scheduler;
  const { webhooks } = config.messages;
  const hasWebhooks = webhooks.length > 0;
  const inspection = inspectRegularly(inspectIntervalMs, (signal) =>
    inspect(store, rules, {
      trigger: 'SCHEDULE',
      scope: 'CHANGES',
      signal,
      ...(hasWebhooks ? { announce: (tx, results) => announceFindings(tx, webhooks, results) } : {}),
    }),
  );
  const completions = numberCompletions({
    everyMs: scanIntervalMs,
    onCompleted: (completion) => {
      const { pushId, number, state, rows, exceptions } = completion;
      engine.observer.completed(state);
      // The log has no amounts: in a push with one bill they would show what its household gets.
      log.info({ pushId, number, state, rows, exceptions: exceptions.rows }, 'push complete');
    },
    announce: async (tx, push) => {
      await announceCompletion(tx, push);
      if (hasWebhooks) await announcePush(tx, webhooks, push);
    },
  });
  const messages = sendMessages({ ...config.messages, wording: config.messages });
  const retention = removeOldRows({ ...config.retention, leaseMs: RETENTION_LEASE_MS });
  return [
    bindEarlierQuestions(),
    convertAcceptedAmounts(),
    endFailedSubmits(),
    keepSlots(),
    noticeRestore(
      hasWebhooks ? (tx, missingSince) => insertNews(tx, webhooks, { kind: 'DATA_GAP', missingSince }) : null,
    ),
    moveCutOffs(),
    writePlannedBills(),
    scanDueWork(scanIntervalMs),
    mendDueTimes(),
    completions,
    publishEvents(scanIntervalMs),
    sendCallbacks(scanIntervalMs, {
      secretKeys: config.signing.secretKeys,
      networks: config.callbackNetworks,
    }),
    forgetStopRequests(scanIntervalMs),
    findInvalidSessions(),
    forgetNonces(),
    forgetWrongPasswords(),
    askPreRentChecks(),
    closeStatementMonths(),
    countMonths(),
    renewStaleAccounts(),
    reconcileRegularly(),
    inspection,
    ...(config.retention.enabled ? [retention, forgetEvents()] : []),
    reportFailedBackup(webhooks, (reason) => log.error({ reason }, 'backup failed')),
    ...(hasWebhooks && readDisk !== undefined ? [warnOfDisk(readDisk, webhooks)] : []),
    ...(hasWebhooks ? [messages, forgetMessages()] : []),
    ...monitoring.jobs,
  ];
}

/** Much longer than one step of the removal takes. If the process dies, another one continues after this time. */
const RETENTION_LEASE_MS = 30_000;
