/**
 * One push: were all bills processed? If not, which ones failed, how much money is that, and why? Updates while the
 * push is in progress.
 *
 * The funnel has one step for each part of the processing, with the bills (rows) that reached it. A loss is a group of
 * bills that stopped before a step, with or without an error. `attention` counts those that need a person. An old push
 * is retired: it keeps its totals, but not its rows.
 *
 * Only operators see the steps. For others, a push is a delivery of bills that are taken or refused (CON-66).
 */

import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { Alert, Button, Card, Flex } from 'antd';
import { Link, useParams } from 'react-router';
import { PLACE_MEANINGS } from '../../../src/domain/pushes/place.ts';
import { explainTaskText } from '../../../src/domain/tasks/explain-task-text.ts';
import {
  listPushRowsInfiniteOptions,
  listPushRowsOptions,
  type Push,
  type PushRow,
  showPushOptions,
} from '../api/client.ts';
import { PAGED } from '../api/paged.ts';
import { pollIf } from '../api/poll.ts';
import { RetryAllButton } from '../bulk/bulk-buttons.tsx';
import { useFilters } from '../filters.ts';
import { useFormats } from '../formats.ts';
import { billsPath, pushPath } from '../links.ts';
import { Amount } from '../parts/amount.tsx';
import { ExportButtons } from '../parts/export-buttons.tsx';
import { StationsFilter } from '../parts/filter-fields.tsx';
import { LinkButton } from '../parts/link-button.tsx';
import { Loaded } from '../parts/loaded.tsx';
import { Page } from '../parts/page.tsx';
import { RecordTable } from '../parts/record-table.tsx';
import { StationCell } from '../parts/station-cell.tsx';
import { HolderText } from '../payments/locks/holder-text.tsx';
import { Pauses } from '../tasks/pause-notice.tsx';
import type { Place } from '../texts/codes.ts';
import { useTexts } from '../texts/language.ts';
import { useHasRole } from '../use-has-role.ts';
import { useReloadOnChange } from '../use-reload-on-change.ts';
import { IgnoredFields } from './ignored-fields.tsx';

const REFRESH_MS = 1_500;
/** A bill at one of these places can be retried. The others need a new push or a station mapping. */
const RETRIABLE: readonly Place[] = [
  'STATION_FAILED',
  'DIFF_FAILED',
  'ACCOUNT_FAILED',
  'SKIPPED',
  'SNAPSHOT_FAILED',
];

export function PushPage() {
  const { push: words, search, pauses } = useTexts();
  const formats = useFormats();
  const { pushId = '' } = useParams();
  const query = useQuery({
    ...showPushOptions({ path: { pushId } }),
    refetchInterval: (polled) => pollIf(polled, polled.state.data?.state === 'IN_PROGRESS', REFRESH_MS),
  });
  const { data } = query;
  // Reloads the list of rows when the push completes or is reopened.
  useReloadOnChange(data?.state ?? null);
  return (
    <Page
      title={
        data === undefined ? search.push('') : words.title(data.partnerName ?? data.partnerOrgId, data.pushNo)
      }
      about={data === undefined ? undefined : words.sent(formats.time(data.acceptedAt))}
      actions={
        data && <LinkButton to={billsPath({ partnerOrgId: data.partnerOrgId })}>{words.toBills}</LinkButton>
      }
    >
      <Loaded query={query}>
        {(push) => (
          <>
            <Pauses pauses={push.pauses} about={pauses.pushWaits} />
            <StopNotice push={push} />
            <Summary push={push} />
            <IgnoredFields push={push} />
            <Card title={words.funnel}>
              <Funnel push={push} />
            </Card>
            {push.retiredAt === null ? (
              <Rows push={push} />
            ) : (
              <Alert type="info" showIcon title={words.retired} />
            )}
          </>
        )}
      </Loaded>
    </Page>
  );
}

function StopNotice({ push: { stoppedSince, partnerOrgId } }: { push: Push }) {
  const { push: words } = useTexts();
  const formats = useFormats();
  const isOperator = useHasRole('operator');
  if (stoppedSince === null) return null;
  const tasks = (
    <LinkButton to={`/tasks?stopped=true&partnerOrgId=${partnerOrgId}`}>{words.toStopped}</LinkButton>
  );
  return (
    <Alert
      type="warning"
      showIcon
      title={words.stopped(formats.time(stoppedSince))}
      action={isOperator ? tasks : null}
    />
  );
}

