/** The columns and values of one question, each with its own answer (IMP-34). */

import { Button, Flex, Radio } from 'antd';
import { useState } from 'react';
import type { Import } from '../../api/client.ts';
import { useFormats } from '../../formats.ts';
import { StateTag } from '../../parts/state-tag.tsx';
import { useTexts } from '../../texts/language.ts';
import { changeDrafts, useUnsentAnswers } from '../drafts.ts';

interface Props {
  /** The files that ask the question. Each of them gets the answers. */
  readonly files: readonly Import[];
  readonly question: Import['questions'][number];
  readonly mayCheck: boolean;
}

type Item = NonNullable<Props['question']['items']>[number];

const VALUES_AT_FIRST = 12;

/** Grave remarks come first, then other remarks, then whole columns. */
const rankOf = ({ isGrave, households }: Item): number => (isGrave ? 0 : households.length > 0 ? 1 : 2);

const householdsOf = ({ households }: Item): string =>
  households
    .map(({ stationNo, householdName }) => [stationNo, householdName].filter(Boolean).join(' '))
    .join(', ');

export function QuestionItems({ files, question: { code, text, options, items = [] }, mayCheck }: Props) {
  const { review: words, openQuestions } = useTexts();
  const formats = useFormats();
  const drafts = useUnsentAnswers(files)[0]!;
  const [showsAll, setShowsAll] = useState(false);
  const shown = items
    .filter(({ isRemembered }) => showsAll || !isRemembered)
    .sort((item, other) => rankOf(item) - rankOf(other));
  // One click must not wave a death through with ten harmless remarks.
  const mild = shown.filter(({ isGrave }) => !isGrave);
  const answerOf = (item: Item) => drafts[item.code ?? ''] ?? item.answer;
  const optionsOf = (some: readonly Item[]) =>
    options.filter(({ value }) => some.every((item) => item.options.includes(value)));
  const answers = new Set(mild.map(answerOf));
  // Each item is named, so that the answer covers no value that a later check finds.
  const answerAll = (some: readonly Item[], value: string) => {
    const given = Object.fromEntries(
      some.flatMap((item) => (item.code === null ? [] : [[item.code, value]])),
    );
    for (const { id } of files) changeDrafts('answers', id, given);
  };
  return (
    <>
      {mild.length < 2 ? null : (
        <Flex gap="2px 12px" wrap>
          <span className="soft">
            {mild.length === shown.length
              ? words.allItems
              : openQuestions.allMild(formats.count(mild.length))}
          </span>
          <Radio.Group
            name={`${files[0]!.id} ${code}`}
            aria-label={text}
            options={optionsOf(mild)}
            value={answers.size === 1 ? [...answers][0] : null}
            disabled={!mayCheck}
            onChange={({ target }) => answerAll(mild, target.value)}
          />
        </Flex>
      )}
      <ul className="question-items">
        {shown.map((item, at) => (
          <li className="question-item" key={item.code ?? at}>
            <span>
              {item.households.length === 0 ? null : (
                <div>
                  <strong>{householdsOf(item)}</strong>{' '}
                  {item.isGrave ? <StateTag tone="warn">{openQuestions.grave}</StateTag> : null}{' '}
                  {item.rows > item.households.length && item.households.length > 1
                    ? openQuestions.moreHouseholds
                    : null}
                </div>
              )}
              <strong>{item.heading}</strong> {item.value ?? <Values item={item} />}{' '}
              {item.households.length === 1 ? null : (
                <span className="soft">{words.rows(formats.count(item.rows))}</span>
              )}
            </span>
            {item.code === null ? (
              <span className="soft">{words.onlyClerks}</span>
            ) : (
              <Radio.Group
                name={`${files[0]!.id} ${item.code}`}
                aria-label={[householdsOf(item), item.heading, item.value].filter(Boolean).join(' ')}
                options={optionsOf([item])}
                value={answerOf(item)}
                disabled={!mayCheck}
                onChange={({ target }) => answerAll([item], target.value)}
              />
            )}
          </li>
        ))}
      </ul>
      {shown.some((item) => item.households.length > 0 && answerOf(item) === 'skip') ? (
        <span className="soft">{openQuestions.skipStops}</span>
      ) : null}
      {shown.length === items.length ? null : (
        <Button size="small" onClick={() => setShowsAll(true)}>
          {words.showRemembered(formats.count(items.length - shown.length))}
        </Button>
      )}
    </>
  );
}

/** The answer about a column covers these values, so a clerk can see them all. */
function Values({ item: { samples, valueCount } }: { readonly item: Item }) {
  const { review: words, openQuestions } = useTexts();
  const formats = useFormats();
  const [showsAll, setShowsAll] = useState(samples.length <= VALUES_AT_FIRST);
  const unshown = (valueCount ?? 0) - samples.length;
  return (
    <>
      {words.wholeColumn(showsAll ? samples : samples.slice(0, VALUES_AT_FIRST))}{' '}
      {showsAll ? null : (
        <Button size="small" onClick={() => setShowsAll(true)}>
          {openQuestions.moreValues(formats.count(samples.length))}
        </Button>
      )}
      {showsAll && unshown > 0 ? openQuestions.unshownValues(formats.count(unshown)) : null}
    </>
  );
}
