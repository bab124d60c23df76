/** Fields for a mapping's own payment cycle and its opening balance (AMT-8). */

import { AMOUNT_PATTERN } from '../../../src/domain/decimal-text.ts';
import { PAYMENT_CYCLES } from '../../../src/domain/ledger/payment-terms.ts';
import type { StationMapping } from '../api/client.ts';
import { SelectField, TextField } from '../parts/field.tsx';
import { useTexts } from '../texts/language.ts';
import { plainAmount } from '../typed-values.ts';

export type MappingTerms = Pick<StationMapping, 'paymentCycle' | 'openingBalance'>;

/** The value of the choice "as the partner". */
const PARTNERS_CYCLE = '';

export const isBalance = (text: string) => AMOUNT_PATTERN.test(text.replace(/^-/, ''));

interface TermsProps {
  readonly terms: MappingTerms;
  readonly onChange: (changed: Partial<MappingTerms>) => void;
}

export function TermsFields({ terms, onChange }: TermsProps) {
  const { mappingForms: words } = useTexts();
  const isValid = isBalance(terms.openingBalance);
  return (
    <div className="columns">
      <SelectField<NonNullable<MappingTerms['paymentCycle']> | typeof PARTNERS_CYCLE>
        label={words.cycle}
        value={terms.paymentCycle ?? PARTNERS_CYCLE}
        options={[
          { value: PARTNERS_CYCLE, label: words.partnersCycle },
          ...PAYMENT_CYCLES.map((value) => ({ value, label: words.cycles[value] })),
        ]}
        popupMatchSelectWidth={false}
        onChange={(chosen) => onChange({ paymentCycle: chosen === PARTNERS_CYCLE ? null : chosen })}
      />
      <TextField
        label={words.openingBalance}
        hint={isValid ? words.openingBalanceHint : words.noBalance}
        isWrong={!isValid}
        value={terms.openingBalance}
        onChange={(text) => onChange({ openingBalance: plainAmount(text) })}
      />
    </div>
  );
}
