/** The inbox on Today: everything that waits for a person and is in no step, oldest first (INB-1, INB-4). */

import { Card, Checkbox } from 'antd';
import { useState } from 'react';
import { Link } from 'react-router';
import { shanghaiMonth } from '../../../src/domain/month.ts';
import { STEP_OF_LINE } from '../../../src/domain/overview/steps.ts';
import type { InboxLine, Today } from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { Amount } from '../parts/amount.tsx';
import { StateTag } from '../parts/state-tag.tsx';
import { useLanguage, useTexts } from '../texts/language.ts';
import { useHasRole } from '../use-has-role.ts';

export function Inbox({
  answer: { inbox: all, causes, uncountedMonths, recountingMonths },
}: {
  answer: Today;
}) {
  const { today } = useTexts();
  const inbox = all.filter(({ code }) => STEP_OF_LINE[code] === undefined);
  const [onlyYours, setOnlyYours] = useState(false);
  const yours = inbox.filter((line) => [line, ...line.details].some(({ isYours }) => isYours));
  const lines = onlyYours ? yours : inbox;
  return (
    <Card
      size="small"
      title={today.inbox}
      extra={
        <Checkbox checked={onlyYours} onChange={({ target }) => setOnlyYours(target.checked)}>
          {today.onlyYours(byCause(yours, causes).length)}
        </Checkbox>
      }
    >
      <Lines lines={lines} causes={causes} label={today.inbox} />
      {uncountedMonths.length > 0 ? (
        <p className="soft">{today.counting(uncountedMonths.length)}</p>
      ) : recountingMonths.length > 0 ? (
        <span className="soft">{today.recalculating}</span>
      ) : lines.length === 0 ? (
        <span className="soft">{today.allDone}</span>
      ) : null}
    </Card>
  );
}

type Causes = Today['causes'];

/** The lines of one cause stand together, at the place of the oldest (INB-2). */
export function byCause(lines: readonly InboxLine[], causes: Causes) {
  const causeOf = ({ code, month }: InboxLine) => causes.find((one) => one.code === code && month !== null);
  return [...Map.groupBy(lines, (line) => causeOf(line) ?? line)].map(([head, own]) => ({ head, own }));
}

interface LinesProps {
  readonly lines: readonly InboxLine[];
  readonly causes: Causes;
  readonly label: string;
  /** The user has asked for these lines, so a single cause shows its months at once. */
  readonly isOpen?: boolean;
}

export function Lines({ lines, causes, label, isOpen = false }: LinesProps) {
  const { language } = useLanguage();
  const formats = useFormats();
  return (
    <ul className="inbox" aria-label={label}>
      {byCause(lines, causes).map(({ head, own }) => {
        const [first, last] = [own[0]!, own.at(-1)!];
        const shown = own.map((line) => <Line key={line.page + line.month} line={line} />);
        return (
          <li key={first.page + first.month}>
            {own.length === 1 ? (
              shown
            ) : (
              <details className="cause" open={isOpen && own.length === lines.length}>
                <summary className="entry">
                  <span>
                    {head.words[language]}{' '}
                    <span className="soft">{formats.months([first.month!, last.month!])}</span>
                  </span>
                  <LineAmount {...head} />
                </summary>
                {shown}
              </details>
            )}
          </li>
        );
      })}
    </ul>
  );
}

/** The pages behind these lines add up no such amount: a difference of rents, and the rows of pushes. */
const WITHOUT_AMOUNT = ['BILLS_MISMATCHED', 'PUSHES_WITH_EXCEPTIONS'];

function LineAmount({ code, amount }: Pick<InboxLine, 'code' | 'amount'>) {
  return Number(amount) === 0 || WITHOUT_AMOUNT.includes(code) ? null : <Amount value={amount} />;
}

/** The names of these steps say what their orders wait for, so the lines only name them. */
export function isOrderOfStep({ code }: InboxLine): boolean {
  return code.startsWith('ORDER_') && (STEP_OF_LINE[code] ?? 'ORDER') !== 'ORDER';
}

function Line({ line }: { line: InboxLine }) {
  const own = isOrderOfStep(line) ? { ...line, words: line.subject!, subject: null } : line;
  const entries = [own, ...line.details].map((entry) => (
    <Entry key={entry.page} entry={entry} line={entry === own ? undefined : line} />
  ));
  return <div className="line">{entries}</div>;
}

/** @param line the line of which the entry is a detail. The entry does not repeat its month and its actor. */
function Entry({ entry, line }: { entry: InboxLine['details'][number]; line: InboxLine | undefined }) {
  const { today } = useTexts();
  const { language } = useLanguage();
  const formats = useFormats();
  const { words, subject, month, since, isYours, cure } = entry;
  const isClerk = useHasRole('clerk');
  const actor = today.actor(entry, isClerk);
  // An account knows its oldest month, but not the day on which its case arose.
  const sinceText = (time: string) =>
    entry.page.includes('/owner-balances')
      ? today.oldest(formats.month(shanghaiMonth(Date.parse(time))))
      : today.since(formats.day(time));
  return (
    <div className={line ? 'entry detail' : 'entry'}>
      <span>
        <Link to={entry.page}>{[words, subject].flatMap((text) => text?.[language] ?? []).join(' · ')}</Link>
        <span className="soft">
          {month === null || month === line?.month ? null : <span>{formats.month(month)}</span>}
          {since === null ? null : <span>{sinceText(since)}</span>}
          {line && today.actor(line, isClerk) === actor ? null : (
            <StateTag tone={isYours ? 'warn' : 'neutral'}>{actor}</StateTag>
          )}
          {cure === null || line ? null : <Link to={cure.page}>{cure.words[language]}</Link>}
        </span>
      </span>
      {/* Beside its line's amount, that of a detail would look like a part of it. */}
      {line?.amount ? null : <LineAmount {...entry} />}
    </div>
  );
}
