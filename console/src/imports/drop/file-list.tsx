/** One preview for all dropped files: first the open choices, then the files in the order in which they apply (IMP-22). */

import { useIsMutating, useMutation, useQueryClient } from '@tanstack/react-query';
import { Alert, Button, Card, Flex, Progress } from 'antd';
import { useNavigate } from 'react-router';
import { turnOf } from '../../../../src/domain/imports/recognition.ts';
import { moneyText, sumOf } from '../../../../src/domain/money.ts';
import { isAboutHold } from '../../../../src/domain/payments/results/blamed-account.ts';
import type { Import, ImportKinds } from '../../api/client.ts';
import { WholeMonths } from '../../bank/statement-fields.tsx';
import { useFormats } from '../../formats.ts';
import { ConfirmButton } from '../../parts/confirm-button.tsx';
import { useTexts } from '../../texts/language.ts';
import { useMe } from '../../use-has-role.ts';
import { countRows } from '../count-rows.ts';
import { readDrafts, useHasUnsentAnswers } from '../drafts.ts';
import { hasWarning, hasWork, isReady, lacksColumn, needsReason, rowsToWrite } from '../preview.ts';
import { UnsentAnswers } from '../review/notices.tsx';
import { checkOpenFiles } from '../use-check-again.ts';
import { applyFiles, stopApplying } from './apply-files.ts';
import { countsTwice, useBatchDoubt } from './batch-doubts.ts';
import { recogniseWaitingFiles, removeFiles, useDrop } from './dropped-files.ts';
import { FileChoice, FilePreview, JumpsToFiles } from './file-rows.tsx';
import { ResultQuestions, withoutSharedQuestions } from './result-questions.tsx';
import { useFoldedFiles } from './use-folded-files.ts';
import { usePreviews } from './use-previews.ts';

/** A longer list scrolls within its card, so that the questions and the confirmation below it stay near. */
const SHORT_LIST_MAX = 8;