/** One sentence that says whether the push was processed. */
function Summary({ push }: { push: Push }) {
  const { push: words, reason } = useTexts();
  const formats = useFormats();
  const lastStep = push.funnel.at(-1)!;
  const pending = push.funnel.reduce((rows, step) => rows + step.pending.rows, 0);
  const exceptions = words.partly(formats.count(push.attention.rows), formats.money(push.attention.amount));
  if (push.state === 'IN_PROGRESS') {
    return (
      <Alert
        type="info"
        showIcon
        title={words.running(formats.count(pending))}
        description={push.attention.rows > 0 ? exceptions : null}
      />
    );
  }
  if (push.attention.rows > 0) return <Alert type="warning" showIcon title={exceptions} />;
  const reached = [formats.count(lastStep.rows), formats.money(lastStep.amount)] as const;
  const losses = push.funnel.flatMap((step) => step.dropped);
  if (losses.length === 0) return <Alert type="success" showIcon title={words.allThrough(...reached)} />;
  // From here on, bills have stopped early, but without an error. STALE: a newer push had written the bill already.
  const areAllStale = losses.length === 1 && losses[0]!.reason === 'STALE' && lastStep.rows === 0;
  const nothingNew = areAllStale ? words.allStale : words.nothingNew;
  return (
    <Alert
      type={areAllStale ? 'warning' : lastStep.rows === 0 ? 'info' : 'success'}
      showIcon
      title={lastStep.rows === 0 ? nothingNew : words.doneWithSomeEnded(...reached)}
      description={losses.map((loss) => (
        <div key={loss.reason}>
          {words.ended(formats.count(loss.rows), formats.money(loss.amount), reason(loss.reason))}
          {loss.reason === 'STALE' ? <LowerVersion pushId={push.pushId} /> : null}
        </div>
      ))}
    />
  );
}

/** Says so if the first bill that was not stored has lost to a higher `dataVersion`. Only then has it a message. */
function LowerVersion({ pushId }: { pushId: string }) {
  const { push: words } = useTexts();
  const { data } = useQuery(listPushRowsOptions({ path: { pushId }, query: { place: 'STALE', limit: 1 } }));
  return data?.items[0]?.message ? <div>{words.lowerVersion}</div> : null;
}

/** The choice of rows that a number in the funnel counts. */
type RowChoice = Partial<Record<'reached' | 'reason' | 'place', string>>;

/** The funnel names a loss by the reason of its rows. Rows without a reason are named by their place. */
function rowChoiceOfLoss(loss: string, places: Readonly<Record<string, string>>): RowChoice {
  return loss in places ? { place: loss } : { reason: loss };
}

/** Where the bills are that are on their way to a step. */
const PENDING_PLACES: Partial<Record<Push['funnel'][number]['stage'], Place>> = {
  committed: 'STATION_PENDING',
  inDifference: 'DIFF_PENDING',
  refreshed: 'ACCOUNT_PENDING',
  snapshotCurrent: 'SNAPSHOT_PENDING',
};

/** The first step, and the one at which bills are stored, with all losses up to it. */
function deliveryOf({ funnel }: Push): Push['funnel'] {
  const steps = funnel.slice(0, funnel.findIndex(({ stage }) => stage === 'committed') + 1);
  return [steps[0]!, { ...steps.at(-1)!, dropped: steps.flatMap(({ dropped }) => dropped) }];
}

function Funnel({ push }: { push: Push }) {
  const { push: words, reason, places } = useTexts();
  const formats = useFormats();
  const [, change] = useFilters(ROW_FILTERS);
  const show = (choice: RowChoice) => {
    change({ reached: null, reason: null, place: null, ...choice });
    document.getElementById('rows')?.scrollIntoView({ behavior: 'smooth' });
  };
  const isOperator = useHasRole('operator');
  const steps = isOperator ? push.funnel : deliveryOf(push);
  const refused = steps[1]!.dropped.filter((loss) => !['STALE', 'SUPERSEDED'].includes(loss.reason));
  const stuck = isOperator ? 0 : refused.reduce((rows, loss) => rows - loss.rows, push.attention.rows);
  const allRows = Math.max(1, push.funnel[0]!.rows);
  return (
    <ol className="funnel">
      {steps.map((step) => (
        <li key={step.stage}>
          <span className="name">{words.steps[step.stage]}</span>
          <span className="bar" aria-hidden="true">
            <span className="fill" style={{ width: `${(100 * step.rows) / allRows}%` }} />
          </span>
          {push.retiredAt === null ? (
            <Button type="link" className="figure number" onClick={() => show({ reached: step.stage })}>
              {formats.count(step.rows)}
            </Button>
          ) : (
            <strong className="figure">{formats.count(step.rows)}</strong>
          )}
          <Amount value={step.amount} />
          <span className="losses">
            {step.dropped.map((loss) => (
              <Button
                key={loss.reason}
                type="link"
                size="small"
                className="loss"
                onClick={() => show(rowChoiceOfLoss(loss.reason, places))}
              >
                −{formats.count(loss.rows)} {reason(loss.reason)} ({formats.money(loss.amount)})
              </Button>
            ))}
            {step.stage === 'committed' && stuck > 0 ? <div>{words.stuck(formats.count(stuck))}</div> : null}
            {step.pending.rows > 0 ? (
              <Button
                type="link"
                size="small"
                onClick={() => show({ place: PENDING_PLACES[step.stage] ?? '' })}
              >
                {words.onTheWay(formats.count(step.pending.rows))}
              </Button>
            ) : null}
          </span>
        </li>
      ))}
    </ol>
  );
}

