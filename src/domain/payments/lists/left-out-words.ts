/** Words for the reasons why a bill of an order is not on its payment list (LST-12). */
import type { Text } from '../../text.ts';
import type { Words } from '../../words.ts';
import { ACCOUNT_NOTICE_WORDS, type AccountChange } from '../account-gaps.ts';
import type { ConcernReason } from '../audit/concern.ts';
import { CONCERN_WORDS } from '../audit/concern-words.ts';
import { REASON_AGAINST_WORDS } from '../payment-words.ts';
import type { ReasonAgainst } from '../selection/reservation.ts';

/** The reasons that are no obstacle, concern or change of accounts. */
export const LEFT_OUT_WORDS = {
  EXCLUDED: { en: 'Excluded by an approver', zh: '已被审核人排除' },
  REMOVED: { en: 'No longer in the order', zh: '已退出付款单' },
  FAILS_CHECK: {
    en: 'Our books have changed, and the amount now needs approval or is not due',
    zh: '我方账目有变，该金额现须批准或未到付款期',
  },
  NOT_AS_ORDERED: {
    en: 'The month has got a payment result, or its deduction now needs approval',
    zh: '该账期已有付款结果，或其抵扣现须批准',
  },
} satisfies Words;

export type LeftOutReason = keyof typeof LEFT_OUT_WORDS | ReasonAgainst | AccountChange | ConcernReason;

export const LEFT_OUT_REASON_WORDS: Words<LeftOutReason> = {
  ...REASON_AGAINST_WORDS,
  ...ACCOUNT_NOTICE_WORDS,
  ...CONCERN_WORDS,
  ...LEFT_OUT_WORDS,
};

export function wordsOfLeftOut(reason: LeftOutReason): Text {
  return LEFT_OUT_REASON_WORDS[reason];
}
