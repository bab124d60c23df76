/** The inbox's sources about imports, mappings, tasks, the inspection and callbacks. */

import { KINDS } from '../../../actions/imports/kinds.ts';
import { answerOf } from '../../../domain/imports/doubt.ts';
import type { ImportKindName } from '../../../domain/imports/import.ts';
import { ASKING_CODES, needsAssignment, WRITING_OUTCOMES } from '../../../domain/imports/import.ts';
import { isBrokenOff } from '../../../domain/imports/import-state.ts';
import { IMPORT_KIND_WORDS } from '../../../domain/imports/import-words.ts';
import { LEDGER_KINDS } from '../../../domain/imports/open-questions.ts';
import { link } from '../../../domain/overview/today.ts';
import { type CountedWork, LASTING_STOP_S } from '../../../domain/tasks/unfinished-work.ts';
import { sameText } from '../../../domain/text.ts';
import { listCallbacks } from '../../../store/events/callbacks.ts';
import { listHandedOver, type ShownImport } from '../../../store/imports/import-lists.ts';
import { countWaitingByImport } from '../../../store/imports/waiting-differences.ts';
import { listLatestResults } from '../../../store/inspection/inspections.ts';
import { instantOrNull, isoInstant } from '../../../store/instant.ts';
import { countIncompleteMappings } from '../../../store/overview/waiting.ts';
import { countUnfinishedWork } from '../../../store/tasks/unfinished-work.ts';
import { counted, type InboxSource, NEWEST, subjectOf } from './source.ts';

/** A file that nobody has confirmed or declined may have been only a trial or a mistake. */
const IMPORT_WAITS_MS = 7 * 24 * 3_600_000;

function importsThat(isWaiting: (one: ShownImport) => boolean): InboxSource['read'] {
  return ({ imports, nowMs }) => {
    // A later upload for the same purpose replaces a file that was only checked.
    const uploads = Map.groupBy(imports, (one) => `${one.kind} ${one.partnerOrgId} ${one.paymentOrderId}`);
    return [...uploads.values()]
      .flatMap((same) => same.filter((one, at) => (at === 0 || one.startTime !== null) && isWaiting(one)))
      .flatMap(({ id, kind, fileName, createTime }) => {
        const since = isoInstant(createTime);
        if (nowMs - Date.parse(since) > IMPORT_WAITS_MS) return [];
        const actor = KINDS[kind].role === 'clerk' ? 'CLERK' : 'OPERATOR';
        const subject = subjectOf(IMPORT_KIND_WORDS[kind], fileName);
        return { count: 1, since, actor, subject, to: `/imports/${id}` } as const;
      });
  };
}

function unansweredImports(isMeant: (kind: ImportKindName) => boolean): InboxSource['read'] {
  return async ({ store }) =>
    (await countWaitingByImport(store))
      .filter(({ kind }) => isMeant(kind))
      .map(({ id, kind, fileName, createTime, count }) => ({
        count: Number(count),
        since: isoInstant(createTime),
        subject: subjectOf(fileName ?? IMPORT_KIND_WORDS[kind as ImportKindName]),
        to: `/imports/${id}`,
      }));
}

const isUndecided = ({ state, choices }: ShownImport): boolean =>
  state === 'CHECKED' && choices?.declinedBy === undefined;

const hasWork = ({ groups }: ShownImport): boolean =>
  groups.some(({ outcome, isKept }) => isKept || WRITING_OUTCOMES.includes(outcome));

/** A preview may have nothing to confirm only because a question is open. Differences have their own line (IMP-33). */
function hasOpenQuestion({ layout, choices, groups }: ShownImport): boolean {
  const { answers } = choices?.statements ?? {};
  const open = (layout?.questions ?? []).filter((one) => !one.differences && answerOf(one, answers) === null);
  return open.length > 0 && groups.some(({ outcome }) => outcome === 'REFUSED');
}

/** A file that a cashier has handed over, or that stops roofs, is listed by another source. */
const hasOwnLine = ({ choices, stoppedCount }: ShownImport): boolean =>
  choices?.isHandedOver === true || Number(stoppedCount) > 0;

const lacksStatement = ({ groups }: ShownImport): boolean =>
  groups.some(({ code }) => ASKING_CODES.includes(code));

