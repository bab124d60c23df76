/** The first step of a payment: a clerk chooses the partner and the months, and a selection of bills begins. */
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { Button, Card, Flex, Typography } from 'antd';
import { useState } from 'react';
import { Link, useNavigate } from 'react-router';
import {
  listSessionsInfiniteOptions,
  openSession,
  type PaymentSession,
  showTodayOptions,
} from '../../api/client.ts';
import { PAGED } from '../../api/paged.ts';
import { useFilters } from '../../filters.ts';
import { useFormats } from '../../formats.ts';
import { sessionPath } from '../../links.ts';
import { PartnerField, StationsField } from '../../parts/filter-fields.tsx';
import { WithRole } from '../../parts/missing-roles.tsx';
import { Page } from '../../parts/page.tsx';
import { RecordTable } from '../../parts/record-table.tsx';
import { Refusal } from '../../parts/refusal.tsx';
import { PauseNotice, SELECTION_STAGES } from '../../tasks/pause-notice.tsx';
import { useTexts } from '../../texts/language.ts';
import { useSingleMutation } from '../../use-single-mutation.ts';
import { MonthsField } from './months-field.tsx';

export function PayPage() {
  const { payments } = useTexts();
  const [{ partnerOrgId }] = useFilters(['partnerOrgId']);
  return (
    <Page title={payments.start.title} about={payments.start.about}>
      <PauseNotice partnerOrgId={partnerOrgId} stages={SELECTION_STAGES} />
      <WithRole role="clerk" label={payments.start.pay}>
        <NewSelection />
      </WithRole>
      <OpenSelections />
    </Page>
  );
}

function NewSelection() {
  const { payments } = useTexts();
  const navigate = useNavigate();
  const [filters, change] = useFilters(['partnerOrgId', 'billYearMonth', 'stationSelection']);
  // Null until the user changes the months.
  const [chosenMonths, setMonths] = useState<string[] | null>(null);
  const today = useQuery(showTodayOptions());
  const { partnerOrgId, stationSelection } = filters;
  // Not today's month, but the latest past month for which any partner has sent bills.
  const newest = today.data?.month;
  const defaultMonth = filters.billYearMonth ?? newest;
  const months = chosenMonths ?? (defaultMonth === undefined ? [] : [defaultMonth]);
  const begin = useSingleMutation({
    mutationFn: (partner: string) =>
      openSession({ throwOnError: true, body: { partnerOrgId: partner, months } }),
    onSuccess: ({ data }) => {
      const query = stationSelection === undefined ? '' : `?stationSelection=${stationSelection}`;
      return navigate(`${sessionPath(data.id)}${query}`);
    },
  });
  return (
    <Card>
      <Flex vertical gap={16} align="start">
        <div className="filters">
          <PartnerField value={partnerOrgId} onChange={(partner) => change({ partnerOrgId: partner })} />
          {newest === undefined ? null : <MonthsField value={months} newest={newest} onChange={setMonths} />}
          <StationsField
            value={stationSelection}
            onChange={(selection) => change({ stationSelection: selection })}
          />
        </div>
        <Button
          type="primary"
          disabled={partnerOrgId === undefined || months.length === 0}
          loading={begin.isPending}
          onClick={() => begin.mutate(partnerOrgId!)}
        >
          {payments.start.next}
        </Button>
        <Refusal error={begin.error} />
      </Flex>
    </Card>
  );
}

/** Selections that clerks have begun and not submitted yet. */
function OpenSelections() {
  const { payments, filters: labels, orders } = useTexts();
  const formats = useFormats();
  const query = useInfiniteQuery({
    ...listSessionsInfiniteOptions({ query: { status: 'SELECTING', limit: 20 } }),
    ...PAGED,
  });
  if (query.data?.pages[0]?.items.length === 0) return null;
  return (
    <section>
      <Typography.Title level={2} style={{ fontSize: 16 }}>
        {payments.start.unfinished}
      </Typography.Title>
      <RecordTable<PaymentSession>
        query={query}
        label={payments.start.unfinished}
        emptyText="–"
        rowKey="id"
        columns={[
          { title: labels.partner, dataIndex: 'partnerName' },
          { title: labels.month, render: (_, { months }) => months.join(', ') },
          { title: orders.creator, dataIndex: 'creatorUserId' },
          { title: orders.created, dataIndex: 'createTime', render: (time: string) => formats.time(time) },
          {
            title: '',
            render: (_, { id }) => <Link to={sessionPath(id)}>{payments.start.continueSelecting}</Link>,
          },
        ]}
      />
    </section>
  );
}
