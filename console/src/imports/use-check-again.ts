/** Has the file of an import checked again, with assigned headings or a statement, and with all unsent answers. */

import { useMutation, useQueryClient } from '@tanstack/react-query';
import {
  type CheckImportData,
  checkImport,
  type Import,
  showImport,
  showImportOptions,
} from '../api/client.ts';
import { queryClient } from '../api/query-client.ts';
import { forgetSentAnswers, readDrafts } from './drafts.ts';

type Choices = CheckImportData['body'];

export function useCheckAgain(importId: string) {
  const queries = useQueryClient();
  return useMutation({
    mutationFn: (given: Choices) => checkWithAnswers(importId, given),
    // The change is pending until the page shows the new check, so the former one cannot be confirmed meanwhile.
    onSettled: () => queries.invalidateQueries(),
  });
}

export type CheckAgain = ReturnType<typeof useCheckAgain>;

/** For files of a list, which others may have withdrawn or started since. A new check would bring such a file back. */
export async function checkOpenFiles(files: readonly Import[], given: Choices): Promise<void> {
  for (const { id } of files) {
    const { data: now } = await showImport({ path: { id }, throwOnError: true });
    if (now.declinedBy === null && now.startedBy === null) await checkWithAnswers(id, given);
    else forgetSentAnswers(id, readDrafts('answers', id));
  }
}

async function checkWithAnswers(id: string, given: Choices): Promise<void> {
  const sent = readDrafts('answers', id);
  await checkImport({ path: { id }, body: { ...given, answers: sent }, throwOnError: true });
  // The drafts stay until the page has the new check. Otherwise it would show the former answers for a moment.
  await queryClient.invalidateQueries({ queryKey: showImportOptions({ path: { id } }).queryKey });
  forgetSentAnswers(id, sent);
}
