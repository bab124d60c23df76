/** One partner: its terms, its API keys, and links to its pushes, stations and bills. */
import { useQuery } from '@tanstack/react-query';
import { Card, Flex } from 'antd';
import { Link, useParams } from 'react-router';
import { type ListedPartner, listAnyPushesOptions, showPartnerOptions } from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { ImportButton } from '../imports/import-button.tsx';
import { pushPath } from '../links.ts';
import { Loaded } from '../parts/loaded.tsx';
import { Page } from '../parts/page.tsx';
import { StateTag } from '../parts/state-tag.tsx';
import { ApproversCard } from '../payments/audit/approvers.tsx';
import { PushStateTag } from '../pushes/push-state-tag.tsx';
import { PauseButton } from '../tasks/pause-button.tsx';
import { BILL_STAGES, PauseNotice } from '../tasks/pause-notice.tsx';
import { useTexts } from '../texts/language.ts';
import { useHasRole, useRunsSystem } from '../use-has-role.ts';
import { Keys } from './keys.tsx';
import { Terms } from './terms.tsx';

export function PartnerPage() {
  const { partners: words } = useTexts();
  const { partnerOrgId = '' } = useParams();
  const isAdmin = useHasRole('admin');
  const runsSystem = useRunsSystem();
  const query = useQuery(showPartnerOptions({ path: { partnerOrgId } }));
  const partner = query.data;
  return (
    <Page
      title={partner?.name ?? words.name}
      about={partner && (isAdmin ? words.ofCode(partner.orgCode, partner.partnerOrgId) : partner.orgCode)}
      actions={
        partner === undefined ? null : (
          <>
            <ImportButton partnerOrgId={partnerOrgId} />
            <PauseButton target={{ partnerOrgId, partnerName: partner.name }} paused={partner.paused} />
          </>
        )
      }
    >
      <Loaded query={query}>
        {(loaded) => (
          <>
            <PauseNotice partnerOrgId={partnerOrgId} stages={BILL_STAGES} />
            <Figures partner={loaded} />
            <Terms partner={loaded} />
            <ApproversCard partnerOrgId={partnerOrgId} />
            {runsSystem ? <Keys partner={loaded} /> : null}
          </>
        )}
      </Loaded>
    </Page>
  );
}

function Figures({ partner }: { partner: ListedPartner }) {
  const { partners: words, monthlyStatement } = useTexts();
  const formats = useFormats();
  const { partnerOrgId, paused, stationCount, incompleteStationCount, lastPushAt } = partner;
  const ofPartner = `partnerOrgId=${partnerOrgId}`;
  return (
    <Card size="small">
      <Flex gap={32} wrap align="center" className="facts">
        <StateTag tone={paused ? 'warn' : 'good'}>{paused ? words.paused : words.working}</StateTag>
        <span>
          {words.lastPush}:{' '}
          {lastPushAt === null ? words.neverPushed : <LastPush partnerOrgId={partnerOrgId} />} ·{' '}
          <Link to={`/pushes?${ofPartner}`}>{words.seePushes}</Link>
        </span>
        <span>
          {words.stations}: {formats.count(stationCount)} ·{' '}
          <Link to={`/households?${ofPartner}`}>{words.seeStations}</Link>
          {incompleteStationCount === 0 ? null : (
            <>
              {' · '}
              <Link to={`/households?${ofPartner}&incomplete=true`}>
                {words.incomplete(formats.count(incompleteStationCount))}
              </Link>
            </>
          )}
        </span>
        <Link to={`/bills?${ofPartner}`}>{words.seeBills}</Link>
        <Link to={`/statements?${ofPartner}`}>{monthlyStatement.title}</Link>
      </Flex>
    </Card>
  );
}

/** When the partner last pushed bills, and whether they got through. */
function LastPush({ partnerOrgId }: { partnerOrgId: string }) {
  const formats = useFormats();
  const query = useQuery(listAnyPushesOptions({ query: { partnerOrgId, limit: 1 } }));
  const push = query.data?.items[0];
  if (push === undefined) return null;
  return (
    <>
      <Link to={pushPath(push.pushId)}>{formats.time(push.acceptedAt)}</Link> <PushStateTag push={push} />
    </>
  );
}
