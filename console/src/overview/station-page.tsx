/**
 * One roof, across its partners and owners (ROF-1). Answers "Where is my rent for September?" with a sentence for each
 * month, and "What did I get last year?" with the bank's transfers.
 *
 * The address names one of the roof's mappings. `?to=2026-09` sets the newest month that is shown, `#2026-03` opens
 * that month, and `?view=transfers`, `payees` and `plan` show the other tabs.
 */

import { useQuery } from '@tanstack/react-query';
import { Alert, Card, Segmented, Tabs } from 'antd';
import { useLocation, useNavigate, useParams } from 'react-router';
import { isBillMonth } from '../../../src/domain/month.ts';
import { type Roof, type StationMonths, showRoofOptions, showStationMonthsOptions } from '../api/client.ts';
import { pollIf } from '../api/poll.ts';
import { RetryAllButton } from '../bulk/bulk-buttons.tsx';
import { useFilters } from '../filters.ts';
import { EventNotices } from '../household-events/event-notices.tsx';
import { ReportEvent } from '../household-events/report-event.tsx';
import { OpenQuestions } from '../imports/review/open-questions.tsx';
import { stationPath } from '../links.ts';
import { StationAccounts } from '../owed/station-accounts.tsx';
import { Loaded } from '../parts/loaded.tsx';
import { Page } from '../parts/page.tsx';
import { StationPayees } from '../payees/station-payees.tsx';
import { StopButton, StopNotice } from '../payments/stops/payment-stops.tsx';
import { HouseholdDetails } from '../register/household-details.tsx';
import { BeyondEndNotice } from '../rent-plans/beyond-end-notice.tsx';
import { StationPlan } from '../rent-plans/station-plan.tsx';
import { ChangeHistory } from '../stations/change-history.tsx';
import { CompleteMapping } from '../stations/change-mapping.tsx';
import { ChangeNumber } from '../stations/change-number.tsx';
import { MappingLine } from '../stations/mapping-line.tsx';
import { WaitingBills } from '../stations/waiting-bills.tsx';
import { BILL_STAGES, PauseNotice } from '../tasks/pause-notice.tsx';
import type { OutcomeCode } from '../texts/codes.ts';
import { useTexts } from '../texts/language.ts';
import { useReloadOnChange } from '../use-reload-on-change.ts';
import { Months } from './station/months.tsx';
import { Periods } from './station/periods.tsx';
import { Transfers } from './station/transfers.tsx';

type Station = StationMonths['station'];

/** Months with these outcomes can be retried once the mapping is complete or the fault is repaired. */
const RETRIABLE: readonly OutcomeCode[] = ['MAPPING_INCOMPLETE', 'PROCESSING_FAILED'];

const WHILE_RECALCULATING_REFRESH_MS = 1_000;

export function StationPage() {
  const { station: words, paymentList, today } = useTexts();
  const { stationId = '' } = useParams();
  const [filters] = useFilters(['to']);
  const linkedMonth = useLocation().hash.slice(1);
  // `including`: if this month is not among the twelve, the server returns the twelve that end with it.
  const listFilters = isBillMonth(linkedMonth) ? { ...filters, including: linkedMonth } : filters;
  const query = useQuery({
    ...showStationMonthsOptions({ path: { stationId }, query: listFilters }),
    // The page stays while other months are loaded, so that the button keeps the focus.
    placeholderData: (shown) => (shown?.station.stationId === stationId ? shown : undefined),
    refetchInterval: (polled) =>
      pollIf(polled, polled.state.data?.isRecalculating, WHILE_RECALCULATING_REFRESH_MS),
  });
  const station = query.data?.station;
  const hasFailed = query.data?.months.some(({ outcome }) => RETRIABLE.includes(outcome.code)) ?? false;
  return (
    <Page
      title={station === undefined ? words.title : (station.householdName ?? station.partnerStationNo)}
      about={
        station &&
        [
          station.platformStationNo === null ? words.noPlatform : words.platform(station.platformStationNo),
          ...(query.data!.isRecalculating ? [today.recalculating] : []),
        ].join(' · ')
      }
      actions={
        station && (
          <>
            {hasFailed ? <RetryAllButton choice={{ stationId }} /> : null}
            <Changes station={station} />
          </>
        )
      }
    >
      {station === undefined ? null : (
        <PauseNotice partnerOrgId={station.partnerOrgId} stages={BILL_STAGES} />
      )}
      {station?.platformStationId ? <EventNotices platformStationId={station.platformStationId} /> : null}
      {station?.platformStationId ? <StopNotice platformStationId={station.platformStationId} /> : null}
      {station?.platformStationId ? <OpenQuestions platformStationId={station.platformStationId} /> : null}
      {station?.partnerHouseholdName ? (
        <Alert type="warning" showIcon title={paymentList.otherName(station.partnerHouseholdName)} />
      ) : null}
      <Loaded query={query}>{(answer) => <Parts answer={answer} />}</Loaded>
    </Page>
  );
}