export function FileList({ kinds }: { kinds: ImportKinds }) {
  const { drop: words, imports } = useTexts();
  const { files, run } = useDrop();
  const navigate = useNavigate();
  const me = useMe();
  const roles = me?.roles ?? [];
  const { uploaded, queries, previews, handedOver } = usePreviews(files, kinds.items);
  const batchDoubtOf = useBatchDoubt(previews.map(({ one }) => one));
  const { shown, folded, unfold } = useFoldedFiles(
    previews.map((preview) => ({ ...preview, batchDoubt: batchDoubtOf(preview.one) })),
    files.length,
  );
  const isChanging = useIsMutating() > 0;
  const cache = useQueryClient();
  const answering = useMutation({
    mutationFn: async (answered: readonly Import[]) => {
      const codes = answered.flatMap(({ id, kind }) =>
        kind === 'results' ? Object.keys(readDrafts('answers', id)) : [],
      );
      await checkOpenFiles(answered, {});
      // The meaning of a bank's words may tell to which batch a waiting file belongs.
      if (!codes.every(isAboutHold)) recogniseWaitingFiles();
    },
    onSettled: () => cache.invalidateQueries(),
  });
  const working =
    files.filter(({ isBusy }) => isBusy).length +
    queries.filter(
      ({ data, isPending }) => isPending || data?.state === 'CHECKING' || data?.state === 'RUNNING',
    ).length;
  const errorOf = (key: string) => queries[uploaded.findIndex((one) => one.key === key)]?.error;
  const asked = files.filter(
    (one) => one.isAsked || (one.importId === undefined ? !one.isBusy : errorOf(one.key) != null),
  );
  const open = previews.filter(
    ({ one, kind }) =>
      (one.startedBy ?? one.replacedBy) === null && one.fileBytes !== null && roles.includes(kind.role),
  );
  const results = previews.filter(
    ({ one, kind }) =>
      one.kind === 'results' &&
      (one.startedBy ?? one.declinedBy ?? one.fileRemovedBy) === null &&
      one.columns.length > 0 &&
      (roles.includes(kind.role) || one.createdBy === me?.name),
  );
  const hasUnsent = useHasUnsentAnswers(open.map(({ one }) => one.id));
  const ready = open.filter(({ one }) => isReady(one));
  const warned = ready
    .filter(({ one }) => hasWarning(one) || batchDoubtOf(one) !== null)
    .map(({ file }) => file);
  // A file that only awaits the answer for all files needs no look of its own.
  const notReady = files.filter(
    (file) =>
      !file.isSettled &&
      !folded.includes(file) &&
      !open.some((each) => each.file === file && isReady(withoutSharedQuestions(each.one))),
  );
  const isLong = shown.length > SHORT_LIST_MAX;
  const waiting = files.filter(({ isSettled }) => !isSettled).length;
  const done = previews.filter(({ one }) => one.state === 'DONE');
  const readable = handedOver.map(({ one }) => one).filter((one) => hasWork(one) && !lacksColumn(one));
  const leave = () => {
    removeFiles(({ isSettled }) => isSettled);
    void navigate('/today');
  };
  if (files.length === 0) return null;
  return (
    <>
      {asked.length === 0 ? null : (
        <Card size="small">
          <h2 className="subtitle">{words.choices}</h2>
          <ul className="dropped">
            {asked.map((file) => (
              <FileChoice
                key={file.key}
                file={file}
                kinds={kinds}
                error={errorOf(file.key)}
                isFixed={
                  run !== null || previews.some((one) => one.file === file && one.one.startedBy !== null)
                }
              />
            ))}
          </ul>
        </Card>
      )}
      {previews.length === 0 ? null : (
        <Card size="small">
          <h2 className="subtitle">{words.previews}</h2>
          <span className="soft">
            {words.previewsAbout} {isLong ? <strong>{words.scroll(shown.length)}</strong> : null}
          </span>
          {folded.length === 0 ? null : (
            <Flex className="folded-files" gap="4px 12px" align="baseline" wrap>
              <span>{words.folded(folded.length)}</span>
              <Button size="small" onClick={unfold}>
                {words.unfold}
              </Button>
            </Flex>
          )}
          <ul className={isLong ? 'dropped long' : 'dropped'}>
            {shown.map((preview) => (
              <FilePreview
                key={preview.one.id}
                {...preview}
                isFixed={run !== null}
                hasEarlier={ready.some(({ one }) => turnOf(one.kind) < turnOf(preview.one.kind))}
              />
            ))}
          </ul>
        </Card>
      )}
      {results.length === 0 || run !== null ? null : (
        <ResultQuestions
          files={results.map(({ one }) => one)}
          kind={results[0]!.kind}
          isBusy={working > 0 || isChanging}
        />
      )}
      <UnsentAnswers
        files={previews.map(({ one }) => one)}
        mayCheck={run === null && working === 0 && !isChanging}
        check={answering}
        apply={answering.mutate}
      />
      <Card size="small">
        <Flex vertical gap={10}>
          {run !== null ? (
            <Working text={words.applying} {...run} stop={stopApplying} />
          ) : (
            <>
              {done.length === 0 ? null : (
                <Alert
                  type={waiting > 0 || done.some(({ one }) => one.rows.REFUSED > 0) ? 'warning' : 'success'}
                  showIcon
                  title={words.applied(done.length)}
                  description={<Sums all={done.map(({ one }) => one)} />}
                />
              )}
              {working > 0 ? (
                <Working text={words.checking} done={files.length - working} total={files.length} />
              ) : null}
              {working === 0 && handedOver.length > 0 ? (
                <Alert
                  type="success"
                  showIcon
                  title={words.awaitClerk(handedOver.length)}
                  description={readable.length > 0 && <Sums all={readable} />}
                />
              ) : null}
              {working === 0 && waiting > ready.length ? (
                <Alert
                  type="warning"
                  showIcon
                  title={words.notReady(waiting - ready.length)}
                  description={isLong && notReady.length > 0 && <JumpsToFiles files={notReady} />}
                />
              ) : null}
              {working === 0 ? <WholeMonths all={open.map(({ one }) => one)} /> : null}
              {warned.length === 0 ? null : (
                <Alert
                  type="warning"
                  showIcon
                  title={words.warned(isLong ? [] : warned.map(({ name }) => name))}
                  description={isLong && <JumpsToFiles files={warned} />}
                />
              )}
              {ready.length === 0 ? null : (
                <ConfirmButton
                  role={ready[0]!.kind.role}
                  label={words.confirm(ready.length)}
                  about={<Sums all={ready.map(({ one }) => one)} />}
                  reason={ready.some(({ one, kind }) => needsReason(one, kind)) ? 'required' : 'none'}
                  disabled={working > 0 || isChanging || hasUnsent}
                  run={async (reason) =>
                    void applyFiles(
                      open.map(({ file, one, kind }) => ({
                        key: file.key,
                        seen: one,
                        reason: needsReason(one, kind) ? reason : '',
                      })),
                    )
                  }
                />
              )}
              {waiting + done.length + handedOver.length === 0 &&
              !previews.some(({ one }) => hasWork(one)) ? (
                <span role="status">{imports.nothingToDo}</span>
              ) : null}
              {working + ready.length > 0 ? null : (
                <div>
                  <Button type={waiting === 0 ? 'primary' : 'default'} onClick={leave}>
                    {words.toToday}
                  </Button>
                </div>
              )}
            </>
          )}
        </Flex>
      </Card>
    </>
  );
}

