/** The fields for a partner's basis and cycle of payment, with an example of each choice (AMT-1, AMT-3). */
import { Radio } from 'antd';
import {
  PAYMENT_BASES,
  PAYMENT_CYCLES,
  type PaymentBasis,
  type PaymentCycle,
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

export function CycleField({ value, onChange }: FieldProps<PaymentCycle | null>) {
  const { paymentTerms: words, paymentCycles } = useTexts();
  return (
    <SelectField<PaymentCycle | 'NONE'>
      label={words.cycle}
      hint={words.cycleExamples[value ?? 'NONE']}
      virtual={false}
      value={value ?? 'NONE'}
      onChange={(chosen) => onChange(chosen === 'NONE' ? null : chosen)}
      options={[
        { value: 'NONE', label: words.noCycle },
        ...PAYMENT_CYCLES.map((cycle) => ({ value: cycle, label: paymentCycles[cycle] })),
      ]}
    />
  );
}
