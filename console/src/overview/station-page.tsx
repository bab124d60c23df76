/**
 * One station. Answers "Where is my rent for September?": for each of twelve months, one sentence, who must act, and
 * what happened.
 *
 * The server gives each month an outcome: a code that selects the sentence, and the values for it. In the address,
 * `?to=2026-09` sets the newest month that is shown, and `#2026-03` opens that month.
 */
import { CopyOutlined, DownOutlined, LeftOutlined, RightOutlined, UpOutlined } from '@ant-design/icons';
import { useQuery } from '@tanstack/react-query';
import { Alert, App, Button, Descriptions, Flex, Tag, Tooltip } from 'antd';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { Link, useLocation, useParams } from 'react-router';
import { addMonths, earlierMonth, FIRST_BILL_MONTH, isBillMonth } from '../../../src/domain/month.ts';
import { type StationMonth, type StationMonths, showStationMonthsOptions } from '../api/client.ts';
import { RetryAllButton } from '../bulk/bulk-buttons.tsx';
import { copyText } from '../copy-text.ts';
import { useFilters } from '../filters.ts';
import { type Formats, useFormats } from '../formats.ts';
import { ApproveDeduction } from '../ledger/approve-deduction.tsx';
import { ApproveProposals, approvalNeededBy } from '../ledger/approve-proposals.tsx';
import { Proposal, ProposalApproved } from '../ledger/bill-facts.tsx';
import { differsOnlyBesideRent } from '../ledger/both-sides.tsx';
import { ProposalSum } from '../ledger/proposal-sum.tsx';
import { StationAccount } from '../ledger/station-account.tsx';
import { billPath, orderPath, pushPath, unmatchedResultsPath } from '../links.ts';
import { Amount } from '../parts/amount.tsx';
import { Loaded } from '../parts/loaded.tsx';
import { AddNote } from '../parts/note-cell.tsx';
import { Page } from '../parts/page.tsx';
import { StateTag, type Tone } from '../parts/state-tag.tsx';
import { LockReleasesButton } from '../payments/locks/lock-releases-button.tsx';
import { StationOverpayments, useOverpaymentSentences } from '../payments/overpayments/overpayments.tsx';
import { EarlierPaymentLine } from '../payments/results/earlier-payment.tsx';
import { TakeBackPayment } from '../payments/results/take-back-payment.tsx';
import { CompleteMapping } from '../stations/change-mapping.tsx';
import { WaitingBills } from '../stations/waiting-bills.tsx';
import { BILL_STAGES, PauseNotice } from '../tasks/pause-notice.tsx';
import type { Actor, OutcomeCode, OutcomeParameters } from '../texts/codes.ts';
import { useTexts } from '../texts/language.ts';

/** Months with these outcomes can be retried once the mapping is complete or the fault is repaired. */
const RETRIABLE: readonly OutcomeCode[] = ['MAPPING_INCOMPLETE', 'PROCESSING_FAILED'];
const TONES: Readonly<Record<Actor, Tone>> = {
  PARTNER: 'warn',
  CLERK: 'warn',
  OPERATOR: 'bad',
  NOBODY: 'good',
};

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

function Paging({ answer: { months, lastMonth } }: { answer: StationMonths }) {
  const { station: words } = useTexts();
  const formats = useFormats();
  const [, change] = useFilters(['to']);
  // The months come newest first.
  const oldest = months.at(-1)!.month;
  const newest = months[0]!.month;
  const newestOfNextPage = earlierMonth(addMonths(newest, months.length), lastMonth);
  return (
    <Flex gap={8} align="center" justify="space-between" wrap>
      <span className="soft" role="status">
        {words.active(formats.month(oldest), formats.month(newest))}
      </span>
      <Flex gap={8}>
        <Button
          size="small"
          disabled={oldest <= FIRST_BILL_MONTH}
          onClick={() => change({ to: addMonths(oldest, -1) })}
        >
          <LeftOutlined aria-hidden="true" /> {words.earlier}
        </Button>
        <Button size="small" disabled={newest >= lastMonth} onClick={() => change({ to: newestOfNextPage })}>
          {words.later} <RightOutlined aria-hidden="true" />
        </Button>
      </Flex>
    </Flex>
  );
}

