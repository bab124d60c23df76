/**
 * The operation audit: who changed what, when and why, with the values before and after.
 *
 * The thing that an operation changed is its subject. `target` is the id or code under which the audit has stored it.
 */

import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { AutoComplete, Button, DatePicker, Flex, Tag } from 'antd';
import dayjs, { type Dayjs } from 'dayjs';
import { useState } from 'react';
import { Link } from 'react-router';
import { describeChanges } from '../../../src/domain/audit/operation-changes.ts';
import { nameOfTarget } from '../../../src/domain/audit/operation-subject.ts';
import { reasonInLanguage } from '../../../src/domain/audit/system-reasons.ts';
import { shanghaiTime } from '../../../src/domain/month.ts';
import { listOperationsInfiniteOptions, listUsersOptions, type Operation } from '../api/client.ts';
import { PAGED } from '../api/paged.ts';
import { useFilters } from '../filters.ts';
import { useFormats } from '../formats.ts';
import { subjectPath } from '../links.ts';
import { SearchField, StationsFilter } from '../parts/filter-fields.tsx';
import { ListPage } from '../parts/list-page.tsx';
import { Picker } from '../parts/picker.tsx';
import { instantOf } from '../shanghai-time.ts';
import { type Language, useLanguage, useTexts } from '../texts/language.ts';

const DAY_FORMAT = 'YYYY-MM-DD';
const startOfDay = (day: Dayjs) => instantOf(day.startOf('day'));

export function AuditPage() {
  const { audit: words } = useTexts();
  const { language } = useLanguage();
  const [order, setOrder] = useState('');
  const [filters, change] = useFilters([
    'actor',
    'action',
    'target',
    'subjectKind',
    'stationSelection',
    'from',
    'to',
  ]);
  const { from, to } = filters;
  const listFilters = {
    actor: filters.actor,
    action: filters.action,
    target: filters.target,
    subjectKind: filters.subjectKind as Operation['subject']['kind'] | undefined,
    order: order === '' ? undefined : order,
    stationSelection: filters.stationSelection,
    from: from === undefined ? undefined : startOfDay(dayjs(from)),
    // The last chosen day is included, so the period ends when the next day begins.
    to: to === undefined ? undefined : startOfDay(dayjs(to).add(1, 'day')),
  };
  const query = useInfiniteQuery({ ...listOperationsInfiniteOptions({ query: listFilters }), ...PAGED });
  const newest = query.data?.pages[0]?.items[0];
  return (
    <ListPage<Operation>
      words={words}
      list="operations"
      filters={listFilters}
      query={query}
      rowKey="id"
      columns={[
        { title: words.time, dataIndex: 'createTime', render: (time: string) => shanghaiTime(time) },
        { title: words.who, dataIndex: 'actor', render: (name: string) => words.actorName(name) },
        { title: words.action, dataIndex: 'action', render: (code: string) => words.actionName(code) },
        {
          title: words.subject,
          render: (_, operation) => (
            <Subject operation={operation} onShowHistory={() => change(historyOf(operation))} />
          ),
        },
        {
          title: words.reason,
          dataIndex: 'reason',
          render: (reason: string | null) => (
            <div style={{ maxWidth: 320, whiteSpace: 'normal' }}>
              {reason === null ? (
                <span className="soft">{words.noReason}</span>
              ) : (
                reasonInLanguage(reason, language)
              )}
            </div>
          ),
        },
        { title: words.change, render: (_, operation) => <Changes operation={operation} /> },
      ]}
    >
      <div className="filters">
        <PersonField value={filters.actor} onChange={(actor) => change({ actor })} />
        <ActionField value={filters.action} onChange={(action) => change({ action })} />
        <DatePicker.RangePicker
          aria-label={words.anyTime}
          allowEmpty={[true, true]}
          value={[from === undefined ? null : dayjs(from), to === undefined ? null : dayjs(to)]}
          onChange={(days) =>
            change({ from: days?.[0]?.format(DAY_FORMAT) ?? null, to: days?.[1]?.format(DAY_FORMAT) ?? null })
          }
        />
        <SearchField label={words.order} onSearch={setOrder} />
        <StationsFilter />
        {filters.target === undefined ? null : (
          <Tag closable onClose={() => change({ target: null, subjectKind: null })}>
            {words.onlyAbout(newest === undefined ? '…' : subjectName(newest, language))}
          </Tag>
        )}
      </div>
    </ListPage>
  );
}

