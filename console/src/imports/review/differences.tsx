/** The differences between a file and the books, grouped by kind. Answers are collected, and sent together (IMP-35). */
import { useInfiniteQuery } from '@tanstack/react-query';
import { Button, Flex } from 'antd';
import { Link } from 'react-router';
import {
  type Import,
  type ImportDifference,
  listImportDifferencesInfiniteOptions,
} from '../../api/client.ts';
import { PAGED } from '../../api/paged.ts';
import { useFormats } from '../../formats.ts';
import { Amount } from '../../parts/amount.tsx';
import { RecordTable } from '../../parts/record-table.tsx';
import { StateTag } from '../../parts/state-tag.tsx';
import { useTexts } from '../../texts/language.ts';
import { changeDrafts, useUnsentAnswers } from '../drafts.ts';
import { awaitsAnswers, type groupsOf } from '../preview.ts';
import { AnswerField } from './answer-field.tsx';
import { topicOf } from './topics.ts';

interface GroupProps {
  readonly one: Import;
  readonly mayCheck: boolean;
  readonly group: ReturnType<typeof groupsOf>[number];
}

const PAGE_SIZE = 30;
/** A longer group is folded if one answer can settle it. */
const UNFOLDED_ROWS_MAX = 3;

export function DifferenceGroup({
  one,
  group,
  mayCheck,
  isUnfolded,
  unfold,
}: GroupProps & { isUnfolded: boolean; unfold(): void }) {
  const { review: words } = useTexts();
  const formats = useFormats();
  const answer = useUnsentAnswers([one])[0]![group.code] ?? group.answer;
  const asked = group.count - group.remembered;
  const isLong = group.count > UNFOLDED_ROWS_MAX && !group.isRowByRow && topicOf(group) !== 'owners';
  const isAsked = group.unanswered > 0 && awaitsAnswers(one);
  const isShown = isUnfolded || (isAsked && !isLong);
  return (
    <li className="question difference-group">
      <Flex gap="2px 12px" align="baseline" wrap>
        <strong>{group.text}</strong>
        <span className="soft">{words.count(formats.count(group.count))}</span>
        {group.effect === null ? null : (
          <span>
            <span className="soft">{words.effect}</span> <Amount value={group.effect} />
          </span>
        )}
        {group.unanswered === 0 ? (
          <StateTag tone="good">{asked === 0 ? words.remembered : words.answered}</StateTag>
        ) : isAsked ? (
          <StateTag tone="warn">{words.unanswered(formats.count(group.unanswered))}</StateTag>
        ) : (
          <StateTag tone="neutral">{words.closed}</StateTag>
        )}
        {isShown ? null : (
          <Button size="small" onClick={unfold}>
            {(asked === 0 ? words.showRemembered : words.showRows)(formats.count(group.count))}
          </Button>
        )}
      </Flex>
      {one.startedBy !== null || (!answer && (asked < 2 || (!isShown && !isAsked))) ? null : (
        <Flex gap="2px 12px" align="center" wrap>
          <span className="soft">{group.isRowByRow ? words.rowByRow : words.wholeGroup}</span>
          {group.isRowByRow ? null : (
            <AnswerField
              isGroup
              label={group.text}
              options={group.options}
              answer={answer}
              mayClear={Boolean(answer)}
              disabled={!mayCheck}
              onChange={(given) => changeDrafts('answers', one.id, { [group.code]: given })}
            />
          )}
        </Flex>
      )}
      {isShown ? <GroupRows key={one.checkNo} one={one} group={group} mayCheck={mayCheck} /> : null}
    </li>
  );
}

function GroupRows({ one, group, mayCheck }: GroupProps) {
  const { review: words } = useTexts();
  const path = { id: one.id };
  const query = useInfiniteQuery({
    ...listImportDifferencesInfiniteOptions({ path, query: { question: group.code, limit: PAGE_SIZE } }),
    ...PAGED,
    initialPageParam: { path },
    // The differences of a former check must not be shown again.
    gcTime: 0,
  });
  return (
    <RecordTable<ImportDifference>
      query={query}
      label={group.text}
      emptyText={words.none}
      rowKey="code"
      hidesFullCount
      columns={[
        { title: words.roof, width: '11%', render: (_, row) => <Roof row={row} /> },
        { title: words.before, width: '14%', render: (_, { before }) => before ?? '–' },
        { title: words.after, width: '14%', render: (_, { after }) => <strong>{after ?? '–'}</strong> },
        {
          title: words.effect,
          width: '34%',
          render: (_, { effect, finding, swappedWith }) => (
            <div>
              {swappedWith === null ? null : (
                <div className="swapped-owners">{words.swapped(swappedWith)}</div>
              )}
              {effect === null ? null : <Amount value={effect} strong />}
              <div className="soft">{finding}</div>
            </div>
          ),
        },
        {
          title: words.answer,
          render: (_, row) => <RowAnswer one={one} group={group} mayCheck={mayCheck} row={row} />,
        },
      ]}
    />
  );
}

function Roof({ row: { platformStationId, stationNo, householdName, rowNo } }: { row: ImportDifference }) {
  const { review: words } = useTexts();
  return (
    <div>
      {platformStationId === null ? (
        stationNo
      ) : (
        <Link to={`/own-stations/${platformStationId}`}>{stationNo}</Link>
      )}
      <div>{householdName}</div>
      <div className="soft">{rowNo === null ? words.noRow : words.row(rowNo)}</div>
    </div>
  );
}

function RowAnswer({ one, group, mayCheck, row }: GroupProps & { row: ImportDifference }) {
  const { review: words } = useTexts();
  const drafts = useUnsentAnswers([one])[0]!;
  const own = drafts[row.code] ?? (row.hasOwnAnswer ? row.answer : null);
  const ofGroup = drafts[group.code] ?? (row.hasOwnAnswer ? group.answer : row.answer);
  return (
    <div>
      <AnswerField
        label={row.stationNo}
        options={row.options}
        answer={own || (row.isRemembered ? row.answer : ofGroup)}
        mayClear={Boolean(own)}
        disabled={!mayCheck}
        onChange={(given) => changeDrafts('answers', one.id, { [row.code]: given })}
      />
      {row.isRemembered && !own ? <span className="soft">{words.remembered}</span> : null}
    </div>
  );
}
