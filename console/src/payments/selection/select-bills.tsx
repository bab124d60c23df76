/**
 * Selects the bills of a payment order. Shows what can be paid, why other bills cannot be paid, and the sum so far.
 *
 * The candidates are the partner's bills of the session's months. The selection is stored on the server, so each click
 * is a request.
 *
 * The API calls selected bills `chosen`. `stationSelection` is something else: a saved list of stations that filters
 * the candidates.
 */

import {
  type InfiniteData,
  matchQuery,
  type QueryClient,
  useInfiniteQuery,
  useIsMutating,
  useMutation,
  useQuery,
  useQueryClient,
} from '@tanstack/react-query';
import { Alert, App, Button, Card, Checkbox, Flex, Segmented, Typography } from 'antd';
import { useEffect, useRef } from 'react';
import { isNothingDue } from '../../../../src/domain/ledger/payment-status.ts';
import { stateOf } from '../../../../src/domain/obstacles/obstacles.ts';
import {
  cancelSession,
  listPaymentCandidatesInfiniteOptions,
  listPaymentCandidatesInfiniteQueryKey,
  type PaymentCandidate,
  type PaymentCandidateTotals,
  type PaymentSessionDetail,
  selectBills,
  showCandidateTotalsOptions,
  submitSession,
} from '../../api/client.ts';
import { PAGED } from '../../api/paged.ts';
import { pollIf } from '../../api/poll.ts';
import { useFilters } from '../../filters.ts';
import { useFormats } from '../../formats.ts';
import { DespiteDifference } from '../../ledger/bill-facts.tsx';
import { BillStateTag, CureLink, StateAndReasons } from '../../ledger/bill-state.tsx';
import { ActionButton } from '../../parts/action-button.tsx';
import { Amount } from '../../parts/amount.tsx';
import { ConfirmButton } from '../../parts/confirm-button.tsx';
import { ExportButtons } from '../../parts/export-buttons.tsx';
import { ChoiceField, StationsFilter } from '../../parts/filter-fields.tsx';
import { LateHint } from '../../parts/late-hint.tsx';
import { LinkButton } from '../../parts/link-button.tsx';
import { RecordTable } from '../../parts/record-table.tsx';
import { StationCell } from '../../parts/station-cell.tsx';
import { useTexts } from '../../texts/language.ts';
import { useHasRole, useMe } from '../../use-has-role.ts';
import { DifferingNotice, useDifferingFilter } from '../differing-bills.tsx';
import { HolderText } from '../locks/holder-text.tsx';
import { OverpaidAtStation, OverpaidTotal } from '../overpayments/overpayments.tsx';

/** Which candidates a tab shows. */
const VIEWS = {
  payable: { selectable: 'true' },
  others: { selectable: 'false', nothingDue: 'false' },
  nothingDue: { nothingDue: 'true' },
  selected: { chosen: 'true' },
} as const;
type View = keyof typeof VIEWS;

export const REFRESH_MS = 1_000;
/** Colleagues can block or free bills while the page is open. */
const FOLLOW_MS = 60_000;

type ByReasons = PaymentCandidateTotals['notPayable'];
type SelectionChange = NonNullable<Parameters<typeof selectBills>[0]['body']>;

/**
 * Changes the selection and reloads the page's data.
 * @param extent whether one bill is changed, or many. It is part of the mutation's key, by which `Candidates` notices
 * that a change of many bills is running.
 */
function useSelect(sessionId: string, extent: 'one' | 'all') {
  const queries = useQueryClient();
  const { message } = App.useApp();
  return useMutation({
    mutationKey: ['selection', sessionId, extent],
    mutationFn: (body: SelectionChange) => selectBills({ path: { id: sessionId }, body }),
    // The error is not shown beside the bill, because the reload may remove the bill from the list.
    onError: (error) => {
      message.error(error.message);
    },
    onSettled: (_, error, body) =>
      error === null && 'partnerBillIds' in body
        ? showTicks(queries, sessionId, body)
        : queries.invalidateQueries(),
  });
}

