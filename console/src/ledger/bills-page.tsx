/** The partners' bills, with their verification and payment status. */
import { useInfiniteQuery } from '@tanstack/react-query';
import { Alert, Button, Tag, Tooltip } from 'antd';
import { useState } from 'react';
import { PAYABLE_STATUSES } from '../../../src/domain/ledger/payment-status.ts';
import type { ComparisonFilter } from '../../../src/domain/ledger/verification.ts';
import { listPartnerBillsInfiniteOptions, type PartnerBill } from '../api/client.ts';
import { PAGED } from '../api/paged.ts';
import { useFilters } from '../filters.ts';
import { ImportButton } from '../imports/import-button.tsx';
import { Amount } from '../parts/amount.tsx';
import { ExportButtons } from '../parts/export-buttons.tsx';
import { ChoiceField, MonthField, PartnerField, StationsField } from '../parts/filter-fields.tsx';
import { LinkButton } from '../parts/link-button.tsx';
import { WithRole } from '../parts/missing-roles.tsx';
import { NoteCell } from '../parts/note-cell.tsx';
import { Page } from '../parts/page.tsx';
import { RecordTable } from '../parts/record-table.tsx';
import { StationCell } from '../parts/station-cell.tsx';
import { HolderText } from '../payments/locks/holder-text.tsx';
import { CompanyFilter } from '../stations/company-filter.tsx';
import { PartnerCell } from '../stations/partner-cell.tsx';
import { BILL_STAGES, PauseNotice } from '../tasks/pause-notice.tsx';
import type { BillPart, LostVerification, PaymentStatus, Verification } from '../texts/codes.ts';
import { useTexts } from '../texts/language.ts';
import { useHasRole } from '../use-has-role.ts';
import { ApproveProposals, approvalNeededBy } from './approve-proposals.tsx';
import { BillFacts, Proposal, VerdictMarks } from './bill-facts.tsx';
import { PaymentState, stoppedBillsOf } from './payment-state.tsx';
import { UndecidedNotice, useUndecidedBills, VerifyTogetherButton } from './undecided-bills.tsx';
import { BillDifference, householdOf, takesVerdict, VerdictButton } from './verdict-button.tsx';

