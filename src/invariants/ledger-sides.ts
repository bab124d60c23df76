/**
 * Inspection rule. A difference has two sides: copies of the amounts of the partner's bill and of our own (platform)
 * bill. Each side must equal its bill, and the result must be partner minus platform. In the texts, a "message" is the
 * task that compares the bills.
 */

import { COMPARED_AMOUNTS, type Compared } from '../domain/compared-amounts.ts';
import { WAITING_FOR_DIFF } from '../domain/place.ts';
import { isPlatformChangeDue } from '../store/bills/platform-changes.ts';
import { IncomeDifference } from '../store/entities/difference.ts';
import { PartnerBill, PlatformAccount, PlatformBill } from '../store/entities/income.ts';
import { PushedRowPlace } from '../store/entities/push.ts';
import { findInRanges } from '../store/invariants/find-in-ranges.ts';
import { FINDINGS_LIMIT, type FoundRow, type Reader, TOTAL_COUNT } from '../store/invariants/found.ts';
import { inRange, type KeyRange } from '../store/invariants/key-ranges.ts';
import { DIFFERENCES } from '../store/invariants/scan-keys.ts';
import { NOT_COMPARED, placeOfBill } from '../store/invariants/work-under-way.ts';
import { placesNamed } from '../store/pushes/place-lists.ts';
import { alias, pick, typed } from '../store/statement.ts';
import type { InvariantRule } from './rule.ts';

const a = alias(PlatformAccount, 'a');
const b = alias(PartnerBill, 'b');
const d = alias(IncomeDifference, 'd');
const ours = alias(PlatformBill, 'ours');
const w = alias(PushedRowPlace, 'w');

export const ledgerSides: InvariantRule = {
  code: 'LEDGER_SIDES',
  targetType: 'DIFFERENCE',
  shortName: { en: 'Differences that do not match their bills', zh: '差异台账与账单不一致' },
  title: { en: 'A difference has the amounts of both bills', zh: '差异中的金额与双方账单一致' },
  looksFor: {
    en: 'Differences whose bill, amount or order number is not that of the bills, or that are not partner − platform, although no message is open',
    zh: '账单、金额或序号与当前账单不同，或不等于合作方减我方，且没有正在处理的消息的差异',
  },
  why: {
    en: 'Comparison, verification and payment use outdated amounts',
    zh: '比对、校核和付款依据的金额已不正确',
  },
  whatToDo: {
    en: 'If the message of a changed bill of ours was cancelled, change the bill again or ask the partner to push the month again; otherwise report it as a software error',
    zh: '如果我方账单变更的消息已被取消，请再次更改该账单，或请合作方重推该账期；否则作为程序错误上报',
  },
  find: (reader) => findInRanges(reader, DIFFERENCES, listWrongDifferences),
};

/** For each compared amount (DIF-7): its three columns in a difference, and its property in a bill. */
const AMOUNTS = {
  settlement: {
    partner: d.partnerSettlement,
    platform: d.platformSettlement,
    diff: d.diffSettlement,
    ofBill: 'settlementAmount',
  },
  rent: { partner: d.partnerRent, platform: d.platformRent, diff: d.diffRent, ofBill: 'rent' },
  preRent: { partner: d.partnerPreRent, platform: d.platformPreRent, diff: d.diffPreRent, ofBill: 'preRent' },
  freeze: {
    partner: d.partnerFreeze,
    platform: d.platformFreeze,
    diff: d.diffFreeze,
    ofBill: 'freezeAmount',
  },
  deduction: {
    partner: d.partnerDeduction,
    platform: d.platformDeduction,
    diff: d.diffDeduction,
    ofBill: 'deductionAmount',
  },
} as const satisfies Readonly<Record<Compared, object>>;
const forAllAmounts = (condition: (amount: (typeof AMOUNTS)[Compared]) => string) =>
  COMPARED_AMOUNTS.map((name) => condition(AMOUNTS[name])).join(' AND ');