/** Formats the values of an outcome for its sentence. A difference is shown without its sign, and only if rents differ. */
function formatOutcome(month: StationMonth, formats: Formats): OutcomeParameters {
  const { difference, ...parameters } = month.outcome.parameters;
  return {
    ...parameters,
    ...(parameters.at === undefined ? {} : { at: formats.day(parameters.at) }),
    ...(parameters.month === undefined ? {} : { month: formats.month(parameters.month) }),
    ...(parameters.amount === undefined ? {} : { amount: formats.money(parameters.amount) }),
    ...(parameters.remaining === undefined ? {} : { remaining: formats.money(parameters.remaining) }),
    ...(difference === undefined || Number(difference) === 0
      ? {}
      : { difference: formats.money(difference.replace('-', '')) }),
  };
}

function Month({ month, answer }: { month: StationMonth; answer: StationMonths }) {
  const { station: words, outcomes, actors, unmatched, proposals } = useTexts();
  const formats = useFormats();
  const { hash } = useLocation();
  const { message } = App.useApp();
  const article = useRef<HTMLElement>(null);
  const isLinked = hash === `#${month.month}`;
  const [open, setOpen] = useState(isLinked);
  useEffect(() => {
    if (!isLinked) return;
    setOpen(true);
    article.current?.scrollIntoView({ block: 'center' });
  }, [isLinked]);
  const { outcome, partnerBill, payable, proposalCheck } = month;
  const aboutOverpayments = useOverpaymentSentences(answer.station.stationId, month.month);
  // A bill that was raised after its payment waits again, but not with its whole amount.
  const paid = payable?.paidAmount ?? '0.00';
  const waitsAgain = paid !== '0.00' && outcome.code !== 'PAID' && month.verification?.status !== 'VERIFIED';
  const aboutPayment = waitsAgain ? words.paidBefore(formats.money(paid)) : '';
  const values = formatOutcome(month, formats);
  const proposal = partnerBill?.paymentBasis === 'PROPOSAL' ? partnerBill.preRent : null;
  const aboutProposal =
    proposal !== null && outcome.code === 'WAITS_FOR_VERIFICATION'
      ? words.proposed(formats.money(proposal))
      : '';
  const isNothingProposed = proposal !== null && outcome.code === 'NOTHING_DUE';
  const sentenceOf = (shown: OutcomeParameters) =>
    (isNothingProposed ? words.nothingProposed : outcomes[outcome.code](shown)) +
    aboutProposal +
    aboutPayment +
    aboutOverpayments;
  const approval =
    partnerBill === null || payable === null
      ? null
      : approvalNeededBy({
          paymentStatus: payable.status,
          paymentBasis: partnerBill.paymentBasis,
          proposalCheck,
        });
  // The copy goes to the household, and the reason of a rejection is internal (EVT-9).
  const { reason: _internal, ...withoutReason } = values;
  const copied = sentenceOf(outcome.code === 'UNQUALIFIED' ? withoutReason : values);
  const household = answer.station.householdName ?? answer.station.partnerStationNo;
  const copy = async () => {
    await copyText(words.sentence(household, formats.month(month.month), copied));
    message.success(words.copied);
  };
  return (
    <article ref={article} aria-labelledby={month.month} className={isLinked ? 'chosen' : ''}>
      <div className="line">
        <h2 id={month.month}>{formats.month(month.month)}</h2>
        <Flex gap={12} align="center" wrap>
          <span className="sentence">{sentenceOf(values)}</span>
          {outcome.actor === 'NOBODY' ? null : (
            <StateTag tone={TONES[outcome.actor]}>{actors[outcome.actor]}</StateTag>
          )}
          {approval === 'DEDUCTION' ? <ApproveDeduction partnerBillId={partnerBill!.id} /> : null}
          {approval === 'PROPOSAL' ? (
            <ApproveProposals
              bills={[{ id: partnerBill!.id, household, month: month.month, check: proposalCheck! }]}
              label={proposals.approve}
              button={{ size: 'small' }}
            />
          ) : null}
          {outcome.code === 'RESULT_UNMATCHED' ? (
            <Link to={unmatchedResultsPath(outcome.parameters.paymentOrderId)}>{unmatched.handle}</Link>
          ) : null}
        </Flex>
        <Flex gap={2}>
          {hasHistory(month) ? (
            <Button type="text" size="small" aria-expanded={open} onClick={() => setOpen(!open)}>
              {words.details} {open ? <UpOutlined /> : <DownOutlined />}
            </Button>
          ) : null}
          <AddNote stationId={answer.station.stationId} month={month.month} />
          <Tooltip title={words.copy}>
            <Button type="text" size="small" icon={<CopyOutlined />} aria-label={words.copy} onClick={copy} />
          </Tooltip>
        </Flex>
      </div>
      {open ? null : <EarlierRefusals month={month} />}
      {month.notes.map((note) => (
        <Note key={note.id} note={note} />
      ))}
      {open && hasHistory(month) ? (
        <div className="history">
          <MonthHistory month={month} station={answer.station} />
        </div>
      ) : null}
    </article>
  );
}

