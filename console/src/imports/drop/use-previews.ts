/** Follows the imports of dropped files, and notes which of them need nothing more from this user (IMP-22). */

import { useQueries } from '@tanstack/react-query';
import { useEffect } from 'react';
import { turnOf } from '../../../../src/domain/imports/recognition.ts';
import { type Import, type ImportKind, showImportOptions } from '../../api/client.ts';
import { useMe } from '../../use-has-role.ts';
import { waitsForClerk } from '../handed-over.tsx';
import { hasOpenDifferences, hasWork, refreshOf } from '../preview.ts';
import { changeFile, type DroppedFile } from './dropped-files.ts';

const isOver = (one: Import): boolean =>
  one.state === 'DONE' ||
  one.replacedBy !== null ||
  (one.state === 'CHECKED' && !hasWork(one) && one.rows.REFUSED === 0 && !hasOpenDifferences(one));

export function usePreviews(files: readonly DroppedFile[], kinds: readonly ImportKind[]) {
  const roles = useMe()?.roles ?? [];
  const uploaded = files.filter(({ importId }) => importId !== undefined);
  const queries = useQueries({
    queries: uploaded.map(({ importId }) => ({
      ...showImportOptions({ path: { id: importId! } }),
      refetchInterval: refreshOf,
    })),
  });
  const previews = uploaded
    .flatMap((file, at) => {
      const { data } = queries[at]!;
      const one = data && file.failures ? { ...data, failures: file.failures } : data;
      return one === undefined ? [] : { file, one, kind: kinds.find(({ name }) => name === one.kind)! };
    })
    .sort((a, b) => turnOf(a.one.kind) - turnOf(b.one.kind));
  // A cashier's part ends when the file is in the clerks' inbox. A clerk can answer its questions.
  const handedOver = previews.filter(({ one, kind }) => waitsForClerk(one) && !roles.includes(kind.role));
  useEffect(() => {
    for (const { file, one } of previews) {
      const isSettled = isOver(one) || handedOver.some((other) => other.one === one);
      if (one.state !== 'CHECKING' && isSettled !== file.isSettled) changeFile(file.key, { isSettled });
    }
  });
  return { uploaded, queries, previews, handedOver };
}
