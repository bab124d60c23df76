/** Notices about an outdated preview, answers that are not sent yet, and rows that wait for one (IMP-33, IMP-35, IMP-36). */

import { Alert, Button, Flex } from 'antd';
import { Link, useNavigate } from 'react-router';
import { LEDGER_KINDS } from '../../../../src/domain/imports/open-questions.ts';
import { continueImport, declineImport, type Import, type ImportKind } from '../../api/client.ts';
import { useFormats } from '../../formats.ts';
import { importPath } from '../../links.ts';
import { ActionButton } from '../../parts/action-button.tsx';
import { ConfirmButton } from '../../parts/confirm-button.tsx';
import { Refusal } from '../../parts/refusal.tsx';
import { useTexts } from '../../texts/language.ts';
import { changeDrafts, useUnsentAnswers } from '../drafts.ts';
import { removeFiles } from '../drop/dropped-files.ts';
import type { QuestionsProps } from '../questions.tsx';

export function OutdatedCheck({ one, mayCheck, check }: QuestionsProps) {
  const { review: words, drop } = useTexts();
  if (!one.isCheckOutdated || one.fileBytes === null) return null;
  const button = (
    <Button type="primary" disabled={!mayCheck} onClick={() => check.mutate({})}>
      {drop.checkAgain}
    </Button>
  );
  return <Alert type="warning" showIcon title={words.outdated} action={button} />;
}

interface UnsentProps {
  readonly files: readonly Import[];
  readonly mayCheck: boolean;
  readonly check: { readonly isPending: boolean; readonly error: unknown };
  /** Has these files checked with their answers. */
  readonly apply: (answered: readonly Import[]) => void;
}

export function UnsentAnswers({ files, mayCheck, check, apply }: UnsentProps) {
  const { review: words } = useTexts();
  const formats = useFormats();
  const codes = useUnsentAnswers(files).map(Object.keys);
  const answered = files.filter((_, at) => codes[at]!.length > 0);
  if (answered.length === 0) return null;
  const discard = () => {
    for (const { id } of answered) changeDrafts('answers', id, null);
  };
  return (
    <Flex className="unsent-answers" gap={8} align="center" wrap>
      <span role="status">{words.unsent(formats.count(new Set(codes.flat()).size))}</span>
      <Button type="primary" disabled={!mayCheck} loading={check.isPending} onClick={() => apply(answered)}>
        {words.apply}
      </Button>
      <Button disabled={check.isPending} onClick={discard}>
        {words.discard}
      </Button>
      <Refusal error={check.error} />
    </Flex>
  );
}

export function WaitingRows({ one, kind }: { one: Import; kind: ImportKind }) {
  const { review: words } = useTexts();
  const formats = useFormats();
  const navigate = useNavigate();
  const { openQuestions } = useTexts();
  const { waiting, stoppedStations, continuesImportId } = one.review;
  const ofWaiting = LEDGER_KINDS.includes(one.kind) ? words.waiting : words.waitingRows;
  const stopped = stoppedStations === 0 ? '' : openQuestions.stopped(formats.count(stoppedStations));
  const answerNow = async () => {
    const { data } = await continueImport({ path: { id: one.id }, body: {}, throwOnError: true });
    await navigate(importPath(data.id));
  };
  const button = <ConfirmButton role={kind.role} label={words.continue} reason="none" run={answerNow} />;
  return (
    <>
      {one.replacedBy === null ? null : (
        <Alert
          type="info"
          showIcon
          title={
            <span className="facts">
              {words.replaced} <Link to={importPath(one.replacedBy)}>{words.seeLater}</Link>
            </span>
          }
        />
      )}
      {continuesImportId === null ? null : (
        <Alert
          type="info"
          showIcon
          title={
            <span className="facts">
              {words.continues} <Link to={importPath(continuesImportId)}>{words.seeEarlier}</Link>
            </span>
          }
        />
      )}
      {waiting === 0 ? null : (
        <Alert
          type="warning"
          showIcon
          title={[ofWaiting(formats.count(waiting)), stopped].join(' ')}
          description={
            <Flex gap={8} align="center" wrap>
              {one.fileBytes === null ? words.uploadAgain : button}
              <DeclineQuestions one={one} kind={kind} />
            </Flex>
          }
        />
      )}
      {waiting > 0 || stopped === '' || one.startedBy !== null ? null : (
        <Alert type="warning" showIcon title={stopped} action={<DeclineQuestions one={one} kind={kind} />} />
      )}
    </>
  );
}

/** Declining lets stopped payments go on, or drops rows, so the person is told, and gives a reason. */
function DeclineQuestions({ one: { id }, kind }: { one: Import; kind: ImportKind }) {
  const { openQuestions: words } = useTexts();
  return (
    <ActionButton
      role={kind.role}
      {...words.decline}
      about={LEDGER_KINDS.includes(kind.name) ? words.decline.about : words.declineRows}
      reason="required"
      run={async (reason) => {
        const declined = await declineImport({ path: { id }, body: { reason } });
        if (declined.data !== undefined) removeFiles(({ importId }) => importId === id);
        return declined;
      }}
    />
  );
}
