/** The receipt of each row: its values as they were read, and what changes or why it is refused. */
import { useInfiniteQuery } from '@tanstack/react-query';
import { ROW_OUTCOMES } from '../../../src/domain/imports/import.ts';
import { maskedAccount } from '../../../src/domain/masked.ts';
import { isMonth } from '../../../src/domain/month.ts';
import {
  type Import,
  type ImportKind,
  type ImportRow,
  listImportRowsInfiniteOptions,
} from '../api/client.ts';
import { PAGED } from '../api/paged.ts';
import { useFilters } from '../filters.ts';
import { useFormats } from '../formats.ts';
import { ExportButtons } from '../parts/export-buttons.tsx';
import { ChoiceField, StationsFilter } from '../parts/filter-fields.tsx';
import { RecordTable } from '../parts/record-table.tsx';
import { StateTag, type Tone } from '../parts/state-tag.tsx';
import { useTexts } from '../texts/language.ts';
import { countRows, isAtBank, isLeftOut, isNotReached } from './count-rows.ts';
import { Fold } from './fold.tsx';
import { countUnanswered, hasFaultyRows, lacksAnswer } from './preview.ts';
import { isRepeated } from './review/topics.ts';

const TONES: Readonly<Record<ImportRow['outcome'], Tone>> = {
  CREATED: 'good',
  CHANGED: 'neutral',
  UNCHANGED: 'neutral',
  REFUSED: 'warn',
};

/** In the address: all rows, although some are refused. */
const ALL = 'ALL';
const WHOLLY_MASKED = maskedAccount('');

/** The page of a ledger lists its changes or its first roofs already, so its receipts are folded. */
export function Rows({ one, kind }: { one: Import; kind: ImportKind }) {
  const { imports: words } = useTexts();
  const [{ outcome, stationSelection }] = useFilters(['outcome', 'stationSelection']);
  const isLedger = one.undoesImportId === null && (one.billFromMonth !== null || isRepeated(one));
  const isFiltered = (outcome ?? stationSelection) !== undefined;
  return (
    <Fold title={words.rows} isNeeded={!isLedger || isFiltered || hasFaultyRows(one) || one.leftOutRows > 0}>
      <RowTable one={one} kind={kind} />
    </Fold>
  );
}

function RowTable({ one, kind }: { one: Import; kind: ImportKind }) {
  const { imports: words, undo } = useTexts();
  const outcomes: Readonly<Record<string, string>> =
    one.undoesImportId === null ? words.outcomes : undo.outcomes;
  const show = useShownValue(kind);
  const [chosen, change] = useFilters(['outcome', 'stationSelection']);
  const counts = countRows(one);
  // The API has one filter for both.
  const refused = counts.REFUSED === 0 ? words.atBank : words.refusedOrAtBank;
  // A few refused rows among thousands would not be seen, so they are shown first.
  const hasFaults = counts.REFUSED > 0 && one.refusals.some(({ code }) => code !== 'HAS_PLAN');
  const wanted = chosen.outcome ?? (hasFaults ? 'REFUSED' : ALL);
  const filters = { ...chosen, outcome: ROW_OUTCOMES.find((outcome) => outcome === wanted) };
  const path = { id: one.id };
  const query = useInfiniteQuery({
    ...listImportRowsInfiniteOptions({ path, query: filters }),
    ...PAGED,
    initialPageParam: { path },
    // The rows of a former check must not be shown again.
    gcTime: 0,
  });
  const loaded = query.data?.pages.flatMap(({ items }) => items) ?? [];
  const filled = kind.columns.filter(({ name }) => loaded.some(({ values }) => values[name] != null));
  // Imports whose file was not kept have no values.
  const stationColumns = filled.length > 0 ? [] : [{ title: words.station, dataIndex: 'partnerStationNo' }];
  return (
    <>
      <div className="filters">
        <ChoiceField
          label={words.result}
          choices={{
            [ALL]: words.allRows,
            ...outcomes,
            ...(counts.leftOut > 0 ? { UNCHANGED: words.unchangedOrLeftOut } : {}),
            ...(countUnanswered(one) > 0 ? { REFUSED: words.refusedOrUnanswered } : {}),
            ...(counts.atBank > 0 ? { REFUSED: refused } : {}),
          }}
          value={filters.outcome ?? ALL}
          onChange={(outcome) => change({ outcome: outcome ?? ALL })}
        />
        <StationsFilter />
        <ExportButtons list={`imports/${one.id}/rows`} filters={filters} />
      </div>
      <RecordTable<ImportRow>
        query={query}
        label={words.rows}
        emptyText={words.noRows}
        rowKey={({ sheet, rowNo, values }) =>
          `${sheet} ${rowNo} ${values.billYearMonth} ${values.platformStationNo}`
        }
        columns={[
          {
            title: one.undoesImportId === null ? words.row : undo.position,
            render: (_, { sheet, rowNo }) => (sheet === null ? rowNo || '–' : `${sheet} ${rowNo}`),
          },
          {
            title: words.result,
            render: (_, row) =>
              isAtBank(row) || isNotReached(row) ? (
                <StateTag tone="neutral">{isAtBank(row) ? words.atBank : words.notReached}</StateTag>
              ) : isLeftOut(row) ? (
                <StateTag tone="warn">{words.leftOut}</StateTag>
              ) : row.outcome === 'REFUSED' && lacksAnswer(one, row.code) ? (
                <StateTag tone="warn">{words.toAnswer}</StateTag>
              ) : row.code?.startsWith('EQUAL_') ? (
                <StateTag tone="neutral">{outcomes.UNCHANGED!}</StateTag>
              ) : (
                <StateTag tone={TONES[row.outcome]}>{outcomes[row.outcome]!}</StateTag>
              ),
          },
          ...(loaded.some(hasDetails)
            ? [
                {
                  title: words.details,
                  render: (_: unknown, row: ImportRow) => <RowDetails row={row} kind={kind} />,
                },
              ]
            : []),
          ...stationColumns,
          ...filled.map(({ name, heading, kind: columnKind }) => ({
            title: heading,
            align: columnKind === 'amount' ? ('right' as const) : ('left' as const),
            render: (_: unknown, { values }: ImportRow) => (
              <span className={columnKind === 'text' ? undefined : 'figure'}>
                {show(name, values[name] ?? null)}
              </span>
            ),
          })),
        ]}
      />
    </>
  );
}

