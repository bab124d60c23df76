/** The page for the engineer on call: is everything all right? If not, what is paused, stopped, late or failing? */
import { useQuery } from '@tanstack/react-query';
import { Alert, Button, Card, Flex, Table, Typography } from 'antd';
import { useState } from 'react';
import { Link } from 'react-router';
import { NO_PARTNER } from '../../../src/domain/ids.ts';
import { listFindingsOptions, pausePartner, showWorkloadOptions, type Workload } from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { PartnerField } from '../parts/filter-fields.tsx';
import { Loaded, LoadingFailed } from '../parts/loaded.tsx';
import { Page } from '../parts/page.tsx';
import { StateTag } from '../parts/state-tag.tsx';
import { useTexts } from '../texts/language.ts';
import { PauseButton } from './pause-button.tsx';
import { Pauses } from './pause-notice.tsx';

const REFRESH_MS = 5_000;
/** If due work has waited this long, the page reports it. */
const LONG_WAIT_SECONDS = 300;
const FAILED_TASKS = '/tasks?status=FAILED';
const STOPPED_TASKS = '/tasks?stopped=true';

export function OperationsPage() {
  const { operations: words } = useTexts();
  const query = useQuery({ ...showWorkloadOptions(), refetchInterval: REFRESH_MS });
  return (
    <Page
      title={words.title}
      about={words.about}
      actions={
        <>
          <PausePartner />
          <Button href="/admin/board" target="_blank">
            {words.board}
          </Button>
        </>
      }
    >
      <Loaded query={query}>
        {(workload) => (
          <>
            <HealthSummary workload={workload} />
            <Pauses pauses={workload.pauses} />
            <Card size="small" title={words.stages} styles={{ body: { padding: '0 4px 4px' } }}>
              <Stages workload={workload} />
            </Card>
            <Card size="small" title={words.partners} styles={{ body: { padding: '0 4px 4px' } }}>
              <Partners workload={workload} />
            </Card>
          </>
        )}
      </Loaded>
    </Page>
  );
}

/** Pauses any partner, also one that has no work and is therefore not in the table. */
function PausePartner() {
  const { pauses: words } = useTexts();
  const [partnerOrgId, setPartnerOrgId] = useState<string | null>(null);
  return (
    <ActionButton
      role="operator"
      label={words.pauseAPartner}
      about={
        <Flex vertical gap={12}>
          <PartnerField value={partnerOrgId ?? undefined} onChange={setPartnerOrgId} />
          <div>{words.pausePartnerAbout}</div>
        </Flex>
      }
      reason="required"
      ready={partnerOrgId !== null}
      onOpen={() => setPartnerOrgId(null)}
      run={(reason) => pausePartner({ path: { partnerOrgId: partnerOrgId ?? '' }, body: { reason } })}
    />
  );
}

/** One green line if all is well, otherwise a list of the problems. */
function HealthSummary({ workload }: { workload: Workload }) {
  const { operations: words, stage: stageName } = useTexts();
  const formats = useFormats();
  const findings = useQuery({ ...listFindingsOptions({ query: { limit: 200 } }), refetchInterval: 60_000 });
  const findingCount = findings.data?.items.length ?? 0;
  const shownFindings = `${formats.count(findingCount)}${findings.data?.nextCursor ? '+' : ''}`;
  const countTasks = (state: 'failed' | 'retrying' | 'stopped' | 'inOutage') =>
    workload.stages.reduce((total, stage) => total + stage[state], 0);
  const paused = new Set(workload.pauses.map(({ stage }) => stage));
  const slow = workload.stages.filter(
    ({ stage, waitingS }) => (waitingS ?? 0) >= LONG_WAIT_SECONDS && !paused.has(stage),
  );
  const ifAny = (tasks: number, textOf: (count: string) => string, path: string) =>
    tasks > 0 ? [{ text: textOf(formats.count(tasks)), path }] : [];
  const problems = [
    ...(workload.paymentsOnHold ? [{ text: words.onHold, path: '/payment-hold' }] : []),
    ...ifAny(countTasks('inOutage'), words.outage, '/tasks'),
    ...slow.map(({ stage, waitingS }) => ({
      text: words.waitsLong(stageName(stage), words.duration(waitingS ?? 0)),
      path: `/tasks?stage=${stage}`,
    })),
    ...ifAny(countTasks('failed'), words.failed, FAILED_TASKS),
    ...ifAny(countTasks('retrying'), words.retrying, FAILED_TASKS),
    ...ifAny(countTasks('stopped'), words.stopped, STOPPED_TASKS),
    ...(findingCount > 0 ? [{ text: words.findings(shownFindings), path: '/findings' }] : []),
  ];
  if (problems.length > 0)
    return (
      <Alert
        type="error"
        showIcon
        title={words.needsAttention}
        description={problems.map(({ text, path }) => (
          <div key={text}>
            <Link to={path}>{text}</Link>
          </div>
        ))}
      />
    );
  if (findings.isError) return <LoadingFailed error={findings.error} retry={() => findings.refetch()} />;
  if (findings.isPending) return null;
  // During a pause, the page shows the pause instead of "all is well".
  return workload.pauses.length > 0 ? null : <Alert type="success" showIcon title={words.allWell} />;
}

