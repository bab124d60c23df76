/** One list of all that a file cannot settle, with the likely answers preset. Answers are collected (IMP-7, IMP-35). */

import { Card, Radio } from 'antd';
import type { Import } from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { UnknownPartners } from '../partners/unknown-partners.tsx';
import { StateTag } from '../parts/state-tag.tsx';
import { MonthInput } from '../stations/month-fields.tsx';
import { useTexts } from '../texts/language.ts';
import { changeDrafts, useUnsentAnswers } from './drafts.ts';
import { awaitsAnswers, plainQuestionsOf } from './preview.ts';
import { QuestionItems } from './review/question-items.tsx';
import { byUrgency, topicOf } from './review/topics.ts';
import type { CheckAgain } from './use-check-again.ts';

export interface QuestionsProps {
  readonly one: Import;
  readonly mayCheck: boolean;
  readonly check: CheckAgain;
}

export function Questions(props: QuestionsProps) {
  const { one } = props;
  const { imports: words } = useTexts();
  const isOpen = one.startedBy === null;
  const asksPartners = isOpen && one.unknownPartners.length > 0;
  const asksMonth = isOpen && one.billFromMonth !== null;
  const all = plainQuestionsOf(one);
  if (all.length === 0 && !asksPartners && !asksMonth) return null;
  const first = asksMonth ? all.filter((question) => topicOf(question) === 'owners').sort(byUrgency) : [];
  const questions = [...new Set([...first, ...all])];
  const asked = questions.map((question) => <Question key={question.code} {...props} question={question} />);
  if (asksMonth) {
    // The question about a period that the month cuts follows the month.
    const at = questions.findIndex(({ code }) => code === 'PERIOD_IS_CUT');
    asked.splice(at === -1 ? asked.length : at, 0, <FirstMonth key="month" {...props} />);
  }
  return (
    <Card size="small" role="region" aria-label={words.questions}>
      <h2 className="subtitle">{words.questions}</h2>
      {isOpen && one.questions.some(({ isPreset }) => isPreset) ? (
        <span className="soft">{words.presetAbout}</span>
      ) : null}
      <ul className="questions">
        {asksPartners ? <UnknownPartners {...props} /> : null}
        {asked}
      </ul>
    </Card>
  );
}

export function Question({
  one,
  mayCheck,
  question,
}: QuestionsProps & { question: Import['questions'][number] }) {
  const { imports: words } = useTexts();
  const formats = useFormats();
  const { code, text, rows, options, items } = question;
  const answer = useUnsentAnswers([one])[0]![code] ?? question.answer;
  return (
    <li className="question">
      <span>
        <strong>{text}</strong>{' '}
        {rows === null || items ? null : (
          <span className="soft">{words.answerCovers(formats.count(rows))}</span>
        )}{' '}
        {answer === null && one.startedBy === null && awaitsAnswers(one) ? (
          <StateTag tone="warn">{words.toAnswer}</StateTag>
        ) : null}
      </span>
      {items !== undefined ? (
        <QuestionItems files={[one]} question={question} mayCheck={mayCheck} />
      ) : (
        <Radio.Group
          name={`${one.id} ${code}`}
          aria-label={text}
          options={options}
          value={answer}
          disabled={!mayCheck}
          onChange={({ target }) => changeDrafts('answers', one.id, { [code]: target.value })}
        />
      )}
    </li>
  );
}

export function FirstMonth({ one, mayCheck, check }: QuestionsProps) {
  const { imports: words } = useTexts();
  return (
    <li className="question">
      <strong>{words.booksBegin}</strong>
      <span className="soft">{words.booksBeginAbout}</span>
      <MonthInput
        label={words.firstMonth}
        allowClear={false}
        disabled={!mayCheck}
        value={one.billFromMonth}
        onChange={(month) => check.mutate({ billFromMonth: month! })}
      />
    </li>
  );
}
