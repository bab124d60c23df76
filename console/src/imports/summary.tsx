/** The state of an import in a sentence, its totals, and what a person can do next. */

import { DownloadOutlined } from '@ant-design/icons';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { Alert, Button, Card, Flex, Progress, Spin } from 'antd';
import { checkTaskOf, isBrokenOff, runTaskOf } from '../../../src/domain/imports/import-state.ts';
import { isAboutHold } from '../../../src/domain/payments/results/blamed-account.ts';
import { declineImport, type Import, type ImportKind, startImport } from '../api/client.ts';
import { optionalReason } from '../api/optional-reason.ts';
import { useFormats } from '../formats.ts';
import {
  bankResultsPath,
  newImportPath,
  orderPath,
  pushPath,
  unmatchedResultsPath,
  withQuery,
} from '../links.ts';
import { ConfirmButton } from '../parts/confirm-button.tsx';
import { LinkButton } from '../parts/link-button.tsx';
import { Refusal } from '../parts/refusal.tsx';
import { useLanguage, useTexts } from '../texts/language.ts';
import { useHasRole } from '../use-has-role.ts';
import { countRows } from './count-rows.ts';
import { downloadPath } from './download-path.ts';
import { removeFiles } from './drop/dropped-files.ts';
import {
  awaitsAnswers,
  awaitsColumns,
  countFaulty,
  countUnanswered,
  hasWork,
  lacksStatement,
  mayBeLeftOut,
  needsReason,
  onlyAsks,
  repeatsOf,
  rowsToWrite,
  savesOnlyAnswers,
} from './preview.ts';
import { ConfirmBar } from './review/confirm-bar.tsx';
import { isRepeated } from './review/topics.ts';
import { ResumeButton, StopButton, UndoButton } from './undo/buttons.tsx';
import { UndoSummary } from './undo/summary.tsx';

interface SummaryProps {
  readonly one: Import;
  readonly kind: ImportKind;
  /** The user may at least upload such a file. */
  readonly hasRole: boolean;
  /** A new check has been asked for, and `one` is still the former. */
  readonly isChanging: boolean;
}

/** Refused rows that a person must correct. */
const rowsLeftOut = (one: Import) => countRows(one).REFUSED - one.keptRows;
const taskOf = ({ id, kind, checkNo, startedBy }: Import) =>
  startedBy === null ? checkTaskOf(id, checkNo) : runTaskOf(id, kind);
/** The import's amount is then the rent, and not the amount that will be paid. */
const hasProposals = ({ kind, paymentBasis }: Import) => kind === 'bills' && paymentBasis === 'PROPOSAL';

export function Summary({ one, kind, hasRole, isChanging }: SummaryProps) {
  const { language, texts } = useLanguage();
  const { imports: words } = texts;
  const formats = useFormats();
  const { state } = one;
  const rows = countRows(one);
  const mayStart = useHasRole(kind.role);
  if (state === 'CHECKING' || state === 'RUNNING') return <Working one={one} hasRole={mayStart} />;
  if (one.undoesImportId !== null && (state === 'CHECKED' || state === 'DONE'))
    return <UndoSummary one={one} kind={kind} />;
  const isPreview = state === 'CHECKED' && !onlyAsks(one);
  const resultPath = state === 'DONE' ? resultPathOf(one) : null;
  const mayConfirm = mayStart && hasWork(one) && !one.isCheckOutdated;
  const confirm = mayConfirm ? <Confirm one={one} kind={kind} disabled={isChanging} /> : null;
  // The presets of a first upload must be read before it is confirmed.
  const hasBar = confirm !== null && isRepeated(one) && awaitsAnswers(one);
  const card = (
    <Card size="small">
      <Flex vertical gap={14}>
        <Verdict one={one} />
        <KeptRows one={one} />
        <Repeats one={one} />
        {isPreview || state === 'DONE' ? <Totals one={one} /> : null}
        {hasBar ? null : confirm}
        <Flex gap={8} wrap align="center">
          {resultPath === null ? null : (
            <LinkButton type="primary" to={resultPath}>
              {words.kinds[one.kind].see}
            </LinkButton>
          )}
          {mayStart ? <ResumeButton one={one} /> : null}
          {isBrokenOff(one) ? (
            <LinkButton to={withQuery('/tasks', { code: taskOf(one).taskCode })}>{words.seeTasks}</LinkButton>
          ) : null}
          {rows.REFUSED === 0 || one.fileBytes === null || onlyAsks(one) ? null : (
            <Button
              icon={<DownloadOutlined aria-hidden />}
              href={downloadPath(`imports/${one.id}/refused-rows`, language)}
            >
              {words.refusedRows}
            </Button>
          )}
          {hasRole ? (
            <LinkButton to={newImportPath(one.kind, one)}>
              {state === 'REFUSED' || rows.REFUSED > 0 ? words.uploadCorrected : words.uploadAnother}
            </LinkButton>
          ) : null}
          {mayStart ? <UndoButton one={one} /> : null}
          {hasRole && mayBeLeftOut(one) ? <Decline one={one} /> : null}
        </Flex>
        {one.startTime === null ? null : (
          <span className="soft">
            {words.started(one.startedBy ?? '', formats.time(one.startTime), one.reason)}
          </span>
        )}
      </Flex>
    </Card>
  );
  return (
    <>
      {card}
      {hasBar ? <ConfirmBar one={one}>{confirm}</ConfirmBar> : null}
    </>
  );
}

