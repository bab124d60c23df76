/** An import as the API shows it. */

import { z } from 'zod';
import { noSuchImport } from '../../actions/imports/refusals.ts';
import { undoStateOf } from '../../actions/imports/request-undo.ts';
import { maskText, showColumns } from '../../actions/imports/samples.ts';
import { NO_PARTNER } from '../../domain/ids.ts';
import {
  EQUAL_FIGURES,
  EQUAL_LOSES_VERDICT,
  IMPORT_KINDS,
  type ImportStatements,
  type RowGroup,
  type RowOutcome,
  WRITING_OUTCOMES,
} from '../../domain/imports/import.ts';
import { IMPORT_STATES } from '../../domain/imports/import-state.ts';
import { CONSEQUENCES } from '../../domain/imports/outlook.ts';
import { UNDO_STATES } from '../../domain/imports/undo.ts';
import { maskCardNumbers, maskLongNumbers } from '../../domain/masked.ts';
import { moneyText, sumOf } from '../../domain/money.ts';
import type { Text } from '../../domain/text.ts';
import type { Db } from '../../store/db.ts';
import { type ShownImport, showImport } from '../../store/imports/import-lists.ts';
import { instantOrNull, isoInstant } from '../../store/instant.ts';
import type { Store } from '../../store/store.ts';
import { count, id, instant, money, namedSchema, partnerName, text } from '../fields.ts';
import { paymentBasis } from '../ledger/fields.ts';
import { readPathId } from '../refusals.ts';
import type { Answer, Call } from '../route.ts';
import { message } from '../schema-texts.ts';
import { questionFields, questionsView } from './import-questions.ts';

export const importKindName = namedSchema('ImportKindName', z.enum(IMPORT_KINDS));

/** The fields that imports of station mappings have too. */
export const sharedFields = {
  rows: z.strictObject({ CREATED: count, CHANGED: count, UNCHANGED: count, REFUSED: count }).meta({
    description: 'The number of rows by outcome: expected before the import, and actual after it.',
  }),
  pendingRows: count.meta({ description: 'Rows that are still to be carried out.' }),
  ignoredHeadings: z.array(text).meta({ description: 'Columns of the file that are not imported.' }),
  createdBy: text,
  createTime: instant,
  /** Null until the import is started. */
  startedBy: text.nullable(),
  startTime: instant.nullable(),
  reason: text.nullable(),
};

export const leaseYears = z
  .string()
  .regex(/^[1-9][0-9]?-([1-9][0-9]?)?$/)
  .meta({ description: 'For a price: the years of the lease, such as `1-10`, or `11-` up to its end.' });

export const accountName = z
  .string()
  .refine(
    (value) => /^\d{1,19}$/.test(value) && maskCardNumbers(value) === value,
    message({ en: 'as an id, or as the last four digits', zh: '编号或账号后四位' }),
  )
  .meta({ description: 'For an account statement: the id or the last four digits of the paying account.' });

export const bankStatement = z
  .strictObject({
    account: accountName,
    firstDay: z.iso.date(),
    lastDay: z.iso.date(),
    closingBalance: z.string().regex(/^-?\d{1,15}(\.\d{1,2})?$/),
  })
  .partial();

export function statedValues({
  account,
  firstDay,
  lastDay,
  closingBalance,
}: ImportStatements): z.output<typeof bankStatement> {
  return { account, firstDay, lastDay, closingBalance };
}

const sumsBy = <Name extends z.ZodType>(name: Name) =>
  z.array(z.strictObject({ name, rows: count, amount: money.nullable() }));

