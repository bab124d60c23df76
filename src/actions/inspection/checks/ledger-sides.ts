/**
 * Inspection rule. A difference has two sides: copies of the amounts of the partner's bill and of our own (platform)
 * bill. Each side must equal its bill, and the result must be partner minus platform. In the texts, a "request" is the
 * task that compares the bills.
 */

import { COMPARED_AMOUNTS, type Compared } from '../../../domain/ledger/compared-amounts.ts';
import { WAITING_FOR_DIFF } from '../../../domain/pushes/place.ts';
import { IncomeDifference } from '../../../store/entities/difference.ts';
import { PartnerBill, PlatformAccount, PlatformBill } from '../../../store/entities/income.ts';
import { PushedRowPlace } from '../../../store/entities/push.ts';
import { findInRanges } from '../../../store/inspection/find-in-ranges.ts';
import { FINDINGS_LIMIT, type FoundRow, type Reader, TOTAL_COUNT } from '../../../store/inspection/found.ts';
import { inRange, type KeyRange } from '../../../store/inspection/key-ranges.ts';
import { DIFFERENCES } from '../../../store/inspection/scan-keys.ts';
import { NOT_COMPARED, placeOfBill } from '../../../store/inspection/work-under-way.ts';
import { isPlatformChangeDue } from '../../../store/ledger/platform-changes.ts';
import { placesNamed } from '../../../store/pushes/place-lists.ts';
import { alias, is, joined, pick, type Statement, sql } from '../../../store/statement.ts';
import type { InvariantRule } from '../rule.ts';

const ourAccount = alias(PlatformAccount, 'a');
const partnerBill = alias(PartnerBill, 'b');
const difference = alias(IncomeDifference, 'd');
const ours = alias(PlatformBill, 'ours');
/** How far the pushed row has come that wrote the partner's bill. */
const rowPlace = alias(PushedRowPlace, 'w');

export const ledgerSides: InvariantRule = {
  code: 'LEDGER_SIDES',
  targetType: 'DIFFERENCE',
  shortName: { en: 'Differences that do not match their bills', zh: '差异台账与账单不一致' },
  title: { en: 'A difference has the amounts of both bills', zh: '差异中的金额与双方账单一致' },
  looksFor: {
    en:
      'Differences whose bill, amount or sequence number disagrees with the current bills, or ' +
      'that do not equal the partner’s amount minus ours, although no update is pending',
    zh: '账单、金额或序号与当前账单不同，或不等于合作方减我方，且没有正在处理的消息的差异',
  },
  why: {
    en: 'Comparison, verification and payment use outdated amounts',
    zh: '差异比对、核对和付款依据的金额已不正确',
  },
  whatToDo: {
    en:
      'If the comparison request for a change to our bill was cancelled, change the bill again or ' +
      'ask the partner to push the month again; otherwise report it as a software error',
    zh: '如果我方账单变更的消息已被撤销，请再次更改该账单，或请合作方重新报送该账期；否则作为程序错误上报',
  },
  inConsole: {
    problem: {
      en: 'Amounts in the difference ledger differ from the bills',
      zh: '差异台账中的金额与账单不一致',
    },
    advice: {
      en:
        'Save our own bill again, or ask the partner to push the month ' +
        'again. If that does not help, report a system fault.',
      zh: '重新保存我方账单，或请合作方重新报送该账期。仍然出现时请报告系统故障。',
    },
  },
  find: (reader) => findInRanges(reader, DIFFERENCES, listWrongDifferences),
};

/** For each compared amount (DIF-7): its three columns in a difference, and its property in a bill. */
const AMOUNTS = {
  settlement: {
    partner: difference.partnerSettlement,
    platform: difference.platformSettlement,
    diff: difference.diffSettlement,
    ofBill: 'settlementAmount',
  },
  rent: {
    partner: difference.partnerRent,
    platform: difference.platformRent,
    diff: difference.diffRent,
    ofBill: 'rent',
  },
  preRent: {
    partner: difference.partnerPreRent,
    platform: difference.platformPreRent,
    diff: difference.diffPreRent,
    ofBill: 'preRent',
  },
  freeze: {
    partner: difference.partnerFreeze,
    platform: difference.platformFreeze,
    diff: difference.diffFreeze,
    ofBill: 'freezeAmount',
  },
  deduction: {
    partner: difference.partnerDeduction,
    platform: difference.platformDeduction,
    diff: difference.diffDeduction,
    ofBill: 'deductionAmount',
  },
} as const satisfies Readonly<Record<Compared, object>>;
const forAllAmounts = (condition: (amount: (typeof AMOUNTS)[Compared]) => Statement) =>
  joined(
    COMPARED_AMOUNTS.map((name) => condition(AMOUNTS[name])),
    ' AND ',
  );

