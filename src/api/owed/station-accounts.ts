/** The accounts of one station's owners, calculated from its books, with the decisions that are possible (OWE-1, OWE-6). */

import { z } from 'zod';
import { calculateAccounts, isOpenWork, reasonIn } from '../../domain/owed/accounts.ts';
import { listAllowedAmounts, listOptions } from '../../domain/owed/decision-options.ts';
import { DECISION_KINDS, OWED_REASONS } from '../../domain/owed/owed-words.ts';
import { hasRejectedRent } from '../../domain/owed/plan-decision.ts';
import { billOf } from '../../domain/owed/roof-books.ts';
import { listDecisionWarnings } from '../../domain/owed/warnings.ts';
import { hasAgreedWorth } from '../../domain/payments/overpayments/overpayment.ts';
import { readCurrentMonth } from '../../store/clock.ts';
import { listDecisionsAt } from '../../store/owed/decisions.ts';
import { readRoofs } from '../../store/owed/roofs.ts';
import { readAccountsState } from '../../store/owed/stale-stations.ts';
import { loadStations } from '../../store/stations/station-lists.ts';
import { id, instant, money, month, namedSchema, text } from '../fields.ts';
import { show } from '../route.ts';
import { notFound } from '../stations/stations.ts';
import { effectFields, effectsOf, hasPendingDecision } from './owner-decisions.ts';
import { ownerWarnings, warningsIn } from './warnings.ts';

const openItem = z.strictObject({
  partnerOrgId: id,
  projectCompanyId: id.meta({
    description: 'The project company that must pay the rent, or has paid too much.',
  }),
  billYearMonth: month,
  dueMonth: month,
  reason: z.enum(OWED_REASONS),
  amount: money.meta({
    description: 'Positive if we owe the amount to the owner, negative if the owner owes it to us.',
  }),
  partnerBillId: id.nullable().meta({ description: 'The partner’s bill for the month of the open item.' }),
  isRejectedRent: z
    .boolean()
    .meta({ description: 'The bill `partnerBillId` has the payment basis RENT, and is rejected.' }),
  canBeSettled: z.boolean().meta({
    description: 'The bill `partnerBillId` has the verdict that is required to settle an overpayment.',
  }),
  isOpenWork: z.boolean(),
  waitsUntil: month
    .nullable()
    .meta({ description: 'The future month in which the open item will need action.' }),
});

const option = namedSchema(
  'DecisionOption',
  z.strictObject({
    kind: z.enum(DECISION_KINDS),
    partReason: z.enum(OWED_REASONS).nullable(),
    month: month.nullable().meta({ description: 'With CUT and DIVIDE: the month of the bill.' }),
    amount: money.meta({ description: 'The largest amount to which this decision can apply.' }),
    allowedAmounts: z.array(money).nullable().meta({
      description:
        'The amounts to choose from, smallest first, if missing bills are entered in whole months. Null: any amount up to `amount`.',
    }),
    ...effectFields,
    warnings: ownerWarnings,
  }),
);

const account = namedSchema(
  'StationOwnerAccount',
  z.strictObject({
    ownerId: id.meta({ description: 'The first owner has the id 0.' }),
    householdName: text.nullable(),
    balance: money.meta({
      description: 'The rent earned less the payments received. Advances are not included.',
    }),
    parts: z.array(openItem).meta({ description: 'Oldest first.' }),
    lastPayment: z.strictObject({ time: instant.nullable(), amount: money }).nullable(),
    hasPendingDecision,
    options: z
      .array(option)
      .meta({ description: 'The decisions that a clerk can currently request for this account.' }),
  }),
);

export const showStationAccounts = show('GET /own-stations/{id}/accounts', {
  id: 'showStationAccounts',
  summary: 'Show the account of each owner of one of our stations, and the decisions that are possible',
  publicIn: 'other',
  ids: { id: notFound },
  answer: namedSchema(
    'StationAccounts',
    z.strictObject({
      currentMonth: month,
      isFilling: z.boolean().meta({
        description:
          'The owners’ accounts are still being calculated after an upgrade. No decision is possible until this is false.',
      }),
      accounts: z.array(account).meta({ description: 'Oldest owner first. Empty without a mapping.' }),
    }),
  ),
  async read({ store }, { path, language }) {
    const books = (await readRoofs(store, [path.id], { withObstacles: true })).get(path.id);
    if (books === undefined && (await loadStations(store, [path.id])).length === 0) throw notFound(path.id);
    const currentMonth = await readCurrentMonth(store);
    const { isFilling } = await readAccountsState(store);
    if (books === undefined) return { currentMonth, isFilling, accounts: [] };
    const waitingOwners = new Set(
      (await listDecisionsAt(store, [path.id], ['PENDING'])).map((one) => one.ownerId),
    );
    const accounts = calculateAccounts(books).accounts.map((one) => ({
      ownerId: one.ownerId,
      householdName: one.householdName,
      balance: one.balance,
      parts: one.openItems.map(
        ({ month: billYearMonth, ownerId: _, paymentId: __, workMonth, payingCompanyId, ...rest }) => {
          const isWork = isOpenWork({ workMonth }, currentMonth);
          const reason = reasonIn(rest, currentMonth);
          const of = { partnerOrgId: rest.partnerOrgId, month: billYearMonth };
          const own = billOf(books, of);
          const bill = {
            partnerBillId: own?.partnerBillId ?? null,
            canBeSettled: own !== undefined && hasAgreedWorth({ ...own, partnerQueryStatus: own.verdict }),
            isRejectedRent: hasRejectedRent(books, of),
          };
          return {
            ...rest,
            ...bill,
            projectCompanyId: payingCompanyId,
            billYearMonth,
            reason,
            isOpenWork: isWork,
            waitsUntil: isWork ? null : workMonth,
          };
        },
      ),
      lastPayment: one.lastPayment,
      hasPendingDecision: waitingOwners.has(one.ownerId),
      options: (isFilling ? [] : listOptions(books, one, currentMonth))
        .filter(({ kind }) => kind === 'WAIT' || !waitingOwners.has(one.ownerId))
        .map((possible) => ({
          ...possible,
          allowedAmounts: listAllowedAmounts(books, possible),
          ...effectsOf(possible, language),
          warnings: warningsIn(language, listDecisionWarnings(books, { ...possible, ownerId: one.ownerId })),
        })),
    }));
    return { currentMonth, isFilling, accounts };
  },
});
