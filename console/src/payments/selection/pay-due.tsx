/** Pays everything that is due: one preview of all partners, and one click that submits an order for each (PAY-22). */
import { useQueries, useQuery } from '@tanstack/react-query';
import { Alert, Card, Flex, Progress, Typography } from 'antd';
import { useEffect, useState } from 'react';
import { Link } from 'react-router';
import { moneyText, sumOf } from '../../../../src/domain/money.ts';
import { isAmong } from '../../../../src/domain/payments/audit/approvers.ts';
import { pollPauseMs } from '../../../../src/domain/polling.ts';
import {
  type DuePayment,
  type ListedPartner,
  listOrdersOptions,
  type PaymentOrderDetail,
  payDue,
  showDuePaymentOptions,
  showOrderOptions,
} from '../../api/client.ts';
import { useProgress } from '../../api/late-answers.ts';
import { type Polled, pollIf } from '../../api/poll.ts';
import { NoAnswerError } from '../../api/refused-error.ts';
import { useFormats } from '../../formats.ts';
import { CureLink } from '../../ledger/bill-state.tsx';
import { billsPath, orderPath, withQuery } from '../../links.ts';
import { listAllPartners } from '../../partners/all-partners.ts';
import { ConfirmButton } from '../../parts/confirm-button.tsx';
import { LinkButton } from '../../parts/link-button.tsx';
import { Loaded, LoadingFailed } from '../../parts/loaded.tsx';
import { useTexts } from '../../texts/language.ts';
import { useMe } from '../../use-has-role.ts';
import { accountText } from '../accounts/kept-accounts.tsx';
import { useWaitsFor } from '../orders/use-waits-for.ts';
import { OverpaidTotal } from '../overpayments/overpayments.tsx';
import { SumLine } from '../sum-line.tsx';
import { AccountTotals, ExpectedTransfers } from './account-totals.tsx';

const REFRESH_MS = 1_000;
/** A preview reads all due bills of its partner. */
const PREVIEW_REFRESH_MS = 30_000;
const PREPARING_MAX_MS = 10 * 60_000;

/** The result of the click for one partner. Without order and refusal, it is still to come. */
interface Outcome {
  readonly shown: DuePayment;
  readonly orderId?: string;
  readonly refusal?: string;
}

/** Bills that were just sent or verified become due by themselves within moments. */
function refreshOf(polled: Polled<DuePayment>) {
  const isWorking = polled.state.data?.leftOut.some(
    ({ obstacle }) => obstacle === 'PRE_RENT_NOT_CHECKED' || obstacle === 'WORK_UNDER_WAY',
  );
  return pollIf(polled, isWorking, PREVIEW_REFRESH_MS);
}

export function PayDue() {
  const query = useQuery({ queryKey: ['all partners'], queryFn: () => listAllPartners(), gcTime: 0 });
  return <Loaded query={query}>{(partners) => <Preview partners={partners} />}</Loaded>;
}

