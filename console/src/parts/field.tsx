/** The fields of a dialog, with the label above and a hint or an error below. */

import { Input, type InputProps, type SelectProps } from 'antd';
import type { DefaultOptionType } from 'antd/es/select';
import type { Dayjs } from 'dayjs';
import { type ReactNode, useId } from 'react';
import { nowInShanghai } from '../shanghai-time.ts';
import { plainAmount } from '../typed-values.ts';
import { DateInput } from './date-input.tsx';
import { Picker } from './picker.tsx';

interface FieldProps {
  readonly label: string;
  readonly hint?: ReactNode;
  /** Renders the input. Give it these attributes, which connect it with its label and hint. */
  readonly children: (field: { readonly id: string; readonly 'aria-describedby'?: string }) => ReactNode;
}

export function Field({ label, hint, children }: FieldProps) {
  const id = useId();
  const isHinted = hint !== undefined && hint !== null;
  return (
    <div>
      <label htmlFor={id}>{label}</label>
      {children({ id, ...(isHinted ? { 'aria-describedby': `${id}-hint` } : {}) })}
      {isHinted ? (
        <div id={`${id}-hint`} className="soft">
          {hint}
        </div>
      ) : null}
    </div>
  );
}

interface ValueProps<Value> extends Omit<FieldProps, 'children'> {
  readonly value: Value;
  readonly onChange: (value: Value) => void;
}
type TextProps = ValueProps<string> & Omit<InputProps, 'value' | 'onChange'> & { readonly isWrong?: boolean };

export function TextField({ label, hint, isWrong = false, onChange, ...input }: TextProps) {
  const take = (text: string) => onChange(input.inputMode === 'decimal' ? plainAmount(text) : text);
  const mark = isWrong && ({ 'aria-invalid': true, status: 'error' } as const);
  return (
    <Field label={label} hint={hint}>
      {(field) => <Input {...field} {...mark} {...input} onChange={({ target }) => take(target.value)} />}
    </Field>
  );
}

export function SelectField<Value, Option extends DefaultOptionType = DefaultOptionType>({
  label,
  hint,
  ...select
}: Omit<FieldProps, 'children'> & SelectProps<Value, Option>) {
  return (
    <Field label={label} hint={hint}>
      {(field) => <Picker {...field} style={{ width: '100%' }} {...select} />}
    </Field>
  );
}

/** Today or an earlier day, in Shanghai. */
export function PastDayField({ label, value, onChange }: ValueProps<Dayjs>) {
  return (
    <Field label={label}>
      {(field) => (
        <DateInput
          {...field}
          allowClear={false}
          maxDate={nowInShanghai()}
          value={value}
          onChange={(chosen) => onChange(chosen ?? nowInShanghai())}
          style={{ width: 180, display: 'flex' }}
        />
      )}
    </Field>
  );
}
