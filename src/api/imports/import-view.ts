/** An import as the API shows it. */

import { z } from 'zod';
import { isCheckOutdated } from '../../actions/imports/import-table.ts';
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
  .meta({ description: 'For a bank statement: the id or the last four digits of the paying account.' });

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
    checkNo: count.meta({
      description: 'The number of the latest check of the file. Send it when you start the import.',
    }),
    isCheckOutdated: z.boolean().meta({
      description:
        'An earlier release has made this preview. Check the file again before you start the import.',
    }),
    progress: z.strictObject({ done: count, total: count }).nullable().meta({
      description: 'The progress of the running check or import, in rows. Null while the file is being read.',
    }),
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
          'The columns of the file. `name` is the field that a column is read into, or null if the column is not read. Samples of unread columns are masked unless the caller is a clerk; long numbers in them always are.',
      }),
    missingColumns: z
      .array(text)
      .meta({ description: 'Required columns that match no heading, or more than one heading.' }),
    notes: z.array(text),
    agreeingTotals: count.meta({
      description: 'How many of the notes only say that a total agrees with the rows.',
    }),
    paymentBasis: paymentBasis.nullable().meta({
      description: 'For the bills of one partner: the payment basis by which the headings were read.',
    }),
    warnings: z.array(text).meta({
      description:
        'Warnings that the import would do something other than the file suggests. Show them before the other results.',
    }),
    allPaid: z.boolean(),
    resultsConfirmedBecause: text.nullable(),
    batchNo: count.nullable(),
    bankLayout: text.nullable().meta({
      description:
        'Equal for result files with the same paying bank and headings. Null if the bank is not known.',
    }),
    unknownPartners: z.array(text).meta({
      description:
        'In a file of stations: up to 50 names that no partner has. Create these partners, and check again.',
    }),
    billFromMonth: text.nullable().meta({
      description:
        'The first month to bill from the file’s rent plans, as chosen or by default. Null: no rent plans are read.',
    }),
    ...questionFields,
    bankStatement: bankStatement.meta({
      description:
        'The details of the bank statement as a user entered them, or else as the file states them.',
    }),
    wholeMonths: z.strictObject({ firstDay: z.iso.date(), lastDay: z.iso.date() }).nullable().meta({
      description:
        'For a bank statement that states no period: the period to enter if the file covers whole months.',
    }),
    fittingBatchNos: z.array(count).nullable().meta({
      description:
        'For bank results: the batches of the order that fit the rows without a payment reference. Null: not known.',
    }),
    answeredBatches: z
      .array(
        z.strictObject({
          paymentOrderId: id,
          batchNo: count,
          transferCount: count,
          missingCount: count.meta({ description: 'The transfers for which the file has no row.' }),
          missingAmount: money,
          bookedLines: z.array(z.strictObject({ first: count, last: count })).meta({
            description:
              'The transfers for which the file would book a result, as ranges of their lines in the batch.',
          }),
        }),
      )
      .nullable()
      .meta({
        description: 'For bank results: the batches that the file has rows for. Null: not known.',
      }),
    doubles: z
      .strictObject({
        count,
        amount: money,
        firstLines: z.array(z.strictObject({ day: text, amount: money, counterparty: text.nullable() })),
      })
      .nullable()
      .meta({ description: 'Stored lines that this bank statement shows to be duplicates.' }),
    rows: z.strictObject({ CREATED: count, CHANGED: count, UNCHANGED: count, REFUSED: count }).meta({
      description: 'The number of rows by outcome: expected before the import, and actual after it.',
    }),
    pendingRows: count.meta({ description: 'Rows that are still to be processed.' }),
    ignoredHeadings: z.array(text).meta({ description: 'Columns of the file that are not imported.' }),
    createdBy: text,
    createTime: instant,
    /** Null until the import is started. */
    startedBy: text.nullable(),
    startTime: instant.nullable(),
    reason: text.nullable(),
    amount: money.nullable().meta({
      description: 'The total amount of the new and changed rows. Null: the rows contain no amounts.',
    }),
    proposedAmount: money.nullable().meta({
      description:
        'The total proposed amount of the new and changed bills. Null: they have no proposed amounts.',
    }),
    refusedAmount: money.nullable(),
    keptRows: count.meta({ description: 'Refused rows that the import keeps as unmatched results.' }),
    leftOutRows: count.meta({
      description: 'The rows that count as UNCHANGED because they are left out, with the code `LEFT_OUT`.',
    }),
    refusals: z.array(z.strictObject({ code: text, rows: count })),
    equalRows: z.strictObject({ all: count, losingVerdict: count }).meta({
      description:
        'The partner bills that count as CHANGED although their figures equal the stored figures, and how many of them lose their verdict.',
    }),
    isHandedOver: z
      .boolean()
      .meta({ description: 'A cashier uploaded the file, and only a clerk can start the import.' }),
    declinedBy: text
      .nullable()
      .meta({ description: 'Who declined to import this file. Checking the file again clears this field.' }),
    replacedBy: id
      .nullable()
      .meta({ description: 'For a preview: the later import that has settled all its open questions.' }),
    sameFileAs: id.nullable().meta({ description: 'An earlier import of the same file.' }),
    pushId: id.nullable().meta({ description: 'The push that was created from a partner’s file.' }),
    pushNo: id.nullable(),
    endTime: instant.nullable(),
    partners: sumsBy(text).meta({
      description: 'The new and changed rows by partner, if the rows name partners.',
    }),
    months: sumsBy(text).meta({ description: 'The new and changed rows by month.' }),
    consequences: sumsBy(z.enum(CONSEQUENCES)).meta({
      description:
        'The financial consequences of the import. If there are any, a signed-in user must give a reason.',
    }),
    failures: z.strictObject({ rows: count, amount: money }).nullable().meta({
      description:
        'The rows that will book a failed or returned payment. Null if there are none, or once the import has started.',
    }),
    undo: z.enum(UNDO_STATES).meta({
      description:
        'Whether the import can be undone. NOT_KEPT: an earlier release made the import and kept no former values.',
    }),
    undoId: id.nullable().meta({ description: 'The most recently started undo of this import.' }),
    undoesImportId: id.nullable().meta({
      description:
        'Set if this import undoes another import. CHANGED rows are then reverted, and REFUSED rows stay as they are.',
    }),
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
  const counted = (outcome: RowOutcome) => rowsOf(groups.filter((group) => group.outcome === outcome));
  const pending = rowsOf(groups.filter((group) => isCarriedOut(group) && !group.isDone));
  // Stored totals are those from before the start, until the import ends.
  const pendingRows = one.totals === null ? pending : Math.max(0, pending - one.progress);
  const rowsWith = ({ code }: { code: string }) => rowsOf(groups.filter((group) => group.code === code));
  return {
    id: one.id,
    partnerName: one.partnerName,
    rows: {
      CREATED: counted('CREATED'),
      CHANGED: counted('CHANGED'),
      UNCHANGED: counted('UNCHANGED'),
      REFUSED: counted('REFUSED'),
    },
    pendingRows,
    ignoredHeadings: one.ignoredHeadings.map(maskLongNumbers),
    createdBy: one.createdBy,
    createTime: isoInstant(one.createTime),
    startedBy: one.startedBy,
    startTime: instantOrNull(one.startTime),
    reason: one.reason,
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
    isCheckOutdated: one.state === 'CHECKED' && isCheckOutdated(one),
    progress: progressOf(one, pendingRows),
    refusal: refusal === null ? null : { code: refusal.code, message: show(refusal.message) },
    format: layout?.format ?? null,
    encoding: layout?.encoding ?? null,
    columns: showColumns(one, isClerk(call) ? store.secretKeys : null),
    missingColumns: layout?.missing ?? [],
    notes: (layout?.notes ?? []).map(show),
    agreeingTotals: (layout?.notes ?? []).filter(isAgreeingTotal).length,
    paymentBasis: layout?.basis ?? null,
    warnings: [one.outlook?.mixUp ?? [], layout?.warnings ?? one.outlook?.warnings ?? []]
      .flat()
      .map((warning) => warning[language]),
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
    fittingBatchNos: layout?.fittingBatchNos ? [...layout.fittingBatchNos] : null,
    answeredBatches: layout?.answeredBatches ? [...layout.answeredBatches] : null,
    bankLayout: one.choices?.bankLayout ?? null,
    resultsConfirmedBecause: one.choices?.statements.resultsConfirmedBecause ?? null,
    amount: amountOf(groups.filter(isWriting)),
    proposedAmount: amountOf(groups.filter(isWriting), 'proposed'),
    refusedAmount: amountOf(refused),
    keptRows: rowsOf(refused.filter(({ isKept }) => isKept)),
    leftOutRows: rowsWith({ code: 'LEFT_OUT' }),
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
    replacedBy: one.replacedById,
    sameFileAs: one.sameFileId,
    pushId: one.pushId,
    pushNo: one.pushNo,
    endTime: instantOrNull(one.endTime),
    partners: one.outlook?.partners ?? [],
    months: one.outlook?.months ?? [],
    consequences: one.outlook?.consequences ?? [],
    failures: one.startedBy === null ? (one.outlook?.failures ?? null) : null,
    undo: undoStateOf(one),
    undoId: one.undoId,
    undoesImportId: one.undoesImportId,
  };
}

function progressOf(one: ShownImport, pendingRows: number): ImportView['progress'] {
  if (one.isComplete === 0) return one.rowCount === null ? null : { done: one.progress, total: one.rowCount };
  const total = rowsOf(one.groups.filter(isCarriedOut));
  return { done: total - pendingRows, total };
}

/** Notes are stored without a code. */
function isAgreeingTotal({ en }: Text): boolean {
  return /^The total of “.* agrees with the rows: /s.test(en);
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
