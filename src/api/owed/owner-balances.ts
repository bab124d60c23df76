/** The rent that we owe to the stations' owners: its sums, and the owners behind each of them (BAL). */

import { z } from 'zod';
import { noSuchPartner } from '../../actions/ledger/refusals.ts';
import { isId } from '../../domain/ids.ts';
import { maskedAccount } from '../../domain/masked.ts';
import { AGES, DIRECTIONS, DUES, sumBalances } from '../../domain/owed/balances.ts';
import { OWED_REASON_WORDS, OWED_REASONS, type OwedReason } from '../../domain/owed/owed-words.ts';
import { unproposedStation } from '../../domain/owed/unproposed-rent.ts';
import { ACCOUNT_STATUSES } from '../../domain/payees/bank-account.ts';
import { AS_RETURNED, malformed } from '../../http/query.ts';
import { readCurrentMonth, readToday } from '../../store/clock.ts';
import { sumUndecided } from '../../store/ledger/undecided-differences.ts';
import { listPayingCompanies, sumOpenItems, sumRentByMonth } from '../../store/owed/open-item-sums.ts';
import { type AccountKey, listOwnerBalances } from '../../store/owed/owner-balances.ts';
import { readAccountsState } from '../../store/owed/stale-stations.ts';
import { listUnproposedRent } from '../../store/owed/unproposed-rent.ts';
import { findPartner } from '../../store/partners/partners.ts';
import { listPartnerNames } from '../../store/statements/statement-lists.ts';
import { id, instant, money, month, namedSchema, partnerName, stationFields, text } from '../fields.ts';
import { filter } from '../filters.ts';
import { amountColumn, column, columnOf, STATION } from '../headings.ts';
import { list, show } from '../route.ts';

const SCOPE = { partnerOrgId: filter.partnerOrgId, projectCompanyId: filter.projectCompanyId };

/** Handlers read these before the open items, so that an answer that is not behind has the latest open items. */
const stateFields = {
  isFilling: z.boolean().meta({
    description:
      'The owners’ accounts are still being calculated after an upgrade, so some stations are missing.',
  }),
  isBehind: z
    .boolean()
    .meta({ description: 'Recent changes are not included yet. Ask again in a few seconds.' }),
};

const byReason = z
  .strictObject(
    Object.fromEntries(OWED_REASONS.map((one) => [one, money])) as Record<OwedReason, typeof money>,
  )
  .partial();
const dueFields = {
  owed: money.meta({ description: 'All rent that we owe. The owners’ debts are not subtracted.' }),
  dueNow: money,
  dueNextMonth: money,
  dueLater: money,
};

const showSums = show('GET /owner-balance-sums', {
  id: 'showOwnerBalanceSums',
  summary: 'Show the rent that we owe: in total, and by reason, ageing bucket, partner and paying account',
  publicIn: 'other',
  filters: { ...SCOPE, withMonths: filter.flag('True: the response has `byMonth`.') },
  answer: namedSchema(
    'OwnerBalanceSums',
    z.strictObject({
      ...stateFields,
      ...dueFields,
      unasked: money.meta({ description: 'The part of `dueNow` that no bill asks for.' }),
      billed: money.meta({ description: 'The part of `owed` that verified bills ask for, due or not.' }),
      ownersOwe: money.meta({
        description:
          'The amount paid to owners beyond their rent, as a negative number. Advances are not included.',
      }),
      undecided: z.strictObject({ mayOwe: money, mayBeOverpaid: money }).meta({
        description:
          'The amounts of paid RENT bills have changed, and await a verdict. A verdict for the other side would make these positive sums payable, or overpaid. They are in no other figure.',
      }),
      byReason,
      byAge: z
        .array(z.strictObject({ age: z.enum(AGES), amount: money }))
        .meta({ description: 'The ageing of the due rent. The buckets add up to `dueNow`.' }),
      byMonth: z
        .array(z.strictObject({ month, amount: money }))
        .optional()
        .meta({ description: '`owed`, by the month in which the rent was earned.' }),
      byPartner: z.array(z.strictObject({ partnerOrgId: id, partnerName, ...dueFields })),
      byPayingAccount: z.array(
        z.strictObject({
          projectCompanyId: id,
          projectCompanyName: text.nullable(),
          account: z
            .strictObject({ bankName: text, accountNo: text, status: z.enum(ACCOUNT_STATUSES) })
            .nullable()
            .meta({
              description:
                'The project company’s current paying account, with a masked number. Null: the company has none.',
            }),
          ...dueFields,
        }),
      ),
    }),
  ),
  async read({ store }, _call, { withMonths, ...scope }) {
    const state = await readAccountsState(store);
    const { byPartner, byCompany, ...sums } = sumBalances(
      await sumOpenItems(store, scope, await readCurrentMonth(store)),
    );
    const partners = await listPartnerNames(
      store,
      byPartner.map(({ id }) => id),
    );
    const companies = Map.groupBy(
      await listPayingCompanies(
        store,
        byCompany.map(({ id }) => id),
      ),
      ({ id }) => id,
    );
    return {
      ...state,
      ...sums,
      undecided: await sumUndecided(store, scope),
      ...(withMonths && { byMonth: await sumRentByMonth(store, scope) }),
      byPartner: byPartner.map(({ id, ...due }) => ({
        partnerOrgId: id,
        partnerName: partners.get(id) ?? null,
        ...due,
      })),
      byPayingAccount: byCompany.map(({ id, ...due }) => {
        const { name = null, bankName, lastFour, status } = companies.get(id)?.[0] ?? {};
        const account = status ? { bankName: bankName!, accountNo: maskedAccount(lastFour!), status } : null;
        return { projectCompanyId: id, projectCompanyName: name, account, ...due };
      }),
    };
  },
});

