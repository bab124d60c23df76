/** The only field whose text a partner can read: why its bill was rejected, or its payment returned (EVT-9). */
import { isBlank } from '../../../src/domain/blank-text.ts';
import { PARTNER_REASON_LENGTH_MAX } from '../../../src/domain/text-lengths.ts';
import { TextField } from '../parts/field.tsx';
import { useTexts } from '../texts/language.ts';

export function PartnerReasonField({
  value,
  onChange,
}: {
  value: string;
  onChange: (value: string) => void;
}) {
  const { partnerReason: words } = useTexts();
  return (
    <TextField
      label={words.label}
      hint={words.hint}
      maxLength={PARTNER_REASON_LENGTH_MAX}
      value={value}
      onChange={onChange}
    />
  );
}

/** The API refuses an empty reason, so it is left out. */
export function optionalPartnerReason(typed: string): { partnerReason?: string } {
  return isBlank(typed) ? {} : { partnerReason: typed };
}
