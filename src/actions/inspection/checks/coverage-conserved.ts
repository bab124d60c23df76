/**
 * Inspection rule. The progress of a push (its coverage) is counted from the places of its rows. So each pushed row
 * must have a place, and the place of an accepted row must have the pushed rent.
 */
import { PushedRow, PushedRowPlace } from '../../../store/entities/push.ts';
import { findInRanges } from '../../../store/inspection/find-in-ranges.ts';
import { FINDINGS_LIMIT, type FoundRow, type Reader, TOTAL_COUNT } from '../../../store/inspection/found.ts';
import { inRange, type KeyRange } from '../../../store/inspection/key-ranges.ts';
import { PUSHED_ROWS } from '../../../store/inspection/scan-keys.ts';
import { AS, alias, pick, sql } from '../../../store/statement.ts';
import { ADVICE_TO_REPORT, type InvariantRule } from '../rule.ts';

const r = alias(PushedRow, 'r');
const w = alias(PushedRowPlace, 'w');

export const coverageConserved: InvariantRule = {
  code: 'COVERAGE_CONSERVED',
  targetType: 'PUSHED_ROW',
  shortName: { en: 'Pushed bills that are lost', zh: '报送的账单去向不明' },
  title: {
    en: 'Every pushed bill has a processing status and an amount',
    zh: '每张报送的账单都有位置和金额',
  },
  looksFor: {
    en: 'Pushed bills without a processing status, or whose status record has a different rent than was pushed',
    zh: '没有位置的报送账单，或位置记录的租金与报送的不同',
  },
  why: {
    en: 'Bills and amounts would be missing in the progress of pushes',
    zh: '账单或金额会在各处统计中缺失',
  },
  whatToDo: {
    en: 'Report it as a software error; the receipt shows the response to the partner',
    zh: '作为程序错误上报；回执中有给合作方的答复',
  },
  inConsole: {
    problem: {
      en: 'A pushed bill is lost, or has a different rent than was pushed',
      zh: '报送的账单去向不明，或租金与报送时不同',
    },
    advice: ADVICE_TO_REPORT,
  },
  // Runs the statement for one range of keys at a time. `TOTAL_COUNT` also counts the findings beyond the limit.
  find: (reader) => findInRanges(reader, PUSHED_ROWS, listLostRows),
};

/** Pushed rows that have no place, or whose place has another amount than was pushed (COV-2). */
function listLostRows(reader: Reader, range: KeyRange): Promise<FoundRow[]> {
  return reader.many<FoundRow>(
    sql`SELECT CONCAT(${r.pushId}, '/', ${r.rowNo}) ${AS.text('targetId')}, ${TOTAL_COUNT},
            ${pick(r, 'pushId', 'rowNo')},
            ${pick(r, 'accepted', 'partnerStationNo', 'billYearMonth')}, ${r.rent} pushedRent,
            ${w.place} place,
            ${w.rent} rentInPlace
       FROM ${r}
       LEFT JOIN ${w} ON ${w.pushId} = ${r.pushId} AND ${w.rowNo} = ${r.rowNo}
      WHERE ${inRange([r.pushId, r.rowNo], range)} AND (${w.pushId} IS NULL OR (${r.accepted} = 1
        AND ${w.rent} <> ${r.rent}))
      ORDER BY ${r.pushId}, ${r.rowNo} ${FINDINGS_LIMIT}`,
  );
}
