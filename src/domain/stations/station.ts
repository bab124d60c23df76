/** Our own stations and project companies, and when they may be created or changed (STN-1, STN-3). */
import type { RefusalKind } from '../refusal-kind.ts';
import type { Text } from '../text.ts';

export const STATION_NO_LENGTH_MAX = 64;
export const HOUSEHOLD_NAME_LENGTH_MAX = 64;
/** For the names of stations and of project companies. */
export const NAME_LENGTH_MAX = 120;

export interface ProjectCompany {
  readonly id: string;
  readonly name: string;
}

export interface StationFields {
  readonly stationNo: string;
  /** Empty if the station has none. */
  readonly name: string;
  readonly householdName: string | null;
  /** A new mapping gets this company, unless it names another one. */
  readonly projectCompanyId: string | null;
}

export interface Station extends StationFields {
  readonly id: string;
}

export const STATION_FIELDS = ['stationNo', 'name', 'householdName', 'projectCompanyId'] as const;

/** Fields that are absent keep their values. */
export type StationChange = { readonly [Field in keyof StationFields]?: StationFields[Field] | undefined };

export type StationRequest =
  | {
      readonly isNew: true;
      /** Null: an id is generated. */
      readonly id: string | null;
      readonly fields: StationChange & Pick<StationFields, 'stationNo'>;
    }
  | {
      readonly isNew: false;
      readonly id: string;
      readonly fields: StationChange;
      /** The station as the user saw it. If it has changed since then, the request is refused. */
      readonly seen?: StationFields;
    };

export interface StationRefusal {
  readonly kind: RefusalKind;
  readonly code: string;
  readonly message: Text;
}

export type StationJudgement =
  | { readonly outcome: 'CREATED'; readonly before: null; readonly after: StationFields }
  | { readonly outcome: 'CHANGED' | 'UNCHANGED'; readonly before: Station; readonly after: StationFields }
  | { readonly outcome: 'REFUSED'; readonly refusal: StationRefusal };

/**
 * Stored stations may have equal numbers, and keep them. No further station gets such a number.
 * @param before the station with the requested id
 * @param isNoTaken whether a station has the requested number
 */
export function judgeStation(
  requested: StationRequest,
  before: Station | null,
  isNoTaken: boolean,
): StationJudgement {
  const refuse = (refusal: StationRefusal) => ({ outcome: 'REFUSED', refusal }) as const;
  if (requested.isNew) {
    const { stationNo } = requested.fields;
    if (isNoTaken) return refuse(stationNoTaken(stationNo));
    if (before !== null) return refuse(stationIdTaken(before));
    return { outcome: 'CREATED', before, after: changed(EMPTY, requested.fields) };
  }
  if (before === null) return refuse(noSuchStation(requested.id));
  const after = changed(before, requested.fields);
  if (isSame(before, after)) return { outcome: 'UNCHANGED', before, after };
  if (requested.seen !== undefined && !isSame(before, requested.seen)) return refuse(CHANGED_MEANWHILE);
  if (after.stationNo !== before.stationNo && isNoTaken) return refuse(stationNoTaken(after.stationNo));
  return { outcome: 'CHANGED', before, after };
}

/** Whether creating a station with these fields gives the stored one, as when a request is repeated. */
export function isCreatedBy(fields: StationChange, stored: StationFields): boolean {
  return isSame(changed(EMPTY, fields), stored);
}

const EMPTY: StationFields = { stationNo: '', name: '', householdName: null, projectCompanyId: null };

function changed(before: StationFields, change: StationChange): StationFields {
  const {
    stationNo = before.stationNo,
    name = before.name,
    householdName = before.householdName,
    projectCompanyId = before.projectCompanyId,
  } = change;
  return { stationNo, name, householdName, projectCompanyId };
}

function isSame(one: StationFields, other: StationFields): boolean {
  return STATION_FIELDS.every((field) => one[field] === other[field]);
}

export const stationNoTaken = (stationNo: string): StationRefusal => ({
  kind: 'conflict',
  code: 'STATION_NO_TAKEN',
  message: {
    en: `Another of our stations has the number ${stationNo} already.`,
    zh: `我方已有另一个站号为 ${stationNo} 的电站。`,
  },
});

const stationIdTaken = ({ id, stationNo }: Station): StationRefusal => ({
  kind: 'conflict',
  code: 'STATION_ID_TAKEN',
  message: {
    en: `Our station ${stationNo} has the id ${id} already.`,
    zh: `我方电站ID ${id} 已属于电站 ${stationNo}。`,
  },
});

export const noSuchStation = (id: string): StationRefusal => ({
  kind: 'not-found',
  code: 'NO_SUCH_PLATFORM_STATION',
  message: {
    en: `We have no station ${id.slice(0, 40)}.`,
    zh: `我方电站 ${id.slice(0, 40)} 不存在。`,
  },
});

const CHANGED_MEANWHILE: StationRefusal = {
  kind: 'conflict',
  code: 'CHANGED_MEANWHILE',
  message: {
    en: 'Somebody has changed this station since it was checked.',
    zh: '检查之后，有人更改了此电站。',
  },
};

/** The households that may need something before they can be paid. Their list is filtered by these (CON-65). */
export const HOUSEHOLD_CASES = ['NO_PARTNER', 'NO_PAYEE', 'PAYEE_WAITING', 'PAYEE_HELD', 'STOPPED'] as const;
export type HouseholdCase = (typeof HOUSEHOLD_CASES)[number];
