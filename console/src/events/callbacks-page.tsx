/** The callbacks, and below them the deliveries of their events. */
import { useInfiniteQuery } from '@tanstack/react-query';
import { Typography } from 'antd';
import type { DeliveryState } from '../../../src/domain/events/delivery.ts';
import {
  type Callback,
  type CallbackDelivery,
  listCallbackDeliveriesInfiniteOptions,
  listCallbacksInfiniteOptions,
} from '../api/client.ts';
import { PAGED } from '../api/paged.ts';
import { type Polled, pollAlways } from '../api/poll.ts';
import { useFilters } from '../filters.ts';
import { useFormats } from '../formats.ts';
import { ExportButtons } from '../parts/export-buttons.tsx';
import { ChoiceField } from '../parts/filter-fields.tsx';
import { Page } from '../parts/page.tsx';
import { RecordTable } from '../parts/record-table.tsx';
import { StateTag, type Tone } from '../parts/state-tag.tsx';
import { useTexts } from '../texts/language.ts';
import { CallbackActions, CreateCallback, ReplayDelivery } from './callback-dialogs.tsx';

const LIVE = { ...PAGED, refetchInterval: (polled: Polled) => pollAlways(polled, 5_000) };
const TONES: Readonly<Record<DeliveryState, Tone>> = { PENDING: 'warn', DELIVERED: 'good', FAILED: 'bad' };

export function CallbacksPage() {
  const { callbacks: words } = useTexts();
  const formats = useFormats();
  const query = useInfiniteQuery({ ...listCallbacksInfiniteOptions(), ...LIVE });
  const audienceOf = ({ partnerName }: Callback) => partnerName ?? words.company;
  const callbacks = query.data?.pages.flatMap((page) => page.items) ?? [];
  return (
    <Page title={words.title} about={words.about} actions={<CreateCallback />}>
      <RecordTable<Callback>
        query={query}
        label={words.title}
        emptyText={words.empty}
        rowKey="id"
        columns={[
          { title: words.audience, render: (_, callback) => audienceOf(callback) },
          { title: words.receiver, dataIndex: 'origin' },
          { title: words.states.PENDING, align: 'right', render: (_, { pending }) => formats.count(pending) },
          { title: words.states.FAILED, align: 'right', render: (_, { failed }) => formats.count(failed) },
          { title: words.actions, render: (_, callback) => <CallbackActions callback={callback} /> },
        ]}
      />
      {callbacks.length === 0 ? null : (
        <Deliveries
          receivers={Object.fromEntries(
            callbacks.map((one) => [one.id, `${audienceOf(one)} · ${one.origin}`]),
          )}
        />
      )}
    </Page>
  );
}

/** @param receivers the name of each callback, by its id */
function Deliveries({ receivers }: { receivers: Readonly<Record<string, string>> }) {
  const { callbacks: words } = useTexts();
  const formats = useFormats();
  const [given, change] = useFilters(['callbackId', 'state']);
  const filters = { callbackId: given.callbackId, state: given.state as DeliveryState | undefined };
  const query = useInfiniteQuery({ ...listCallbackDeliveriesInfiniteOptions({ query: filters }), ...LIVE });
  return (
    <>
      <Typography.Title level={2} style={{ fontSize: 18, fontWeight: 500, margin: '16px 0 0' }}>
        {words.deliveries}
      </Typography.Title>
      <div className="filters">
        <ChoiceField
          label={words.receiver}
          choices={receivers}
          value={filters.callbackId}
          onChange={(callbackId) => change({ callbackId })}
        />
        <ChoiceField
          label={words.state}
          choices={words.states}
          value={filters.state}
          onChange={(state) => change({ state })}
        />
        <ExportButtons list="callback-deliveries" filters={filters} />
      </div>
      <RecordTable<CallbackDelivery>
        query={query}
        label={words.deliveries}
        emptyText={words.noDeliveries}
        rowKey="id"
        columns={[
          { title: words.time, render: (_, { eventTime }) => formats.time(eventTime) },
          {
            title: words.event,
            render: (_, { eventType, eventId }) => (
              <>
                {words.types[eventType]} <span className="soft">#{eventId}</span>
              </>
            ),
          },
          { title: words.receiver, dataIndex: 'origin' },
          {
            title: words.state,
            render: (_, { state }) => <StateTag tone={TONES[state]}>{words.states[state]}</StateTag>,
          },
          { title: words.attempts, align: 'right', dataIndex: 'attempts' },
          {
            title: words.lastAnswer,
            render: (_, { lastAnswer }) =>
              lastAnswer === null ? '–' : (words.noResponse[lastAnswer] ?? lastAnswer),
          },
          {
            title: words.nextTime,
            render: (_, { nextTime }) => (nextTime === null ? '–' : formats.time(nextTime)),
          },
          { title: words.actions, render: (_, delivery) => <ReplayDelivery delivery={delivery} /> },
        ]}
      />
    </>
  );
}
