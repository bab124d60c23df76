/** The fields by which lists are filtered: month, partner, a choice of values, a search term, and pasted station numbers. */

import { useQuery } from '@tanstack/react-query';
import { Button, Input, Modal, Select, Tag, Typography } from 'antd';
import dayjs from 'dayjs';
import { useDeferredValue, useState } from 'react';
import {
  createStationSelectionMutation,
  listPartnersOptions,
  showPartnerOptions,
  showStationSelectionOptions,
} from '../api/client.ts';
import { usePausedRefresh } from '../api/use-paused-refresh.ts';
import { useFilter } from '../filters.ts';
import { useTexts } from '../texts/language.ts';
import { useSingleMutation } from '../use-single-mutation.ts';
import { DateInput } from './date-input.tsx';
import { Picker } from './picker.tsx';
import { Refusal } from './refusal.tsx';

/** The largest page of partners that the server returns. */
const PARTNERS_AT_ONCE = 200;

/** `value` is undefined while the filter is not set. `onChange(null)` removes the filter. */
export interface FieldProps {
  readonly value: string | undefined;
  readonly onChange: (value: string | null) => void;
}

export function MonthField({ value, onChange, label }: FieldProps & { readonly label?: string }) {
  const { filters } = useTexts();
  return (
    <DateInput
      picker="month"
      aria-label={label ?? filters.month}
      placeholder={label ?? filters.month}
      value={value === undefined ? null : dayjs(`${value}-01`)}
      onChange={(chosen) => onChange(chosen?.format('YYYY-MM') ?? null)}
      style={{ width: 120 }}
    />
  );
}

/** The browser searches among the first partners. If there are more, the server searches too. */
export function PartnerField({ value, onChange }: FieldProps) {
  const { filters } = useTexts();
  const [typed, setTyped] = useState('');
  const search = useDeferredValue(typed.trim());
  const firstPage = useQuery({
    ...listPartnersOptions({ query: { limit: PARTNERS_AT_ONCE } }),
    staleTime: 60_000,
  });
  const hasMorePages = firstPage.data?.nextCursor != null;
  const searchResult = useQuery({
    ...listPartnersOptions({ query: { limit: PARTNERS_AT_ONCE, search } }),
    enabled: hasMorePages && search !== '',
  });
  const isOnFirstPage = firstPage.data?.items.some((partner) => partner.partnerOrgId === value) ?? true;
  // The selected partner may be on a later page. It is then loaded by itself, to show its name.
  const chosen = useQuery({
    ...showPartnerOptions({ path: { partnerOrgId: value ?? '' } }),
    enabled: value !== undefined && !isOnFirstPage,
  });
  const partners = new Map(
    [
      ...(chosen.data === undefined ? [] : [chosen.data]),
      ...(firstPage.data?.items ?? []),
      ...(searchResult.data?.items ?? []),
    ].map((partner) => [partner.partnerOrgId, partner]),
  );
  return (
    <Picker
      showSearch={{ optionFilterProp: 'searched', onSearch: setTyped }}
      allowClear
      aria-label={filters.partner}
      placeholder={filters.partner}
      loading={firstPage.isPending || searchResult.isFetching}
      value={value ?? null}
      onChange={(next) => onChange(next ?? null)}
      options={[...partners.values()].map(({ partnerOrgId, name, orgCode }) => ({
        value: partnerOrgId,
        label: name,
        typedAs: [name, orgCode],
        searched: `${name} ${orgCode} ${partnerOrgId}`,
      }))}
      style={{ width: 210 }}
      popupMatchSelectWidth={false}
    />
  );
}

interface ChoiceProps extends FieldProps {
  readonly label: string;
  readonly choices: Readonly<Record<string, string>>;
}

export function ChoiceField({ value, onChange, label, choices }: ChoiceProps) {
  return (
    <Select
      allowClear
      aria-label={label}
      placeholder={label}
      value={value ?? null}
      onChange={(next) => onChange(next ?? null)}
      options={Object.entries(choices).map(([key, text]) => ({ value: key, label: text }))}
      style={{ minWidth: 110, maxWidth: 280 }}
      popupMatchSelectWidth={false}
    />
  );
}

/** A page keeps the search term in its state, not in its address, so that it stays out of the browser's history. */
export function SearchField({ label, onSearch }: { label: string; onSearch: (term: string) => void }) {
  return (
    <Input.Search
      allowClear
      aria-label={label}
      placeholder={label}
      onSearch={(typed) => onSearch(typed.trim())}
      style={{ width: 260 }}
    />
  );
}

/**
 * Filters by station numbers that the user pastes from a column in Excel. The server stores the numbers, and the page's
 * address contains only the id of this selection.
 */
export function StationsFilter() {
  const [value, onChange] = useFilter('stationSelection');
  const { filters } = useTexts();
  const [open, setOpen] = useState(false);
  usePausedRefresh(open);
  const [text, setText] = useState('');
  const selection = useQuery({
    ...showStationSelectionOptions({ path: { id: value ?? '' } }),
    enabled: value !== undefined,
  });
  const create = useSingleMutation(
    {
      ...createStationSelectionMutation(),
      onSuccess: (created) => {
        onChange(created.stationSelection);
        setOpen(false);
      },
    },
    open,
  );
  const unknownNumbers = selection.data?.unknown ?? [];
  return (
    <>
      <Button onClick={() => setOpen(true)}>{filters.pasteStations}</Button>
      {value === undefined ? null : (
        <Tag closable onClose={() => onChange(null)} style={{ alignSelf: 'center' }}>
          {filters.stationsChosen(selection.data?.stations ?? 0)}
        </Tag>
      )}
      {unknownNumbers.length === 0 ? null : (
        <Typography.Text type="warning" style={{ alignSelf: 'center' }}>
          {filters.stationsUnknown(unknownNumbers.length, unknownNumbers.slice(0, 10).join(', '))}
        </Typography.Text>
      )}
      <Modal
        open={open}
        title={filters.pasteStations}
        okText={filters.apply}
        okButtonProps={{ disabled: text.trim() === '', loading: create.isPending }}
        onOk={() => create.mutate({ body: { text } })}
        onCancel={() => setOpen(false)}
      >
        <p>{filters.pasteStationsHint}</p>
        <Input.TextArea
          autoFocus
          rows={10}
          aria-label={filters.pasteStations}
          value={text}
          onChange={(event) => setText(event.target.value)}
        />
        <Refusal error={create.error} />
      </Modal>
    </>
  );
}
