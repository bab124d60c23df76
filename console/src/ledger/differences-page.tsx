/** The difference ledger: the partner's bill and our own bill, side by side. */

import { useInfiniteQuery } from '@tanstack/react-query';
import { Flex, Segmented } from 'antd';
import { type Difference, listDifferencesInfiniteOptions } from '../api/client.ts';
import { PAGED } from '../api/paged.ts';
import { useFilters } from '../filters.ts';
import { ImportButton } from '../imports/import-button.tsx';
import { billPath } from '../links.ts';
import { NotDueFilter, useNotDueFilter } from '../overview/not-due-filter.tsx';
import { ChoiceField } from '../parts/filter-fields.tsx';
import { LinkButton } from '../parts/link-button.tsx';
import { ListPage } from '../parts/list-page.tsx';
import { NoteCell } from '../parts/note-cell.tsx';
import { amountColumn } from '../parts/record-table.tsx';
import { StationCell } from '../parts/station-cell.tsx';
import { HolderText } from '../payments/locks/holder-text.tsx';
import { PartnerCell } from '../stations/partner-cell.tsx';
import { BILL_STAGES, PauseNotice } from '../tasks/pause-notice.tsx';
import type { DifferenceStatus } from '../texts/codes.ts';
import { useTexts } from '../texts/language.ts';
import { useHasRole } from '../use-has-role.ts';
import { BillFilters, DifferencesFilter, useBillFilters } from './bill-filters.tsx';
import { StateAndReasons } from './bill-state.tsx';
import { BothSides, DifferingAmounts } from './both-sides.tsx';
import { WithdrawBills } from './withdraw-bills.tsx';

const THRESHOLDS_YUAN = ['1', '10', '100'];

export function DifferencesPage() {
  const { differences: words, bills, bulk, filters: labels, differenceStatuses, verifying } = useTexts();
  const mayVerify = useHasRole('clerk');
  const [own, change] = useFilters(['monthFrom', 'monthTo', 'status', 'diffAtLeast']);
  const filters = { ...useBillFilters(), ...own, ...useNotDueFilter() };
  const listFilters = { ...filters, status: filters.status as DifferenceStatus | undefined };
  const query = useInfiniteQuery({ ...listDifferencesInfiniteOptions({ query: listFilters }), ...PAGED });
  return (
    <ListPage<Difference>
      words={words}
      list="differences"
      filters={filters}
      actions={<ImportButton kind="own-bills" partnerOrgId={filters.partnerOrgId} />}
      query={query}
      rowKey="id"
      expandable={{
        expandedRowRender: (difference) => (
          <>
            <BothSides sides={difference} bill={difference} lacksProposal={difference.lacksProposal} />
            <WithdrawBills difference={difference} />
          </>
        ),
      }}
      columns={[
        { title: words.station, render: (_, row) => <StationCell {...row} month={row.billYearMonth} /> },
        { title: labels.partnerAndCompany, render: (_, row) => <PartnerCell {...row} /> },
        { title: words.month, dataIndex: 'billYearMonth' },
        amountColumn(words.partnerRent, (row) => (row.status === 'PLATFORM_ONLY' ? null : row.partnerRent)),
        amountColumn(words.ourRent, (row) => (row.status === 'PARTNER_ONLY' ? null : row.platformRent)),
        {
          title: words.difference,
          align: 'right',
          render: (_, row) => <DifferingAmounts sides={row} bill={row} />,
        },
        { title: bulk.compared, render: (_, { status }) => differenceStatuses[status] },
        {
          title: bills.state,
          render: (_, row) => (
            <>
              <StateAndReasons {...row} />
              {row.heldBy === null ? null : <HolderText heldBy={row.heldBy} />}
              {mayVerify && row.partnerBillId !== null ? (
                <LinkButton type="link" size="small" to={billPath(row)}>
                  {row.state === 'TO_CHECK' ? verifying.one : verifying.details}
                </LinkButton>
              ) : null}
            </>
          ),
        },
        { title: words.notes, render: (_, row) => <NoteCell {...row} month={row.billYearMonth} /> },
      ]}
    >
      <PauseNotice partnerOrgId={filters.partnerOrgId} stages={BILL_STAGES} />
      <BillFilters>
        <DifferencesFilter isSet />
        <ChoiceField
          label={bulk.compared}
          choices={differenceStatuses}
          value={filters.status}
          onChange={(status) => change({ status })}
        />
        <Flex gap={4} align="center" wrap>
          <span className="soft">{words.rentDifference}</span>
          <Segmented
            aria-label={words.rentDifference}
            value={filters.diffAtLeast ?? ''}
            onChange={(diffAtLeast) => change({ diffAtLeast })}
            options={[
              { value: '', label: labels.anyAmount },
              ...THRESHOLDS_YUAN.map((amount) => ({ value: amount, label: labels.atLeast(amount) })),
            ]}
          />
        </Flex>
        <NotDueFilter />
      </BillFilters>
    </ListPage>
  );
}
