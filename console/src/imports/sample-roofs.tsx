/** The first roofs of a ledger as they will be stored, so that a person can compare their rent with the contracts. */
import { useQuery } from '@tanstack/react-query';
import { Table } from 'antd';
import { type Import, type ImportRow, listImportRowsOptions } from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { useTexts } from '../texts/language.ts';

const ROOFS_SHOWN = 3;
const ROWS_READ = 20;

export function SampleRoofs({ one }: { one: Import }) {
  const { sample: words } = useTexts().imports;
  const formats = useFormats();
  const outcome = one.rows.CREATED > 0 ? 'CREATED' : 'CHANGED';
  const isShown = one.state === 'CHECKED' && one.billFromMonth !== null && one.rows[outcome] > 0;
  const { data } = useQuery({
    ...listImportRowsOptions({ path: { id: one.id }, query: { outcome, limit: ROWS_READ } }),
    enabled: isShown,
    gcTime: 0,
  });
  const after = ({ changes }: ImportRow, name: string) => changes?.[name]?.[1] ?? null;
  const roofs = data?.items.filter((row) => after(row, 'rentPlan') !== null).slice(0, ROOFS_SHOWN) ?? [];
  if (!isShown || roofs.length === 0) return null;
  const lines = (...texts: (string | null | undefined)[]) =>
    texts.map((text) => text && <div key={text}>{text}</div>);
  const rentOf = (row: ImportRow) => {
    const [month, rent] = after(row, 'firstRent')?.split(': ') ?? [];
    return month && rent ? lines(formats.money(rent), formats.month(month)) : '–';
  };
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable area must be reachable by keyboard
    <section className="wide" aria-label={words.title} tabIndex={0}>
      <h2 className="subtitle">{words.title}</h2>
      <Table<ImportRow>
        size="small"
        rowKey={({ sheet, rowNo }) => `${sheet} ${rowNo}`}
        pagination={false}
        dataSource={roofs}
        columns={[
          {
            title: words.roof,
            render: (_, { values }) =>
              lines(values.platformStationNo ?? values.partnerStationNo, values.householdName),
          },
          {
            title: words.company,
            render: (_, row) => lines(row.values.projectCompanyName, after(row, 'partnerName')),
          },
          { title: words.card, render: (_, row) => lines(after(row, 'holder'), after(row, 'accountNo')) },
          {
            title: words.plan,
            className: 'figure',
            render: (_, row) => lines(...after(row, 'rentPlan')!.split('; ')),
          },
          { title: words.rent, align: 'right', className: 'figure', render: (_, row) => rentOf(row) },
        ]}
      />
    </section>
  );
}
