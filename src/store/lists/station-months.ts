/**
 * Everything that the console shows about some months of one station: bills, difference, payments, pushes, notes.
 *
 * The partner's bills and pushes are found by its station number; our own bills, differences and locks by the platform
 * station. In our own accounts and bills, `smallStationId` is the platform station. In a difference, `stationId` is the
 * platform station and `shareMonth` the bill month.
 */

import { BILL_AMOUNTS } from '../../domain/money.ts';
import { monthSpellings } from '../../domain/month.ts';
import { StationNote } from '../entities/console.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { PartnerAccount, PartnerBill, PlatformAccount, PlatformBill } from '../entities/income.ts';
import { PartnerTable, StationMappingTable } from '../entities/partner.ts';
import { BillLock, PaymentFact, PaymentFailure, PaymentOrderTable } from '../entities/payment.ts';
import { Push, PushedRow, PushedRowPlace } from '../entities/push.ts';
import { isLive } from '../payments/bill-locks.ts';
import type { Sql } from '../sql.ts';
import { AS, alias, outerAlias, pick, sql, verbatim } from '../statement.ts';
import { joinByStationNo, stationNames } from './names.ts';

/** If there are more pushes, only the newest are shown. */
const PUSHES_MAX = 500;

const m = alias(StationMappingTable, 'm');
const p = alias(PartnerTable, 'p');
const a = alias(PartnerAccount, 'a');
const b = alias(PartnerBill, 'b');
const ca = alias(PlatformAccount, 'ca');
const c = alias(PlatformBill, 'c');
const d = alias(IncomeDifference, 'd');
const l = alias(BillLock, 'l');
const o = outerAlias(PaymentOrderTable, 'o');
const f = alias(PaymentFact, 'f');
const x = alias(PaymentFailure, 'x');
const r = alias(PushedRow, 'r');
const w = alias(PushedRowPlace, 'w');
const push = alias(Push, 'push');
const n = alias(StationNote, 'n');

export type ShownStation = NonNullable<Awaited<ReturnType<typeof findStation>>>;

/** @param stationId the id of the station mapping */
export async function findStation(db: Sql, stationId: string) {
  return db.maybeOne(
    sql`SELECT ${pick(
      m,
      'partnerOrgId',
      'partnerStationId',
      'platformStationId',
      'projectCompanyId',
      'projectCompanyName',
      'activeFromMonth',
      'activeToMonth',
    )}, ${stationNames}, ${m.partnerStationNo.as('partnerStationNo')}, ${p.paused.as('partnerPaused')},
        ${m.id.as('stationId')}, ${p.name.as('partnerName')}
      FROM ${m}
      JOIN ${p}
        ON ${p.partnerOrgId} = ${m.partnerOrgId} ${joinByStationNo(m.partnerOrgId, m.partnerStationNo)}
     WHERE ${m.id} = ${stationId}`,
  );
}

export async function readStationMonths(db: Sql, station: ShownStation, months: readonly string[]) {
  const { partnerOrgId, partnerStationNo, platformStationId } = station;
  const partnerBills = await db.many(
    sql`SELECT ${pick(b, 'id', 'billYearMonth', ...BILL_AMOUNTS, 'pushId', 'pushRowNo', 'acceptNo', 'partnerQueryStatus')},
               ${pick(b, 'unqualifiedReason', 'paymentStatus', 'paidAmount', 'currentPayable')}
          FROM ${a} JOIN ${b} ON ${b.customerAccountId} = ${a.id}
         WHERE ${a.partnerOrgId} = ${partnerOrgId} AND ${a.partnerStationNo} = ${partnerStationNo}
           AND ${b.billYearMonth} IN (${months})`,
  );
  const ours =
    platformStationId === null
      ? EMPTY_SIDE
      : await readOurSide(db, { partnerOrgId, platformStationId }, months);
  const billIds = partnerBills.map((bill) => bill.id);
  return {
    partnerBills,
    ...ours,
    payments: await listPayments(db, billIds),
    failedPayments: await listFailedPayments(db, billIds),
    pushes: await listPushesOf(db, station, months),
    notes: await db.many(
      sql`SELECT ${pick(n, 'id', 'billYearMonth', 'noteText', 'author', 'createTime')} FROM ${n}
           WHERE ${n.stationMappingId} = ${station.stationId} AND ${n.billYearMonth} IN (${months})
           ORDER BY ${n.id} DESC`,
    ),
    lastMonth: await findLastMonth(db, station),
  };
}

type OurSide = Awaited<ReturnType<typeof readOurSide>>;
const EMPTY_SIDE: OurSide = { platformBills: [], differences: [], locks: [] };

