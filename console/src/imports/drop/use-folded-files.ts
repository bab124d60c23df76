/** Of many files from a bank, only those with a question, a failure or a warning are shown one by one (IMP-53). */
import { useState } from 'react';
import { isAboutWord } from '../../../../src/domain/imports/question.ts';
import type { Import } from '../../api/client.ts';
import { hasWarning, isReady, lacksColumn } from '../preview.ts';
import type { DroppedFile } from './dropped-files.ts';
import { withoutSharedQuestions } from './result-questions.tsx';

interface Preview {
  readonly file: DroppedFile;
  readonly one: Import;
  /** Why the file is not the whole and only answer of its batch. */
  readonly batchDoubt: string | null;
}

const KINDS_FROM_BANKS: readonly Import['kind'][] = ['results', 'bank-lines'];
const UNFOLDED_FILES_MAX = 3;

function needsLook({ file, one, batchDoubt }: Preview): boolean {
  if (!KINDS_FROM_BANKS.includes(one.kind) || file.isAsked || file.note || file.error != null) return true;
  if (one.state === 'CHECKING' || one.state === 'RUNNING') return false;
  if (one.declinedBy !== null || one.failures !== null) return true;
  // These are asked once for all files, and the file cannot be confirmed before.
  if (lacksColumn(one) || one.questions.some(({ code, answer }) => isAboutWord(code) && answer === null))
    return false;
  const own = withoutSharedQuestions(one);
  return (
    !(isReady(own) || one.state === 'DONE') ||
    batchDoubt !== null ||
    hasWarning(one) ||
    own.questions.length + one.rows.REFUSED > 0 ||
    one.notes.length > one.agreeingTotals ||
    (one.sameFileAs ?? one.resultsConfirmedBecause) !== null ||
    one.allPaid
  );
}

/** @param fileCount also the files that have no preview yet, so that the first previews are not shown and then folded */
export function useFoldedFiles<One extends Preview>(previews: readonly One[], fileCount: number) {
  const [showsAll, setShowsAll] = useState(false);
  // A file stays in its place after its question is answered.
  const [neededLook, setNeededLook] = useState<readonly string[]>([]);
  const added = previews.filter((preview) => needsLook(preview) && !neededLook.includes(preview.one.id));
  if (added.length > 0) setNeededLook([...neededLook, ...added.map(({ one }) => one.id)]);
  const quiet =
    fileCount > UNFOLDED_FILES_MAX ? previews.filter(({ one }) => !neededLook.includes(one.id)) : [];
  return {
    shown: showsAll ? previews : previews.filter((preview) => !quiet.includes(preview)),
    folded: showsAll ? [] : quiet.map(({ file }) => file),
    unfold: () => setShowsAll(true),
  };
}
