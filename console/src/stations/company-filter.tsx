/** The field by which a list is filtered by project company. The server searches. */
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { Select } from 'antd';
import { useDeferredValue, useState } from 'react';
import { listProjectCompaniesOptions } from '../api/client.ts';
import type { FieldProps } from '../parts/filter-fields.tsx';
import { useTexts } from '../texts/language.ts';

export function CompanyFilter({ value, onChange }: FieldProps) {
  const { ownStations: words } = useTexts();
  const [typed, setTyped] = useState('');
  const [wasOpened, setWasOpened] = useState(false);
  const search = useDeferredValue(typed.trim());
  const found = useQuery({
    ...listProjectCompaniesOptions({ query: search === '' ? {} : { search } }),
    placeholderData: keepPreviousData,
    enabled: wasOpened,
  });
  const chosen = useQuery({
    ...listProjectCompaniesOptions({ query: { search: value } }),
    enabled: value !== undefined,
  });
  const known = [...(chosen.data?.items ?? []), ...(found.data?.items ?? [])];
  return (
    <Select
      allowClear
      showSearch={{ filterOption: false, onSearch: setTyped }}
      onOpenChange={(isOpen) => (isOpen ? setWasOpened(true) : setTyped(''))}
      aria-label={words.company}
      placeholder={words.company}
      loading={found.isFetching}
      value={value ?? null}
      labelRender={() => known.find((one) => one.projectCompanyId === value)?.projectCompanyName ?? value}
      onChange={(next) => onChange(next ?? null)}
      options={(found.data?.items ?? []).map((one) => ({
        value: one.projectCompanyId,
        label: one.projectCompanyName,
      }))}
      popupMatchSelectWidth={false}
      style={{ width: 200 }}
    />
  );
}
