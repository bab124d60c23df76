/** A labelled input for one line of text. */
import { Input } from 'antd';
import { Field } from '../parts/field.tsx';

interface TextFieldProps {
  readonly label: string;
  readonly hint?: string | undefined;
  readonly lengthMax: number;
  readonly autoFocus?: boolean;
  readonly value: string;
  readonly onChange: (value: string) => void;
}

export function TextField({ label, hint, lengthMax, autoFocus = false, value, onChange }: TextFieldProps) {
  return (
    <Field label={label} hint={hint}>
      {(field) => (
        <Input
          {...field}
          autoFocus={autoFocus}
          maxLength={lengthMax}
          value={value}
          onChange={({ target }) => onChange(target.value)}
        />
      )}
    </Field>
  );
}
