/** The columns and values of one question, each with its own answer (IMP-34). */
import { Button, Flex, Radio } from 'antd';
import { useState } from 'react';
import type { Import } from '../../api/client.ts';
import { useFormats } from '../../formats.ts';
import { useTexts } from '../../texts/language.ts';
import { changeDrafts, useDrafts } from '../drafts.ts';
import type { CheckAgain } from '../use-check-again.ts';

interface Props {
  readonly one: Import;
  readonly question: Import['questions'][number];
  readonly mayCheck: boolean;
  readonly check: CheckAgain;
}

export function QuestionItems({
  one,
  question: { code, text, options, items = [] },
  mayCheck,
  check,
}: Props) {
  const { review: words } = useTexts();
  const formats = useFormats();
  const drafts = useDrafts('answers', one.id);
  const [showsAll, setShowsAll] = useState(false);
  const shown = items.filter(({ isRemembered }) => showsAll || !isRemembered);
  const answerOf = (item: (typeof items)[number]) => drafts[item.code ?? ''] ?? item.answer;
  const answers = new Set(shown.map(answerOf));
  // Each item is named, so that the answer covers no value that a later check finds.
  const answerAll = (value: string) =>
    check.mutate({
      answers: Object.fromEntries(shown.flatMap((item) => (item.code === null ? [] : [[item.code, value]]))),
    });
  return (
    <>
      {shown.length < 2 ? null : (
        <Flex gap="2px 12px" wrap>
          <span className="soft">{words.allItems}</span>
          <Radio.Group
            name={`${one.id} ${code}`}
            aria-label={text}
            options={options}
            value={answers.size === 1 ? [...answers][0] : null}
            disabled={!mayCheck}
            onChange={({ target }) => answerAll(target.value)}
          />
        </Flex>
      )}
      <ul className="question-items">
        {shown.map((item, at) => (
          <li className="question-item" key={item.code ?? at}>
            <span>
              <strong>{item.heading}</strong> {item.value ?? words.wholeColumn(item.samples)}{' '}
              <span className="soft">{words.rows(formats.count(item.rows))}</span>
            </span>
            {item.code === null ? (
              <span className="soft">{words.onlyClerks}</span>
            ) : (
              <Radio.Group
                name={`${one.id} ${item.code}`}
                aria-label={`${item.heading} ${item.value ?? ''}`}
                options={options}
                value={answerOf(item)}
                disabled={!mayCheck}
                onChange={({ target }) =>
                  shown.length === 1
                    ? answerAll(target.value)
                    : changeDrafts('answers', one.id, { [item.code!]: target.value })
                }
              />
            )}
          </li>
        ))}
      </ul>
      {shown.length === items.length ? null : (
        <Button size="small" onClick={() => setShowsAll(true)}>
          {words.showRemembered(formats.count(items.length - shown.length))}
        </Button>
      )}
    </>
  );
}