export function BillsPage() {
  const { bills: words, bulk, parts, payments, filters: labels, verifications, paymentStatuses } = useTexts();
  const [filters, change] = useFilters([
    'partnerOrgId',
    'projectCompanyId',
    'billYearMonth',
    'verification',
    'paymentStatus',
    'part',
    'stationSelection',
    'lostVerification',
    'comparison',
    'platformStationId',
    'lacksAccount',
  ]);
  const { verifying, differences, proposals, paying } = useTexts();
  // `part` is a part of the month's amount on the start page, such as PAYABLE. This list cannot filter by PROCESSING.
  const { PROCESSING: _processing, ...billParts } = parts;
  // The field "payment status" below sets `part`. `paymentStatus` comes only from the address, and is shown as a tag.
  const listFilters = {
    ...filters,
    verification: filters.verification as Verification | undefined,
    paymentStatus: filters.paymentStatus as PaymentStatus | undefined,
    part: filters.part as BillPart | undefined,
    lostVerification: filters.lostVerification as LostVerification | undefined,
    comparison: filters.comparison as ComparisonFilter | undefined,
    lacksAccount: filters.lacksAccount as 'true' | undefined,
  };
  const query = useInfiniteQuery({
    ...listPartnerBillsInfiniteOptions({ query: { ...listFilters, wait: 'false' } }),
    ...PAGED,
  });
  const totals = useUndecidedBills(listFilters);
  const isClerk = useHasRole('clerk');
  const [tickedIds, setTickedIds] = useState<readonly string[]>([]);
  const rows = query.data?.pages.flatMap(({ items }) => items) ?? [];
  // A tick counts only while its bill is in the list.
  const tickedRows = rows.filter((bill) => tickedIds.includes(bill.id) && canBeTicked(bill));
  const ticked = tickedRows.filter(takesVerdict);
  const stopped = stoppedBillsOf(tickedRows.filter(canBeApproved));
  const isAllDecided =
    filters.verification === 'VERIFIED' ||
    (totals !== undefined && Object.values(totals).every(({ bills }) => bills === 0));
  return (
    <Page
      title={words.title}
      about={words.about}
      actions={
        <>
          {ticked.length === 0 ? null : (
            <VerdictButton
              bills={ticked}
              label={verifying.chosen(String(ticked.length))}
              button={{ type: 'primary' }}
              onSaved={() => setTickedIds([])}
            />
          )}
          {stopped.length === 0 ? null : (
            <ApproveProposals
              bills={stopped}
              label={proposals.chosen(String(stopped.length))}
              button={{}}
              onSaved={() => setTickedIds([])}
            />
          )}
          <VerifyTogetherButton choice={listFilters} totals={totals} isMain={ticked.length === 0} />
          <ImportButton kind="bills" partnerOrgId={filters.partnerOrgId} />
          <WithRole role="clerk" label={payments.start.payThese}>
            <PayThese filters={filters} isMain={isAllDecided && ticked.length === 0} />
          </WithRole>
          <ExportButtons list="partner-bills" filters={filters} />
        </>
      }
    >
      <PauseNotice partnerOrgId={filters.partnerOrgId} stages={BILL_STAGES} />
      <div className="filters">
        <PartnerField value={filters.partnerOrgId} onChange={(partnerOrgId) => change({ partnerOrgId })} />
        <CompanyFilter
          value={filters.projectCompanyId}
          onChange={(projectCompanyId) => change({ projectCompanyId })}
        />
        <MonthField value={filters.billYearMonth} onChange={(billYearMonth) => change({ billYearMonth })} />
        <ChoiceField
          label={labels.verification}
          choices={verifications}
          value={filters.verification}
          onChange={(verification) => change({ verification })}
        />
        <ChoiceField
          label={bulk.compared}
          choices={verifying.comparisons}
          value={filters.comparison}
          onChange={(comparison) => change({ comparison })}
        />
        <ChoiceField
          label={labels.paymentStatus}
          choices={billParts}
          value={filters.part}
          onChange={(part) => change({ part })}
        />
        {listFilters.paymentStatus === undefined ? null : (
          <Tag closable onClose={() => change({ paymentStatus: null })} style={{ alignSelf: 'center' }}>
            {paymentStatuses[listFilters.paymentStatus]}
          </Tag>
        )}
        <ChoiceField
          label={bulk.lostVerification}
          choices={bulk.lostVerifications}
          value={filters.lostVerification}
          onChange={(lostVerification) => change({ lostVerification })}
        />
        <StationsField
          value={filters.stationSelection}
          onChange={(stationSelection) => change({ stationSelection })}
        />
        {filters.lacksAccount === undefined ? null : (
          <Tag closable onClose={() => change({ lacksAccount: null })} style={{ alignSelf: 'center' }}>
            {paying.lacksAccount}
          </Tag>
        )}
        {filters.platformStationId === undefined ? null : (
          <Tag closable onClose={() => change({ platformStationId: null })} style={{ alignSelf: 'center' }}>
            {verifying.oneStation}
          </Tag>
        )}
      </div>
      {filters.lacksAccount === undefined ? null : (
        <Alert type="info" showIcon title={paying.lacksAccountLate} />
      )}
      <UndecidedNotice choice={listFilters} totals={totals} show={change} />
      <RecordTable<PartnerBill>
        query={query}
        label={words.title}
        emptyText={words.empty}
        rowKey="id"
        expandable={{
          expandedRowRender: (bill) => <BillFacts bill={bill} />,
          columnTitle: verifying.details,
        }}
        {...(isClerk
          ? {
              rowSelection: {
                selectedRowKeys: tickedRows.map(({ id }) => id),
                onChange: (ids) => setTickedIds(ids.map(String)),
                getCheckboxProps: (bill) => ({
                  disabled: !canBeTicked(bill),
                  'aria-label': verifying.tick(householdOf(bill), bill.billYearMonth),
                }),
              },
            }
          : {})}
        columns={[
          { title: words.station, render: (_, bill) => <StationCell {...bill} month={bill.billYearMonth} /> },
          { title: labels.partnerAndCompany, render: (_, row) => <PartnerCell {...row} /> },
          { title: words.month, dataIndex: 'billYearMonth' },
          { title: words.rent, align: 'right', render: (_, bill) => <Amount value={bill.rent} /> },
          {
            title: proposals.proposal,
            hidden: rows.every(({ paymentBasis }) => paymentBasis === 'RENT'),
            align: 'right',
            render: (_, bill) => <Proposal bill={bill} />,
          },
          {
            title: differences.difference,
            align: 'right',
            render: (_, bill) => <BillDifference bill={bill} />,
          },
          {
            title: words.verification,
            render: (_, bill) => (
              <>
                {bill.partnerQueryStatus === null ? '–' : verifications[bill.partnerQueryStatus]}
                {takesVerdict(bill) ? (
                  <VerdictButton
                    bills={[bill]}
                    label={verifying.one}
                    button={{ type: 'link', size: 'small' }}
                  />
                ) : null}
                <VerdictMarks bill={bill} />
              </>
            ),
          },
          { title: words.status, render: (_, bill) => <PaymentState bill={bill} /> },
          {
            title: words.payable,
            align: 'right',
            render: (_, bill) => <Amount value={bill.currentPayable} />,
          },
          { title: words.paid, align: 'right', render: (_, bill) => <Amount value={bill.paidAmount} /> },
          { title: payments.heldBy, render: (_, bill) => <HolderText heldBy={bill.heldBy} /> },
          { title: words.notes, render: (_, bill) => <NoteCell {...bill} month={bill.billYearMonth} /> },
        ]}
      />
    </Page>
  );
}

