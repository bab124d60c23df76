/** All imports, newest first. */
import { UploadOutlined } from '@ant-design/icons';
import { useInfiniteQuery } from '@tanstack/react-query';
import { Link } from 'react-router';
import { IMPORT_KINDS } from '../../../src/domain/imports/import.ts';
import { isBrokenOff } from '../../../src/domain/imports/import-state.ts';
import { type Import, listImportsInfiniteOptions } from '../api/client.ts';
import { PAGED } from '../api/paged.ts';
import { useFilters } from '../filters.ts';
import { useFormats } from '../formats.ts';
import { importPath, newImportPath } from '../links.ts';
import { Amount } from '../parts/amount.tsx';
import { ExportButtons } from '../parts/export-buttons.tsx';
import { ChoiceField, PartnerField } from '../parts/filter-fields.tsx';
import { LinkButton } from '../parts/link-button.tsx';
import { Page } from '../parts/page.tsx';
import { RecordTable } from '../parts/record-table.tsx';
import { StateTag } from '../parts/state-tag.tsx';
import { PauseNotice } from '../tasks/pause-notice.tsx';
import { useTexts } from '../texts/language.ts';
import { countRows } from './count-rows.ts';
import { WaitingFiles } from './import-button.tsx';
import { awaitsColumns, countFaulty, countUnanswered, STATE_TONES } from './preview.ts';

const REFRESH_MS = 5_000;

export function ImportsPage() {
  const { imports: words, filters: labels, undo, openQuestions } = useTexts();
  const formats = useFormats();
  const [chosen, change] = useFilters(['kind', 'partnerOrgId']);
  const filters = { ...chosen, kind: IMPORT_KINDS.find((kind) => kind === chosen.kind) };
  const query = useInfiniteQuery({
    ...listImportsInfiniteOptions({ query: filters }),
    ...PAGED,
    staleTime: 0,
    refetchInterval: REFRESH_MS,
  });
  const counted = (title: string, rowsOf: (one: Import) => number) => ({
    title,
    align: 'right' as const,
    render: (_: unknown, one: Import) => (isBrokenOff(one) ? '–' : formats.count(rowsOf(one))),
  });
  return (
    <Page
      title={words.title}
      about={words.about}
      actions={
        <>
          <WaitingFiles />
          <LinkButton
            type="primary"
            icon={<UploadOutlined aria-hidden />}
            to={newImportPath(filters.kind, filters)}
          >
            {words.importFile}
          </LinkButton>
        </>
      }
    >
      <PauseNotice partnerOrgId={filters.partnerOrgId} stages={['import', 'mapping-import']} />
      <div className="filters">
        <ChoiceField
          label={words.kind}
          choices={words.kindNames}
          value={filters.kind}
          onChange={(kind) => change({ kind })}
        />
        <PartnerField value={filters.partnerOrgId} onChange={(partnerOrgId) => change({ partnerOrgId })} />
        <ExportButtons list="imports" filters={filters} />
      </div>
      <RecordTable<Import>
        query={query}
        label={words.earlier}
        emptyText={words.noneYet}
        rowKey="id"
        columns={[
          {
            title: words.file,
            render: (_, one) => (
              <>
                <Link to={importPath(one.id)}>{one.fileName ?? words.kindNames[one.kind]}</Link>
                <div className="soft">
                  {(one.undoesImportId === null ? words.uploaded : undo.requested)(
                    one.createdBy,
                    formats.time(one.createTime),
                  )}
                </div>
              </>
            ),
          },
          {
            title: words.kind,
            render: (_, { kind, undoesImportId }) =>
              undoesImportId === null ? words.kindNames[kind] : undo.title(words.kindNames[kind]),
          },
          {
            title: labels.partner,
            render: (_, one) => (
              <>
                {one.partnerName ?? one.partnerOrgId ?? '–'}
                <div className="soft">{one.orderNo}</div>
              </>
            ),
          },
          {
            title: labels.state,
            render: (_, one) => {
              if (one.undoesImportId !== null && one.state === 'DONE')
                return <StateTag tone="good">{undo.ended}</StateTag>;
              if (one.undoId !== null)
                return (
                  <StateTag tone="neutral">
                    {one.undo === 'POSSIBLE' ? undo.partlyUndone : undo.undone}
                  </StateTag>
                );
              if (one.replacedBy !== null) return <StateTag tone="neutral">{words.isReplaced}</StateTag>;
              if (awaitsColumns(one)) return <StateTag tone="warn">{words.awaitsColumns}</StateTag>;
              const { atBank } = countRows(one);
              const unanswered = countUnanswered(one);
              return (
                <>
                  <StateTag tone={one.declinedBy === null ? STATE_TONES[one.state] : 'neutral'}>
                    {one.declinedBy === null ? words.states[one.state] : words.isDeclined}
                  </StateTag>
                  {isBrokenOff(one) && one.startedBy !== null && one.progress !== null ? (
                    <div className="soft">
                      {formats.count(one.progress.done)} / {formats.count(one.progress.total)}
                    </div>
                  ) : null}
                  {one.review.stoppedStations > 0 ? (
                    <div>
                      <StateTag tone="warn">
                        {openQuestions.stoppedShort(formats.count(one.review.stoppedStations))}
                      </StateTag>
                    </div>
                  ) : null}
                  {unanswered === 0 ? null : (
                    <div className="soft">{words.rowsUnanswered(formats.count(unanswered))}</div>
                  )}
                  {atBank === 0 ? null : (
                    <div className="soft">{words.rowsAtBank(formats.count(atBank))}</div>
                  )}
                </>
              );
            },
          },
          counted(words.outcomes.CREATED, (one) => countRows(one).CREATED),
          counted(words.outcomes.CHANGED, (one) => countRows(one).CHANGED),
          counted(words.outcomes.REFUSED, countFaulty),
          {
            title: words.amount,
            align: 'right',
            render: (_, one) => <Amount value={isBrokenOff(one) ? null : one.amount} />,
          },
        ]}
      />
    </Page>
  );
}