function Parts({ answer }: { answer: StationMonths }) {
  const { roof: words, bankAccounts, stationPlan } = useTexts();
  const [{ view }, change] = useFilters(['view']);
  const { station } = answer;
  const { stationId, platformStationId } = station;
  const isMapped = platformStationId !== null;
  const roof = useQuery({ ...showRoofOptions({ path: { id: platformStationId ?? '' } }), enabled: isMapped });
  // The accounts and the other partners' months change with the same work.
  useReloadOnChange(String(answer.isRecalculating));
  const months = <Months answer={answer} roof={roof.data} />;
  return (
    <>
      {isMapped ? <BeyondEndNotice platformStationId={platformStationId} /> : null}
      {isMapped ? <StationAccounts platformStationId={platformStationId} /> : null}
      <Card size="small" title={words.periods}>
        {isMapped ? (
          <Loaded query={roof}>{({ periods }) => <Periods periods={periods} />}</Loaded>
        ) : (
          <Periods
            periods={[{ ...station, fromMonth: station.activeFromMonth, toMonth: station.activeToMonth }]}
          />
        )}
        <PartnerChoice stationId={stationId} roof={roof.data} />
        <MappingLine partnerOrgId={station.partnerOrgId} partnerStationNo={station.partnerStationNo} />
      </Card>
      {isMapped ? <HouseholdDetails platformStationId={platformStationId} /> : null}
      <WaitingBills stationId={stationId} isMapped={isMapped} />
      {isMapped ? (
        <Tabs
          // The owner's sheet hides everything else from a print, so it must leave with its tab.
          destroyOnHidden
          className="few-tabs"
          activeKey={view === 'transfers' || view === 'payees' || view === 'plan' ? view : 'months'}
          onChange={(key) => change({ view: key === 'months' ? null : key })}
          items={[
            { key: 'months', label: words.monthsTab, children: months },
            {
              key: 'transfers',
              label: words.transfersTab,
              children: <Loaded query={roof}>{(loaded) => <Transfers roof={loaded} />}</Loaded>,
            },
            {
              key: 'payees',
              label: bankAccounts.ofStation.title,
              children: <StationPayees platformStationId={platformStationId} />,
            },
            {
              key: 'plan',
              label: stationPlan.title,
              children: <StationPlan platformStationId={platformStationId} />,
            },
          ]}
        />
      ) : (
        months
      )}
    </>
  );
}

/** The buttons for the mapping in the address. */
function Changes({ station }: { station: Station }) {
  return (
    <>
      {station.platformStationId === null ? null : (
        <ReportEvent platformStationId={station.platformStationId} />
      )}
      {station.platformStationId === null ? (
        <CompleteMapping mapping={station} />
      ) : (
        <ChangeHistory
          platformStationId={station.platformStationId}
          platformStationNo={station.platformStationNo}
        />
      )}
      <ChangeNumber mapping={{ ...station, id: station.stationId }} />
      {station.platformStationId === null ? null : (
        <StopButton platformStationId={station.platformStationId} />
      )}
    </>
  );
}

/** A number and an account belong to one mapping. */
function PartnerChoice({ stationId, roof }: { stationId: string; roof: Roof | undefined }) {
  const { roof: words } = useTexts();
  const navigate = useNavigate();
  const { search } = useLocation();
  const partners = new Map(roof?.periods.toReversed().map((one) => [one.stationId, one.partnerName]));
  if (partners.size < 2) return null;
  return (
    <div className="filters" style={{ marginTop: 12 }}>
      <span className="soft">{words.ofPartner}</span>
      <Segmented
        aria-label={words.ofPartner}
        value={stationId}
        options={[...partners].map(([value, label]) => ({ value, label }))}
        onChange={(chosen) => navigate(`${stationPath(chosen)}${search}`, { replace: true })}
      />
    </div>
  );
}
