/** The only field whose text a partner can read: why its bill was rejected, or its payment returned (EVT-9). */
import { Input } from 'antd';
import { isBlank } from '../../../src/domain/blank-text.ts';
import { PARTNER_REASON_LENGTH_MAX } from '../../../src/domain/text-lengths.ts';
import { Field } from '../parts/field.tsx';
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
    <Field label={words.label} hint={words.hint}>
      {(attributes) => (
        <Input
          {...attributes}
          maxLength={PARTNER_REASON_LENGTH_MAX}
          value={value}
          onChange={(event) => onChange(event.target.value)}
        />
      )}
    </Field>
  );
}

/** The API refuses an empty reason, so it is left out. */
export function optionalPartnerReason(typed: string): { partnerReason?: string } {
  return isBlank(typed) ? {} : { partnerReason: typed };
}