function Preview({ partners }: { partners: readonly ListedPartner[] }) {
  const { due: words } = useTexts().payments;
  const formats = useFormats();
  const me = useMe()?.name ?? '';
  const [outcomes, setOutcomes] = useState<Readonly<Record<string, Outcome>>>({});
  const [round, setRound] = useState(0);
  // Each partner has its own request, so that a large or failing one does not keep the others from being shown.
  const rows = useQueries({
    queries: partners.map(({ partnerOrgId }) => ({
      ...showDuePaymentOptions({ path: { partnerOrgId } }),
      gcTime: 0,
      refetchInterval: refreshOf,
    })),
  }).map((query, at) => ({ ...partners[at]!, query, outcome: outcomes[partners[at]!.partnerOrgId] }));
  const toPay = rows.flatMap(({ partnerOrgId, query: { data, isError } }) =>
    data?.bills && !isError && data.submittingOrderIds.length === 0 && !isAmong(data.approvers, me)
      ? { partnerOrgId, shown: data }
      : [],
  );
  const loading = rows.filter(({ query }) => query.isFetching).length;
  const open = Object.values(outcomes).filter(({ orderId, refusal }) => !orderId && !refusal).length;
  const progress = useProgress('/due-payment');
  const isMaking = rows.some(({ query }) => query.data?.submittingOrderIds.length);

  // This page submits the partners one by one, so the browser asks before it closes it.
  useEffect(() => {
    if (open === 0) return;
    const ask = (event: Event) => event.preventDefault();
    addEventListener('beforeunload', ask);
    return () => removeEventListener('beforeunload', ask);
  }, [open]);
  const refused = rows.filter(({ outcome }) => outcome?.refusal).map(({ name }) => name);

  async function submitAll(): Promise<void> {
    const note = (id: string, outcome: Outcome) => setOutcomes((before) => ({ ...before, [id]: outcome }));
    for (const { partnerOrgId, shown } of toPay) note(partnerOrgId, { shown });
    // A partner whose bills are still being prepared goes to the end of the queue.
    const queue = toPay.map((one) => ({ ...one, attempt: 0, dueMs: 0 }));
    const endMs = Date.now() + PREPARING_MAX_MS;
    for (const { partnerOrgId, shown, attempt, dueMs } of queue) {
      if (dueMs > Date.now()) await new Promise((resolve) => setTimeout(resolve, dueMs - Date.now()));
      try {
        const body = { fingerprint: shown.fingerprint };
        const { data } = await payDue({ throwOnError: true, path: { partnerOrgId }, body });
        if (data.paymentOrderId !== null) note(partnerOrgId, { shown, orderId: data.paymentOrderId });
        else if (Date.now() > endMs) note(partnerOrgId, { shown, refusal: words.notPrepared });
        else
          queue.push({
            partnerOrgId,
            shown,
            attempt: attempt + 1,
            dueMs: Date.now() + pollPauseMs(attempt, REFRESH_MS),
          });
      } catch (error) {
        note(partnerOrgId, {
          shown,
          refusal: error instanceof NoAnswerError ? words.noAnswer : (error as Error).message,
        });
      }
    }
    setRound(round + 1);
  }

  const bills = toPay.reduce((sum, { shown }) => sum + shown.bills, 0);
  const amount = moneyText(sumOf(toPay.map(({ shown }) => shown.amount)));
  const shown = rows.filter(
    ({ query: { data, isError }, outcome }) =>
      outcome || isError || data?.bills || data?.leftOut.length || data?.submittingOrderIds.length,
  );
  return (
    <>
      {loading + open + toPay.length === 0 ? (
        isMaking ? null : (
          <Next hasPaid={rows.some(({ outcome }) => outcome?.orderId)} />
        )
      ) : (
        <Card size="small" className="payment-sum" aria-busy={loading + open > 0}>
          <Flex justify="space-between" align="center" gap={12} wrap>
            <Typography.Text strong role="status">
              {open > 0
                ? words.submitting(open)
                : loading > 0
                  ? words.addingUp(loading)
                  : words.total(toPay.length, formats.count(bills), formats.money(amount))}
            </Typography.Text>
            <ConfirmButton
              key={round}
              role="clerk"
              label={words.submit}
              reason="none"
              disabled={loading > 0}
              run={submitAll}
            />
          </Flex>
          {progress === null ? null : (
            <Progress
              percent={Math.round(100 * progress)}
              status="active"
              aria-label={words.addingUp(loading + open)}
            />
          )}
        </Card>
      )}
      {refused.length === 0 ? null : (
        <Alert type="error" showIcon title={words.refused(refused.join(', '))} />
      )}
      {open > 0 || rows.some(({ query }) => query.isPending) ? null : (
        <AccountTotals previews={toPay.map((one) => one.shown)} />
      )}
      {shown.map(({ partnerOrgId, name, query, outcome }) => (
        <Card
          key={partnerOrgId}
          size="small"
          role="region"
          aria-label={name}
          title={name}
          extra={
            query.data?.bills ? <Link to={withQuery('/pay', { partnerOrgId })}>{words.choose}</Link> : null
          }
        >
          <Flex vertical gap={8}>
            {outcome?.refusal ? <Alert type="error" showIcon title={outcome.refusal} /> : null}
            {[...new Set([outcome?.orderId ?? [], query.data?.submittingOrderIds ?? []].flat())].map((id) => (
              <Submitted
                key={id}
                orderId={id}
                shown={id === outcome?.orderId ? outcome.shown : undefined}
                onEnd={query.refetch}
              />
            ))}
            {query.isError ? <LoadingFailed error={query.error} retry={() => query.refetch()} /> : null}
            {query.data ? <Sums partnerOrgId={partnerOrgId} due={query.data} /> : null}
          </Flex>
        </Card>
      ))}
    </>
  );
}

