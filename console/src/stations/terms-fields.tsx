/** Fields for a mapping's own payment cycle and its opening balance (AMT-8). */

import { AMOUNT_PATTERN } from '../../../src/domain/decimal-text.ts';
import type { StationMapping } from '../api/client.ts';
import { CycleField } from '../partners/payment-term-fields.tsx';
import { TextField } from '../parts/field.tsx';
import { useTexts } from '../texts/language.ts';
import { plainAmount } from '../typed-values.ts';

export type MappingTerms = Pick<StationMapping, 'paymentCycle' | 'openingBalance'>;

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
      <CycleField
        value={terms.paymentCycle}
        nullLabel={words.partnersCycle}
        onChange={(paymentCycle) => onChange({ paymentCycle })}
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
