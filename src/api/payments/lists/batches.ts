/** Shows, downloads and changes batches (TRF-2, TRF-3, TRF-5, TRF-6, TRF-12, TRF-20). */

import { buffer } from 'node:stream/consumers';
import type { Response } from 'express';
import { ZipFile } from 'yazl';
import { z } from 'zod';
import { notingGapRefusal } from '../../../actions/payments/hold/require-no-hold.ts';
import {
  type BatchChange,
  hasNewerTemplate,
  releaseBatch,
  rewriteBatch,
  withdrawBatch,
} from '../../../actions/payments/lists/change-batch.ts';
import {
  type BatchOfOrder,
  beginBatchDownload,
  writeBatchFile,
} from '../../../actions/payments/lists/download-batches.ts';
import { listDownloadedFiles, listDueFiles } from '../../../actions/payments/lists/due-files.ts';
import { noSuchBatch, noSuchOrder } from '../../../actions/payments/refusals.ts';
import { isId } from '../../../domain/ids.ts';
import { moneyText, sumOf } from '../../../domain/money.ts';
import { shanghaiTime } from '../../../domain/month.ts';
import { ZIP_BATCHES_MAX } from '../../../domain/payments/lists/bank-template.ts';
import type { Language, Text } from '../../../domain/text.ts';
import { safeName } from '../../../files/write/names.ts';
import { UNDATED } from '../../../files/write/xlsx.ts';
import { malformed } from '../../../http/query.ts';
import { instantOrNull, isoInstant } from '../../../store/instant.ts';
import { findListDownloadsOfBatches } from '../../../store/payments/hold/downloads.ts';
import { type Batch, listBatches } from '../../../store/payments/lists/batches.ts';
import { findOrder } from '../../../store/payments/orders/payment-orders.ts';
import type { Store } from '../../../store/store.ts';
import * as fields from '../../body-fields.ts';
import { confirms } from '../../confirmations.ts';
import { count, id, instant, money, namedSchema, partnerName, text } from '../../fields.ts';
import { filter } from '../../filters.ts';
import { type Answer, command, download, type Route, show } from '../../route.ts';
import { dispositionOf } from '../../serve-list.ts';
import { confirmationOf, DOWNLOAD_CONFIRMATIONS } from './download-confirmations.ts';
import { companyInName } from './payment-list-file.ts';

const batch = namedSchema(
  'PaymentBatch',
  z.strictObject({
    batchNo: count,
    paymentOrderVersionId: id,
    projectCompanyId: id,
    projectCompanyName: text,
    payingAccount: z.strictObject({ id, holder: text, bankName: text, lastFour: text }),
    payeeBanks: z
      .enum(['OWN', 'OTHER'])
      .nullable()
      .meta({ description: 'Null: the batches are not split by the payees’ banks.' }),
    transferCount: count,
    amount: money,
    hasTemplate: z.boolean(),
    hasNewerTemplate: z
      .boolean()
      .meta({ description: 'The template was changed after the file was written.' }),
    inFenBy: text.nullable().meta({
      description: 'If the batch’s template writes amounts in fen instead of yuan: who saved that template.',
    }),
    downloads: count,
    downloadedBy: text.nullable().meta({
      description: 'Who first downloaded the file. `downloadTime` also refers to the first download.',
    }),
    downloadTime: instant.nullable(),
    withdrawnBy: text.nullable(),
    withdrawalReason: text.nullable(),
    releasedBy: text.nullable(),
  }),
);
const batches = namedSchema(
  'PaymentBatches',
  z.strictObject({
    batches: z.array(batch),
    listDownloads: z
      .array(z.strictObject({ batchNo: count, downloadedBy: text, downloadTime: instant }))
      .meta({
        description:
          'The batches whose payments were downloaded in the payment list, each with the last such download.',
      }),
  }),
);

async function showBatches(store: Store, orderId: string): Promise<Answer<typeof batches>> {
  if ((await findOrder(store, orderId)) === null) throw noSuchOrder(orderId);
  const all = await listBatches(store, orderId);
  const inList = await findListDownloadsOfBatches(store, orderId, all);
  return {
    batches: all.map(viewOf),
    listDownloads: [...inList].map(([batchNo, { downloadedBy, downloadTime }]) => ({
      batchNo,
      downloadedBy,
      downloadTime: isoInstant(downloadTime),
    })),
  };
}

function viewOf(one: Batch): Answer<typeof batch> {
  const { payingAccountId, holder, bankName, lastFour, bankCode, customerNo, sealedNumber, ...own } = one;
  const { paymentOrderId, templateId, newestTemplateId, writtenTime, fileVersion, fingerprint, ...shown } =
    own;
  return {
    ...shown,
    payingAccount: { id: payingAccountId, holder, bankName, lastFour },
    hasTemplate: newestTemplateId !== null,
    hasNewerTemplate: hasNewerTemplate(one),
    downloadTime: instantOrNull(one.downloadTime),
  };
}

