/** The answer to a push as text: how much was accepted, and each refused bill with its reason. Pure functions. */

import { grouped } from '../../domain/decimal-text.ts';
import type { PrintedReceipt, PushReply } from '../client/push-report.ts';
import { countOf } from './figures.ts';
import { say } from './say.ts';

const REFUSED_SHOWN_MAX = 20;

/** The first line is like "push 7: ACCEPTED, 12 of 12 rows, 1,440.00 of 1,440.00 CNY accepted". */
export function receiptText(reply: PushReply): string[] {
  const { counts, amounts } = reply;
  const refused = reply.receipts.filter((receipt) => receipt.receipt === 'REFUSED');
  const notShown = refused.length - REFUSED_SHOWN_MAX;
  return [
    say({
      en:
        `push ${reply.pushNo ?? '(not stored)'}: ${reply.code}, ${grouped(counts.accepted)} of ${countOf(counts.requested)}, ` +
        `${grouped(amounts.accepted)} of ${grouped(amounts.requested)} CNY accepted`,
      zh:
        `报送 ${reply.pushNo ?? '（未保存）'}：${reply.code}，接收 ${grouped(counts.accepted)} / ${countOf(counts.requested)}，` +
        `${grouped(amounts.accepted)} / ${grouped(amounts.requested)} 元`,
    }),
    ...refused
      .slice(0, REFUSED_SHOWN_MAX)
      .map((receipt) =>
        say({ en: `  refused ${refusalLine(receipt)}`, zh: `  拒收 ${refusalLine(receipt)}` }),
      ),
    ...(notShown > 0
      ? [
          say({
            en: `  … and ${notShown} more`,
            zh: `  … 另有 ${notShown} 条`,
          }),
        ]
      : []),
  ];
}

function refusalLine(receipt: PrintedReceipt): string {
  const bill = [receipt.partnerStationNo, receipt.billYearMonth].filter((text) => text !== null).join(' ');
  const why = `${receipt.message ?? receipt.reason} (${receipt.reason})`;
  return say({ en: `row ${receipt.index}, ${bill}: ${why}`, zh: `第 ${receipt.index} 行，${bill}：${why}` });
}