type StageLoad = Workload['stages'][number];

function Stages({ workload }: { workload: Workload }) {
  const { operations: words, stage: stageName } = useTexts();
  const formats = useFormats();
  const isPaused = ({ stage }: StageLoad) => workload.pauses.some((pause) => pause.stage === stage);
  const countOrDash = (value: number) => (value === 0 ? '–' : formats.count(value));
  return (
    <section className="wide" aria-label={words.stages}>
      <Table<StageLoad>
        size="small"
        rowKey="stage"
        dataSource={workload.stages}
        pagination={false}
        columns={[
          {
            title: words.stage,
            // Bull Board's menu, the metrics and the commands have only the code.
            render: (_, { stage }) => (
              <Flex gap="0 8px" align="baseline" wrap>
                <Link to={`/tasks?stage=${stage}`}>{stageName(stage)}</Link>
                <span className="soft">{stage}</span>
              </Flex>
            ),
          },
          {
            title: words.state,
            render: (_, stage) => <StageState workload={stage} paused={isPaused(stage)} />,
          },
          { title: words.running, align: 'right', render: (_, { running }) => countOrDash(running) },
          {
            title: words.slots,
            align: 'right',
            render: (_, { heldSlots, slots }) =>
              words.slotsUsed(formats.count(heldSlots), formats.count(slots)),
          },
          { title: words.due, align: 'right', render: (_, { due }) => countOrDash(due) },
          {
            title: words.longestWait,
            align: 'right',
            render: (_, { waitingS }) => (waitingS === null ? '–' : words.duration(waitingS)),
          },
          { title: words.later, align: 'right', render: (_, { later }) => countOrDash(later) },
          {
            title: words.failedTasks,
            align: 'right',
            render: (_, { stage, failed }) =>
              failed === 0 ? '–' : <Link to={`${FAILED_TASKS}&stage=${stage}`}>{formats.count(failed)}</Link>,
          },
          {
            title: words.stoppedTasks,
            align: 'right',
            render: (_, { stage, stopped }) =>
              stopped === 0 ? (
                '–'
              ) : (
                <Link to={`${STOPPED_TASKS}&stage=${stage}`}>{formats.count(stopped)}</Link>
              ),
          },
          {
            render: (_, stage) => (
              <PauseButton target={{ stage: stage.stage }} paused={isPaused(stage)} size="small" />
            ),
          },
        ]}
      />
    </section>
  );
}

function StageState({ workload, paused }: { workload: StageLoad; paused: boolean }) {
  const { operations: words } = useTexts();
  if (paused) return <StateTag tone="warn">{words.isPaused}</StateTag>;
  if (workload.running > 0) return <StateTag tone="good">{words.works}</StateTag>;
  if (workload.due > 0) return <StateTag tone="warn">{words.due}</StateTag>;
  if (workload.stopped > 0) return <StateTag tone="warn">{words.hasStoppedTasks}</StateTag>;
  return <StateTag tone="neutral">{words.idle}</StateTag>;
}

type PartnerLoad = Workload['partners'][number];

/** The row without a `partnerOrgId` has the tasks of no partner. `dueIsMore`: the server has stopped counting. */
function Partners({ workload }: { workload: Workload }) {
  const { operations: words } = useTexts();
  const formats = useFormats();
  const isPaused = (partner: PartnerLoad) =>
    workload.pauses.some(
      ({ partnerOrgId }) => partnerOrgId !== null && partnerOrgId === partner.partnerOrgId,
    );
  return (
    <section className="wide" aria-label={words.partners}>
      <Table<PartnerLoad>
        size="small"
        rowKey={({ partnerOrgId }) => partnerOrgId ?? NO_PARTNER}
        dataSource={workload.partners}
        pagination={false}
        locale={{ emptyText: <Typography.Text type="secondary">{words.nothingWaits}</Typography.Text> }}
        columns={[
          {
            title: words.partner,
            render: (_, partner) => (
              <Flex gap={8} align="center">
                {partner.partnerOrgId === null ? (
                  words.noPartner
                ) : (
                  <Link to={`/tasks?partnerOrgId=${partner.partnerOrgId}`}>
                    {partner.partnerName ?? partner.partnerOrgId}
                  </Link>
                )}
                {isPaused(partner) ? <StateTag tone="warn">{words.isPaused}</StateTag> : null}
              </Flex>
            ),
          },
          { title: words.running, align: 'right', render: (_, { running }) => formats.count(running) },
          {
            title: words.due,
            align: 'right',
            render: (_, { due, dueIsMore }) => `${formats.count(due)}${dueIsMore ? '+' : ''}`,
          },
          {
            title: words.longestWait,
            align: 'right',
            render: (_, { waitingS }) => (waitingS === null ? '–' : words.duration(waitingS)),
          },
          {
            render: (_, partner) =>
              partner.partnerOrgId === null ? null : (
                <PauseButton
                  target={{
                    partnerOrgId: partner.partnerOrgId,
                    partnerName: partner.partnerName ?? partner.partnerOrgId,
                  }}
                  paused={isPaused(partner)}
                  size="small"
                />
              ),
          },
        ]}
      />
    </section>
  );
}
