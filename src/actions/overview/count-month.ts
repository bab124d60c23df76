/** Counts the figures of one month from its stations, bills and pushes. The time grows with the number of stations. */

import { OBSTACLE_CODES, readObstacles } from '../../domain/obstacles/obstacles.ts';
import type { BillsOfReason, MonthFigures, PartnerFigures } from '../../domain/overview/month-counts.ts';
import { type BillGroup, type Bills, NO_BILLS, partsOf, sumOfBills } from '../../domain/overview/today.ts';
import type { Db } from '../../store/db.ts';
import {
  countMatchingToCheck,
  listBillGroups,
  type ObstacleGroup,
  readBillsToCheck,
  readExpected,
  readFailedPayments,
  readInPayment,
  readUnfinishedBills,
} from '../../store/overview/today.ts';
import { ANY_PUSH, countPushes } from '../../store/pushes/push-lists.ts';
import { sumEarnedRent } from './sum-earned-rent.ts';

export async function countMonth(db: Db, month: string): Promise<MonthFigures> {
  // The stored bills, by partner, payment status and obstacles.
  const groups = await listBillGroups(db, month, 'OBSTACLES');
  // The maps are by partner id: `missing` was not received, `processing` is accepted but not stored yet, `underWay` has
  // not passed all stages yet, and `failed` was refused or has failed.
  const { missing, missingByCycle, processing } = await readExpected(db, month);
  const { underWay, failed } = await readUnfinishedBills(db, month);
  const pushes = await countPushes(db, { ...ANY_PUSH, month, needsAttention: true });
  const figuresOf = (id: string): PartnerFigures => ({
    billed: billedOf(groups.filter(({ partnerOrgId }) => partnerOrgId === id)),
    received: sumOfBills([
      ...groups.filter(({ partnerOrgId }) => partnerOrgId === id).map(rentOf),
      processing.get(id) ?? NO_BILLS,
    ]),
    missing: missing.get(id) ?? NO_BILLS,
    underWay: underWay.get(id) ?? NO_BILLS,
    failed: failed.get(id) ?? NO_BILLS,
    pushesWithExceptions: pushes.get(id) ?? 0,
  });
  const partnerIds = new Set([
    ...groups.map(({ partnerOrgId }) => partnerOrgId),
    ...[missing, processing, underWay, failed, pushes].flatMap((map) => [...map.keys()]),
  ]);
  const failedPayments = await readFailedPayments(db, month);
  const lockedOrFailed = {
    inPayment: await readInPayment(db, month),
    paymentFailed: sumOfBills(failedPayments),
  };
  return {
    billed: billedOf(groups),
    earned: await sumEarnedRent(db, month),
    received: sumOfBills([...groups.map(rentOf), ...processing.values()]),
    missing: sumOfBills([...missing.values()]),
    missingByCycle,
    parts: partsOf(groups, lockedOrFailed, sumOfBills([...processing.values()])),
    failed: sumOfBills([...failed.values()]),
    pushesWithExceptions: [...pushes.values()].reduce((sum, one) => sum + one, 0),
    held: sumOfBills(groups.filter((group) => group.paymentStatus === 'PRE_RENT_FAILED').map(rentOf)),
    reasons: sumByReason(groups, 0),
    arisenInOrders: sumByReason(
      groups.filter(({ obstacles }) => obstacles.startsWith('LOCKED_BY_ORDER,')),
      1,
    ),
    failedPayments,
    ...(await readBillsToCheck(db, month)),
    matchingToCheck: groups.some((one) => one.paymentStatus === 'NOT_VERIFIED')
      ? await countMatchingToCheck(db, month)
      : 0,
    partners: Object.fromEntries([...partnerIds].map((id) => [id, figuresOf(id)])),
  };
}

const rentOf = ({ bills, rent }: BillGroup): Bills => ({ bills, amount: rent });

const billedOf = (groups: readonly ObstacleGroup[]): Bills =>
  sumOfBills(groups.map(({ bills, billed }) => ({ bills, amount: billed })));

/** @param position of the obstacle that counts, among those of a bill */
function sumByReason(groups: readonly ObstacleGroup[], position: number): BillsOfReason[] {
  const byObstacle = Map.groupBy(groups, (group) => readObstacles(group.obstacles)[position] ?? null);
  return [null, ...OBSTACLE_CODES].flatMap((obstacle) => {
    const some = byObstacle.get(obstacle) ?? [];
    const amounts = some.map(({ bills, paid, outstanding }) => ({
      bills,
      amount: obstacle === 'PAID' ? paid : outstanding,
    }));
    return some.length === 0 ? [] : { obstacle, ...sumOfBills(amounts) };
  });
}
