/** Upload a file, follow its check, assign its headings, and start its import. */

import type { Request } from 'express';
import { z } from 'zod';
import { declineCopies, declineImport } from '../../actions/imports/decline-import.ts';
import { KINDS } from '../../actions/imports/kinds.ts';
import { receiveImport } from '../../actions/imports/receive-import.ts';
import { requestCheck, startImport } from '../../actions/imports/request-import.ts';
import { showColumns } from '../../actions/imports/samples.ts';
import { LIKELY_ANSWERS } from '../../domain/imports/doubt.ts';
import { IMPORT_KINDS } from '../../domain/imports/import.ts';
import { IMPORT_KIND_WORDS, IMPORT_STATE_WORDS } from '../../domain/imports/import-words.ts';
import { isPriceName } from '../../domain/rent-plans/lease-columns.ts';
import { RefusedError } from '../../errors/errors.ts';
import { normaliseHeading, TABLE_LIMITS, tooManyBytes } from '../../files/read-table.ts';
import { asOneOf, malformed } from '../../http/query.ts';
import { listImports, type ShownImport } from '../../store/imports/import-lists.ts';
import { checkReason } from '../access/require-reason.ts';
import { checkRole } from '../access/require-role.ts';
import { billMonth } from '../body-fields.ts';
import { filter } from '../filters.ts';
import { column } from '../headings.ts';
import { readIdCursor } from '../list-parameters.ts';
import { reasonForAudit } from '../reason-body.ts';
import { type Call, command, list, show, upload } from '../route.ts';
import { checkChangeover, checkImporter, checkReader } from './import-duties.ts';
import { givenAnswers } from './import-questions.ts';
import {
  accountName,
  bankStatement,
  fileImport,
  getImport,
  importView,
  leaseYears,
  statedValues,
} from './import-view.ts';

/** The kind of the import decides which of the two is needed. */
export const BY_KIND = { role: 'clerk', orRoles: ['operator'] } as const;
export const BEFORE_START = { role: 'clerk', orRoles: ['operator', 'cashier'] } as const;

/** A person who only uploads this kind works on their own files alone. @throws RefusedError */
function checkPreparer(call: Call, { kind, createdBy }: Pick<ShownImport, 'kind' | 'createdBy'>): void {
  const { operator } = call;
  const { role, uploadRole = role } = KINDS[kind];
  const isUploader = createdBy === operator.name && operator.roles.includes(uploadRole);
  checkImporter(call, { kind, createdBy }, isUploader ? uploadRole : role);
}

const uploadImport = upload('POST /imports', {
  ...BEFORE_START,
  id: 'uploadImport',
  summary: 'Upload a file; a worker checks it, and nothing is changed before the import is started',
  duties: ['platform', 'treasury'],
  status: 202,
  filters: {
    kind: filter.oneOf(IMPORT_KINDS, 'Required. GET /import-kinds says what each kind needs.'),
    partner: filter.text('The code or id of the partner to which the file belongs.'),
    order: filter.text(
      'For the bank’s results: the number or id of the payment order. Rows with a reference need none.',
    ),
    account: accountName,
    answers: filter.oneOf(
      ['likely', 'review'],
      'Both values fill in the likely answers, as the console does. Without this, no question has a preset answer.',
    ),
    fileName: filter.text('The name under which the file is shown.'),
  },
  answer: fileImport,
  async run({ store }, { kind: name, account, answers, ...named }, call) {
    const { request, operator } = call;
    if (name === null) throw malformed('kind', asOneOf(IMPORT_KINDS));
    const kind = KINDS[name];
    checkPreparer(call, { kind: name, createdBy: operator.name });
    const importId = await receiveImport(store, {
      ...named,
      kind,
      importer: operator,
      content: fileOf(request),
    });
    const statements = { ...(account !== null && { account }), ...(answers && { answers: LIKELY_ANSWERS }) };
    const isHandedOver = operator.duty === undefined && !operator.roles.includes(kind.role);
    await requestCheck(store, importId, { statements, isHandedOver });
    const stored = await getImport(store, importId);
    if (isHandedOver) await declineCopies(store, stored);
    return importView(store, stored, call);
  },
});

