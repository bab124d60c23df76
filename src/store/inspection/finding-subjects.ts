/** Looks up the names behind findings when they are shown. So stored findings and messages contain no names (OVP-7). */

import { type FindingSubject, referencesOf } from '../../domain/inspection/finding-subject.ts';
import type { Finding } from '../../domain/inspection/inspection.ts';
import type { Db } from '../db.ts';
import { PartnerAccount, PartnerBill } from '../entities/income.ts';
import { ProjectCompanyTable, StationMappingTable } from '../entities/partner.ts';
import { BillLock, OrderBill, PaymentOrderTable } from '../entities/payment.ts';
import { Push, PushedRow, PushedRowPlace } from '../entities/push.ts';
import { pushNoOf } from '../installation/short-numbers.ts';
import { stationNamesIn } from '../lists/month-names.ts';
import { ITS_ACCOUNT, joinByStationNo } from '../lists/names.ts';
import { AS, outerAlias, pick, sql } from '../statement.ts';

const namedAccount = outerAlias(PartnerAccount, 'a');
const namedBill = outerAlias(PartnerBill, 'b');
const monthBill = outerAlias(PartnerBill, 'month_bill');
const company = outerAlias(ProjectCompanyTable, 'company');
const lock = outerAlias(BillLock, 'l');
const mapping = outerAlias(StationMappingTable, 'm');
const aMapping = outerAlias(StationMappingTable, 'a_mapping');
const order = outerAlias(PaymentOrderTable, 'o');
const orderBill = outerAlias(OrderBill, 'order_bill');
const push = outerAlias(Push, 'push');
const pushedRow = outerAlias(PushedRow, 'r');
const rowPlace = outerAlias(PushedRowPlace, 'w');

const TEXT = sql`VARCHAR(64) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin`;
const GIVEN_PARTNER = sql`COALESCE(asked.partnerOrgId, ${namedBill.partnerOrgId}, ${lock.partnerOrgId},
  ${push.partnerOrgId}, ${order.partnerOrgId})`;
const STATION_NO = sql`COALESCE(asked.givenStationNo, ${namedAccount.partnerStationNo},
  ${pushedRow.partnerStationNo}, ${mapping.partnerStationNo})`;
const MONTH = sql`COALESCE(asked.billYearMonth, ${namedBill.billYearMonth}, ${pushedRow.billYearMonth},
  ${lock.billYearMonth})`;

export type NamedFinding<Given extends Finding = Finding> = Given & { readonly subject: FindingSubject };

export async function nameFindings<Given extends Finding>(
  db: Db,
  findings: readonly Given[],
): Promise<NamedFinding<Given>[]> {
  if (findings.length === 0) return [];
  const subjects = await db.many(
    sql`SELECT ${stationNamesIn(MONTH)}, ${STATION_NO} ${AS.textOrNull('namedStationNo')}, ${pick(order, 'orderNo')},
               ${pushNoOf(push.pushId)} ${AS.textOrNull('pushNo')}, ${company.name.as('projectCompanyName')},
               ${MONTH} ${AS.textOrNull('billYearMonth')},
               COALESCE(asked.amount, ${orderBill.amount}, ${rowPlace.rent}, ${monthBill.rent})
                 ${AS.textOrNull('amount')}
          FROM JSON_TABLE(${JSON.stringify(findings.map(referencesOf))}, '$[*]' COLUMNS (position FOR ORDINALITY,
                 partnerOrgId BIGINT UNSIGNED PATH '$.partnerOrgId', givenStationNo ${TEXT} PATH '$.partnerStationNo',
                 platformStationId BIGINT UNSIGNED PATH '$.platformStationId',
                 billYearMonth ${TEXT} PATH '$.billYearMonth', amount DECIMAL(30, 2) PATH '$.amount',
                 partnerBillId BIGINT UNSIGNED PATH '$.partnerBillId', lockId BIGINT UNSIGNED PATH '$.lockId',
                 paymentOrderId BIGINT UNSIGNED PATH '$.paymentOrderId', pushId BIGINT UNSIGNED PATH '$.pushId',
                 rowNo BIGINT UNSIGNED PATH '$.rowNo',
                 projectCompanyId BIGINT UNSIGNED PATH '$.projectCompanyId')) asked
          LEFT JOIN ${company} ON ${company.id} = asked.projectCompanyId
          LEFT JOIN ${namedBill} ON ${namedBill.id} = asked.partnerBillId
          LEFT JOIN ${namedAccount} ON ${namedAccount.id} = ${namedBill.customerAccountId}
          LEFT JOIN ${lock} ON ${lock.id} = asked.lockId
          LEFT JOIN ${orderBill} ON ${orderBill.id} = ${lock.orderBillId}
          LEFT JOIN ${order} ON ${order.id} = COALESCE(asked.paymentOrderId, ${lock.paymentOrderId})
          LEFT JOIN ${push} ON ${push.pushId} = asked.pushId
          LEFT JOIN ${pushedRow} ON ${pushedRow.pushId} = asked.pushId AND ${pushedRow.rowNo} = asked.rowNo
          LEFT JOIN ${rowPlace} ON ${rowPlace.pushId} = asked.pushId AND ${rowPlace.rowNo} = asked.rowNo
          LEFT JOIN ${mapping} ON ${mapping.id} = (
            SELECT MAX(${aMapping.id}) FROM ${aMapping.by('idx_mapping_platform')}
             WHERE ${aMapping.platformStationId} = asked.platformStationId
               AND ${aMapping.partnerOrgId} = COALESCE(${GIVEN_PARTNER}, ${aMapping.partnerOrgId}))
          ${joinByStationNo(sql`COALESCE(${GIVEN_PARTNER}, ${mapping.partnerOrgId})`, STATION_NO)}
          LEFT JOIN ${monthBill} ON ${monthBill.customerAccountId} = ${ITS_ACCOUNT.accountId}
           AND ${monthBill.billYearMonth} = ${MONTH}
         ORDER BY asked.position`,
  );
  return findings.map((finding, at) => {
    // A refused row may name a station that has no mapping.
    const { namedStationNo, platformStationName: _name, ...subject } = subjects[at]!;
    return { ...finding, subject: { ...subject, partnerStationNo: namedStationNo } };
  });
}
