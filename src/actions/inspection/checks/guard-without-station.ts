/**
 * Inspection rule. A guard is the row that a transaction locks before it writes about a station. There are two kinds:
 * for a partner's station number, and for one of our platform stations.
 */
import { StationGuard } from '../../../store/entities/engine.ts';
import { PartnerAccount } from '../../../store/entities/income.ts';
import { PropStation, StationMappingTable } from '../../../store/entities/partner.ts';
import {
  FINDINGS_LIMIT,
  type FoundRow,
  foundOf,
  type Reader,
  TOTAL_COUNT,
} from '../../../store/inspection/found.ts';
import { AS, alias, pick, sql } from '../../../store/statement.ts';
import { presentNoOf } from '../../../store/stations/number-changes.ts';
import { kindOf } from '../../../store/tasks/guards.ts';
import { ADVICE_TO_REPORT, type InvariantRule } from '../rule.ts';

const a = alias(PartnerAccount, 'a');
const g = alias(StationGuard, 'g');
const m = alias(StationMappingTable, 'm');
/** Our platform stations. */
const p = alias(PropStation, 'p');

export const guardWithoutStation: InvariantRule = {
  code: 'GUARD_WITHOUT_STATION',
  targetType: 'STATION_GUARD',
  onlyAtNight: true,
  shortName: {
    en: 'Guard rows (station locks) for stations that do not exist',
    zh: '守护行对应的电站不存在',
  },
  title: { en: 'Every guard row belongs to a station', zh: '每条电站保护锁都属于一个电站' },
  looksFor: {
    en: 'Guard rows of partner stations without a mapping or account, and of our own stations that do not exist',
    zh: '没有站号对照和账户的合作方电站的保护锁，以及不存在的我方电站的保护锁',
  },
  why: {
    en: 'Some work locked the wrong row, so it was not protected',
    zh: '有处理锁定了错误的行，因此没有受到保护',
  },
  whatToDo: {
    en: 'Find the work that named this station, and report it as a software error',
    zh: '查出使用该电站的处理，并作为程序错误上报',
  },
  inConsole: {
    problem: { en: 'A task refers to a station that does not exist', zh: '有处理工作指向不存在的电站' },
    advice: ADVICE_TO_REPORT,
  },
  find: async (reader) => foundOf(await listGuardsWithoutStation(reader)),
};

/**
 * A partner's number exists if it has a mapping or an account, or is a former number. A platform station exists if it
 * has a row or a mapping.
 */
function listGuardsWithoutStation(reader: Reader): Promise<FoundRow[]> {
  return reader.many<FoundRow>(
    sql`SELECT CONCAT(${g.kind}, ':', ${g.partnerOrgId}, ':', ${g.platformStationId}, ':',
                   ${g.partnerStationNo}) ${AS.text('targetId')}, ${TOTAL_COUNT},
            ${pick(g, 'kind', 'partnerOrgId', 'platformStationId', 'partnerStationNo', 'fence')}
       FROM ${g}
      WHERE (${g.kind} = ${kindOf('PARTNER_STATION')}
             AND NOT EXISTS (SELECT 1 FROM ${m}
                              WHERE ${m.partnerOrgId} = ${g.partnerOrgId}
                                AND ${m.partnerStationNo} = ${g.partnerStationNo})
             AND NOT EXISTS (SELECT 1 FROM ${a}
                              WHERE ${a.partnerOrgId} = ${g.partnerOrgId}
                                AND ${a.partnerStationNo} = ${g.partnerStationNo})
             AND ${presentNoOf(g.partnerOrgId, g.partnerStationNo)} = ${g.partnerStationNo})
         OR (${g.kind} = ${kindOf('PLATFORM_STATION')}
             AND NOT EXISTS (SELECT 1 FROM ${p} WHERE ${p.id} = ${g.platformStationId})
             AND NOT EXISTS (SELECT 1 FROM ${m} WHERE ${m.platformStationId} = ${g.platformStationId}))
      ORDER BY ${g.kind}, ${g.partnerOrgId}, ${g.platformStationId}, ${g.partnerStationNo} ${FINDINGS_LIMIT}`,
  );
}
