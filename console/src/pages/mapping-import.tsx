/**
 * One import of station mappings: a preview of the changes, a start button, the progress, and the receipt of each row.
 *
 * In the state CHECKED, the server has read the file and has saved no mapping yet.
 */
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { Alert, Progress } from 'antd';
import { useParams } from 'react-router';
import {
  listMappingImportRowsInfiniteOptions,
  type StationMappingImport,
  type StationMappingImportRow,
  showMappingImportOptions,
  startMappingImport,
} from '../api/client.ts';
import { PAGED } from '../api/paged.ts';
import { useFilters } from '../filters.ts';
import { useFormats } from '../formats.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { ExportButtons } from '../parts/export-buttons.tsx';
import { ChoiceField, StationsField } from '../parts/filter-fields.tsx';
import { Loaded } from '../parts/loaded.tsx';
import { Page } from '../parts/page.tsx';
import { PauseNotice } from '../parts/pause-notice.tsx';
import { RecordTable } from '../parts/record-table.tsx';
import { StateTag, type Tone } from '../parts/state-tag.tsx';
import { useTexts } from '../texts/language.ts';
import { useReloadOnChange } from '../use-reload-on-change.ts';

const REFRESH_MS = 1_000;

type Outcome = StationMappingImportRow['outcome'];
const TONES: Readonly<Record<Outcome, Tone>> = {
  CREATED: 'good',
  CHANGED: 'good',
  UNCHANGED: 'neutral',
  REFUSED: 'warn',
};

export function MappingImportPage() {
  const { imports: words } = useTexts();
  const formats = useFormats();
  const { importId = '' } = useParams();
  const query = useQuery({
    ...showMappingImportOptions({ path: { id: importId } }),
    refetchInterval: ({ state }) => (state.data?.state === 'RUNNING' ? REFRESH_MS : false),
  });
  const mappingImport = query.data;
  useReloadOnChange(mappingImport?.state ?? null);
  return (
    <Page
      title={
        mappingImport === undefined
          ? words.title
          : words.of(mappingImport.partnerName ?? mappingImport.partnerOrgId)
      }
      about={
        mappingImport === undefined
          ? undefined
          : words.uploaded(mappingImport.createdBy, formats.time(mappingImport.createTime))
      }
      actions={mappingImport?.state === 'CHECKED' ? <StartButton mappingImport={mappingImport} /> : null}
    >
      <Loaded query={query}>
        {(loaded) => (
          <>
            <PauseNotice partnerOrgId={loaded.partnerOrgId} stages={['mapping-import']} />
            <Summary mappingImport={loaded} />
            <Rows importId={loaded.id} />
          </>
        )}
      </Loaded>
    </Page>
  );
}

function StartButton({ mappingImport }: { mappingImport: StationMappingImport }) {
  const { imports: words } = useTexts();
  const formats = useFormats();
  const { CREATED, CHANGED } = mappingImport.rows;
  if (CREATED + CHANGED === 0) return null;
  return (
    <ActionButton
      role="operator"
      label={words.start}
      title={words.start}
      about={words.startAbout(formats.count(CREATED), formats.count(CHANGED))}
      reason="required"
      button={{ type: 'primary' }}
      run={(reason) =>
        startMappingImport({ path: { id: mappingImport.id }, body: { reason }, throwOnError: true })
      }
    />
  );
}

function Summary({ mappingImport }: { mappingImport: StationMappingImport }) {
  const { imports: words } = useTexts();
  const formats = useFormats();
  const { CREATED, CHANGED, REFUSED } = mappingImport.rows;
  const rowsToSave = CREATED + CHANGED;
  const titles = {
    CHECKED:
      rowsToSave === 0 ? words.nothingToDo : words.willChange(formats.count(CREATED), formats.count(CHANGED)),
    RUNNING: words.running(formats.count(mappingImport.pendingRows)),
    STOPPED: words.stopped,
    DONE: words.done,
    FAILED: words.failed,
  };
  const hasEndedEarly = mappingImport.state === 'FAILED' || mappingImport.state === 'STOPPED';
  const withoutRefusals = mappingImport.state === 'DONE' ? 'success' : 'info';
  const resultType = REFUSED > 0 ? 'warning' : withoutRefusals;
  return (
    <>
      <Alert
        type={hasEndedEarly ? 'error' : resultType}
        showIcon
        title={titles[mappingImport.state]}
        description={
          <>
            {REFUSED === 0 ? null : <div>{words.refusedToo(formats.count(REFUSED))}</div>}
            {mappingImport.ignoredHeadings.length === 0 ? null : (
              <div>{words.ignored(mappingImport.ignoredHeadings.join(', '))}</div>
            )}
            {mappingImport.startTime === null ? null : (
              <div>
                {words.started(
                  mappingImport.startedBy ?? '',
                  formats.time(mappingImport.startTime),
                  mappingImport.reason ?? '',
                )}
              </div>
            )}
          </>
        }
      />
      {mappingImport.state === 'RUNNING' ? (
        <Progress
          aria-label={words.running(formats.count(mappingImport.pendingRows))}
          percent={Math.floor((100 * (rowsToSave - mappingImport.pendingRows)) / Math.max(1, rowsToSave))}
        />
      ) : null}
    </>
  );
}

function Rows({ importId }: { importId: string }) {
  const { imports: words } = useTexts();
  const [filters, change] = useFilters(['outcome', 'stationSelection']);
  const listFilters = filters as { readonly outcome?: Outcome; readonly stationSelection?: string };
  const path = { id: importId };
  const query = useInfiniteQuery({
    ...listMappingImportRowsInfiniteOptions({ path, query: listFilters }),
    ...PAGED,
    initialPageParam: { path },
  });
  return (
    <>
      <div className="filters">
        <ChoiceField
          label={words.result}
          choices={words.outcomes}
          value={filters.outcome}
          onChange={(outcome) => change({ outcome })}
        />
        <StationsField
          value={filters.stationSelection}
          onChange={(stationSelection) => change({ stationSelection })}
        />
      </div>
      <RecordTable<StationMappingImportRow>
        query={query}
        label={words.rows}
        emptyText={words.noRows}
        rowKey="rowNo"
        actions={<ExportButtons list={`station-mapping-imports/${importId}/rows`} filters={filters} />}
        columns={[
          { title: words.row, align: 'right', dataIndex: 'rowNo' },
          { title: words.station, dataIndex: 'partnerStationNo' },
          {
            title: words.result,
            render: (_, { outcome }) => <StateTag tone={TONES[outcome]}>{words.outcomes[outcome]}</StateTag>,
          },
          { title: words.details, render: (_, row) => row.message ?? <Changes changes={row.changes} /> },
        ]}
      />
    </>
  );
}

function Changes({ changes }: Pick<StationMappingImportRow, 'changes'>) {
  const { imports: words } = useTexts();
  if (changes === null) return null;
  const fields = Object.entries(changes) as [
    keyof typeof words.fields,
    readonly [string | null, string | null],
  ][];
  return fields.map(([field, [before, after]]) => (
    <div key={field}>
      <span className="soft">{words.fields[field]}</span> {before === null ? '' : `${before} → `}
      {after ?? '–'}
    </div>
  ));
}
