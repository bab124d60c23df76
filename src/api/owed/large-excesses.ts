/** The bills about which the console asks what their excess is, with their owners' unbilled rent (VER-33). */
import { z } from 'zod';
import { inSteps } from '../../domain/in-steps.ts';
import type { Side } from '../../domain/ledger/difference.ts';
import { hasLargeExcess, paysPartnersAmount } from '../../domain/ledger/large-excess.ts';
import { ownerIn } from '../../domain/overview/roof-periods.ts';
import { planDecision } from '../../domain/owed/plan-decision.ts';
import type { RoofBooks } from '../../domain/owed/roof-books.ts';
import { readCurrentMonth } from '../../store/clock.ts';
import type { Db } from '../../store/db.ts';
import { listVerifiableBills, type VerifiableBill } from '../../store/ledger/verifications.ts';
import { readRoofs } from '../../store/owed/roofs.ts';
import { count, id, money, month, namedSchema, text } from '../fields.ts';

const LISTED_MAX = 100;
const BILLS_AT_ONCE = 1_000;

const largeExcess = namedSchema(
  'LargeExcess',
  z.strictObject({
    partnerBillId: id,
    platformStationId: id,
    ownerId: id,
    partnerStationNo: text,
    householdName: text.nullable(),
    billYearMonth: month,
    rent: money,
    platformRent: money,
    unbilled: z
      .strictObject({ amount: money, months: z.array(month) })
      .nullable()
      .meta({
        description: 'The owner’s due rent without a bill, which a supplementary payment can pay now.',
      }),
  }),
);

export const largeExcesses = z
  .strictObject({ count, bills: z.array(largeExcess).meta({ description: `The first ${LISTED_MAX}.` }) })
  .meta({
    description:
      'The bills with the basis RENT whose rent exceeds ours by at least half. They may include other months.',
  });

/** @param side the side that the verdict names */
export async function readLargeExcesses(
  db: Db,
  billIds: readonly string[],
  side: Side | undefined,
): Promise<z.infer<typeof largeExcesses>> {
  const found: VerifiableBill[] = [];
  for (const some of inSteps(side === 'PLATFORM' ? [] : billIds, BILLS_AT_ONCE))
    found.push(
      ...(await listVerifiableBills(db, some)).filter(
        (bill) => hasLargeExcess(bill) && paysPartnersAmount(side, bill.ourAmounts !== null),
      ),
    );
  // A compared bill has a platform station.
  const listed = found.slice(0, LISTED_MAX);
  const roofs = await readRoofs(db, [...new Set(listed.map((bill) => bill.platformStationId!))]);
  const currentMonth = await readCurrentMonth(db);
  const bills = listed.map(({ partnerBillId, partnerStationNo, billYearMonth, rent, ...bill }) => {
    const platformStationId = bill.platformStationId!;
    const roof = roofs.get(platformStationId)!;
    const { ownerId, householdName } = ownerIn(roof.owners, billYearMonth);
    const names = {
      partnerBillId,
      platformStationId,
      ownerId,
      partnerStationNo,
      householdName,
      billYearMonth,
    };
    return {
      ...names,
      rent,
      platformRent: bill.platformRent!,
      unbilled: unbilledOf(roof, ownerId, currentMonth),
    };
  });
  return { count: found.length, bills };
}

function unbilledOf(roof: RoofBooks, ownerId: string, currentMonth: string) {
  const request = {
    kind: 'PAY',
    partReason: 'NO_BILL',
    amount: null,
    month: null,
    untilMonth: null,
  } as const;
  const plan = planDecision(roof, { ...request, ownerId }, currentMonth);
  return 'code' in plan
    ? null
    : { amount: plan.amount, months: [...new Set(plan.parts.map((one) => one.month))] };
}
