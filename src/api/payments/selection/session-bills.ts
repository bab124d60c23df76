/**
 * The bills that a selection session can select, and those that it has selected.
 *
 * Candidates are the partner's bills in the months of the selection session that have a snapshot. A candidate's
 * `reason` says why it cannot be selected, and is null if it can. `heldBy` is the payment order that has locked a bill.
 * "Chosen" means selected; "dropped" means selected, but left out by the last submit.
 */

import { z } from 'zod';
import { noSuchSession } from '../../../actions/payments/refusals.ts';
import { getSelectingSession } from '../../../actions/payments/selection/select-bills.ts';
import {
  readCandidateFigures,
  readRareCandidates,
} from '../../../actions/payments/selection/session-figures.ts';
import { isId } from '../../../domain/ids.ts';
import { isNothingDue } from '../../../domain/ledger/payment-status.ts';
import { moneyText, sumOf } from '../../../domain/money.ts';
import { isMonth } from '../../../domain/month.ts';
import { OBSTACLE_CODES, readObstacles, stateFieldsOf } from '../../../domain/obstacles/obstacles.ts';
import { REASON_AGAINST_WORDS } from '../../../domain/payments/payment-words.ts';
import { codeOfReason, REASONS_AGAINST } from '../../../domain/payments/selection/reservation.ts';
import { AS_RETURNED, malformed } from '../../../http/query.ts';
import { readVerifiedDespite } from '../../../store/ledger/differing-verifications.ts';
import { withHolder } from '../../../store/ledger/holders.ts';
import { sumOverpaymentsByStation } from '../../../store/payments/overpayments/overpaid-stations.ts';
import {
  type CandidateGroup,
  type ChosenCursor,
  listCandidates,
  listChosen,
} from '../../../store/payments/selection/session-bill-lists.ts';
import { billsAndAmount, count, holder, id, money, month, namedSchema, stationFields } from '../../fields.ts';
import { type FilterValues, filter } from '../../filters.ts';
import { amountColumn, STATION } from '../../headings.ts';
import { VERIFIED_DESPITE_COLUMNS, verifiedDespite } from '../../ledger/bill-details.ts';
import { billCursor, billPage } from '../../ledger/bill-filter.ts';
import { obstacle, STATE_COLUMNS, STATE_WORDS, stateFields } from '../../ledger/state-fields.ts';
import { requireStationList } from '../../refusals.ts';
import { type Answer, list, show } from '../../route.ts';

const reason = namedSchema('ReasonAgainstPayment', z.enum(REASONS_AGAINST));
const byReasons = z.array(z.strictObject({ reason, bills: count, amount: money }));
const overpaidAtStation = money.nullable().meta({
  description: 'The open overpayments of this station and partner, in any month. Null: there is none.',
});
export const outdated = z.boolean().meta({
  description: 'True: the totals of this large selection are being added up again. Ask again for the result.',
});
const OVERPAID_COLUMN = amountColumn('overpaidAtStation', 'Overpaid in other months', '其他账期多付');
const candidateFilters = { billYearMonth: filter.billYearMonth, stationSelection: filter.stationSelection };

