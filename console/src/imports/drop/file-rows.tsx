/** A dropped file in the list: the choices that it needs, and the short form of its preview. */

import { Alert, Button, Flex, Radio, Select } from 'antd';
import { memo } from 'react';
import { Link } from 'react-router';
import type { Import, ImportKind, ImportKinds } from '../../api/client.ts';
import { AccountName, StatementPeriod } from '../../bank/statement-fields.tsx';
import { useFormats } from '../../formats.ts';
import { importPath } from '../../links.ts';
import { Refusal } from '../../parts/refusal.tsx';
import { StateTag } from '../../parts/state-tag.tsx';
import { useTexts } from '../../texts/language.ts';
import { useHasRole, useIsOnlyCashier } from '../../use-has-role.ts';
import { HandedOverNotice, useMayPrepare } from '../handed-over.tsx';
import { OutlookLines } from '../outlook.tsx';
import { awaitsColumns, hasWork, lacksColumn, STATE_TONES } from '../preview.ts';
import { OutdatedCheck, WaitingRows } from '../review/notices.tsx';
import { Review } from '../review/review.tsx';
import { SavedChanges } from '../review/saved-changes.tsx';
import { Statements } from '../statements.tsx';
import { SubjectField, useTooLarge } from '../subject-field.tsx';
import { ShortSummary } from '../summary.tsx';
import { useCheckAgain } from '../use-check-again.ts';
import { FirstWarnings, Warnings } from '../warnings.tsx';
import { changeFile, choose, type DroppedFile, declineFile } from './dropped-files.ts';
import { withoutSharedQuestions } from './result-questions.tsx';

interface RowProps {
  readonly file: DroppedFile;
  /** The file is being applied, or has been. */
  readonly isFixed: boolean;
}

function LeaveOut({ file, isFixed }: RowProps) {
  const { drop: words } = useTexts();
  return (
    <Button size="small" type="text" disabled={isFixed} onClick={() => declineFile(file)}>
      {words.leaveOut}
    </Button>
  );
}

/** A row stays in its place after its answer, so that a second click cannot hit another file. */
export function FileChoice({
  file,
  kinds,
  isFixed,
  error,
}: RowProps & { kinds: ImportKinds; error: unknown }) {
  const { drop: words, imports } = useTexts();
  const tooLarge = useTooLarge(kinds);
  const isCashier = useIsOnlyCashier();
  const { key, found, choice, note, importId } = file;
  const kind = kinds.items.find(({ name }) => name === (choice?.kind ?? found?.kind));
  const choices = found?.choices ?? [];
  const option = (value: ImportKind['name']) => ({ value, label: imports.kindNames[value] });
  const lacks = importId === undefined && note === undefined && !file.isBusy ? found?.lacks : null;
  const question =
    lacks == null
      ? null
      : lacks === 'kind' && choices.length === 0 && !isCashier
        ? words.unknown
        : words.asks[lacks];
  const preselected =
    importId !== undefined && choice?.partner === undefined
      ? (found?.namedPartnerOrgId ?? undefined)
      : undefined;
  const offersBatches = (found?.batches?.length ?? 0) > 0;
  const isLost = file.file === undefined && importId === undefined;
  return (
    <li className="dropped-file" data-file={file.key}>
      <Flex justify="space-between" gap={8}>
        <span>
          <strong>{file.name}</strong>{' '}
          <span className="soft">
            {note === 'twice'
              ? words.twice
              : offersBatches
                ? words.whichBatch
                : preselected
                  ? words.preselected
                  : question}
          </span>
        </span>
        {importId === undefined || error != null ? <LeaveOut file={file} isFixed={isFixed} /> : null}
      </Flex>
      {file.isAsked ? (
        <Flex gap={8} wrap>
          {choices.length === 0 ? null : (
            <Radio.Group
              optionType="button"
              buttonStyle="solid"
              name={key}
              aria-label={file.name}
              disabled={isFixed}
              value={kind?.name ?? null}
              options={choices.map(option)}
              onChange={({ target }) => choose(key, { kind: target.value })}
            />
          )}
          <Select
            aria-label={words.otherKind}
            placeholder={choices.length === 0 ? imports.kind : words.otherKind}
            disabled={isFixed}
            value={kind === undefined || choices.includes(kind.name) ? null : kind.name}
            options={kinds.items.map(({ name }) => option(name))}
            onChange={(name) => choose(key, { kind: name })}
            popupMatchSelectWidth={false}
            style={{ width: 150 }}
          />
          {kind === undefined ||
          kind.needs === 'account' ||
          offersBatches ||
          isFixed ||
          file.isBusy ? null : (
            <SubjectField
              kind={kind}
              subject={{
                partner: choice?.partner ?? found?.partnerOrgId ?? preselected,
                order: choice?.order ?? found?.paymentOrderId ?? undefined,
              }}
              onChange={({ partner, order }) =>
                choose(key, { kind: kind.name, partner: partner ?? undefined, order: order ?? undefined })
              }
            />
          )}
        </Flex>
      ) : null}
      {offersBatches ? <BatchChoice file={file} isFixed={isFixed} /> : null}
      <Refusal error={isLost ? words.lost : note === 'tooLarge' ? tooLarge : importId ? error : file.error} />
    </li>
  );
}

