/** Pays everything that is due. With a filter in the address, a clerk chooses months and companies, and then bills. */

import { useQuery } from '@tanstack/react-query';
import { Alert, Button, Card, Flex } from 'antd';
import { useState } from 'react';
import { useNavigate } from 'react-router';
import { openSession, showPayableMonthsOptions, showTodayOptions } from '../../api/client.ts';
import { useFilters } from '../../filters.ts';
import { useFormats } from '../../formats.ts';
import { sessionPath, withQuery } from '../../links.ts';
import { PartnerField, StationsFilter } from '../../parts/filter-fields.tsx';
import { LinkButton } from '../../parts/link-button.tsx';
import { LoadingFailed } from '../../parts/loaded.tsx';
import { WithRole } from '../../parts/missing-roles.tsx';
import { Page } from '../../parts/page.tsx';
import { UnchosenTexts } from '../../parts/picker.tsx';
import { Refusal } from '../../parts/refusal.tsx';
import { CompaniesField } from '../../stations/company-filter.tsx';
import { PauseNotice, SELECTION_STAGES } from '../../tasks/pause-notice.tsx';
import { useTexts } from '../../texts/language.ts';
import { useSingleMutation } from '../../use-single-mutation.ts';
import { ApproverNotice } from '../audit/approvers.tsx';
import { MonthsField } from './months-field.tsx';
import { PayDue } from './pay-due.tsx';

const FILTERS = ['partnerOrgId', 'billYearMonth', 'stationSelection', 'projectCompanyId'] as const;

export function PayPage() {
  const { start, due } = useTexts().payments;
  const [filters] = useFilters(FILTERS);
  const paysAll = Object.keys(filters).length === 0;
  const { title, about } = paysAll ? due : start;
  return (
    <Page
      title={title}
      about={about}
      actions={paysAll ? undefined : <LinkButton to="/pay">{due.title}</LinkButton>}
    >
      <PauseNotice partnerOrgId={filters.partnerOrgId} stages={SELECTION_STAGES} />
      <WithRole role="clerk" label={start.pay}>
        {paysAll ? <PayDue /> : <NewSelection />}
      </WithRole>
    </Page>
  );
}

function NewSelection() {
  const { payments } = useTexts();
  const navigate = useNavigate();
  const [filters, change] = useFilters(FILTERS);
  const { partnerOrgId, stationSelection } = filters;
  const companyIds = filters.projectCompanyId?.split(',') ?? [];
  // Null until the user changes the months.
  const [chosenMonths, setMonths] = useState<string[] | null>(null);
  const [unchosen, countUnchosen] = useState(0);
  // Not today's month, but the latest past month for which any partner has sent bills.
  const newest = useQuery(showTodayOptions()).data?.month;
  const payable = useQuery({
    ...showPayableMonthsOptions({
      path: { partnerOrgId: partnerOrgId ?? '' },
      query: companyIds.length === 0 ? {} : { projectCompanyIds: companyIds.join(',') },
    }),
    enabled: partnerOrgId !== undefined,
  });
  const months = chosenMonths ?? presetMonths(filters.billYearMonth, payable.data?.months ?? [], newest);
  const begin = useSingleMutation({
    mutationFn: (partner: string) =>
      openSession({
        throwOnError: true,
        body: {
          partnerOrgId: partner,
          months,
          ...(companyIds.length === 0 ? {} : { projectCompanyIds: companyIds }),
        },
      }),
    onSuccess: ({ data }) => navigate(withQuery(sessionPath(data.id), { stationSelection })),
  });
  return (
    <Card>
      <Flex vertical gap={16} align="start">
        <div className="filters">
          <UnchosenTexts value={countUnchosen}>
            <PartnerField value={partnerOrgId} onChange={(partner) => change({ partnerOrgId: partner })} />
            {newest === undefined ? null : (
              <MonthsField value={months} newest={newest} onChange={setMonths} />
            )}
            <CompaniesField
              value={companyIds}
              placeholder={payments.start.allCompanies}
              onChange={(ids) => change({ projectCompanyId: ids.join(',') })}
            />
          </UnchosenTexts>
          <StationsFilter />
        </div>
        {partnerOrgId === undefined ? null : <ApproverNotice partnerOrgId={partnerOrgId} />}
        {payable.isError ? <LoadingFailed error={payable.error} retry={() => payable.refetch()} /> : null}
        {payable.data === undefined ? null : (
          <MonthsNotice payable={payable.data.months} months={months} onChange={setMonths} />
        )}
        <Button
          type="primary"
          // While the payable months are loaded, the months in the field may still change.
          disabled={partnerOrgId === undefined || months.length === 0 || payable.isFetching || unchosen > 0}
          loading={begin.isPending || payable.isLoading}
          onClick={() => begin.mutate(partnerOrgId!)}
        >
          {payments.start.next}
        </Button>
        <Refusal error={begin.error} />
      </Flex>
    </Card>
  );
}

/** The month that a link names; else all months with something to pay; else the newest one (PAY-20). */
function presetMonths(
  linked: string | undefined,
  payable: readonly string[],
  newest: string | undefined,
): string[] {
  if (linked !== undefined) return [linked];
  if (payable.length > 0) return [...payable];
  return newest === undefined ? [] : [newest];
}

interface MonthsNoticeProps {
  readonly payable: readonly string[];
  readonly months: readonly string[];
  readonly onChange: (months: string[]) => void;
}

/** Says whether the chosen months include everything that can be paid, and offers to add the others. */
function MonthsNotice({ payable, months, onChange }: MonthsNoticeProps) {
  const { start: words } = useTexts().payments;
  const formats = useFormats();
  const leftOut = payable.filter((month) => !months.includes(month));
  if (leftOut.length === 0)
    return (
      <span className="soft">{payable.length === 0 ? words.noPayableMonths : words.allPayableMonths}</span>
    );
  return (
    <Alert
      type="warning"
      showIcon
      title={words.monthsLeftOut(leftOut.map(formats.month).join(', '))}
      action={<Button onClick={() => onChange([...months, ...leftOut].sort())}>{words.addMonths}</Button>}
    />
  );
}
