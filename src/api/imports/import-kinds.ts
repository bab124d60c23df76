/** The requirements of each kind of import, and a template for it. */

import { z } from 'zod';
import { KINDS } from '../../actions/imports/kinds.ts';
import { columnsFor } from '../../actions/ledger/bill-table.ts';
import { IMPORT_KINDS } from '../../domain/imports/import.ts';
import { IMPORT_KIND_WORDS } from '../../domain/imports/import-words.ts';
import { PAYMENT_BASES } from '../../domain/ledger/payment-terms.ts';
import { LANGUAGES } from '../../domain/text.ts';
import { USER_ROLES } from '../../domain/users/user-role.ts';
import { RefusedError } from '../../errors/errors.ts';
import { TABLE_LIMITS } from '../../files/read-table.ts';
import { count, namedSchema, text } from '../fields.ts';
import { filter } from '../filters.ts';
import { download, show } from '../route.ts';
import { sendTable } from '../serve-list.ts';
import { importKindName } from './import-view.ts';

export const FILE_FILTERS = {
  format: filter.oneOf(['xlsx', 'csv'], 'Default: xlsx.'),
  lang: filter.oneOf(LANGUAGES, 'Language of the headings and messages. Default: from Accept-Language.'),
};

const BASIS_FILTER = {
  paymentBasis: filter.oneOf(
    PAYMENT_BASES,
    'The partner’s payment basis, which decides the heading of preRent. Default: RENT.',
  ),
};

const importKind = namedSchema(
  'ImportKind',
  z.strictObject({
    name: importKindName,
    role: z.enum(USER_ROLES),
    uploadRole: z
      .enum(USER_ROLES)
      .meta({ description: 'This role may upload a file, but is not enough to start the import.' }),
    needs: z.enum(['partner', 'partner-or-column', 'order', 'account']).meta({
      description:
        'What must be named with the file. With partner-or-column, the rows may name their partners. Rows with a payment reference need no order.',
    }),
    needsReason: z.boolean(),
    needsReasonToChange: z
      .boolean()
      .meta({ description: 'Signed-in users must give a reason if a row changes stored data.' }),
    columns: z.array(
      z.strictObject({
        name: text,
        heading: text,
        kind: z.enum(['text', 'code', 'amount', 'decimal', 'month', 'time']),
        required: z.boolean(),
        hint: text.nullable(),
      }),
    ),
  }),
);

const listKinds = show('GET /import-kinds', {
  id: 'listImportKinds',
  summary: 'List the kinds of import with their columns, and the limits of a file',
  duties: ['platform', 'treasury'],
  filters: BASIS_FILTER,
  answer: namedSchema(
    'ImportKinds',
    z.strictObject({ items: z.array(importKind), rowsMax: count, bytesMax: count }),
  ),
  read: async (_engine, { language }, { paymentBasis }) => ({
    items: Object.values(KINDS).map(
      ({
        name,
        role,
        uploadRole = role,
        needs,
        needsReason = false,
        needsReasonToChange = false,
        columns,
        hints,
        proposalHints,
      }) => ({
        name,
        role,
        uploadRole,
        needs,
        needsReason,
        needsReasonToChange,
        columns: Object.entries(columnsFor(columns, paymentBasis ?? 'RENT')).map(
          ([column, { heading, kind, required = false }]) => ({
            name: column,
            heading: heading[language],
            kind,
            required,
            hint: { ...hints, ...(paymentBasis === 'PROPOSAL' && proposalHints) }[column]?.[language] ?? null,
          }),
        ),
      }),
    ),
    rowsMax: TABLE_LIMITS.rowsMax,
    bytesMax: TABLE_LIMITS.bytesMax,
  }),
});

const template = download('GET /import-kinds/{kind}/template', {
  id: 'downloadImportTemplate',
  summary: 'Download an empty table with the headings of a kind; required columns have a star',
  publicIn: 'other',
  filters: { ...FILE_FILTERS, dateCells: filter.dateCells, ...BASIS_FILTER },
  async send(_engine, call, { format, lang, paymentBasis }) {
    const language = lang ?? call.language;
    const name = IMPORT_KINDS.find((kind) => kind === call.path.kind);
    if (name === undefined)
      throw new RefusedError('not-found', 'NO_SUCH_KIND', {
        en: `The kinds of import are ${IMPORT_KINDS.join(', ')}.`,
        zh: `可用的导入类型：${IMPORT_KINDS.join('、')}。`,
      });
    await sendTable(call.response, {
      name: { en: `${name}-template`, zh: `${IMPORT_KIND_WORDS[name].zh}模板` },
      format: format ?? 'xlsx',
      language,
      headings: Object.values(columnsFor(KINDS[name].columns, paymentBasis ?? 'RENT'))
        .filter(({ isOnlyExported }) => !isOnlyExported)
        .map(({ heading, required }) => `${heading[language]}${required === true ? '*' : ''}`),
      read: async () => ({ items: [], nextCursor: null }),
      cellsOf: () => [],
    });
  },
});

export const IMPORT_KIND_ROUTES = [listKinds, template] as const;