/** True if this side of the difference has the amounts of the bill, or only zeros without a bill (DEC-6, DEC-7). */
const sideMatches = (side: 'partner' | 'platform', bill: typeof partnerBill | typeof ours) =>
  sql`(${difference[`${side}BillId`]} <=> ${bill.id}
    AND ${forAllAmounts((amount) => sql`${amount[side]} = COALESCE(${bill[amount.ofBill]}, 0)`)})`;

/** The partner's side must also come from the push that last wrote the bill (`acceptNo`). */
const PARTNER_MATCHES = sql`(${sideMatches('partner', partnerBill)}
    AND (${partnerBill.id} IS NULL OR ${difference.acceptNo} = ${partnerBill.acceptNo}))`;
/** The settlement amount is not compared with a bill of a rent plan (PLN-2). */
const isCompared = (diff: Statement) =>
  diff === difference.diffSettlement ? sql`NOT (${ours.fromPlan} <=> 1)` : sql`TRUE`;
/** Each amount is partner minus platform, and flag and status agree with which of the two bills exist. */
const RESULT_MATCHES = sql`(${forAllAmounts(({ diff, partner, platform }) => sql`${diff} = IF(${isCompared(diff)}, ${partner} - ${platform}, 0)`)}
    AND ${difference.bothSidesReady}
      = (${difference.partnerBillId} IS NOT NULL AND ${difference.platformBillId} IS NOT NULL)
    AND (${is(difference.status, 'PARTNER_ONLY')})
      = (${difference.partnerBillId} IS NOT NULL AND ${difference.platformBillId} IS NULL)
    AND (${is(difference.status, 'PLATFORM_ONLY')})
      = (${difference.partnerBillId} IS NULL AND ${difference.platformBillId} IS NOT NULL))`;

/** The partner's bill will still be compared, or its comparison has failed and waits for a person. */
const COMPARISON_PENDING = sql`COALESCE(${rowPlace.place} IN (${placesNamed(WAITING_FOR_DIFF)}), 0)`;

/** Also true if the comparison was cancelled. The partner's side may then be outdated, but our side may not. */
const PARTNER_BILL_NOT_COMPARED = sql`COALESCE(${rowPlace.place} IN (${NOT_COMPARED}), 0)`;

/** Our own bill was changed and will still be compared. */
const PLATFORM_CHANGE_DUE = isPlatformChangeDue({
  partner: difference.partnerOrgId,
  station: difference.stationId,
  month: difference.shareMonth,
});

/**
 * Differences that do not have the amounts of the current bills, or whose result does not follow from the two sides,
 * although no comparison is still to come. `MATCHED` and `MISMATCHED` are not checked against the amounts, because the
 * tolerance that was used is not stored.
 *
 * Our bill is found by station and month, not by the id in the difference, so that a missing or wrong id is noticed.
 * `smallStationId` is the platform station, and `shareMonth` the bill month.
 */
function listWrongDifferences(reader: Reader, range: KeyRange): Promise<FoundRow[]> {
  return reader.many<FoundRow>(
    sql`SELECT ${difference.id.as('targetId')}, ${TOTAL_COUNT},
            ${difference.partnerOrgId} partnerOrgId, ${difference.stationId} platformStationId,
            ${difference.shareMonth} billYearMonth, ${pick(difference, 'status', 'partnerBillId', 'partnerRent')},
            ${partnerBill.rent} partnerBillRent, ${pick(difference, 'platformBillId', 'platformRent')},
            ${ours.id} platformBillNow, ${ours.rent} platformBillRent, ${pick(rowPlace, 'pushId', 'rowNo', 'place')}
       FROM ${difference}
       LEFT JOIN ${partnerBill} ON ${partnerBill.id} = ${difference.partnerBillId} AND ${partnerBill.delFlag} = 0
       LEFT JOIN ${placeOfBill(partnerBill, rowPlace)}
       LEFT JOIN (${ourAccount} JOIN ${ours} ON ${ours.customerAccountId} = ${ourAccount.id} AND ${ours.delFlag} = 0)
         ON ${ourAccount.partnerOrgId} = ${difference.partnerOrgId}
        AND ${ourAccount.smallStationId} = ${difference.stationId} AND ${ourAccount.delFlag} = 0
        AND ${ours.billYearMonth} = ${difference.shareMonth}
      WHERE ${inRange([difference.id], range)} AND NOT ${COMPARISON_PENDING}
        AND (NOT ${sideMatches('platform', ours)} OR NOT ${RESULT_MATCHES}
             OR (NOT ${PARTNER_MATCHES} AND NOT ${PARTNER_BILL_NOT_COMPARED}))
        AND NOT ${PLATFORM_CHANGE_DUE}
      ORDER BY ${difference.id} ${FINDINGS_LIMIT}`,
  );
}
