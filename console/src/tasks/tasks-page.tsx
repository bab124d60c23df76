/** The list of tasks, for example of those that failed: for which partner, at which stage, and why. */

import { useInfiniteQuery } from '@tanstack/react-query';
import { Tag } from 'antd';
import { Link } from 'react-router';
import { RETRIED_STAGES } from '../../../src/domain/bulk/retried-stages.ts';
import { NO_PUSH } from '../../../src/domain/ids.ts';
import { explainTaskText } from '../../../src/domain/tasks/explain-task-text.ts';
import { STAGES } from '../../../src/domain/tasks/stage.ts';
import { hasAttemptsLeft } from '../../../src/domain/tasks/task-status.ts';
import { type ListedTask, listTasksInfiniteOptions, type StageName } from '../api/client.ts';
import { PAGED } from '../api/paged.ts';
import { RetryAllButton } from '../bulk/bulk-buttons.tsx';
import { useFilters } from '../filters.ts';
import { useFormats } from '../formats.ts';
import { pushPath } from '../links.ts';
import { ChoiceField, PartnerField, StationsFilter } from '../parts/filter-fields.tsx';
import { ListPage } from '../parts/list-page.tsx';
import { StateTag, type Tone } from '../parts/state-tag.tsx';
import type { TaskStatus } from '../texts/codes.ts';
import { useTexts } from '../texts/language.ts';
import { PauseNotice } from './pause-notice.tsx';
import { TaskActions } from './task-actions.tsx';
import { willBeRetried } from './will-be-retried.ts';

const TONES: Readonly<Record<TaskStatus, Tone>> = {
  PENDING: 'neutral',
  RUNNING: 'neutral',
  SUCCESS: 'good',
  FAILED: 'bad',
  CANCELLED: 'neutral',
};
const REFRESH_MS = 5_000;

function isInBulkRetry(task: Omit<ListedTask, 'errorCode' | 'errorMessage'>): boolean {
  const waitsForPerson = task.status === 'FAILED' && task.activation === 'ACTIVE' && !hasAttemptsLeft(task);
  return waitsForPerson && RETRIED_STAGES.includes(task.stage as StageName);
}

export function TasksPage() {
  const {
    tasks: words,
    bulk,
    filters: labels,
    search,
    taskStatuses,
    stage,
    reason,
    needsErrorText,
  } = useTexts();
  const { operations, taskActions } = useTexts();
  const formats = useFormats();
  const [filters, change] = useFilters([
    'partnerOrgId',
    'status',
    'stopped',
    'stage',
    'code',
    'stationSelection',
  ]);
  const retryFilters = {
    ...(filters.partnerOrgId === undefined ? {} : { partnerOrgId: filters.partnerOrgId }),
    ...(filters.stage === undefined ? {} : { stage: filters.stage as StageName }),
  };
  // A bulk retry does not support these filters, so it would retry more than the list shows.
  const mayRetryAll =
    filters.stationSelection === undefined &&
    filters.code === undefined &&
    filters.stopped === undefined &&
    (retryFilters.stage === undefined || RETRIED_STAGES.includes(retryFilters.stage));
  const listFilters = {
    ...filters,
    status: filters.status as TaskStatus | undefined,
    stopped: filters.stopped as 'true' | undefined,
    stage: filters.stage as StageName | undefined,
  };
  const query = useInfiniteQuery({
    ...listTasksInfiniteOptions({ query: listFilters }),
    ...PAGED,
    // A refresh reads every loaded page again, so it stops when the user has loaded a second page.
    refetchInterval: ({ state }) => (state.data?.pages.length === 1 ? REFRESH_MS : false),
  });
  return (
    <ListPage<ListedTask>
      words={words}
      list="tasks"
      filters={filters}
      actions={
        Object.keys(retryFilters).length > 0 && mayRetryAll ? <RetryAllButton choice={retryFilters} /> : null
      }
      query={query}
      rowKey="id"
      columns={[
        {
          title: words.task,
          render: (_, task) => (
            <div>
              {stage(task.stage)}
              <div className="soft">{task.taskCode}</div>
            </div>
          ),
        },
        { title: labels.partner, dataIndex: 'partnerName' },
        {
          title: labels.state,
          render: (_, task) => (
            <div>
              <StateTag tone={TONES[task.status]}>{taskStatuses[task.status]}</StateTag>
              {task.activation === 'STOPPED' ? <StateTag tone="warn">{taskActions.stopped}</StateTag> : null}
              {willBeRetried(task) ? (
                <div className="soft">{taskActions.retriesAt(formats.time(task.nextExecuteTime))}</div>
              ) : null}
            </div>
          ),
        },
        {
          title: words.reason,
          render: (_, { errorCode, errorMessage, ...task }) =>
            errorCode === null ? (
              '–'
            ) : (
              <div style={{ maxWidth: 420, whiteSpace: 'normal' }}>
                {reason(errorCode)}
                {needsErrorText(errorCode) ? (
                  <div className="soft">{explainTaskText(errorMessage)}</div>
                ) : null}
                {mayRetryAll && isInBulkRetry(task) ? (
                  <div>
                    <RetryAllButton
                      choice={{ ...retryFilters, reason: errorCode }}
                      label={bulk.retryReason}
                      size="small"
                      type="link"
                    />
                  </div>
                ) : null}
              </div>
            ),
        },
        {
          title: words.push,
          render: (_, { pushId, pushNo }) =>
            pushId === NO_PUSH ? '–' : <Link to={pushPath(pushId)}>{search.push(pushNo)}</Link>,
        },
        { title: words.changed, dataIndex: 'updateTime', render: (time: string) => formats.time(time) },
        { title: taskActions.actions, render: (_, task) => <TaskActions task={task} /> },
      ]}
    >
      <PauseNotice partnerOrgId={filters.partnerOrgId} />
      <div className="filters">
        <PartnerField value={filters.partnerOrgId} onChange={(partnerOrgId) => change({ partnerOrgId })} />
        <ChoiceField
          label={labels.state}
          choices={{ ...taskStatuses, STOPPED: taskActions.stopped }}
          value={filters.stopped === 'true' ? 'STOPPED' : filters.status}
          onChange={(state) =>
            change(state === 'STOPPED' ? { status: null, stopped: 'true' } : { status: state, stopped: null })
          }
        />
        <StationsFilter />
        <ChoiceField
          label={operations.stage}
          choices={Object.fromEntries(STAGES.map((name) => [name, stage(name)]))}
          value={filters.stage}
          onChange={(name) => change({ stage: name })}
        />
        {filters.code === undefined ? null : (
          <Tag closable onClose={() => change({ code: null })}>
            {taskActions.oneTask(filters.code)}
          </Tag>
        )}
      </div>
    </ListPage>
  );
}
