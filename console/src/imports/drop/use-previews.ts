/** Follows the imports of dropped files, and notes which of them need nothing more from this user (IMP-22). */

import { useQueries } from '@tanstack/react-query';
import { useEffect } from 'react';
import { turnOf } from '../../../../src/domain/imports/recognition.ts';
import { type Import, type ImportKind, showImportOptions } from '../../api/client.ts';
import type { Polled } from '../../api/poll.ts';
import { useMe } from '../../use-has-role.ts';
import { waitsForClerk } from '../handed-over.tsx';
import { hasOpenDifferences, hasWork, isWhollyRefused, refreshOf } from '../preview.ts';
import { changeFile, type DroppedFile, readDrop, removeFiles } from './dropped-files.ts';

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
      // While the files are applied, that loop reads each import itself.
      refetchInterval: (polled: Polled<Import>) => readDrop().run === null && refreshOf(polled),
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
  // A refused file leaves at the next upload, unless that has a kind that it may need, such as its stations.
  const isLeftOver = ({ file, one }: (typeof previews)[number]) => {
    const later = files.filter(({ dropNo = -1 }) => dropNo > (file.dropNo ?? -1));
    const mayHelp = (other: DroppedFile) => {
      const kind = previews.find((preview) => preview.file === other)?.one.kind;
      return kind === undefined ? !other.isSettled : turnOf(kind) < turnOf(one.kind);
    };
    return isWhollyRefused(one) && later.length > 0 && !later.some(mayHelp);
  };
  useEffect(() => {
    const leftOver = previews.filter(isLeftOver).map(({ file }) => file.key);
    if (leftOver.length > 0 && readDrop().run === null) removeFiles(({ key }) => leftOver.includes(key));
  });
  return { uploaded, queries, previews, handedOver };
}
