/** Has the file of an import checked again, with assigned headings or a statement, and with all unsent answers. */

import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type CheckImportData, checkImport } from '../api/client.ts';
import { changeDrafts, readDrafts } from './drafts.ts';

export function useCheckAgain(importId: string) {
  const queries = useQueryClient();
  return useMutation({
    mutationFn: async (given: CheckImportData['body']) => {
      const body = { ...given, answers: { ...readDrafts('answers', importId), ...given?.answers } };
      await checkImport({ path: { id: importId }, body, throwOnError: true });
      changeDrafts('answers', importId, null);
    },
    // The change is pending until the page shows the new check, so the former one cannot be confirmed meanwhile.
    onSettled: () => queries.invalidateQueries(),
  });
}

export type CheckAgain = ReturnType<typeof useCheckAgain>;
