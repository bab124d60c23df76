import { Button, Flex, Skeleton, Table, type TableProps, Typography } from 'antd';
import type { HTMLAttributes, ReactNode } from 'react';
import { moneyText, sumOf } from '../../../src/domain/money.ts';
import { useFormats } from '../formats.ts';
import { useTexts } from '../texts/language.ts';
import { Amount } from './amount.tsx';
import { LoadingFailed } from './loaded.tsx';
import {
  headingOf,
  RecordRows,
  type RowColumn,
  type RowOptions,
  RowsContext,
  WITH_OWN_ROWS,
} from './record-rows.tsx';

interface Pages<Item> {
  readonly pages: readonly { readonly items: readonly Item[]; readonly nextCursor: string | null }[];
}

/** The part of a paged query that the table reads. */
export interface ListQuery<Item>
  extends Record<'isError' | 'isPending' | 'hasNextPage' | 'isFetchingNextPage', boolean> {
  readonly data: Pages<Item> | undefined;
  readonly error: unknown;
  refetch(): unknown;
  fetchNextPage(): unknown;
}

export interface RecordTableProps<Item> extends RowOptions<Item> {
  readonly columns: (RowColumn<Item> & { readonly total?: (item: Item) => string | null })[];
  /** The totals of the whole list. Without them, the columns with `total` are added up once all rows are loaded (CON-9). */
  readonly totals?: ReactNode;
  readonly query: ListQuery<Item>;
  /** Shown instead of the rows when there are none. */
  readonly emptyText: string;
  readonly label: string;
  /** Nothing stands below a complete list, because its heading has the count. */
  readonly hidesFullCount?: boolean;
  /** Buttons above the table. */
  readonly actions?: ReactNode;
}

export function RecordTable<Item extends object>(props: RecordTableProps<Item>) {
  const { query, emptyText, label, actions, columns, totals, hidesFullCount, rowSelection, ...table } = props;
  const { states } = useTexts();
  const formats = useFormats();
  if (query.isError && query.data === undefined) {
    return <LoadingFailed error={query.error} retry={() => query.refetch()} />;
  }
  const items = query.data?.pages.flatMap((page) => page.items) ?? [];
  const sums = columns.flatMap(({ title, total, hidden }) =>
    total === undefined || hidden ? [] : { name: String(title), amount: moneyText(sumOf(items.map(total))) },
  );
  const ownTotals = sums.length > 0 && !query.hasNextPage && <Totals count={items.length} sums={sums} />;
  const shownTotals = items.length > 0 && (totals ?? ownTotals);
  const rows = <RecordRows {...table} columns={columns} rowSelection={rowSelection} items={items} />;
  return (
    <Flex vertical gap={8}>
      {actions === undefined && !shownTotals ? null : (
        <Flex gap={8} justify="end" align="center" wrap>
          {shownTotals}
          {actions}
        </Flex>
      )}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable area must be reachable by keyboard */}
      <section className="wide records" aria-label={label} tabIndex={0}>
        <RowsContext value={items.length === 0 ? null : rows}>
          <Table<Item>
            {...table}
            {...(rowSelection && { rowSelection })}
            components={WITH_OWN_ROWS}
            columns={columns}
            size="small"
            bordered={false}
            dataSource={items}
            pagination={false}
            locale={{
              emptyText: query.isPending ? (
                <Skeleton active title={false} paragraph={{ rows: 6, width: '100%' }} />
              ) : (
                <div className="soft" style={{ paddingBlock: 8, fontSize: 'inherit' }}>
                  {emptyText}
                </div>
              ),
            }}
          />
        </RowsContext>
      </section>
      {items.length === 0 || (hidesFullCount && !query.hasNextPage) ? null : (
        <Flex justify="center" align="center" gap={12}>
          <Typography.Text type="secondary">
            {states.shown(formats.count(items.length), !query.hasNextPage)}
          </Typography.Text>
          {query.hasNextPage ? (
            <Button onClick={() => query.fetchNextPage()} loading={query.isFetchingNextPage}>
              {states.more}
            </Button>
          ) : null}
        </Flex>
      )}
    </Flex>
  );
}

interface TotalsProps {
  /** Null: the number of rows is not known. */
  readonly count: number | null;
  readonly sums: readonly { readonly name: string; readonly amount: string }[];
}

export function Totals({ count, sums }: TotalsProps) {
  const { states } = useTexts();
  const formats = useFormats();
  return (
    <div className="totals">
      <span className="soft">{count === null ? states.total : states.totals(formats.count(count))}</span>
      {sums.map(({ name, amount }) => (
        <span key={name}>
          <span className="soft">{name}</span> <Amount value={amount} strong />
        </span>
      ))}
    </div>
  );
}

/** A column of amounts that has a total. */
export function amountColumn<Item>(title: string, total: (item: Item) => string | null, strong = false) {
  const render = (_: unknown, item: Item) => <Amount value={total(item)} strong={strong} />;
  return { title, align: 'right' as const, total, render };
}

type Columns<Item> = NonNullable<TableProps<Item>['columns']>;

/** Another table within an element of the class `records` needs these columns. */
export function withHeadingsInCells<Item>(columns: Columns<Item>): Columns<Item> {
  return columns.map((column) => ({
    ...column,
    onCell: () => ({ 'data-heading': headingOf(column.title) }) as HTMLAttributes<HTMLElement>,
  }));
}
