/** The fields in which project companies are chosen. The server searches. */

import { keepPreviousData, useQueries, useQuery } from '@tanstack/react-query';
import { useDeferredValue, useState } from 'react';
import { listProjectCompaniesOptions } from '../api/client.ts';
import { useFilter } from '../filters.ts';
import { Picker } from '../parts/picker.tsx';
import { useTexts } from '../texts/language.ts';

export function CompanyFilter() {
  const [value, onChange] = useFilter('projectCompanyId');
  return (
    <Picker
      {...useCompanySearch(value === undefined ? [] : [value])}
      value={value ?? null}
      onChange={(next) => onChange(next ?? null)}
      style={{ width: 180 }}
    />
  );
}

interface CompaniesProps {
  readonly value: readonly string[];
  readonly placeholder: string;
  readonly onChange: (projectCompanyIds: string[]) => void;
}

export function CompaniesField({ value, placeholder, onChange }: CompaniesProps) {
  return (
    <Picker
      {...useCompanySearch(value)}
      mode="multiple"
      placeholder={placeholder}
      value={[...value]}
      onChange={onChange}
      style={{ minWidth: 200, maxWidth: '100%' }}
    />
  );
}

/** The properties of a `Picker` that offers companies, and names the chosen ones. */
function useCompanySearch(chosenIds: readonly string[]) {
  const { ownStations: words } = useTexts();
  const [typed, setTyped] = useState('');
  const [wasOpened, setWasOpened] = useState(false);
  const search = useDeferredValue(typed.trim());
  const found = useQuery({
    ...listProjectCompaniesOptions({ query: search === '' ? {} : { search } }),
    placeholderData: keepPreviousData,
    enabled: wasOpened,
  });
  const chosen = useQueries({
    queries: chosenIds.map((id) => listProjectCompaniesOptions({ query: { search: id } })),
  });
  const known = [...chosen, found].flatMap(({ data }) => data?.items ?? []);
  return {
    allowClear: true,
    showSearch: { filterOption: false, onSearch: setTyped },
    onOpenChange: (isOpen: boolean) => isOpen && setWasOpened(true),
    'aria-label': words.company,
    placeholder: words.company,
    loading: found.isFetching,
    labelRender: ({ value }: { value: string | number }) =>
      known.find((one) => one.projectCompanyId === value)?.projectCompanyName ?? value,
    options: (found.data?.items ?? []).map((one) => ({
      value: one.projectCompanyId,
      label: one.projectCompanyName,
    })),
    popupMatchSelectWidth: false,
  };
}
