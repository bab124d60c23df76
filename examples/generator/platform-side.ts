/** Our own bills for the same stations. Most are equal to the partner's, some differ, some are missing. */
import { billsOf, type ExampleBill } from './bills.ts';
import { type Fen, yuan } from './fen.ts';
import { correctedBill } from './pushes.ts';
import { Random } from './random.ts';
import { BOOKED_TWICE, CORRECTED, isOneOf, NO_PLATFORM_ACCOUNT, NO_PLATFORM_STATION } from './scenes.ts';
import type { ExampleStation } from './stations.ts';

export interface PlatformBill {
  readonly billYearMonth: string;
  readonly settlementAmount: string;
  readonly rent: string;
  readonly preRent: string;
  readonly freezeAmount: string;
  readonly deductionAmount: string;
}

/** How likely it is that our bill is missing, is a few fen higher, or is up to 3.20 yuan lower. */
const MISSING_CHANCE = 0.03;
const ROUNDED_CHANCE = 0.04;
const DIFFERENT_CHANCE = 0.04;

/** A scene is a problem that the example has on purpose, at a fixed station (`scenes.ts`). */
export function hasPlatformAccount(station: ExampleStation): boolean {
  return [NO_PLATFORM_ACCOUNT, NO_PLATFORM_STATION].every((scene) => !isStation(station, scene));
}

export function platformBillsOf(station: ExampleStation): PlatformBill[] {
  const random = new Random(`platform bills of ${station.partnerStationNo}`);
  return billsOf(station).flatMap((bill) => {
    // All three numbers are drawn for every bill, so that a special case does not change the bills after it.
    const draw = random.next();
    const roundingFen = random.between(1, 4);
    const shortfallFen = random.between(8, 320);
    if (isOneOf(BOOKED_TWICE, station.partner.orgCode, station.number, bill.month))
      return [platformBill(bill, 2 * bill.rent)];
    if (draw < MISSING_CHANCE) return [];
    if (draw < MISSING_CHANCE + ROUNDED_CHANCE) return [platformBill(bill, bill.rent + roundingFen)];
    if (draw < MISSING_CHANCE + ROUNDED_CHANCE + DIFFERENT_CHANCE)
      return [platformBill(bill, bill.rent - shortfallFen)];
    return [isCorrected(bill) ? platformBill(correctedBill(bill)) : platformBill(bill)];
  });
}

function platformBill(bill: ExampleBill, rent: Fen = bill.rent): PlatformBill {
  return {
    billYearMonth: bill.month,
    settlementAmount: yuan(bill.settlement),
    rent: yuan(rent),
    preRent: yuan(bill.preRent),
    freezeAmount: yuan(bill.freeze),
    deductionAmount: yuan(bill.deduction),
  };
}

function isStation(
  station: ExampleStation,
  scene: { partner: { orgCode: string }; station: number },
): boolean {
  return station.partner.orgCode === scene.partner.orgCode && station.number === scene.station;
}

/** The partner will push a correction of this bill. Our own bill already has the corrected amounts. */
function isCorrected(bill: ExampleBill): boolean {
  return (
    bill.station.partner.orgCode === CORRECTED.partner.orgCode &&
    CORRECTED.stations.includes(bill.station.number) &&
    CORRECTED.months.includes(bill.month)
  );
}
