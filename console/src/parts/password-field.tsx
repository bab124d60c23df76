/** A password field of a dialog. For a new password, it shows the requirements. */
import { Input } from 'antd';
import { PASSWORD_LENGTH_MAX } from '../../../src/domain/text-lengths.ts';
import { useTexts } from '../texts/language.ts';
import { Field } from './field.tsx';

interface PasswordProps {
  readonly label: string;
  readonly value: string;
  readonly onChange: (password: string) => void;
  /** True for the user's current password, false for a new one. */
  readonly current?: boolean;
}

export function PasswordField({ label, value, onChange, current = false }: PasswordProps) {
  const { people: words } = useTexts();
  return (
    <Field label={label} {...(current ? {} : { hint: words.passwordHint })}>
      {(attributes) => (
        <Input.Password
          {...attributes}
          autoComplete={current ? 'current-password' : 'new-password'}
          maxLength={PASSWORD_LENGTH_MAX}
          value={value}
          onChange={(event) => onChange(event.target.value)}
        />
      )}
    </Field>
  );
}
