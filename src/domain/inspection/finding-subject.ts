/** Says in people's terms what a finding is about: household, month and amount (OVP-7). */
import { isId } from '../ids.ts';
import { moneyText, sumOf } from '../money.ts';
import type { Finding } from './inspection.ts';

/** A part is null if the finding has none. For example, a stuck task has no household. */
export interface FindingSubject {
  readonly partnerName: string | null;
  /** The id of the station mapping. */
  readonly stationId: string | null;
  readonly partnerStationNo: string | null;
  readonly householdName: string | null;
  readonly platformStationNo: string | null;
  readonly billYearMonth: string | null;
  /** The amount at stake, in CNY. If the rule names none, it is the rent of the month's bill. */
  readonly amount: string | null;
  readonly orderNo: string | null;
  readonly pushNo: string | null;
  readonly projectCompanyName: string | null;
}

/** The ids and values from which the subject of a finding is looked up. */
export function referencesOf({ targetType, targetId, detail }: Finding) {
  const text = (name: string) => (detail[name] == null ? null : String(detail[name]));
  const id = (value: string | null | undefined) => (value != null && isId(value) ? value : null);
  const targetIf = (type: string) => (targetType === type ? targetId : null);
  const [pushId, rowNo] = targetIf('PUSHED_ROW')?.split('/') ?? [];
  const payments = paymentsOf(detail);
  return {
    partnerOrgId: id(text('partnerOrgId') ?? payments[0]?.partnerOrgId),
    partnerStationNo: text('partnerStationNo'),
    platformStationId: id(text('platformStationId')),
    billYearMonth: text('billYearMonth') ?? text('sharedFromMonth'),
    amount:
      payments.length > 0
        ? moneyText(sumOf(payments.map((payment) => payment.amount)))
        : (text('overpaid') ?? text('amount') ?? text('rent') ?? text('requestedAmount')),
    partnerBillId: id(targetIf('PARTNER_BILL') ?? text('partnerBillId')),
    lockId: id(targetIf('BILL_LOCK')),
    paymentOrderId: id(text('paymentOrderId')),
    projectCompanyId: id(text('projectCompanyId')),
    pushId: id(pushId ?? targetIf('PUSH')),
    rowNo: id(rowNo),
  };
}

export interface PaymentOfFinding {
  readonly partnerOrgId: string;
  /** Null for an earlier payment. */
  readonly partnerBillId: string | null;
  readonly amount: string;
  readonly approvalId: string | null;
}

/** The payments of a month that was paid to several partners. Other findings have none. */
export function paymentsOf({ payments }: Finding['detail']): readonly PaymentOfFinding[] {
  return Array.isArray(payments) ? payments : [];
}