/** The list of payable bills may have many pages, and only its ticks have changed. So it is not read again (CON-71). */
function showTicks(
  queries: QueryClient,
  id: string,
  { change, partnerBillIds }: Extract<SelectionChange, { partnerBillIds: unknown }>,
): Promise<void> {
  const payable = { queryKey: listPaymentCandidatesInfiniteQueryKey({ path: { id }, query: VIEWS.payable }) };
  const tick = (bill: PaymentCandidate) =>
    partnerBillIds.includes(bill.partnerBillId) ? { ...bill, chosen: change === 'ADD' } : bill;
  queries.setQueriesData<InfiniteData<{ items: PaymentCandidate[] }>>(
    payable,
    (list) =>
      list && { ...list, pages: list.pages.map((page) => ({ ...page, items: page.items.map(tick) })) },
  );
  // A response that is on its way may lack the tick.
  const current = { ...payable, type: 'active', fetchStatus: 'idle' } as const;
  return queries.invalidateQueries({ predicate: (query) => !matchQuery(current, query) });
}

/** Only the clerk who opened a selection can change it. Other people can look at it. */
function useMaySelect({ creatorUserId }: PaymentSessionDetail): boolean {
  const isOwn = useMe()?.name === creatorUserId;
  return useHasRole('clerk') && isOwn;
}

/** The server adds up a large month in the background. Until it is done, the totals are `outdated` or not `known`. */
function useCandidateTotals(sessionId: string, query: FilteredProps['filter']) {
  const { data } = useQuery({
    ...showCandidateTotalsOptions({ path: { id: sessionId }, query: { ...query, wait: 'false' } }),
    refetchInterval: (polled) => pollIf(polled, polled.state.data?.outdated, REFRESH_MS) || FOLLOW_MS,
  });
  return {
    data: data?.known ? data : undefined,
    isAddingUp: data?.known === false,
    isOutdated: data?.outdated === true,
  };
}

/** In a large month, the server finds rare candidates by its totals. So their list is read again with new totals. */
function useRefetchWithTotals(
  isOutdated: boolean,
  { refetch, isEnabled }: { refetch: () => unknown; isEnabled: boolean },
): void {
  const wasOutdated = useRef(false);
  useEffect(() => {
    if (wasOutdated.current && !isOutdated && isEnabled) refetch();
    wasOutdated.current = isOutdated;
  }, [isOutdated, refetch, isEnabled]);
}

export function SelectBills({ session }: { session: PaymentSessionDetail }) {
  const { payments, filters: labels } = useTexts();
  const { select: words } = payments;
  const formats = useFormats();
  const [filters, change] = useFilters(['view', 'billYearMonth', 'stationSelection']);
  const { billYearMonth, stationSelection } = filters;
  const maySelect = useMaySelect(session);
  const view = filters.view !== undefined && filters.view in VIEWS ? (filters.view as View) : 'payable';
  const listFilters = {
    ...(billYearMonth === undefined ? {} : { billYearMonth }),
    ...(stationSelection === undefined ? {} : { stationSelection }),
  };
  const totals = useCandidateTotals(session.id, listFilters);
  const billsOf = (reasons: ByReasons | undefined) => reasons?.reduce((sum, { bills }) => sum + bills, 0);
  const count = (bills: number | undefined) => (bills === undefined ? '…' : formats.count(bills));
  const belongsToOtherClerk = useHasRole('clerk') && !maySelect;
  return (
    <>
      {belongsToOtherClerk ? (
        <Alert type="info" showIcon title={words.notYours(session.creatorUserId)} />
      ) : null}
      <Preparing missing={session.missingSnapshots} />
      {totals.isAddingUp ? <Alert type="info" showIcon title={words.addingUp} /> : null}
      <BlockedBills session={session} />
      <OverpaidTotal partnerOrgId={session.partnerOrgId} />
      <SelectionSummary session={session} />
      <DifferingNotice sum={totals.data?.differingChosen} />
      <div className="filters">
        <Segmented<View>
          value={view}
          style={{ maxWidth: '100%', overflowX: 'auto' }}
          onChange={(next) => change({ view: next })}
          options={[
            { value: 'payable', label: words.payable(count(totals.data?.selectable.bills)) },
            { value: 'others', label: words.notPayable(count(billsOf(totals.data?.notPayable))) },
            { value: 'nothingDue', label: words.nothingDue(count(billsOf(totals.data?.nothingDue))) },
            { value: 'selected', label: words.selected(count(session.selection.chosen)) },
          ]}
        />
        {totals.isOutdated && !totals.isAddingUp ? <LateHint>{words.renewing}</LateHint> : null}
        {session.months.length > 1 ? (
          <ChoiceField
            label={labels.month}
            choices={Object.fromEntries(session.months.map((month) => [month, formats.month(month)]))}
            value={billYearMonth}
            onChange={(month) => change({ billYearMonth: month })}
          />
        ) : null}
        <StationsFilter />
      </div>
      {totals.data === undefined || session.missingSnapshots > 0 || totals.data.outdated ? null : (
        <>
          <UnfinishedBillsWarning session={session} bills={totals.data.unfinishedBills} />
          <NothingPayable session={session} totals={totals.data} />
        </>
      )}
      {view === 'others' ? <Reasons totals={totals.data} nothingDue={false} /> : null}
      {view === 'nothingDue' ? <Reasons totals={totals.data} nothingDue /> : null}
      {view === 'payable' ? <SelectAll session={session} totals={totals.data} filter={listFilters} /> : null}
      <Candidates key={view} session={session} view={view} filter={listFilters} />
    </>
  );
}

