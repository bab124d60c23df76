/** The details that open below a month of a station. */

import { Flex, Tag } from 'antd';
import type { ReactNode } from 'react';
import { Link } from 'react-router';
import { explainTaskText } from '../../../../src/domain/tasks/explain-task-text.ts';
import type { StationMonth, StationMonths } from '../../api/client.ts';
import { useFormats } from '../../formats.ts';
import { Proposal, ProposalApproved } from '../../ledger/bill-facts.tsx';
import { differsOnlyBesideRent } from '../../ledger/both-sides.tsx';
import { PlanOfBill } from '../../ledger/plan-of-bill.tsx';
import { ProposalSum } from '../../ledger/proposal-sum.tsx';
import { billPath, orderPath, pushPath } from '../../links.ts';
import { Amount } from '../../parts/amount.tsx';
import { LockReleasesButton } from '../../payments/locks/lock-releases-button.tsx';
import { BankResultsOfMonth } from '../../payments/results/bank-results-of-month.tsx';
import { EarlierPaymentLine } from '../../payments/results/earlier-payment.tsx';
import { TakeBackPayment } from '../../payments/results/take-back-payment.tsx';
import { useTexts } from '../../texts/language.ts';

export function hasHistory({
  pushes,
  partnerBill,
  platformBill,
  payments,
  earlierPayments,
}: StationMonth): boolean {
  return (
    pushes.length + payments.length + earlierPayments.length > 0 ||
    partnerBill !== null ||
    platformBill !== null
  );
}

interface MonthHistoryProps {
  readonly month: StationMonth;
  readonly station: StationMonths['station'];
}

/** Everything that is known about the month: its pushes, amounts, bill lock and payments. */
export function MonthHistory({ month, station }: MonthHistoryProps) {
  const { platformStationId } = station;
  const { verifying, proposals } = useTexts();
  const { station: words, differences, verifications } = useTexts();
  const { partnerBill, platformBill, difference, verification, lock, payments, failedPayments } = month;
  const hasPayments = payments.length + failedPayments.length + month.earlierPayments.length > 0;
  return (
    <Flex vertical gap={14}>
      {month.pushes.length === 0 ? null : (
        <Section title={words.pushes}>
          {month.pushes.map((push) => (
            <PushLine key={`${push.pushId}-${push.rowNo}`} push={push} />
          ))}
        </Section>
      )}
      <Section title={words.amounts}>
        <Flex gap={24} wrap>
          <span>
            {differences.partnerSide} <Amount value={partnerBill?.rent ?? null} />
          </span>
          <span>
            {differences.ourSide} <Amount value={platformBill?.rent ?? null} />
          </span>
          {difference !== null && differsOnlyBesideRent(difference) ? (
            <span>{differences.onlyOthersDiffer}</span>
          ) : (
            <span>
              {differences.difference} <Amount value={difference?.diffRent ?? null} />
            </span>
          )}
          {partnerBill?.paymentBasis === 'PROPOSAL' ? (
            <span>
              {proposals.proposal} <Proposal bill={partnerBill} />
            </span>
          ) : (
            <>
              <Withheld label={differences.rows.Deduction} amount={partnerBill?.deductionAmount ?? null} />
              <Withheld label={differences.rows.Freeze} amount={partnerBill?.freezeAmount ?? null} />
            </>
          )}
          {verification === null ? null : <span>{verifications[verification.status]}</span>}
          {partnerBill === null || station.platformStationId === null ? null : (
            <Link to={billPath({ ...station, billYearMonth: month.month })}>{verifying.toBill}</Link>
          )}
        </Flex>
        <PlanOfBill plan={platformBill?.plan} />
      </Section>
      {month.proposalCheck === null ? null : (
        <Section title={proposals.sum}>
          <ProposalSum check={month.proposalCheck} />
        </Section>
      )}
      {month.proposalApproval === null ? null : (
        <Section title={words.approval}>
          <ProposalApproved approval={month.proposalApproval} />
        </Section>
      )}
      {partnerBill === null && lock === null ? null : (
        <Section title={words.lock}>
          <Lock lock={lock} />
          {platformStationId === null ? null : (
            <LockReleasesButton lock={{ platformStationId, billYearMonth: month.month }} />
          )}
        </Section>
      )}
      <Section title={words.payments}>
        {hasPayments ? null : words.noPayments}
        {/* The return of a booked payment is among the payments, with its amount. */}
        {failedPayments
          .filter((failure) => !payments.some(({ eventId }) => eventId === failure.eventId))
          .map((failure) => (
            <FailedPaymentLine key={failure.eventId} failure={failure} />
          ))}
        {payments.map((payment) => (
          <PaymentLine key={payment.eventId} payment={payment} month={month} station={station} />
        ))}
        {month.earlierPayments.map((payment) => (
          <EarlierPaymentLine key={payment.id} payment={payment} />
        ))}
        {hasPayments ? <BankResultsOfMonth station={station} month={month.month} /> : null}
      </Section>
    </Flex>
  );
}

/** Explains why less than the rent is paid. */
function Withheld({ label, amount }: { label: string; amount: string | null }) {
  if (amount === null || Number(amount) === 0) return null;
  return (
    <span>
      {label} <Amount value={amount} />
    </span>
  );
}

function Section({ title, children }: { title: string; children: ReactNode }) {
  return (
    <section className="section">
      <h3>{title}</h3>
      <div>{children}</div>
    </section>
  );
}

function PushLine({ push }: { push: StationMonth['pushes'][number] }) {
  const { station: words, search, places, reason, needsErrorText } = useTexts();
  const formats = useFormats();
  const refused = push.receipt === 'REFUSED';
  const end = push.reason === null ? places[push.place] : reason(push.reason);
  return (
    <div>
      {formats.time(push.acceptedAt)} <Link to={pushPath(push.pushId)}>{search.push(push.pushNo)}</Link>{' '}
      <Amount value={push.rent} /> {refused ? words.refused : words.received}{' '}
      {push.isCurrent ? <Tag className="state good">{words.current}</Tag> : `· ${end}`}
      {push.message !== null && needsErrorText(push.reason) ? (
        <div className="soft">{explainTaskText(push.message)}</div>
      ) : null}
    </div>
  );
}

function Lock({ lock }: { lock: StationMonth['lock'] }) {
  const { station: words } = useTexts();
  const formats = useFormats();
  if (lock === null) return words.noLock;
  const order = lock.orderNo ?? lock.paymentOrderId;
  return (
    <Link to={orderPath(lock.paymentOrderId)}>
      {words.locked(order, lock.orderCreatorUserId ?? '–', formats.time(lock.since))}
    </Link>
  );
}

function FailedPaymentLine({ failure }: { failure: StationMonth['failedPayments'][number] }) {
  const { station: words, takeBack } = useTexts();
  const formats = useFormats();
  return (
    <div>
      {formats.day(failure.failedTime)}{' '}
      {(failure.isReturn ? takeBack.returned : words.failedPayment)(failure.reason)}{' '}
      <Link to={orderPath(failure.paymentOrderId)}>{failure.orderNo ?? failure.paymentOrderId}</Link>
    </div>
  );
}

function PaymentLine({
  payment,
  month,
  station,
}: MonthHistoryProps & { payment: StationMonth['payments'][number] }) {
  const formats = useFormats();
  return (
    <div>
      {formats.day(payment.paidTime)} <Amount value={payment.amount} />{' '}
      <Link to={orderPath(payment.paymentOrderId)}>{payment.orderNo ?? payment.paymentOrderId}</Link>{' '}
      <TakeBackPayment payment={payment} month={month} platformStationId={station.platformStationId} />
    </div>
  );
}
