/** Gathers the records that explain why an order's amount differs from its bills (TRL-9). */
import { dayOf } from '../../../domain/month.ts';
import { movedMoneyOf } from '../../../domain/overview/transfers.ts';
import { DECISION_KIND_WORDS, OWED_REASON_WORDS } from '../../../domain/owed/owed-words.ts';
import { decisionFacts, type TrailDecision } from '../../../domain/reports/transfer-trail/decision-facts.ts';
import { type Fact, fact } from '../../../domain/reports/transfer-trail/facts.ts';
import { VILLAGE_LINE_WORDS } from '../../../domain/reports/village-lines.ts';
import type { Db } from '../../../store/db.ts';
import { isoInstant } from '../../../store/instant.ts';
import { listEntriesOfOrders, listValidEarlierPayments } from '../../../store/overview/transfers.ts';
import { listDecisionsAt } from '../../../store/owed/decisions.ts';
import {
  listOffsets,
  listOtherFailures,
  type TrailLine,
} from '../../../store/reports/transfer-trail/records.ts';

type Decided = Omit<TrailDecision, 'requestTime' | 'decidedTime'> & {
  readonly createTime: string;
  readonly decidedTime: string | null;
};

const FAILED_TRANSFER = { en: 'Failed transfer', zh: '失败的转账' };

export async function readAmountFacts(
  db: Db,
  first: TrailLine,
  lines: readonly TrailLine[],
): Promise<Fact[]> {
  const billMonths = lines.map((one) => one.billYearMonth);
  const factsOf = (decisions: readonly Decided[]) =>
    decisionFacts(
      decisions.map((one) => ({
        ...one,
        requestTime: isoInstant(one.createTime),
        decidedTime: isoInstant(one.decidedTime!),
      })),
      billMonths,
      first.createTime,
    );
  return [
    ...(await readOtherPayments(db, first, lines)),
    ...(await listOtherFailures(db, lines)).map(({ billYearMonth: month, time, reference }) =>
      fact('OTHER_PAYMENT', 'TODAY', [FAILED_TRANSFER, dayOf(time), reference], { month }),
    ),
    ...factsOf(await listOwnerDecisions(db, first)),
    ...factsOf(await listOffsetDecisions(db, first)),
  ];
}

/** A supplementary payment for rent without a bill changes no bill, but enters one (OWE-15). */
async function listOwnerDecisions(
  db: Db,
  { platformStationId, partnerOrgId }: TrailLine,
): Promise<Decided[]> {
  return (await listDecisionsAt(db, [platformStationId], ['APPROVED', 'UNDONE'])).map((one) => {
    const entered = one.parts.filter(({ reason }) => one.kind === 'PAY' && reason === 'NO_BILL');
    return {
      ...one,
      undoesId: one.undoesDecisionId,
      kind: [DECISION_KIND_WORDS[one.kind], ...(entered.length > 0 ? [OWED_REASON_WORDS.NO_BILL] : [])],
      months: [...one.bills, ...entered].flatMap((bill) =>
        bill.partnerOrgId === partnerOrgId ? bill.month : [],
      ),
    };
  });
}

async function listOffsetDecisions(db: Db, station: TrailLine): Promise<Decided[]> {
  return (await listOffsets(db, station)).map((one) => ({
    ...one,
    undoesId: one.undoesSettlementId,
    kind: [
      { en: `Offset of an overpayment for ${one.billYearMonth}`, zh: `抵减 ${one.billYearMonth} 的多付款` },
    ],
    months: [one.offsetMonth!],
  }));
}

/** The money that has moved for the same bills outside this transfer, before it or afterwards. */
async function readOtherPayments(db: Db, first: TrailLine, lines: readonly TrailLine[]): Promise<Fact[]> {
  const stationIds = [first.platformStationId];
  const ofOrders = movedMoneyOf(await listEntriesOfOrders(db, stationIds))
    .filter(({ orderBillId }) => !lines.some((line) => line.orderBillId === orderBillId))
    .map((one) => ({ ...one, kind: one.isReturn ? ('RETURN' as const) : ('PAYMENT' as const) }));
  const earlier = (await listValidEarlierPayments(db, stationIds)).map((one) => ({
    ...one,
    kind: 'EARLIER_PAYMENT' as const,
    reference: null,
  }));
  return [...earlier, ...ofOrders]
    .filter(
      (one) =>
        one.partnerOrgId === first.partnerOrgId &&
        lines.some((line) => line.billYearMonth === one.billYearMonth),
    )
    .map(({ kind, reference, time, billYearMonth: month, amount }) =>
      fact('OTHER_PAYMENT', 'TODAY', [VILLAGE_LINE_WORDS[kind], time && dayOf(time), reference], {
        month,
        amount,
      }),
    );
}
