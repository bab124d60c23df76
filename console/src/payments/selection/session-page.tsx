/** One selection session: a clerk selects bills, submits them, and sees the result. */
import { useQuery } from '@tanstack/react-query';
import { useParams } from 'react-router';
import { takesSelection } from '../../../../src/domain/payments/orders/payment-submit.ts';
import { type PaymentSessionDetail, showSessionOptions } from '../../api/client.ts';
import { pollIf } from '../../api/poll.ts';
import { useFormats } from '../../formats.ts';
import { Loaded } from '../../parts/loaded.tsx';
import { Page } from '../../parts/page.tsx';
import { PauseNotice, SELECTION_STAGES } from '../../tasks/pause-notice.tsx';
import { useTexts } from '../../texts/language.ts';
import { useReloadOnChange } from '../../use-reload-on-change.ts';
import { REFRESH_MS, SelectBills } from './select-bills.tsx';
import { SubmitState } from './submit-state.tsx';

export function SessionPage() {
  const { payments } = useTexts();
  const formats = useFormats();
  const { sessionId = '' } = useParams();
  const query = useQuery({
    ...showSessionOptions({ path: { id: sessionId } }),
    refetchInterval: (polled) =>
      pollIf(polled, polled.state.data && isInProgress(polled.state.data), REFRESH_MS),
  });
  const session = query.data;
  useReloadOnChange(session === undefined ? null : workStateOf(session));
  return (
    <Page
      title={session === undefined ? payments.start.title : titleOf(session, payments.select)}
      about={
        session &&
        payments.select.about(
          session.months.map(formats.month).join(', '),
          session.projectCompanies?.map((one) => one.projectCompanyName ?? one.projectCompanyId).join(', ') ??
            null,
        )
      }
    >
      <Loaded query={query}>
        {(loaded) => (
          <>
            <PauseNotice partnerOrgId={loaded.partnerOrgId} stages={SELECTION_STAGES} />
            <SubmitState session={loaded} />
            {canSelectBills(loaded) ? <SelectBills session={loaded} /> : null}
          </>
        )}
      </Loaded>
    </Page>
  );
}

interface Titles {
  readonly title: (partner: string) => string;
  readonly revise: (order: string) => string;
}

function titleOf(session: PaymentSessionDetail, titles: Titles): string {
  const { mode, orderNo, partnerName, partnerOrgId } = session;
  return mode === 'REVISE' && orderNo !== null
    ? titles.revise(orderNo)
    : titles.title(partnerName ?? partnerOrgId);
}

/** A session that revises an order is invalidated when the order is handed over to another clerk. */
function canSelectBills({ status, invalidatedFlag }: PaymentSessionDetail): boolean {
  return !invalidatedFlag && takesSelection(status);
}

/** A text that changes whenever bills were prepared, locked or released, so that the page reloads its lists. */
function workStateOf({ status, locks, missingSnapshots }: PaymentSessionDetail): string {
  return [status, locks.held > 0, missingSnapshots > 0].join();
}

/** Whether the server is still working on the session: a submit, a release of locks, snapshots or totals. */
function isInProgress({ status, locks, missingSnapshots, outdated }: PaymentSessionDetail): boolean {
  if (outdated) return true;
  if (status === 'SELECTING') return missingSnapshots > 0;
  if (status === 'SUBMIT_FAILED' || status === 'CANCELLED') return locks.held > 0;
  return status !== 'PUBLISHED';
}
