/** The project companies, with the dialogs that create and rename one. */
import { useInfiniteQuery } from '@tanstack/react-query';
import { Flex, Input } from 'antd';
import { useState } from 'react';
import { Link } from 'react-router';
import { NAME_LENGTH_MAX } from '../../../src/domain/stations/station.ts';
import {
  createProjectCompany,
  listProjectCompaniesInfiniteOptions,
  type ProjectCompany,
  renameProjectCompany,
} from '../api/client.ts';
import { optionalReason } from '../api/optional-reason.ts';
import { PAGED } from '../api/paged.ts';
import { useFormats } from '../formats.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { ExportButtons } from '../parts/export-buttons.tsx';
import { LinkButton } from '../parts/link-button.tsx';
import { WithRole } from '../parts/missing-roles.tsx';
import { Page } from '../parts/page.tsx';
import { RecordTable } from '../parts/record-table.tsx';
import { useTexts } from '../texts/language.ts';
import { TextField } from './text-field.tsx';

export function ProjectCompaniesPage() {
  const { ownStations } = useTexts();
  const { companies: words } = ownStations;
  const formats = useFormats();
  const [search, setSearch] = useState('');
  const filters = { search: search === '' ? undefined : search };
  const query = useInfiniteQuery({ ...listProjectCompaniesInfiniteOptions({ query: filters }), ...PAGED });
  return (
    <Page
      title={words.title}
      about={words.about}
      actions={
        <>
          <CreateCompany />
          <WithRole role="operator" label={ownStations.importFile}>
            <LinkButton to="/imports/new?kind=stations">{ownStations.importFile}</LinkButton>
          </WithRole>
          <ExportButtons list="project-companies" filters={filters} />
        </>
      }
    >
      <div className="filters">
        <Input.Search
          allowClear
          aria-label={words.search}
          placeholder={words.search}
          onSearch={(typed) => setSearch(typed.trim())}
          style={{ width: 260 }}
        />
      </div>
      <RecordTable<ProjectCompany>
        query={query}
        label={words.title}
        emptyText={search === '' ? words.empty : ownStations.nothingFound}
        rowKey="projectCompanyId"
        columns={[
          { title: words.name, dataIndex: 'projectCompanyName' },
          {
            title: words.id,
            render: (_, company) => <span className="soft">{company.projectCompanyId}</span>,
          },
          {
            title: words.stations,
            align: 'right',
            render: (_, { projectCompanyId, stationCount }) => (
              <Link className="figure" to={`/own-stations?projectCompanyId=${projectCompanyId}`}>
                {formats.count(stationCount)}
              </Link>
            ),
          },
          {
            title: words.mappings,
            align: 'right',
            render: (_, { mappingCount }) => <span className="figure">{formats.count(mappingCount)}</span>,
          },
          { title: '', align: 'right', render: (_, company) => <RenameCompany company={company} /> },
        ]}
      />
    </Page>
  );
}

function CreateCompany() {
  const { companies: words, idHint } = useTexts().ownStations;
  const [name, setName] = useState('');
  const [id, setId] = useState('');
  const given = id.trim() === '' ? {} : { projectCompanyId: id.trim() };
  return (
    <ActionButton
      role="operator"
      label={words.create}
      title={words.create}
      about={
        <Flex vertical gap={12}>
          <TextField
            autoFocus
            label={words.name}
            lengthMax={NAME_LENGTH_MAX}
            value={name}
            onChange={setName}
          />
          <TextField label={words.id} hint={idHint} lengthMax={20} value={id} onChange={setId} />
        </Flex>
      }
      reason="none"
      ready={name.trim() !== ''}
      successMessage={words.created}
      onOpen={() => {
        setName('');
        setId('');
      }}
      run={() => createProjectCompany({ body: { projectCompanyName: name, ...given }, throwOnError: true })}
    />
  );
}

function RenameCompany({
  company: { projectCompanyId: id, projectCompanyName },
}: {
  company: ProjectCompany;
}) {
  const { companies: words } = useTexts().ownStations;
  const [name, setName] = useState(projectCompanyName);
  return (
    <ActionButton
      role="operator"
      label={words.rename}
      title={words.renameTitle(projectCompanyName)}
      about={
        <TextField
          label={words.name}
          hint={words.renameAbout}
          lengthMax={NAME_LENGTH_MAX}
          value={name}
          onChange={setName}
        />
      }
      reason="optional"
      ready={name.trim() !== ''}
      button={{ size: 'small' }}
      onOpen={() => setName(projectCompanyName)}
      run={(reason) =>
        renameProjectCompany({
          path: { id },
          body: { projectCompanyName: name, ...optionalReason(reason) },
          throwOnError: true,
        })
      }
    />
  );
}
