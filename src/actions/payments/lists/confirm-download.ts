/**
 * Refuses a download until its two risks are confirmed, each by itself: the bank may have the file already (TRF-3), and
 * the file has bills that must not be paid now (OBS-4).
 */

import { createHash } from 'node:crypto';
import { moneyText, sumOf } from '../../../domain/money.ts';
import { shanghaiTime } from '../../../domain/month.ts';
import { type LeftOutReason, wordsOfLeftOut } from '../../../domain/payments/lists/left-out-words.ts';
import { joinSentences, sameText, type Text } from '../../../domain/text.ts';
import { unconfirmed } from '../../../errors/errors.ts';
import type { Db } from '../../../store/db.ts';
import { isOrderBeforeHold } from '../../../store/installation/payment-holds.ts';
import { isoInstant } from '../../../store/instant.ts';
import type { FileDownload } from '../../../store/payments/hold/downloads.ts';
import type { Batch } from '../../../store/payments/lists/batches.ts';
import type { BlockedBill, Findings } from './check-files.ts';
import { readStopCauses, type StopCause } from './stop-causes.ts';

const NAMED_MAX = 20;

/** By the station's id. Only a stop has a cause beyond its reason's words. */
type Causes = ReadonlyMap<string, StopCause>;

export interface DownloadConfirmation {
  /** The person knows that the bank may have the file already. */
  readonly isAgain: boolean;
  /** Each is a reason with the number and a digest of its bills. So another stopped bill is asked about anew. */
  readonly despite: readonly string[];
}

export const NOTHING_CONFIRMED: DownloadConfirmation = { isAgain: false, despite: [] };

/** A batch, or a payment list. */
export interface FileForBank
  extends Findings,
    Pick<Batch, 'paymentOrderVersionId' | 'downloads' | 'downloadedBy' | 'downloadTime'> {
  readonly name: Text;
  /** Its bills were downloaded in the other form: a batch's in the payment list, or the list's in a batch. */
  readonly isInOtherFile: boolean;
  /** Null also if it is not known who downloaded the other file. */
  readonly otherFile: (FileDownload & { readonly name: Text }) | null;
}

export const LIST_NAME: Text = { en: 'the payment list', zh: '付款清单' };

/**
 * @param ofRepeat further members of a refusal that asks for `again`
 * @throws RefusedError `MAY_BE_AT_BANK`, `PAYMENT_STOPPED`, `BILLS_BLOCKED`
 */
export async function requireConfirmed(
  db: Db,
  files: readonly FileForBank[],
  confirmed: DownloadConfirmation,
  ofRepeat: Readonly<Record<string, unknown>> = {},
): Promise<void> {
  const repeated = await findRepeated(db, files);
  const obstacles = groupByReason(files.flatMap((file) => file.blocked));
  const stopped = obstacles.find(([reason]) => reason === 'PAYMENT_STOPPED')?.[1] ?? [];
  const stops = await readStopCauses(
    db,
    stopped.map((bill) => bill.platformStationId),
  );
  const causesOf = (reason: LeftOutReason): Causes => (reason === 'PAYMENT_STOPPED' ? stops : new Map());
  const despite = obstacles.map(
    ([reason, bills]) => `${reason}:${bills.length}:${digestOf(bills, causesOf(reason))}`,
  );
  const lacksAgain = repeated.size > 0 && !confirmed.isAgain;
  if (!lacksAgain && despite.every((one) => confirmed.despite.includes(one))) return;

  const { sent = [], unsent = [] } = Object.groupBy(
    files.filter((file) => file.blocked.length > 0),
    (file) => (repeated.has(file) ? 'sent' : 'unsent'),
  );
  const sentences = [
    ...repeated.values(),
    ...(repeated.size > 0 ? [PAYS_TWICE] : []),
    ...obstacles.map(([reason, bills]) => nameStations(reason, bills, causesOf(reason))),
    ...(unsent.length > 0 ? [adviseBeforeDownload(unsent)] : []),
    ...(sent.length > 0 ? [adviseAfterDownload(sent)] : []),
  ];
  throw unconfirmed(
    lacksAgain ? 'MAY_BE_AT_BANK' : stopped.length > 0 ? 'PAYMENT_STOPPED' : 'BILLS_BLOCKED',
    joinSentences(sentences),
    { ...(repeated.size > 0 && { again: true }), ...(despite.length > 0 && { despite: despite.join() }) },
    repeated.size > 0 ? ofRepeat : {},
  );
}

/** For the audit log: the reasons in spite of which a file was given out. */
export function auditOfBlocked({ blocked }: Findings): { downloadedDespite?: LeftOutReason[] } {
  return blocked.length === 0 ? {} : { downloadedDespite: groupByReason(blocked).map(([reason]) => reason) };
}

const PAYS_TWICE: Text = {
  en: 'If the bank gets a payment twice, it pays twice.',
  zh: '再次提交银行会重复付款。',
};

