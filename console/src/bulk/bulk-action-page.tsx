/**
 * One bulk action. First shows its preview: which bills, how much money, and which bills will be left out. After a user
 * has confirmed it, shows the progress and the result. The address stays the same, so users can return to it.
 */

import { useInfiniteQuery, useIsMutating, useQuery } from '@tanstack/react-query';
import { Alert, Card, Descriptions, Flex, Progress } from 'antd';
import { useState } from 'react';
import { Link, useParams } from 'react-router';
import { needsReason } from '../../../src/domain/bulk/bulk-action.ts';
import { SIDES } from '../../../src/domain/ledger/difference.ts';
import { EXCESS_MEANINGS } from '../../../src/domain/ledger/large-excess.ts';
import { explainTaskText } from '../../../src/domain/tasks/explain-task-text.ts';
import {
  type BulkAction,
  type BulkActionItems,
  listBulkActionItemsInfiniteOptions,
  type OwnerWarning,
  resumeBulkRetry,
  resumeBulkVerification,
  showBulkActionOptions,
  showBulkActionWarningsOptions,
  startBulkRetry,
  startBulkVerification,
  stopBulkRetry,
  stopBulkVerification,
} from '../api/client.ts';
import { optionalReason } from '../api/optional-reason.ts';
import { PAGED } from '../api/paged.ts';
import { pollIf } from '../api/poll.ts';
import { useFilters } from '../filters.ts';
import { useFormats } from '../formats.ts';
import { ExcessQuestion, useUnbilledRequest } from '../ledger/excess-question.tsx';
import { pushPath, stationPath } from '../links.ts';
import { BillWarnings, codesOfWarnings } from '../owed/warnings.tsx';
import { ActionButton } from '../parts/action-button.tsx';
import { Amount } from '../parts/amount.tsx';
import { ConfirmButton } from '../parts/confirm-button.tsx';
import { ExportButtons } from '../parts/export-buttons.tsx';
import { ChoiceField, StationsFilter } from '../parts/filter-fields.tsx';
import { LinkButton } from '../parts/link-button.tsx';
import { Loaded } from '../parts/loaded.tsx';
import { Page } from '../parts/page.tsx';
import { RecordTable } from '../parts/record-table.tsx';
import { Refusal } from '../parts/refusal.tsx';
import { StationCell } from '../parts/station-cell.tsx';
import { PauseNotice } from '../tasks/pause-notice.tsx';
import type { BulkItemState } from '../texts/codes.ts';
import { useTexts } from '../texts/language.ts';
import { useHasRole } from '../use-has-role.ts';
import { useReloadOnChange } from '../use-reload-on-change.ts';
import { BulkStateTag } from './bulk-state-tag.tsx';
import { ExceptionTicks, TICKING, useOtherPreview } from './exception-ticks.tsx';

const REFRESH_MS = 1_500;
const CALLS_BY_KIND = {
  VERIFY: {
    role: 'clerk',
    start: (id: string, reason: string, acceptedWarnings: OwnerWarning['code'][]) =>
      startBulkVerification({ path: { id }, body: { ...optionalReason(reason), acceptedWarnings } }),
    stop: stopBulkVerification,
    resume: resumeBulkVerification,
  },
  RETRY: {
    role: 'operator',
    start: (id: string, reason: string) => startBulkRetry({ path: { id }, body: { reason } }),
    stop: stopBulkRetry,
    resume: resumeBulkRetry,
  },
} as const;

