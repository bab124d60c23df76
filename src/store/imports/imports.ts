/** Statements on an import itself. Every change of it, or of its rows, is committed while its row is locked. */

import type { Period } from '../../domain/bank/coverage.ts';
import type { Doubles } from '../../domain/bank/join-statement.ts';
import type { AskedQuestion } from '../../domain/imports/doubt.ts';
import type {
  ImportChoices,
  ImportKindName,
  ImportStatements,
  RowGroup,
  RowRefusal,
} from '../../domain/imports/import.ts';
import type { Outlook } from '../../domain/imports/outlook.ts';
import type { BasisChanges, PaymentBasis } from '../../domain/ledger/payment-terms.ts';
import type { AnsweredBatch } from '../../domain/payments/results/answered-batches.ts';
import type { Text } from '../../domain/text.ts';
import type { Db } from '../db.ts';
import { FileImport } from '../entities/import.ts';
import { PaymentOrderTable } from '../entities/payment.ts';
import { alias, assign, insertInto, is, pick, type RowOf, type Statement, sql } from '../statement.ts';
import { jsonOrNull } from '../text-in-sql.ts';

const i = alias(FileImport, 'i');
const imports = alias(FileImport);
const order = alias(PaymentOrderTable);

/** The columns that were read, and their meanings: the reader's `TableLayout`. */
export interface StoredLayout {
  readonly format: string;
  readonly encoding: string | null;
  readonly columns: readonly {
    readonly heading: string;
    readonly name: string | null;
    readonly samples: readonly string[];
    readonly years?: string;
  }[];
  /** The samples as a clerk sees them, encrypted. Then `columns` has them masked (SEC-2). */
  readonly sealedSamples?: string;
  /** When its questions were stored with their stations. After a check of release 0.6.0, a job does that (IMP-65). */
  readonly bindsQuestions?: 'check' | 'upgrade';
  /** Absent after a check of release 0.7.0 or earlier. */
  readonly checkVersion?: number;
  /** Its import lets waiting roofs be paid again, even if it writes no row. */
  readonly settlesEarlier?: true;
  readonly missing: readonly string[];
  readonly notes: readonly Text[];
  readonly questions?: readonly AskedQuestion[];
  /** For the bills of one partner: the basis by which the headings were read (AMT-9). */
  readonly basis?: PaymentBasis;
  readonly warnings?: readonly Text[];
  /** The partner's bases at the time of the check. */
  readonly basisChanges?: BasisChanges;
  /** The account, period and closing balance that an account statement has itself (REC-10). */
  readonly bankStatement?: ImportStatements;
  readonly wholeMonths?: Period;
  readonly doubles?: Doubles;
  /** The batches of the order that fit a result file's rows without a reference (IMP-50). */
  readonly fittingBatchNos?: readonly number[];
  /** The batches that a result file has rows for (IMP-53). */
  readonly answeredBatches?: readonly AnsweredBatch[];
  /** Present if rent plans are read: as it was chosen, or else the default. */
  readonly billFromMonth?: string;
  readonly unknownPartners?: readonly string[];
}

export const IMPORT_COLUMNS = sql`${pick(i, 'id', 'kind', 'partnerOrgId', 'paymentOrderId')},
  ${pick(i, 'createdBy', 'createTime', 'startedBy', 'startTime', 'reason', 'endTime', 'pushId')},
  ${pick(i, 'fileName', 'fileBytes', 'fileDigest', 'checkNo', 'isComplete', 'choices', 'layout')},
  ${pick(i, 'ignoredHeadings', 'rowCount', 'progress', 'totals', 'refusal')},
  ${pick(i, 'isMasked', 'fileRemovedBy', 'fileRemovedTime', 'outlook', 'keepsChanges', 'undoesImportId')}`;