/** The request stays open after a refusal, so that the refusal can be sent. @throws RefusedError */
export async function* fileOf(request: Request): AsyncGenerator<Uint8Array> {
  if (Number(request.headers['content-length'] ?? 0) > TABLE_LIMITS.bytesMax) throw tooManyBytes();
  if (request.is('multipart') || (request.headers['content-encoding'] ?? 'identity') !== 'identity')
    throw new RefusedError('unsupported', 'UNREADABLE_FILE', {
      en: 'Send the file itself as the body: not as a form, and not compressed.',
      zh: '请直接将文件作为请求体发送，不要使用表单或压缩。',
    });
  try {
    yield* request.iterator({ destroyOnReturn: false });
  } catch {
    throw new RefusedError('malformed', 'BODY_INCOMPLETE', {
      en: 'The connection was closed before the file was complete. Upload it again.',
      zh: '连接在文件传输完成前断开，请重新上传。',
    });
  }
}

const HEADINGS_MAX = 1000;

const checkImport = command('POST /imports/{id}/checks', {
  ...BEFORE_START,
  id: 'checkImport',
  summary:
    'Check the file again with column assignments, answers or declarations; omitted settings keep their values',
  duties: ['platform', 'treasury'],
  status: 202,
  body: z.strictObject({
    columns: z
      .array(
        z.strictObject({
          heading: z.string().max(1000),
          name: z.string().max(64).nullable(),
          years: leaseYears.optional(),
        }),
      )
      .max(HEADINGS_MAX)
      .default([])
      .meta({
        description:
          'The field that each heading is read into, or null to ignore the column. Remembered for the partner and the kind of import.',
      }),
    answers: givenAnswers,
    allPaid: z
      .boolean()
      .optional()
      .meta({ description: 'The bank’s file lists only payments that succeeded.' }),
    batchNo: z
      .int()
      .min(1)
      .optional()
      .meta({ description: 'The batch of the order to which rows without a payment reference belong.' }),
    bankStatement: bankStatement
      .optional()
      .meta({ description: 'Replaces the period and the closing balance of the bank statement.' }),
    billFromMonth: billMonth.optional().meta({
      description:
        'The first month to bill by the rent plans of the file. Default: the month before the present one.',
    }),
    resultsConfirmedBecause: reasonForAudit.nullable().optional().meta({
      description: 'Why the results belong to this order, although its bills had results in an earlier one.',
    }),
  }),
  answer: fileImport,
  async run(
    { store },
    {
      columns,
      answers,
      allPaid,
      batchNo,
      billFromMonth,
      bankStatement: stated,
      resultsConfirmedBecause: because,
    },
    call,
  ) {
    const stored = await getImport(store, call.path.id);
    const { id } = stored;
    checkPreparer(call, stored);
    if (stored.createdBy !== call.operator.name && revealsNumbers(stored, columns))
      checkRole(call.request, 'clerk');
    const choices = {
      assignments: Object.fromEntries(
        columns.map(({ heading, name, years }) => [
          heading,
          name && years && isPriceName(name) ? `${name} ${years}` : name,
        ]),
      ),
      statements: {
        ...(answers && { answers }),
        ...(allPaid === undefined ? {} : { allPaid }),
        ...(billFromMonth && { billFromMonth }),
        ...(stated && statedValues({ account: stored.choices?.statements.account, ...stated })),
        ...(batchNo === undefined ? {} : { batchNo }),
        ...(because === undefined ? {} : { resultsConfirmedBecause: because ?? undefined }),
      },
    };
    await requestCheck(store, id, choices, call.operator.name);
    return importView(store, await getImport(store, id), call);
  },
});

/** A column of account or ID numbers that is read as a station number would be shown whole (SEC-3). */
function revealsNumbers(
  stored: ShownImport,
  assigned: readonly { readonly heading: string; readonly name: string | null }[],
): boolean {
  const withNumbers = showColumns(stored, null).filter(({ samples }) =>
    samples.some((one) => /\*{4}\d/.test(one)),
  );
  return assigned.some(
    ({ heading, name }) =>
      name !== null &&
      KINDS[stored.kind].columns[name]?.isSecret !== true &&
      KINDS[stored.kind].columns[name]?.isPrivate !== true &&
      withNumbers.some((column) => normaliseHeading(column.heading) === normaliseHeading(heading)),
  );
}

