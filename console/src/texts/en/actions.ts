/**
 * English texts for the dialog in which a user confirms a change. `../zh/actions.ts` defines the entries and their
 * types.
 */
import type { ActionTexts } from '../zh/actions.ts';

export const actions: ActionTexts = {
  reason: 'Reason',
  reasonOptional: 'Reason (optional)',
  reasonHint: 'kept in the audit with your user name',
  reasonMissing: 'Please give a reason.',
  cancel: 'Cancel',
  done: (label) => `Done: ${label}`,
};
