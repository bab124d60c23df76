/** All questions of a preview. Those of a repeated ledger begin with what matters, and the settled ones are folded (IMP-48). */
import { Button, Card, Flex } from 'antd';
import { useState } from 'react';
import type { Import } from '../../api/client.ts';
import { useFormats } from '../../formats.ts';
import { UnknownPartners } from '../../partners/unknown-partners.tsx';
import { ExportButtons } from '../../parts/export-buttons.tsx';
import { useTexts } from '../../texts/language.ts';
import { awaitsAnswers, groupsOf, plainQuestionsOf } from '../preview.ts';
import { FirstMonth, Question, Questions, type QuestionsProps } from '../questions.tsx';
import { DifferenceGroup } from './differences.tsx';
import { byUrgency, isRepeated, TOPICS, type Topic, topicOf } from './topics.ts';

type Asked = Import['questions'][number];

export function Review(props: QuestionsProps) {
  const { one } = props;
  // A question that a person has just answered stays in its place, so that the answer can be seen and changed.
  const [wasOpen, setWasOpen] = useState<readonly string[]>([]);
  const [unfolded, setUnfolded] = useState<readonly string[]>([]);
  const [wasRepeated, setWasRepeated] = useState(false);
  const questions = plainQuestionsOf(one);
  const newlyOpen = questions.filter(({ code, answer }) => answer === null && !wasOpen.includes(code));
  if (newlyOpen.length > 0) setWasOpen([...wasOpen, ...newlyOpen.map(({ code }) => code)]);
  // A running check has no rows yet.
  if (!wasRepeated && isRepeated(one)) setWasRepeated(true);

  const isOpen = wasRepeated && one.startedBy === null;
  const groups = one.state === 'CHECKING' || one.state === 'REFUSED' ? [] : groupsOf(one);
  const asked = wasRepeated ? questions.filter(({ code }) => wasOpen.includes(code)) : [];
  const settled = wasRepeated ? questions.filter((question) => !asked.includes(question)) : [];
  const hasMonth = isOpen && one.billFromMonth !== null;
  // The first month matters only for new roofs.
  const asksMonth = hasMonth && (one.rows.CREATED > 0 || wasOpen.includes('PERIOD_IS_CUT'));
  const partsOf = (topic: Topic) => [
    ...(topic === 'rest' && isOpen && one.unknownPartners.length > 0
      ? [<UnknownPartners key="partners" {...props} />]
      : []),
    ...(topic === 'rest' && asksMonth ? [<FirstMonth key="month" {...props} />] : []),
    ...[...asked, ...groups]
      .filter((part) => topicOf(part) === topic)
      .sort(byUrgency)
      .map((part) =>
        'unanswered' in part ? (
          <DifferenceGroup
            key={part.code}
            {...props}
            group={part}
            isUnfolded={unfolded.includes(part.code)}
            unfold={() => setUnfolded([...unfolded, part.code])}
          />
        ) : (
          <Question key={part.code} {...props} question={part} />
        ),
      ),
  ];
  return (
    <>
      {wasRepeated ? null : <Questions {...props} />}
      {groups.length === 0 ? null : <DifferencesHead one={one} />}
      {TOPICS.map((topic) => (
        <TopicCard key={topic} topic={topic} parts={partsOf(topic)} />
      ))}
      <Settled {...props} questions={settled} hasMonth={hasMonth && !asksMonth} />
    </>
  );
}

function DifferencesHead({ one }: { one: Import }) {
  const { review: words } = useTexts();
  return (
    <Flex justify="space-between" align="center" gap={8} wrap>
      <span>
        <strong>{words.title}</strong>{' '}
        {awaitsAnswers(one) ? <span className="soft">{words.about}</span> : null}
      </span>
      <ExportButtons list={`imports/${one.id}/differences`} filters={{}} />
    </Flex>
  );
}

function TopicCard({ topic, parts }: { topic: Topic; parts: readonly React.JSX.Element[] }) {
  const title = useTexts().review.topics[topic];
  if (parts.length === 0) return null;
  return (
    <Card size="small" role="region" aria-label={title}>
      <h2 className="subtitle">{title}</h2>
      <ul className="questions">{parts}</ul>
    </Card>
  );
}

/** The folded line still names each answer, because some of them are presets (IMP-27). */
function Settled({
  questions,
  hasMonth,
  ...props
}: QuestionsProps & { questions: readonly Asked[]; hasMonth: boolean }) {
  const { review: words } = useTexts();
  const formats = useFormats();
  const [isUnfolded, setUnfolded] = useState(false);
  if (questions.length === 0 && !hasMonth) return null;
  const answers = questions.map(({ items, options, answer }) =>
    items === undefined
      ? options.find(({ value }) => value === answer)?.label
      : words.answeredTexts(formats.count(items.length)),
  );
  if (!isUnfolded)
    return (
      <Flex gap="4px 12px" align="baseline" wrap>
        <Button size="small" onClick={() => setUnfolded(true)}>
          {words.showSettled}
        </Button>
        <span className="soft">{answers.filter(Boolean).join(' · ')}</span>
      </Flex>
    );
  return (
    <Card size="small" role="region" aria-label={words.settled}>
      <h2 className="subtitle">{words.settled}</h2>
      <ul className="questions">
        {questions.map((question) => (
          <Question key={question.code} {...props} question={question} />
        ))}
        {hasMonth ? <FirstMonth {...props} /> : null}
      </ul>
    </Card>
  );
}
