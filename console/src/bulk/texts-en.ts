/** English texts for bulk actions: verifying many bills, and retrying failed work. */
import {
  BULK_KIND_WORDS,
  BULK_STATE_WORDS,
  ITEM_STATE_WORDS,
  LOST_VERIFICATION_WORDS,
  OBSTACLE_WORDS,
} from '../../../src/domain/bulk/bulk-words.ts';
import { wordsIn } from '../../../src/domain/words.ts';
import { counted } from '../texts/counted.ts';
import type * as zh from './texts-zh.ts';

const bills = (count: string) => counted(count, 'bill');
const these = (count: string) => (count === '1' ? 'this bill' : `these ${count} bills`);

export const bulk: typeof zh.bulk = {
  title: 'Bulk actions',
  about: 'Verify many bills at once, or retry all that failed. Newest first.',
  empty: 'There are no bulk actions yet.',
  kinds: wordsIn('en', BULK_KIND_WORDS),
  states: wordsIn('en', BULK_STATE_WORDS),
  itemStates: wordsIn('en', ITEM_STATE_WORDS),
  lostVerifications: wordsIn('en', LOST_VERIFICATION_WORDS),
  leftOutReason: (code: string) => OBSTACLE_WORDS[code]?.en ?? code,
  kind: 'Action',
  person: 'Person',
  time: 'Time',
  why: 'Reason',
  total: 'Total',
  done: 'Done',
  leftOut: 'Left out',
  pending: 'Remaining',
  bills: (count, amount) => `${bills(count)}, ${amount}`,
  preparing: 'Listing the bills. A large month can take up to a minute; keep this page open.',
  listed: (count) => `So far: ${count}.`,
  retryAll: 'Retry all that failed…',
  retryThese: 'Retry these…',
  retryReason: 'Retry all that failed for this reason…',
  previewOf: {
    VERIFY: (count, amount) => `Verify ${these(count)}? ${amount} in total`,
    RETRY: (count, amount) => `Retry ${these(count)}? ${amount} in total`,
  },
  nothingYet:
    'Nothing has changed yet. When you confirm, only these bills are processed. Bills that change before that are left out.',
  nothingToDo: 'None of these bills can be processed, for the reasons below.',
  willBeLeftOut: (count, amount) => `${bills(count)} will be left out, ${amount} in total`,
  differing: (count, amount) =>
    `${bills(count)} of these differ from our bills or have none on our side, ${amount} in total. Check them before you verify.`,
  chosenFrom: 'Show the list they were chosen from',
  compared: 'Comparison',
  start: { VERIFY: 'Verify all', RETRY: 'Retry all' },
  startAbout: {
    VERIFY: (count, amount) =>
      `${bills(count)} will be marked as verified, ${amount} in total. You can close the page; the work goes on.`,
    RETRY: (count, amount) =>
      `${bills(count)} will be processed again, ${amount} in total. You can close the page; the work goes on.`,
  },
  stop: 'Stop',
  stopAbout: 'Bills that are done stay as they are. You can resume later.',
  resume: 'Resume',
  resumeAbout: 'The work goes on where it stopped.',
  progress: 'Progress',
  startedBy: (person, time) => `${person}, ${time}`,
  places: 'Where the retried bills are now',
  items: 'Bills',
  noItems: 'There are no such bills.',
  result: 'Result',
  noBill: 'A task without bills',
};