/** Reads what is stored under the platform station: our own bills, the differences, and unreleased bill locks. */
async function readOurSide(
  db: Sql,
  where: { readonly partnerOrgId: string; readonly platformStationId: string },
  months: readonly string[],
) {
  const { partnerOrgId, platformStationId } = where;
  const platformBills = await db.many(
    sql`SELECT ${pick(c, 'id', 'billYearMonth', ...BILL_AMOUNTS)}
          FROM ${ca} JOIN ${c} ON ${c.customerAccountId} = ${ca.id}
         WHERE ${ca.partnerOrgId} = ${partnerOrgId} AND ${ca.smallStationId} = ${platformStationId}
           AND ${ca.delFlag} = 0
           AND ${c.billYearMonth} IN (${months}) AND ${c.delFlag} = 0`,
  );
  const differences = await db.many(
    sql`SELECT ${pick(d, 'id', 'status', 'diffRent', 'preRentCheckResult', 'preRentCheckReason')},
               ${d.shareMonth.as('billYearMonth')}
          FROM ${d} WHERE ${d.partnerOrgId} = ${partnerOrgId} AND ${d.stationId} = ${platformStationId}
           AND ${d.shareMonth} IN (${months})`,
  );
  // Locks of all partners count, because a month of a platform station can be in one payment only (DEC-12).
  const locks = await db.many(
    sql`SELECT ${pick(l, 'billYearMonth', 'lockStatus', 'paymentOrderId', 'orderBillId')},
               ${pick(l, 'sessionId', 'createTime')},
               ${pick(o, 'orderNo')}, ${o.createUserId.as('orderCreatorUserId')}
          FROM ${l} LEFT JOIN ${o} ON ${o.id} = ${l.paymentOrderId}
         WHERE ${l.platformStationId} = ${platformStationId} AND ${l.billYearMonth} IN (${months})
           AND ${isLive(l)}`,
  );
  return { platformBills, differences, locks };
}

async function listPayments(db: Sql, partnerBillIds: readonly string[]) {
  if (partnerBillIds.length === 0) return [];
  return db.many(
    sql`SELECT ${pick(f, 'partnerBillId', 'eventId', 'amount', 'paidTime', 'paymentOrderId')},
               ${pick(o, 'orderNo')}
          FROM ${f} LEFT JOIN ${o} ON ${o.id} = ${f.paymentOrderId}
         WHERE ${f.partnerBillId} IN (${partnerBillIds}) ORDER BY ${f.paidTime} DESC, ${f.id} DESC`,
  );
}

/** Newest first. `isLast`: the bill was not paid since then. */
async function listFailedPayments(db: Sql, partnerBillIds: readonly string[]) {
  if (partnerBillIds.length === 0) return [];
  return db.many(
    sql`SELECT ${pick(x, 'partnerBillId', 'eventId', 'orderBillId', 'reason', 'failedTime', 'paymentOrderId')},
                 ${pick(o, 'orderNo')},
                 NOT EXISTS (SELECT 1 FROM ${f}
                              WHERE ${f.partnerBillId} = ${x.partnerBillId} AND ${f.amount} > 0
                                AND ${f.createTime} > ${x.createTime}) ${AS.number('isLast')}
            FROM ${x} LEFT JOIN ${o} ON ${o.id} = ${x.paymentOrderId}
           WHERE ${x.partnerBillId} IN (${partnerBillIds}) ORDER BY ${x.createTime} DESC, ${x.eventId}`,
  );
}

/**
 * The newest push comes first, and within a push the accepted row. A refused row keeps its month as it was sent, so
 * spellings such as `2026/10` are searched too, and returned as `2026-10`.
 */
async function listPushesOf(db: Sql, station: ShownStation, months: readonly string[]) {
  const monthBySpelling = new Map(
    months.flatMap((month) => monthSpellings(month).map((written) => [written, month])),
  );
  const rows = await db.many(
    sql`SELECT ${pick(r, 'pushId', 'rowNo', 'accepted', 'pointer', 'message', 'messageZh', 'billYearMonth')},
               ${pick(w, 'rent', 'place', 'reason')}, ${pick(push, 'acceptedAt')}
          FROM ${r} FORCE INDEX (idx_pushed_row_station) JOIN ${push} ON ${push.pushId} = ${r.pushId}
          JOIN ${w} ON ${w.pushId} = ${r.pushId} AND ${w.rowNo} = ${r.rowNo}
         WHERE ${r.partnerStationNo} = ${station.partnerStationNo}
           AND ${r.billYearMonth} IN (${[...monthBySpelling.keys()]})
           AND ${push.partnerOrgId} = ${station.partnerOrgId}
         ORDER BY ${push.acceptNo} DESC, ${r.accepted} DESC, ${r.rowNo} LIMIT ${verbatim(PUSHES_MAX)}`,
  );
  return rows.map((one) => ({ ...one, billYearMonth: monthBySpelling.get(one.billYearMonth ?? '') ?? null }));
}

async function findLastMonth(db: Sql, station: ShownStation): Promise<string | null> {
  const { month } = await db.one(
    sql`SELECT MAX(${b.billYearMonth}) ${AS.textOrNull('month')} FROM ${a} JOIN ${b} ON ${b.customerAccountId} = ${a.id}
           WHERE ${a.partnerOrgId} = ${station.partnerOrgId}
             AND ${a.partnerStationNo} = ${station.partnerStationNo}`,
  );
  return month;
}