/** Only the batches that fit are offered, and none is preset (IMP-50). */
function BatchChoice({ file: { key, name, found, choice }, isFixed }: RowProps) {
  const { drop: words, batches: batchWords } = useTexts();
  const formats = useFormats();
  const { batches } = found!;
  const labelOf = (one: (typeof batches)[number]) =>
    [
      words.downloadedOn(formats.day(one.downloadTime)),
      one.projectCompanyName,
      `${one.orderNo} ${batchWords.batchNo(one.batchNo)}`,
      formats.money(one.amount),
      words.batchStates[one.isCancelled ? 'cancelled' : one.hasResults ? 'answered' : 'open'],
    ].join(' · ');
  return (
    <Radio.Group
      vertical
      name={`${key} batch`}
      aria-label={`${name} ${batchWords.batch}`}
      disabled={isFixed}
      value={batches.findIndex(
        (one) => one.paymentOrderId === choice?.order && one.batchNo === choice.batchNo,
      )}
      options={batches.map((one, value) => ({ value, label: labelOf(one) }))}
      onChange={({ target }) => {
        const { paymentOrderId: order, batchNo } = batches[target.value]!;
        choose(key, { kind: 'results', order, batchNo });
      }}
    />
  );
}

interface PreviewProps extends RowProps {
  readonly one: Import;
  readonly kind: ImportKind;
  /** Files of an earlier kind are about to be applied. */
  readonly hasEarlier: boolean;
  readonly batchDoubt: string | null;
}

export const FilePreview = memo(({ file, one, kind, isFixed, hasEarlier, batchDoubt }: PreviewProps) => {
  const { drop: words, imports, batches } = useTexts();
  const check = useCheckAgain(one.id);
  const isOpen = one.startedBy === null;
  const hasRole = useMayPrepare(one, kind);
  const mayCheck = hasRole && isOpen && !isFixed && one.state !== 'CHECKING' && !check.isPending;
  const { account } = one.bankStatement;
  const hasNothing = one.state === 'CHECKED' && !hasWork(one);
  // A batch that all rows fit needs no question.
  const isRecognised =
    (!file.isAsked || file.choice?.batchNo !== undefined) &&
    one.rows.REFUSED === 0 &&
    !one.allPaid &&
    !one.resultsConfirmedBecause;
  const mayAssign = useHasRole(kind.role);
  const needsColumns = isOpen && hasRole && one.declinedBy === null && lacksColumn(one);
  const note = file.note ?? (hasEarlier && one.rows.REFUSED > 0 ? 'later' : null);
  return (
    <li className="dropped-file" data-file={file.key}>
      <Flex justify="space-between" gap="0 8px" wrap>
        <Flex gap="2px 12px" align="baseline" wrap>
          <Link to={importPath(one.id)}>{file.name}</Link>
          <strong>{imports.kindNames[one.kind]}</strong>
          {one.state === 'CHECKED' || one.partnerName === null ? null : <span>{one.partnerName}</span>}
          {one.orderNo === null ? null : <span>{one.orderNo}</span>}
          {one.batchNo === null ? null : <span>{batches.batchNo(one.batchNo)}</span>}
          {account === undefined ? null : <AccountName id={account} />}
          {hasNothing || one.replacedBy !== null ? null : awaitsColumns(one) ? (
            <StateTag tone="warn">{imports.awaitsColumns}</StateTag>
          ) : (
            <StateTag tone={STATE_TONES[one.state]}>{imports.states[one.state]}</StateTag>
          )}
        </Flex>
        {isOpen ? (
          <span>
            {file.file === undefined || file.isAsked ? null : (
              <Button
                size="small"
                type="text"
                disabled={isFixed}
                onClick={() => changeFile(file.key, { isAsked: true })}
              >
                {words.change}
              </Button>
            )}
            {one.review.stoppedStations > 0 ? null : <LeaveOut file={file} isFixed={isFixed} />}
          </span>
        ) : null}
      </Flex>
      {isOpen && note !== null && note !== 'twice' && note !== 'tooLarge' ? (
        <Alert type={note === 'changed' ? 'warning' : 'info'} showIcon title={words[note]} />
      ) : null}
      {batchDoubt === null ? null : <Alert type="warning" showIcon title={batchDoubt} />}
      <OutdatedCheck one={one} mayCheck={mayCheck} check={check} />
      <WaitingRows one={one} kind={kind} />
      <FirstWarnings one={one} />
      <OutlookLines one={one} />
      {needsColumns && mayAssign ? <Alert type="warning" showIcon title={words.chooseColumnsBelow} /> : null}
      {isOpen && !needsColumns ? (
        <>
          <Review one={withoutSharedQuestions(one)} mayCheck={mayCheck} check={check} />
          {isRecognised ? null : <Statements one={one} kind={kind} mayCheck={mayCheck} check={check} />}
          <Warnings one={one} />
          <SavedChanges one={one} kind={kind} />
        </>
      ) : null}
      {needsColumns || (isOpen && note === 'later' && !hasWork(one)) ? null : <ShortSummary one={one} />}
      {['ACCOUNT_NOT_NAMED', 'PERIOD_NOT_STATED'].includes(one.refusal?.code ?? '') ? (
        <StatementPeriod one={one} mayCheck={mayCheck} check={check} onEdit={() => {}} />
      ) : !needsColumns && (one.state === 'REFUSED' || one.rows.REFUSED > 0) ? (
        <Link to={importPath(one.id)}>{words.details}</Link>
      ) : null}
      <HandedOverNotice one={one} kind={kind} />
      <Refusal error={check.error ?? file.error} />
    </li>
  );
});

/** For each file, a button that scrolls to its preview, or to its choice if it has no preview yet. */
export function JumpsToFiles({ files }: { files: readonly DroppedFile[] }) {
  const show = (key: string) =>
    Array.from(document.querySelectorAll(`[data-file="${CSS.escape(key)}"]`))
      .at(-1)
      ?.scrollIntoView({ block: 'center' });
  return (
    <div className="file-jumps">
      {files.map(({ key, name }) => (
        <Button key={key} size="small" onClick={() => show(key)}>
          {name}
        </Button>
      ))}
    </div>
  );
}
