/** The fields that a push has ignored, and the question whether they affect the amount to pay (VER-34). */
import { Alert, Card, Flex, Radio, Table } from 'antd';
import { useState } from 'react';
import { FIELD_ANSWER_WORDS, FIELD_ANSWERS } from '../../../src/domain/pushes/field-answers.ts';
import { answerIgnoredFields, type FieldAnswer, type IgnoredField, type Push } from '../api/client.ts';
import { optionalReason } from '../api/optional-reason.ts';
import { useFormats } from '../formats.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { useLanguage, useTexts } from '../texts/language.ts';

export function IgnoredFields({ push }: { push: Push }) {
  const { ignoredFields: words } = useTexts();
  const { language } = useLanguage();
  const formats = useFormats();
  const fields = push.ignoredFields;
  if (fields.length === 0) return null;
  const isOpen = fields.some(({ isAsked, answer }) => isAsked && answer === null);
  const matters = fields.some(({ billCount, answer }) => billCount > 0 && answer === 'AFFECTS_AMOUNT');
  const stateOf = ({ isAsked, answer, billCount }: IgnoredField) => {
    if (answer !== null) return FIELD_ANSWER_WORDS[answer][language];
    return isAsked ? words.open : billCount > 0 ? words.tooMany : words.noNumber;
  };
  return (
    <Card title={words.title} extra={<AnswerButton push={push} isOpen={isOpen} />}>
      <Flex vertical gap={12}>
        {isOpen ? <Alert type="warning" showIcon title={words.waiting} /> : null}
        {matters ? <Alert type="warning" showIcon title={words.ifItMatters} /> : null}
        <Table<IgnoredField>
          size="small"
          rowKey="name"
          aria-label={words.title}
          pagination={{ pageSize: 20, hideOnSinglePage: true, showSizeChanger: false }}
          dataSource={[...fields].sort((one, other) => other.billCount - one.billCount)}
          columns={[
            { title: words.field, render: (_, { name }) => <FieldName name={name} /> },
            { title: words.bills, align: 'right', render: (_, field) => formats.count(field.billCount) },
            { title: words.examples, render: (_, { examples }) => examples.join(' · ') || '–' },
            { title: words.answer, render: (_, field) => stateOf(field) },
          ]}
        />
      </Flex>
    </Card>
  );
}

function FieldName({ name }: { name: string }) {
  return <code style={{ overflowWrap: 'anywhere' }}>{name}</code>;
}

function AnswerButton({ push, isOpen }: { push: Push; isOpen: boolean }) {
  const { ignoredFields: words } = useTexts();
  const { language } = useLanguage();
  const [chosen, setChosen] = useState<ReadonlyMap<string, FieldAnswer>>(new Map());
  // The page may reload behind the dialog. A changed answer replaces the one with which the dialog was opened.
  const [shown, setShown] = useState<readonly IgnoredField[]>([]);
  const asked = push.ignoredFields.filter(({ isAsked }) => isAsked);
  if (asked.length === 0) return null;
  const answers = shown.flatMap(({ name, answer: replaces }) => {
    const answer = chosen.get(name) ?? replaces;
    return answer === null || answer === replaces ? [] : { name, answer, ...(replaces && { replaces }) };
  });
  return (
    <ActionButton
      role="clerk"
      label={isOpen ? words.give : words.change}
      confirmLabel={words.save}
      title={words.question}
      button={{ type: isOpen ? 'primary' : 'default' }}
      reason="optional"
      ready={answers.length > 0}
      successText={words.saved}
      onOpen={() => {
        setShown(asked);
        setChosen(new Map());
      }}
      run={(reason) =>
        answerIgnoredFields({ path: { pushId: push.pushId }, body: { answers, ...optionalReason(reason) } })
      }
      about={
        <Flex vertical gap={12}>
          <span>{words.about}</span>
          {shown.map(({ name, examples, answer }) => (
            <Flex key={name} vertical gap={4}>
              <span>
                <FieldName name={name} /> <span className="soft">{examples.join(' · ')}</span>
              </span>
              <Radio.Group
                aria-label={name}
                value={chosen.get(name) ?? answer}
                onChange={({ target }) => setChosen(new Map(chosen).set(name, target.value as FieldAnswer))}
                options={FIELD_ANSWERS.map((value) => ({
                  value,
                  label: FIELD_ANSWER_WORDS[value][language],
                }))}
              />
            </Flex>
          ))}
          {answers.some(({ answer }) => answer === 'AFFECTS_AMOUNT') ? (
            <span>{words.ifItMatters}</span>
          ) : null}
        </Flex>
      }
    />
  );
}