/** Without this warning, a clerk who pays all listed bills would think that every household was paid. */
function UnfinishedBillsWarning({ session, bills }: { session: PaymentSessionDetail; bills: number }) {
  const { select: words } = useTexts().payments;
  const formats = useFormats();
  if (bills === 0) return null;
  return (
    <Alert
      type="warning"
      showIcon
      title={words.unfinished(formats.count(bills))}
      action={<LinkButton to={`/pushes?partnerOrgId=${session.partnerOrgId}`}>{words.toPushes}</LinkButton>}
    />
  );
}

/** If no bill can be paid, offers next steps: other months, the bills to verify, or the stations that sent none. */
function NothingPayable({
  session,
  totals,
}: {
  readonly session: PaymentSessionDetail;
  readonly totals: PaymentCandidateTotals;
}) {
  const { payments } = useTexts();
  const { select: words } = payments;
  if (totals.selectable.bills > 0 || session.selection.chosen > 0) return null;
  const [month = ''] = session.months;
  const { partnerOrgId } = session;
  const ofMonth = session.months.length > 1 ? '' : `&billYearMonth=${month}`;
  const hasBills = totals.byObstacle.length > 0;
  const hasNotPayable = totals.notPayable.length > 0;
  return (
    <Alert
      type="info"
      showIcon
      title={hasNotPayable ? words.noPayable : hasBills ? words.allDone : words.noBills}
      action={
        <Flex gap={8} wrap>
          {hasNotPayable ? (
            <LinkButton to={`/bills?partnerOrgId=${partnerOrgId}${ofMonth}&state=TO_CHECK`}>
              {words.toVerify}
            </LinkButton>
          ) : null}
          {hasBills ? null : (
            <LinkButton to={`/missing?partnerOrgId=${partnerOrgId}&month=${month}`}>
              {words.toMissing}
            </LinkButton>
          )}
          <LinkButton to={`/pay?partnerOrgId=${partnerOrgId}`}>{words.otherMonths}</LinkButton>
        </Flex>
      }
    />
  );
}

/** Shows how many snapshots the server still has to compute for the months of the selection. */
function Preparing({ missing }: { missing: number }) {
  const { payments } = useTexts();
  const formats = useFormats();
  if (missing === 0) return null;
  return <Alert type="info" showIcon title={payments.select.preparing(formats.count(missing))} />;
}

/** Lists selected bills that can no longer be paid. They would make the submit fail, or be left out of the order. */
function BlockedBills({ session }: { session: PaymentSessionDetail }) {
  const { payments } = useTexts();
  const formats = useFormats();
  const select = useSelect(session.id, 'all');
  const path = { id: session.id };
  // Without such a bill, the list would read the whole selection in vain.
  const totals = useCandidateTotals(session.id, {});
  const hasBlocked = (totals.data?.blockedChosen ?? 0) > 0;
  const query = useInfiniteQuery({
    ...listPaymentCandidatesInfiniteOptions({
      path,
      query: { chosen: 'true', selectable: 'false', wait: 'false' },
    }),
    ...PAGED,
    initialPageParam: { path },
    // A failed submit releases its bills in a moment. Until then, they would wrongly be listed here.
    enabled: hasBlocked && session.selection.chosen > 0 && session.locks.held === 0,
  });
  useRefetchWithTotals(totals.isOutdated, query);
  const maySelect = useMaySelect(session);
  const blocked = query.data?.pages[0]?.items ?? [];
  if (!hasBlocked || blocked.length === 0 || session.selection.chosen === 0) return null;
  const more = query.hasNextPage ? '+' : '';
  return (
    <Alert
      type="warning"
      showIcon
      title={payments.select.blocked(formats.count(blocked.length) + more)}
      description={
        <ul style={{ margin: 0, paddingInlineStart: 20 }}>
          {blocked.slice(0, 10).map((bill) => (
            <li key={bill.id}>
              {payments.submit.failedBill(
                nameOf(bill),
                bill.billYearMonth,
                payments.reason(bill.obstacles[0]!),
              )}
            </li>
          ))}
        </ul>
      }
      action={
        maySelect ? (
          <Button
            loading={select.isPending}
            onClick={() => select.mutate({ change: 'REMOVE', unpayable: true })}
          >
            {payments.select.removeBlocked}
          </Button>
        ) : null
      }
    />
  );
}