/** In a table with the row's values, those of a new row are not repeated. */
function changesOf({ changes, values, outcome }: ImportRow, hasColumns = true) {
  return Object.entries(changes ?? {}).filter(
    ([name, [before, after]]) =>
      (name !== 'rentPlan' || before !== after) &&
      (!hasColumns || outcome !== 'CREATED' || before !== null || after !== values[name]),
  );
}

const hasDetails = (row: ImportRow) => row.message !== null || changesOf(row).length > 0;

export function RowDetails({
  row,
  kind,
  hasColumns = true,
}: {
  row: ImportRow;
  kind: ImportKind;
  hasColumns?: boolean;
}) {
  const { imports: words } = useTexts();
  const show = useShownValue(kind);
  const labelOf = (name: string) =>
    kind.columns.find((column) => column.name === name)?.heading ?? words.fields[name] ?? name;
  const changeOf = (name: string, before: string | null, after: string | null) => {
    if (after === WHOLLY_MASKED) return before === null ? words.enteredMasked : words.changedMasked;
    return before === null ? show(name, after) : `${show(name, before)} → ${show(name, after)}`;
  };
  return (
    <ul className="changes" style={{ minWidth: 220 }}>
      {row.message === null ? null : <li>{row.message}</li>}
      {changesOf(row, hasColumns).map(([name, [before, after]]) => (
        <li key={name}>
          <span className="soft">{labelOf(name)}</span> {changeOf(name, before, after)}
        </li>
      ))}
    </ul>
  );
}

export function useShownValue(kind: ImportKind): (name: string, value: string | null) => string {
  const { verifications, payments, resultOutcomes, mappingForms } = useTexts();
  const formats = useFormats();
  const codes: Readonly<Record<string, Readonly<Record<string, string>>>> = {
    partnerQueryStatus: verifications,
    paymentCycle: mappingForms.cycles,
    paymentResult: { ...resultOutcomes, ...payments.order.outcomes },
  };
  return (name, value) => {
    if (value === null) return '–';
    const columnKind = kind.columns.find((column) => column.name === name)?.kind;
    if (columnKind === 'amount' || isMonth(name)) return formats.money(value);
    if (columnKind === 'time') return formats.day(value);
    const known = codes[name];
    return known !== undefined && Object.hasOwn(known, value) ? known[value]! : value;
  };
}
