/** The bills about which a clerk must say what their excess is, with their owners' unbilled rent (VER-33). */
import { z } from 'zod';
import { listLargeExcesses } from '../../actions/ledger/verdict-warnings.ts';
import type { Side } from '../../domain/ledger/difference.ts';
import { adviceOnExcess, EXCESS_ADVICE, excessOf } from '../../domain/ledger/large-excess.ts';
import { moneyText, sumOf } from '../../domain/money.ts';
import { ownerIn } from '../../domain/overview/roof-periods.ts';
import { mappingOf } from '../../domain/owed/roof-books.ts';
import { offerUnbilled } from '../../domain/owed/unbilled-offer.ts';
import { readCurrentMonth } from '../../store/clock.ts';
import type { Db } from '../../store/db.ts';
import { readRoofs } from '../../store/owed/roofs.ts';
import { count, id, money, month, namedSchema, text } from '../fields.ts';

const LISTED_MAX = 100;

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
        description:
          'The owner’s due rent without a bill, which a supplementary payment can pay now. It has the oldest months, up to the excess of the owner’s listed bills.',
      }),
    advice: z.enum(EXCESS_ADVICE).nullable().meta({
      description:
        'YEARLY_CYCLE: the lease may pay a year in advance. NAME_PERIOD: the cycle pays in advance already, so the row should name its period.',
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
  const found = await listLargeExcesses(db, billIds, side);
  // A compared bill has a platform station.
  const listed = found.slice(0, LISTED_MAX);
  const roofs = await readRoofs(db, [...new Set(listed.map((bill) => bill.platformStationId!))]);
  const currentMonth = await readCurrentMonth(db);
  // The excess of all listed bills of one owner limits that owner's offer.
  const owned = listed.map((bill) => {
    const platformStationId = bill.platformStationId!;
    const roof = roofs.get(platformStationId)!;
    const { ownerId, householdName } = ownerIn(roof.owners, bill.billYearMonth);
    return { bill, roof, owner: { platformStationId, ownerId, householdName } };
  });
  const bills = owned.map(({ bill, roof, owner }) => {
    const { partnerBillId, partnerStationNo, billYearMonth, rent } = bill;
    const ofOwner = owned.filter((one) => one.roof === roof && one.owner.ownerId === owner.ownerId);
    const excess = sumOf(ofOwner.map((one) => moneyText(excessOf(one.bill))));
    const unbilled = offerUnbilled(roof, owner.ownerId, excess, currentMonth);
    const cycle = mappingOf(roof, bill.partnerOrgId)?.cycle ?? null;
    return {
      ...{ partnerBillId, partnerStationNo, billYearMonth, rent, platformRent: bill.platformRent! },
      ...owner,
      unbilled,
      advice: adviceOnExcess(bill, cycle, unbilled?.amount ?? null),
    };
  });
  return { count: found.length, bills };
}
