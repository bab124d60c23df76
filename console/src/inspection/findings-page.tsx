/** The findings of the latest inspection: what is wrong, what to do about it, and where. */

import { useInfiniteQuery } from '@tanstack/react-query';
import { Flex } from 'antd';
import { useCallback, useState } from 'react';
import { Link } from 'react-router';
import { paymentsOf } from '../../../src/domain/inspection/finding-subject.ts';
import { ROUND_NIGHTS } from '../../../src/domain/inspection/round.ts';
import {
  approveDoublePayment,
  type Findings,
  listFindingsInfiniteOptions,
  requestFullRefresh,
} from '../api/client.ts';
import { optionalReason } from '../api/optional-reason.ts';
import { PAGED } from '../api/paged.ts';
import { useFilters } from '../filters.ts';
import { useFormats } from '../formats.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { Amount } from '../parts/amount.tsx';
import { StationsFilter } from '../parts/filter-fields.tsx';
import { ListPage } from '../parts/list-page.tsx';
import { StationCell } from '../parts/station-cell.tsx';
import { useTexts } from '../texts/language.ts';
import { findingPath } from './finding-path.ts';
import { InspectButton, InspectionProgress } from './inspect-button.tsx';

type Finding = Findings['items'][number];

export function FindingsPage() {
  const { findings: words } = useTexts();
  // The inspection that the user has started here, as long as it is running.
  const [runId, setRunId] = useState<string | null>(null);
  const end = useCallback(() => setRunId(null), []);
  const [filters] = useFilters(['stationSelection']);
  const query = useInfiniteQuery({ ...listFindingsInfiniteOptions({ query: filters }), ...PAGED });
  const run = query.data?.pages[0]?.run ?? null;
  return (
    <ListPage<Finding>
      words={{ ...words, about: run === null ? undefined : <InspectionTimes run={run} /> }}
      list="findings"
      filters={filters}
      actions={runId === null ? <InspectButton onStart={setRunId} /> : null}
      query={query}
      rowKey="id"
      columns={[
        {
          title: words.finding,
          render: (_, finding) => (
            <div style={{ maxWidth: 280, whiteSpace: 'normal' }}>
              {finding.rule?.problem ?? finding.ruleCode}
            </div>
          ),
        },
        { title: words.subject, render: (_, finding) => <Subject finding={finding} /> },
        { title: words.month, render: (_, { subject }) => subject.billYearMonth ?? '–' },
        {
          title: words.amount,
          align: 'right',
          render: (_, { subject }) => <Amount value={subject.amount} />,
        },
        {
          title: words.remedy,
          render: (_, { rule }) => (
            <div style={{ maxWidth: 340, whiteSpace: 'normal' }}>{rule?.advice ?? '–'}</div>
          ),
        },
        { render: (_, finding) => <FindingActions finding={finding} /> },
      ]}
    >
      {runId === null ? null : <InspectionProgress runId={runId} onEnd={end} />}
      <div className="filters">
        <StationsFilter />
      </div>
    </ListPage>
  );
}

/** A finding shows the id of its record only if it has no name that people know. */
function Subject({ finding: { subject, targetType, targetId } }: { finding: Finding }) {
  const { findings: words } = useTexts();
  const hasStation = (subject.partnerStationNo ?? subject.platformStationNo) !== null;
  const push = subject.pushNo === null ? null : words.push(subject.pushNo);
  const record = `${words.records[targetType] ?? words.record} ${targetId}`;
  return (
    <>
      {hasStation ? (
        <StationCell {...subject} />
      ) : (
        (subject.orderNo ?? subject.projectCompanyName ?? push ?? record)
      )}
      <div className="soft">
        {subject.partnerName} {hasStation ? subject.orderNo : null}
      </div>
    </>
  );
}

/** If both partners were rightly paid for a month, a clerk approves one of the payments afterwards (OVP-8). */
function ApproveSecondPayment({ finding }: { finding: Finding }) {
  const { findings: words } = useTexts();
  const payment = paymentsOf(finding.detail).findLast(
    (one) => one.partnerBillId !== null && one.approvalId === null,
  );
  if (payment === undefined) return null;
  return (
    <ActionButton
      role="clerk"
      label={words.approve}
      title={words.approveTitle}
      about={words.approveAbout}
      successText={words.approved}
      reason="required"
      button={{ size: 'small' }}
      run={(reason) => approveDoublePayment({ body: { partnerBillId: payment.partnerBillId!, reason } })}
    />
  );
}

/** When the inspection ran, and how far its round is. */
function InspectionTimes({ run }: { run: NonNullable<Findings['run']> }) {
  const { inspection, states } = useTexts();
  const formats = useFormats();
  const { startedTime, scope, everythingTime, roundPercent } = run;
  return (
    <>
      {states.asOf(formats.time(startedTime))}
      {roundPercent === null ? null : <div>{inspection.round(roundPercent, ROUND_NIGHTS)}</div>}
      {scope === 'EVERYTHING' ? <div>{inspection.wasWhole}</div> : null}
      {scope === 'EVERYTHING' || everythingTime === null ? null : (
        <div>{inspection.everything(formats.time(everythingTime))}</div>
      )}
    </>
  );
}

function FindingActions({ finding }: { finding: Finding }) {
  const { actions, inspection, refreshPartner: words } = useTexts();
  const path = findingPath(finding);
  const { partnerOrgId } = finding.detail;
  return (
    <Flex gap={12} align="center">
      {path === null ? null : <Link to={path}>{inspection.where}</Link>}
      <ApproveSecondPayment finding={finding} />
      {finding.rule?.isCorrectedByRefresh && typeof partnerOrgId === 'string' ? (
        <ActionButton
          role="operator"
          label={words.label}
          title={words.title}
          about={words.about}
          successText={actions.done(words.label)}
          reason="optional"
          button={{ size: 'small' }}
          run={(reason) => requestFullRefresh({ body: { partnerOrgId, ...optionalReason(reason) } })}
        />
      ) : null}
    </Flex>
  );
}
