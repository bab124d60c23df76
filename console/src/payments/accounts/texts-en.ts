/** English texts for paying to payees: the partner's term, missing accounts, and the accounts in an order. */
import { ACCOUNT_NOTICE_WORDS } from '../../../../src/domain/payments/account-gaps.ts';
import { wordsIn } from '../../../../src/domain/words.ts';
import { counted } from '../../texts/counted.ts';
import type * as zh from './texts-zh.ts';

export const paying: typeof zh.paying = {
  term: 'Pays to payees',
  termOn: 'Yes: the payment list has the payee and the paying account',
  termOff: 'No: the treasury looks up the accounts',
  termChoice: 'Pay to payees: a bill needs an approved payee and paying account',
  switchTerm: { on: 'Pay to payees', off: 'Stop paying to payees' },
  termEffects: {
    on: 'Bills without an approved payee or paying account can no longer be paid. An order that has no payment list yet must be revised and audited again. Existing lists do not change.',
    off: 'New orders no longer check accounts, and their payment lists have none. Submitted orders are still checked and paid with the accounts that they have kept.',
  },

  notices: wordsIn('en', ACCOUNT_NOTICE_WORDS),

  payee: 'Payee',
  companyAndAccount: 'Project company and paying account',
  leftOff: (count) => `${counted(count, 'bill')} left off the payment list because of the accounts`,
  leftOffAbout:
    'They have left this order, and no other account gets their money. When the accounts are approved, pay them with a new order.',
  byReason: (reason, count) => `${reason}: ${counted(count, 'bill')}`,
  changedAfterList:
    'The list was made before, and has the accounts shown here. Tell the treasury if it must not pay.',
  wholeNumbers:
    'The list has whole account numbers, and each download is recorded. Give it only to the treasury.',
  maskedNumbers:
    'Your download has only the last four digits, so nobody can pay from it. A clerk gets the whole numbers.',

  blames: 'The account is at fault: hold this payee',
  hold: 'Blame the account',
  holdTitle: (holder) => `Hold the payee ${holder}?`,
  holdAbout: (account) =>
    `The account ${account} is paid nothing until a new one is approved, or another clerk frees it.`,
};
