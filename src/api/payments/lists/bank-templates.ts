/** Shows and saves the bank template of a paying account (TRF-4). */
import { z } from 'zod';
import { noSuchAccount } from '../../../actions/payees/refusals.ts';
import {
  getPayingAccount,
  proposeLayout,
  saveTemplate,
} from '../../../actions/payments/lists/bank-templates.ts';
import { BANK_PRESETS } from '../../../domain/payments/lists/bank-presets.ts';
import {
  BANK_FILE_DELIMITERS,
  BANK_FILE_ENCODINGS,
  BANK_FILE_FORMATS,
  BATCH_TRANSFERS_MAX,
  TEMPLATE_LIMITS,
} from '../../../domain/payments/lists/bank-template.ts';
import { COLUMN_CONTENTS } from '../../../domain/payments/lists/column-words.ts';
import { MARKS } from '../../../domain/payments/lists/template-marks.ts';
import { SHEET_NAME_LENGTH_MAX } from '../../../files/write/names.ts';
import { findLayout, findOwnLayout, templateIdOf } from '../../../store/payments/lists/bank-templates.ts';
import { namedSchema } from '../../fields.ts';
import { bankAccount, getAccount } from '../../payees/account-view.ts';
import { readFileBody } from '../../read-body.ts';
import { command, show, upload } from '../../route.ts';

const cell = z.string().max(TEMPLATE_LIMITS.textLength);
const column = z.strictObject({
  heading: cell,
  content: z.enum(COLUMN_CONTENTS),
  text: cell.default('').meta({
    description:
      'The text of a CONSTANT column, the text of a SAME_BANK column for a payee at the same bank, or a default location.',
  }),
  otherText: cell
    .default('')
    .meta({ description: 'The text of a SAME_BANK column for a payee at another bank.' }),
  lengthMax: z.int().min(1).optional().meta({
    description: 'The maximum length in characters. Only a PURPOSE column is truncated to this length.',
  }),
});
const rows = z
  .array(z.array(cell).max(TEMPLATE_LIMITS.columns))
  .max(TEMPLATE_LIMITS.titleRows)
  .meta({
    description: `These placeholders are filled in for each file: ${Object.values(MARKS).join(', ')}.`,
  });
const layoutFields = {
  format: z.enum(BANK_FILE_FORMATS),
  encoding: z
    .enum(BANK_FILE_ENCODINGS)
    .default('gb18030')
    .meta({ description: 'Only for CSV and TXT, like `delimiter`.' }),
  delimiter: z.enum(BANK_FILE_DELIMITERS).default(','),
  sheetName: z
    .string()
    .max(SHEET_NAME_LENGTH_MAX)
    .default('')
    .meta({ description: 'Empty: the sheet is named after the batch.' }),
  titleRows: rows.default([]),
  hasHeadings: z.boolean().optional().meta({ description: 'Default: true.' }),
  footerRows: rows.optional(),
  splitsByBank: z.boolean().optional().meta({
    description: 'Payees at the paying account’s bank and payees at other banks get separate batches.',
  }),
  columns: z.array(column).max(TEMPLATE_LIMITS.columns),
  transfersMax: z.int().min(1).max(BATCH_TRANSFERS_MAX).default(BATCH_TRANSFERS_MAX).meta({
    description: 'Maximum transfers per batch. It applies to payment lists that are made from now on.',
  }),
};
const layout = namedSchema('BankLayout', z.strictObject(layoutFields));

const showRoute = show('GET /bank-accounts/{id}/template', {
  id: 'showBankTemplate',
  summary: 'Show the bank template of a paying account, and the presets',
  ids: { id: noSuchAccount },
  answer: namedSchema(
    'BankTemplate',
    z.strictObject({
      layout: layout.nullable(),
      isOwn: z.boolean().meta({ description: 'The layout was saved for this account alone.' }),
      payer: bankAccount,
      presets: z
        .strictObject({ CCB: layout, ICBC: layout, ABC: layout })
        .meta({ description: 'Predefined layouts. They have not been tested with any bank.' }),
    }),
  ),
  async read({ store }, { path }) {
    await getPayingAccount(store, path.id);
    const payer = await getAccount(store, path.id);
    const isOwn = (await findOwnLayout(store, path.id)) !== null;
    return { payer, isOwn, layout: await findLayout(store, templateIdOf(path.id)), presets: BANK_PRESETS };
  },
});

const saveRoute = command('PUT /bank-accounts/{id}/template', {
  id: 'saveBankTemplate',
  summary: 'Save the bank template of a paying account; downloaded batches keep their former template',
  role: 'clerk',
  publicIn: 'other',
  ids: { id: noSuchAccount },
  body: z.strictObject({
    ...layoutFields,
    isOfBank: z.boolean().default(false).meta({
      description:
        'Also use the template for all present and later accounts at this bank that have no template of their own.',
    }),
  }),
  answer: layout,
  async run({ store }, { isOfBank, ...body }, { path, operator }) {
    await saveTemplate(store, path.id, body, operator.name, isOfBank);
    return body;
  },
});

const proposeRoute = upload('POST /bank-template-checks', {
  id: 'proposeBankTemplate',
  summary: 'Read a bank’s empty template, and propose the content of each column; nothing is stored',
  role: 'clerk',
  answer: layout,
  run: async (_context, _query, { request }) => proposeLayout(await readFileBody(request)),
});

export const BANK_TEMPLATE_ROUTES = [showRoute, saveRoute, proposeRoute] as const;
