/** Chooses one of our own stations by its number. There are too many for a list, so the server searches. */
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useDeferredValue, useState } from 'react';
import { findPlatformStationsOptions, type PlatformStations } from '../api/client.ts';
import { SelectField } from '../parts/field.tsx';
import { useTexts } from '../texts/language.ts';

type PlatformStation = PlatformStations['items'][number];

interface PlatformStationFieldProps {
  readonly value: string | null;
  readonly onChange: (platformStationId: string | null) => void;
  readonly autoFocus?: boolean;
  /** Shown while nothing is chosen, such as the station that is mapped now. */
  readonly placeholder?: string | null;
}

export function PlatformStationField(props: PlatformStationFieldProps) {
  const { value, onChange, autoFocus = false, placeholder = null } = props;
  const { mappingForms: words } = useTexts();
  const [typed, setTyped] = useState('');
  const search = useDeferredValue(typed.trim());
  const { data, isFetching } = useQuery({
    ...findPlatformStationsOptions({ query: { search } }),
    placeholderData: keepPreviousData,
  });
  const stations = data?.items ?? [];
  return (
    <SelectField
      label={words.platformStation}
      hint={data?.more === true ? words.moreFound : words.platformStationHint}
      autoFocus={autoFocus}
      allowClear
      showSearch={{ filterOption: false, onSearch: setTyped }}
      placeholder={placeholder ?? words.platformStationHint}
      loading={isFetching}
      notFoundContent={isFetching ? null : words.nothingFound}
      value={value}
      onChange={(chosen) => onChange(chosen ?? null)}
      options={stations.map((station) => ({
        value: station.id,
        typedAs: [station.stationNo],
        label: <StationOption station={station} />,
      }))}
    />
  );
}

function StationOption({ station }: { station: PlatformStation }) {
  const { mappingForms: words } = useTexts();
  const others = station.mappings.map((mapping) => `${mapping.partnerName} ${mapping.partnerStationNo}`);
  return (
    <span>
      {station.stationNo} <span className="soft">{station.name}</span>
      {others.length === 0 ? null : <span className="soft"> · {words.mappedTo(others.join(', '))}</span>}
    </span>
  );
}
