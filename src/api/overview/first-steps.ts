/** The steps from an empty database to the first signed month, for the guide on the console's start page (CON-13). */
import { z } from 'zod';
import { findLatestBillMonth } from '../../store/ledger/default-month.ts';
import {
  findFirstPartner,
  findOpenOrder,
  hasMappedStation,
  hasOwnBill,
  hasPartnerBill,
  hasPayee,
  hasPayment,
  hasSignOff,
  hasTwoClerks,
  hasVerification,
  hasWaitingAccount,
  listPayingAccounts,
} from '../../store/overview/first-steps.ts';
import { id, month, namedSchema } from '../fields.ts';
import { show } from '../route.ts';

/** Only for a partner that pays to payees, or before there is a partner. */
const ACCOUNT_STEPS = ['PAYEES', 'PAYING_ACCOUNTS', 'TEMPLATES', 'ACCOUNT_APPROVAL'] as const;
const STEPS = [
  'SECOND_CLERK',
  'PARTNER',
  'STATIONS',
  ...ACCOUNT_STEPS,
  'OWN_BILLS',
  'PARTNER_BILLS',
  'VERIFICATION',
  'ORDER',
  'AUDIT',
  'RESULTS',
  'SIGN_OFF',
] as const;
const LAST_MONTH = '9999-12';
const ENDED = { steps: [], partnerOrgId: null, month: null, paymentOrderId: null, payingAccountId: null };

const firstSteps = namedSchema(
  'FirstSteps',
  z.strictObject({
    steps: z.array(z.strictObject({ code: z.enum(STEPS), done: z.boolean() })).meta({
      description:
        'The steps in their usual order. Empty after the first sign-off of a bank reconciliation or, if there are no paying accounts, after the first payment.',
    }),
    partnerOrgId: id
      .nullable()
      .meta({ description: 'The partner to begin with: if possible, one whose households we pay.' }),
    month: month.nullable().meta({ description: 'The latest month for which a partner has sent bills.' }),
    paymentOrderId: id
      .nullable()
      .meta({ description: 'An order that is awaiting approval or payment results.' }),
    payingAccountId: id.nullable().meta({ description: 'A paying account that has no bank template.' }),
  }),
);

export const showFirstSteps = show('GET /first-steps', {
  id: 'showFirstSteps',
  summary: 'Show the set-up steps up to the first signed-off month',
  answer: firstSteps,
  read: async ({ store }) => {
    if (await hasSignOff(store)) return ENDED;
    const isPaid = await hasPayment(store);
    const partner = await findFirstPartner(store);
    const usesAccounts = partner?.paysToPayees !== 0;
    const accounts = usesAccounts ? await listPayingAccounts(store) : [];
    const entered = accounts.filter(({ accountId }) => accountId !== null);
    if (isPaid && entered.length === 0) return ENDED;
    const order = await findOpenOrder(store);
    const withoutTemplate = entered.find(({ templateId }) => templateId === null);
    const hasPayees = await hasPayee(store);
    // An order shows that the accounts suffice, although one may still be missing or wait.
    const hasAccounts = entered.length > 0 && (order !== null || entered.length === accounts.length);
    const done = {
      SECOND_CLERK: await hasTwoClerks(store),
      PARTNER: partner?.paymentFlow === 'ENABLED',
      STATIONS: await hasMappedStation(store),
      PAYEES: hasPayees,
      PAYING_ACCOUNTS: hasAccounts,
      TEMPLATES: entered.length > 0 && withoutTemplate === undefined,
      ACCOUNT_APPROVAL:
        hasPayees && entered.length > 0 && (order !== null || !(await hasWaitingAccount(store))),
      OWN_BILLS: await hasOwnBill(store),
      PARTNER_BILLS: await hasPartnerBill(store),
      VERIFICATION: await hasVerification(store),
      ORDER: order !== null,
      AUDIT: order?.auditStatus === 'APPROVED',
      RESULTS: false,
    };
    const codes = STEPS.filter((code) => usesAccounts || ![...ACCOUNT_STEPS, 'SIGN_OFF'].includes(code));
    return {
      steps: codes.map((code) => ({ code, done: code !== 'SIGN_OFF' && (isPaid || done[code]) })),
      payingAccountId: withoutTemplate?.accountId ?? null,
      partnerOrgId: partner?.partnerOrgId ?? null,
      month: await findLatestBillMonth(store, LAST_MONTH),
      paymentOrderId: order?.id ?? null,
    };
  },
});
