/** Every account that an offer to hold accounts covers, from all result files of an upload (IMP-53). */
import { useQueries } from '@tanstack/react-query';
import { Table } from 'antd';
import { HOLD_CARDS, holdMarkOf } from '../../../../src/domain/payments/results/blamed-account.ts';
import { type Import, type ImportKind, type ImportRow, listImportRows } from '../../api/client.ts';
import { Refusal } from '../../parts/refusal.tsx';
import { useTexts } from '../../texts/language.ts';
import { useShownValue } from '../rows.tsx';

const COLUMNS = ['householdName', 'platformStationNo', 'holder', 'payeeAccountNo', 'amount', 'failureReason'];

type BlamedRow = ImportRow & { readonly key: string; readonly fileName: string | null };

interface Blamed {
  readonly rows: readonly BlamedRow[];
  readonly isLoaded: boolean;
  readonly error: unknown;
}

/** @param code of the question */
export function useBlamedRows(files: readonly Import[], code: string): Blamed {
  const queries = useQueries({
    queries: files.map((one) => ({
      queryKey: ['blamed rows', code, one.id, one.checkNo],
      queryFn: () => readBlamedRows(one, code),
      enabled: one.state === 'CHECKED',
    })),
  });
  return {
    rows: queries.flatMap(({ data }) => data ?? []),
    isLoaded: queries.every(({ isSuccess }) => isSuccess),
    error: queries.find(({ isError }) => isError)?.error,
  };
}

async function readBlamedRows({ id, fileName }: Import, code: string): Promise<BlamedRow[]> {
  const rows: ImportRow[] = [];
  let cursor: string | undefined;
  do {
    const query = { [holdMarkOf(code)]: 'true', limit: 200, cursor } as const;
    const { data } = await listImportRows({ path: { id }, query, throwOnError: true });
    rows.push(...data.items);
    cursor = data.nextCursor ?? undefined;
  } while (cursor !== undefined);
  return rows.map((row, at) => ({ ...row, fileName, key: `${id} ${at}` }));
}

export function BlamedAccounts({
  rows,
  isLoaded,
  error,
  code,
  kind,
}: Blamed & { code: string; kind: ImportKind }) {
  const { drop: words } = useTexts();
  const show = useShownValue(kind);
  const label = code === HOLD_CARDS.code ? words.blamedAccounts : words.otherFailedAccounts;
  if (error != null) return <Refusal error={error} />;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable area must be reachable by keyboard
    <section className="wide" aria-label={label} tabIndex={0}>
      <Table<BlamedRow>
        size="small"
        pagination={false}
        loading={!isLoaded}
        dataSource={rows}
        columns={[
          ...COLUMNS.map((name) => ({
            title: kind.columns.find((column) => column.name === name)!.heading,
            align: name === 'amount' ? ('right' as const) : ('left' as const),
            render: (_: unknown, { values }: BlamedRow) => show(name, values[name] ?? null),
          })),
          { title: words.file, dataIndex: 'fileName' },
        ]}
      />
    </section>
  );
}
