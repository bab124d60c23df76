/** Which platform station belongs to a partner's station. Bills of a station without one cannot be compared or paid. */

import { useInfiniteQuery } from '@tanstack/react-query';
import { Checkbox, Flex } from 'antd';
import { useState } from 'react';
import { NO_OPENING_BALANCE } from '../../../src/domain/stations/station-mapping.ts';
import {
  listStationMappingsInfiniteOptions,
  type StationMapping,
  type WrittenStationMapping,
} from '../api/client.ts';
import { PAGED } from '../api/paged.ts';
import { useFilters } from '../filters.ts';
import { useFormats } from '../formats.ts';
import { ImportButton } from '../imports/import-button.tsx';
import { ExportButtons } from '../parts/export-buttons.tsx';
import { PartnerField, StationsField } from '../parts/filter-fields.tsx';
import { Page } from '../parts/page.tsx';
import { RecordTable } from '../parts/record-table.tsx';
import { StateTag } from '../parts/state-tag.tsx';
import { StationCell } from '../parts/station-cell.tsx';
import { BILL_STAGES, PauseNotice } from '../tasks/pause-notice.tsx';
import { useTexts } from '../texts/language.ts';
import { ChangeHistory } from './change-history.tsx';
import { CompleteMapping, CorrectMapping, EndMapping } from './change-mapping.tsx';
import { ChangeNumber } from './change-number.tsx';
import { CreateMapping } from './create-mapping.tsx';
import { MappingMonths } from './mapping-months.tsx';
import { WaitingBills } from './waiting-bills.tsx';

export function MappingsPage() {
  const { mappings: words, station: stationWords, filters: labels } = useTexts();
  const { mappingForms: forms } = useTexts();
  const formats = useFormats();
  const [filters, change] = useFilters(['partnerOrgId', 'incomplete', 'stationSelection']);
  // The mapping that the user has just saved. A notice offers to retry the bills that waited for it.
  const [saved, setSaved] = useState<WrittenStationMapping | null>(null);
  const listFilters = { ...filters, incomplete: filters.incomplete === 'true' ? 'true' : undefined } as const;
  const query = useInfiniteQuery({ ...listStationMappingsInfiniteOptions({ query: listFilters }), ...PAGED });
  return (
    <Page
      title={words.title}
      about={words.about}
      actions={
        <>
          <CreateMapping partnerOrgId={filters.partnerOrgId} onSaved={setSaved} />
          <ImportButton kind="mappings" partnerOrgId={filters.partnerOrgId} />
          <ExportButtons list="station-mappings" filters={listFilters} />
        </>
      }
    >
      <PauseNotice partnerOrgId={filters.partnerOrgId} stages={BILL_STAGES} />
      {saved === null ? null : (
        <WaitingBills
          key={`${saved.id} ${saved.updateTime}`}
          stationId={saved.id}
          isMapped={saved.platformStationId !== null}
          savedText={forms.mapped(saved.partnerStationNo)}
        />
      )}
      <div className="filters">
        <PartnerField value={filters.partnerOrgId} onChange={(partnerOrgId) => change({ partnerOrgId })} />
        <Checkbox
          checked={listFilters.incomplete !== undefined}
          onChange={({ target }) => change({ incomplete: target.checked ? 'true' : null })}
        >
          {words.onlyIncomplete}
        </Checkbox>
        <StationsField
          value={filters.stationSelection}
          onChange={(stationSelection) => change({ stationSelection })}
        />
      </div>
      <RecordTable<StationMapping>
        query={query}
        label={words.title}
        emptyText={words.empty}
        rowKey="id"
        columns={[
          { title: words.station, render: (_, mapping) => <StationCell {...mapping} /> },
          { title: labels.partner, dataIndex: 'partnerName' },
          {
            title: words.platformStation,
            render: (_, mapping) =>
              mapping.platformStationId === null ? (
                <StateTag tone="warn">{words.none}</StateTag>
              ) : (
                <div>
                  {mapping.platformStationNo ?? mapping.platformStationId}
                  <div className="soft">{mapping.platformStationName}</div>
                </div>
              ),
          },
          { title: stationWords.company, dataIndex: 'projectCompanyName' },
          {
            title: stationWords.period,
            render: (_, mapping) => <MappingMonths mapping={mapping} />,
          },
          {
            title: forms.cycle,
            render: (_, { paymentCycle, openingBalance }) => (
              <div>
                {paymentCycle === null ? (
                  <span className="soft">{forms.partnersCycle}</span>
                ) : (
                  forms.cycles[paymentCycle]
                )}
                {openingBalance === NO_OPENING_BALANCE ? null : (
                  <div className="soft">{`${forms.openingBalance} ${formats.money(openingBalance)}`}</div>
                )}
              </div>
            ),
          },
          {
            title: '',
            align: 'right',
            render: (_, mapping) => <MappingActions mapping={mapping} onSaved={setSaved} />,
          },
        ]}
      />
    </Page>
  );
}

interface MappingActionsProps {
  readonly mapping: StationMapping;
  readonly onSaved: (mapping: WrittenStationMapping) => void;
}

function MappingActions(props: MappingActionsProps) {
  const { platformStationId, platformStationNo } = props.mapping;
  return (
    <Flex gap={8} justify="end">
      {platformStationId === null ? (
        <CompleteMapping {...props} />
      ) : (
        <ChangeHistory platformStationId={platformStationId} platformStationNo={platformStationNo} />
      )}
      <CorrectMapping {...props} />
      <ChangeNumber mapping={props.mapping} />
      <EndMapping {...props} />
    </Flex>
  );
}
