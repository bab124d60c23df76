/** Every change that confirming a repeated ledger will save, including those that needed no question (IMP-48). */
import { useInfiniteQuery } from '@tanstack/react-query';
import {
  type Import,
  type ImportKind,
  type ImportRow,
  listImportRowsInfiniteOptions,
} from '../../api/client.ts';
import { PAGED } from '../../api/paged.ts';
import { type ListQuery, RecordTable } from '../../parts/record-table.tsx';
import { StateTag } from '../../parts/state-tag.tsx';
import { useTexts } from '../../texts/language.ts';
import { rowsToWrite } from '../preview.ts';
import { RowDetails } from '../rows.tsx';
import { SampleRoofs } from '../sample-roofs.tsx';
import { isRepeated } from './topics.ts';

const PAGE_SIZE = 30;

interface Props {
  readonly one: Import;
  readonly kind: ImportKind;
}

/** A first upload has only new roofs, so a few of them stand for all. */
export function SavedChanges({ one, kind }: Props) {
  if (!isRepeated(one)) return <SampleRoofs one={one} />;
  return one.state === 'CHECKED' && rowsToWrite(one) > 0 ? (
    <ChangeList key={one.checkNo} one={one} kind={kind} />
  ) : null;
}

function useRows({ id }: Import, outcome: ImportRow['outcome']): ListQuery<ImportRow> {
  const path = { id };
  return useInfiniteQuery({
    ...listImportRowsInfiniteOptions({ path, query: { outcome, limit: PAGE_SIZE } }),
    ...PAGED,
    initialPageParam: { path },
    // The rows of a former check must not be shown again.
    gcTime: 0,
  });
}

/** The second list follows once the first is complete. */
function joined<Item>(first: ListQuery<Item>, second: ListQuery<Item>): ListQuery<Item> {
  if (first.data === undefined || first.hasNextPage) return first;
  return { ...second, data: second.data && { pages: [...first.data.pages, ...second.data.pages] } };
}

function ChangeList({ one, kind }: Props) {
  const { review: words, imports } = useTexts();
  const query = joined(useRows(one, 'CHANGED'), useRows(one, 'CREATED'));
  return (
    <div className="saved-changes">
      <h2 className="subtitle">{words.saved}</h2>
      <RecordTable<ImportRow>
        query={query}
        label={words.saved}
        emptyText={words.none}
        rowKey={({ sheet, rowNo, values }) => `${sheet} ${rowNo} ${values.platformStationNo}`}
        columns={[
          {
            title: words.roof,
            width: '22%',
            render: (_, { values, outcome }) => (
              <span>
                {values.platformStationNo ?? values.partnerStationNo} {values.householdName}{' '}
                {outcome === 'CREATED' ? <StateTag tone="good">{imports.outcomes.CREATED}</StateTag> : null}
              </span>
            ),
          },
          {
            title: imports.details,
            render: (_, row) => <RowDetails row={row} kind={kind} hasColumns={false} />,
          },
        ]}
      />
    </div>
  );
}
