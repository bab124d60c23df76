/** Words for the API's codes. The server uses the same words, so a page and its exported list agree. */

import {
  DIFFERENCE_STATUS_WORDS,
  LOCK_STATUS_WORDS,
  RELEASE_REASON_WORDS,
  VERIFICATION_WORDS,
} from '../../../src/domain/ledger/bill-words.ts';
import type { PaymentBasis } from '../../../src/domain/ledger/payment-terms.ts';
import { PAYMENT_BASIS_WORDS, PAYMENT_CYCLE_WORDS } from '../../../src/domain/ledger/term-words.ts';
import { BILL_STATE_WORDS } from '../../../src/domain/obstacles/bill-state.ts';
import { OBSTACLE_WORDS } from '../../../src/domain/obstacles/obstacles.ts';
import { COLUMN_CONTENT_WORDS } from '../../../src/domain/payments/lists/column-words.ts';
import {
  AUDIT_STATUS_WORDS,
  EARLIER_PAYMENT_STATUS_WORDS,
  ORDER_STATE_WORDS,
  ORDER_STATUS_WORDS,
  VERSION_STATUS_WORDS,
} from '../../../src/domain/payments/payment-words.ts';
import {
  BANK_RESULT_SOURCE_WORDS,
  BANK_RESULT_STATUS_WORDS,
  MISMATCH_WORDS,
  RESULT_OUTCOME_WORDS,
} from '../../../src/domain/payments/results/unmatched-result-words.ts';
import {
  ACTOR_WORDS,
  PLACE_WORDS,
  PUSH_STATE_WORDS,
  REMEDY_WORDS,
} from '../../../src/domain/pushes/push-words.ts';
import { fieldWord } from '../../../src/domain/pushes/pushed-field-words.ts';
import { needsErrorText, REASON_WORDS } from '../../../src/domain/pushes/reason-words.ts';
import { STAGE_WORDS, TASK_STATUS_WORDS } from '../../../src/domain/tasks/task-words.ts';
import type { Language } from '../../../src/domain/text.ts';
import { type Words, wordsIn } from '../../../src/domain/words.ts';

export function codeWords(language: Language) {
  const wordOf = (words: Words) => (code: string) => words[code]?.[language] ?? code;
  const auditStatus = wordOf(AUDIT_STATUS_WORDS);
  return {
    /** A reason is a code or a text that a person wrote. Such a text is returned as it is. */
    reason: wordOf(REASON_WORDS),
    /** Why a bill was refused. Names the wrong field if the API reports one. */
    refusal: ({
      reason,
      pointer,
      paymentBasis,
    }: {
      readonly reason?: string;
      readonly pointer?: string;
      readonly paymentBasis?: PaymentBasis;
    }) => {
      const field =
        reason === 'INVALID_FIELD' && pointer !== undefined
          ? fieldWord(pointer, language, paymentBasis)
          : null;
      if (field !== null) return language === 'zh' ? `${field}有误` : `wrong ${field.toLowerCase()}`;
      return reason === undefined ? '' : wordOf(REASON_WORDS)(reason);
    },
    /** Whether the words for a reason say too little, so that the server's message must be shown too. */
    needsErrorText,
    releaseReason: wordOf(RELEASE_REASON_WORDS),
    auditStatus: (code: string | null) => (code === null ? '–' : auditStatus(code)),
    stage: wordOf(STAGE_WORDS),
    orderStates: wordsIn(language, ORDER_STATE_WORDS),
    orderStatuses: wordsIn(language, ORDER_STATUS_WORDS),
    earlierPaymentStatuses: wordsIn(language, EARLIER_PAYMENT_STATUS_WORDS),
    resultOutcomes: wordsIn(language, RESULT_OUTCOME_WORDS),
    bankResultStatuses: wordsIn(language, BANK_RESULT_STATUS_WORDS),
    bankResultSources: wordsIn(language, BANK_RESULT_SOURCE_WORDS),
    columnContents: wordsIn(language, COLUMN_CONTENT_WORDS),
    mismatches: wordsIn(language, MISMATCH_WORDS),
    versionStatuses: wordsIn(language, VERSION_STATUS_WORDS),
    lockStatuses: wordsIn(language, LOCK_STATUS_WORDS),
    taskStatuses: wordsIn(language, TASK_STATUS_WORDS),
    places: wordsIn(language, PLACE_WORDS),
    remedies: wordsIn(language, REMEDY_WORDS),
    actors: wordsIn(language, ACTOR_WORDS),
    pushStates: wordsIn(language, PUSH_STATE_WORDS),
    differenceStatuses: wordsIn(language, DIFFERENCE_STATUS_WORDS),
    verifications: wordsIn(language, VERIFICATION_WORDS),
    billStates: wordsIn(language, BILL_STATE_WORDS),
    obstacles: wordsIn(language, OBSTACLE_WORDS),
    paymentBases: wordsIn(language, PAYMENT_BASIS_WORDS),
    paymentCycles: wordsIn(language, PAYMENT_CYCLE_WORDS),
  };
}
