/**
 * The rows of `RecordTable`. Only a row whose content has changed is drawn again (CON-71).
 *
 * Ant Design's own body draws every cell whenever its page changes, which takes seconds for a few hundred rows. So Ant
 * Design draws the head and the empty table, and these rows take only its styles.
 */
import { Checkbox, type TableColumnType } from 'antd';
import {
  type ComponentProps,
  createContext,
  type Key,
  memo,
  type ReactNode,
  useCallback,
  useContext,
  useLayoutEffect,
  useRef,
  useState,
} from 'react';
import { useTexts } from '../texts/language.ts';
import { drawsTheSame } from './draws-the-same.ts';

/** A row is drawn again with its page if `render` passes a new callback. A cell's own component avoids that. */
export type RowColumn<Item> = Pick<
  TableColumnType<Item>,
  'title' | 'key' | 'dataIndex' | 'render' | 'align' | 'className' | 'width' | 'hidden'
>;

interface TickProps {
  readonly disabled?: boolean;
  readonly name?: string;
  readonly 'aria-label': string;
}

export interface RowSelection<Item> {
  readonly selectedRowKeys: Key[];
  readonly onChange: (keys: Key[]) => void;
  readonly getCheckboxProps: (item: Item) => TickProps;
  readonly getTitleCheckboxProps?: () => TickProps;
}

export interface RowOptions<Item> {
  readonly rowKey: (keyof Item & string) | ((item: Item) => Key);
  readonly columns: readonly RowColumn<Item>[];
  readonly rowSelection?: RowSelection<Item> | undefined;
  readonly expandable?: {
    readonly expandedRowRender: (item: Item) => ReactNode;
    readonly columnTitle?: string;
  };
}

/** Null: the table has no rows. */
export const RowsContext = createContext<ReactNode>(null);

function Body({ children, ...props }: ComponentProps<'tbody'>) {
  return <tbody {...props}>{useContext(RowsContext) ?? children}</tbody>;
}

/** Makes Ant Design's table show the rows of `RowsContext`. */
export const WITH_OWN_ROWS = { body: { wrapper: Body } };

export function RecordRows<Item>({
  items,
  ...options
}: RowOptions<Item> & { readonly items: readonly Item[] }) {
  const { rowKey, columns, rowSelection, expandable } = options;
  const keyOf = (item: Item) => (typeof rowKey === 'function' ? rowKey(item) : (item[rowKey] as Key));
  const shown = columns.filter(({ hidden }) => !hidden);
  const looks = shown.map(({ title, align, className }) => ({
    className: `ant-table-cell ${className ?? ''}`.trim(),
    style: { textAlign: align },
    'data-heading': headingOf(title),
  }));
  const ticked = new Set(rowSelection?.selectedRowKeys);
  const ticks = items.map((item) => rowSelection?.getCheckboxProps(item));
  const onTick = useTicking(items.filter((_, at) => !ticks[at]?.disabled).map(keyOf), rowSelection);
  return items.map((item, at) => (
    <Row
      key={keyOf(item)}
      id={keyOf(item)}
      looks={looks}
      cells={shown.map(({ dataIndex, render }) => {
        const value = dataIndex === undefined ? item : item[dataIndex as keyof Item];
        return (render ? render(value, item, at) : value) as ReactNode;
      })}
      details={expandable?.expandedRowRender(item)}
      tick={ticks[at]}
      isTicked={ticked.has(keyOf(item))}
      onTick={onTick}
    />
  ));
}

/** On a phone, each cell shows the heading of its column. */
export const headingOf = (title: unknown) => (typeof title === 'string' && title !== '' ? title : undefined);

type OnTick = (key: Key, isTicked: boolean, isRange: boolean) => void;

/**
 * With the Shift key, a click changes all rows since the last click.
 * @param keys of the rows that can be ticked
 * @returns always the same function, so that it makes no row differ
 */
function useTicking<Item>(keys: readonly Key[], selection: RowSelection<Item> | undefined): OnTick {
  const latest = useRef({ keys, selection });
  useLayoutEffect(() => {
    latest.current = { keys, selection };
  });
  const lastKey = useRef<Key>(null);
  return useCallback((key, isTicked, isRange) => {
    const { keys: all, selection: now } = latest.current;
    const [from, to] = [all.indexOf(lastKey.current ?? key), all.indexOf(key)];
    const changed = isRange && from !== -1 ? all.slice(Math.min(from, to), Math.max(from, to) + 1) : [key];
    const before = new Set(now!.selectedRowKeys);
    lastKey.current = key;
    now!.onChange(all.filter((one) => (changed.includes(one) ? isTicked : before.has(one))));
  }, []);
}

interface RowProps {
  readonly id: Key;
  readonly looks: readonly ComponentProps<'td'>[];
  readonly cells: readonly ReactNode[];
  /** Shown below the row on request. */
  readonly details: ReactNode;
  readonly tick: TickProps | undefined;
  readonly isTicked: boolean;
  readonly onTick: OnTick;
}

const Row = memo(({ id, looks, cells, details, tick, isTicked, onTick }: RowProps) => {
  const { states } = useTexts();
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <tr className={isTicked ? 'ant-table-row ant-table-row-selected' : 'ant-table-row'}>
        {details === undefined ? null : (
          <td className="ant-table-cell ant-table-row-expand-icon-cell">
            <button
              type="button"
              className={`ant-table-row-expand-icon ant-table-row-expand-icon-${isOpen ? 'expanded' : 'collapsed'}`}
              aria-label={isOpen ? states.collapseRow : states.expandRow}
              aria-expanded={isOpen}
              onClick={() => setOpen(!isOpen)}
            />
          </td>
        )}
        {tick === undefined ? null : (
          <td className="ant-table-cell ant-table-selection-column">
            <Checkbox
              {...tick}
              checked={isTicked}
              onChange={({ target, nativeEvent }) => onTick(id, target.checked, nativeEvent.shiftKey)}
            />
          </td>
        )}
        {cells.map((cell, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: columns have no id
          <td key={at} {...looks[at]}>
            {cell}
          </td>
        ))}
      </tr>
      {isOpen ? (
        <tr className="ant-table-expanded-row">
          <td className="ant-table-cell" colSpan={cells.length + (tick === undefined ? 1 : 2)}>
            {details}
          </td>
        </tr>
      ) : null}
    </>
  );
}, drawsTheSame);
