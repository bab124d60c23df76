/** Has the file of an import checked again, with assigned headings or a statement. */
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type CheckImportData, checkImport } from '../api/client.ts';

export function useCheckAgain(importId: string) {
  const queries = useQueryClient();
  return useMutation({
    mutationFn: (body: CheckImportData['body']) =>
      checkImport({ path: { id: importId }, body, throwOnError: true }),
    // The change is pending until the page shows the new check, so the former one cannot be confirmed meanwhile.
    onSettled: () => queries.invalidateQueries(),
  });
}

export type CheckAgain = ReturnType<typeof useCheckAgain>;