export const fileImport = namedSchema(
  'Import',
  z.strictObject({
    id,
    kind: importKindName,
    partnerOrgId: id.nullable().meta({ description: 'Null: the rows name their partners.' }),
    partnerName,
    paymentOrderId: id.nullable(),
    orderNo: text.nullable(),
    fileName: text.nullable(),
    fileBytes: count.nullable().meta({ description: 'Null: the file was not kept, or was removed.' }),
    fileRemovedBy: text.nullable(),
    fileRemovedTime: instant.nullable(),
    state: z.enum(IMPORT_STATES).meta({
      description:
        'CHECKED: nothing has been changed yet. REFUSED: the whole file is refused; `refusal` says why.',
    }),
    checkNo: count.meta({ description: 'Counts the checks. Send it with the start.' }),
    progress: z
      .strictObject({ done: count, total: count })
      .nullable()
      .meta({ description: 'In rows, of the running check or import. Null while the file is being read.' }),
    refusal: z.strictObject({ code: text, message: text }).nullable(),
    format: text.nullable(),
    encoding: text.nullable(),
    columns: z
      .array(
        z.strictObject({
          heading: text,
          name: text.nullable(),
          samples: z.array(text),
          years: leaseYears.optional(),
        }),
      )
      .meta({
        description:
          'The columns of the file. `name` says as what each is read; null: not at all. Samples of unread columns are masked unless a clerk asks; long numbers in them always are.',
      }),
    missingColumns: z
      .array(text)
      .meta({ description: 'Required columns that no heading, or several, mean.' }),
    notes: z.array(text),
    paymentBasis: paymentBasis
      .nullable()
      .meta({ description: 'For the bills of one partner: the basis by which the headings were read.' }),
    warnings: z
      .array(text)
      .meta({ description: 'The import would do something else than the file suggests. Show them first.' }),
    allPaid: z.boolean(),
    resultsConfirmedBecause: text.nullable(),
    batchNo: count.nullable(),
    unknownPartners: z.array(text).meta({
      description: 'In a file of stations: up to 50 names that no partner has. Create them, and check again.',
    }),
    billFromMonth: text
      .nullable()
      .meta({ description: 'As chosen, or the default. Null: no rent plans are read.' }),
    ...questionFields,
    bankStatement: bankStatement.meta({ description: 'As entered, or else as the file says.' }),
    wholeMonths: z.strictObject({ firstDay: z.iso.date(), lastDay: z.iso.date() }).nullable().meta({
      description: 'For an account statement without a period: the one to enter if it has whole months.',
    }),
    doubles: z
      .strictObject({
        count,
        amount: money,
        firstLines: z.array(z.strictObject({ day: text, amount: money, counterparty: text.nullable() })),
      })
      .nullable()
      .meta({ description: 'Stored lines that this account statement shows to be there twice.' }),
    ...sharedFields,
    amount: money.nullable().meta({ description: 'Of the new and changed rows. Null: they have no money.' }),
    proposedAmount: money
      .nullable()
      .meta({ description: 'The proposals of the new and changed bills. Null: they have none.' }),
    refusedAmount: money.nullable(),
    keptRows: count.meta({ description: 'Refused rows that the import keeps as unmatched results.' }),
    refusals: z.array(z.strictObject({ code: text, rows: count })),
    equalRows: z.strictObject({ all: count, losingVerdict: count }).meta({
      description:
        'The CHANGED bills of a partner that have the stored figures, and those of them whose verdict ends.',
    }),
    isHandedOver: z
      .boolean()
      .meta({ description: 'A cashier has uploaded it, and only a clerk can start it.' }),
    declinedBy: text
      .nullable()
      .meta({ description: 'Who does not want this file. A new check takes that back.' }),
    sameFileAs: id.nullable().meta({ description: 'An earlier import of the same file.' }),
    pushId: id.nullable().meta({ description: 'The push that a partner’s file has become.' }),
    pushNo: id.nullable(),
    endTime: instant.nullable(),
    partners: sumsBy(text).meta({
      description: 'The new and changed rows of the check, if they name partners.',
    }),
    months: sumsBy(text).meta({ description: 'The same rows by month.' }),
    consequences: sumsBy(z.enum(CONSEQUENCES)).meta({
      description: 'What follows for money. With any, a signed-in person must give a reason.',
    }),
    undo: z
      .enum(UNDO_STATES)
      .meta({ description: 'Whether it can be undone. NOT_KEPT: an earlier release has made it.' }),
    undoId: id.nullable().meta({ description: 'Its latest undo that was started.' }),
    undoesImportId: id
      .nullable()
      .meta({ description: 'If this is an undo: CHANGED rows are taken back, and REFUSED ones stay.' }),
  }),
);
export type ImportView = Answer<typeof fileImport>;

/** @throws RefusedError */
export async function getImport(db: Db, pathId: string): Promise<ShownImport> {
  const found = await showImport(db, readPathId(pathId, noSuchImport));
  if (found === null) throw noSuchImport(pathId);
  return found;
}

/** Only a clerk gets the private values of a file (SEC-3). */
export function isClerk({ operator }: Pick<Call, 'operator'>): boolean {
  return operator.roles.includes('clerk');
}

