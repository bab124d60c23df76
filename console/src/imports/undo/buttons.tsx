/** Stops an import, lets it go on, and opens the preview of its undo. None of them changes data, so none asks again. */

import { Button } from 'antd';
import { useNavigate } from 'react-router';
import { NO_UNDO_TEXTS } from '../../../../src/domain/imports/undo.ts';
import { type Import, resumeImport, stopImport, undoImport } from '../../api/client.ts';
import { importPath } from '../../links.ts';
import { Refusal } from '../../parts/refusal.tsx';
import { useAction, useFocusAfterRemoval } from '../../parts/use-action.tsx';
import { useLanguage, useTexts } from '../../texts/language.ts';

function AtOnce({
  label,
  busyLabel = label,
  run,
}: {
  label: string;
  busyLabel?: string;
  run: () => Promise<unknown>;
}) {
  const { change, confirm } = useAction({ reason: 'none', run }, useFocusAfterRemoval());
  return (
    <>
      <Button loading={change.isPending} disabled={change.isSuccess} onClick={confirm}>
        {change.isSuccess ? busyLabel : label}
      </Button>
      <Refusal error={change.error} />
    </>
  );
}

export function StopButton({ one: { id } }: { one: Import }) {
  const { undo: words } = useTexts();
  return (
    <AtOnce
      label={words.stop}
      busyLabel={words.stopping}
      run={() => stopImport({ path: { id }, throwOnError: true })}
    />
  );
}

export function ResumeButton({ one: { id, state, startedBy } }: { one: Import }) {
  const { undo: words } = useTexts();
  if (state !== 'STOPPED' || startedBy === null) return null;
  return <AtOnce label={words.resume} run={() => resumeImport({ path: { id }, throwOnError: true })} />;
}

export function UndoButton({ one: { id, undo, state, undoId } }: { one: Import }) {
  const { language, texts } = useLanguage();
  const navigate = useNavigate();
  const run = async () =>
    navigate(importPath((await undoImport({ path: { id }, throwOnError: true })).data.id));
  if (undo === 'POSSIBLE') return <AtOnce label={texts.undo.action} run={run} />;
  const isExplained = state === 'DONE' && undoId === null && undo !== 'NOT_OF_THIS_KIND';
  return isExplained ? <span className="soft">{NO_UNDO_TEXTS[undo][language]}</span> : null;
}
