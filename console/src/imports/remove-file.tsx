/** Lets an admin remove the uploaded file of an import (SEC-4). Others see nothing. */
import { removeImportFile } from '../api/client.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { useTexts } from '../texts/language.ts';
import { useHasRole } from '../use-has-role.ts';

export function RemoveFile({ id }: { id: string }) {
  const { imports: words } = useTexts();
  if (!useHasRole('admin')) return null;
  return (
    <ActionButton
      role="admin"
      label={words.removeFile}
      title={words.removeFileTitle}
      about={words.removeFileAbout}
      reason="required"
      run={(reason) => removeImportFile({ path: { id }, body: { reason }, throwOnError: true })}
    />
  );
}
