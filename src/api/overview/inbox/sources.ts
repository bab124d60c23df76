/**
 * The sources of the inbox: each kind of case that waits for a person, with its words, who may act, and how it is read
 * (INB-1). Every view of Today reads all of them, so a source uses a month's counted figures or an index, never its bills.
 */
import { HOUSEHOLD_EVENTS_WAITING } from '../../household-events/inbox-source.ts';
import { FIELDS_UNANSWERED } from '../../pushes/ignored-fields.ts';
import { RENT_PLAN_SOURCES } from '../../rent-plans/inbox-sources.ts';
import { BILL_SOURCES, FAILED_TRANSFERS } from './of-bills.ts';
import { OPERATION_SOURCES } from './of-operations.ts';
import { OWNER_SOURCES } from './of-owners.ts';
import { DATA_GAP, PAYMENT_HOLD, PAYMENT_SOURCES } from './of-payments.ts';
import type { InboxSource } from './source.ts';

/** Lines of the same age keep this order. */
export const SOURCES: readonly InboxSource[] = [
  FAILED_TRANSFERS,
  PAYMENT_HOLD,
  DATA_GAP,
  FIELDS_UNANSWERED,
  ...BILL_SOURCES,
  ...PAYMENT_SOURCES,
  ...OWNER_SOURCES,
  HOUSEHOLD_EVENTS_WAITING,
  ...RENT_PLAN_SOURCES,
  ...OPERATION_SOURCES,
];
