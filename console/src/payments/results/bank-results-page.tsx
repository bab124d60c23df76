/**
 * The list of bank results, newest first. By default it shows the open results, which a clerk must book or dismiss
 * (RES-4).
 */

import { useInfiniteQuery } from '@tanstack/react-query';
import { Checkbox, Flex } from 'antd';
import { useState } from 'react';
import { Link } from 'react-router';
import { maskedAccount } from '../../../../src/domain/masked.ts';
import { BANK_RESULT_STATUSES } from '../../../../src/domain/payments/results/unmatched-result.ts';
import { listPaymentReportsInfiniteOptions, type PaymentReport } from '../../api/client.ts';
import { PAGED } from '../../api/paged.ts';
import { useFilters } from '../../filters.ts';
import { useFormats } from '../../formats.ts';
import { orderPath, roofPath } from '../../links.ts';
import { Amount } from '../../parts/amount.tsx';
import { ExportButtons } from '../../parts/export-buttons.tsx';
import { ChoiceField, MonthField, PartnerField, StationsFilter } from '../../parts/filter-fields.tsx';
import { Page } from '../../parts/page.tsx';
import { RecordTable } from '../../parts/record-table.tsx';
import { StationCell } from '../../parts/station-cell.tsx';
import { useTexts } from '../../texts/language.ts';
import { useHasRole } from '../../use-has-role.ts';
import { AssignBankResult } from './assign-bank-result.tsx';
import { BankResultTag, Reported } from './bank-result-cells.tsx';
import { ChangeBankResult } from './change-bank-result.tsx';
import { DecideButtons, type Decided, DecidedNotice } from './decide-results.tsx';
import { DecideTransfer } from './decide-transfer.tsx';
import { FinalReasons, TeachFinalReason } from './final-reasons.tsx';

/** The value of the URL's `status` parameter that shows bank results in every status. */
const ALL = 'ALL';

