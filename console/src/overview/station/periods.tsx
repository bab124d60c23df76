/** Who owned a roof when, and with which project company, partner and number (ROF-1). */
import { Table } from 'antd';
import type { Roof } from '../../api/client.ts';
import { useFormats } from '../../formats.ts';
import { withHeadingsInCells } from '../../parts/record-table.tsx';
import { useTexts } from '../../texts/language.ts';

export type Period = Pick<
  Roof['periods'][number],
  'stationId' | 'fromMonth' | 'toMonth' | 'householdName' | 'projectCompanyName' | 'partnerStationNo'
> & { readonly partnerName: string | null };

export function Periods({ periods }: { periods: readonly Period[] }) {
  const { station: words, roof, filters } = useTexts();
  const formats = useFormats();
  return (
    <div className="records">
      <Table<Period>
        size="small"
        pagination={false}
        dataSource={periods.toReversed()}
        rowKey={({ stationId, fromMonth }) => `${stationId} ${fromMonth}`}
        columns={withHeadingsInCells<Period>([
          {
            title: roof.months,
            render: (_, { fromMonth, toMonth }) =>
              words.active(formats.month(fromMonth), toMonth === null ? null : formats.month(toMonth)),
          },
          { title: roof.owner, render: (_, one) => one.householdName ?? '–' },
          { title: words.company, render: (_, one) => one.projectCompanyName ?? '–' },
          { title: filters.partner, dataIndex: 'partnerName' },
          { title: roof.partnerNo, dataIndex: 'partnerStationNo' },
        ])}
      />
    </div>
  );
}