function Sums({ partnerOrgId, due }: { partnerOrgId: string; due: DuePayment }) {
  const { payments, approvers, obstacles } = useTexts();
  const formats = useFormats();
  const isApprover = isAmong(due.approvers, useMe()?.name ?? '');
  return (
    <>
      {due.bills === 0 || due.submittingOrderIds.length > 0 ? null : (
        <>
          {isApprover ? <Alert type="warning" showIcon title={approvers.youCannotSubmit} /> : null}
          <OverpaidTotal partnerOrgId={partnerOrgId} />
          <SumLine {...due} strong>
            {payments.due.months(due.months.map(formats.month).join(', '))}
          </SumLine>
          {due.companies.map((one) => (
            <SumLine key={one.projectCompanyId} {...one}>
              {one.projectCompanyName ?? '–'}{' '}
              <span className="soft">{one.payingAccount && accountText(one.payingAccount)}</span>
              <ExpectedTransfers companies={[one]} />
            </SumLine>
          ))}
        </>
      )}
      {due.leftOut.length === 0 ? null : <strong>{payments.due.leftOut}</strong>}
      {due.leftOut.map(({ obstacle, ...sum }) => (
        <SumLine key={obstacle} {...sum}>
          <Link to={billsPath({ partnerOrgId, obstacle })}>{obstacles[obstacle]}</Link>
          <div className="soft">
            <CureLink obstacle={obstacle} />
          </div>
        </SumLine>
      ))}
    </>
  );
}

interface SubmittedProps {
  readonly orderId: string;
  /** The preview from which this page has made the order. */
  readonly shown: DuePayment | undefined;
  readonly onEnd: () => unknown;
}

/** A failed submit ends when its bills are free again. */
const isRunning = ({ step, next, billCount, locks }: PaymentOrderDetail) =>
  step === 'SUBMIT' && (next === null || (billCount === null && locks.held > 0));

/** Follows an order until its audit is open, or its submit has failed. */
function Submitted({ orderId, shown, onEnd }: SubmittedProps) {
  const { payments, auditing, reason } = useTexts();
  const waitsFor = useWaitsFor();
  const formats = useFormats();
  const query = useQuery({
    ...showOrderOptions({ path: { id: orderId } }),
    refetchInterval: (polled) =>
      pollIf(polled, polled.state.data === undefined || isRunning(polled.state.data), REFRESH_MS),
  });
  const order = query.data;
  const hasEnded = order !== undefined && !isRunning(order);
  useEffect(() => {
    if (hasEnded) onEnd();
  }, [hasEnded, onEnd]);
  if (!hasEnded) {
    const held = order?.locks.held ?? 0;
    const title = payments.due.making(formats.count(held));
    const bar = shown && (
      <Progress percent={Math.floor((99 * held) / shown.bills)} status="active" aria-label={title} />
    );
    return <Alert type="info" showIcon title={title} description={bar} />;
  }
  const link = (
    <div>
      <Link to={orderPath(orderId)}>{payments.submit.open}</Link>
    </div>
  );
  const { billCount, amount, next, versions } = order;
  if (billCount === null || amount === null)
    return (
      <Alert
        type="error"
        showIcon
        title={payments.submit.failed}
        description={
          <>
            {reason(versions[0]?.failureCode ?? '')} {link}
          </>
        }
      />
    );
  const differs = shown !== undefined && (shown.bills !== billCount || shown.amount !== amount);
  return (
    <Alert
      type={differs ? 'warning' : 'success'}
      showIcon
      title={`${payments.submit.done(order.orderNo)} · ${auditing.sum(formats.count(billCount), formats.money(amount))}`}
      description={
        <>
          {differs ? (
            <div>{payments.due.differs(formats.count(shown.bills), formats.money(shown.amount))}</div>
          ) : null}
          {next && waitsFor(next)} {link}
        </>
      }
    />
  );
}

/** When nothing is left to submit: the next step, also after a reload. */
function Next({ hasPaid }: { hasPaid: boolean }) {
  const { payments, auditing } = useTexts();
  const waiting = useQuery({
    ...listOrdersOptions({ query: { step: 'AUDIT', limit: 1 } }),
    gcTime: 0,
    enabled: !hasPaid,
  });
  const hasAudits = hasPaid || Boolean(waiting.data?.items.length);
  return (
    <Card size="small">
      <Flex justify="space-between" align="center" gap={12} wrap>
        <Typography.Text strong role="status">
          {hasAudits ? payments.due.next : payments.due.nothing}
        </Typography.Text>
        <Flex gap={8} wrap>
          {hasAudits ? <LinkButton to="/payment-audit">{auditing.page.title}</LinkButton> : null}
          <LinkButton type="primary" to="/today">
            {auditing.page.toToday}
          </LinkButton>
        </Flex>
      </Flex>
    </Card>
  );
}
