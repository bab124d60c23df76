/**
 * A month with bills in every state, each with its own amount. Two partners use some of the same station numbers, and
 * the months before and after have bills, too. So a statement that lacks a condition gives another result.
 */
import { Place } from '../../../src/domain/pushes/place.ts';
import type { Db } from '../../../src/store/db.ts';
import type { Store } from '../../../src/store/store.ts';
import {
  Differences,
  PartnerAccounts,
  PartnerBills,
  PaymentFacts,
  PaymentFailures,
  Places,
  type PlatformBills,
  PushedRows,
  Pushes,
  PushMonths,
} from '../database/tables.ts';
import {
  type Columns,
  insertNumberedRow,
  insertRow,
  type MadeMapping,
  makeBillLock,
  makeMapping,
  makePartner,
  makePlatformAccount,
  makePlatformBill,
} from './factory.ts';

export const [APRIL, MAY, JUNE] = ['2026-04', '2026-05', '2026-06'];

interface Bill {
  /** Partner and station number. */
  readonly station: string;
  readonly month?: string;
  readonly status: string;
  readonly rent: number;
  readonly paid?: number;
  readonly payable?: number;
  /** Why the bill has lost its verification. */
  readonly lost?: string;
  /** The partner's rent minus ours. */
  readonly diff?: number;
  /** The status of the bill's lock, if it has one. */
  readonly lock?: string;
  /** The bank's results on consecutive days: an amount, or the reason of a failure. */
  readonly results?: readonly (number | string)[];
}

/** The default month is May. A station's number describes its case; `silent` stations have no bill for May. */
const BILLS: readonly Bill[] = [
  { station: '8/paid', status: 'NOT_APPLICABLE', rent: 200 },
  { station: '7/paid', month: JUNE, status: 'PAYABLE', rent: 80, payable: 80, results: ['closed'] },
  { station: '7/paid', status: 'PAID', rent: 101, paid: 100, lock: 'ACTIVE', results: [60, 40] },
  { station: '7/partly', status: 'PARTIALLY_PAID', rent: 50, paid: 20, payable: 30, results: ['closed', 20] },
  { station: '7/payable', status: 'PAYABLE', rent: 42, payable: 40, lock: 'RELEASED' },
  { station: '7/reserved', status: 'PAYABLE', rent: 13, payable: 11, lock: 'RESERVED' },
  { station: '7/active', status: 'PAYABLE', rent: 12, payable: 12, lock: 'ACTIVE', results: ['closed'] },
  { station: '7/failed', status: 'PAYABLE', rent: 17, payable: 14, results: [5, 'closed', 'frozen', -5] },
  { station: '7/new', status: 'NOT_VERIFIED', rent: 15, diff: 3 },
  { station: '7/again', status: 'NOT_VERIFIED', rent: 16, lost: 'PUSHED_AGAIN', results: ['closed'] },
  { station: '7/changed', status: 'NOT_VERIFIED', rent: 21, lost: 'PLATFORM_BILL_CHANGED', diff: -4 },
  { station: '7/unqualified', status: 'UNQUALIFIED', rent: 18 },
  { station: '7/settled', status: 'SETTLED', rent: 19 },
  { station: '7/unchecked', status: 'PRE_RENT_NOT_CHECKED', rent: 23 },
  { station: '7/silent', month: APRIL, status: 'PAYABLE', rent: 60, payable: 60, lock: 'ACTIVE', diff: 9 },
  { station: '8/silent', month: APRIL, status: 'NOT_VERIFIED', rent: 70, lost: 'PUSHED_AGAIN' },
];

/** @returns the mappings, by partner and station number */
export async function makeVariedMonth(store: Store): Promise<ReadonlyMap<string, MadeMapping>> {
  for (const id of ['7', '8']) await makePartner(store, { partner_org_id: id });
  const mappings = new Map<string, MadeMapping>();
  for (const [station, bills] of Map.groupBy(BILLS, (bill) => bill.station))
    mappings.set(station, await makeStation(store, station, bills));
  await makeMapping(store, '8', { partner_station_no: 'unmapped', platform_station_id: null });
  await makeMapping(store, '7', { partner_station_no: 'ended', active_to_month: APRIL });
  // Our own bills of May for the two silent stations. The second one is deleted.
  for (const [partnerOrgId, columns] of [
    ['7', { rent: 61 }],
    ['8', { rent: 99, del_flag: 1 }],
  ] as const satisfies [string, Columns<typeof PlatformBills>][]) {
    const where = {
      partnerOrgId,
      platformStationId: mappings.get(`${partnerOrgId}/silent`)!.platformStationId!,
      month: MAY,
    };
    await makePlatformBill(store, { ...where, accountId: await makePlatformAccount(store, where) }, columns);
  }
  await makeRefusedPush(store, '8', 'silent', 71);
  // The bill of this station was written by a later push.
  await makeRefusedPush(store, '7', 'payable', 43);
  return mappings;
}

