/** One list of all that a file cannot settle, with the likely answers preset. An answer has it checked again (IMP-7). */

import { Button, Card, Radio } from 'antd';
import { useState } from 'react';
import type { Import } from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { UnknownPartners } from '../partners/unknown-partners.tsx';
import { StateTag } from '../parts/state-tag.tsx';
import { MonthInput } from '../stations/month-fields.tsx';
import { useTexts } from '../texts/language.ts';
import { plainQuestionsOf } from './preview.ts';
import { QuestionItems } from './review/question-items.tsx';
import type { CheckAgain } from './use-check-again.ts';

interface QuestionsProps {
  readonly one: Import;
  readonly mayCheck: boolean;
  readonly check: CheckAgain;
}

export function Questions({ one, mayCheck, check }: QuestionsProps) {
  const { imports: words, review } = useTexts();
  const formats = useFormats();
  const sent = check.isPending ? check.variables?.answers : undefined;
  const isOpen = one.startedBy === null;
  const asksPartners = isOpen && one.unknownPartners.length > 0;
  const asksMonth = isOpen && one.billFromMonth !== null;
  const questions = plainQuestionsOf(one);
  const [isUnfolded, setUnfolded] = useState(false);
  if (questions.length === 0 && !asksPartners && !asksMonth) return null;
  // A repeated ledger must not push its differences off the screen with questions that are settled.
  const isRepeated =
    asksMonth &&
    one.checkNo === 1 &&
    one.rows.CREATED === 0 &&
    one.rows.UNCHANGED > one.rows.CHANGED + one.rows.REFUSED;
  if (isRepeated && !isUnfolded && !asksPartners && questions.every(({ answer }) => answer !== null))
    return (
      <div>
        <Button size="small" onClick={() => setUnfolded(true)}>
          {review.nothingToAsk}
        </Button>
      </div>
    );
  const asked = questions.map(({ code, text, rows, options, answer, items }, at) => (
    <li key={code} className="question">
      <span>
        <strong>{text}</strong>{' '}
        {rows === null || items ? null : (
          <span className="soft">{words.answerCovers(formats.count(rows))}</span>
        )}{' '}
        {answer === null && isOpen ? <StateTag tone="warn">{words.toAnswer}</StateTag> : null}
      </span>
      {items !== undefined ? (
        <QuestionItems one={one} question={questions[at]!} mayCheck={mayCheck} check={check} />
      ) : (
        <Radio.Group
          name={`${one.id} ${code}`}
          aria-label={text}
          options={options}
          value={sent?.[code] ?? answer}
          disabled={!mayCheck}
          onChange={({ target }) => check.mutate({ answers: { [code]: target.value } })}
        />
      )}
    </li>
  ));
  if (asksMonth) {
    // The question about a period that the month cuts follows the month.
    const at = questions.findIndex(({ code }) => code === 'PERIOD_IS_CUT');
    asked.splice(
      at === -1 ? asked.length : at,
      0,
      <li key="month" className="question">
        <strong>{words.booksBegin}</strong>
        <span className="soft">{words.booksBeginAbout}</span>
        <MonthInput
          label={words.firstMonth}
          allowClear={false}
          disabled={!mayCheck}
          value={one.billFromMonth}
          onChange={(month) => check.mutate({ billFromMonth: month! })}
        />
      </li>,
    );
  }
  return (
    <Card size="small" role="region" aria-label={words.questions}>
      <h2 className="subtitle">{words.questions}</h2>
      {isOpen && one.questions.some(({ isPreset }) => isPreset) ? (
        <span className="soft">{words.presetAbout}</span>
      ) : null}
      <ul className="questions">
        {asksPartners ? <UnknownPartners one={one} mayCheck={mayCheck} check={check} /> : null}
        {asked}
      </ul>
    </Card>
  );
}
