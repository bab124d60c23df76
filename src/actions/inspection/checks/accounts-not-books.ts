/** Inspection rule. Calculates the owners' accounts again, and compares them with the stored open items (OWE-11). */
import { BEFORE_FIRST_ID } from '../../../domain/ids.ts';
import { OwedWalk } from '../../../store/entities/owed.ts';
import { StationMappingTable } from '../../../store/entities/partner.ts';
import { findInRanges } from '../../../store/inspection/find-in-ranges.ts';
import { type FoundRow, foundOf, type Reader } from '../../../store/inspection/found.ts';
import { hasUnchangedMonths, inRange, type KeyRange } from '../../../store/inspection/key-ranges.ts';
import { STATION_MAPPINGS } from '../../../store/inspection/scan-keys.ts';
import { listCalculatedStations } from '../../../store/owed/stale-stations.ts';
import { listOutdatedStations } from '../../../store/owed/stored-accounts.ts';
import { AS, alias, is, pick, sql } from '../../../store/statement.ts';
import { ADVICE_TO_REFRESH, type InvariantRule } from '../rule.ts';

const m = alias(StationMappingTable, 'm');
const walk = alias(OwedWalk);

const STATIONS_PER_STEP = 200;

export const accountsNotBooks: InvariantRule = {
  code: 'ACCOUNTS_NOT_BOOKS',
  targetType: 'STATION_MAPPING',
  shortName: { en: 'Outdated accounts of owners', zh: '户主账目与账面不符' },
  title: { en: 'The stored owners’ accounts agree with the books', zh: '已保存的户主账目与账面一致' },
  looksFor: {
    en:
      'Stations whose stored open items differ from the open items ' +
      'calculated from their bills, payments, owners and decisions',
    zh: '已保存的未结款项与其账单、付款、户主和处理不符的电站',
  },
  why: {
    en: 'Rent that is owed may be missing from the list of what we owe, and from the inbox',
    zh: '应付的租金可能不会出现在“应付农户租金”和待办中',
  },
  whatToDo: { en: 'Request a full refresh of the partner', zh: '请求全量刷新该合作方' },
  inConsole: {
    problem: { en: 'The stored account of an owner is outdated', zh: '已保存的户主账目已过时' },
    advice: ADVICE_TO_REFRESH,
    isCorrectedByRefresh: true,
  },
  async find(reader) {
    // After an upgrade or a change of terms, many stations are about to be calculated again.
    const { walks } = await reader.one(
      sql`SELECT COUNT(*) ${AS.text('walks')} FROM ${walk} WHERE ${is(walk.cause, ['UPGRADE', 'TERMS'])}`,
    );
    return Number(walks) > 0 ? foundOf([]) : findInRanges(reader, STATION_MAPPINGS, listOutdated);
  },
};

async function listOutdated(reader: Reader, range: KeyRange): Promise<FoundRow[]> {
  const found: Awaited<ReturnType<typeof listMappings>> = [];
  let page = await listMappings(reader, range, BEFORE_FIRST_ID);
  for (; page.length > 0; page = await listMappings(reader, range, page.at(-1)!.targetId)) {
    const stationIds = page.map(({ platformStationId }) => platformStationId);
    const suspects = await keepOutdated(reader, stationIds, hasUnchangedMonths(range));
    // The books are read without their guard, so a change between two statements can look like a fault.
    const outdated = await keepOutdated(reader, await keepOutdated(reader, suspects, false), false);
    found.push(...page.filter(({ platformStationId }) => outdated.includes(platformStationId)));
  }
  return found.map((row) => ({ ...row, total: found.length }));
}

function listMappings(reader: Reader, range: KeyRange, afterId: string) {
  return reader.many(
    sql`SELECT ${m.id.as('targetId')}, ${m.platformStationId} ${AS.text('platformStationId')},
               ${pick(m, 'partnerOrgId', 'partnerStationNo')}
          FROM ${m.by('PRIMARY')}
         WHERE ${inRange([m.id], range)} AND ${m.id} > ${afterId} AND ${m.platformStationId} IS NOT NULL
         ORDER BY ${m.id} LIMIT ${STATIONS_PER_STEP}`,
  );
}

/** A station that waits for its calculation is no finding. */
async function keepOutdated(
  reader: Reader,
  stationIds: readonly string[],
  trustsCarried: boolean,
): Promise<string[]> {
  if (stationIds.length === 0) return [];
  const atRest = await listCalculatedStations(reader, stationIds);
  return listOutdatedStations(reader, atRest, trustsCarried ? { openMonths: new Map() } : {});
}