interface FieldProps {
  readonly value: string | undefined;
  readonly onChange: (value: string | null) => void;
}

/** Filters by a person's name. Any name can be typed in, because some names in the audit have no user any more. */
function PersonField({ value, onChange }: FieldProps) {
  const { audit: words } = useTexts();
  const users = useQuery({ ...listUsersOptions({ query: { limit: 200 } }), staleTime: 60_000 });
  // Changes that a program makes with the admin token are recorded under the name `admin-token`.
  const names = [...(users.data?.items.map(({ name }) => name) ?? []), 'admin-token'];
  return (
    <AutoComplete
      allowClear
      aria-label={words.who}
      placeholder={words.who}
      // The field keeps its own text while the user types. A new key resets it when the filter changes.
      key={value ?? ''}
      defaultValue={value ?? ''}
      options={names.map((name) => ({ value: name, label: words.actorName(name) }))}
      showSearch={{ filterOption: true }}
      onSelect={(name: string) => onChange(name)}
      onClear={() => onChange(null)}
      onBlur={({ target }) => {
        const typed = (target as HTMLInputElement).value.trim();
        if (typed !== (value ?? '')) onChange(typed);
      }}
      style={{ width: 180 }}
    />
  );
}

function ActionField({ value, onChange }: FieldProps) {
  const { audit: words } = useTexts();
  return (
    <Picker
      showSearch={{ optionFilterProp: 'label' }}
      allowClear
      aria-label={words.action}
      placeholder={words.action}
      value={value ?? null}
      onChange={(chosen) => onChange(chosen ?? null)}
      options={Object.entries(words.actions).map(([code, name]) => ({ value: code, label: name }))}
      style={{ width: 240 }}
    />
  );
}

/**
 * Returns the filters that show the history of an operation's subject. Selections and releases belong to the history of
 * their payment order, if they have one. Their `id` is then that of the order.
 */
function historyOf({ subject: { kind, id }, target }: Operation) {
  const isOfOrder = id !== null && (kind === 'SESSION' || kind === 'RELEASE');
  return isOfOrder ? { target: id, subjectKind: 'ORDER' } : { target, subjectKind: kind };
}

function subjectName({ subject, action, target }: Operation, language: Language): string {
  return subject.name ?? nameOfTarget(action, target)[language];
}

/** The name of the changed thing, as a link to its page, with a button that shows everything that was done to it. */
function Subject({ operation, onShowHistory }: { operation: Operation; onShowHistory: () => void }) {
  const { audit: words } = useTexts();
  const { subject, target } = operation;
  const path = subjectPath(subject, target);
  const { language } = useLanguage();
  const name = subject.kind === 'TASK' ? <code>{target}</code> : subjectName(operation, language);
  return (
    <Flex
      vertical
      align="flex-start"
      style={{ minWidth: 130, maxWidth: 280, whiteSpace: 'normal', wordBreak: 'break-word' }}
    >
      {path === null ? name : <Link to={path}>{name}</Link>}
      <Button type="link" size="small" className="quiet" onClick={onShowHistory}>
        {words.showHistory}
      </Button>
    </Flex>
  );
}

/** The changed fields, each as `field: before → after`. */
function Changes({ operation }: { operation: Operation }) {
  const { language } = useLanguage();
  const formats = { ...useFormats(), time: shanghaiTime };
  return (
    <ul className="changes">
      {describeChanges(operation as { before: unknown; after: unknown }, language, formats).map((changed) => (
        <li key={changed.field}>
          {changed.field}: {changed.before === null ? '' : `${changed.before} → `}
          {changed.after}
        </li>
      ))}
    </ul>
  );
}