const NEED_ATTENTION = { needsAttention: 'true' } as const;
const ROW_FILTERS = ['reached', 'reason', 'place', 'stationSelection'] as const;

/**
 * Lists the rows that need attention, or all if none does. After a click on a number in the funnel, lists the rows that
 * it counts.
 */
function Rows({ push }: { push: Push }) {
  // `needsErrorText`: the words for a reason say too little, so the server's message is shown too. `words.rows` and
  // `words.allRows` refer to the rows that need attention, `words.everyRow` to all rows of the push.
  const { push: words, bulk, places, reason, needsErrorText, remedies, actors, pushStates } = useTexts();
  const [filters, change] = useFilters(ROW_FILTERS);
  const reached = filters.reached as Push['funnel'][number]['stage'] | undefined;
  const place = filters.place as Place | undefined;
  const hasRowChoice = reached !== undefined || filters.reason !== undefined || place !== undefined;
  const hasFailed = push.attention.rows > 0;
  const isOperator = useHasRole('operator');
  /** The words for a row whose place or reason names a stage or a task. */
  const plainWordsOf = ({ place: at, remedy }: PushRow) => {
    if (isOperator) return null;
    if (remedy.code === 'RETRY_TASK') return words.failed;
    return PLACE_MEANINGS[at].kind === 'under way'
      ? pushStates.IN_PROGRESS
      : at === 'CURRENT'
        ? words.taken
        : null;
  };
  const defaultFilter = hasFailed ? NEED_ATTENTION : {};
  const listFilters = {
    ...(hasRowChoice ? { reached, reason: filters.reason, place } : defaultFilter),
    stationSelection: filters.stationSelection,
  };
  const query = useInfiniteQuery({
    ...listPushRowsInfiniteOptions({ path: { pushId: push.pushId }, query: listFilters }),
    ...PAGED,
    initialPageParam: { path: { pushId: push.pushId } },
    refetchInterval: push.state === 'IN_PROGRESS' ? REFRESH_MS : false,
  });
  // A retry covers the rows of one reason, or all failed rows. It cannot be limited by the other filters.
  const rowsToRetry = {
    pushId: push.pushId,
    ...(filters.reason === undefined ? {} : { reason: filters.reason }),
  };
  const rows = query.data?.pages.flatMap((page) => page.items) ?? [];
  const isLimited = [reached, place, filters.stationSelection].some((filter) => filter !== undefined);
  const canRetry = isOperator && !isLimited && rows.some((row) => RETRIABLE.includes(row.place));
  const choiceName = reached === undefined ? reason(filters.reason ?? place ?? '') : words.steps[reached];
  const defaultHeading = hasFailed ? words.rows : words.everyRow;
  const heading = hasRowChoice ? words.rowsFor(choiceName) : defaultHeading;
  return (
    <Card
      id="rows"
      title={heading}
      extra={
        <Flex gap={8} wrap>
          {hasRowChoice ? (
            <Button onClick={() => change({ reached: null, reason: null, place: null })}>
              {hasFailed ? words.allRows : words.everyRow}
            </Button>
          ) : null}
          {canRetry ? (
            <RetryAllButton choice={rowsToRetry} {...(hasRowChoice ? { label: bulk.retryThese } : {})} />
          ) : null}
          <ExportButtons list={`pushes/${push.pushId}/bills`} filters={listFilters} />
        </Flex>
      }
    >
      <div className="filters" style={{ marginBottom: 12 }}>
        <StationsFilter />
      </div>
      <RecordTable<PushRow>
        query={query}
        label={heading}
        emptyText={words.noRows}
        rowKey="index"
        columns={[
          {
            title: words.station,
            render: (_, row) => (
              <StationCell {...row} {...(row.billYearMonth === null ? {} : { month: row.billYearMonth })} />
            ),
          },
          { title: words.month, dataIndex: 'billYearMonth', render: (month: string | null) => month ?? '–' },
          { title: words.rent, align: 'right', render: (_, row) => <Amount value={row.rent} /> },
          {
            title: words.reason,
            render: (_, row) =>
              plainWordsOf(row) ?? (
                <div style={{ maxWidth: 420 }}>
                  {row.reason === null ? places[row.place] : reason(row.reason)}
                  {row.message !== null && (needsErrorText(row.reason) || row.supersededByPushId !== null) ? (
                    <div className="soft">{explainTaskText(row.message)}</div>
                  ) : null}
                  {row.replacedByPushId === null ? null : (
                    <div className="soft">
                      <Link to={pushPath(row.replacedByPushId)}>
                        {words.replaced(row.replacedByPushNo ?? row.replacedByPushId)}
                      </Link>
                    </div>
                  )}
                </div>
              ),
          },
          {
            title: words.remedy,
            render: (_, { remedy, heldBy }) => (
              <div>
                {remedies[remedy.code]}
                {remedy.actor === 'NOBODY' ? null : <div className="soft">{actors[remedy.actor]}</div>}
                {heldBy === null ? null : <HolderText heldBy={heldBy} />}
              </div>
            ),
          },
        ]}
      />
    </Card>
  );
}
