/** The one list of households: each of our stations with its partners, its payee and its payment stop (CON-65). */

import { useInfiniteQuery } from '@tanstack/react-query';
import { Alert, Button, Flex, Tag } from 'antd';
import { useState } from 'react';
import { Link } from 'react-router';
import { HOUSEHOLD_CASES } from '../../../src/domain/stations/station.ts';
import {
  listOwnStations,
  listStationMappingsInfiniteOptions,
  type OwnStation,
  type StationMapping,
  searchOwnStations,
  type WrittenStationMapping,
} from '../api/client.ts';
import { PAGED } from '../api/paged.ts';
import { useFilters } from '../filters.ts';
import { ImportButton } from '../imports/import-button.tsx';
import { roofPath, stationPath, withQuery } from '../links.ts';
import { ExportButtons } from '../parts/export-buttons.tsx';
import { ChoiceField, PartnerField, SearchField, StationsFilter } from '../parts/filter-fields.tsx';
import { Page } from '../parts/page.tsx';
import { RecordTable } from '../parts/record-table.tsx';
import { StateTag } from '../parts/state-tag.tsx';
import { StationCell } from '../parts/station-cell.tsx';
import { ACCOUNT_TONES } from '../payees/account-columns.tsx';
import { ApproveAccounts } from '../payees/approve-accounts.tsx';
import { ChangeStop } from '../payments/stops/payment-stops.tsx';
import { BILL_STAGES, PauseNotice } from '../tasks/pause-notice.tsx';
import { useTexts } from '../texts/language.ts';
import { useMe } from '../use-has-role.ts';
import { CompleteMapping } from './change-mapping.tsx';
import { CompanyFilter } from './company-filter.tsx';
import { CreateMapping } from './create-mapping.tsx';
import { MappingMonths } from './mapping-months.tsx';
import { PartnerCell } from './partner-cell.tsx';
import { PLACE_LEVELS, PlaceFilter } from './place-filter.tsx';
import { ChangeStation, CreateStation } from './station-dialogs.tsx';
import { WaitingBills } from './waiting-bills.tsx';

export function HouseholdsPage() {
  const { ownStations: words, mappingForms, filters: labels, bankAccounts, stops } = useTexts();
  const [shown, change] = useFilters(['only', 'incomplete', 'rentPlan']);
  const [ofBoth, choose] = useFilters(['partnerOrgId', 'stationSelection']);
  const [{ projectCompanyId }] = useFilters(['projectCompanyId']);
  const [place] = useFilters(PLACE_LEVELS);
  const isClerk = useMe()?.roles.includes('clerk');
  const [search, setSearch] = useState('');
  // The mapping that the user has just saved. A notice offers to retry the bills that waited for it.
  const [saved, setSaved] = useState<WrittenStationMapping | null>(null);
  // A partner's station without one of ours is only a mapping, so it comes from another list.
  const isIncomplete = shown.incomplete === 'true';
  const incompleteFilters = { ...ofBoth, incomplete: 'true' } as const;
  const incomplete = useInfiniteQuery({
    ...listStationMappingsInfiniteOptions({ query: incompleteFilters }),
    ...PAGED,
  });
  const only = HOUSEHOLD_CASES.find((one) => one === shown.only);
  const rentPlan = (['ENDING', 'NO_PARTNER'] as const).find((one) => one === shown.rentPlan && search === '');
  const filters = { ...ofBoth, ...place, projectCompanyId, only };
  const query = useInfiniteQuery({
    ...PAGED,
    queryKey: ['households', search, filters, rentPlan],
    enabled: !isIncomplete,
    initialPageParam: undefined as string | undefined,
    queryFn: async ({ pageParam: cursor, signal }) => {
      const options = { signal, throwOnError: true } as const;
      const answer =
        search === ''
          ? listOwnStations({ ...options, query: { ...filters, cursor, rentPlan } })
          : searchOwnStations({ ...options, body: { ...filters, cursor, text: search } });
      return (await answer).data;
    },
  });
  const show = (chosen: string | null) =>
    change(chosen === 'INCOMPLETE' ? { only: null, incomplete: 'true' } : { only: chosen, incomplete: null });
  const ledger = { list: 'household-ledger', filters: { ...filters, rentPlan } };
  const maskedLedger = {
    ...ledger,
    name: words.maskedLedger,
    filters: { ...ledger.filters, masked: 'true' },
  };
  const isFiltered = [search, rentPlan, ...Object.values(filters)].some(Boolean);
  return (
    <Page
      title={words.title}
      about={words.about}
      actions={
        <>
          <ApproveAccounts filters={{ kind: 'PAYEE' }} />
          <CreateStation />
          <CreateMapping partnerOrgId={ofBoth.partnerOrgId} onSaved={setSaved} />
          <ImportButton partnerOrgId={ofBoth.partnerOrgId} />
          {isIncomplete ? (
            <ExportButtons list="station-mappings" filters={incompleteFilters} />
          ) : search === '' ? (
            <ExportButtons
              list="own-stations"
              filters={{ ...filters, rentPlan }}
              also={[
                ...(isClerk ? [{ ...ledger, name: words.ledger }] : []),
                maskedLedger,
                { name: words.mappings, list: 'station-mappings', filters: ofBoth },
              ]}
            />
          ) : null}
        </>
      }
    >
      <PauseNotice partnerOrgId={ofBoth.partnerOrgId} stages={BILL_STAGES} />
      {saved === null ? null : (
        <WaitingBills
          key={`${saved.id} ${saved.updateTime}`}
          stationId={saved.id}
          isMapped={saved.platformStationId !== null}
          savedText={mappingForms.mapped(saved.partnerStationNo)}
        />
      )}
      {isIncomplete || !incomplete.data?.pages[0]?.items.length ? null : (
        <Alert
          type="warning"
          showIcon
          title={words.someIncomplete}
          action={<Button onClick={() => show('INCOMPLETE')}>{words.showThem}</Button>}
        />
      )}
      <div className="filters">
        <PartnerField value={ofBoth.partnerOrgId} onChange={(partnerOrgId) => choose({ partnerOrgId })} />
        <ChoiceField
          label={labels.state}
          choices={words.cases}
          value={isIncomplete ? 'INCOMPLETE' : only}
          onChange={show}
        />
        <span style={{ display: isIncomplete ? 'none' : 'contents' }}>
          <CompanyFilter />
          <PlaceFilter />
          <SearchField label={words.search} onSearch={setSearch} />
          {rentPlan && (
            <Tag closable onClose={() => change({ rentPlan: null })}>
              {words.rentPlan[rentPlan]}
            </Tag>
          )}
        </span>
        <StationsFilter />
      </div>
      {isIncomplete ? (
        <RecordTable<StationMapping>
          query={incomplete}
          label={words.title}
          emptyText={words.nothingFound}
          rowKey="id"
          columns={[
            { title: words.title, render: (_, mapping) => <StationCell {...mapping} /> },
            { title: labels.partnerAndCompany, render: (_, mapping) => <PartnerCell {...mapping} /> },
            {
              title: words.stationNo,
              render: (_, mapping) => <CompleteMapping mapping={mapping} onSaved={setSaved} />,
            },
          ]}
        />
      ) : (
        <RecordTable<OwnStation>
          query={query}
          label={words.title}
          emptyText={isFiltered ? words.nothingFound : words.empty}
          rowKey="platformStationId"
          columns={[
            { title: words.household, render: (_, station) => <Household station={station} /> },
            { title: words.partners, render: (_, station) => <Mappings station={station} /> },
            {
              title: words.company,
              render: (_, { mappings, ...own }) => (mappings.at(-1) ?? own).projectCompanyName ?? '–',
            },
            { title: bankAccounts.ofStation.title, render: (_, station) => <Payee station={station} /> },
            {
              title: stops.title,
              hidden: !query.data?.pages.some(({ items }) =>
                items.some((one) => one.stop || one.waitsForUpload),
              ),
              render: (_, station) => <Stops station={station} />,
            },
            { title: '', align: 'right', render: (_, station) => <ChangeStation station={station} /> },
          ]}
        />
      )}
    </Page>
  );
}

