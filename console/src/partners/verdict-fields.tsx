/** The fields for a partner's two terms about verdicts. */
import { Checkbox, Flex } from 'antd';
import { AMOUNT_PATTERN } from '../../../src/domain/decimal-text.ts';
import type { PaymentBasis } from '../../../src/domain/ledger/payment-terms.ts';
import { TextField } from '../parts/field.tsx';
import { useTexts } from '../texts/language.ts';

export interface VerdictTerms {
  readonly keepsVerdicts: boolean;
  /** The amount as it is typed. Null: bills are not verified automatically. */
  readonly autoVerifyUpTo: string | null;
}

export function areValid({ autoVerifyUpTo }: VerdictTerms): boolean {
  return autoVerifyUpTo === null || AMOUNT_PATTERN.test(autoVerifyUpTo);
}

interface VerdictFieldsProps {
  /** Says whether the limit is that of the rent or of the proposal. */
  readonly basis: PaymentBasis;
  readonly value: VerdictTerms;
  readonly onChange: (terms: VerdictTerms) => void;
}

export function VerdictFields({ basis, value, onChange }: VerdictFieldsProps) {
  const { partners: words } = useTexts();
  const { keepsVerdicts, autoVerifyUpTo } = value;
  const setLimit = (limit: string | null) => onChange({ keepsVerdicts, autoVerifyUpTo: limit });
  return (
    <Flex vertical gap={12}>
      <Checkbox
        checked={keepsVerdicts}
        onChange={({ target }) => onChange({ autoVerifyUpTo, keepsVerdicts: target.checked })}
      >
        {words.keepsVerdicts}
      </Checkbox>
      <Checkbox
        checked={autoVerifyUpTo !== null}
        onChange={({ target }) => setLimit(target.checked ? '' : null)}
      >
        {words.autoVerify}
      </Checkbox>
      {autoVerifyUpTo === null ? null : (
        <TextField
          label={words.autoVerifyLimit[basis]}
          hint={areValid(value) ? words.autoVerifyAbout : words.autoVerifyWrong}
          inputMode="decimal"
          isWrong={!areValid(value)}
          value={autoVerifyUpTo}
          onChange={setLimit}
          style={{ width: 160, display: 'block' }}
        />
      )}
    </Flex>
  );
}
