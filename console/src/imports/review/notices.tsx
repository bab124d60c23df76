/** Notices about answers that are not sent yet, and about rows that still wait for one (IMP-33, IMP-35). */
import { Alert, Button, Flex } from 'antd';
import { Link, useNavigate } from 'react-router';
import { continueImport, type Import, type ImportKind } from '../../api/client.ts';
import { useFormats } from '../../formats.ts';
import { importPath } from '../../links.ts';
import { ConfirmButton } from '../../parts/confirm-button.tsx';
import { Refusal } from '../../parts/refusal.tsx';
import { useTexts } from '../../texts/language.ts';
import { changeDrafts, useDrafts } from '../drafts.ts';
import type { CheckAgain } from '../use-check-again.ts';

export function UnsentAnswers({
  one,
  mayCheck,
  check,
}: {
  one: Import;
  mayCheck: boolean;
  check: CheckAgain;
}) {
  const { review: words } = useTexts();
  const formats = useFormats();
  const count = Object.keys(useDrafts('answers', one.id)).length;
  if (count === 0 || one.startedBy !== null) return null;
  return (
    <Flex className="unsent-answers" gap={8} align="center" wrap>
      <span role="status">{words.unsent(formats.count(count))}</span>
      <Button type="primary" disabled={!mayCheck} onClick={() => check.mutate({})}>
        {words.apply}
      </Button>
      <Button disabled={check.isPending} onClick={() => changeDrafts('answers', one.id, null)}>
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
  const { waiting = 0, continuesImportId = null } = one.review ?? {};
  const answerNow = async () => {
    const { data } = await continueImport({ path: { id: one.id }, body: {}, throwOnError: true });
    await navigate(importPath(data.id));
  };
  const button = <ConfirmButton role={kind.role} label={words.continue} reason="none" run={answerNow} />;
  return (
    <>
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
          title={words.waiting(formats.count(waiting))}
          description={one.fileBytes === null ? words.uploadAgain : button}
        />
      )}
    </>
  );
}