export function BulkActionPage() {
  const { bulk: words } = useTexts();
  const formats = useFormats();
  const { actionId = '' } = useParams();
  const query = useQuery({
    ...showBulkActionOptions({ path: { id: actionId } }),
    refetchInterval: (polled) => pollIf(polled, isUnderWay(polled.state.data), REFRESH_MS),
  });
  const action = query.data;
  // Reloads the list of items when the state changes, and when the last item is done. The text is only compared with
  // its previous value.
  const workState = action === undefined ? null : `${action.state} ${action.pending.items === 0}`;
  useReloadOnChange(workState);
  return (
    <Page
      title={action === undefined ? words.title : titleOf(action)}
      about={
        action === undefined || action.startTime === null
          ? undefined
          : words.startedBy(action.startedBy ?? '', formats.time(action.startTime))
      }
      actions={action === undefined ? undefined : <ControlButton action={action} />}
    >
      <Loaded query={query}>
        {(loaded) => (
          <>
            <PauseNotice stages={['bulk-action']} />
            {loaded.state === 'PREVIEW' ? <Preview action={loaded} /> : <ProgressCard action={loaded} />}
            <LeftOut action={loaded} />
            <Items action={loaded} />
          </>
        )}
      </Loaded>
    </Page>
  );

  function titleOf({ state, kind, pending }: BulkAction): string {
    if (state !== 'PREVIEW' || pending.items === 0) return words.kinds[kind];
    return words.previewOf[kind](formats.count(pending.items), formats.money(pending.amount));
  }
}

/** A bulk retry is done when it has restarted its tasks, but their bills may still be in progress. */
function isUnderWay(action: BulkAction | undefined): boolean {
  if (action === undefined) return false;
  if (action.state === 'RUNNING' || action.state === 'STOPPING') return true;
  return action.retriedPlaces.some(({ place }) => place.endsWith('_PENDING'));
}

/** Buttons to stop or resume the action, for users with the role. */
function ControlButton({ action }: { action: BulkAction }) {
  const { bulk: words, monthSteps, differences } = useTexts();
  const { id, kind, state } = action;
  const { role, stop, resume } = CALLS_BY_KIND[kind];
  const path = { id };
  if (kind === 'VERIFY' && state === 'DONE')
    return (
      <>
        {action.chosenBy.side === 'PLATFORM' ? (
          <LinkButton to="/partner-differences">{differences.forPartners.title}</LinkButton>
        ) : null}
        <LinkButton to="/pay">{monthSteps.buttons.ORDER}</LinkButton>
      </>
    );
  if (state === 'RUNNING')
    return (
      <ActionButton
        role={role}
        label={words.stop}
        about={words.stopAbout}
        reason="none"
        run={() => stop({ path, body: {} })}
      />
    );
  if (state === 'STOPPED' || state === 'STOPPING' || state === 'FAILED')
    return (
      <ActionButton
        role={role}
        label={words.resume}
        about={words.resumeAbout}
        reason="none"
        button={{ type: 'primary' }}
        run={() => resume({ path, body: {} })}
      />
    );
  return null;
}

/** The page on which the user chose the items. `chosenBy` has the filters that were set there. */
function sourcePagePath({ kind, chosenBy }: BulkAction): string {
  const { pushId, stationId, partnerOrgId } = chosenBy;
  if (kind === 'VERIFY') return `/bills?${new URLSearchParams(chosenBy)}`;
  if (pushId !== undefined) return pushPath(pushId);
  if (stationId !== undefined) return stationPath(stationId);
  return `/tasks?status=FAILED${partnerOrgId === undefined ? '' : `&partnerOrgId=${partnerOrgId}`}`;
}