/** For a list of files. A verdict without anything to notice is left out. */
export function ShortSummary({ one }: { one: Import }) {
  if (one.state === 'CHECKING' || one.state === 'RUNNING') return <Working one={one} hasRole={false} />;
  const hasTotals = (one.state === 'CHECKED' && !onlyAsks(one)) || one.state === 'DONE';
  return (
    <>
      {hasTotals && one.rows.REFUSED === 0 && rowsToWrite(one) > 0 && one.declinedBy === null ? null : (
        <Verdict one={one} />
      )}
      <KeptRows one={one} />
      <Repeats one={one} />
      {hasTotals ? <Totals one={one} /> : null}
      {hasWork(one) ? <ConfirmNotes one={one} /> : null}
    </>
  );
}

function Working({ one, hasRole }: Pick<SummaryProps, 'one' | 'hasRole'>) {
  const { state, progress } = one;
  const { imports: words, undo } = useTexts();
  const formats = useFormats();
  const sentence =
    state === 'RUNNING' ? (one.undoesImportId === null ? words : undo).running : words.checking;
  const text =
    progress === null ? words.reading : sentence(formats.count(progress.done), formats.count(progress.total));
  return (
    <Card size="small">
      <Flex gap={12} align="center">
        <Spin size="small" />
        <span role="status">{text}</span>
        {hasRole && state === 'RUNNING' ? <StopButton one={one} /> : null}
      </Flex>
      {progress === null ? null : (
        <Progress
          aria-label={text}
          percent={Math.floor((100 * progress.done) / Math.max(1, progress.total))}
        />
      )}
    </Card>
  );
}

/** "300 rows, ¥45,000.00" */
function useExtent(one: Import): string {
  const { imports: words } = useTexts();
  const formats = useFormats();
  const usual = one.billFromMonth === null ? words.extent : words.extentOfPlans;
  const extent = hasProposals(one) ? words.extentOfRent : usual;
  // The amount of a bank's file leaves out its failed payments.
  return (one.kind === 'results' ? words.extentOfResults : extent)(
    formats.count(rowsToWrite(one)),
    one.amount === null ? null : formats.money(one.amount),
  );
}