const showRoute = show('GET /payment-orders/{id}/batches', {
  id: 'showBatches',
  summary: 'Show the batches of all payment lists of an order',
  duties: ['approval', 'treasury'],
  ids: { id: noSuchOrder },
  answer: batches,
  read: ({ store }, { path }) => showBatches(store, path.id),
});

const downloadRoute = download('GET /payment-orders/{id}/bank-files', {
  id: 'downloadBankFiles',
  summary: 'Download the bank file of a batch, or all as a ZIP; each download is recorded in the audit log',
  role: 'clerk',
  orRoles: ['cashier'],
  duties: ['treasury'],
  ids: { id: noSuchOrder },
  filters: {
    batchNo: filter.id('Default: a ZIP of all batches that are not withdrawn.'),
    ...DOWNLOAD_CONFIRMATIONS,
  },
  async send({ store }, { path, operator, response, language }, { batchNo, ...query }) {
    const wanted = [{ paymentOrderId: path.id, batchNo: batchNo === null ? null : Number(batchNo) }];
    const all = await notingGapRefusal(
      store,
      beginBatchDownload(store, { wanted, ...confirmationOf(query), actor: operator.name }),
    );
    const { orderNo } = all[0]!;
    const name = { en: `bank-files-${orderNo}`, zh: `银行文件-${orderNo}` };
    const file =
      batchNo === null ? { name, ...(await zipOf(store, all, language)) } : await fileOf(store, all[0]!);
    sendFile(response, file, language);
  },
});

const dueRoute = show('GET /due-bank-files', {
  id: 'showDueBankFiles',
  summary: 'Show the files of approved orders that nobody has downloaded',
  answer: namedSchema(
    'DueBankFiles',
    z.strictObject({
      files: z.array(
        z.strictObject({
          paymentOrderId: id,
          paymentOrderVersionId: id,
          orderNo: text,
          partnerName,
          amount: money,
          listedAmount: money.nullable().meta({ description: 'Null: the payment list must be made first.' }),
          batch: batch.nullable().meta({ description: 'Null: the order has no batches, or no list yet.' }),
          refusal: text.nullable().meta({ description: 'Why a download would be refused, or would warn.' }),
        }),
      ),
    }),
  ),
  read: async ({ store }, { language }) => ({
    files: (await listDueFiles(store)).map(({ order, batch, refusal }) => ({
      paymentOrderId: order.id,
      paymentOrderVersionId: order.publishedId!,
      orderNo: order.orderNo,
      partnerName: order.partnerName,
      amount: batch?.amount ?? order.listedAmount ?? order.amount!,
      listedAmount: order.listedAmount,
      batch: batch && viewOf(batch),
      refusal: refusal?.detail[language] ?? null,
    })),
  }),
});

const checklistRoute = show('GET /bank-checklist', {
  id: 'showBankChecklist',
  summary: 'Show the downloaded bank files of the orders that await results, for the cashier’s checklist',
  answer: namedSchema(
    'BankChecklist',
    z.strictObject({
      files: z.array(
        z.strictObject({
          paymentOrderId: id,
          partnerName,
          folder: text.meta({ description: 'The paying account’s folder in a ZIP from GET /bank-files.' }),
          name: text.meta({ description: 'The file’s name, without its extension.' }),
          batch,
        }),
      ),
    }),
  ),
  read: async ({ store }, { language }) => ({
    files: (await listDownloadedFiles(store)).map(({ order, batch }) => ({
      paymentOrderId: order.id,
      partnerName: order.partnerName,
      folder: folderOf(batch),
      name: batchFileName({ ...batch, orderNo: order.orderNo })[language],
      batch: viewOf(batch),
    })),
  }),
});

const AS_BATCHES = {
  en: `as 1 to ${ZIP_BATCHES_MAX} batches such as 12-1,12-2: the id of the order, and the batch’s number`,
  zh: `1 至 ${ZIP_BATCHES_MAX} 个批次，例如 12-1,12-2：付款单编号和批次号`,
};

const zipRoute = download('GET /bank-files', {
  id: 'downloadBatches',
  summary:
    'Download batches of any orders as one ZIP, in folders by paying account; each download is recorded in the audit log',
  role: 'clerk',
  orRoles: ['cashier'],
  duties: ['treasury'],
  filters: {
    batches: filter.text('Required. Each is an order’s id and a batch’s number, as in 12-1,12-2.'),
    ...DOWNLOAD_CONFIRMATIONS,
  },
  async send({ store }, { operator, response, language }, { batches, ...query }) {
    const wanted = [...new Set((batches ?? '').split(','))].map((one) => {
      const [, paymentOrderId = '', batchNo] = /^(\d+)-([1-9]\d{0,8})$/.exec(one) ?? [];
      return { paymentOrderId, batchNo: Number(batchNo) };
    });
    if (wanted.length > ZIP_BATCHES_MAX || !wanted.every((one) => isId(one.paymentOrderId)))
      throw malformed('batches', AS_BATCHES);
    const all = await notingGapRefusal(
      store,
      beginBatchDownload(store, { wanted, ...confirmationOf(query), actor: operator.name }),
    );
    const total = moneyText(sumOf(all.map((one) => one.amount)));
    const name = {
      en: `bank-files-${all.length}-batches-CNY-${total}`,
      zh: `银行文件-${all.length}批-${total}元`,
    };
    sendFile(response, { name, ...(await zipOf(store, all, language, folderOf)) }, language);
  },
});

