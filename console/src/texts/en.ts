/** All English texts of the console; the entries are those of `zh.ts`. */

import * as audit from '../audit/texts-en.ts';
import * as backups from '../backups/texts-en.ts';
import * as bank from '../bank/texts-en.ts';
import * as bulk from '../bulk/texts-en.ts';
import * as events from '../events/texts-en.ts';
import * as householdEvents from '../household-events/texts-en.ts';
import * as imports from '../imports/texts-en.ts';
import * as undo from '../imports/undo/texts-en.ts';
import * as inspection from '../inspection/texts-en.ts';
import * as ledger from '../ledger/texts-en.ts';
import * as overview from '../overview/texts-en.ts';
import * as balances from '../owed/balances/texts-en.ts';
import * as decisions from '../owed/decisions/texts-en.ts';
import * as partners from '../partners/texts-en.ts';
import * as payees from '../payees/texts-en.ts';
import * as paying from '../payments/accounts/texts-en.ts';
import * as auditing from '../payments/audit/texts-en.ts';
import * as hold from '../payments/hold/texts-en.ts';
import * as paymentList from '../payments/lists/texts-en.ts';
import * as overpayments from '../payments/overpayments/texts-en.ts';
import * as results from '../payments/results/texts-en.ts';
import * as payments from '../payments/texts-en.ts';
import * as pushes from '../pushes/texts-en.ts';
import * as rentPlans from '../rent-plans/texts-en.ts';
import * as statements from '../statements/texts-en.ts';
import * as stations from '../stations/texts-en.ts';
import * as tasks from '../tasks/texts-en.ts';
import * as users from '../users/texts-en.ts';
import { codeWords } from './code-words.ts';
import { counted } from './counted.ts';
import type { Texts } from './zh.ts';

export const en: Texts = {
  shell: {
    today: 'Today',
    files: 'Files',
    bills: 'Bills',
    payments: 'Payments',
    bank: 'Bank',
    households: 'Households',
    partners: 'Partners',
    owed: 'What we owe',
    reports: 'Reports',
    history: 'History',
    operations: 'Operations',
    users: 'Users',
    views: 'Related pages',
    moreViews: 'More…',
    allBills: 'All bills',
    allHouseholds: 'All households',
    waitingAccounts: 'Accounts to approve',
    allPartners: 'All partners',
    balances: 'Balances',
    overview: 'Overview',
    manual: 'Manual',
    contents: 'Contents',
    signOut: 'Sign out',
    navigation: 'Main navigation',
    skipToContent: 'Skip to content',
    otherLanguage: '中文',
    theme: 'Switch between light and dark',
  },
  states: {
    loading: 'Loading…',
    failed: 'This could not be loaded',
    unavailable: 'Rooftally does not answer at the moment. Please try again soon.',
    retry: 'Try again',
    close: 'Close the notice',
    traceId: (id) => `Quote ${id} if you report this`,
    notFound: 'There is no such page',
    notFoundHint: 'The link may have changed.',
    toToday: 'Go to Today',
    broken: 'Something went wrong on this page',
    brokenHint: 'Reload it. If it happens again, tell the people who run the system.',
    reload: 'Reload',
    shown: (count, all) => (all ? `${count} in total` : `${count} shown`),
    total: 'Total',
    totals: (count, isAll) =>
      isAll ? `Total of ${counted(count, 'row')}` : `Total of the first ${count} rows`,
    more: 'Show more',
    asOf: (time) => `As of ${time}`,
  },
  filters: {
    month: 'Month',
    partner: 'Partner',
    partnerAndCompany: 'Partner / project company',
    state: 'State',
    verification: 'Verification',
    anyAmount: 'All',
    atLeast: (amount) => `≥ ¥${amount}`,
    needsAttention: 'Only what needs attention',
    pasteStations: 'Filter by station numbers',
    pasteStationsHint:
      'Copy a column of station numbers from Excel and paste it here: the partner’s numbers or ours.',
    stationsChosen: (count) => `${count} stations`,
    stationsUnknown: (count, first) => `${count} not known: ${first}${count > 10 ? '…' : ''}`,
    apply: 'Filter',
    export: 'Export',
  },
  search: {
    label: 'Search household, station, partner, push or payment order',
    hint: 'Press / to search',
    nothing:
      'Nothing found. Try a household’s name, a station number, a partner, a push, a trace id, a payment order or a payment reference.',
    matchedBy: {
      FORMER_HOUSEHOLD_NAME: 'Former owner',
      FORMER_STATION_NO: 'Former number',
      PAYMENT_REFERENCE: 'Payment reference',
    },
    stations: 'Households and stations',
    partners: 'Partners',
    pushes: 'Pushes',
    orders: 'Payment orders',
    more: 'There are more; type a little more of it',
    push: (id) => `Push ${id}`,
  },
  notes: {
    add: 'Add a note',
    placeholder: 'For example: called on 3 November, correction follows',
    save: 'Save',
    cancel: 'Cancel',
    by: (author, time) => `${author}, ${time}`,
    more: (count) => `${count} notes`,
  },
  actions: {
    reason: 'Reason',
    reasonOptional: 'Reason (optional)',
    reasonHint: 'kept in the audit with your user name',
    reasonMissing: 'Please give a reason.',
    cancel: 'Cancel',
    done: (label) => `Done: ${label}`,
  },
  ...audit,
  ...bulk,
  ...events,
  ...householdEvents,
  ...imports,
  ...undo,
  ...inspection,
  ...ledger,
  ...overpayments,
  ...decisions,
  ...overview,
  ...backups,
  ...partners,
  ...paying,
  ...auditing,
  ...payees,
  ...paymentList,
  ...payments,
  ...results,
  ...hold,
  ...pushes,
  ...statements,
  ...balances,
  ...bank,
  ...rentPlans,
  ...stations,
  ...tasks,
  ...users,
  ...codeWords('en'),
};