export const listCandidatesRoute = list('GET /payment-sessions/{id}/candidates', {
  id: 'listPaymentCandidates',
  summary: 'List the bills that a session can select, and why the others cannot be selected',
  duties: ['platform'],
  ids: { id: noSuchSession },
  filters: {
    ...candidateFilters,
    selectable: filter.flag('True: only bills that can be selected; false: only the others.'),
    wait: filter.flag(
      'False: with `selectable`, a large month is searched only among the bills that its last totals have found. Default: true.',
    ),
    chosen: filter.flag('True: only selected bills; false: only the others.'),
    differing: filter.flag(
      'True: only bills that were verified despite a difference; false: only the others.',
    ),
    nothingDue: filter.flag(
      'True: only bills that are paid, have nothing to pay or are not due; false: only the others.',
    ),
  },
  item: namedSchema(
    'PaymentCandidate',
    z.strictObject({
      id,
      partnerBillId: id,
      billYearMonth: month,
      ...stationFields,
      rent: money,
      proposal: money.nullable().meta({
        description:
          'The amount that the partner proposes to pay. Null: there is none, or the payment basis is RENT.',
      }),
      currentPayable: money,
      paidAmount: money,
      chosen: z.boolean(),
      overpaidAtStation,
      verifiedDespite,
      heldBy: holder,
      ...stateFields,
    }),
  ),
  pageName: 'PaymentCandidates',
  file: {
    name: { en: 'payable-bills', zh: '可选账单' },
    columns: [
      'billYearMonth',
      ...STATION,
      'rent',
      'currentPayable',
      'paidAmount',
      ...VERIFIED_DESPITE_COLUMNS,
      OVERPAID_COLUMN,
      amountColumn('proposal', 'Proposal', '拟付租金'),
      ...STATE_COLUMNS,
    ],
    words: STATE_WORDS,
  },
  async read({ store }, { selectable, chosen, differing, nothingDue, wait, ...given }, page, { path }) {
    const session = await getSelectingSession(store, path.id);
    const wanted = filterOf(session, given);
    const rare =
      wait === false && selectable !== null ? await readRareCandidates(store, session, wanted) : null;
    const dueIds = rare?.[selectable ? 'selectable' : 'blocked'] ?? null;
    const { rows, next } = await listCandidates(
      store,
      session,
      wanted,
      { selectable, chosen, differing, nothingDue, dueIds },
      billPage(page),
    );
    const despite = await readVerifiedDespite(
      store,
      rows.map((row) => row.partnerBillId!),
    );
    const overpaid = await sumOverpaymentsByStation(store, rows);
    const items = rows.map(withHolder).map((row) => ({
      id: row.id,
      partnerBillId: row.partnerBillId!,
      billYearMonth: row.billYearMonth,
      ...stationOf(row),
      rent: row.partnerRent,
      proposal: row.proposal,
      currentPayable: row.currentPayable,
      paidAmount: row.paidAmount,
      chosen: Number(row.isChosen) === 1,
      overpaidAtStation: overpaid.get(row.stationId) ?? null,
      verifiedDespite: despite.get(row.partnerBillId!) ?? null,
      heldBy: row.heldBy,
      ...stateFieldsOf(row.obstacles),
    }));
    return { items, nextCursor: billCursor(next) };
  },
});

export const showCandidateTotals = show('GET /payment-sessions/{id}/candidate-totals', {
  id: 'showCandidateTotals',
  summary: 'Show how many bills a session can select, how much is payable, and why others cannot be selected',
  ids: { id: noSuchSession },
  filters: {
    ...candidateFilters,
    wait: filter.flag(
      'False: do not wait for the first totals of a large month; see `known`. Default: true.',
    ),
  },
  answer: namedSchema(
    'PaymentCandidateTotals',
    z.strictObject({
      selectable: billsAndAmount,
      notPayable: byReasons.meta({
        description: 'Bills that an obstacle keeps from being paid, with their outstanding amounts.',
      }),
      nothingDue: byReasons.meta({
        description:
          'Bills that are paid, have nothing to pay or are not due, with amounts as in `notPayable`.',
      }),
      differingChosen: billsAndAmount.meta({
        description: 'All selected bills that were verified despite a difference, whatever the filters.',
      }),
      blockedChosen: count.meta({
        description: 'How many selected bills are no longer selectable.',
      }),
      outdated,
      known: z.boolean().meta({
        description:
          'False only with `wait=false`: the candidates are not added up yet, and their totals are 0.',
      }),
      unfinishedBills: count.meta({
        description: 'Bills that are in neither list, because their processing has not ended or has failed.',
      }),
      byObstacle: z.array(z.strictObject({ obstacle, ...billsAndAmount.shape })).meta({
        description:
          'The bills of `notPayable` and `nothingDue` by their first obstacle, with the same amounts.',
      }),
    }),
  ),
  async read({ store, observer }, { path }, { wait, ...given }) {
    if (given.stationSelection !== null) await requireStationList(store, given.stationSelection);
    const session = await getSelectingSession(store, path.id);
    const wanted = filterOf(session, given);
    const figures = await readCandidateFigures({ store, observer }, session, wanted, wait ?? true);
    const { groups } = figures;
    const { nothingDue = [], others = [] } = Object.groupBy(groups, ({ paymentStatus }) =>
      isNothingDue(paymentStatus) ? 'nothingDue' : 'others',
    );
    return {
      selectable: totalOf(
        groups.filter((group) => reasonOf(group) === null),
        'payable',
      ),
      notPayable: totalsByReason(others),
      nothingDue: totalsByReason(nothingDue),
      differingChosen: figures.differingChosen,
      blockedChosen: groups.reduce(
        (sum, group) => sum + (reasonOf(group) === null ? 0 : Number(group.chosenBills)),
        0,
      ),
      outdated: figures.outdated,
      known: figures.isKnown,
      // Bills that have no snapshot yet. The two counts are read at different moments, so 0 is the lower limit.
      unfinishedBills: Math.max(0, figures.partnerBills - totalOf(groups, 'rent').bills),
      byObstacle: OBSTACLE_CODES.flatMap((obstacle) => {
        const some = groups.filter((group) => readObstacles(group.obstacles)[0] === obstacle);
        return some.length === 0 ? [] : { obstacle, ...totalOf(some, 'outstanding') };
      }),
    };
  },
});