async function makeStation(store: Store, station: string, bills: readonly Bill[]): Promise<MadeMapping> {
  const [partnerOrgId, stationNo] = station.split('/') as [string, string];
  const mapping = await makeMapping(store, partnerOrgId, { partner_station_no: stationNo });
  const pushed = { partner_org_id: partnerOrgId, push_id: 0, accept_no: 2 };
  const accountId = await insertNumberedRow(store, PartnerAccounts, {
    ...pushed,
    partner_station_no: stationNo,
    household_name: `Family-${station}`,
    last_bill_month: bills[0]!.month ?? MAY,
  });
  for (const {
    month = MAY,
    status,
    rent,
    paid = 0,
    payable = 0,
    lost = null,
    diff = 0,
    lock,
    results = [],
  } of bills) {
    const figures = {
      payment_status: status,
      paid_amount: paid,
      current_payable: payable,
      partner_query_status: ['NOT_VERIFIED', 'UNQUALIFIED'].includes(status) ? status : 'VERIFIED',
    };
    const billId = await insertNumberedRow(store, PartnerBills, {
      ...pushed,
      ...figures,
      customer_account_id: accountId,
      bill_year_month: month,
      rent,
      deduction_amount: paid + payable > 0 ? rent - paid - payable : 0,
      lost_verification: lost,
      push_row_no: 1,
      content_hash: '0'.repeat(64),
      last_push_time: '2026-07-01',
    });
    const where = { partnerOrgId, platformStationId: mapping.platformStationId!, month };
    await insertRow(store, Differences, {
      partner_org_id: partnerOrgId,
      station_id: where.platformStationId,
      share_month: month,
      project_company_id: 1,
      status: diff === 0 ? 'MATCHED' : 'MISMATCHED',
      diff_rent: diff,
      partner_query_status: figures.partner_query_status,
      partner_bill_id: billId,
      accept_no: pushed.accept_no,
    });
    if (lock !== undefined) await makeBillLock(store, where, { lock_status: lock, partner_bill_id: billId });
    for (const [at, result] of results.entries())
      await makeResult(store, { billId, month }, `2026-07-0${at + 1}`, result);
  }
  return mapping;
}

function makeResult(
  store: Store,
  bill: { billId: string; month: string },
  day: string,
  result: number | string,
) {
  const event = {
    event_id: `${bill.billId} ${day}`,
    payment_order_id: 0,
    order_bill_id: 0,
    partner_bill_id: bill.billId,
    create_time: day,
  };
  return typeof result === 'number'
    ? insertRow(store, PaymentFacts, {
        ...event,
        payment_order_version_id: 0,
        amount: result,
        paid_time: day,
      })
    : insertRow(store, PaymentFailures, {
        ...event,
        bill_year_month: bill.month,
        reason: result,
        failed_time: day,
      });
}

/** Creates a push with one refused bill of May. It is older than all bills. @returns its id */
export async function makeRefusedPush(store: Db, partnerOrgId: string, stationNo: string, rent: number) {
  const pushId = await insertNumberedRow(store, Pushes, {
    partner_org_id: partnerOrgId,
    idempotency_key: 'refused',
    trace_id: '1'.repeat(32),
    code: 'PARTIALLY_ACCEPTED',
    accept_no: 1,
    refused_count: 1,
    refused_amount: rent,
    expires_at: '2030-01-01',
  });
  const row = { push_id: pushId, row_no: 1 };
  await insertRow(store, PushMonths, { push_id: pushId, bill_year_month: MAY });
  await insertRow(store, PushedRows, {
    ...row,
    receipt_index: 0,
    accepted: 0,
    refusal_reason: 'INVALID_FIELD',
    content_hash: '0'.repeat(64),
    partner_station_no: stationNo,
    bill_year_month: MAY,
  });
  await insertRow(store, Places, { ...row, place: Place.INVALID, reason: 'INVALID_FIELD', rent });
  return pushId;
}
