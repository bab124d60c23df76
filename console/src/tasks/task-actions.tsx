/**
 * The buttons that an operator has for a task in its current state: retry, stop, resume or cancel.
 *
 * A stop is temporary and does not change the task's `status`; it is stored as its `activation`. The server says
 * whether a cancelled task can be resumed (`canResume`), and why a task cannot be cancelled (`cannotCancel`, else
 * null).
 */

import { Flex } from 'antd';
import { explainTaskText } from '../../../src/domain/tasks/explain-task-text.ts';
import { isSnapshotCreationCode } from '../../../src/domain/tasks/task-codes.ts';
import { cancelTask, type ListedTask, resumeTask, runTasks, stopTask } from '../api/client.ts';
import { optionalReason } from '../api/optional-reason.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { useTexts } from '../texts/language.ts';

export function TaskActions({ task }: { task: ListedTask }) {
  const { actions, taskActions: words } = useTexts();
  const { status, activation, taskCode, stage } = task;
  if (status === 'SUCCESS' || (status === 'CANCELLED' && !task.canResume)) return null;
  const path = { code: taskCode };
  const common = { role: 'operator', button: { size: 'small' } } as const;
  const isCancelled = status === 'CANCELLED';
  const isTaskStopped = activation === 'STOPPED';
  // Cancelling the task that creates a month's snapshots does not block any station.
  const isForSnapshots = stage === 'bill-snapshot' && !isSnapshotCreationCode(taskCode);
  const runsByItself = status !== 'FAILED' || task.retryCount < task.maxRetryCount;
  const retry = async (reason: string) => {
    const body = { stage: stage as never, taskCode, ...optionalReason(reason) };
    const { data } = await runTasks({ body });
    const skipped = data?.items.find(({ outcome }) => outcome === 'SKIPPED');
    if (skipped !== undefined) throw new Error(words.skipped + explainTaskText(skipped.reason ?? ''));
    const cancelled = data?.items.find(({ outcome }) => outcome === 'CANCELLED');
    if (cancelled !== undefined) throw new Error(words.needless + explainTaskText(cancelled.reason ?? ''));
  };
  return (
    <Flex gap={6} wrap>
      {status === 'FAILED' && !isTaskStopped ? (
        <ActionButton
          {...common}
          label={words.retry}
          title={words.retryTitle}
          about={words.retryAbout}
          reason="optional"
          successText={words.retried}
          run={retry}
        />
      ) : null}
      {isTaskStopped || isCancelled ? (
        <ActionButton
          {...common}
          label={words.resume}
          successText={actions.done(words.resume)}
          title={words.resumeTitle}
          about={isCancelled ? words.resumeCancelledAbout : words.resumeAbout}
          reason="none"
          run={() => resumeTask({ path, body: {} })}
        />
      ) : null}
      {runsByItself && !isTaskStopped && !isCancelled ? (
        <ActionButton
          {...common}
          label={words.stop}
          successText={actions.done(words.stop)}
          title={words.stopTitle}
          about={words.stopAbout}
          reason="none"
          run={() => stopTask({ path, body: {} })}
        />
      ) : null}
      {status === 'RUNNING' || isCancelled || task.cannotCancel !== null ? null : (
        <ActionButton
          {...common}
          danger
          label={words.cancel}
          successText={actions.done(words.cancel)}
          title={words.cancelTitle}
          about={isForSnapshots ? words.cancelSnapshotsAbout : words.cancelAbout}
          reason="required"
          run={(reason) => cancelTask({ path, body: { reason } })}
        />
      )}
    </Flex>
  );
}