interface ExactColumns {
  readonly kind: ImportKindName;
  readonly choices: ImportChoices | null;
  readonly layout: StoredLayout | null;
  readonly ignoredHeadings: readonly string[];
  readonly totals: readonly RowGroup[] | null;
  readonly outlook: Outlook | null;
  readonly refusal: RowRefusal | null;
}
export type StoredImport = Omit<RowOf<typeof IMPORT_COLUMNS>, keyof ExactColumns> & ExactColumns;

/** An upload that was interrupted is never shown. */
export const IS_SHOWN = sql`(${i.isComplete} = 1 OR ${i.checkNo} > 0)`;

export type NewImport = Pick<
  StoredImport,
  'kind' | 'partnerOrgId' | 'paymentOrderId' | 'fileName' | 'createdBy'
>;

/** @returns the id of the import, which is not shown yet */
export function insertImport(db: Db, one: NewImport, undoesImportId: string | null = null): Promise<string> {
  const { kind, partnerOrgId, paymentOrderId, fileName, createdBy } = one;
  const row = {
    kind,
    partnerOrgId,
    paymentOrderId,
    fileName,
    createdBy,
    ignoredHeadings: '[]',
    isMasked: 1,
    undoesImportId,
  };
  return db.insert(insertInto(FileImport, row));
}

/** Whether an import of this kind with the same bytes was started. */
export async function wasImportedAs(db: Db, kind: ImportKindName, digest: string): Promise<boolean> {
  const found = await db.maybeOne(
    sql`SELECT ${pick(i, 'id')} FROM ${i}
         WHERE ${i.fileDigest} = ${digest} AND ${is(i.kind, kind)} AND ${i.startedBy} IS NOT NULL LIMIT 1`,
  );
  return found !== null;
}

export async function findImport(db: Db, id: string): Promise<StoredImport | null> {
  const found = await db.maybeOne(
    sql`SELECT ${IMPORT_COLUMNS} FROM ${i} WHERE ${i.id} = ${id} AND ${IS_SHOWN}`,
  );
  return found as StoredImport | null;
}

/** Also finds an import that is not shown yet. */
export async function lockImport(db: Db, id: string): Promise<StoredImport | null> {
  const found = await db.maybeOne(sql`SELECT ${IMPORT_COLUMNS} FROM ${i} WHERE ${i.id} = ${id} FOR UPDATE`);
  return found as StoredImport | null;
}

async function changeImport(
  db: Db,
  what: string,
  id: string,
  set: Statement,
  only: Statement,
): Promise<void> {
  await db.changeExactly(1, what, sql`UPDATE ${imports} SET ${set} WHERE ${imports.id} = ${id} AND ${only}`);
}

const IS_NOT_STARTED = sql`${imports.startTime} IS NULL`;
const isChecking = (checkNo: number) => sql`${imports.checkNo} = ${checkNo} AND ${imports.isComplete} = 0`;

export function recordFile(db: Db, id: string, file: { bytes: number; digest: string }): Promise<void> {
  const set = sql`${imports.fileBytes} = ${file.bytes}, ${imports.fileDigest} = ${file.digest}`;
  return changeImport(db, 'recording the file of an import', id, set, IS_NOT_STARTED);
}

export function recordChoices(db: Db, id: string, choices: ImportChoices): Promise<void> {
  const set = sql`${imports.choices} = ${JSON.stringify(choices)}`;
  return changeImport(db, 'recording the choices for an import', id, set, IS_NOT_STARTED);
}

/** Forgets the result of the check before. */
export function beginCheck(db: Db, id: string, checkNo: number, choices: ImportChoices): Promise<void> {
  const set = sql`${imports.checkNo} = ${checkNo}, ${imports.choices} = ${JSON.stringify(choices)},
    ${imports.isComplete} = 0, ${imports.totals} = NULL, ${imports.outlook} = NULL, ${imports.refusal} = NULL, ${imports.rowCount} = NULL,
    ${imports.progress} = 0`;
  return changeImport(db, 'beginning the check of an import', id, set, IS_NOT_STARTED);
}