/** True if this side of the difference has the amounts of the bill, or only zeros without a bill (DEC-6, DEC-7). */
const sideMatches = (side: 'partner' | 'platform', bill: typeof b | typeof ours) =>
  `(${d[`${side}BillId`]} <=> ${bill.id}
    AND ${forAllAmounts((amount) => `${amount[side]} = COALESCE(${bill[amount.ofBill]}, 0)`)})`;

/** The partner's side must also come from the push that last wrote the bill (`acceptNo`). */
const PARTNER_MATCHES = `(${sideMatches('partner', b)} AND (${b.id} IS NULL OR ${d.acceptNo} = ${b.acceptNo}))`;
const RESULT_MATCHES = `(${forAllAmounts(({ diff, partner, platform }) => `${diff} = ${partner} - ${platform}`)}
    AND ${d.bothSidesReady} = (${d.partnerBillId} IS NOT NULL AND ${d.platformBillId} IS NOT NULL)
    AND (${d.status} = 'PARTNER_ONLY') = (${d.partnerBillId} IS NOT NULL AND ${d.platformBillId} IS NULL)
    AND (${d.status} = 'PLATFORM_ONLY') = (${d.partnerBillId} IS NULL AND ${d.platformBillId} IS NOT NULL))`;

/** The partner's bill will still be compared, or its comparison has failed and waits for a person. */
const COMPARISON_PENDING = `COALESCE(${w.place} IN (${placesNamed(WAITING_FOR_DIFF)}), 0)`;

/** Also true if the comparison was cancelled. The partner's side may then be outdated, but our side may not. */
const PARTNER_BILL_NOT_COMPARED = `COALESCE(${w.place} IN (${NOT_COMPARED}), 0)`;

/** Our own bill was changed and will still be compared. */
const PLATFORM_CHANGE_DUE = isPlatformChangeDue({
  partner: d.partnerOrgId.text,
  station: d.stationId.text,
  month: d.shareMonth.text,
});

/**
 * Differences that do not have the amounts of the current bills, or whose result does not follow from the two sides,
 * although no comparison is still to come. `MATCHED` and `MISMATCHED` are not checked against the amounts, because the
 * tolerance that was used is not stored.
 */
function listWrongDifferences(reader: Reader, range: KeyRange): Promise<FoundRow[]> {
  const where = inRange([d.id], range);
  return reader.many<FoundRow>(
    typed`SELECT ${d.id.as('targetId')}, ${TOTAL_COUNT},
            ${d.partnerOrgId} partnerOrgId, ${d.stationId} platformStationId,
            ${d.shareMonth} billYearMonth, ${pick(d, 'status', 'partnerBillId', 'partnerRent')},
            ${b.rent} partnerBillRent, ${pick(d, 'platformBillId', 'platformRent')},
            ${ours.id} platformBillNow, ${ours.rent} platformBillRent, ${pick(w, 'pushId', 'rowNo', 'place')}
       FROM ${d}
       LEFT JOIN ${b} ON ${b.id} = ${d.partnerBillId} AND ${b.delFlag} = 0
       LEFT JOIN ${placeOfBill(b, w)}
       LEFT JOIN (${a} JOIN ${ours} ON ${ours.customerAccountId} = ${a.id} AND ${ours.delFlag} = 0)
         ON ${a.partnerOrgId} = ${d.partnerOrgId} AND ${a.smallStationId} = ${d.stationId} AND ${a.delFlag} = 0
        AND ${ours.billYearMonth} = ${d.shareMonth}
      WHERE ${where.sql} AND NOT ${COMPARISON_PENDING}
        AND (NOT ${sideMatches('platform', ours)} OR NOT ${RESULT_MATCHES}
             OR (NOT ${PARTNER_MATCHES} AND NOT ${PARTNER_BILL_NOT_COMPARED}))
        AND NOT ${PLATFORM_CHANGE_DUE}
      ORDER BY ${d.id} ${FINDINGS_LIMIT}`,
    where.values,
  );
}
