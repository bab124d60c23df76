/** The partners' bills, each with its one state. */

import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { Button, Tag, Tooltip } from 'antd';
import { useState } from 'react';
import { showsReason } from '../../../src/domain/obstacles/bill-state.ts';
import { OBSTACLE_CODES, stateOf } from '../../../src/domain/obstacles/obstacles.ts';
import {
  type ListPartnerBillsData,
  listPartnerBillsInfiniteOptions,
  type PartnerBill,
  showPartnerBillTotalsOptions,
} from '../api/client.ts';
import { PAGED } from '../api/paged.ts';
import { useFilters } from '../filters.ts';
import { ImportButton } from '../imports/import-button.tsx';
import { Amount } from '../parts/amount.tsx';
import { ChoiceField } from '../parts/filter-fields.tsx';
import { LinkButton } from '../parts/link-button.tsx';
import { ListPage } from '../parts/list-page.tsx';
import { WithRole } from '../parts/missing-roles.tsx';
import { NoteCell } from '../parts/note-cell.tsx';
import { Totals } from '../parts/record-table.tsx';
import { StationCell } from '../parts/station-cell.tsx';
import { PartnerCell } from '../stations/partner-cell.tsx';
import { BILL_STAGES, PauseNotice } from '../tasks/pause-notice.tsx';
import { useTexts } from '../texts/language.ts';
import { useHasRole } from '../use-has-role.ts';
import { ApproveProposals, approvalNeededBy } from './approve-proposals.tsx';
import { BillFacts, Proposal, VerdictMarks } from './bill-facts.tsx';
import { BillFilters, DifferencesFilter, useBillFilters } from './bill-filters.tsx';
import { PaymentState, stoppedBillsOf } from './payment-state.tsx';
import { UndecidedNotice, useUndecidedBills, VerifyTogetherButton } from './undecided-bills.tsx';
import { BillDifference, householdOf, takesVerdict, VerdictButton } from './verdict-button.tsx';

type Query = NonNullable<ListPartnerBillsData['query']>;

export function BillsPage() {
  const { bills: words, bulk, payments, filters: labels, verifying, differences, proposals } = useTexts();
  const { billStates, obstacles, verifications } = useTexts();
  const [own, change] = useFilters([
    'state',
    'obstacle',
    'comparison',
    'platformStationId',
    'verification',
    'lostVerification',
    'askedAgain',
    'part',
  ]);
  const filters = { ...useBillFilters(), ...own };
  const listFilters = filters as Pick<Query, keyof typeof filters>;
  const { state, obstacle, verification, lostVerification } = listFilters;
  // Stations without a bill have a page of their own.
  const { NO_BILL: _noBill, ...states } = billStates;
  const reasons = OBSTACLE_CODES.filter(
    (code) => showsReason(stateOf(code)) && (state ?? stateOf(code)) === stateOf(code),
  );
  // Only links set these filters.
  const linked = Object.entries({
    platformStationId: filters.platformStationId && verifying.oneStation,
    verification: verification && verifications[verification],
    askedAgain: filters.askedAgain && verifying.askedAgain,
    lostVerification: lostVerification && bulk.lostVerifications[lostVerification],
    part: filters.part && words.ofLink,
  });
  const query = useInfiniteQuery({
    ...listPartnerBillsInfiniteOptions({ query: { ...listFilters, wait: 'false' } }),
    ...PAGED,
  });
  const totals = useUndecidedBills(listFilters);
  const sums = useQuery({ ...showPartnerBillTotalsOptions({ query: listFilters }), staleTime: 0 }).data;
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
    <ListPage<PartnerBill>
      words={words}
      list="partner-bills"
      filters={filters}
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
        </>
      }
      query={query}
      rowKey="id"
      totals={
        sums ? (
          sums.isComplete && (
            <Totals
              count={sums.bills}
              sums={(['rent', 'unpaid', 'paid'] as const).map((name) => ({
                name: words[name],
                amount: sums[name],
              }))}
            />
          )
        ) : (
          <div className="totals">…</div>
        )
      }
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
        { title: words.state, render: (_, bill) => <PaymentState bill={bill} /> },
        {
          title: words.verification,
          render: (_, bill) => (
            <>
              {takesVerdict(bill) ? (
                <VerdictButton
                  bills={[bill]}
                  label={bill.state === 'TO_CHECK' ? verifying.one : verifying.again}
                  button={{ type: 'link', size: 'small' }}
                />
              ) : null}
              <VerdictMarks bill={bill} />
            </>
          ),
        },
        {
          title: words.payable,
          align: 'right',
          render: (_, bill) => <Amount value={bill.currentPayable} />,
        },
        { title: words.paid, align: 'right', render: (_, bill) => <Amount value={bill.paidAmount} /> },
        { title: words.notes, render: (_, bill) => <NoteCell {...bill} month={bill.billYearMonth} /> },
      ]}
    >
      <PauseNotice partnerOrgId={filters.partnerOrgId} stages={BILL_STAGES} />
      <BillFilters>
        <DifferencesFilter isSet={false} />
        <ChoiceField
          label={words.state}
          choices={states}
          value={state}
          onChange={(chosen) => change({ state: chosen, obstacle: null })}
        />
        {reasons.length === 0 ? null : (
          <ChoiceField
            label={words.reason}
            choices={Object.fromEntries(
              [...reasons, obstacle ?? []].flat().map((code) => [code, obstacles[code]]),
            )}
            value={obstacle}
            onChange={(chosen) => change({ obstacle: chosen })}
          />
        )}
        <ChoiceField
          label={bulk.compared}
          choices={verifying.comparisons}
          value={filters.comparison}
          onChange={(comparison) => change({ comparison })}
        />
        {linked.map(([name, text]) =>
          text ? (
            <Tag key={name} closable onClose={() => change({ [name]: null })} style={{ alignSelf: 'center' }}>
              {text}
            </Tag>
          ) : null,
        )}
      </BillFilters>
      {(state ?? (obstacle && stateOf(obstacle))) === 'BLOCKED' ? (
        <span className="soft">{words.blockedLate}</span>
      ) : null}
      <UndecidedNotice choice={listFilters} totals={totals} show={change} />
    </ListPage>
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
  state: ['TO_PAY'],
  obstacle: [],
  verification: ['VERIFIED'],
  lostVerification: [],
  askedAgain: [],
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
