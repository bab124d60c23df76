/** A list of tasks as a table. */
import { NO_PARTNER } from '../../domain/ids.ts';
import type { PartnerCodes } from '../client/read-partners.ts';
import { say } from './say.ts';
import { table } from './table.ts';

export interface TaskItem {
  readonly taskCode: string;
  readonly stage: string;
  readonly partnerOrgId: string;
  readonly status: string;
  readonly activation: string;
  readonly retryCount: number;
  readonly errorCode: string | null;
  /** A task that has succeeded may have its summary here. */
  readonly errorMessage: string | null;
}

const MESSAGE_LENGTH_MAX = 100;

/** The stored English texts have no singular. */
const SINGULARS = [
  [/(?<=: )1 locks(?= released in )/, '1 lock'],
  [/(?<= released in )1 batches\b/, '1 batch'],
  [/^1 locks (of version \d+) are /, '1 lock $1 is '],
  [/(?<= has )1 ACTIVE locks;/, '1 ACTIVE lock;'],
] as const;

export function tasksText(tasks: readonly TaskItem[], codes: PartnerCodes): string[] {
  const head = say({
    en: 'task,stage,partner,status,retries,message',
    zh: '任务,处理阶段,合作方,状态,重试次数,说明',
  });
  const rows = tasks.map(
    ({ taskCode, stage, partnerOrgId, status, activation, retryCount, errorMessage }) => [
      taskCode,
      stage,
      partnerOrgId === NO_PARTNER ? '-' : (codes.get(partnerOrgId) ?? partnerOrgId),
      activation === 'STOPPED' && status !== 'CANCELLED' ? 'STOPPED' : status,
      String(retryCount),
      shortened(withSingulars(errorMessage ?? '')),
    ],
  );
  return table(head.split(','), rows);
}

export function withSingulars(message: string): string {
  return SINGULARS.reduce((text, [plural, singular]) => text.replace(plural, singular), message);
}

function shortened(message: string): string {
  const characters = [...message];
  return characters.length > MESSAGE_LENGTH_MAX
    ? `${characters.slice(0, MESSAGE_LENGTH_MAX).join('')}…`
    : message;
}
