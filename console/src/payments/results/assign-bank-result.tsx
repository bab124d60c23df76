/** The dialog that books an open bank result to months of a station (RES-12). */
import { useQuery } from '@tanstack/react-query';
import { Checkbox, Flex, Input } from 'antd';
import { useState } from 'react';
import { centsOf, centsText, findCents } from '../../../../src/domain/decimal-text.ts';
import {
  assignReport,
  type FoundStation,
  listPartnerBillsOptions,
  type PaymentReport,
} from '../../api/client.ts';
import { useFormats } from '../../formats.ts';
import { ActionButton } from '../../parts/action-button.tsx';
import { SelectField } from '../../parts/field.tsx';
import { Loaded } from '../../parts/loaded.tsx';
import { useFound } from '../../shell/use-found.ts';
import { useTexts } from '../../texts/language.ts';
import { plainAmount } from '../../typed-values.ts';

const MONTHS_SHOWN = 60;

type Station = Record<'partnerOrgId' | 'platformStationId', string>;
/** The amounts of the ticked months, as they were typed. */
type Shares = Readonly<Record<string, string>>;

export function AssignBankResult({ bankResult }: { bankResult: PaymentReport }) {
  const { unknownPayment: words, resultOutcomes } = useTexts();
  const formats = useFormats();
  const [station, setStation] = useState<Station | null>(null);
  const [shares, setShares] = useState<Shares>({});
  const choose = (chosen: Station | null) => {
    setStation(chosen);
    setShares({});
  };
  const whole = bankResult.wholeAmount ?? bankResult.amount;
  const typed = Object.values(shares).map(findCents);
  const sum = centsText(typed.reduce<bigint>((all, cents) => all + (cents ?? 0n), 0n));
  const months = Object.entries(shares).map(([billYearMonth, amount]) => ({
    billYearMonth,
    ...(whole && { amount }),
  }));
  return (
    <ActionButton
      role="clerk"
      label={words.assign}
      title={`${bankResult.namedAs ?? bankResult.householdName} · ${resultOutcomes[bankResult.outcome]} ${whole === null ? '' : formats.money(whole)}`}
      width={620}
      reason="required"
      ready={months.length > 0 && !typed.includes(null) && (whole ?? sum) === sum}
      button={{ size: 'small' }}
      onOpen={() => choose(null)}
      run={(reason) => assignReport({ path: { id: bankResult.id }, body: { ...station!, months, reason } })}
      about={
        <Flex vertical gap={12}>
          {words.about}
          <StationField bankResult={bankResult} onChange={choose} />
          {station === null ? null : (
            <Months station={station} hasAmounts={whole !== null} shares={shares} onChange={setShares} />
          )}
          {whole === null ? null : <strong>{words.sum(formats.money(sum), formats.money(whole))}</strong>}
        </Flex>
      }
    />
  );
}

function StationField({
  bankResult,
  onChange,
}: {
  bankResult: PaymentReport;
  onChange: (station: Station) => void;
}) {
  const { unknownPayment: words } = useTexts();
  const [typed, setTyped] = useState('');
  const [chosenId, setChosenId] = useState<string | null>(null);
  const [fitting, second] = bankResult.fittingStations;
  const text =
    typed.trim() ||
    (second === undefined && fitting?.platformStationNo) ||
    bankResult.platformStationNo ||
    bankResult.holder ||
    '';
  const { found, isFetching } = useFound(text);
  const options = (found?.stations ?? []).flatMap(
    ({ partnerOrgId, platformStationId, ...one }: FoundStation) =>
      platformStationId === null
        ? []
        : {
            value: one.stationId,
            typedAs: [one.platformStationNo],
            label: [one.householdName, one.platformStationNo, one.partnerName].filter(Boolean).join(' · '),
            station: { partnerOrgId, platformStationId },
          },
  );
  return (
    <SelectField
      label={words.station}
      placeholder={words.search}
      showSearch={{ filterOption: false, onSearch: setTyped }}
      loading={isFetching}
      options={options}
      value={chosenId}
      onChange={(id) => {
        setChosenId(id);
        onChange(options.find(({ value }) => value === id)!.station);
      }}
    />
  );
}

interface MonthsProps {
  readonly station: Station;
  readonly hasAmounts: boolean;
  readonly shares: Shares;
  readonly onChange: (shares: Shares) => void;
}

function Months({ station, hasAmounts, shares, onChange }: MonthsProps) {
  const { unknownPayment: words, unmatched } = useTexts();
  const formats = useFormats();
  return (
    <Loaded query={useQuery(listPartnerBillsOptions({ query: { ...station, limit: MONTHS_SHOWN } }))}>
      {({ items }) => (
        <Flex vertical gap={8} style={{ maxHeight: 280, overflowY: 'auto' }}>
          {items.length === 0 ? words.noBills : null}
          {items.map(({ billYearMonth: month, currentPayable, paidAmount }) => {
            const { [month]: share, ...others } = shares;
            const likely = centsOf(currentPayable) > 0n ? currentPayable : paidAmount;
            return (
              <Flex key={month} gap={8} justify="space-between" align="center">
                <Checkbox
                  checked={share !== undefined}
                  onChange={({ target }) =>
                    onChange(target.checked ? { ...others, [month]: likely } : others)
                  }
                >
                  {month}{' '}
                  <span className="soft">
                    {words.books(formats.money(currentPayable), formats.money(paidAmount))}
                  </span>
                </Checkbox>
                {hasAmounts && share !== undefined ? (
                  <Input
                    size="small"
                    aria-label={`${month} ${unmatched.amount}`}
                    style={{ width: 120 }}
                    value={share}
                    onChange={({ target }) => onChange({ ...others, [month]: plainAmount(target.value) })}
                  />
                ) : null}
              </Flex>
            );
          })}
        </Flex>
      )}
    </Loaded>
  );
}
