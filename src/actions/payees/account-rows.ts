/** Judges the rows of a file of payees or of paying accounts (PYE-4, PYE-10). */

import type { RowRefusal } from '../../domain/imports/import.ts';
import type { AccountKind } from '../../domain/payees/bank-account.ts';
import { fault } from '../../domain/stations/naming-faults.ts';
import type { TableRow } from '../../files/table.ts';
import type { Store } from '../../store/store.ts';
import type { CheckedRow, RowVerdict } from '../imports/import-kind.ts';
import { refusalOf } from '../stations/find-named.ts';
import type { Judged } from './enter-accounts.ts';
import { judgeEntries } from './enter-accounts.ts';
import type { PayeeRequest, RowPayee } from './payee-rows.ts';
import { changesOfPayee, ownerIdOf, type PayeesInFile, requestOfPayee } from './payee-rows.ts';

export type AccountRequest = PayeeRequest & { readonly subjectId: string };
type Entry = RowPayee & { readonly subjectId: string };

/** @param read a row without faults has its account and its subject */
export async function judgeAccountRows<Name extends string>(
  store: Store,
  kind: AccountKind,
  read: readonly {
    row: TableRow<Name>;
    faults: RowRefusal[];
    payee: RowPayee | null;
    subjectId?: string | null | undefined;
  }[],
  inFile: PayeesInFile,
): Promise<CheckedRow<Name, AccountRequest>[]> {
  const rows = read.map(({ row, faults, payee, subjectId }) => ({
    row,
    faults,
    entry: faults.length > 0 ? null : { ...payee!, subjectId: subjectId! },
  }));
  const entries = rows.flatMap(({ entry }) => entry ?? []);
  const judged = await judgeEntries(store, kind, entries);
  const judgedOf = new Map(entries.map((entry, at) => [entry, judged[at]!]));
  return rows.map(({ row, faults, entry }) => ({
    row,
    verdict:
      entry === null
        ? refused(refusalOf(faults))
        : verdictOf(store, row.rowNo, entry, judgedOf.get(entry)!, inFile),
  }));
}

function verdictOf(
  store: Store,
  rowNo: number,
  entry: Entry,
  judged: Judged,
  inFile: PayeesInFile,
): RowVerdict<AccountRequest> {
  if (judged.outcome === 'REFUSED') return judged;
  const claim = inFile.claim(rowNo, `${entry.subjectId}:${ownerIdOf(judged)}`, entry);
  if (typeof claim === 'object') return refused(claim);
  const isHeld = judged.outcome === 'UNCHANGED' ? judged.inForce.status === 'HELD' : judged.hasHeldNumber;
  if (entry.failureKey !== undefined && isHeld) return refused(CARD_ON_HOLD);
  if (claim === 'SAME' || judged.outcome === 'UNCHANGED') return { outcome: 'UNCHANGED' };
  return {
    outcome: judged.outcome,
    request: { ...requestOfPayee(store, entry), subjectId: entry.subjectId },
    changes: changesOfPayee(entry, judged.before.at(-1)),
  };
}

function refused(refusal: RowRefusal): RowVerdict<AccountRequest> {
  return { outcome: 'REFUSED', refusal };
}

const CARD_ON_HOLD = fault(
  'CARD_ON_HOLD',
  'This is the card that is on hold. Enter another card. If this card works again, lift its hold on the household’s page.',
  '此卡就是已止付的那张卡。请填写其他银行卡；如该卡已恢复正常，请在农户页面解除止付。',
);
