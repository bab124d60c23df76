/**
 * The pushes of the partners: one file for each, with the mistakes that people and programs make.
 *
 * `scenes.ts` says at which station and month each mistake occurs.
 */
import type { Text } from '../../src/domain/text.ts';
import { billsOf, type ExampleBill, type PushedBill, pushedBill } from './bills.ts';
import { type Fen, yuan } from './fen.ts';
import { type ExamplePartner, HEGUANG, NUANYAN, QINGGENG } from './partners.ts';
import {
  BAD_MONTH,
  BAD_MONTH_TEXT,
  CORRECTED,
  CORRECTED_REMARK,
  DATA_VERSION,
  DUPLICATE,
  isAt,
  isOneOf,
  LATE,
  NEGATIVE_RENT,
  NEGATIVE_RENT_TEXT,
  NEVER_SENT,
  UNKNOWN_STATION,
} from './scenes.ts';
import { type ExampleStation, stationsOf } from './stations.ts';

export interface PushedStation {
  partnerStationNo: string;
  partnerStationId?: string;
  householdName: string;
  rentPayMethod: string;
  bills: PushedBill[];
}

export interface PushBody {
  stations: PushedStation[];
  totalCount: number;
  totalAmount: string;
}

export interface ExamplePush {
  /** Path within `examples/pushes/`. */
  readonly file: string;
  readonly partner: ExamplePartner;
  /** `main` is the regular file. A `correction` replaces some of its bills. A `late` file is an older export. */
  readonly kind: 'main' | 'correction' | 'late';
  readonly title: Text;
  readonly body: PushBody;
}

const TWELVE_MONTHS: Text = { en: 'twelve months up to October 2026', zh: '截至 2026 年 10 月的十二个账期' };

export function examplePushes(): ExamplePush[] {
  return [
    mainPush('1-qinggeng.json', QINGGENG, TWELVE_MONTHS),
    mainPush('2-heguang.json', HEGUANG, {
      en: 'twelve months up to October 2026, export of 31 October',
      zh: '截至 2026 年 10 月的十二个账期，10 月 31 日导出',
    }),
    mainPush('3-nuanyan.json', NUANYAN, TWELVE_MONTHS),
    correctionPush('4-qinggeng-correction.json'),
    latePush('5-heguang-september.json'),
  ];
}

function mainPush(file: string, partner: ExamplePartner, title: Text): ExamplePush {
  const stations = stationsOf(partner).map(stationInMainPush);
  if (partner === UNKNOWN_STATION.partner) stations.push(unknownStation());
  return { file, partner, kind: 'main', title, body: withTotals(stations) };
}

function correctionPush(file: string): ExamplePush {
  const stations = pickedStations(CORRECTED).map((station) =>
    pushedStation(
      station,
      pickedBills(station, CORRECTED.months).map((bill) => ({
        ...pushedBill(correctedBill(bill), dataVersionOf(station.partner, 'main')),
        isSupplement: true,
      })),
    ),
  );
  const title = {
    en: 'corrected meter factor, August to October 2026',
    zh: '更正电表倍率，2026 年 8 月至 10 月',
  };
  return { file, partner: CORRECTED.partner, kind: 'correction', title, body: withTotals(stations) };
}

/** An older export. Its rents are 1.50 yuan lower, so it would be noticed if they replaced the newer ones. */
function latePush(file: string): ExamplePush {
  const stations = pickedStations(LATE).map((station) =>
    pushedStation(
      station,
      pickedBills(station, LATE.months).map((bill) =>
        pushedBill({ ...bill, rent: bill.rent - 150 }, DATA_VERSION.late),
      ),
    ),
  );
  const title = {
    en: 'export of 30 September, sent after the one of 31 October',
    zh: '9 月 30 日的导出，晚于 10 月 31 日的导出送达',
  };
  return { file, partner: LATE.partner, kind: 'late', title, body: withTotals(stations) };
}

/** The corrected meter factor increases the amounts by one twelfth. */
export function correctedBill(bill: ExampleBill): ExampleBill {
  return {
    ...bill,
    settlement: Math.round((bill.settlement * 13) / 12),
    rent: Math.round((bill.rent * 13) / 12),
    remark: CORRECTED_REMARK,
  };
}

function stationInMainPush(station: ExampleStation): PushedStation {
  const { orgCode } = station.partner;
  const bills = billsOf(station)
    .filter((bill) => !isOneOf(NEVER_SENT, orgCode, station.number, bill.month))
    .flatMap((bill) => {
      const pushed = pushedBill(bill, dataVersionOf(station.partner, 'main'));
      if (isAt(BAD_MONTH, orgCode, station.number, bill.month)) pushed.billYearMonth = BAD_MONTH_TEXT;
      if (isAt(NEGATIVE_RENT, orgCode, station.number, bill.month)) pushed.rent = NEGATIVE_RENT_TEXT;
      return isAt(DUPLICATE, orgCode, station.number, bill.month) ? [pushed, pushed] : [pushed];
    });
  return pushedStation(station, bills);
}

function pushedStation(station: ExampleStation, bills: PushedBill[]): PushedStation {
  return {
    partnerStationNo: station.partnerStationNo,
    partnerStationId: station.partnerStationId,
    householdName: station.householdName,
    rentPayMethod: station.rentPayMethod,
    bills,
  };
}

function unknownStation(): PushedStation {
  const { partner, partnerStationNo, month } = UNKNOWN_STATION;
  const station = { ...stationsOf(partner)[0]!, partnerStationNo, householdName: '蒋来福' };
  const bill = billsOf(station).find((candidate) => candidate.month === month)!;
  const { partnerStationId: _, ...unmapped } = pushedStation(station, [
    pushedBill(bill, dataVersionOf(partner, 'main')),
  ]);
  return unmapped;
}

function pickedStations(scene: { partner: ExamplePartner; stations: readonly number[] }): ExampleStation[] {
  return stationsOf(scene.partner).filter((station) => scene.stations.includes(station.number));
}

function pickedBills(station: ExampleStation, months: readonly string[]): ExampleBill[] {
  return billsOf(station).filter((bill) => months.includes(bill.month));
}

function dataVersionOf(partner: ExamplePartner, kind: 'main' | 'late'): number | null {
  return partner.versioned ? DATA_VERSION[kind] : null;
}

function withTotals(stations: PushedStation[]): PushBody {
  const bills = stations.flatMap((station) => station.bills);
  return {
    stations,
    totalCount: bills.length,
    totalAmount: yuan(bills.reduce((sum, bill) => sum + countedRent(bill), 0)),
  };
}

/** A rent that is not a valid amount counts as 0 in all totals (DEC-17). */
export function countedRent(bill: PushedBill): Fen {
  return /^\d{1,16}\.\d{2}$/.test(bill.rent) ? Number(bill.rent.replace('.', '')) : 0;
}