export function importView(
  store: Store,
  one: ShownImport,
  call: Pick<Call, 'operator' | 'language'>,
): ImportView {
  const { language } = call;
  // An earlier release has stored these texts as the file had them.
  const show = (text: Text) => (one.isMasked === 1 ? text : maskText(text))[language];
  const { layout, refusal, groups } = one;
  const doubles = layout?.doubles;
  const refused = groups.filter(({ outcome }) => outcome === 'REFUSED');
  const shared = sharedView(one);
  const rowsWith = ({ code }: { code: string }) => rowsOf(groups.filter((group) => group.code === code));
  return {
    ...shared,
    kind: one.kind,
    partnerOrgId: one.partnerOrgId === NO_PARTNER ? null : one.partnerOrgId,
    paymentOrderId: one.paymentOrderId,
    orderNo: one.orderNo,
    fileName: one.fileName && maskCardNumbers(one.fileName),
    fileBytes: one.fileBytes,
    fileRemovedBy: one.fileRemovedBy,
    fileRemovedTime: instantOrNull(one.fileRemovedTime),
    state: one.state,
    checkNo: one.checkNo,
    progress: progressOf(one, shared.pendingRows),
    refusal: refusal === null ? null : { code: refusal.code, message: show(refusal.message) },
    format: layout?.format ?? null,
    encoding: layout?.encoding ?? null,
    columns: showColumns(one, isClerk(call) ? store.secretKeys : null),
    missingColumns: layout?.missing ?? [],
    notes: (layout?.notes ?? []).map(show),
    paymentBasis: layout?.basis ?? null,
    warnings: [one.outlook?.mixUp ?? [], layout?.warnings ?? []].flat().map((warning) => warning[language]),
    allPaid: one.choices?.statements.allPaid ?? false,
    bankStatement: statedValues({ ...layout?.bankStatement, ...one.choices?.statements }),
    wholeMonths: layout?.wholeMonths ?? null,
    doubles: doubles
      ? { count: doubles.lineIds.length, amount: doubles.amount, firstLines: doubles.firstLines }
      : null,
    unknownPartners: [...(layout?.unknownPartners ?? [])],
    billFromMonth: layout?.billFromMonth ?? null,
    ...questionsView(one, language, isClerk(call) ? store.secretKeys : null),
    batchNo: one.choices?.statements.batchNo ?? null,
    resultsConfirmedBecause: one.choices?.statements.resultsConfirmedBecause ?? null,
    amount: amountOf(groups.filter(isWriting)),
    proposedAmount: amountOf(groups.filter(isWriting), 'proposed'),
    refusedAmount: amountOf(refused),
    keptRows: rowsOf(refused.filter(({ isKept }) => isKept)),
    refusals: [...Map.groupBy(refused, ({ code }) => code!)].map(([code, all]) => ({
      code,
      rows: rowsOf(all),
    })),
    equalRows: {
      all: rowsWith(EQUAL_FIGURES) + rowsWith(EQUAL_LOSES_VERDICT),
      losingVerdict: rowsWith(EQUAL_LOSES_VERDICT),
    },
    isHandedOver: one.choices?.isHandedOver ?? false,
    declinedBy: (one.startedBy === null && one.choices?.declinedBy) || null,
    sameFileAs: one.sameFileId,
    pushId: one.pushId,
    pushNo: one.pushNo,
    endTime: instantOrNull(one.endTime),
    partners: one.outlook?.partners ?? [],
    months: one.outlook?.months ?? [],
    consequences: one.outlook?.consequences ?? [],
    undo: undoStateOf(one),
    undoId: one.undoId,
    undoesImportId: one.undoesImportId,
  };
}

export function sharedView(one: ShownImport) {
  const counted = (outcome: RowOutcome) => rowsOf(one.groups.filter((group) => group.outcome === outcome));
  const pending = rowsOf(one.groups.filter((group) => isCarriedOut(group) && !group.isDone));
  return {
    id: one.id,
    partnerName: one.partnerName,
    rows: {
      CREATED: counted('CREATED'),
      CHANGED: counted('CHANGED'),
      UNCHANGED: counted('UNCHANGED'),
      REFUSED: counted('REFUSED'),
    },
    // Stored totals are those from before the start, until the import ends.
    pendingRows: one.totals === null ? pending : Math.max(0, pending - one.progress),
    ignoredHeadings: one.ignoredHeadings.map(maskLongNumbers),
    createdBy: one.createdBy,
    createTime: isoInstant(one.createTime),
    startedBy: one.startedBy,
    startTime: instantOrNull(one.startTime),
    reason: one.reason,
  };
}

function progressOf(one: ShownImport, pendingRows: number): ImportView['progress'] {
  if (one.isComplete === 0) return one.rowCount === null ? null : { done: one.progress, total: one.rowCount };
  const total = rowsOf(one.groups.filter(isCarriedOut));
  return { done: total - pendingRows, total };
}

function isWriting({ outcome }: RowGroup): boolean {
  return WRITING_OUTCOMES.includes(outcome);
}

function isCarriedOut(group: RowGroup): boolean {
  return isWriting(group) || group.isKept === true;
}

function rowsOf(groups: readonly RowGroup[]): number {
  return groups.reduce((total, { rows }) => total + rows, 0);
}

function amountOf(groups: readonly RowGroup[], name: 'amount' | 'proposed' = 'amount'): string | null {
  const amounts = groups.flatMap((group) => group[name] ?? []);
  return amounts.length === 0 ? null : moneyText(sumOf(amounts));
}