/** A cashier sees the values of unread columns masked, so a clerk assigns them (USR-21). */
const lacksColumn = ({ state, choices, refusal, groups, layout, fileBytes }: ShownImport): boolean =>
  (state === 'CHECKED' || state === 'REFUSED') &&
  choices?.declinedBy === undefined &&
  fileBytes !== null &&
  needsAssignment([refusal?.code, ...groups.map(({ code }) => code)], layout?.columns ?? []);

function sumOfWork(work: readonly CountedWork[]) {
  const [since = null] = work.map((one) => one.since).toSorted();
  return { count: work.reduce((sum, one) => sum + one.count, 0), since };
}

export const OPERATION_SOURCES: readonly InboxSource[] = [
  {
    code: 'IMPORT_UNCONFIRMED',
    actor: 'CLERK',
    words: () => ({ en: 'Import to confirm', zh: '导入待确认' }),
    read: importsThat(
      (one) => isUndecided(one) && (hasWork(one) || hasOpenQuestion(one)) && !hasOwnLine(one),
    ),
  },
  {
    code: 'IMPORT_UNANSWERED',
    actor: 'CLERK',
    words: counted('station', 'in an uploaded household ledger to review', '个电站的台账变动待确认'),
    read: unansweredImports((kind) => LEDGER_KINDS.includes(kind)),
  },
  {
    code: 'IMPORT_ROWS_UNANSWERED',
    actor: 'CLERK',
    words: counted('row', 'of an imported file waiting for an answer', '行导入数据待回答问题'),
    read: unansweredImports((kind) => !LEDGER_KINDS.includes(kind)),
  },
  {
    code: 'RESULTS_HANDED_OVER',
    actor: 'CLERK',
    words: counted('result file', 'from a cashier to confirm', '个出纳上传的银行结果待财务确认'),
    async read({ store }) {
      const waiting = (await listHandedOver(store)).filter(
        (one) =>
          lacksColumn(one) ||
          (isUndecided(one) && (hasWork(one) || hasOpenQuestion(one) || lacksStatement(one))),
      );
      const since = instantOrNull(waiting.at(-1)?.createTime ?? null);
      return { count: waiting.length, since, to: '/imports/new?handedOver=true' };
    },
  },
  {
    code: 'IMPORT_UNFINISHED',
    actor: 'CLERK',
    words: () => ({ en: 'Unfinished import', zh: '导入未完成' }),
    read: importsThat((one) => one.startTime !== null && isBrokenOff(one)),
  },
  {
    code: 'MAPPINGS_INCOMPLETE',
    actor: 'OPERATOR',
    words: counted('station', 'not yet mapped to one of our stations', '个电站的站号对照缺少我方电站'),
    read: async ({ store }) => ({
      ...(await countIncompleteMappings(store)),
      to: '/households?incomplete=true',
    }),
  },
  {
    code: 'TASKS_FAILED',
    actor: 'OPERATOR',
    words: counted('task', 'that failed', '个任务失败'),
    read: async ({ store }) => ({
      ...sumOfWork(await countUnfinishedWork(store, { kinds: ['failed'] })),
      to: link('tasks', { status: 'FAILED' }),
    }),
  },
  {
    code: 'TASKS_STOPPED',
    actor: 'OPERATOR',
    words: counted('stopped task', 'to resume or cancel', '个已停止的任务待恢复或撤销'),
    async read({ store }) {
      const stopped = await countUnfinishedWork(store, { kinds: ['stopped'] });
      if (stopped.every(({ oldestS }) => oldestS <= LASTING_STOP_S)) return [];
      return { ...sumOfWork(stopped), to: link('tasks', { stopped: 'true' }) };
    },
  },
  {
    code: 'INSPECTION_FINDINGS',
    actor: 'OPERATOR',
    words: counted('finding', 'from the consistency check', '项巡检发现'),
    async read({ store }) {
      const found = (await listLatestResults(store)).filter(({ findingCount }) => findingCount > 0);
      return {
        count: found.reduce((sum, { findingCount }) => sum + findingCount, 0),
        within: found.every(({ code }) => code === 'OVERPAID') ? ['BILLS_OVERPAID'] : [],
        to: link('findings', {}),
      };
    },
  },
  {
    code: 'CALLBACKS_FAILED',
    actor: 'ADMIN',
    words: counted('callback', 'that could not be delivered', '个回调未能送达'),
    read: async ({ store }) =>
      (await listCallbacks(store, NEWEST)).map(({ id, origin, failed }) => ({
        count: Number(failed),
        subject: sameText(origin),
        to: `/callbacks?callbackId=${id}&state=FAILED`,
      })),
  },
];