function Verdict({ one }: { one: Import }) {
  const { imports: words, undo, review } = useTexts();
  const formats = useFormats();
  const extent = useExtent(one);
  const isClerk = useHasRole('clerk');
  const { state } = one;
  const rows = countRows(one);
  if (state === 'STOPPED' && one.startedBy !== null && one.progress !== null)
    return (
      <Alert
        type="warning"
        showIcon
        title={undo.stopped(formats.count(one.progress.done), formats.count(one.progress.total))}
      />
    );
  if (isBrokenOff(one))
    return <Alert type="error" showIcon title={state === 'FAILED' ? words.failed : words.stopped} />;
  if (one.replacedBy !== null && !hasWork(one)) return null;
  if (state === 'REFUSED') {
    const needsHeadings =
      one.declinedBy === null &&
      (one.missingColumns.length > 0 || one.refusal?.code === 'HEADINGS_MISSING') &&
      one.columns.length > 0;
    // A cashier is told that a clerk assigns them.
    if (awaitsColumns(one) && !isClerk) return null;
    const title = needsHeadings ? words.needsHeadings : words.refused;
    return (
      <Alert
        type={needsHeadings ? 'warning' : 'error'}
        showIcon
        title={title}
        description={one.refusal?.message}
      />
    );
  }
  // The notice above the preview says what to do.
  if (one.isCheckOutdated && one.declinedBy === null) return null;
  if ((onlyAsks(one) || (lacksStatement(one) && !hasWork(one))) && one.declinedBy === null)
    return <Alert type="info" showIcon title={words.answerFirst} />;
  if (one.declinedBy !== null) return <Alert type="info" showIcon title={words.declined(one.declinedBy)} />;
  const isEmpty = rowsToWrite(one) === 0;
  const leftOut = rowsLeftOut(one);
  if (isEmpty && one.keptRows + repeatsOf(one) > 0 && leftOut === 0) return null;
  const sentence = state === 'DONE' ? words.done : words.checked;
  const ofAnswers = state === 'DONE' ? review.answersSaved : review.onlyAnswers;
  const withoutRows = savesOnlyAnswers(one) ? ofAnswers : words.nothingToDo;
  const waits = awaitsAnswers(one) && one.questions.some(({ answer }) => answer === null);
  const ofLeftOut = waits ? review.notImported : words.refusedToo;
  const withoutRefusals = state === 'DONE' ? 'success' : one.consequences.length > 0 ? 'warning' : 'info';
  return (
    <Alert
      type={rows.REFUSED > 0 ? 'warning' : withoutRefusals}
      showIcon
      title={isEmpty && one.keptRows === 0 ? withoutRows : sentence(extent)}
      description={leftOut === 0 ? null : ofLeftOut(formats.count(leftOut))}
    />
  );
}

/** Rows of a bank's file that do not fit the books. */
function KeptRows({ one: { keptRows, state, questions } }: { one: Import }) {
  const { unmatched: words, imports } = useTexts();
  const rows = useFormats().count(keptRows);
  if (keptRows === 0) return null;
  if (state !== 'DONE')
    return (
      <Alert
        type="warning"
        showIcon
        title={
          questions.some(({ code, answer }) => answer === null && !isAboutHold(code))
            ? imports.keptUnanswered(rows)
            : words.keptRows(rows)
        }
      />
    );
  const action = <LinkButton to={unmatchedResultsPath()}>{words.handle}</LinkButton>;
  return <Alert type="warning" showIcon title={words.rowsKept(rows)} action={action} />;
}

function Repeats({ one }: { one: Import }) {
  const { imports: words, bankResults } = useTexts();
  const rows = useFormats().count(repeatsOf(one));
  if (repeatsOf(one) === 0) return null;
  if (one.state !== 'DONE') return <Alert type="info" showIcon title={words.repeats(rows)} />;
  const path = bankResultsPath({ status: 'REPEAT', paymentOrderId: one.paymentOrderId });
  const action = <LinkButton to={path}>{bankResults.title}</LinkButton>;
  return <Alert type="info" showIcon title={words.repeatsStored(rows)} action={action} />;
}