/** Says that nothing has changed yet, and warns of bills that do not match our own (`differing`). */
function Preview({ action }: { action: BulkAction }) {
  const { bulk: words, verifying } = useTexts();
  const side = SIDES.find((one) => one === action.chosenBy.side);
  const formats = useFormats();
  const { id, kind, pending, differing } = action;
  const { role, start } = CALLS_BY_KIND[kind];
  const isTicking = useIsMutating(TICKING) > 0;
  const isEmpty = pending.items === 0;
  const warnings = useQuery({
    ...showBulkActionWarningsOptions({ path: { id } }),
    enabled: kind === 'VERIFY',
    staleTime: 0,
    refetchOnWindowFocus: false,
  });
  const excesses = warnings.data?.largeExcesses ?? { count: 0, bills: [] };
  const [paysUnbilled, setPaysUnbilled] = useState(false);
  const meaning = EXCESS_MEANINGS.find((one) => one === action.chosenBy.largeExcess) ?? null;
  const excess = { meaning, paysUnbilled: paysUnbilled && meaning === 'OTHER_MONTHS' };
  const otherPreview = useOtherPreview();
  const requestUnbilled = useUnbilledRequest();
  const isClerk = useHasRole('clerk');
  // Without the warnings, nobody knows whether there is a large excess to ask about (VER-33).
  const mayHaveExcess = differing.items > 0 && side !== 'PLATFORM' && warnings.data === undefined;
  const needsAnswer = meaning === null && (excesses.count > 0 || mayHaveExcess);
  return (
    <>
      <Alert
        type={isEmpty ? 'warning' : 'info'}
        showIcon
        title={isEmpty ? words.nothingToDo : words.nothingYet}
        action={<Link to={sourcePagePath(action)}>{words.chosenFrom}</Link>}
      />
      {side === undefined ? null : (
        <Alert
          type="info"
          showIcon
          title={verifying.choices[side]}
          description={side === 'PLATFORM' ? verifying.reasonIsShown : undefined}
        />
      )}
      {differing.items === 0 || side !== undefined ? null : (
        <Alert
          type="warning"
          showIcon
          title={words.differing(formats.count(differing.items), formats.money(differing.amount))}
        />
      )}
      <ExceptionTicks key={id} action={action} />
      <BillWarnings query={warnings} />
      <ExcessQuestion
        {...excesses}
        answer={excess}
        disabled={!isClerk || isTicking}
        onChange={(answer) => {
          setPaysUnbilled(answer.paysUnbilled);
          if (answer.meaning !== meaning)
            otherPreview.mutate({ ...action.chosenBy, largeExcess: answer.meaning! });
        }}
      />
      <Refusal error={otherPreview.error} />
      {isEmpty ? null : (
        <Card size="small">
          <ConfirmButton
            role={role}
            label={words.start[kind]}
            disabled={warnings.isLoading || isTicking || needsAnswer}
            about={words.startAbout[kind](formats.count(pending.items), formats.money(pending.amount))}
            reason={needsReason(action) ? 'required' : 'optional'}
            run={async (reason) => {
              await start(id, reason, codesOfWarnings(warnings.data?.bills));
              await requestUnbilled(excesses.bills, excess, reason);
            }}
          />
        </Card>
      )}
    </>
  );
}

function ProgressCard({ action }: { action: BulkAction }) {
  const { bulk: words, filters: labels, places, reason } = useTexts();
  const formats = useFormats();
  const { total, done, leftOut, pending, error } = action;
  const ended = done.items + leftOut.items;
  const totalText = ({ items, amount }: BulkAction['total']) =>
    words.bills(formats.count(items), formats.money(amount));
  return (
    <Card>
      <Flex vertical gap={16}>
        <Progress
          percent={Math.floor((100 * ended) / Math.max(1, total.items))}
          status={action.state === 'RUNNING' ? 'active' : 'normal'}
          aria-label={words.progress}
        />
        <Descriptions
          size="small"
          column={{ xs: 1, md: 2, xl: 3 }}
          items={[
            { key: 'state', label: labels.state, children: <BulkStateTag state={action.state} /> },
            { key: 'total', label: words.total, children: totalText(total) },
            { key: 'done', label: words.done, children: totalText(done) },
            { key: 'leftOut', label: words.leftOut, children: totalText(leftOut) },
            { key: 'pending', label: words.pending, children: totalText(pending) },
            { key: 'why', label: words.why, children: action.reason ?? '–' },
          ]}
        />
        {error === null ? null : (
          <Alert
            type="warning"
            showIcon
            title={reason(error.code)}
            description={explainTaskText(error.message)}
          />
        )}
        {action.retriedPlaces.length === 0 ? null : (
          <div>
            <strong>{words.places}</strong>
            {action.retriedPlaces.map(({ place, ...sum }) => (
              <div key={place}>
                {places[place]}: {totalText(sum)}
              </div>
            ))}
          </div>
        )}
      </Flex>
    </Card>
  );
}

