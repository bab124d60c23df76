/** Tells a preview what rows of other kinds would do to the partner's bills of their months (IMP-13). */

import type { Consequences } from '../../domain/imports/outlook.ts';
import type { Db } from '../../store/db.ts';
import { listBillsOfStationMonths, type StandingBill } from '../../store/ledger/former-bills.ts';
import type { PartnerMonth } from '../../store/payments/results/paid-amounts.ts';
import type { CheckedRow } from '../imports/import-kind.ts';

export async function addConsequences<Name extends string, Request extends PartnerMonth>(
  db: Db,
  rows: readonly CheckedRow<Name, Request>[],
  consequencesOf: (request: Request, bill: StandingBill) => Consequences,
): Promise<CheckedRow<Name, Request>[]> {
  const requests = rows.flatMap(({ verdict }) => ('request' in verdict ? [verdict.request] : []));
  const keyOf = (one: PartnerMonth | StandingBill) =>
    `${one.partnerOrgId}/${one.platformStationId}/${one.billYearMonth}`;
  const bills = new Map<string, StandingBill>();
  for (const [partnerOrgId, own] of Map.groupBy(requests, (one) => one.partnerOrgId))
    for (const bill of await listBillsOfStationMonths(db, partnerOrgId, own)) bills.set(keyOf(bill), bill);
  return rows.map(({ row, verdict }) => {
    const bill = 'request' in verdict && bills.get(keyOf(verdict.request));
    return {
      row,
      verdict: bill ? { ...verdict, consequences: consequencesOf(verdict.request, bill) } : verdict,
    };
  });
}