interface WorkingProps {
  readonly text: (done: number, total: number) => string;
  readonly done: number;
  readonly total: number;
  readonly stop?: () => void;
}

function Working({ text, done, total, stop }: WorkingProps) {
  const { drop: words } = useTexts();
  return (
    <div>
      <span role="status">{text(done, total)}</span>
      <Progress aria-label={text(done, total)} percent={Math.floor((100 * done) / total)} />
      {stop === undefined ? null : <Button onClick={stop}>{words.stop}</Button>}
    </div>
  );
}

/** A line for each kind. */
function Sums({ all }: { all: readonly Import[] }) {
  const { drop: words, imports } = useTexts();
  const formats = useFormats();
  return [...new Set(all.map(({ kind }) => kind))].map((kind) => {
    const some = all.filter((one) => one.kind === kind);
    const count = (rowsOf: (one: Import) => number) => some.reduce((sum, one) => sum + rowsOf(one), 0);
    const amounts = some.flatMap(({ amount }) => amount ?? []);
    const atBank = count((one) => countRows(one).atBank);
    const refused = count(({ rows }) => rows.REFUSED) - atBank;
    const failed = count(({ failures }) => failures?.rows ?? 0);
    const failedAmount = formats.money(moneyText(sumOf(some.map(({ failures }) => failures?.amount))));
    const parts = [
      words.extent(some.length, formats.count(count(rowsToWrite))),
      amounts.length === 0 ? [] : `${imports.kinds[kind].amount} ${formats.money(moneyText(sumOf(amounts)))}`,
      failed === 0 ? [] : `${imports.failures} ${imports.extent(formats.count(failed), failedAmount)}`,
      refused === 0
        ? []
        : `${kind === 'results' ? imports.outcomes.REFUSED : imports.notImported} ${formats.count(refused)}`,
      atBank === 0 ? [] : imports.rowsAtBank(formats.count(atBank)),
    ];
    return (
      <div key={kind}>
        <strong>{imports.kindNames[kind]}</strong> · {parts.flat().join(' · ')}
        {countsTwice(some) ? <Alert type="warning" showIcon title={words.countsTwice} /> : null}
      </div>
    );
  });
}