/** The number and sum of the selected bills, and the submit. Only a revision must be discarded: it holds up its order. */
function SelectionSummary({ session }: { session: PaymentSessionDetail }) {
  const { payments } = useTexts();
  const { select: words, submit } = payments;
  const formats = useFormats();
  const { chosen } = session.selection;
  const maySelect = useMaySelect(session);
  const path = { id: session.id };
  // The server compares the shown figures with the selection (LST-9).
  const { toSubmit: expected } = session;
  const submitExpected = () => submitSession({ path, body: { expected } });
  return (
    <Card size="small" className="payment-sum">
      <Flex justify="space-between" align="center" gap={12} wrap>
        <Typography.Text strong role="status">
          {chosen === 0
            ? words.nothing
            : words.sum(formats.count(expected.billCount), formats.money(expected.amount))}
        </Typography.Text>
        <ConfirmButton
          key={session.paymentOrderVersionId}
          role="clerk"
          label={session.status === 'SUBMIT_FAILED' ? submit.again : submit.label}
          reason="none"
          disabled={chosen === 0 || !maySelect}
          run={submitExpected}
        >
          {session.mode === 'REVISE' ? (
            <ActionButton
              role="clerk"
              label={submit.discard}
              title={submit.discardTitle}
              about={submit.discardAbout}
              reason="none"
              run={() => cancelSession({ path, body: {} })}
            />
          ) : null}
        </ConfirmButton>
      </Flex>
    </Card>
  );
}

/** Why bills cannot be selected, with their number and their unpaid amount for each reason. */
function Reasons({
  totals,
  nothingDue,
}: {
  totals: PaymentCandidateTotals | undefined;
  nothingDue: boolean;
}) {
  const { payments, obstacles } = useTexts();
  const formats = useFormats();
  const reasons = totals?.byObstacle.filter(({ obstacle }) => isNothingDue(obstacle) === nothingDue) ?? [];
  return reasons.map(({ obstacle, bills, amount }) => (
    <div key={obstacle}>
      <BillStateTag state={stateOf(obstacle)} />{' '}
      <span>
        {payments.select.byReason(
          obstacles[obstacle],
          formats.count(bills),
          amount === '0.00' ? null : formats.money(amount),
        )}
      </span>{' '}
      <CureLink obstacle={obstacle} />
    </div>
  ));
}

interface FilteredProps {
  readonly session: PaymentSessionDetail;
  readonly filter: { readonly billYearMonth?: string; readonly stationSelection?: string };
}

/** Selects all bills of the filter at once, however many there are. */
function SelectAll({
  session,
  totals,
  filter,
}: FilteredProps & { readonly totals: PaymentCandidateTotals | undefined }) {
  const { payments } = useTexts();
  const { select: words } = payments;
  const formats = useFormats();
  const select = useSelect(session.id, 'all');
  const maySelect = useMaySelect(session);
  if (!maySelect || totals === undefined || totals.selectable.bills === 0) return null;
  const { bills, amount } = totals.selectable;
  const { billYearMonth, stationSelection } = filter;
  const requested = {
    ...(billYearMonth === undefined ? {} : { months: [billYearMonth] }),
    ...(stationSelection === undefined ? {} : { stationSelection }),
  };
  return (
    <Flex gap={8} wrap>
      <Button
        loading={select.isPending || totals.outdated}
        onClick={() => select.mutate({ change: 'ADD', ...requested })}
      >
        {words.all(formats.count(bills), formats.money(amount))}
      </Button>
      {session.selection.chosen === 0 ? null : (
        <Button type="text" onClick={() => select.mutate({ change: 'REMOVE', ...requested })}>
          {words.none}
        </Button>
      )}
      {select.isPending ? <LateHint>{words.changing}</LateHint> : null}
    </Flex>
  );
}