/** @returns the files that the bank may have already, each with the reason */
async function findRepeated(db: Db, files: readonly FileForBank[]): Promise<Map<FileForBank, Text>> {
  const repeated = new Map<FileForBank, Text>();
  for (const [versionId, own] of Map.groupBy(files, (file) => file.paymentOrderVersionId)) {
    // The download of an order from before a restore may be lost.
    const isOld = await isOrderBeforeHold(db, versionId);
    for (const file of own)
      if (isOld || file.downloads > 0 || file.isInOtherFile || file.hasBankResult)
        repeated.set(file, whyAtBank(file, isOld));
  }
  return repeated;
}

function whyAtBank(
  { name, downloads, downloadedBy, downloadTime, isInOtherFile, otherFile }: FileForBank,
  isOld: boolean,
): Text {
  if (downloadTime !== null) {
    const time = shanghaiTime(isoInstant(downloadTime));
    return {
      en: `${downloadedBy} downloaded ${name.en} at ${time}.`,
      zh: `${name.zh}已由 ${downloadedBy} 于 ${time} 下载。`,
    };
  }
  if (otherFile !== null) {
    const time = shanghaiTime(isoInstant(otherFile.downloadTime));
    return {
      en: `Payments of ${name.en} are also in ${otherFile.name.en}, which ${otherFile.downloadedBy} downloaded at ${time}.`,
      zh: `${name.zh}中的款项也在${otherFile.name.zh}中，该文件已由 ${otherFile.downloadedBy} 于 ${time} 下载。`,
    };
  }
  if (isOld)
    return {
      en: `The order is older than the last payment hold, so the payments in ${name.en} may have gone to the bank already.`,
      zh: `付款单提交于上次全部止付之前，${name.zh}中的付款可能已提交银行。`,
    };
  if (downloads > 0)
    return { en: `Somebody may have downloaded ${name.en}.`, zh: `${name.zh}可能已被下载。` };
  if (isInOtherFile)
    return {
      en: `Payments of ${name.en} may have gone to the bank in another file of this order.`,
      zh: `${name.zh}中的款项可能已通过本付款单的其他文件提交银行。`,
    };
  return {
    en: `There are already bank results for months in ${name.en}.`,
    zh: `${name.zh}中的账期已有银行结果。`,
  };
}

function groupByReason(bills: readonly BlockedBill[]): [LeftOutReason, BlockedBill[]][] {
  const reasons = [...new Set(bills.flatMap((bill) => bill.reasons))];
  return reasons.map((reason) => [reason, bills.filter((bill) => bill.reasons.includes(reason))]);
}

function digestOf(bills: readonly BlockedBill[], causes: Causes): string {
  const keys = bills
    .map((bill) => [bill.orderBillId, causes.get(bill.platformStationId)?.key].join('/'))
    .sort();
  return createHash('sha256').update(keys.join()).digest('hex').slice(0, 12);
}

function nameStations(reason: LeftOutReason, bills: readonly BlockedBill[], causes: Causes): Text {
  const words = wordsOfLeftOut(reason);
  const numbers = new Map(bills.map((bill) => [bill.platformStationId, bill.platformStationNo ?? '–']));
  const { en, zh } = enumerate(
    [...numbers].map(([id, number]) => {
      const cause = causes.get(id)?.words;
      return cause ? { en: `${number} “${cause.en}”`, zh: `${number}“${cause.zh}”` } : sameText(number);
    }),
  );
  const total = moneyText(sumOf(bills.map((bill) => bill.amount)));
  return {
    en: `${words.en}: ${en} (bills of ${total} in total).`,
    zh: `${words.zh}：${zh}（账单共 ${total} 元）。`,
  };
}

function adviseBeforeDownload(files: readonly FileForBank[]): Text {
  const { en, zh } = enumerate(files.map((file) => file.name));
  return {
    en:
      `These bills are still in ${en}. Remove the cause, or withdraw the file on the order’s page, ` +
      'and pay its bills with a new order.',
    zh: `${zh}仍包含这些账单。请排除原因；或在付款单页面撤销该文件，再用新的付款单支付其中的账单。`,
  };
}

/** A withdrawal would free bills that the bank may be paying. */
function adviseAfterDownload(files: readonly FileForBank[]): Text {
  const { en, zh } = enumerate(files.map((file) => file.name));
  return {
    en: `The bank may be paying these bills with ${en}. Ask the bank, and record its results.`,
    zh: `银行可能正按${zh}支付这些账单。请向银行核实，并录入银行结果。`,
  };
}

function enumerate(names: readonly Text[]): Text {
  const named = names.slice(0, NAMED_MAX);
  const more = names.length > named.length ? ` … (${names.length})` : '';
  return { en: named.map(({ en }) => en).join(', ') + more, zh: named.map(({ zh }) => zh).join('、') + more };
}