export function recordLayoutIfChecking(
  db: Db,
  { id, checkNo }: Pick<StoredImport, 'id' | 'checkNo'>,
  layout: StoredLayout | null,
  rowCount: number,
): Promise<void> {
  const ignored = (layout?.columns ?? []).filter(({ name }) => name === null).map(({ heading }) => heading);
  const set = sql`${imports.layout} = ${jsonOrNull(layout)}, ${imports.rowCount} = ${rowCount},
    ${imports.ignoredHeadings} = ${JSON.stringify(ignored)}, ${imports.progress} = 0`;
  return changeImport(db, 'recording what an import has read', id, set, isChecking(checkNo));
}

export function recordOutlookIfChecking(
  db: Db,
  { id, checkNo }: Pick<StoredImport, 'id' | 'checkNo'>,
  outlook: Outlook,
): Promise<void> {
  return changeImport(
    db,
    'recording what an import would do',
    id,
    sql`${imports.outlook} = ${JSON.stringify(outlook)}`,
    isChecking(checkNo),
  );
}

export function recordProgress(db: Db, id: string, rows: number | Statement): Promise<void> {
  const set = sql`${imports.progress} = ${rows}`;
  return changeImport(db, 'recording the progress of an import', id, set, sql`${imports.endTime} IS NULL`);
}

/** @throws RowCountError if the import has ended meanwhile */
export function addProgress(db: Db, id: string, rows: number): Promise<void> {
  return recordProgress(db, id, sql`${imports.progress} + ${rows}`);
}

export interface ImportResult {
  readonly totals: readonly RowGroup[];
  readonly refusal: RowRefusal | null;
}

function setResult({ totals, refusal }: ImportResult): Statement {
  return sql`${imports.totals} = ${JSON.stringify(totals)}, ${imports.refusal} = ${jsonOrNull(refusal)},
    ${imports.progress} = 0`;
}

export function endCheckIfChecking(
  db: Db,
  { id, checkNo }: Pick<StoredImport, 'id' | 'checkNo'>,
  result: ImportResult,
): Promise<void> {
  const set = sql`${setResult(result)}, ${imports.isComplete} = 1`;
  return changeImport(db, 'ending the check of an import', id, set, isChecking(checkNo));
}

export function startIfChecked(
  db: Db,
  id: string,
  start: Pick<StoredImport, 'startedBy' | 'reason'>,
): Promise<void> {
  const set = sql`${imports.startedBy} = ${start.startedBy},
    ${assign(imports, { reason: start.reason })}, ${imports.startTime} = NOW(3), ${imports.keepsChanges} = 1`;
  return changeImport(
    db,
    'starting an import',
    id,
    set,
    sql`${IS_NOT_STARTED} AND ${imports.isComplete} = 1`,
  );
}

/** In the transaction that accepts the push, so that the station stage keeps what each row replaces (UND-1). */
export function recordPushIfRunning(db: Db, id: string, pushId: string): Promise<void> {
  return changeImport(
    db,
    'recording the push of an import',
    id,
    sql`${imports.pushId} = ${pushId}`,
    sql`${imports.endTime} IS NULL`,
  );
}

export function endIfRunning(db: Db, id: string, result: ImportResult, pushId: string | null): Promise<void> {
  const set = sql`${setResult(result)}, ${imports.pushId} = ${pushId}, ${imports.endTime} = NOW(3)`;
  const isRunning = sql`${imports.startTime} IS NOT NULL AND ${imports.endTime} IS NULL`;
  return changeImport(db, 'ending an import', id, set, isRunning);
}

/** People know an order by its number, programs by its id. */
export function findOrderNamed(db: Db, named: { readonly orderNo: string; readonly id: string | null }) {
  return db.maybeOne(
    sql`SELECT ${pick(order, 'id', 'partnerOrgId')} FROM ${order}
         WHERE (${order.orderNo} = ${named.orderNo} OR ${order.id} = ${named.id}) AND ${order.deleted} = 0 LIMIT 1`,
  );
}
