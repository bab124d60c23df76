/**
 * Messages for people, sent to webhooks by the scheduler (MSG-1).
 *
 * Several pieces of news are sent together in one message, called a batch. If the receiver refuses a batch, it is set
 * aside for some time, so that later ones can be sent.
 */
import { counter, createdAt, flag, id, instant, json, text } from './columns.ts';
import { defineTable } from './define-table.ts';

/** One piece of news for one webhook. */
export const WebhookMessage = defineTable({
  name: 'WebhookMessage',
  tableName: 'webhook_message',
  indexes: [
    { name: 'idx_message_batch', properties: ['webhook', 'batchNo', 'id'] },
    { name: 'idx_message_sent', properties: ['sentTime', 'webhook'] },
  ],
  properties: {
    id: id().primary(),
    /** The webhook's name in the configuration. */
    webhook: text(32),
    kind: text(16),
    news: json(),
    /** News that is sent in the same message has the same number. Null: it waits for the next message. */
    batchNo: id().nullable(),
    createTime: createdAt(),
    sentTime: instant().nullable(),
    /** How often the message was set aside because the receiver refused it. */
    refusals: counter(),
    /** For a message that was set aside. 1: an attempt got no answer, so the message may have arrived. */
    inDoubt: flag(),
    /** For a message that was set aside: when it is sent again. */
    againTime: instant().nullable(),
  },
});

/** The message that is being sent to a webhook, and when the next attempt is due. */
export const WebhookTurn = defineTable({
  name: 'WebhookTurn',
  tableName: 'webhook_turn',
  properties: {
    webhook: text(32).primary(),
    /** The current or last batch; 0 before the first one. */
    batchNo: id().defaultRaw('0'),
    /** The attempts to send the message so far. 0: it was delivered or set aside. */
    attempts: counter(),
    /** 1: an attempt got no answer, so the message may have arrived. */
    inDoubt: flag(),
    nextTime: createdAt(),
    /** Why the last attempt failed. Null after a delivery. */
    lastAnswer: text(300).nullable(),
  },
});

/** Findings of the inspection that were reported in a message. Each is reported once (INV-1). */
export const ReportedFinding = defineTable({
  name: 'ReportedFinding',
  tableName: 'told_finding',
  properties: {
    ruleCode: text(48).primary(),
    targetId: text(120).primary(),
    lastFoundTime: createdAt(),
  },
});
