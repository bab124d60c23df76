/** One month of a station: its sentence, who must act, and its notes. */

import { CopyOutlined, DownOutlined, UpOutlined } from '@ant-design/icons';
import { App, Button, Flex, Tooltip } from 'antd';
import { useEffect, useRef, useState } from 'react';
import { Link, useLocation } from 'react-router';
import type { StationMonth, StationMonths } from '../../api/client.ts';
import { copyText } from '../../copy-text.ts';
import { type Formats, useFormats } from '../../formats.ts';
import { ApproveDeduction } from '../../ledger/approve-deduction.tsx';
import { ApproveProposals, approvalNeededBy } from '../../ledger/approve-proposals.tsx';
import { unmatchedResultsPath } from '../../links.ts';
import { AddNote } from '../../parts/note-cell.tsx';
import { StateTag, type Tone } from '../../parts/state-tag.tsx';
import { AccountRemedy } from '../../payments/accounts/account-remedy.tsx';
import { useOverpaymentSentences } from '../../payments/overpayments/overpayments.tsx';
import type { Actor, OutcomeParameters } from '../../texts/codes.ts';
import { useTexts } from '../../texts/language.ts';
import { hasHistory, MonthHistory } from './month-history.tsx';

const TONES: Readonly<Record<Actor, Tone>> = {
  PARTNER: 'warn',
  CLERK: 'warn',
  OPERATOR: 'bad',
  NOBODY: 'good',
};

/** Formats the values of an outcome for its sentence. A difference is shown without its sign, and only if rents differ. */
function formatOutcome(month: StationMonth, formats: Formats): OutcomeParameters {
  const { difference, ...parameters } = month.outcome.parameters;
  return {
    ...parameters,
    paymentBasis: month.paymentBasis,
    ...(parameters.at === undefined ? {} : { at: formats.day(parameters.at) }),
    ...(parameters.month === undefined ? {} : { month: formats.month(parameters.month) }),
    ...(parameters.amount === undefined ? {} : { amount: formats.money(parameters.amount) }),
    ...(parameters.remaining === undefined ? {} : { remaining: formats.money(parameters.remaining) }),
    ...(difference === undefined || Number(difference) === 0
      ? {}
      : { difference: formats.money(difference.replace('-', '')) }),
  };
}

export function Month({ month, answer }: { month: StationMonth; answer: StationMonths }) {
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
          {outcome.code === 'ACCOUNT_NEEDED' ? (
            <AccountRemedy reason={outcome.parameters.reason} stationId={answer.station.stationId} />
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
function EarlierRefusals({ month: { pushes, outcome, paymentBasis } }: { month: StationMonth }) {
  const { station: words, refusal } = useTexts();
  const formats = useFormats();
  const named = ['REFUSED', 'PUSH_BLOCKED_BY_PAYMENT'].includes(outcome.code)
    ? outcome.parameters.pushId
    : null;
  const refused = pushes.filter(({ receipt, pushId }) => receipt === 'REFUSED' && pushId !== named);
  const [last] = refused;
  if (last === undefined) return null;
  const why = refusal({ reason: last.reason ?? '', pointer: last.pointer ?? '', paymentBasis });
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
