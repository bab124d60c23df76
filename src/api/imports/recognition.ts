/** Recognises a file before it is uploaded as an import. */

import { z } from 'zod';
import { recogniseFile } from '../../actions/imports/recognise-file.ts';
import { IMPORT_KINDS } from '../../domain/imports/import.ts';
import { count, id, instant, money, namedSchema, text } from '../fields.ts';
import { filter } from '../filters.ts';
import { upload } from '../route.ts';
import { importKindName } from './import-view.ts';
import { BEFORE_START, fileOf } from './imports.ts';

const fittingBatch = z.strictObject({
  paymentOrderId: id,
  orderNo: text,
  batchNo: count,
  projectCompanyName: text,
  transferCount: count,
  amount: money,
  downloadTime: instant,
  isCancelled: z
    .boolean()
    .meta({ description: 'The batch was withdrawn, or its order is no longer approved.' }),
  hasResults: z.boolean().meta({ description: 'All transfers that match the file have a booked result.' }),
});

export const recogniseImport = upload('POST /import-recognitions', {
  ...BEFORE_START,
  id: 'recogniseImport',
  summary: 'Detect a file’s kind of import, and its partner or order; nothing is stored',
  publicIn: 'other',
  filters: {
    kind: filter.oneOf(IMPORT_KINDS, 'The kind, if a person has chosen it.'),
    expected: filter.oneOf(['bills'], 'The kind to assume, unless the file suggests another one.'),
    fileName: filter.text('The file’s name, which may name its partner.'),
  },
  answer: namedSchema(
    'Recognition',
    z.strictObject({
      kind: importKindName.nullable().meta({
        description: 'The detected kind of import. Null if the kind is uncertain.',
      }),
      choices: z.array(importKindName).meta({ description: 'The kinds that fit the headings.' }),
      partnerOrgId: id.nullable(),
      namedPartnerOrgId: id.nullable().meta({
        description: 'If the rows do not tell the partner: the only partner in the file’s name or title.',
      }),
      paymentOrderId: id.nullable(),
      batchNo: count
        .nullable()
        .meta({ description: 'The detected batch. Send it when you check the import.' }),
      batches: z.array(fittingBatch).meta({
        description:
          'If the batch of a result file is uncertain: the batches that fit its rows, the newest first.',
      }),
      lacks: z
        .enum(['kind', 'partner', 'order'])
        .nullable()
        .meta({ description: 'The information that could not be detected, and that the user must supply.' }),
      digest: text.meta({ description: 'The SHA-256 of the file.' }),
    }),
  ),
  run: ({ store }, hints, { request }) => recogniseFile(store, fileOf(request), hints),
});