function canBeTicked(bill: PartnerBill): boolean {
  return takesVerdict(bill) || canBeApproved(bill);
}

function canBeApproved(bill: PartnerBill): boolean {
  return approvalNeededBy(bill) === 'PROPOSAL' && !bill.proposalCheck!.crossesPeriods;
}

/** The filter values with which this list can contain payable bills. Filters that are not named here do not matter. */
const PAYABLE_FILTERS = {
  part: ['PAYABLE', 'PAYMENT_FAILED'],
  paymentStatus: PAYABLE_STATUSES,
  verification: ['VERIFIED'],
  lostVerification: [],
  lacksAccount: [],
} as const satisfies Record<string, readonly string[]>;

/** Starts a selection of bills for payment with this page's filters. Disabled if they exclude all payable bills. */
function PayThese({
  filters,
  isMain,
}: {
  filters: Readonly<Record<string, string | undefined>>;
  isMain: boolean;
}) {
  const { payments } = useTexts();
  const label = payments.start.payThese;
  const mayContainPayable = Object.entries(PAYABLE_FILTERS).every(
    ([name, values]: [string, readonly string[]]) =>
      filters[name] === undefined || values.includes(filters[name]),
  );
  if (!mayContainPayable)
    return (
      <Tooltip title={payments.start.notPayable}>
        <Button disabled>{label}</Button>
      </Tooltip>
    );
  const paymentFilters = ['partnerOrgId', 'billYearMonth', 'stationSelection', 'projectCompanyId'].flatMap(
    (name) => (filters[name] === undefined ? [] : [[name, filters[name]]]),
  );
  return (
    <LinkButton type={isMain ? 'primary' : 'default'} to={`/pay?${new URLSearchParams(paymentFilters)}`}>
      {label}
    </LinkButton>
  );
}
