/** Follows one transfer from the rent plan to the sign-off. It only reads (TRL-3). */
import { maskedAccount } from '../../../domain/masked.ts';
import { moneyText, sumOf } from '../../../domain/money.ts';
import { ACCOUNT_STATUS_WORDS } from '../../../domain/payees/account-words.ts';
import type { AuditStatus } from '../../../domain/payments/orders/payment-submit.ts';
import { AUDIT_STATUS_WORDS } from '../../../domain/payments/payment-words.ts';
import { type Fact, fact, freeText, labelled } from '../../../domain/reports/transfer-trail/facts.ts';
import { resultFacts, stateFact } from '../../../domain/reports/transfer-trail/result-facts.ts';
import type { Db } from '../../../store/db.ts';
import { instantOrNull, isoInstant } from '../../../store/instant.ts';
import { listVersions } from '../../../store/payees/versions.ts';
import { listAudits } from '../../../store/payments/audit/audits.ts';
import { findLayout } from '../../../store/payments/lists/bank-templates.ts';
import { type Batch, listBatches } from '../../../store/payments/lists/batches.ts';
import { findPaymentListOfVersion } from '../../../store/payments/lists/sent-orders.ts';
import {
  findSubmitter,
  listBookings,
  listLog,
  listTrailBankResults,
  listTrailLines,
  type TrailLine,
} from '../../../store/reports/transfer-trail/records.ts';
import type { Store } from '../../../store/store.ts';
import { batchFileName } from '../../payments/lists/batches.ts';
import { readAmountFacts } from './amount-facts.ts';
import { readReconciliationFacts } from './reconciliation-facts.ts';
import { readRentFacts } from './rent-facts.ts';

export interface Trail extends Pick<TrailLine, 'reference' | 'paymentOrderId' | 'platformStationId'> {
  readonly facts: readonly Fact[];
}

const NO_TRANSFER = { en: 'The payment list named no bank accounts', zh: '付款清单不含银行账户' };

/** @param reference of an existing transfer, or of a list's line that has no transfer */
export async function readTrail(store: Store, reference: string): Promise<Trail> {
  const lines = await listTrailLines(store, reference);
  const first = lines.find((one) => one.reference === reference)!;
  const amount = moneyText(sumOf(lines.map((one) => one.amount)));
  const bookings = await listBookings(store, lines);
  const results = await listTrailBankResults(store, lines);
  const sent = await readSendingFacts(store, first);
  const facts = [
    fact('TRANSFER', 'THEN', [first.purpose ?? reference], { amount }),
    stateFact(
      amount,
      bookings,
      results,
      sent.some(({ name }) => name === 'WITHDRAWAL'),
    ),
    ...nameFacts(first),
    ...(await readRentFacts(store, first, lines)),
    ...(await readAmountFacts(store, first, lines)),
    ...(await readPayeeFacts(store, first)),
    ...(await readOrderFacts(store, first)),
    ...sent,
    ...resultFacts(bookings, results),
    ...(await readReconciliationFacts(store, first)),
  ];
  return {
    reference,
    paymentOrderId: first.paymentOrderId,
    platformStationId: first.platformStationId,
    facts,
  };
}

/** Today's names are shown only if they differ from those of the payment list. */
function nameFacts(line: TrailLine): Fact[] {
  const { householdName, householdToday, projectCompanyName, companyToday } = line;
  const numbers = [
    labelled('our station', '我方电站', line.platformStationNo),
    labelled('partner’s number', '合作方站号', line.partnerStationNo),
  ];
  return [
    fact('HOUSEHOLD', 'THEN', [householdName, ...numbers]),
    ...(householdToday && householdToday !== householdName
      ? [fact('HOUSEHOLD', 'TODAY', [householdToday])]
      : []),
    fact('COMPANY', projectCompanyName ? 'THEN' : 'NOT_RECORDED', [projectCompanyName]),
    ...(companyToday && companyToday !== projectCompanyName
      ? [fact('COMPANY', 'TODAY', [companyToday])]
      : []),
    fact('PARTNER', 'TODAY', [line.partnerName]),
  ];
}

/** The version of the account that the order has kept. Its holder, bank and number never change. */
async function readPayeeFacts(db: Db, { payeeId }: TrailLine): Promise<Fact[]> {
  const [payee] = await listVersions(db, payeeId === null ? [] : [payeeId]);
  if (payee === undefined) return [fact('PAYEE', 'NOT_RECORDED', [NO_TRANSFER])];
  const { holder, bankName, lastFour, status } = payee;
  return [
    fact('PAYEE', 'THEN', [holder, bankName, maskedAccount(lastFour)], {
      actor: payee.enteredBy,
      time: isoInstant(payee.createTime),
    }),
    fact('PAYEE_APPROVAL', payee.decidedBy ? 'THEN' : 'NOT_RECORDED', [], {
      actor: payee.decidedBy,
      time: instantOrNull(payee.decidedTime),
    }),
    ...(status === 'APPROVED' ? [] : [fact('PAYEE_STATE', 'TODAY', [ACCOUNT_STATUS_WORDS[status]])]),
  ];
}

