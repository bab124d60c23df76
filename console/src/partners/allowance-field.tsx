/** The field for a partner's rounding allowance (AMT-11). */
import { AMOUNT_PATTERN } from '../../../src/domain/decimal-text.ts';
import { ROUNDING_ALLOWANCE_MAX } from '../../../src/domain/ledger/payment-terms.ts';
import { TextField } from '../parts/field.tsx';
import { useTexts } from '../texts/language.ts';

export function isAllowance(text: string): boolean {
  return AMOUNT_PATTERN.test(text) && Number(text) <= ROUNDING_ALLOWANCE_MAX;
}

export function AllowanceField({ value, onChange }: { value: string; onChange: (value: string) => void }) {
  const { paymentTerms: words } = useTexts();
  const isValid = isAllowance(value);
  return (
    <TextField
      label={`${words.allowance} (¥)`}
      hint={isValid ? words.allowanceAbout : words.allowanceWrong(ROUNDING_ALLOWANCE_MAX)}
      inputMode="decimal"
      isWrong={!isValid}
      value={value}
      onChange={onChange}
      style={{ width: 160, display: 'block' }}
    />
  );
}
