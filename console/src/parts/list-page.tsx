/** A page that is one list: its buttons with the export, its notices and filters, and the table. */
import type { ReactNode } from 'react';
import { ExportButtons, type ExportedList } from './export-buttons.tsx';
import { Page } from './page.tsx';
import { RecordTable, type RecordTableProps } from './record-table.tsx';

interface ListPageProps<Item>
  extends ExportedList,
    Omit<RecordTableProps<Item>, 'label' | 'emptyText' | 'actions'> {
  readonly words: { readonly title: string; readonly about?: ReactNode; readonly empty: string };
  /** Buttons before that of the export. */
  readonly actions?: ReactNode;
  /** Stands above the table. */
  readonly children: ReactNode;
}

export function ListPage<Item extends object>(props: ListPageProps<Item>) {
  const { words, list, filters, actions, children, ...table } = props;
  const buttons = (
    <>
      {actions}
      <ExportButtons list={list} filters={filters} />
    </>
  );
  return (
    <Page title={words.title} about={words.about} actions={buttons}>
      {children}
      <RecordTable<Item> label={words.title} emptyText={words.empty} {...table} />
    </Page>
  );
}