export const listChosenRoute = list('GET /payment-sessions/{id}/bills', {
  id: 'listSelectedBills',
  summary: 'List the selected bills of a session, or those that its last submit left out',
  ids: { id: noSuchSession },
  filters: {
    dropped: filter.flag('True: only bills that the last submit left out. Default: false.'),
    stationSelection: filter.stationSelection,
  },
  item: namedSchema(
    'SelectedBill',
    z.strictObject({
      partnerBillId: id,
      billYearMonth: month,
      ...stationFields,
      rent: money.nullable(),
      currentPayable: money.nullable(),
      named: z.boolean().meta({
        description: 'The bill was selected by its id, so the submit fails if the bill cannot be paid.',
      }),
      reason: reason.nullable().meta({ description: 'Why the last submit left the bill out.' }),
      overpaidAtStation,
      verifiedDespite,
      heldBy: holder,
    }),
  ),
  pageName: 'SelectedBills',
  file: {
    name: { en: 'selected-bills', zh: '已选账单' },
    columns: [
      'billYearMonth',
      ...STATION,
      'rent',
      'currentPayable',
      'reason',
      ...VERIFIED_DESPITE_COLUMNS,
      OVERPAID_COLUMN,
    ],
    words: { reason: REASON_AGAINST_WORDS },
  },
  async read({ store }, { dropped, stationSelection }, { cursor, limit }, { path }) {
    const session = await getSelectingSession(store, path.id);
    const page = { after: readChosenCursor(cursor), limit };
    // Returns one row more than the limit if there is a next page.
    const rows = await listChosen(store, session, { dropped: dropped ?? false, stationSelection }, page);
    const shown = rows.slice(0, limit);
    const last = shown.at(-1);
    const despite = await readVerifiedDespite(
      store,
      shown.map((row) => row.partnerBillId),
    );
    const overpaid = await sumOverpaymentsByStation(store, shown);
    return {
      items: shown.map(withHolder).map((row) => ({
        partnerBillId: row.partnerBillId,
        billYearMonth: row.billYearMonth,
        ...stationOf({ ...row, partnerOrgId: session.partnerOrgId }),
        rent: row.partnerRent,
        currentPayable: row.currentPayable,
        named: row.named === 1,
        overpaidAtStation: overpaid.get(row.stationId) ?? null,
        verifiedDespite: despite.get(row.partnerBillId) ?? null,
        // A stored reason may end with an id, as in `LOCKED_BY_ORDER:7`. Only its code is returned.
        reason: row.dropReason === null ? null : codeOfReason(row.dropReason),
        heldBy: row.heldBy,
      })),
      nextCursor:
        rows.length > limit && last !== undefined ? `${last.platformStationId}.${last.billYearMonth}` : null,
    };
  },
});

/** A filter by month can only narrow the session's months. Any other month gives an empty list. */
function filterOf(
  { months }: { readonly months: readonly string[] },
  { billYearMonth, stationSelection }: FilterValues<typeof candidateFilters>,
) {
  return {
    months: billYearMonth === null ? months : months.filter((month) => month === billYearMonth),
    stationSelection,
  };
}

const reasonOf = (row: { readonly obstacles: string }) => readObstacles(row.obstacles)[0] ?? null;

/** Of the bills that cannot be selected, the most frequent reason first. */
function totalsByReason(groups: readonly CandidateGroup[]) {
  return [...Map.groupBy(groups, reasonOf)]
    .flatMap(([reason, ofReason]) => (reason === null ? [] : { reason, ...totalOf(ofReason, 'outstanding') }))
    .sort((one, other) => other.bills - one.bills);
}

function totalOf(groups: readonly CandidateGroup[], money: 'payable' | 'rent' | 'outstanding') {
  return {
    bills: groups.reduce((sum, { bills }) => sum + Number(bills), 0),
    amount: moneyText(sumOf(groups.map((group) => group[money]))),
  };
}

type Station = Answer<z.ZodObject<typeof stationFields>>;

function stationOf(row: Station): Station {
  const { partnerOrgId, partnerName, stationId, partnerStationNo, householdName } = row;
  const { platformStationId, platformStationNo, platformStationName } = row;
  return {
    partnerOrgId,
    partnerName,
    stationId,
    partnerStationNo,
    householdName,
    platformStationId,
    platformStationNo,
    platformStationName,
  };
}

/** @throws RefusedError 400 if the cursor does not have the form that answers give */
function readChosenCursor(cursor: string | null): ChosenCursor | null {
  if (cursor === null) return null;
  const [platformStationId = '', month = '', ...rest] = cursor.split('.');
  if (!isId(platformStationId) || !isMonth(month) || rest.length > 0) throw malformed('cursor', AS_RETURNED);
  return { platformStationId, month };
}