/** Why some bills are left out, with their number and amount for each reason. */
function LeftOut({ action }: { action: BulkAction }) {
  const { bulk: words } = useTexts();
  const formats = useFormats();
  const { state, leftOut, leftOutReasons } = action;
  if (leftOut.items === 0) return null;
  const count = formats.count(leftOut.items);
  const amount = formats.money(leftOut.amount);
  return (
    <Alert
      type="warning"
      showIcon
      title={
        state === 'PREVIEW'
          ? words.willBeLeftOut(count, amount)
          : `${words.leftOut}: ${words.bills(count, amount)}`
      }
      description={leftOutReasons.map((group) => (
        <div key={group.reason}>
          {words.leftOutReason(group.reason)}:{' '}
          {words.bills(formats.count(group.items), formats.money(group.amount))}
        </div>
      ))}
    />
  );
}

type Item = BulkActionItems['items'][number];

function Items({ action }: { action: BulkAction }) {
  const { bulk: words, bills, filters: labels, proposals, differences, differenceStatuses } = useTexts();
  const paysOurs = action.chosenBy.side === 'PLATFORM';
  const amountTitle = action.kind === 'RETRY' ? bills.rent : bills.rentOrProposal;
  const [filters, change] = useFilters(['state', 'stationSelection']);
  const { stationSelection } = filters;
  const listFilters = { state: filters.state as BulkItemState | undefined, stationSelection };
  const path = { id: action.id };
  const query = useInfiniteQuery({
    ...listBulkActionItemsInfiniteOptions({ path, query: listFilters }),
    ...PAGED,
    initialPageParam: { path },
    refetchInterval: action.state === 'RUNNING' ? REFRESH_MS : false,
  });
  return (
    <Card
      title={words.items}
      extra={
        <Flex gap={8} wrap>
          <ChoiceField
            label={labels.state}
            choices={words.itemStates}
            value={filters.state}
            onChange={(state) => change({ state })}
          />
          <StationsFilter />
          <ExportButtons list={`bulk-actions/${action.id}/items`} filters={listFilters} />
        </Flex>
      }
    >
      <RecordTable<Item>
        query={query}
        label={words.items}
        emptyText={words.noItems}
        rowKey="itemNo"
        columns={[
          {
            title: bills.station,
            render: (_, item) =>
              item.partnerStationNo === null ? (
                words.noBill
              ) : (
                <StationCell
                  {...item}
                  {...(item.billYearMonth === null ? {} : { month: item.billYearMonth })}
                />
              ),
          },
          { title: labels.partner, dataIndex: 'partnerName' },
          { title: bills.month, render: (_, item) => item.billYearMonth ?? '–' },
          {
            title: differences.partnerRent,
            hidden: !paysOurs,
            align: 'right',
            render: (_, item) => <Amount value={item.partnerRent} />,
          },
          {
            title: paysOurs ? differences.ourRent : amountTitle,
            align: 'right',
            render: (_, item) => (item.lacksProposal ? proposals.none : <Amount value={item.amount} />),
          },
          ...(action.kind === 'RETRY'
            ? []
            : [
                {
                  title: words.compared,
                  render: (_: unknown, { differenceStatus: status }: Item) =>
                    status === null ? '–' : differenceStatuses[status],
                },
              ]),
          {
            title: words.result,
            render: (_, item) => (
              <div style={{ maxWidth: 420, whiteSpace: 'normal' }}>
                {words.itemStates[item.state]}
                {item.reason === null ? null : <div className="soft">{words.leftOutReason(item.reason)}</div>}
              </div>
            ),
          },
        ]}
      />
    </Card>
  );
}
