/** English texts for the guide to the first payment. `../zh/first-steps.ts` defines the entries and their types. */
import type { FirstStepsTexts } from '../zh/first-steps.ts';

export const firstSteps: FirstStepsTexts = {
  title: 'Make your first payment',
  progress: (done, all) => `${done} of ${all} steps done`,
  steps: {
    SECOND_CLERK: {
      name: 'Add a second clerk',
      about:
        'A payment needs two people: one submits it, the other audits it. Add a colleague as a user with the role “Clerk”.',
    },
    PARTNER: {
      name: 'Add a partner',
      about:
        'A partner operates stations and sends their bills each month. Choose that we pay its households; otherwise its bills cannot be paid.',
    },
    STATIONS: {
      name: 'Import stations',
      about:
        'One table brings our stations, their project companies, and the partner’s number for each station (its mapping).',
    },
    OWN_BILLS: {
      name: 'Import our own bills',
      about: 'The rents as we have calculated them. Each bill of the partner is compared with ours.',
    },
    PARTNER_BILLS: {
      name: 'Import the partner’s bills',
      about: 'Upload the partner’s spreadsheet as it is. A partner can also push its bills with an API key.',
    },
    VERIFICATION: {
      name: 'Verify the bills',
      about: 'Only verified bills can be paid. Look at the differences first, then verify the list of bills.',
    },
    ORDER: { name: 'Submit a payment order', about: 'Select the bills to pay, and submit them.' },
    AUDIT: {
      name: 'Let the other clerk audit it',
      about:
        'The person who submitted an order cannot audit it. The other clerk signs in, opens the order and enters the audit result.',
    },
    RESULTS: {
      name: 'Enter the bank’s results',
      about:
        'Download the order’s bills and have the bank pay them. Then import the bank’s result file on the order’s page.',
    },
  },
  done: 'Done',
  next: (step) => `Next: ${step}`,
  thisStep: 'This step',
  go: 'Go to this step',
  partnerNotPaid:
    'There is a partner, but we do not pay its households yet. Change who pays in the partner’s terms.',
  earlierAbout:
    'Were some months paid before you used Rooftally? Import these payments before you submit an order, so that nothing is paid twice.',
  earlier: 'Import earlier payments (optional)',
  fold: 'Hide',
  unfold: 'Show',
};
