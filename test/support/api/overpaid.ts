/** Reads overpayments as a clerk meets them: in the owners' accounts, and as the limit of a settlement (OVP-1). */
import { amount, moneyText } from '../../../src/domain/money.ts';
import { settleableOf } from '../../../src/domain/payments/overpayments/overpayment.ts';
import type { Db } from '../../../src/store/db.ts';
import { listSettlingBills } from '../../../src/store/payments/overpayments/settling-bills.ts';
import type { BodyOf } from './answer-types.ts';

/** Sends a GET request to the operators' API, and returns the body of the response. */
type Get = (path: string) => Promise<unknown>;

/** A partner's overpaid bills, by station and month. The accounts are calculated for the request, so they are current. */
export async function listOverpaidBills(get: Get, partnerOrgId: string) {
  const bills = `/partner-bills?partnerOrgId=${partnerOrgId}&limit=200`;
  const { items } = (await get(bills)) as BodyOf<'GET', '/partner-bills'>;
  const found = [];
  for (const [id, [bill]] of Map.groupBy(items, (one) => one.platformStationId)) {
    const { accounts } = (await get(`/own-stations/${id}/accounts`)) as BodyOf<
      'GET',
      '/own-stations/1/accounts'
    >;
    for (const item of accounts.flatMap(({ parts }) => parts))
      if (item.reason === 'BILL_OVERPAID' && item.partnerOrgId === partnerOrgId)
        found.push({
          partnerBillId: item.partnerBillId!,
          partnerStationNo: bill!.partnerStationNo,
          billYearMonth: item.billYearMonth,
          overpaid: moneyText(amount(item.amount).negated()),
        });
  }
  return found;
}

export async function listOverpaidAmounts(get: Get, partnerOrgId: string): Promise<string[]> {
  return (await listOverpaidBills(get, partnerOrgId)).map(({ overpaid }) => overpaid);
}

/** By bill: the unsettled money above its amount due. Unlike an overpayment, it may pay other rent of the owner. */
export async function readSurpluses(db: Db, partnerBillIds: readonly string[]): Promise<Map<string, string>> {
  return new Map(
    (await listSettlingBills(db, partnerBillIds)).flatMap((bill) => {
      const surplus = settleableOf(bill, 'approval');
      return surplus.isZero() ? [] : [[bill.partnerBillId, moneyText(surplus)] as const];
    }),
  );
}