function Candidates({ session, view, filter }: FilteredProps & { readonly view: View }) {
  const { payments, bills } = useTexts();
  const { select: words } = payments;
  const path = { id: session.id };
  const query = { ...filter, ...VIEWS[view], ...useDifferingFilter() };
  const totals = useCandidateTotals(session.id, filter);
  const list = useInfiniteQuery({
    ...listPaymentCandidatesInfiniteOptions({ path, query: { ...query, wait: 'false' } }),
    ...PAGED,
    initialPageParam: { path },
    enabled: view !== 'others' || !totals.isAddingUp,
  });
  useRefetchWithTotals(totals.isOutdated, list);
  const emptyTexts = {
    payable: words.emptyPayable,
    others: words.emptyOthers,
    nothingDue: words.emptyNothingDue,
    selected: words.emptySelected,
  };
  const hasProposals = list.data?.pages.some(({ items }) => items.some(({ proposal }) => proposal !== null));
  const maySelect = useMaySelect(session);
  // While all bills of a filter are being selected, the ticks in the list are out of date.
  const isOutdated = useIsMutating({ mutationKey: ['selection', session.id, 'all'] }) > 0;
  const canTick = view === 'payable' || view === 'selected';
  return (
    <RecordTable<PaymentCandidate>
      query={list}
      label={words.household}
      emptyText={emptyTexts[view]}
      rowKey="id"
      actions={<ExportButtons list={`payment-sessions/${session.id}/candidates`} filters={query} />}
      columns={[
        ...(!canTick
          ? []
          : [
              {
                title: '',
                render: (_: unknown, bill: PaymentCandidate) => (
                  <BillCheckbox sessionId={session.id} bill={bill} disabled={!maySelect || isOutdated} />
                ),
              },
            ]),
        {
          title: words.household,
          render: (_, bill) => (
            <>
              <StationCell {...bill} month={bill.billYearMonth} />
              <OverpaidAtStation amount={bill.overpaidAtStation} />
            </>
          ),
        },
        { title: bills.month, dataIndex: 'billYearMonth' },
        { title: bills.rent, align: 'right', render: (_, bill) => <Amount value={bill.rent} /> },
        ...(hasProposals
          ? [
              {
                title: words.proposal,
                align: 'right' as const,
                render: (_: unknown, bill: PaymentCandidate) => <Amount value={bill.proposal} />,
              },
            ]
          : []),
        {
          title: words.payableAmount,
          align: 'right',
          render: (_, bill) => <Amount value={bill.currentPayable} strong={canTick} />,
        },
        {
          title: bills.verification,
          render: (_, bill) => <DespiteDifference despite={bill.verifiedDespite} />,
        },
        ...(view === 'payable'
          ? []
          : [
              {
                title: bills.state,
                render: (_: unknown, bill: PaymentCandidate) => (
                  <>
                    <StateAndReasons {...bill} />
                    {bill.heldBy === null ? null : <HolderText heldBy={bill.heldBy} />}
                  </>
                ),
              },
            ]),
      ]}
    />
  );
}

interface BillCheckboxProps {
  readonly sessionId: string;
  readonly bill: PaymentCandidate;
  readonly disabled: boolean;
}

function BillCheckbox({ sessionId, bill, disabled }: BillCheckboxProps) {
  const { payments } = useTexts();
  const select = useSelect(sessionId, 'one');
  // Show the user's click at once, before the list is reloaded.
  const isChecked = select.isPending ? select.variables.change === 'ADD' : bill.chosen;
  return (
    <Checkbox
      aria-label={payments.select.one(nameOf(bill), bill.billYearMonth)}
      checked={isChecked}
      disabled={disabled || select.isPending}
      onChange={({ target }) =>
        select.mutate({ change: target.checked ? 'ADD' : 'REMOVE', partnerBillIds: [bill.partnerBillId] })
      }
    />
  );
}

function nameOf(bill: PaymentCandidate): string {
  return bill.householdName ?? bill.partnerStationNo ?? bill.platformStationNo ?? '–';
}
