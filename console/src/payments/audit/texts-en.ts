/** English texts for the audit of an order, its steps, named approvers and payment stops. */
import { CONCERN_ADVICE, CONCERN_WORDS } from '../../../../src/domain/payments/audit/concern-words.ts';
import { ORDER_ERRAND_WORDS, ORDER_STEP_WORDS } from '../../../../src/domain/payments/orders/order-step.ts';
import { wordsIn } from '../../../../src/domain/words.ts';
import { counted } from '../../texts/counted.ts';
import type * as zh from './texts-zh.ts';

export const auditing: typeof zh.auditing = {
  title: 'Audit and concerns',
  page: {
    title: 'Audit payment orders',
    about:
      'All orders that wait for their audit. To exclude single bills, open the order’s bills and tick them.',
    bills: 'Show the bills',
    theseBills: 'Show these bills',
    submittedBy: (people) => `Submitted by ${people}`,
    waiting: (orders) =>
      orders === 0 ? 'No order is waiting for an audit.' : `Orders still to audit: ${orders}`,
    toToday: 'Back to Today',
  },
  concerns: 'Concerns',
  reasons: wordsIn('en', CONCERN_WORDS),
  advice: wordsIn('en', CONCERN_ADVICE),
  sum: (bills, amount) => `${counted(bills, 'bill')}, ${amount}`,
  wholeOrder: 'the whole order',
  noConcerns: 'No bill needs a closer look.',
  notGathered:
    'This order was submitted before the upgrade. “Approve” first looks for concerns, and lists them here.',
  confirmed: 'Checked',
  confirmEach: 'Check and tick each reason. ',
  approve: 'Approve',
  reject: 'Reject',
  rejectTitle: 'Reject the payment order?',
  rejectAbout: 'The whole order goes back to the person responsible, who revises or voids it.',
  results: { APPROVED: 'Approved', REJECTED: 'Rejected' },
  excluded: (bills) => `${counted(bills, 'bill')} excluded`,
  excludedBy: (person, reason) => `Excluded by ${person}: ${reason}`,
  submitted: (sum) => `${sum} submitted`,
  lapsed: 'must approve again, because the concerns or the approvers have changed',
  unqualified: (bills) => `Unqualified, to leave the payment order: ${counted(bills, 'bill')}`,
  unqualifiedHint: 'If single bills must not be paid, select them in the table below first.',
  unqualifiedReason: 'Why they are unqualified',
  leftOff:
    'Something arose after the audit, so these bills are not on the payment list. Pay what is still owed with a new order.',
};

const ERRANDS = wordsIn('en', ORDER_ERRAND_WORDS);

export const errands: typeof zh.errands = {
  steps: wordsIn('en', ORDER_STEP_WORDS),
  waitsFor: ({ errand, people, except }) =>
    `For ${people.join(' and ') || (except.length === 0 ? 'a clerk' : 'another clerk')} to ${ERRANDS[errand]}`,
};

export const approvers: typeof zh.approvers = {
  title: 'Named approvers',
  none: 'None. Any clerk but the submitter can audit an order.',
  named: (names) => `${names.join(' and ')} must approve each payment order.`,
  change: 'Set approvers',
  about:
    'Choose one or two. Each must approve an order, and either can reject it. They cannot submit this partner’s orders. The change also applies to orders that wait for their audit.',
  nobodySubmits: 'No other clerk could submit this partner’s orders. Add a clerk first.',
  gone: (name) => `${name} is disabled or no longer a clerk, and cannot audit. Replace the name.`,
  hasSubmitted: (name) =>
    `The named approver ${name} has submitted this order, and cannot audit it. Ask an admin to replace the name, or void the order.`,
  youCannotSubmit: 'You are a named approver of this partner, and cannot submit its orders.',
};

export const stops: typeof zh.stops = {
  title: 'Payment stop',
  notice: (person, time) => `${person} stopped this station’s payments on ${time}. Its rent stays owed.`,
  stop: {
    label: 'Stop payments',
    title: 'Stop the payments of this station?',
    about:
      'Until the stop is lifted, its bills enter no order and no payment list. The rent stays owed. A list that was already made does not change: tell the treasury at once.',
  },
  lift: {
    label: 'Lift the stop',
    title: 'Lift the payment stop?',
    about: 'A new order can then pay the unpaid bills.',
  },
};
