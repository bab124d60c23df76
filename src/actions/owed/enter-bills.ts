/**
 * "Pay it" for rent without a bill enters one at our amount, as a push. So it is compared, verified and paid like any
 * other, and the partner's next push replaces it (OWE-15). The caller holds the guard of the platform station.
 */

import { refusalOfObstacle } from '../../domain/imports/undo.ts';
import { basisOfMonth } from '../../domain/ledger/payment-terms.ts';
import { totalOf } from '../../domain/owed/balances.ts';
import type { Refusal } from '../../domain/owed/plan-decision.ts';
import { insertEnteredPush, listEnteredPushes, readOurBills } from '../../store/ledger/chosen-sides.ts';
import { findPartnerTerms } from '../../store/ledger/difference-inputs.ts';
import type { StoredDecision } from '../../store/owed/decisions.ts';
import { findPartnersStation } from '../../store/owed/partners-station.ts';
import type { Transaction } from '../../store/transaction.ts';
import { lockStandingBills, readMonthsUnderWay, takeBackBills } from '../ledger/take-back-bills.ts';
import { judgeOwnPush } from '../pushes/own-push.ts';

type Decision = Pick<StoredDecision, 'id' | 'kind' | 'parts' | 'platformStationId'>;

/** Nothing is written until this function of a plan is called. */
type Write = () => Promise<void>;

function itemsByPartner({ kind, parts: openItems }: Decision) {
  const missing = kind === 'PAY' ? openItems.filter(({ reason }) => reason === 'NO_BILL') : [];
  return Map.groupBy(missing, ({ partnerOrgId }) => partnerOrgId);
}

/** @param resources keeps the pushes until the caller has written them */
export async function planEnteredBills(
  tx: Transaction,
  decision: Decision,
  resources: AsyncDisposableStack,
): Promise<Write[] | Refusal> {
  const { id, platformStationId } = decision;
  const writes: Write[] = [];
  for (const [partnerOrgId, openItems] of itemsByPartner(decision)) {
    const { partnerStationNo } = (await findPartnersStation(tx, partnerOrgId, platformStationId))!;
    const months = [...new Set(openItems.map(({ month }) => month))];
    if (await isUnderWay(tx, partnerOrgId, partnerStationNo, months)) return BILL_UNDER_WAY;
    const placed = months.map((billYearMonth) => ({ partnerOrgId, platformStationId, billYearMonth }));
    const ourBillOf = await readOurBills(tx, placed);
    const terms = (await findPartnerTerms(tx, partnerOrgId))!;
    const bills = placed.map((one) => {
      const { billYearMonth, settlementAmount, rent, deduction, freeze } = ourBillOf(one)!;
      const isProposal = basisOfMonth(terms.basisChanges, billYearMonth) === 'PROPOSAL';
      const preRent = isProposal ? totalOf(openItems.filter(({ month }) => month === billYearMonth)) : null;
      return {
        billYearMonth,
        settlementAmount,
        rent,
        preRent,
        deductionAmount: deduction,
        freezeAmount: freeze,
      };
    });
    const push = resources.use(await judgeOwnPush(tx, terms, partnerStationNo, bills));
    if (!push.isAccepted) return BILL_REFUSED;
    writes.push(async () => insertEnteredPush(tx, await push.accept(`decision ${id}`), id));
  }
  return writes;
}

/** The bills that the partner has replaced stay. */
export async function planWithdrawal(
  tx: Transaction,
  decision: Decision,
  author: { readonly actor: string; readonly reason: string },
): Promise<Write[] | Refusal> {
  const writes: Write[] = [];
  for (const [partnerOrgId, openItems] of itemsByPartner(decision)) {
    const station = await findPartnersStation(tx, partnerOrgId, decision.platformStationId);
    if (station === null) continue;
    const months = [...new Set(openItems.map(({ month }) => month))];
    if (await isUnderWay(tx, partnerOrgId, station.partnerStationNo, months)) return BILL_UNDER_WAY;
    const { customerAccountId } = station;
    if (customerAccountId === null) continue;
    const pushIds = await listEnteredPushes(tx, decision.id);
    const placed = months.map((billYearMonth) => ({ customerAccountId, billYearMonth }));
    const bills = (await lockStandingBills(tx, partnerOrgId, placed, null)).filter(({ pushed }) =>
      pushIds.includes(String(pushed.pushId)),
    );
    const [obstacle] = bills.flatMap(({ toWithdraw }) => toWithdraw ?? []);
    if (obstacle !== undefined) return { code: 'ORDER_RELIES', message: refusalOfObstacle(obstacle).message };
    writes.push(() =>
      takeBackBills(
        tx,
        partnerOrgId,
        bills.map((bill) => ({ bill, former: null })),
        author,
      ),
    );
  }
  return writes;
}

async function isUnderWay(
  tx: Transaction,
  partnerOrgId: string,
  stationNo: string,
  months: readonly string[],
) {
  const inProgress = (await readMonthsUnderWay(tx, partnerOrgId, [stationNo])).get(stationNo);
  return months.some((month) => inProgress?.includes(month));
}

const BILL_UNDER_WAY: Refusal = {
  code: 'BILL_UNDER_WAY',
  message: {
    en: 'A bill of this month is being processed. Look at the account again when that has ended.',
    zh: '该账期有账单正在处理，请在处理完成后重新查看账目。',
  },
};
const BILL_REFUSED: Refusal = {
  code: 'BILL_NOT_POSSIBLE',
  message: {
    en: 'A bill of this partner cannot be entered for this month. Check that the station mapping includes the month.',
    zh: '该账期无法录入此合作方的账单，请检查站号对照是否包含该账期。',
  },
};