async function readOrderFacts(db: Db, line: TrailLine): Promise<Fact[]> {
  const order = fact('ORDER', 'THEN', [line.orderNo, labelled('version', '版本', line.dataVersion)], {
    actor: await findSubmitter(db, line.paymentOrderVersionId),
    time: line.createTime,
  });
  const approvals = (await listAudits(db, line.paymentOrderVersionId)).map(({ result, actor, createTime }) =>
    fact('ORDER_APPROVAL', 'THEN', [AUDIT_STATUS_WORDS[result]], { actor, time: isoInstant(createTime) }),
  );
  if (approvals.length > 0) return [order, ...approvals];
  // An earlier release has recorded its approvals only in the audit log.
  const log = await listLog<{ paymentOrderVersionId: string; auditStatus: AuditStatus }>(
    db,
    ['PAYMENT_AUDIT_RESULT'],
    [line.paymentOrderId],
  );
  const entry = log.find(
    ({ after }) =>
      after?.paymentOrderVersionId === line.paymentOrderVersionId && after.auditStatus === 'APPROVED',
  );
  return [
    order,
    entry
      ? fact('ORDER_APPROVAL', 'THEN', [AUDIT_STATUS_WORDS.APPROVED], entry)
      : fact('ORDER_APPROVAL', 'NOT_RECORDED', []),
  ];
}

/** The payment list, the bank file with its first download, and their withdrawals. */
async function readSendingFacts(db: Db, line: TrailLine): Promise<Fact[]> {
  const list = (await findPaymentListOfVersion(db, line.paymentOrderVersionId))!;
  const made = fact('LIST', 'THEN', [], { actor: list.madeBy, time: isoInstant(list.createTime) });
  const withdrawals = list.withdrawals.map(({ reason, statedBy, createTime }) =>
    fact('WITHDRAWAL', 'THEN', [freeText(reason)], { actor: statedBy, time: isoInstant(createTime) }),
  );
  const batch =
    line.batchNo === null
      ? undefined
      : (await listBatches(db, line.paymentOrderId)).find(({ batchNo }) => batchNo === line.batchNo);
  if (batch === undefined) return [made, fact('BANK_FILE', 'NOT_RECORDED', [NO_TRANSFER]), ...withdrawals];

  const payer = fact('PAYING_ACCOUNT', 'THEN', [batch.holder, batch.bankName, maskedAccount(batch.lastFour)]);
  if (batch.withdrawnBy !== null) {
    const log = await listLog<{ batchNo: number }>(db, ['PAYMENT_BATCH_WITHDRAW'], [line.paymentOrderId]);
    const time = log.find(({ after }) => after?.batchNo === batch.batchNo)?.time;
    const parts = [
      freeText(batch.withdrawalReason),
      labelled('bills released by', '账单释放人', batch.releasedBy),
    ];
    withdrawals.push(fact('WITHDRAWAL', 'THEN', parts, { actor: batch.withdrawnBy, time }));
  }
  return [made, payer, ...(await readFileFacts(db, batch, line)), ...withdrawals];
}

/** A file that was written again has another name, and the format of its first download is not recorded (TRF-5). */
async function readFileFacts(db: Db, batch: Batch, { orderNo, lineNo }: TrailLine): Promise<Fact[]> {
  const { downloadTime, writtenTime, downloads } = batch;
  if (downloadTime === null) return [fact('BANK_FILE', 'TODAY', [{ en: 'Not downloaded', zh: '尚未下载' }])];
  const nameAt = (time: string, ending: string) => {
    const { en, zh } = batchFileName({ ...batch, orderNo, writtenTime: time });
    // The name follows the language of the person who downloaded it, which is not recorded.
    return { en: `${en}${ending} (in Chinese: ${zh}${ending})`, zh: zh + ending };
  };
  const name = nameAt(writtenTime!, `.${(await findLayout(db, batch.templateId!))!.format}`);
  const isRewritten = writtenTime! > downloadTime;
  const parts = [
    isRewritten ? nameAt(downloadTime, '') : name,
    { en: `transfer ${lineNo}`, zh: `第 ${lineNo} 笔` },
  ];
  const first = fact('BANK_FILE', 'THEN', parts, {
    actor: batch.downloadedBy,
    time: isoInstant(downloadTime),
  });
  if (downloads === 1 && !isRewritten) return [first];
  return [
    first,
    fact('BANK_FILE', 'TODAY', [isRewritten && name, labelled('Downloads:', '下载次数', downloads)]),
  ];
}
