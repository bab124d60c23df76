/**
 * Inspection rule. It follows each partner's bill through its account and station mapping to the difference of its
 * month, which must name this bill.
 */
import { IncomeDifference } from '../../../store/entities/difference.ts';
import { PartnerAccount, PartnerBill } from '../../../store/entities/income.ts';
import { StationMappingTable } from '../../../store/entities/partner.ts';
import { PushedRowPlace } from '../../../store/entities/push.ts';
import { findInRanges } from '../../../store/inspection/find-in-ranges.ts';
import { FINDINGS_LIMIT, type FoundRow, type Reader, TOTAL_COUNT } from '../../../store/inspection/found.ts';
import { inRange, type KeyRange } from '../../../store/inspection/key-ranges.ts';
import { PARTNER_BILLS } from '../../../store/inspection/scan-keys.ts';
import { NOT_COMPARED, placeOfBill } from '../../../store/inspection/work-under-way.ts';
import { alias, pick, sql } from '../../../store/statement.ts';
import type { InvariantRule } from '../rule.ts';

const a = alias(PartnerAccount, 'a');
const b = alias(PartnerBill, 'b');
const d = alias(IncomeDifference, 'd');
const m = alias(StationMappingTable, 'm');
const w = alias(PushedRowPlace, 'w');

export const billWithoutDifference: InvariantRule = {
  code: 'BILL_WITHOUT_DIFFERENCE',
  targetType: 'PARTNER_BILL',
  shortName: { en: 'Bills missing in the difference ledger', zh: '账单未进入差异台账' },
  title: {
    en: 'Every stored bill is in the difference ledger, or will be compared',
    zh: '每张已保存的账单都在差异台账中，或正在处理',
  },
  looksFor: {
    en: 'Partner bills without a difference, although their pushed row does not wait for the comparison and shows no reason',
    zh: '没有差异记录的合作方账单，且其报送行既不在等待比对，也没有说明原因',
  },
  why: {
    en: 'The bill was accepted and then lost: it is not compared and never becomes payable',
    zh: '账单已接收但丢失：不会比对，也永远不会应付',
  },
  whatToDo: {
    en: 'Ask the partner to push the bill again, and report the push and the row as a software error',
    zh: '请合作方重新报送该账单，并将报送编号和行号作为程序错误上报',
  },
  inConsole: {
    problem: {
      en: 'A stored bill is missing in the difference ledger',
      zh: '账单已保存，但没有进入差异台账',
    },
    advice: {
      en: 'Ask the partner to push the bill again, and report a system fault.',
      zh: '请合作方重新报送这张账单，并报告系统故障。',
    },
  },
  find: (reader) => findInRanges(reader, PARTNER_BILLS, listBillsWithoutDifference),
};

/**
 * Partners' bills without a difference, unless their comparison is still to come, has failed or was cancelled
 * (`NOT_COMPARED`). `placeOfBill` joins the place of the pushed row that wrote the bill. `shareMonth` is the bill
 * month.
 */
function listBillsWithoutDifference(reader: Reader, range: KeyRange): Promise<FoundRow[]> {
  return reader.many<FoundRow>(
    sql`SELECT ${b.id.as('targetId')}, ${TOTAL_COUNT}, ${b.partnerOrgId} partnerOrgId,
            ${a.partnerStationNo} partnerStationNo,
            ${m.platformStationId} platformStationId, ${pick(b, 'billYearMonth', 'pushId')},
            ${b.pushRowNo} rowNo,
            ${w.place} place, ${d.id} diffId, ${d.partnerBillId} partnerBillIdOfDifference
       FROM ${b}
       JOIN ${a} ON ${a.id} = ${b.customerAccountId}
       LEFT JOIN ${m} ON ${m.partnerOrgId} = ${a.partnerOrgId}
         AND ${m.partnerStationNo} = ${a.partnerStationNo}
       LEFT JOIN ${d} ON ${d.partnerOrgId} = ${b.partnerOrgId}
         AND ${d.stationId} = ${m.platformStationId} AND ${d.shareMonth} = ${b.billYearMonth}
       LEFT JOIN ${placeOfBill(b, w)}
      WHERE ${inRange([b.id], range)} AND ${b.delFlag} = 0 AND NOT (${d.partnerBillId} <=> ${b.id})
        AND (${w.place} IS NULL OR ${w.place} NOT IN (${NOT_COMPARED}))
      ORDER BY ${b.id} ${FINDINGS_LIMIT}`,
  );
}