const listBalances = list('GET /owner-balances', {
  id: 'listOwnerBalances',
  summary: 'List the owners whose accounts have an open item that matches all filters',
  publicIn: 'other',
  filters: {
    ...SCOPE,
    direction: filter.oneOf(
      DIRECTIONS,
      'Only rent that we owe, or only the owners’ debts. Advances and rounding are neither.',
    ),
    reason: filter.oneOf(OWED_REASONS, 'Only open items with this reason.'),
    age: filter.oneOf(
      AGES,
      'Only rent that we owe in this ageing bucket, counted in months since the due month.',
    ),
    due: filter.oneOf(DUES, 'Only rent that we owe, by its due month.'),
    earnedIn: filter.month('Only rent that we owe for this month.'),
    unasked: filter.flag('Whether the open item is due rent that no bill asks for.'),
    openWork: filter.flag('Whether the open item needs action, and so is in the inbox.'),
    platformStationId: filter.id('Only for this station of ours.'),
    stationSelection: filter.stationSelection,
  },
  item: namedSchema(
    'OwnerBalance',
    z.strictObject({
      ...stationFields,
      platformStationId: id,
      ownerId: id.meta({
        description: 'The id of the change of owner with which this ownership began. 0: the first owner.',
      }),
      isFormerOwner: z.boolean(),
      hasPendingDecision: z.boolean(),
      balance: money.meta({
        description: 'The balance of the whole account, without advances. Negative: the owner owes us.',
      }),
      amount: money.meta({
        description:
          'The sum of the open items that match the filters. Advances count only with reason=ADVANCE.',
      }),
      byReason: byReason.meta({ description: 'The open items that match the filters, by reason.' }),
      oldestMonth: month.meta({
        description:
          'The month of the oldest matching open item. `dueMonth`, `reason` and the partner also refer to that item.',
      }),
      dueMonth: month,
      reason: z.enum(OWED_REASONS),
      lastPayment: z.strictObject({ time: instant.nullable(), amount: money }).nullable(),
      projectCompanyNames: z.array(text).meta({
        description: 'The project companies of the matching open items. There can be several after a move.',
      }),
      asOfDay: z.iso.date().meta({ description: 'The day in Shanghai on which these figures were read.' }),
    }),
  ),
  pageName: 'OwnerBalances',
  extra: stateFields,
  file: {
    name: { en: 'owner-balances', zh: '应付农户租金' },
    columns: [
      ...STATION,
      column('isFormerOwner', 'Former owner', '原户主'),
      amountColumn('balance', 'Balance', '余额'),
      amountColumn('amount', 'Filtered amount', '筛选金额'),
      column('oldestMonth', 'Oldest month', '最早账期'),
      column('dueMonth', 'Its due month', '到期月份'),
      'reason',
      column('lastPayment.time', 'Last paid at', '最近付款时间'),
      amountColumn('lastPayment.amount', 'Last payment for one bill', '最近付款金额（单张账单）'),
      ...OWED_REASONS.map((reason) =>
        amountColumn(`byReason.${reason}`, OWED_REASON_WORDS[reason].en, OWED_REASON_WORDS[reason].zh),
      ),
      { ...columnOf('projectCompanyName'), field: 'projectCompanyNames' },
      column('asOfDay', 'As of', '截至日期'),
    ],
    words: { reason: OWED_REASON_WORDS },
  },
  async read({ store }, given, { cursor, limit }) {
    const page = { after: readAccountCursor(cursor), limit };
    const state = await readAccountsState(store);
    const asOfDay = await readToday(store);
    const { items, nextCursor } = await listOwnerBalances(store, given, asOfDay.slice(0, 7), page);
    return { ...state, items: items.map((one) => ({ ...one, asOfDay })), nextCursor };
  },
});

/** More stations do not fit into a message. */
const STATIONS_IN_TEXT_MAX = 500;

const showUnproposedRent = show('GET /partners/{partnerOrgId}/unproposed-rent', {
  id: 'showUnproposedRent',
  summary: `Show the due rent that no bill of a partner asks for, as the partner API does; at most ${STATIONS_IN_TEXT_MAX} stations`,
  ids: { partnerOrgId: noSuchPartner },
  answer: namedSchema(
    'UnproposedRent',
    z.strictObject({ stations: z.array(unproposedStation), more: z.boolean() }),
  ),
  async read({ store }, { path: { partnerOrgId } }) {
    if ((await findPartner(store, partnerOrgId)) === null) throw noSuchPartner(partnerOrgId);
    const page = { afterNo: null, limit: STATIONS_IN_TEXT_MAX };
    const { items, nextCursor } = await listUnproposedRent(
      store,
      partnerOrgId,
      await readCurrentMonth(store),
      page,
    );
    return { stations: items, more: nextCursor !== null };
  },
});

export const OWNER_BALANCE_ROUTES = [showSums, listBalances, showUnproposedRent] as const;

function readAccountCursor(cursor: string | null): AccountKey | null {
  if (cursor === null) return null;
  const ids = cursor.split('.');
  if (ids.length !== 2 || !ids.every(isId)) throw malformed('cursor', AS_RETURNED);
  return { platformStationId: ids[0]!, ownerId: ids[1]! };
}
