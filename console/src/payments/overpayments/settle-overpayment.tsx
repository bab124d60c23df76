/** The dialog in which a clerk asks to settle an overpayment, and the warnings of an offset. */
import { useQuery } from '@tanstack/react-query';
import { Alert, Flex, Radio } from 'antd';
import { useState } from 'react';
import { type Amount, amount, moneyText } from '../../../../src/domain/money.ts';
import {
  type OffsetMonths,
  type OverpaymentSettlement,
  requestOverpaymentSettlement,
  showOffsetMonthsOptions,
} from '../../api/client.ts';
import { useFormats } from '../../formats.ts';
import { OwnerWarnings } from '../../owed/warnings.tsx';
import { ActionButton } from '../../parts/action-button.tsx';
import { TextField } from '../../parts/field.tsx';
import { Loaded } from '../../parts/loaded.tsx';
import { useTexts } from '../../texts/language.ts';

type Kind = OverpaymentSettlement['kind'];
type OffsetMonth = OffsetMonths['months'][number];

const AMOUNT = /^\d{1,16}(\.\d{1,2})?$/;

interface SettleProps {
  readonly partnerBillId: string;
  readonly billYearMonth: string;
  readonly household: string;
  /** The overpaid amount for which no request waits. */
  readonly open: Amount;
}

export function SettleOverpayment({ partnerBillId, billYearMonth, household, open }: SettleProps) {
  const { overpayments: words } = useTexts();
  const formats = useFormats();
  const [kind, setKind] = useState<Kind | null>(null);
  const [month, setMonth] = useState<OffsetMonth | null>(null);
  // Null until the clerk types: the field then shows the highest possible amount.
  const [typed, setTyped] = useState<string | null>(null);
  const present = useQuery({ ...showOffsetMonthsOptions({ path: { partnerBillId } }), enabled: false });
  const target = kind === 'OFFSET' ? month : null;
  const limit = target !== null && open.greaterThan(target.available) ? target.available : moneyText(open);
  const asked = typed ?? limit;
  const isValid = AMOUNT.test(asked) && amount(asked).greaterThan(0) && !amount(asked).greaterThan(limit);
  if (!open.greaterThan(0)) return null;
  const fields = (
    <Flex vertical gap={12}>
      <div>
        <Radio.Group
          aria-label={words.kind}
          value={kind}
          onChange={(event) => setKind(event.target.value)}
          options={Object.entries(words.kinds).map(([value, label]) => ({ value, label }))}
        />
        {kind === null ? null : <div className="soft">{words.kindHints[kind]}</div>}
      </div>
      {kind === 'OFFSET' ? (
        <MonthChoice partnerBillId={partnerBillId} value={month} onChange={setMonth} />
      ) : null}
      {kind === 'WRITTEN_OFF' ? null : <OwnerWarnings warnings={present.data?.warnings ?? []} />}
      <OffsetWarnings warnings={target?.warnings ?? []} />
      <TextField
        label={words.amount}
        hint={words.atMost(formats.money(limit))}
        prefix="¥"
        inputMode="decimal"
        isWrong={!isValid}
        value={typed ?? limit}
        onChange={setTyped}
      />
    </Flex>
  );
  return (
    <ActionButton
      role="clerk"
      label={words.settle}
      confirmLabel={words.request}
      title={words.settleTitle(household, formats.month(billYearMonth))}
      about={fields}
      reason="required"
      ready={kind !== null && isValid && (kind !== 'OFFSET' || month !== null)}
      button={{ size: 'small' }}
      successText={words.requested}
      onOpen={() => {
        void present.refetch();
        setKind(null);
        setMonth(null);
        setTyped(null);
      }}
      run={(reason) => {
        const offset = target === null ? {} : { offsetMonth: target.billYearMonth };
        return requestOverpaymentSettlement({
          body: { partnerBillId, kind: kind!, amount: asked, reason, ...offset },
        });
      }}
    />
  );
}

interface MonthChoiceProps {
  readonly partnerBillId: string;
  readonly value: OffsetMonth | null;
  readonly onChange: (month: OffsetMonth) => void;
}

function MonthChoice({ partnerBillId, value, onChange }: MonthChoiceProps) {
  const { overpayments: words } = useTexts();
  const formats = useFormats();
  const query = useQuery({ ...showOffsetMonthsOptions({ path: { partnerBillId } }), staleTime: 0 });
  return (
    <Loaded query={query}>
      {({ months }) =>
        months.length === 0 ? (
          <Alert type="info" showIcon title={words.noOffsetMonth} />
        ) : (
          <Radio.Group
            vertical
            aria-label={words.offsetMonth}
            name="offsetMonth"
            value={value?.billYearMonth}
            onChange={(event) => onChange(months.find((one) => one.billYearMonth === event.target.value)!)}
            options={months.map(({ billYearMonth, available, obstacle }) => ({
              value: billYearMonth,
              disabled: obstacle !== null || amount(available).isZero(),
              label: obstacle ?? words.offsetChoice(formats.month(billYearMonth), formats.money(available)),
            }))}
          />
        )
      }
    </Loaded>
  );
}

export function OffsetWarnings({ warnings }: Pick<OffsetMonth, 'warnings'>) {
  const { overpayments: words } = useTexts();
  return warnings.map((warning) => (
    <Alert key={warning} type="warning" showIcon title={words.warnings[warning]} />
  ));
}
