/**
 * Finds the months of the unknown payments that wait after a restore, and books those that fit (HLD-5). Each report is
 * decided in a transaction of its own, as if a clerk had done it by hand.
 */

import {
  type LostPaymentPlan,
  mayBeSamePayment,
  planLostPayment,
} from '../../../domain/payments/hold/lost-payment.ts';
import { findReferences } from '../../../domain/payments/lists/payment-reference.ts';
import type { Text } from '../../../domain/text.ts';
import { RefusedError } from '../../../errors/errors.ts';
import type { Db } from '../../../store/db.ts';
import { findPaymentHold, type Hold } from '../../../store/installation/payment-holds.ts';
import { listPayableMonths } from '../../../store/payments/hold/recovery.ts';
import {
  listHolds,
  listPayeesEndingIn,
  listReportIdsOfStations,
} from '../../../store/payments/results/report-holds.ts';
import {
  listReportsBy,
  listReportsNamedLike,
  listUnknownReports,
  type StoredReport,
} from '../../../store/payments/results/reports.ts';
import type { Store } from '../../../store/store.ts';
import { refuse } from '../refusals.ts';
import { assignReport } from '../results/assign-report.ts';
import { type Decision, decideReports } from '../results/decide-reports.ts';

const REPORTS_PER_REQUEST = 100;

export const NOT_ON_HOLD = refuse('PAYMENTS_NOT_HELD', {
  en: 'Payments are not on hold.',
  zh: '当前未启用全部止付。',
});

export async function planReport(db: Db, hold: Hold | null, report: StoredReport): Promise<LostPaymentPlan> {
  const named = await listReportsNamedLike(db, findReferences(report.namedAs!)[0] ?? report.namedAs!);
  const suspected = (await listHolds(db, [report.id])).map((one) => one.platformStationId);
  // The payee may have been lost too, and entered again since the report came.
  const payees = await listPayeesEndingIn(db, suspected.length === 0 ? [report.accountLastFour ?? ''] : []);
  const entered = payees.flatMap(({ holder, subjectId }) => (holder === report.holder ? subjectId : []));
  const near = await listReportsBy(db, 'id', await listReportIdsOfStations(db, [...suspected, ...entered]));
  return planLostPayment({
    report,
    others: [...named, ...near.filter((one) => mayBeSamePayment(one, report))].filter(
      ({ id }) => id !== report.id,
    ),
    months: await listPayableMonths(db, [...suspected, ...entered]),
    missingSince: hold?.missingSince ?? null,
  });
}

interface BookingRequest extends Pick<Decision, 'reason' | 'requester'> {
  readonly afterId: string;
  readonly takesOldest: boolean;
}

interface Step extends Record<'booked' | 'dismissed' | 'left', number> {
  readonly refused: { readonly id: string; readonly code: string; readonly message: Text }[];
  readonly nextCursor: string | null;
}

/** @throws RefusedError `PAYMENTS_NOT_HELD` */
export async function bookLostPayments(
  store: Store,
  { afterId, takesOldest, ...decision }: BookingRequest,
): Promise<Step> {
  const hold = await findPaymentHold(store);
  if (hold === null) throw NOT_ON_HOLD;
  const reports = await listUnknownReports(store, afterId, REPORTS_PER_REQUEST);
  const nextCursor = reports[REPORTS_PER_REQUEST - 1]?.id ?? null;
  const step: Step = { booked: 0, dismissed: 0, left: 0, refused: [], nextCursor };
  for (const report of reports) {
    const { verdict, months } = await planReport(store, hold, report);
    try {
      if (verdict === 'FITS' || (verdict === 'OLDEST_FITS' && takesOldest)) {
        await assignReport(store, report.id, { ...months[0]!, ...decision, months, isExact: true });
        step.booked += 1;
      } else if (verdict === 'MOVED_NOTHING') {
        const undecided = await decideReports(store, { ...decision, ids: [report.id], decision: 'DISMISS' });
        step.dismissed += 1 - undecided.length;
      }
    } catch (error) {
      if (!(error instanceof RefusedError)) throw error;
      step.refused.push({ id: report.id, code: error.code, message: error.detail });
    }
  }
  // Another clerk may have decided some meanwhile.
  const now = await listReportsBy(
    store,
    'id',
    reports.map(({ id }) => id),
  );
  return { ...step, left: now.filter(({ status }) => status === 'OPEN').length };
}