function Household({ station }: { station: OwnStation }) {
  const { platformStationId, platformStationNo, platformStationName, mappings } = station;
  const name = mappings.at(-1)?.householdName ?? station.householdName;
  return (
    <div>
      <Link to={roofPath(platformStationId)}>{name ?? platformStationNo}</Link>
      <div className="soft">
        {name === null ? null : platformStationNo} {platformStationName}
      </div>
      <div className="soft">{[station.township, station.village].filter(Boolean).join(' ')}</div>
    </div>
  );
}

function Stops({ station: { stop, waitsForUpload, platformStationId } }: { station: OwnStation }) {
  const { ownStations: words, openQuestions } = useTexts();
  return (
    <div className="concern-cell">
      {stop && (
        <>
          <StateTag tone="bad">{words.cases.STOPPED}</StateTag>
          <div className="soft">{`${stop.reason} · ${stop.stoppedBy}`}</div>
          <ChangeStop platformStationId={platformStationId} stopped={false} />
        </>
      )}
      {waitsForUpload && (
        <Link to={roofPath(platformStationId)}>
          <StateTag tone="warn">{openQuestions.tag}</StateTag>
        </Link>
      )}
    </div>
  );
}

function Mappings({ station }: { station: OwnStation }) {
  const { ownStations: words } = useTexts();
  if (station.mappings.length === 0) return <StateTag tone="warn">{words.cases.NO_PARTNER}</StateTag>;
  return station.mappings.map(({ stationId, partnerName, partnerStationNo, ...months }) => (
    <div key={stationId}>
      <Link to={stationPath(stationId)}>
        {partnerName} {partnerStationNo}
      </Link>
      <div className="soft">
        <MappingMonths mapping={months} />
      </div>
    </div>
  ));
}

function Payee({ station: { payee, platformStationId } }: { station: OwnStation }) {
  const { ownStations: words, bankAccounts } = useTexts();
  return (
    <Flex vertical align="start">
      <Link to={withQuery(roofPath(platformStationId), { view: 'payees' })}>
        {payee === null ? words.cases.NO_PAYEE : `${payee.holder} ${payee.accountNo}`}
      </Link>
      {payee && <StateTag tone={ACCOUNT_TONES[payee.status]}>{bankAccounts.statuses[payee.status]}</StateTag>}
    </Flex>
  );
}
