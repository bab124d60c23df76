/**
 * Inspection rule. Each pair of overlapping mappings is reported once, for the mapping with the higher id. A mapping
 * whose `activeToMonth` is null has no end.
 */
import { StationMappingTable } from '../../../store/entities/partner.ts';
import { findInRanges } from '../../../store/inspection/find-in-ranges.ts';
import { FINDINGS_LIMIT, type FoundRow, type Reader, TOTAL_COUNT } from '../../../store/inspection/found.ts';
import { inRange, type KeyRange } from '../../../store/inspection/key-ranges.ts';
import { STATION_MAPPINGS } from '../../../store/inspection/scan-keys.ts';
import { alias, pick, type Statement, sql } from '../../../store/statement.ts';
import { isActiveIn } from '../../../store/stations/mapped-months.ts';
import type { InvariantRule } from '../rule.ts';

const m = alias(StationMappingTable, 'm');
const other = alias(StationMappingTable, 'other');

export const mappingsOverlap: InvariantRule = {
  code: 'MAPPINGS_OVERLAP',
  targetType: 'STATION_MAPPING',
  shortName: { en: 'Roofs mapped to two partners', zh: '同一电站关联到两个合作方' },
  title: { en: 'A roof is mapped to one partner at a time', zh: '一个屋顶同一时间只对应一个合作方' },
  looksFor: {
    en:
      'Mappings of one of our stations by two partners that share ' +
      'months, unless a person has allowed this with a reason',
    zh: '两个合作方与同一我方电站的站号对照有重叠账期，且无人说明原因予以允许',
  },
  why: {
    en: 'Both partners send bills for the same roof and month, and only one of them can be paid',
    zh: '两个合作方会报送同一屋顶同一账期的账单，而只能支付其中一个',
  },
  whatToDo: {
    en: 'End the mapping of the partner that no longer operates the roof: POST /admin/api/v1/station-mappings with activeToMonth',
    zh: '终止原合作方的站号对照：POST /admin/api/v1/station-mappings，填写 activeToMonth',
  },
  inConsole: {
    problem: {
      en: 'Two partners have the same station at the same time',
      zh: '同一电站同时关联到两个合作方',
    },
    advice: {
      en: 'In the station mappings, end the mapping of the partner that no longer operates the station.',
      zh: '在“站号对照”中，终止已不再运营该电站的合作方的那条对照。',
    },
  },
  // The query runs once for each range of mapping ids, so that no statement takes long.
  find: (reader) => findInRanges(reader, STATION_MAPPINGS, listOverlappingMappings),
};

const isShared = (month: Statement) => sql`(${isActiveIn(m, month)} AND ${isActiveIn(other, month)})`;
const LATER_START = sql`GREATEST(${m.activeFromMonth}, ${other.activeFromMonth})`;
const ABSENT_MONTHS = sql`CONCAT('[', REPLACE(CONCAT_WS(',', ${m.absentMonths}, ${other.absentMonths}), '-', ''), ']')`;
const AFTER_ABSENCE = sql`INSERT(PERIOD_ADD(absence.month, 1), 5, 0, '-')`;
/** Shared months begin with the later mapping, or when a station returns (NUM-6). Null if there are none. */
const FIRST_SHARED_MONTH = sql`IF(${isShared(LATER_START)}, ${LATER_START},
  (SELECT MIN(${AFTER_ABSENCE}) FROM JSON_TABLE(${ABSENT_MONTHS}, '$[*]' COLUMNS (month INT PATH '$')) absence
    WHERE ${isShared(AFTER_ABSENCE)}))`;

/**
 * Two partners' mappings of the same platform station that cover the same month (DEC-28). Station 0 means "not mapped".
 * NULLIF leaves it out; with `> 0` and outdated statistics, MySQL read all mappings again for each one.
 */
function listOverlappingMappings(reader: Reader, range: KeyRange): Promise<FoundRow[]> {
  return reader.many<FoundRow>(
    sql`SELECT ${m.id.as('targetId')}, ${TOTAL_COUNT},
            ${pick(m, 'platformStationId', 'partnerOrgId', 'partnerStationNo')},
            ${other.partnerOrgId} otherPartnerOrgId,
            ${other.partnerStationNo} otherPartnerStationNo,
            ${FIRST_SHARED_MONTH} sharedFromMonth,
            IF(${m.activeToMonth} IS NULL
               OR ${other.activeToMonth} < ${m.activeToMonth}, ${other.activeToMonth},
               ${m.activeToMonth}) sharedToMonth,
            COALESCE(${m.overlapReason}, ${other.overlapReason}) overlapReason
       FROM ${m}
       STRAIGHT_JOIN ${other.by('idx_mapping_platform')}
         ON ${other.platformStationId} = NULLIF(${m.platformStationId}, 0)
        AND ${other.partnerOrgId} <> ${m.partnerOrgId} AND ${other.id} < ${m.id}
      WHERE ${inRange([m.id], range)}
        AND (${m.activeToMonth} IS NULL OR ${other.activeFromMonth} <= ${m.activeToMonth})
        AND (${other.activeToMonth} IS NULL OR ${m.activeFromMonth} <= ${other.activeToMonth})
        AND ${m.overlapReason} IS NULL AND ${other.overlapReason} IS NULL
        AND ${FIRST_SHARED_MONTH} IS NOT NULL
      ORDER BY ${m.id}, ${other.id} ${FINDINGS_LIMIT}`,
  );
}
