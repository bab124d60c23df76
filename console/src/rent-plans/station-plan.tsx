/** The rent plan of one of our stations. A change can be sent only while it shows its months (PLN-4, PLN-5). */

import { skipToken, type UseQueryResult, useQuery } from '@tanstack/react-query';
import { Alert, Button, Card, Flex, Select, Skeleton, Table } from 'antd';
import { useState } from 'react';
import { PRICE_PATTERN } from '../../../src/domain/decimal-text.ts';
import { moneyText, sumOf } from '../../../src/domain/money.ts';
import { addDays } from '../../../src/domain/month.ts';
import {
  changeRentPlan,
  previewRentPlan,
  type RentPlan,
  type RentPlanChange,
  type RentPlanRow,
  showRentPlanOptions,
} from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { TextField } from '../parts/field.tsx';
import { Loaded } from '../parts/loaded.tsx';
import { Refusal } from '../parts/refusal.tsx';
import { useDebounced } from '../shell/use-found.ts';
import { MonthInput } from '../stations/month-fields.tsx';
import { useTexts } from '../texts/language.ts';

export function StationPlan({ platformStationId: id }: { platformStationId: string }) {
  const { stationPlan: words } = useTexts();
  const formats = useFormats();
  const query = useQuery(showRentPlanOptions({ path: { id } }));
  return (
    <Card size="small" title={words.title} extra={query.data && <ChangePlan id={id} plan={query.data} />}>
      <Loaded query={query}>
        {({ rows, billFromMonth }) => (
          <Flex vertical gap={8}>
            {rows.map(({ firstDay, lastDay, unit, price, panels }) => (
              <div key={firstDay}>
                <span className="figure">{`${firstDay} – ${lastDay}`}</span> ·{' '}
                <strong>{`${panels === null ? '' : words.times(panels)}${price} ${words.units[unit]}`}</strong>
              </div>
            ))}
            <span className="soft">
              {rows.length === 0 ? words.none : words.billsFrom(formats.month(billFromMonth))}
            </span>
          </Flex>
        )}
      </Loaded>
    </Card>
  );
}

const FIRST_ROW: RentPlanRow = { firstDay: '', lastDay: '', unit: 'PANEL_YEAR', price: '', panels: null };
const isComplete = ({ firstDay, lastDay, unit, price, panels }: RentPlanRow) =>
  // A date field has the year 0002 while 2026 is being typed.
  firstDay > '19' &&
  lastDay > '19' &&
  PRICE_PATTERN.test(price) &&
  (unit !== 'PANEL_YEAR' || panels !== null);

interface ChangeProps {
  readonly id: string;
  readonly plan: RentPlan;
  /** The dialog opens with these rows instead of the stored ones. */
  readonly preset?: { readonly label: string; readonly rows: RentPlanRow[] };
}

export function ChangePlan({ id, plan, preset }: ChangeProps) {
  const { stationPlan: words } = useTexts();
  const [body, setBody] = useState(plan);
  // `plan` may be reloaded while the dialog is open.
  const [basedOn, setBasedOn] = useState(plan);
  const { rows } = body;
  const key = JSON.stringify(body);
  const isReady = useDebounced(key) === key && rows.every(isComplete) && key !== JSON.stringify(basedOn);
  const preview = useQuery({
    queryKey: ['rent plan preview', id, key, basedOn],
    queryFn: isReady
      ? async ({ signal }) =>
          (await previewRentPlan({ path: { id }, body: { ...body, basedOn }, signal, throwOnError: true }))
            .data
      : skipToken,
    staleTime: 'static',
    gcTime: 0,
  });
  const last = rows.at(-1);
  const next = {
    ...FIRST_ROW,
    ...last,
    firstDay: last && isComplete(last) ? addDays(last.lastDay, 1) : '',
    lastDay: '',
  };
  const gap = rows
    .filter(isComplete)
    .sort((one, other) => one.firstDay.localeCompare(other.firstDay))
    .find((row, at, all) => at + 1 < all.length && addDays(all[at + 1]!.firstDay, -1) > row.lastDay);
  const setRows = (changed: RentPlanRow[]) => setBody({ ...body, rows: changed });
  const label = preset?.label ?? (plan.rows.length === 0 ? words.enter : words.change);
  const about = (
    <Flex vertical gap={12}>
      <span className="soft">{words.about}</span>
      {rows.map((row, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: every value of a row can be edited
        <Flex key={at} gap={8} wrap align="end" role="group" aria-label={words.row(at + 1)}>
          <RowFields row={row} onChange={(fields) => setRows(rows.with(at, { ...row, ...fields }))} />
          <Button onClick={() => setRows(rows.toSpliced(at, 1))}>{words.removeRow}</Button>
        </Flex>
      ))}
      <Flex justify="space-between" align="end" gap={8} wrap>
        <Button onClick={() => setRows([...rows, next])}>{words.addRow}</Button>
        <MonthInput
          label={words.firstMonth}
          allowClear={false}
          value={body.billFromMonth}
          onChange={(month) => setBody({ ...body, billFromMonth: month! })}
        />
      </Flex>
      {rows.every(isComplete) ? null : <span className="soft">{words.incomplete}</span>}
      {isReady && gap ? <Alert type="warning" showIcon title={words.gap(gap.lastDay)} /> : null}
      {isReady ? <PlanPreview query={preview} /> : null}
    </Flex>
  );
  return (
    <ActionButton
      role="clerk"
      label={label}
      width={820}
      about={about}
      reason="required"
      ready={isReady && preview.data !== undefined}
      button={{ size: 'small' }}
      onOpen={() => {
        setBasedOn(plan);
        setBody({ ...plan, rows: preset?.rows ?? (plan.rows.length === 0 ? [FIRST_ROW] : plan.rows) });
      }}
      run={async (reason) => {
        const { data } = await changeRentPlan({
          path: { id },
          body: { ...body, basedOn, reason },
          throwOnError: true,
        });
        const saved = { rows: data.rows, billFromMonth: data.billFromMonth };
        setBody(saved);
        setBasedOn(saved);
      }}
    />
  );
}

