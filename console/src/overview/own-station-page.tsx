/** A roof by the id of our station. It leads to the station's page; without a mapping, it says what is missing. */

import { useQuery } from '@tanstack/react-query';
import { Alert } from 'antd';
import { Navigate, useLocation, useParams } from 'react-router';
import { showRoofOptions } from '../api/client.ts';
import { EventNotices } from '../household-events/event-notices.tsx';
import { ReportEvent } from '../household-events/report-event.tsx';
import { OpenQuestions } from '../imports/review/open-questions.tsx';
import { stationPath } from '../links.ts';
import { Loaded } from '../parts/loaded.tsx';
import { Page } from '../parts/page.tsx';
import { StationPayees } from '../payees/station-payees.tsx';
import { StopNotice } from '../payments/stops/payment-stops.tsx';
import { HouseholdDetails } from '../register/household-details.tsx';
import { StationPlan } from '../rent-plans/station-plan.tsx';
import { ChangeHistory } from '../stations/change-history.tsx';
import { CreateMapping } from '../stations/create-mapping.tsx';
import { useTexts } from '../texts/language.ts';
import { Transfers } from './station/transfers.tsx';

export function OwnStationPage() {
  const { station: words, roof: roofWords } = useTexts();
  const { platformStationId: id = '' } = useParams();
  const { search, hash } = useLocation();
  const query = useQuery(showRoofOptions({ path: { id } }));
  const roof = query.data;
  const last = roof?.periods.at(-1);
  if (last !== undefined) return <Navigate to={`${stationPath(last.stationId)}${search}${hash}`} replace />;
  return (
    <Page
      title={roof?.owners.at(-1)?.householdName ?? roof?.platformStationNo ?? words.title}
      actions={
        roof && (
          <>
            <ReportEvent platformStationId={id} />
            <ChangeHistory {...roof} />
          </>
        )
      }
      about={roof && words.platform(roof.platformStationNo)}
    >
      <Loaded query={query}>
        {(loaded) => (
          <>
            <Alert type="warning" showIcon title={roofWords.notMapped} action={<CreateMapping />} />
            <EventNotices platformStationId={id} />
            <StopNotice platformStationId={id} />
            <OpenQuestions platformStationId={id} />
            <HouseholdDetails platformStationId={id} />
            <StationPayees platformStationId={id} />
            <StationPlan platformStationId={id} />
            <Transfers roof={loaded} />
          </>
        )}
      </Loaded>
    </Page>
  );
}