const start = command('POST /imports/{id}/start', {
  ...BY_KIND,
  id: 'startImport',
  summary: 'Start an import that was checked; refused rows are left out',
  duties: ['platform', 'treasury'],
  status: 202,
  body: z.strictObject({
    reason: reasonForAudit.optional(),
    checkNo: z.int().min(0).optional().meta({
      description:
        'The number of the check that you reviewed. The import does not start if the file was checked again since.',
    }),
  }),
  answer: fileImport,
  async run({ store }, { reason, checkNo }, call) {
    const { path, request, operator, language } = call;
    const stored = await getImport(store, path.id);
    checkImporter(call, stored);
    if (stored.startedBy === null) await checkChangeover(store, call, stored);
    const { id, kind, rows, consequences, undoesImportId } = importView(store, stored, call);
    const { needsReason, needsReasonToChange } = KINDS[kind];
    // Plans write our bills, also if they stand in a file of stations.
    if ((await getImport(store, undoesImportId ?? id)).layout?.billFromMonth)
      checkRole(request, 'clerk', ['platform']);
    if (needsReason || consequences.length > 0 || (needsReasonToChange && rows.CHANGED > 0))
      checkReason(request, reason);
    await startImport(store, { importId: id, importer: operator, reason: reason ?? null, checkNo, language });
    return importView(store, await getImport(store, id), call);
  },
});

const decline = command('POST /imports/{id}/decline', {
  ...BEFORE_START,
  id: 'declineImport',
  summary:
    'Decline to import a file, or the remaining questions of an ended import; they leave the inbox and stop no payment',
  duties: ['platform', 'treasury'],
  body: z.strictObject({
    reason: reasonForAudit.optional().meta({ description: 'Required if the import has ended.' }),
  }),
  answer: fileImport,
  async run({ store }, { reason }, call) {
    const { id, ...stored } = await getImport(store, call.path.id);
    checkPreparer(call, stored);
    await declineImport(store, id, call.operator.name, reason);
    return importView(store, await getImport(store, id), call);
  },
});

const listAll = list('GET /imports', {
  id: 'listImports',
  summary: 'List imports, newest first',
  duties: ['platform', 'treasury'],
  filters: {
    kind: filter.oneOf(IMPORT_KINDS, 'Only imports of this kind. Required with a limited token.'),
    partnerOrgId: filter.partnerOrgId,
    paymentOrderId: filter.id('Only results for this payment order.'),
  },
  item: fileImport,
  pageName: 'Imports',
  file: {
    name: { en: 'imports', zh: '导入记录' },
    columns: [
      'id',
      'kind',
      'partnerName',
      'orderNo',
      column('fileName', 'File', '文件'),
      'createTime',
      'state',
      'amount',
      'startedBy',
    ],
    words: { kind: IMPORT_KIND_WORDS, state: IMPORT_STATE_WORDS },
  },
  async read({ store }, given, { cursor, limit }, call) {
    if (given.kind !== null) checkReader(call, given.kind);
    else if (call.operator.duty !== undefined) throw malformed('kind', asOneOf(IMPORT_KINDS));
    const { items, nextCursor } = await listImports(store, given, { beforeId: readIdCursor(cursor), limit });
    return { items: items.map((one) => importView(store, one, call)), nextCursor };
  },
});

const showOne = show('GET /imports/{id}', {
  id: 'showImport',
  summary: 'Show what an import has read, its totals and its progress',
  duties: ['platform', 'treasury'],
  answer: fileImport,
  async read({ store }, call) {
    const stored = await getImport(store, call.path.id);
    checkReader(call, stored.kind);
    return importView(store, stored, call);
  },
});

export const IMPORT_ROUTES = [uploadImport, listAll, showOne, checkImport, start, decline] as const;
