/** The question before the next payment list or download, after data may have been lost (HLD-9, HLD-10). */

import { z } from 'zod';
import { answerDataGap, findGapQuestion } from '../../../actions/payments/hold/answer-data-gap.ts';
import { DOWNLOAD_KINDS } from '../../../domain/payments/hold/data-gap.ts';
import { unconfirmed } from '../../../errors/errors.ts';
import { findPaymentHold } from '../../../store/installation/payment-holds.ts';
import * as fields from '../../body-fields.ts';
import { confirms } from '../../confirmations.ts';
import { count, id, instant, money, namedSchema, text } from '../../fields.ts';
import { command, show } from '../../route.ts';
import { paymentHold } from './payment-hold.ts';

const lastDownload = z.strictObject({
  kind: z.enum(DOWNLOAD_KINDS),
  paymentOrderId: id,
  orderNo: text,
  paymentOrderVersionId: id.nullable().meta({ description: 'Null for a bank file.' }),
  batchNo: count.nullable().meta({ description: 'Null for a payment list.' }),
  amount: money,
  downloadedBy: text,
  time: instant,
});

const showGap = show('GET /data-gap', {
  id: 'showDataGap',
  summary: 'Show whether payment lists and downloads wait for an answer, because data may be missing',
  duties: ['treasury'],
  answer: namedSchema(
    'DataGap',
    z.strictObject({
      gap: z
        .strictObject({
          version: text.meta({ description: 'Changes with each further gap.' }),
          missingSince: instant.meta({ description: 'The last heartbeat before the oldest unanswered gap.' }),
          lastDownload: lastDownload.nullable().meta({ description: 'Null: Rooftally knows no download.' }),
        })
        .nullable()
        .meta({ description: 'Null: there is nothing to answer.' }),
    }),
  ),
  read: async ({ store }) => ({ gap: await findGapQuestion(store) }),
});

const receivedFile = z.union([
  z.strictObject({ paymentOrderId: fields.id, batchNo: z.int32().min(1) }),
  z.strictObject({ paymentOrderVersionId: fields.id, projectCompanyId: fields.id.optional() }),
]);

const answerGap = command('POST /data-gap/answers', {
  id: 'answerDataGap',
  summary: 'State whether a download is missing from the data; if one is, all payments are put on hold',
  role: 'clerk',
  orRoles: ['cashier'],
  duties: ['treasury'],
  body: z.strictObject({
    version: z.string().max(32),
    downloadedLater: z.boolean().optional().meta({
      description:
        'Whether any list or bank file was downloaded after `lastDownload`. Only a person who has signed in can answer false.',
    }),
    lastReceived: confirms(
      ['LAST_RECEIVED_REQUIRED'],
      receivedFile.nullable().optional(),
      'From the API client’s own records: the last bank file (of a ZIP, its last batch) or payment list that it has received. Null: it has never received one.',
    ),
  }),
  answer: paymentHold,
  async run({ store }, { version, downloadedLater, lastReceived }, { operator }) {
    const isProgram = operator.isAdminToken || operator.isProgramToken === true;
    const ofPerson = isProgram ? undefined : downloadedLater;
    const says = downloadedLater === true || (lastReceived === undefined ? ofPerson : lastReceived);
    if (says === undefined)
      throw unconfirmed(
        'LAST_RECEIVED_REQUIRED',
        {
          en: 'Name in lastReceived the last payment list or bank file that you have received, from your own records.',
          zh: '请根据自己的记录，在 lastReceived 中指明最后收到的付款清单或银行文件。',
        },
        { version },
      );
    await answerDataGap(store, { version, says, actor: operator.name });
    return { hold: await findPaymentHold(store) };
  },
});

export const DATA_GAP_ROUTES = [showGap, answerGap] as const;
