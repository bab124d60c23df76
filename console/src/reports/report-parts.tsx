/** Parts that the reports share: the progress of a long calculation, notes, and cells with amounts. */
import { ReloadOutlined } from '@ant-design/icons';
import type { UseQueryResult } from '@tanstack/react-query';
import { Button, Card, Progress } from 'antd';
import type { ReactNode } from 'react';
import type { Text } from '../../../src/domain/text.ts';
import { useFormats } from '../formats.ts';
import { LoadingFailed } from '../parts/loaded.tsx';
import { useLanguage, useTexts } from '../texts/language.ts';

/** A report reads all roofs. So it is calculated when its page opens, and again only on request. */
export const ON_REQUEST = { gcTime: 0, refetchOnWindowFocus: false, refetchOnReconnect: false } as const;

interface CalculatedProps<Answer> {
  readonly query: UseQueryResult<Answer, unknown>;
  /** From 0 to 1; null while it is unknown. */
  readonly progress: number | null;
  readonly children: (answer: Answer) => ReactNode;
}

/** Unlike `Loaded`, it never shows the previous figures during a calculation, so that nobody prints them. */
export function Calculated<Answer>({ query, progress, children }: CalculatedProps<Answer>) {
  const { reportSheet: words } = useTexts();
  if (isReady(query)) return children(query.data!);
  if (!query.isFetching && query.isError)
    return <LoadingFailed error={query.error} retry={() => query.refetch()} />;
  return (
    <Card aria-busy="true">
      <div role="status">{words.calculating}</div>
      <Progress aria-label={words.calculating} percent={Math.floor(100 * (progress ?? 0))} status="active" />
    </Card>
  );
}

export const isReady = (query: UseQueryResult<unknown, unknown>): boolean =>
  query.isSuccess && !query.isFetching;

export function RefreshButton({ query }: { readonly query: UseQueryResult<unknown, unknown> }) {
  const { reportSheet: words } = useTexts();
  return (
    <Button icon={<ReloadOutlined aria-hidden />} disabled={query.isFetching} onClick={() => query.refetch()}>
      {words.refresh}
    </Button>
  );
}

/** It is part of the sheet, so it is printed too. */
export function Warning({ text, children }: { readonly text: Text; readonly children?: ReactNode }) {
  const { language } = useLanguage();
  return (
    <p className="warning" role="note">
      {text[language]} {children}
    </p>
  );
}

export function Notes({
  notes,
  children,
}: {
  readonly notes: readonly Text[];
  readonly children?: ReactNode;
}) {
  const { language } = useLanguage();
  return (
    <ul className="notes soft">
      {children}
      {notes.map((note) => (
        <li key={note.en}>{note[language]}</li>
      ))}
    </ul>
  );
}

export function AmountHeadings({ names }: { readonly names: readonly string[] }) {
  return names.map((name) => (
    <th key={name} scope="col" className="number">
      {name}
    </th>
  ));
}

/** Without a currency sign, so that many columns fit across a page. Null leaves the cell empty. */
export function AmountCell({
  value,
  strong = false,
}: {
  readonly value: string | null;
  readonly strong?: boolean;
}) {
  const formats = useFormats();
  const text = value === '0.00' ? '–' : value && formats.amount(value);
  return <td className="number">{strong ? <strong>{text}</strong> : text}</td>;
}
