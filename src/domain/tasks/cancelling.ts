/**
 * Which tasks a person may cancel (ENG-14). Most tasks can be cancelled, because a new push, refresh, file or selection
 * creates new ones. Other tasks are created only once, and the work that depends on them would wait forever.
 */

import type { Text } from '../text.ts';
import type { StageName } from './stage.ts';
import { TaskStatus } from './task-status.ts';

interface TaskToCancel {
  readonly stage: StageName;
  readonly businessKey: string;
  readonly status: number;
}

/** The business key of a submit task ends with its phase. These two phases run after the order was published. */
const PHASE_AFTER_PUBLISHING = /:(LOCK_ACTIVATE|AUDIT_PLAN)$/;

const STOP_INSTEAD: Text = {
  en: 'Run it again, or stop it for now.',
  zh: '请重新运行，或暂时停止任务。',
};

/** @returns why the task must not be cancelled; null if no other work depends on it */
export function obstacleToCancel({ stage, businessKey }: TaskToCancel): Text | null {
  if (stage === 'lock-release')
    return withRemedy('Its bills would stay locked.', '撤销后，相关账单会一直被占用。');
  if (stage === 'session-cleanup')
    return withRemedy('Its payment order could not be revised again.', '撤销后，付款单无法再次修改。');
  if (stage === 'payment-submit' && PHASE_AFTER_PUBLISHING.test(businessKey))
    return withRemedy(
      'Its payment order is published and could be neither approved nor ' +
        'voided. To pay nothing, void the order afterwards.',
      '付款单已发布，撤销后既不能审核也不能作废。如不付款，请在任务完成后作废付款单。',
    );
  return null;
}

function withRemedy(en: string, zh: string): Text {
  return {
    en: `This task cannot be cancelled. ${en} ${STOP_INSTEAD.en}`,
    zh: `该任务不能撤销。${zh}${STOP_INSTEAD.zh}`,
  };
}

/**
 * Whether a task that a person cancelled can be started again. This is allowed for:
 * - A snapshot task. A station has only one, and while it is cancelled, its bills cannot be selected for payment.
 * - A task that must not be cancelled today, but was cancelled with an older version of the software. Lock releases are
 *   excepted.
 */
export function isReopenable(task: TaskToCancel & { readonly errorCode: string | null }): boolean {
  const isCancelledByPerson = task.status === TaskStatus.CANCELLED && task.errorCode === 'CANCELLED';
  if (!isCancelledByPerson) return false;
  return task.stage === 'bill-snapshot' || (task.stage !== 'lock-release' && obstacleToCancel(task) !== null);
}
