/** The fields for a partner's basis and cycle of payment, with an example of each choice (AMT-1, AMT-3). */
import { Radio } from 'antd';
import {
  CYCLE_KINDS,
  type CycleKind,
  isYearly,
  PAYMENT_BASES,
  type PaymentBasis,
  type PaymentCycle,
  partsOfCycle,
  withFirstMonth,
} from '../../../src/domain/ledger/payment-terms.ts';
import { SelectField } from '../parts/field.tsx';
import { useTexts } from '../texts/language.ts';

interface FieldProps<Value> {
  readonly value: Value;
  readonly onChange: (value: Value) => void;
}

export function BasisField({ value, onChange }: FieldProps<PaymentBasis>) {
  const { paymentTerms: words, paymentBases } = useTexts();
  return (
    <fieldset className="choices">
      <legend>{words.basis}</legend>
      <Radio.Group
        vertical
        value={value}
        onChange={({ target }) => onChange(target.value)}
        options={PAYMENT_BASES.map((basis) => ({
          value: basis,
          label: (
            <>
              {paymentBases[basis]}
              <div className="soft">{words.basisExamples[basis]}</div>
            </>
          ),
        }))}
      />
    </fieldset>
  );
}

interface CycleProps extends FieldProps<PaymentCycle | null> {
  /** The label for null, instead of "no cycle". */
  readonly nullLabel?: string;
}

export function CycleField({ value, onChange, nullLabel }: CycleProps) {
  const { paymentTerms: words, paymentCycles } = useTexts();
  const { kind, firstMonthNo } =
    value === null ? { kind: 'NONE' as const, firstMonthNo: 1 } : partsOfCycle(value);
  return (
    <div className="cycle-field">
      <SelectField<CycleKind | 'NONE'>
        label={words.cycle}
        hint={value === null && nullLabel !== undefined ? null : words.exampleOf(value)}
        virtual={false}
        popupMatchSelectWidth={false}
        listHeight={340}
        value={kind}
        onChange={(chosen) => onChange(chosen === 'NONE' ? null : withFirstMonth(chosen, firstMonthNo))}
        options={[
          { value: 'NONE', label: nullLabel ?? words.noCycle },
          ...CYCLE_KINDS.map((cycle) => ({ value: cycle, label: paymentCycles[cycle] })),
        ]}
      />
      {value !== null && isYearly(value) ? (
        <SelectField<number>
          label={words.firstMonth}
          virtual={false}
          value={firstMonthNo}
          onChange={(chosen) => onChange(withFirstMonth(value, chosen))}
          options={words.monthNames.map((label, at) => ({ value: at + 1, label }))}
        />
      ) : null}
    </div>
  );
}