function Totals({ one }: { one: Import }) {
  const { imports: words } = useTexts();
  const formats = useFormats();
  const { atBank, notReached, leftOut, ...rows } = countRows(one);
  const unanswered = countUnanswered(one);
  const refusedAmount = atBank + notReached + unanswered === 0 ? words.refusedAmount : words.unbookedAmount;
  const figures = [
    ...Object.entries({ ...rows, REFUSED: countFaulty(one) }).map(([outcome, count]) => [
      words.outcomes[outcome as keyof Import['rows']],
      formats.count(count),
    ]),
    ...(unanswered === 0 ? [] : [[words.toAnswer, formats.count(unanswered)]]),
    ...(leftOut === 0 ? [] : [[words.leftOut, formats.count(leftOut)]]),
    ...(atBank === 0 ? [] : [[words.atBank, formats.count(atBank)]]),
    ...(notReached === 0 ? [] : [[words.notReached, formats.count(notReached)]]),
    ...(one.amount === null ? [] : [[words.kinds[one.kind].amount, formats.money(one.amount)]]),
    ...(one.failures === null
      ? []
      : [
          [
            words.failures,
            words.extent(formats.count(one.failures.rows), formats.money(one.failures.amount)),
          ],
        ]),
    ...(one.proposedAmount === null ? [] : [[words.proposedAmount, formats.money(one.proposedAmount)]]),
    ...(one.refusedAmount === null ? [] : [[refusedAmount, formats.money(one.refusedAmount)]]),
  ];
  return (
    <dl className="figures">
      {figures.map(([label, figure]) => (
        <div key={label}>
          <dt className="soft">{label}</dt>
          <dd className="figure">{figure}</dd>
        </div>
      ))}
    </dl>
  );
}

function ConfirmNotes({ one }: { one: Import }) {
  const { imports: words } = useTexts();
  const formats = useFormats();
  const { all, losingVerdict } = one.equalRows;
  return (
    <>
      {hasProposals(one) ? (
        <span>{words.proposalsArePaid(one.proposedAmount && formats.money(one.proposedAmount))}</span>
      ) : null}
      {one.kind === 'bills' && one.rows.CHANGED > all ? <span>{words.billsReplaced}</span> : null}
      {all > losingVerdict ? <span>{words.equalRows(formats.count(all - losingVerdict))}</span> : null}
      {losingVerdict > 0 ? <span>{words.equalRowsLose(formats.count(losingVerdict))}</span> : null}
    </>
  );
}

function Confirm({ one, kind, disabled }: { one: Import; kind: ImportKind; disabled: boolean }) {
  const { imports: words } = useTexts();
  const { id, checkNo } = one;
  return (
    <ConfirmButton
      role={kind.role}
      label={words.confirm}
      about={<ConfirmNotes one={one} />}
      reason={needsReason(one, kind) ? 'required' : 'none'}
      disabled={disabled}
      run={(reason) =>
        startImport({ path: { id }, body: { checkNo, ...optionalReason(reason) }, throwOnError: true })
      }
    />
  );
}

function Decline({ one: { id } }: { one: Import }) {
  const { drop: words } = useTexts();
  const queries = useQueryClient();
  const decline = useMutation({
    mutationFn: () => declineImport({ path: { id }, body: {}, throwOnError: true }),
    onSuccess: () => removeFiles(({ importId }) => importId === id),
    onSettled: () => queries.invalidateQueries(),
  });
  return (
    <>
      <Button loading={decline.isPending} onClick={() => decline.mutate()}>
        {words.leaveOut}
      </Button>
      <Refusal error={decline.error} />
    </>
  );
}

/** The page that shows what was imported. */
function resultPathOf({ id, kind, partnerOrgId, paymentOrderId, pushId }: Import): string | null {
  switch (kind) {
    case 'stations':
    case 'rent-plans':
      return '/households';
    case 'mappings':
      return withQuery('/households', { partnerOrgId });
    case 'own-bills':
      return withQuery('/differences', { partnerOrgId });
    case 'bills':
      return pushId === null ? null : pushPath(pushId);
    case 'earlier-payments':
      return withQuery('/earlier-payments', { partnerOrgId });
    case 'bank-lines':
      return '/bank';
    case 'payees':
    case 'paying-accounts':
      return withQuery('/bank-accounts', { importId: id });
    case 'results':
      return paymentOrderId === null ? '/payment-orders' : orderPath(paymentOrderId);
  }
}