export function BankResultsPage() {
  const { unmatched: words, bankResults, filters: labels, bankResultStatuses } = useTexts();
  const formats = useFormats();
  const [chosen, change] = useFilters([
    'status',
    'partnerOrgId',
    'paymentOrderId',
    'billYearMonth',
    'stationSelection',
  ]);
  const filters = {
    ...chosen,
    status: BANK_RESULT_STATUSES.find((status) => status === (chosen.status ?? 'OPEN')),
  };
  const query = useInfiniteQuery({ ...listPaymentReportsInfiniteOptions({ query: filters }), ...PAGED });
  const [tickedIds, setTickedIds] = useState<ReadonlySet<string>>(new Set());
  const [decided, setDecided] = useState<Decided | null>(null);
  const isClerk = useHasRole('clerk');
  const open =
    query.data?.pages.flatMap(({ items }) => items).filter(({ status }) => status === 'OPEN') ?? [];
  // A result that a filter hides is not decided, even if it was ticked before.
  const ticked = open.filter(({ id }) => tickedIds.has(id));
  const tick = (results: readonly PaymentReport[]) => setTickedIds(new Set(results.map(({ id }) => id)));
  const tickColumn = {
    title: (
      <Checkbox
        aria-label={words.selectShown}
        disabled={open.length === 0}
        checked={open.length > 0 && ticked.length === open.length}
        onChange={({ target }) => tick(target.checked ? open : [])}
      />
    ),
    render: (_: unknown, result: PaymentReport) =>
      result.status === 'OPEN' ? (
        <Checkbox
          aria-label={words.select(
            result.householdName ?? result.partnerStationNo ?? bankResults.bankResult(result.id),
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
      title={bankResults.title}
      about={bankResults.about}
      actions={<ExportButtons list="payment-reports" filters={filters} />}
    >
      <div className="filters">
        <ChoiceField
          label={labels.state}
          choices={{ [ALL]: bankResults.all, ...bankResultStatuses }}
          value={filters.status ?? ALL}
          onChange={(status) => change({ status: status ?? ALL })}
        />
        <PartnerField value={filters.partnerOrgId} onChange={(partnerOrgId) => change({ partnerOrgId })} />
        <MonthField value={filters.billYearMonth} onChange={(billYearMonth) => change({ billYearMonth })} />
        <StationsFilter />
        {filters.paymentOrderId === undefined ? null : (
          <Checkbox checked onChange={() => change({ paymentOrderId: undefined })}>
            {words.ofOrder}
          </Checkbox>
        )}
      </div>
      {decided === null ? null : <DecidedNotice decided={decided} />}
      <RecordTable<PaymentReport>
        query={query}
        label={bankResults.title}
        emptyText={filters.status === 'OPEN' ? words.empty : bankResults.empty}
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
          ...(isClerk && open.length > 0 ? [tickColumn] : []),
          { title: words.station, render: (_, bankResult) => <Household bankResult={bankResult} /> },
          { title: labels.month, render: (_, { billYearMonth }) => billYearMonth ?? '–' },
          {
            title: words.order,
            render: (_, { paymentOrderId, orderNo, partnerName }) => (
              <>
                {paymentOrderId === null ? '–' : <Link to={orderPath(paymentOrderId)}>{orderNo}</Link>}
                <div className="soft">{partnerName}</div>
              </>
            ),
          },
          { title: words.reported, render: (_, bankResult) => <Reported bankResult={bankResult} /> },
          {
            title: words.amount,
            // Other lists have a payment beside its return, its duplicate or its failed attempt, so their sum means nothing.
            ...(filters.status === 'OPEN' && { total: ({ amount }: PaymentReport) => amount }),
            align: 'right',
            render: (_, { amount, wholeAmount }) => (
              <>
                <Amount value={amount} />
                {wholeAmount === null ? null : (
                  <div className="soft">{bankResults.whole(formats.money(wholeAmount))}</div>
                )}
              </>
            ),
          },
          {
            title: words.books,
            align: 'right',
            render: (_, { billAmount, paidAmount }) =>
              billAmount === null ? (
                '–'
              ) : (
                <>
                  <Amount value={billAmount} /> /<br />
                  <Amount value={paidAmount} />
                </>
              ),
          },
          { title: labels.state, render: (_, bankResult) => <Status bankResult={bankResult} /> },
          { title: bankResults.source, render: (_, bankResult) => <Source bankResult={bankResult} /> },
        ]}
      />
      <FinalReasons />
    </Page>
  );
}

function Household({ bankResult }: { bankResult: PaymentReport }) {
  const { bankResults: words, unknownPayment } = useTexts();
  const { billYearMonth, namedAs, holder, accountLastFour, status, fittingStations } = bankResult;
  return (
    <>
      {billYearMonth === null ? (namedAs ?? '–') : <StationCell {...bankResult} month={billYearMonth} />}
      {holder === null || (status === 'BOOKED' && holder === bankResult.householdName) ? null : (
        <div className="soft marks">
          {words.holder(holder)} {accountLastFour && maskedAccount(accountLastFour)}
        </div>
      )}
      {status === 'OPEN' && fittingStations.length > 0 ? (
        <div className="marks">
          {unknownPayment.holds}
          {fittingStations.map(({ platformStationId: id, platformStationNo }) => (
            <div key={id}>
              <Link to={roofPath(id)}>{platformStationNo ?? id}</Link>
            </div>
          ))}
        </div>
      ) : null}
    </>
  );
}

function Source({
  bankResult: { id, source, fileRow, receivedFrom, createTime },
}: {
  bankResult: PaymentReport;
}) {
  const { bankResults: words, unmatched, bankResultSources } = useTexts();
  const formats = useFormats();
  return (
    <>
      {words.bankResult(id)}{' '}
      <span className="soft">
        {source && bankResultSources[source]} {fileRow && source !== 'BANK' && words.fileRow(fileRow)}
      </span>
      <div className="soft">{unmatched.received(receivedFrom, formats.time(createTime))}</div>
    </>
  );
}

/**
 * Whether "Book to months" is offered. A payment that matches an order's bill has it too, because it may really be a
 * manual payment for another month.
 */
function isAssignable({ namedAs, orderBillId, outcome }: PaymentReport): boolean {
  return namedAs === null ? orderBillId !== null && outcome === 'PAID' : outcome !== 'UNCLEAR';
}

function Status({ bankResult }: { bankResult: PaymentReport }) {
  const { bankResults: words, unmatched, mismatches } = useTexts();
  const formats = useFormats();
  const { status, mismatch, repeatOfId, decidedBy, decidedTime, decisionReason } = bankResult;
  return (
    <Flex gap="0 6px" align="center" wrap className="marks">
      <BankResultTag status={status} />
      {status === 'OPEN' && bankResult.outcome === 'UNCLEAR' ? <div>{words.ifCorrected}</div> : null}
      {status === 'REPEAT' && repeatOfId !== null ? <div>{words.repeats(repeatOfId)}</div> : null}
      {mismatch === null ? null : (
        <div className={status === 'OPEN' ? undefined : 'soft'}>{mismatches[mismatch]}</div>
      )}
      {decidedTime === null || (decisionReason ?? mismatch) === null ? null : (
        <div className="soft">
          <div>{decisionReason ?? unmatched.sentAgain}</div>
          {unmatched.received(decidedBy ?? '', formats.time(decidedTime))}
        </div>
      )}
      <Flex gap={4} wrap>
        {bankResult.orderBillId === null ? (
          <ChangeBankResult bankResult={bankResult} />
        ) : (
          <DecideTransfer bankResult={bankResult} />
        )}
        {status === 'OPEN' && isAssignable(bankResult) ? <AssignBankResult bankResult={bankResult} /> : null}
        {mismatch === 'UNCERTAIN_FAILURE' && status !== 'DISMISSED' ? (
          <TeachFinalReason bankReason={bankResult.bankReason ?? ''} />
        ) : null}
      </Flex>
    </Flex>
  );
}