/** Without dots, no name can lead out of the folder, or be one that Windows reserves. */
function folderOf({ holder, bankName, lastFour }: Batch): string {
  return `${safeName(holder, 40)}-${safeName(bankName, 20)}-${safeName(lastFour, 4)}/`.replaceAll('.', '_');
}

function sendFile(response: Response, { name, format, bytes }: NamedFile, language: Language): void {
  // The type of a text would name a charset, which may not be the template's.
  response
    .type(format === 'csv' || format === 'txt' ? 'bin' : format)
    .set('Content-Disposition', dispositionOf(name, null, format, language))
    .end(bytes);
}

const BANKS_IN_NAME = { OWN: ['-own-bank', '-本行'], OTHER: ['-other-banks', '-他行'] };
interface NamedFile {
  readonly name: Text;
  readonly format: string;
  readonly bytes: Buffer;
}

/** Online banking asks for count and total with each upload, so the name has both. */
export function batchFileName(one: BatchOfOrder): Text {
  const start = `${companyInName(one)}-${one.orderNo}`;
  const [written, downloaded] = [one.writtenTime!, one.downloadTime!].map(isoInstant) as [string, string];
  const again = written > downloaded ? shanghaiTime(written).replace(/\D/g, '').slice(4, 12) : '';
  const [en, zh] = one.payeeBanks ? BANKS_IN_NAME[one.payeeBanks] : ['', ''];
  return {
    en: `${start}-batch-${one.batchNo}${en}-count-${one.transferCount}-CNY-${one.amount}${again && `-rewritten-${again}`}`,
    zh: `${start}-第${one.batchNo}批${zh}-${one.transferCount}笔-${one.amount}元${again && `-重新生成${again}`}`,
  };
}

async function fileOf(store: Store, one: BatchOfOrder): Promise<NamedFile> {
  return { name: batchFileName(one), ...(await writeBatchFile(store, one.orderNo, one)) };
}

/** It is complete before it is sent, so that a failure gives an error and not a part of the batches. */
async function zipOf(
  store: Store,
  all: readonly BatchOfOrder[],
  language: Language,
  folder = (_: Batch) => '',
) {
  const zip = new ZipFile();
  const zipped = buffer(zip.outputStream);
  for (const one of all) {
    const { name, format, bytes } = await fileOf(store, one);
    zip.addBuffer(bytes, `${folder(one)}${name[language]}.${format}`, UNDATED);
  }
  zip.end();
  return { format: 'zip', bytes: await zipped };
}

export const despiteStatement = confirms(
  ['STATEMENT_SHOWS_PAID', 'RESULTS_UNFINISHED'],
  z.boolean().optional(),
  'True: withdraw or release the transfers, although a bank statement or a result file shows some of them as paid.',
);

const withdrawal = z.strictObject({ reason: fields.reason, despiteStatement });

function changeRoute(
  address: `POST /payment-orders/{id}/batches/{batchNo}/${'rewrite' | 'withdraw' | 'release'}`,
  change: (store: Store, change: BatchChange) => Promise<void>,
  described: Pick<Route, 'id' | 'summary' | 'duties'>,
) {
  return command(address, {
    ...described,
    role: 'clerk',
    needsReason: true,
    ids: { id: noSuchOrder, batchNo: noSuchBatch },
    body: address.endsWith('/rewrite') ? withdrawal.omit({ despiteStatement: true }) : withdrawal,
    answer: batches,
    async run({ store }, body, { path, operator }) {
      await change(store, {
        paymentOrderId: path.id,
        batchNo: Number(path.batchNo),
        actor: operator.name,
        ...body,
      });
      return showBatches(store, path.id);
    },
  });
}

export const BATCH_ROUTES = [
  showRoute,
  downloadRoute,
  dueRoute,
  checklistRoute,
  zipRoute,
  changeRoute('POST /payment-orders/{id}/batches/{batchNo}/rewrite', rewriteBatch, {
    id: 'rewriteBatch',
    summary: 'Write a batch again from the corrected template, with the same transfers',
  }),
  changeRoute('POST /payment-orders/{id}/batches/{batchNo}/withdraw', withdrawBatch, {
    id: 'withdrawBatch',
    summary: 'State that the bank has not paid a batch',
    duties: ['treasury'],
  }),
  changeRoute('POST /payment-orders/{id}/batches/{batchNo}/release', releaseBatch, {
    id: 'releaseBatch',
    summary: 'Release the bills without a bank result from a batch that another person has withdrawn',
    duties: ['approval'],
  }),
] as const;
