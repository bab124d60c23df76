/**
 * One station. Answers "Where is my rent for September?": for each of twelve months, one sentence, who must act, and
 * what happened.
 *
 * The server gives each month an outcome: a code that selects the sentence, and the values for it. In the address,
 * `?to=2026-09` sets the newest month that is shown, and `#2026-03` opens that month.
 */
import { useQuery } from '@tanstack/react-query';
import { Alert, Descriptions, Flex } from 'antd';
import { useLocation, useParams } from 'react-router';
import { isBillMonth } from '../../../src/domain/month.ts';
import { type StationMonths, showStationMonthsOptions } from '../api/client.ts';
import { RetryAllButton } from '../bulk/bulk-buttons.tsx';
import { useFilters } from '../filters.ts';
import { useFormats } from '../formats.ts';
import { StationAccount } from '../ledger/station-account.tsx';
import { Loaded } from '../parts/loaded.tsx';
import { Page } from '../parts/page.tsx';
import { StationOverpayments } from '../payments/overpayments/overpayments.tsx';
import { CompleteMapping } from '../stations/change-mapping.tsx';
import { WaitingBills } from '../stations/waiting-bills.tsx';
import { BILL_STAGES, PauseNotice } from '../tasks/pause-notice.tsx';
import type { OutcomeCode } from '../texts/codes.ts';
import { useTexts } from '../texts/language.ts';
import { Month } from './station/month.tsx';
import { Paging } from './station/paging.tsx';

/** Months with these outcomes can be retried once the mapping is complete or the fault is repaired. */
const RETRIABLE: readonly OutcomeCode[] = ['MAPPING_INCOMPLETE', 'PROCESSING_FAILED'];

export function StationPage() {
  const { station: words, paymentList } = useTexts();
  const { stationId = '' } = useParams();
  const [filters] = useFilters(['to']);
  const linkedMonth = useLocation().hash.slice(1);
  // `including`: if this month is not among the twelve, the server returns the twelve that end with it.
  const listFilters = isBillMonth(linkedMonth) ? { ...filters, including: linkedMonth } : filters;
  const query = useQuery({
    ...showStationMonthsOptions({ path: { stationId }, query: listFilters }),
    // The page stays while other months are loaded, so that the button keeps the focus.
    placeholderData: (shown) => (shown?.station.stationId === stationId ? shown : undefined),
  });
  const station = query.data?.station;
  const hasFailed = query.data?.months.some(({ outcome }) => RETRIABLE.includes(outcome.code)) ?? false;
  return (
    <Page
      title={station === undefined ? words.title : (station.householdName ?? station.partnerStationNo)}
      about={
        station === undefined
          ? undefined
          : words.about(station.partnerName ?? station.partnerOrgId, station.partnerStationNo)
      }
      actions={hasFailed ? <RetryAllButton choice={{ stationId }} /> : undefined}
    >
      {station === undefined ? null : (
        <PauseNotice partnerOrgId={station.partnerOrgId} stages={BILL_STAGES} />
      )}
      {station?.partnerHouseholdName ? (
        <Alert type="warning" showIcon title={paymentList.otherName(station.partnerHouseholdName)} />
      ) : null}
      <Loaded query={query}>{(answer) => <Months answer={answer} />}</Loaded>
    </Page>
  );
}

function Months({ answer }: { answer: StationMonths }) {
  const { station: words } = useTexts();
  const formats = useFormats();
  const { station, months } = answer;
  return (
    <>
      <Descriptions
        size="small"
        items={[
          {
            key: 'platform',
            label: null,
            children:
              station.platformStationNo === null
                ? words.noPlatform
                : words.platform(station.platformStationNo),
          },
          { key: 'company', label: words.company, children: station.projectCompanyName },
          {
            key: 'period',
            label: words.period,
            children: words.active(
              formats.month(station.activeFromMonth),
              station.activeToMonth === null ? null : formats.month(station.activeToMonth),
            ),
          },
        ]}
      />
      <WaitingBills stationId={station.stationId} isMapped={station.platformStationId !== null} />
      {station.platformStationId === null ? (
        <Flex>
          <CompleteMapping mapping={station} />
        </Flex>
      ) : null}
      <StationAccount stationId={station.stationId} />
      <StationOverpayments stationId={station.stationId} />
      <div className="months">
        {months.map((month) => (
          <Month key={month.month} month={month} answer={answer} />
        ))}
      </div>
      <Paging answer={answer} />
    </>
  );
}
