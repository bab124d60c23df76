/** One month of a station: its sentence, who must act, and its notes. */

import { CopyOutlined, DownOutlined, UpOutlined } from '@ant-design/icons';
import { App, Button, Flex, Tooltip } from 'antd';
import { useEffect, useRef, useState } from 'react';
import { Link, useLocation } from 'react-router';
import { isLookedUp } from '../../../../src/domain/obstacles/obstacles.ts';
import type { StationMonth, StationMonths } from '../../api/client.ts';
import { copyText } from '../../copy-text.ts';
import { useFormats } from '../../formats.ts';
import { ApproveDeduction } from '../../ledger/approve-deduction.tsx';
import { ApproveProposals, approvalNeededBy } from '../../ledger/approve-proposals.tsx';
import { BillStateTag, CureLink, Reasons } from '../../ledger/bill-state.tsx';
import { unmatchedResultsPath } from '../../links.ts';
import { AddNote } from '../../parts/note-cell.tsx';
import { useTexts } from '../../texts/language.ts';
import { hasHistory, MonthHistory } from './month-history.tsx';
import { useMonthSentence } from './month-sentence.ts';

interface MonthProps {
  readonly month: StationMonth;
  readonly station: StationMonths['station'];
  /** Differs from the month only if several partners have this month. */
  readonly headingId: string;
  readonly namesPartner: boolean;
}

export function Month({ month, station, headingId, namesPartner }: MonthProps) {
  const { station: words, actors, unmatched, proposals } = useTexts();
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
  const sentence = useMonthSentence(station.stationId, month);
  const approval =
    partnerBill === null || payable === null
      ? null
      : approvalNeededBy({
          paymentStatus: payable.status,
          paymentBasis: partnerBill.paymentBasis,
          proposalCheck,
        });
  const named = month.obstacles.find((code) => code === outcome.parameters.reason);
  // The sentence names one reason. A bill may have more, such as a stop and no payee.
  const unnamed = month.obstacles.filter(
    (code) => isLookedUp(code) && code !== named && code !== 'UNMATCHED_RESULT',
  );
  const household = month.householdName ?? station.partnerStationNo;
  // The page's title is the present owner.
  const names = [
    month.householdName === station.householdName ? null : month.householdName,
    namesPartner ? station.partnerName : null,
  ].filter((name) => name !== null);
  const copy = async () => {
    await copyText(words.sentence(household, formats.month(month.month), sentence.forHousehold));
    message.success(words.copied);
  };
  return (
    <article ref={article} aria-labelledby={headingId} className={isLinked ? 'chosen' : ''}>
      <div className="line">
        <div>
          <h2 id={headingId}>{formats.month(month.month)}</h2>
          {names.length === 0 ? null : <div className="soft">{names.join(' · ')}</div>}
        </div>
        <Flex gap={12} align="center" wrap>
          {month.state === null ? null : <BillStateTag state={month.state} />}
          <span className="sentence">{sentence.forClerk}</span>
          {outcome.actor === 'NOBODY' ? null : <span className="soft">{actors[outcome.actor]}</span>}
          {approval === 'DEDUCTION' ? <ApproveDeduction partnerBillId={partnerBill!.id} /> : null}
          {approval === 'PROPOSAL' && !proposalCheck!.crossesPeriods ? (
            <ApproveProposals
              bills={[{ id: partnerBill!.id, household, month: month.month, check: proposalCheck! }]}
              label={proposals.approve}
              button={{ size: 'small' }}
            />
          ) : null}
          {outcome.code === 'RESULT_UNMATCHED' ? (
            <Link to={unmatchedResultsPath(outcome.parameters.paymentOrderId)}>{unmatched.handle}</Link>
          ) : null}
          {named === undefined || named === 'PAYMENT_STOPPED' ? null : (
            <CureLink obstacle={named} platformStationId={station.platformStationId} />
          )}
          <Reasons obstacles={unnamed} platformStationId={station.platformStationId} />
        </Flex>
        <Flex gap={2}>
          {hasHistory(month) ? (
            <Button type="text" size="small" aria-expanded={open} onClick={() => setOpen(!open)}>
              {words.details} {open ? <UpOutlined /> : <DownOutlined />}
            </Button>
          ) : null}
          <AddNote stationId={station.stationId} month={month.month} />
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
          <MonthHistory month={month} station={station} />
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
