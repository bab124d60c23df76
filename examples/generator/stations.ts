/** The 120 stations of the example: their households, their sizes and their contracts. */

import { type County, householdName } from './counties.ts';
import type { Fen } from './fen.ts';
import type { ExamplePartner } from './partners.ts';
import { Random } from './random.ts';

export interface ExampleStation {
  readonly partner: ExamplePartner;
  /** Counted from 1 for each partner. */
  readonly number: number;
  readonly county: County;
  readonly town: string;
  readonly partnerStationNo: string;
  readonly partnerStationId: string;
  readonly platformStationId: string;
  readonly platformStationNo: string;
  readonly platformStationName: string;
  readonly projectCompanyId: string;
  readonly projectCompanyName: string;
  readonly householdName: string;
  readonly rentPayMethod: string;
  /** The number of solar panels. */
  readonly modules: number;
  /** The household's share of the settlement, in thousandths. */
  readonly shareThousandths: number;
  /** The number of instalments before the first month of the example. */
  readonly earlierInstalments: number;
  /** The pre-rent that is paid in the first month, and the amount that is deducted for it in each later month. */
  readonly preRent: Fen;
  readonly monthlyDeduction: Fen;
  readonly activeFromMonth: string;
}

/** One entry is picked at random, so three of four households are paid monthly. */
const PAY_METHODS = ['BANK_CARD_MONTHLY', 'BANK_CARD_MONTHLY', 'BANK_CARD_MONTHLY', 'BANK_CARD_QUARTERLY'];
const PRE_RENT_CHANCE = 0.25;

export function stationsOf(partner: ExamplePartner): ExampleStation[] {
  const random = new Random(`stations of ${partner.orgCode}`);
  return Array.from({ length: partner.stationCount }, (_, index) => stationOf(partner, index + 1, random));
}

function stationOf(partner: ExamplePartner, number: number, random: Random): ExampleStation {
  const county = partner.counties[(number - 1) % partner.counties.length]!;
  const town = random.pick(county.towns);
  const household = householdName(random);
  const modules = random.between(30, 64);
  const serial = String(number).padStart(4, '0');
  return {
    partner,
    number,
    county,
    town,
    partnerStationNo: `${partner.prefix}${county.code}-${serial}`,
    partnerStationId: `${partner.prefix}S${100_200 + number * 7}`,
    platformStationId: String(partner.firstPlatformStationId + number - 1),
    platformStationNo: `PS${county.code}${serial}`,
    platformStationName: `${county.name}${town}镇${household}户用电站`,
    projectCompanyId: `7${county.code}`,
    projectCompanyName: `${county.name}瓦屿新能源有限公司`,
    householdName: household,
    rentPayMethod: random.pick(PAY_METHODS),
    modules,
    shareThousandths: random.between(150, 200),
    earlierInstalments: random.between(3, 40),
    ...preRentOf(random),
    activeFromMonth: `202${random.between(2, 4)}-0${random.between(1, 9)}`,
  };
}

function preRentOf(random: Random): { preRent: Fen; monthlyDeduction: Fen } {
  if (!random.chance(PRE_RENT_CHANCE)) return { preRent: 0, monthlyDeduction: 0 };
  // In fen (1/100 CNY), so 20.00 to 50.00 CNY.
  const monthlyDeduction = random.between(2, 5) * 1000;
  return { preRent: monthlyDeduction * 12, monthlyDeduction };
}