function RowFields({
  row,
  onChange,
}: {
  row: RentPlanRow;
  onChange: (fields: Partial<RentPlanRow>) => void;
}) {
  const { stationPlan: words } = useTexts();
  const input = (name: Exclude<keyof RentPlanRow, 'unit'>, type: string, width: number) => (
    <TextField
      label={words.fields[name]}
      type={type}
      {...(type === 'date' && { max: '9999-12-31' })}
      {...(name === 'price' && {
        inputMode: 'decimal',
        isWrong: row.price !== '' && !PRICE_PATTERN.test(row.price),
      })}
      value={String(row[name] ?? '')}
      onChange={(value) => onChange({ [name]: name === 'panels' ? Number(value) || null : value })}
      style={{ display: 'block', width }}
    />
  );
  return (
    <>
      {input('firstDay', 'date', 145)}
      {input('lastDay', 'date', 145)}
      {input('price', 'text', 90)}
      <Select
        aria-label={words.fields.unit}
        value={row.unit}
        options={Object.entries(words.units).map(([value, label]) => ({ value, label }))}
        onChange={(unit) => onChange({ unit, panels: null })}
        style={{ width: 170 }}
      />
      {row.unit === 'PANEL_YEAR' ? input('panels', 'number', 80) : null}
    </>
  );
}

function EffectsOnOrders({ orders }: Pick<RentPlanChange, 'orders'>) {
  const { stationPlan: words } = useTexts();
  const formats = useFormats();
  const keyOf = (one: (typeof orders)[number]) => `${one.orderNo} ${one.effect}`;
  return [...new Set(orders.map(keyOf))].map((key) => {
    const bills = orders.filter((one) => keyOf(one) === key);
    const { orderNo, effect } = bills[0]!;
    const amount = formats.money(moneyText(sumOf(bills.map((one) => one.amount))));
    return (
      <Alert
        key={key}
        type={effect === 'UNCHANGED' ? 'info' : 'warning'}
        showIcon
        title={words.inOrder(amount, formats.months(bills.map((one) => one.billYearMonth)), orderNo)}
        description={words.effects[effect]}
      />
    );
  });
}

function PlanPreview({ query }: { query: UseQueryResult<RentPlanChange> }) {
  const { stationPlan: words } = useTexts();
  const formats = useFormats();
  if (query.isError) return <Refusal error={query.error} />;
  if (query.data === undefined) return <Skeleton active title={false} />;
  const { months, addedRent, paidBeyondEnd } = query.data;
  const money = (value: string | null) => (value === null ? '–' : formats.money(value));
  const paid = months.filter(({ state }) => state === 'PAID');
  return (
    <>
      <Alert
        type={paid.length === 0 ? 'info' : 'warning'}
        showIcon
        title={months.length === 0 ? words.noMonths : words.added(formats.money(addedRent))}
        description={paid.length === 0 ? null : words.paid(paid.length)}
      />
      <EffectsOnOrders orders={query.data.orders} />
      {paidBeyondEnd.months.length === 0 ? null : (
        <Alert
          type="warning"
          showIcon
          title={words.beyondEnd.paid(
            formats.money(paidBeyondEnd.amount),
            formats.months(paidBeyondEnd.months),
          )}
          description={words.beyondEnd.afterSaving}
        />
      )}
      {months.length === 0 ? null : (
        <Table<(typeof months)[number]>
          size="small"
          rowKey={(one) => `${one.partnerOrgId} ${one.billYearMonth}`}
          pagination={{ pageSize: 6, hideOnSinglePage: true, showSizeChanger: false }}
          dataSource={[...paid, ...months.filter((one) => !paid.includes(one))]}
          columns={[
            { title: words.month, render: (_, one) => formats.month(one.billYearMonth) },
            { title: words.before, align: 'right', render: (_, one) => money(one.before) },
            { title: words.after, align: 'right', render: (_, one) => money(one.after) },
            { title: words.state, render: (_, one) => words.states[one.state] },
          ]}
        />
      )}
    </>
  );
}
