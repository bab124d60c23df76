/**
 * These scheduled jobs run rarely or read much, so they would fall into one step or another by chance.
 * The benchmark runs them only on a call.
 */
export const RARE_JOBS = [
  'inspect',
  'ask-pre-rent-checks',
  'remove-old-rows',
  'forget-events',
  'read figures',
  'read the month in yuan',
  'count-months',
  'renew-accounts',
  'move-cut-offs',
  'close-statement-months',
];
