/** The short numbers by which people know pushes and payment orders (IDS-3). */
import { p } from '@mikro-orm/core';
import { createdAt, id } from './columns.ts';
import { defineTable } from './define-table.ts';

/** Unlike the counters of ids, the counter of this table is not raised after a restart. */
export const PushNumber = defineTable({
  name: 'PushNumber',
  tableName: 'push_number',
  uniques: [{ name: 'uk_push_number_push', properties: ['pushId'] }],
  properties: { pushNo: id().primary(), pushId: id() },
});

/** One row, with the id 1. It describes the last number that a payment order got. */
export const OrderCounter = defineTable({
  name: 'OrderCounter',
  tableName: 'payment_order_counter',
  properties: {
    id: p.tinyint().unsigned().primary().autoincrement(false),
    lastNumber: id().defaultRaw('0'),
    /** The installation's `idsAbove` at that time. If it has changed since, the database may have lost orders. */
    idsAbove: id().defaultRaw('0'),
    updateTime: createdAt(),
  },
});
