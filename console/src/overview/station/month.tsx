/** One month of a station: its rent, its sentence, who must act, and its notes. */

import { CopyOutlined, DownOutlined, UpOutlined } from '@ant-design/icons';
import { App, Button, Flex, Tag, Tooltip } from 'antd';
import { useEffect, useRef, useState } from 'react';
import { Link, useLocation } from 'react-router';
import { BILL_STATES } from '../../../../src/domain/obstacles/bill-state.ts';
import { isLookedUp } from '../../../../src/domain/obstacles/obstacles.ts';
import type { PassbookEntry, StationMonth, StationMonths } from '../../api/client.ts';
import { copyText } from '../../copy-text.ts';
import { useFormats } from '../../formats.ts';
import { ApproveDeduction } from '../../ledger/approve-deduction.tsx';
import { ApproveProposals, approvalNeededBy } from '../../ledger/approve-proposals.tsx';
import { BillStateTag, CureLink, Reasons } from '../../ledger/bill-state.tsx';
import { unmatchedResultsPath, withQuery } from '../../links.ts';
import { Amount } from '../../parts/amount.tsx';
import { AddNote } from '../../parts/note-cell.tsx';
import { useTexts } from '../../texts/language.ts';
import { hasHistory, MonthHistory } from './month-history.tsx';
import { isOwed, useMonthSentence } from './month-sentence.ts';

interface MonthProps {
  readonly month: StationMonth;
  readonly station: StationMonths['station'];
  /** Differs from the month only if several partners have this month. */
  readonly headingId: string;
  readonly namesPartner: boolean;
}

export function Month({ month, station, headingId, namesPartner }: MonthProps) {
  const { station: words, passbook: rentWords, actors, unmatched, proposals } = useTexts();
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
  const sentence = useMonthSentence(station.platformStationId, month);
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
  const owner = month.passbook?.householdName ?? month.householdName;
  const household = owner ?? station.partnerStationNo;
  const title = sentence.isOpening ? rentWords.opening : formats.month(month.month);
  // The page's title is the present owner.
  const names = [
    owner === station.householdName ? null : owner,
    namesPartner ? station.partnerName : null,
  ].filter((name) => name !== null);
  const tag = month.state === null ? null : <BillStateTag state={month.state} />;
  const copy = async () => {
    await copyText(words.sentence(household, title, sentence.forHousehold));
    message.success(words.copied);
  };
  return (
    <article ref={article} aria-labelledby={headingId} className={isLinked ? 'chosen' : ''}>
      <div className="line">
        <div>
          <h2 id={headingId}>{title}</h2>
          {names.length === 0 ? null : <div className="soft">{names.join(' · ')}</div>}
        </div>
        <Figures month={month} />
        <Flex gap="4px 12px" align="center" wrap className="words">
          <div className="rent">
            {month.undecided !== null ? (
              <Tag className="bill-state TO_CHECK" variant="filled">
                {rentWords.undecided}
              </Tag>
            ) : sentence.tellsOutcome ? (
              tag
            ) : (
              <RentTag entries={month.passbook!.entries} />
            )}
            <span className="sentence">{sentence.forClerk}</span>
          </div>
          <Undecided month={month} station={station} />
          {sentence.whyRent === '' ? null : <div className="soft own-line sentence">{sentence.whyRent}</div>}
          {month.passbook?.partnerReason ? (
            <div className="soft own-line">{rentWords.partnerSays(month.passbook.partnerReason)}</div>
          ) : null}
          {sentence.ofBill === null ? null : (
            <div className="rent">
              <span className="soft">{rentWords.ownBill}</span>
              <span className="sentence">{sentence.ofBill}</span>
            </div>
          )}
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
          {named === undefined || named === 'PAYMENT_STOPPED' || named === 'OPEN_QUESTION' ? null : (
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

function Undecided({ month: { month, undecided, payable }, station }: Pick<MonthProps, 'month' | 'station'>) {
  const { passbook: words } = useTexts();
  const formats = useFormats();
  if (undecided === null) return null;
  const { platformStationId, partnerOrgId } = station;
  const bill = { platformStationId, partnerOrgId, billYearMonth: month, askedAgain: 'true' };
  return (
    <div className="own-line">
      {words[undecided.startsWith('-') ? 'mayBeOverpaid' : 'mayOwe'](
        formats.money(undecided.replace('-', '')),
      )}{' '}
      {payable?.status === 'NOT_APPLICABLE' ? (
        words.cannotDecide
      ) : (
        <Link to={withQuery('/bills', bill)}>{words.decide}</Link>
      )}
    </div>
  );
}

function Figures({ month: { passbook } }: { month: StationMonth }) {
  const { passbook: words } = useTexts();
  const names = (['opening', 'rent', 'deduction', 'frozen'] as const).filter(
    (name) => Number(passbook?.[name] ?? 0) > 0,
  );
  return (
    <div className="rent-figures">
      {names.map((name) => (
        <div key={name} className="named-figure">
          <span className="soft">{words.figures[name]}</span> <Amount value={passbook![name]} />
        </div>
      ))}
    </div>
  );
}

/** The state of the month's rent. A bill that proposes 0 is done, although its rent may be owed. */
function RentTag({ entries }: { entries: readonly PassbookEntry[] }) {
  const { passbook: words } = useTexts();
  const owed = entries.map(({ kind }) => kind).find(isOwed);
  if (owed === undefined) return <BillStateTag state="DONE" />;
  const state = BILL_STATES.find((one) => one === owed) ?? (owed === 'IN_ORDER' ? 'BEING_PAID' : 'BLOCKED');
  return (
    <Tag className={`bill-state ${state}`} variant="filled">
      {words.reasons[owed]}
    </Tag>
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
