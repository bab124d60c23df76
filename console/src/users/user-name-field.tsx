/** The name of a new user. */
import { Input } from 'antd';
import { USER_NAME_LENGTH_MAX } from '../../../src/domain/users/user-name.ts';
import { Field } from '../parts/field.tsx';
import { useTexts } from '../texts/language.ts';

export function UserNameField({ value, onChange }: { value: string; onChange: (name: string) => void }) {
  const { people: words } = useTexts();
  return (
    <Field label={words.name}>
      {(attributes) => (
        <Input
          {...attributes}
          autoFocus
          autoComplete="off"
          maxLength={USER_NAME_LENGTH_MAX}
          value={value}
          onChange={(event) => onChange(event.target.value)}
        />
      )}
    </Field>
  );
}