/** The refused pushes that the month's sentence does not name. */
function EarlierRefusals({ month: { pushes, outcome } }: { month: StationMonth }) {
  const { station: words, refusal } = useTexts();
  const formats = useFormats();
  const named = ['REFUSED', 'PUSH_BLOCKED_BY_PAYMENT'].includes(outcome.code)
    ? outcome.parameters.pushId
    : null;
  const refused = pushes.filter(({ receipt, pushId }) => receipt === 'REFUSED' && pushId !== named);
  const [last] = refused;
  if (last === undefined) return null;
  const why = refusal({ reason: last.reason ?? '', pointer: last.pointer ?? '' });
  return (
    <div className="soft refusals">
      {words.refusedBefore(formats.day(last.acceptedAt), why, refused.length)}
    </div>
  );
}

function Note({ note }: { note: StationMonth['notes'][number] }) {
  const { notes } = useTexts();
  const formats = useFormats();
  return (
    <blockquote className="note">
      {note.text} <span className="soft">{notes.by(note.author, formats.time(note.createTime))}</span>
    </blockquote>
  );
}

function hasHistory({ pushes, partnerBill, platformBill, payments, earlierPayments }: StationMonth): boolean {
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
function MonthHistory({ month, station }: MonthHistoryProps) {
  const { platformStationId } = station;
  const { verifying, proposals } = useTexts();
  const { station: words, differences, verifications } = useTexts();
  const { partnerBill, platformBill, difference, verification, lock, payments, failedPayments } = month;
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
        {payments.length + failedPayments.length + month.earlierPayments.length === 0
          ? words.noPayments
          : null}
        {/* The return of a booked payment is among the payments, with its amount. */}
        {failedPayments
          .filter((failure) => !payments.some(({ eventId }) => eventId === failure.eventId))
          .map((failure) => (
            <FailedPaymentLine key={failure.eventId} failure={failure} />
          ))}
        {payments.map((payment) => (
          <PaymentLine key={payment.eventId} payment={payment} month={month} />
        ))}
        {month.earlierPayments.map((payment) => (
          <EarlierPaymentLine key={payment.id} payment={payment} />
        ))}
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
  // The place says where the processing ended at that time. The month may have been opened for payment since.
  const isThrough = push.place === 'NO_SNAPSHOT';
  const end = push.reason === null ? places[push.place] : reason(push.reason);
  return (
    <div>
      {formats.time(push.acceptedAt)} <Link to={pushPath(push.pushId)}>{search.push(push.pushNo)}</Link>{' '}
      <Amount value={push.rent} /> {refused ? words.refused : words.received}{' '}
      {push.isCurrent ? (
        <Tag className="state good">{words.current}</Tag>
      ) : (
        `· ${isThrough ? places.CURRENT : end}`
      )}
      {push.message !== null && needsErrorText(push.reason) ? (
        <div className="soft">{push.message}</div>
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

function PaymentLine({ payment, month }: { payment: StationMonth['payments'][number]; month: StationMonth }) {
  const formats = useFormats();
  return (
    <div>
      {formats.day(payment.paidTime)} <Amount value={payment.amount} />{' '}
      <Link to={orderPath(payment.paymentOrderId)}>{payment.orderNo ?? payment.paymentOrderId}</Link>{' '}
      <TakeBackPayment payment={payment} month={month} />
    </div>
  );
}
