/**
 * A bank that exists only in the demo. It pays each batch when its file is first downloaded, and refuses one transfer.
 * It stores nothing: its results and statements follow from the batches, so they always agree with the earlier ones.
 */
import { amount, moneyText } from '../../../src/domain/money.ts';
import { addMonths, dayOf, daysOf } from '../../../src/domain/month.ts';
import type { DemoFile } from '../../../src/domain/overview/demo.ts';
import { isoInstant } from '../../../src/store/instant.ts';
import { listBatches, listTransfers } from '../../../src/store/payments/lists/batches.ts';
import { listOrders } from '../../../src/store/payments/session-and-order-lists.ts';
import type { Store } from '../../../src/store/store.ts';
import { CASES, type COMPANIES, csvOf, PAID_MONTHS } from './ledger.ts';

const ORDERS_MAX = 1_000;
const FIRST_BALANCE = '50000';
/** The parent company pays this in on the first of each month. A rule marks it as other business. */
export const FUNDING = { amount: '14000.00', text: '集团资金拨入' };

export type BankTransfer = Awaited<ReturnType<typeof listBankTransfers>>[number];

/** Oldest first. */
export async function listBankTransfers(store: Store) {
  const all = { partnerOrgId: null, status: 'OPEN', stationSelection: null } as const;
  const { items } = await listOrders(store, all, { beforeId: null, limit: ORDERS_MAX });
  const sent = [];
  for (const { id, orderNo, step } of items)
    for (const batch of await listBatches(store, id)) {
      if (batch.downloadTime === null || batch.withdrawnBy !== null) continue;
      const time = isoInstant(batch.downloadTime);
      const ofBatch = {
        batch: `${orderNo}-${batch.batchNo}`,
        payer: batch.holder,
        isAnswered: step !== 'BANK',
      };
      for (const one of await listTransfers(store, store.secretKeys, batch))
        sent.push({ ...one, ...ofBatch, time, day: dayOf(time), serialNo: `B${one.reference.slice(2)}` });
    }
  sent.sort((one, other) => one.time.localeCompare(other.time));
  const refused = sent.filter(({ accountNo }) => accountNo === CASES.fails.card)[PAID_MONTHS];
  return sent.map((one) => ({ ...one, isPaid: one !== refused }));
}

/** One file for each batch that waits for its results. */
export function resultFiles(transfers: readonly BankTransfer[]): DemoFile[] {
  const waiting = transfers.filter(({ isAnswered }) => !isAnswered);
  return [...Map.groupBy(waiting, ({ batch }) => batch)].map(([batch, own]) => ({
    name: `银行结果-${batch}.csv`,
    text: csvOf([
      ['流水号', '账号', '户名', '金额', '交易状态', '失败原因', '交易时间', '摘要'],
      ...own.map((one) => [
        ...[one.serialNo, one.accountNo, one.holder, one.amount],
        ...(one.isPaid ? ['成功', ''] : ['失败', '超过收款卡当日入账限额']),
        ...[one.day, one.purpose],
      ]),
    ]),
  }));
}

export function statementFile(
  { name, accountNo }: (typeof COMPANIES)[number],
  transfers: readonly BankTransfer[],
  month: string,
  today: string,
): DemoFile {
  const debits = transfers.filter(({ payer, isPaid }) => payer === name && isPaid);
  let balance = amount(FIRST_BALANCE);
  let rows: string[][] = [];
  for (let at = (transfers[0]?.day ?? today).slice(0, 7); at <= month; at = addMonths(at, 1)) {
    balance = balance.plus(FUNDING.amount);
    rows = [[`${at}-01`, FUNDING.amount, '', moneyText(balance), '', '瓦屿能源集团', FUNDING.text, `F${at}`]];
    for (const one of debits.filter(({ day }) => day.startsWith(at))) {
      balance = balance.minus(one.amount);
      rows.push([
        one.day,
        '',
        one.amount,
        moneyText(balance),
        one.accountNo,
        one.holder,
        one.purpose,
        one.serialNo,
      ]);
    }
  }
  const { firstDay, lastDay } = daysOf(month);
  return {
    name: `银行流水-${name}-${month}.csv`,
    text: csvOf([
      [`账号：${accountNo}`],
      [`查询期间：${firstDay} 至 ${lastDay < today ? lastDay : today}`],
      '交易时间 收入金额 支出金额 账户余额 对方账号 对方户名 交易用途 交易流水号'.split(' '),
      ...rows,
    ]),
  };
}
