/** One import: what was read, what will happen or has happened to each row, and the button that confirms it. */

import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { useParams } from 'react-router';
import { type Import, type ImportKind, showImportOptions } from '../api/client.ts';
import { StatementPeriod, StoredTwice, WholeMonths } from '../bank/statement-fields.tsx';
import { useFormats } from '../formats.ts';
import { Loaded } from '../parts/loaded.tsx';
import { Page } from '../parts/page.tsx';
import { Refusal } from '../parts/refusal.tsx';
import { ImportedPayees } from '../payees/imported-payees.tsx';
import { PauseNotice } from '../tasks/pause-notice.tsx';
import { useTexts } from '../texts/language.ts';
import { useHasRole } from '../use-has-role.ts';
import { useReloadOnChange } from '../use-reload-on-change.ts';
import { useHasUnsentAnswers } from './drafts.ts';
import { settleImport } from './drop/dropped-files.ts';
import { HandedOverNotice, useMayPrepare } from './handed-over.tsx';
import { Headings } from './headings.tsx';
import { WaitingFiles } from './import-button.tsx';
import { OutlookLines } from './outlook.tsx';
import { asksForColumns, onlyAsks, refreshOf } from './preview.ts';
import { OutdatedCheck, UnsentAnswers, WaitingRows } from './review/notices.tsx';
import { Review } from './review/review.tsx';
import { SavedChanges } from './review/saved-changes.tsx';
import { Rows } from './rows.tsx';
import { Statements } from './statements.tsx';
import { FileButtons, FileNotice } from './stored-file.tsx';
import { Summary } from './summary.tsx';
import { UndoneNotice } from './undo/summary.tsx';
import { useCheckAgain } from './use-check-again.ts';
import { useImportKinds } from './use-import-kinds.ts';
import { FirstWarnings, Warnings } from './warnings.tsx';

export function ImportPage() {
  const { imports: words, undo } = useTexts();
  const formats = useFormats();
  const { importId = '' } = useParams();
  const query = useQuery({
    ...showImportOptions({ path: { id: importId } }),
    refetchInterval: refreshOf,
  });
  const one = query.data;
  const kinds = useImportKinds(one?.paymentBasis);
  useReloadOnChange(one === undefined ? null : `${one.state} ${one.checkNo}`);
  useForgetOtherPages(one?.startedBy != null);
  useEffect(() => {
    if (one?.startedBy != null) settleImport(one.id);
  });
  return (
    <Page
      title={
        one === undefined
          ? words.title
          : one.undoesImportId === null
            ? words.kinds[one.kind].action
            : undo.title(words.kindNames[one.kind])
      }
      about={
        one &&
        [
          one.fileName,
          one.partnerName,
          one.orderNo,
          (one.undoesImportId === null ? words.uploaded : undo.requested)(
            one.createdBy,
            formats.time(one.createTime),
          ),
        ]
          .filter((part) => part !== null)
          .join(' · ')
      }
      actions={
        <>
          <WaitingFiles />
          {one?.fileBytes == null ? null : <FileButtons one={one} />}
        </>
      }
    >
      <Loaded query={query}>
        {(loaded) => (
          <Loaded query={kinds}>
            {({ items }) => (
              <Parts key={loaded.id} one={loaded} kind={items.find(({ name }) => name === loaded.kind)!} />
            )}
          </Loaded>
        )}
      </Loaded>
    </Page>
  );
}

/** A cached page would show its state before the import until it is loaded again. */
function useForgetOtherPages(hasStarted: boolean): void {
  const queries = useQueryClient();
  useEffect(() => {
    if (hasStarted) queries.removeQueries({ type: 'inactive' });
  }, [hasStarted, queries]);
}

function Parts({ one, kind }: { one: Import; kind: ImportKind }) {
  const check = useCheckAgain(one.id);
  const hasUnsent = useHasUnsentAnswers([one.id]);
  const [isEdited, setEdited] = useState(false);
  const hasRole = useMayPrepare(one, kind);
  // A cashier sees the values of unread columns masked.
  const mayAssign = useHasRole(kind.role);
  const isOpen = one.startedBy === null && one.fileBytes !== null;
  const mayCheck = hasRole && isOpen && one.state !== 'CHECKING' && !check.isPending;
  const hasRows =
    one.state !== 'CHECKING' && !onlyAsks(one) && Object.values(one.rows).some((count) => count > 0);
  // The figures of a ledger follow from its answers, so they stand below them, and its warnings above.
  const isLedger = one.billFromMonth !== null;
  return (
    <>
      <OutdatedCheck one={one} mayCheck={mayCheck} check={check} />
      <WaitingRows one={one} kind={kind} />
      <FirstWarnings one={one} />
      {isLedger ? <Warnings one={one} /> : <OutlookLines one={one} />}
      <UndoneNotice one={one} />
      <FileNotice one={one} />
      <PauseNotice
        partnerOrgId={one.partnerOrgId ?? undefined}
        stages={one.kind === 'mappings' ? ['import', 'mapping-import'] : ['import']}
      />
      <Review one={one} mayCheck={mayCheck} check={check} />
      <UnsentAnswers files={[one]} mayCheck={mayCheck} check={check} apply={() => check.mutate({})} />
      <Statements one={one} kind={kind} mayCheck={mayCheck} check={check} />
      {mayCheck ? <WholeMonths all={[one]} /> : null}
      {one.kind === 'bank-lines' && isOpen ? (
        <StatementPeriod
          key={JSON.stringify(one.bankStatement)}
          one={one}
          mayCheck={mayCheck}
          check={check}
          onEdit={setEdited}
        />
      ) : null}
      {isLedger ? <OutlookLines one={one} /> : <Warnings one={one} />}
      <SavedChanges one={one} kind={kind} />
      <HandedOverNotice one={one} kind={kind} />
      <Summary
        one={one}
        kind={kind}
        hasRole={hasRole}
        isChanging={check.isPending || isEdited || hasUnsent}
      />
      <StoredTwice one={one} check={check} />
      <ImportedPayees one={one} />
      <Refusal error={hasUnsent ? null : check.error} />
      {one.columns.length === 0 ? null : (
        <Headings
          one={one}
          kind={kind}
          isEditable={mayAssign && isOpen}
          isAsked={mayAssign && isOpen && one.state !== 'CHECKING' && asksForColumns(one)}
          isBusy={!mayCheck}
          assign={(columns) => check.mutate({ columns })}
        />
      )}
      {hasRows ? <Rows one={one} kind={kind} /> : null}
    </>
  );
}
