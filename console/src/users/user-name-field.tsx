/** The name of a new user. */
import { USER_NAME_LENGTH_MAX } from '../../../src/domain/users/user-name.ts';
import { TextField } from '../parts/field.tsx';
import { useTexts } from '../texts/language.ts';

export function UserNameField({ value, onChange }: { value: string; onChange: (name: string) => void }) {
  const { people: words } = useTexts();
  return (
    <TextField
      label={words.name}
      autoFocus
      autoComplete="off"
      maxLength={USER_NAME_LENGTH_MAX}
      value={value}
      onChange={onChange}
    />
  );
}
