/** Companies that pay the same households the same amounts in two months, and the files of their banks. */
import { dayOf } from '../../../src/domain/month.ts';
import { PaymentBatch } from '../../../src/store/entities/payment-batch.ts';
import { alias, sql } from '../../../src/store/statement.ts';
import { backdateOrder } from '../../support/worlds/payments.ts';
import {
  type Company,
  masked,
  type Row,
  type Treasury,
  today,
  transfersOf,
} from '../lists/transfers-set-up.ts';

const batch = alias(PaymentBatch);

export const daysAgo = (days: number) => dayOf(new Date(Date.now() - days * 86_400_000).toISOString());

/** Orders a month and downloads its batch. `rows` have references, and `plain` have none. */
export async function sendToBank({ world }: Treasury, company: Company, month: string, days = 0) {
  await company.saveTemplate();
  const order = await company.approveOrder([month]);
  if (days > 0) await backdateOrder(world.store, order.id, daysAgo(days));
  await order.makeList();
  const rows: Row[] = transfersOf((await order.download()).bytes).map((one) => ({
    ...one,
    time: daysAgo(days),
  }));
  await world.store.change(
    sql`UPDATE ${batch} SET ${batch.downloadTime} = ${batch.downloadTime} - INTERVAL ${days} DAY WHERE ${batch.paymentOrderId} = ${order.id}`,
  );
  return { ...order, rows, plain: rows.map((one) => masked({ ...one, purpose: '' })) };
}

/** The headings of the result, the reason and the date are unknown, and `S` means paid. */
export function unusualFile(rows: readonly Row[], resultHeading = '执行状态'): string {
  const lines = rows.map(({ accountNo, holder, amount, purpose, result = 'S', time = today() }, at) =>
    [
      at + 1,
      accountNo,
      holder,
      amount,
      purpose,
      result,
      result === '失败' ? '收款账户已销户' : '',
      time,
    ].join(),
  );
  return [`顺序号,收款账号,收款账号名称,金额,汇款用途,${resultHeading},银行反馈内容,执行日期`, ...lines].join(
    '\n',
  );
}
