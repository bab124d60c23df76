/** Payment stops: their list, and the notice and buttons on a station's page (AUD-5). */

import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { Alert } from 'antd';
import { Link } from 'react-router';
import type { PaymentStop } from '../../api/client.ts';
import {
  changePaymentStop,
  listPaymentStopsInfiniteOptions,
  listPaymentStopsOptions,
} from '../../api/client.ts';
import { PAGED } from '../../api/paged.ts';
import { useFilters } from '../../filters.ts';
import { useFormats } from '../../formats.ts';
import { roofPath } from '../../links.ts';
import { ActionButton } from '../../parts/action-button.tsx';
import { ExportButtons } from '../../parts/export-buttons.tsx';
import { StationsField } from '../../parts/filter-fields.tsx';
import { Page } from '../../parts/page.tsx';
import { RecordTable } from '../../parts/record-table.tsx';
import { useTexts } from '../../texts/language.ts';

interface OfStation {
  readonly platformStationId: string;
}

export function PaymentStopsPage() {
  const { stops: words, bills } = useTexts();
  const formats = useFormats();
  const [filters, change] = useFilters(['stationSelection']);
  const query = useInfiniteQuery({ ...listPaymentStopsInfiniteOptions({ query: filters }), ...PAGED });
  return (
    <Page
      title={words.title}
      about={words.about}
      actions={<ExportButtons list="payment-stops" filters={filters} />}
    >
      <div className="filters">
        <StationsField
          value={filters.stationSelection}
          onChange={(stationSelection) => change({ stationSelection })}
        />
      </div>
      <RecordTable<PaymentStop>
        query={query}
        label={words.title}
        emptyText={words.empty}
        rowKey="platformStationId"
        columns={[
          {
            title: bills.station,
            render: (_, stop) => (
              <Link to={roofPath(stop.platformStationId)}>
                {stop.householdName} {stop.platformStationNo}
              </Link>
            ),
          },
          { title: words.reason, render: (_, { reason }) => <div className="concern-cell">{reason}</div> },
          { title: words.by, render: (_, stop) => `${stop.stoppedBy} · ${formats.time(stop.createTime)}` },
          {
            title: words.lift.label,
            render: (_, stop) => <Change platformStationId={stop.platformStationId} stopped={false} />,
          },
        ]}
      />
    </Page>
  );
}

const useStops = (platformStationId: string) =>
  useQuery(listPaymentStopsOptions({ query: { platformStationId } })).data?.items;

export function StopButton({ platformStationId }: OfStation) {
  return useStops(platformStationId)?.length === 0 ? (
    <Change platformStationId={platformStationId} stopped />
  ) : null;
}

export function StopNotice({ platformStationId }: OfStation) {
  const { stops: words } = useTexts();
  const formats = useFormats();
  const stop = useStops(platformStationId)?.[0];
  if (stop === undefined) return null;
  return (
    <Alert
      type="warning"
      showIcon
      title={words.notice(stop.stoppedBy, formats.time(stop.createTime))}
      description={stop.reason}
      action={<Change platformStationId={platformStationId} stopped={false} />}
    />
  );
}

function Change({ platformStationId: id, stopped }: OfStation & { readonly stopped: boolean }) {
  const { stops: words } = useTexts();
  return (
    <ActionButton
      role="clerk"
      {...(stopped ? words.stop : words.lift)}
      reason="required"
      run={(reason) => changePaymentStop({ path: { id }, body: { stopped, reason } })}
    />
  );
}
