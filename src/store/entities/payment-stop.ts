/** A station that is not paid (AUD-5). */
import { createdAt, id, text } from './columns.ts';
import { defineTable } from './define-table.ts';

/** Added and removed under the station's guard. The audit log keeps the history. */
export const PaymentStop = defineTable({
  name: 'PaymentStop',
  tableName: 'payment_stop',
  properties: {
    platformStationId: id().primary().autoincrement(false),
    reason: text(500),
    stoppedBy: text(80),
    createTime: createdAt(),
  },
});
