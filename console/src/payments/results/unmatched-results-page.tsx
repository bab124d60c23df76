/** Payment results that did not fit the books, newest first. A clerk books or dismisses them here (RES-4). */
import { useInfiniteQuery } from '@tanstack/react-query';
import { Checkbox } from 'antd';
import { useState } from 'react';
import { Link } from 'react-router';
import { UNMATCHED_STATUSES } from '../../../../src/domain/payments/results/unmatched-result.ts';
import { listUnmatchedResultsInfiniteOptions, type UnmatchedResult } from '../../api/client.ts';
import { PAGED } from '../../api/paged.ts';
import { useFilters } from '../../filters.ts';
import { useFormats } from '../../formats.ts';
import { orderPath } from '../../links.ts';
import { Amount } from '../../parts/amount.tsx';
import { ExportButtons } from '../../parts/export-buttons.tsx';
import { ChoiceField, MonthField, PartnerField, StationsField } from '../../parts/filter-fields.tsx';
import { Page } from '../../parts/page.tsx';
import { RecordTable } from '../../parts/record-table.tsx';
import { StateTag, type Tone } from '../../parts/state-tag.tsx';
import { StationCell } from '../../parts/station-cell.tsx';
import { useTexts } from '../../texts/language.ts';
import { useHasRole } from '../../use-has-role.ts';
import { DecideButtons, type Decided, DecidedNotice } from './decide-results.tsx';

const TONES: Readonly<Record<UnmatchedResult['status'], Tone>> = {
  OPEN: 'warn',
  BOOKED: 'good',
  DISMISSED: 'neutral',
};

export function UnmatchedResultsPage() {
  const { unmatched: words, filters: labels, unmatchedStatuses, mismatches } = useTexts();
  const formats = useFormats();
  const [chosen, change] = useFilters([
    'status',
    'partnerOrgId',
    'paymentOrderId',
    'billYearMonth',
    'stationSelection',
  ]);
  const filters = { ...chosen, status: UNMATCHED_STATUSES.find((status) => status === chosen.status) };
  const query = useInfiniteQuery({ ...listUnmatchedResultsInfiniteOptions({ query: filters }), ...PAGED });
  const [tickedIds, setTickedIds] = useState<ReadonlySet<string>>(new Set());
  const [decided, setDecided] = useState<Decided | null>(null);
  const isClerk = useHasRole('clerk');
  const open =
    query.data?.pages.flatMap(({ items }) => items).filter(({ status }) => status === 'OPEN') ?? [];
  // A result that a filter hides is not decided, even if it was ticked before.
  const ticked = open.filter(({ id }) => tickedIds.has(id));
  const tick = (results: readonly UnmatchedResult[]) => setTickedIds(new Set(results.map(({ id }) => id)));
  const tickColumn = {
    title: (
      <Checkbox
        aria-label={words.selectShown}
        disabled={open.length === 0}
        checked={open.length > 0 && ticked.length === open.length}
        onChange={({ target }) => tick(target.checked ? open : [])}
      />
    ),
    render: (_: unknown, result: UnmatchedResult) =>
      result.status === 'OPEN' ? (
        <Checkbox
          aria-label={words.select(
            result.householdName ?? result.partnerStationNo ?? result.orderNo,
            result.billYearMonth ?? '',
          )}
          checked={tickedIds.has(result.id)}
          onChange={({ target }) =>
            tick(target.checked ? [...ticked, result] : ticked.filter(({ id }) => id !== result.id))
          }
        />
      ) : null,
  };
  return (
    <Page
      title={words.title}
      about={words.about}
      actions={<ExportButtons list="unmatched-results" filters={filters} />}
    >
      <div className="filters">
        <ChoiceField
          label={labels.state}
          choices={unmatchedStatuses}
          value={filters.status}
          onChange={(status) => change({ status })}
        />
        <PartnerField value={filters.partnerOrgId} onChange={(partnerOrgId) => change({ partnerOrgId })} />
        <MonthField value={filters.billYearMonth} onChange={(billYearMonth) => change({ billYearMonth })} />
        <StationsField
          value={filters.stationSelection}
          onChange={(stationSelection) => change({ stationSelection })}
        />
        {filters.paymentOrderId === undefined ? null : (
          <Checkbox checked onChange={() => change({ paymentOrderId: undefined })}>
            {words.ofOrder}
          </Checkbox>
        )}
      </div>
      {decided === null ? null : <DecidedNotice decided={decided} />}
      <RecordTable<UnmatchedResult>
        query={query}
        label={words.title}
        emptyText={words.empty}
        rowKey="id"
        actions={
          open.length === 0 ? undefined : (
            <DecideButtons
              ticked={ticked}
              all={query.hasNextPage ? { filters, newestId: open[0]!.id } : null}
              onDecided={(outcome) => {
                setDecided(outcome);
                tick([]);
              }}
            />
          )
        }
        columns={[
          ...(isClerk ? [tickColumn] : []),
          {
            title: words.station,
            render: (_, result) =>
              result.billYearMonth === null ? (
                (result.namedAs ?? '–')
              ) : (
                <StationCell {...result} month={result.billYearMonth} />
              ),
          },
          { title: labels.month, render: (_, { billYearMonth }) => billYearMonth ?? '–' },
          {
            title: words.order,
            render: (_, { paymentOrderId, orderNo, partnerName }) => (
              <>
                <Link to={orderPath(paymentOrderId)}>{orderNo}</Link>
                <div className="soft">{partnerName}</div>
              </>
            ),
          },
          { title: words.reported, render: (_, result) => <Reported result={result} /> },
          { title: words.amount, align: 'right', render: (_, { amount }) => <Amount value={amount} /> },
          {
            title: words.books,
            align: 'right',
            render: (_, { billAmount, paidAmount }) => (
              <>
                <Amount value={billAmount} /> / <Amount value={paidAmount} />
              </>
            ),
          },
          {
            title: words.mismatch,
            render: (_, { mismatch, receivedFrom, createTime }) => (
              <>
                {mismatches[mismatch]}
                <div className="soft">{words.received(receivedFrom, formats.time(createTime))}</div>
              </>
            ),
          },
          { title: labels.state, render: (_, result) => <Status result={result} /> },
        ]}
      />
    </Page>
  );
}

function Reported({ result: { outcome, resultTime, bankReason } }: { result: UnmatchedResult }) {
  const { resultOutcomes } = useTexts();
  const formats = useFormats();
  return (
    <>
      {resultOutcomes[outcome]} {bankReason}
      {resultTime === null ? null : <div className="soft">{formats.time(resultTime)}</div>}
    </>
  );
}

function Status({ result: { status, decidedBy, decidedTime, decisionReason } }: { result: UnmatchedResult }) {
  const { unmatched: words, unmatchedStatuses } = useTexts();
  const formats = useFormats();
  return (
    <>
      <StateTag tone={TONES[status]}>{unmatchedStatuses[status]}</StateTag>
      {decidedTime === null ? null : (
        <div className="soft">
          <div>{decisionReason ?? words.sentAgain}</div>
          {words.received(decidedBy ?? '', formats.time(decidedTime))}
        </div>
      )}
    </>
  );
}
