/** Uploads a file of station mappings, which the server checks first, and lists the earlier imports. */
import { useInfiniteQuery, useMutation } from '@tanstack/react-query';
import { Button, Card, Flex, Typography } from 'antd';
import { useRef, useState } from 'react';
import { Link, useNavigate } from 'react-router';
import {
  checkMappingImport,
  listMappingImportsInfiniteOptions,
  type StationMappingImport,
} from '../api/client.ts';
import { PAGED } from '../api/paged.ts';
import { useFilters } from '../filters.ts';
import { useFormats } from '../formats.ts';
import { mappingImportPath } from '../links.ts';
import { ExportButtons } from '../parts/export-buttons.tsx';
import { PartnerField } from '../parts/filter-fields.tsx';
import { Page } from '../parts/page.tsx';
import { PauseNotice } from '../parts/pause-notice.tsx';
import { RecordTable } from '../parts/record-table.tsx';
import { Refusal } from '../parts/refusal.tsx';
import { useTexts } from '../texts/language.ts';
import { useHasRole } from '../use-has-role.ts';

export function MappingImportsPage() {
  const { imports: words, filters: labels } = useTexts();
  const formats = useFormats();
  const [filters, change] = useFilters(['partnerOrgId']);
  const query = useInfiniteQuery({ ...listMappingImportsInfiniteOptions({ query: filters }), ...PAGED });
  return (
    <Page
      title={words.title}
      about={words.about}
      actions={<ExportButtons list="station-mapping-imports" filters={filters} />}
    >
      <PauseNotice partnerOrgId={filters.partnerOrgId} stages={['mapping-import']} />
      <div className="filters">
        <PartnerField value={filters.partnerOrgId} onChange={(partnerOrgId) => change({ partnerOrgId })} />
      </div>
      {useHasRole('operator') ? (
        <Upload key={filters.partnerOrgId} partnerOrgId={filters.partnerOrgId} />
      ) : null}
      <Typography.Title level={2} style={{ fontSize: 16, fontWeight: 500, margin: 0 }}>
        {words.earlier}
      </Typography.Title>
      <RecordTable<StationMappingImport>
        query={query}
        label={words.earlier}
        emptyText={words.noneYet}
        rowKey="id"
        columns={[
          {
            title: labels.partner,
            render: (_, upload) => (
              <Link to={mappingImportPath(upload.id)}>
                {words.of(upload.partnerName ?? upload.partnerOrgId)}
              </Link>
            ),
          },
          { title: labels.state, render: (_, upload) => words.states[upload.state] },
          ...(['CREATED', 'CHANGED', 'REFUSED'] as const).map((outcome) => ({
            title: words.outcomes[outcome],
            align: 'right' as const,
            render: (_: unknown, upload: StationMappingImport) => formats.count(upload.rows[outcome]),
          })),
          {
            title: '',
            render: (_, upload) => words.uploaded(upload.createdBy, formats.time(upload.createTime)),
          },
        ]}
      />
    </Page>
  );
}

function Upload({ partnerOrgId }: { partnerOrgId: string | undefined }) {
  const { imports: words } = useTexts();
  const navigate = useNavigate();
  const input = useRef<HTMLInputElement>(null);
  const [file, setFile] = useState<File | null>(null);
  const check = useMutation({
    mutationFn: async (chosen: File) => {
      const { data } = await checkMappingImport({
        path: { partnerOrgId: partnerOrgId! },
        body: chosen,
        throwOnError: true,
      });
      navigate(mappingImportPath(data.id));
    },
  });
  return (
    <Card size="small">
      <Flex vertical gap={12}>
        <span className="soft">{words.columns}</span>
        <Flex gap={12} align="center" wrap>
          <input
            ref={input}
            type="file"
            accept=".csv,.xlsx"
            aria-label={words.choose}
            hidden
            onChange={({ target }) => {
              setFile(target.files?.[0] ?? null);
              check.reset();
            }}
          />
          <Button onClick={() => input.current?.click()}>{words.choose}</Button>
          {file === null ? null : <span>{words.chosen(file.name)}</span>}
          <Button
            type="primary"
            disabled={file === null || partnerOrgId === undefined}
            loading={check.isPending}
            onClick={() => check.mutate(file!)}
          >
            {check.isPending ? words.checking : words.check}
          </Button>
          {file !== null && partnerOrgId === undefined ? <span>{words.partnerFirst}</span> : null}
        </Flex>
        <Refusal error={check.error} />
      </Flex>
    </Card>
  );
}
