/** Chooses a project company by its name. The server searches. */
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useDeferredValue, useState } from 'react';
import { listProjectCompaniesOptions } from '../api/client.ts';
import { SelectField } from '../parts/field.tsx';
import { useTexts } from '../texts/language.ts';

export interface CompanyChoice {
  /** Null for a company that is created when the dialog is confirmed. */
  readonly projectCompanyId: string | null;
  readonly projectCompanyName: string;
}

/** The field of a request that names the company. */
export function companyInBody({ projectCompanyId, projectCompanyName }: CompanyChoice) {
  return projectCompanyId === null ? { projectCompanyName } : { projectCompanyId };
}

interface CompanyFieldProps {
  readonly value: CompanyChoice | null;
  readonly onChange: (company: CompanyChoice | null) => void;
  readonly hint?: string;
  /** Only existing companies are offered, and the field cannot be cleared. */
  readonly existingOnly?: boolean;
}

const keyOf = (company: CompanyChoice) => company.projectCompanyId ?? `new ${company.projectCompanyName}`;

export function CompanyField({ value, onChange, hint, existingOnly = false }: CompanyFieldProps) {
  const { ownStations: words, states } = useTexts();
  const [typed, setTyped] = useState('');
  const search = useDeferredValue(typed.trim());
  const { data, isFetching, isError, isPlaceholderData } = useQuery({
    ...listProjectCompaniesOptions({ query: search === '' ? {} : { search } }),
    placeholderData: keepPreviousData,
  });
  const found: readonly CompanyChoice[] = data?.items ?? [];
  const countOf = (name: string) => found.filter((company) => company.projectCompanyName === name).length;
  const isNew =
    !existingOnly && search !== '' && data !== undefined && !isPlaceholderData && countOf(search) === 0;
  const choices = isNew ? [...found, { projectCompanyId: null, projectCompanyName: search }] : found;
  const labelOf = ({ projectCompanyId: id, projectCompanyName: name }: CompanyChoice) => {
    if (id === null) return words.companies.createNamed(name);
    return countOf(name) > 1 ? `${name} (${id})` : name;
  };
  return (
    <SelectField
      label={words.company}
      hint={hint}
      allowClear={!existingOnly}
      showSearch={{ filterOption: false, onSearch: setTyped }}
      placeholder={words.companies.choose}
      loading={isFetching}
      notFoundContent={isFetching ? null : isError ? states.failed : words.nothingFound}
      value={value === null ? null : keyOf(value)}
      labelRender={() => (value === null ? null : labelOf(value))}
      onChange={(key) => onChange(choices.find((company) => keyOf(company) === key) ?? null)}
      options={choices.map((company) => ({
        value: keyOf(company),
        label: labelOf(company),
        // A text that also finds existing companies may be the beginning of a name, so it creates none by itself.
        typedAs: company.projectCompanyId === null && found.length > 0 ? [] : [company.projectCompanyName],
      }))}
    />
  );
}
