/**
 * Works out what changes of owner or project company would do, and writes nothing (HIS-2). The preview, the check of a
 * file and the change itself all use this plan.
 */
import { earlierMonth, FIRST_BILL_MONTH } from '../../domain/month.ts';
import {
  areSame,
  editPeriods,
  type HistorySubject,
  type MonthState,
  type PeriodEdit,
  type Periods,
  periodIn,
} from '../../domain/stations/edit-periods.ts';
import { noSuchStation, type StationRefusal } from '../../domain/stations/station.ts';
import type { Db } from '../../store/db.ts';
import {
  type EditedPeriods,
  type HistoryMonth,
  listHistories,
  listMonthsOfStations,
  type MappingHistory,
  type StationHistory,
} from '../../store/stations/history.ts';
import { findCompanies } from './find-companies.ts';
import { type AffectedPayees, findAffectedPayees, NO_PAYEES } from './money-of-owners.ts';

export interface HistoryRequest {
  readonly platformStationId: string;
  readonly subject: HistorySubject;
  /** Only for a company. Null: the mappings of all partners. */
  readonly partnerOrgId: string | null;
  readonly edit: PeriodEdit;
}

export interface AffectedMonth {
  readonly partnerOrgId: string;
  readonly partnerName: string;
  readonly billYearMonth: string;
  readonly rent: string;
  readonly state: MonthState;
  /** The name of the household or company that the month has now. */
  readonly before: string | null;
  /** The name in the month's period after the change. A month that stays gets it only if it is freed. */
  readonly after: string | null;
}

interface Edit extends EditedPeriods {
  /** Null for the owners. */
  readonly mapping: MappingHistory | null;
}

export interface HistoryPlan extends AffectedPayees {
  readonly request: HistoryRequest;
  readonly history: StationHistory;
  /** Empty if nothing changes. */
  readonly edits: readonly Edit[];
  /** The station gets the last owner's name, and its mappings lose their own names. */
  readonly renames: boolean;
  readonly months: readonly AffectedMonth[];
  /** The name of a period's value. */
  nameOf(value: string | null): string | null;
}

export type Planned = HistoryPlan | { readonly refusal: StationRefusal };

/**
 * @param requests at most one for the owners of each station, and one for the companies of each mapping
 * @returns in the same order
 */
export async function planHistory(db: Db, requests: readonly HistoryRequest[]): Promise<Planned[]> {
  if (requests.length === 0) return [];
  const histories = await listHistories(db, [...new Set(requests.map((one) => one.platformStationId))]);
  const judged = requests.map((request) => {
    const history = histories.get(request.platformStationId);
    if (history === undefined) return { refusal: noSuchStation(request.platformStationId) };
    return request.subject === 'OWNER' ? editOwners(request, history) : editCompanies(request, history);
  });
  const changing = judged.filter((one) => 'edits' in one).filter(({ edits }) => edits.length > 0);
  const months = await listMonthsOfStations(
    db,
    changing.map(({ request }) => request.platformStationId),
    changing.map(({ request }) => firstMonthOf(request.edit)).reduce(earlierMonth, '9999-12'),
  );
  const monthsOf = Map.groupBy(months, (month) => month.platformStationId);
  const periods = changing.flatMap(({ request, edits }) =>
    request.subject === 'COMPANY' ? edits.flatMap(({ before, after }) => [...before, ...after]) : [],
  );
  const companies = await findCompanies(db, {
    ids: [...periods.map(({ value }) => value), ...months.map((month) => month.projectCompanyId)],
  });
  const sales = changing.flatMap(({ request, edits }) => (request.subject === 'OWNER' ? edits : []));
  const payees = await findAffectedPayees(db, sales);
  return judged.map((one) => {
    if ('refusal' in one) return one;
    const { subject, platformStationId } = one.request;
    const itsPayees = subject === 'OWNER' ? (payees.get(platformStationId) ?? NO_PAYEES) : NO_PAYEES;
    const nameOf = (value: string | null) =>
      subject === 'OWNER' || value === null ? value : (companies.withId(value)?.name ?? null);
    const plan = { ...one, nameOf, ...itsPayees };
    return {
      ...plan,
      months: (monthsOf.get(platformStationId) ?? []).flatMap((month) => affected(plan, month)),
    };
  });
}

type Judged =
  Omit<HistoryPlan, 'months' | 'nameOf' | keyof AffectedPayees> | { readonly refusal: StationRefusal };

function editOwners(request: HistoryRequest, history: StationHistory): Judged {
  const { platformStationId, edit } = request;
  const before = edit.action === 'NEW' ? ownersUntil(history, edit.fromMonth) : history.owners;
  const edited = editPeriods(before, edit);
  if ('refusal' in edited) return edited;
  const [lastBefore, last] = [before.at(-1)!, edited.periods.at(-1)!];
  const namesLast =
    edit.action === 'CORRECT' &&
    edit.value !== undefined &&
    [undefined, lastBefore.fromMonth].includes(edit.period);
  const isShownEverywhere = [history.station, ...history.mappings].every(
    (one) => one.householdName === last.value,
  );
  const renames = last.id !== lastBefore.id || (namesLast && !isShownEverywhere);
  const isChanged = renames || !areSame(before, edited.periods);
  const edits = isChanged ? [{ platformStationId, mapping: null, before, after: edited.periods }] : [];
  return { request, history, edits, renames };
}

/** A partner that begins with a sale knows only the buyer. So the seller's name is that of an earlier mapping. */
function ownersUntil({ owners, mappings }: StationHistory, month: string): Periods {
  const last = owners.at(-1)!;
  const name = mappings.findLast((one) => one.activeFromMonth < month && one.householdName)?.householdName;
  return name == null || periodIn(owners, month) !== last || last.fromMonth === month
    ? owners
    : owners.with(-1, { ...last, value: name });
}

function editCompanies(request: HistoryRequest, history: StationHistory): Judged {
  const { platformStationId, partnerOrgId, edit } = request;
  const mappings = history.mappings.filter((one) => one.partnerOrgId === (partnerOrgId ?? one.partnerOrgId));
  if (mappings.length === 0) return { refusal: NO_MAPPING };
  // Partners may have different changes. One that lacks the named period is left alone, unless all lack it.
  const named = mappings.filter(
    ({ companies }) =>
      edit.action === 'NEW' ||
      companies.some(({ fromMonth }) => [undefined, fromMonth].includes(edit.period)),
  );
  const edits: Edit[] = [];
  for (const mapping of named.length === 0 ? mappings : named) {
    const edited = editPeriods(mapping.companies, edit);
    if ('refusal' in edited) return edited;
    if (!areSame(mapping.companies, edited.periods))
      edits.push({ platformStationId, mapping, before: mapping.companies, after: edited.periods });
  }
  return { request, history, edits, renames: false };
}

function firstMonthOf(edit: PeriodEdit): string {
  return edit.action === 'NEW' && edit.formerValue === undefined ? edit.fromMonth : FIRST_BILL_MONTH;
}

function affected(plan: Omit<HistoryPlan, 'months'>, month: HistoryMonth): AffectedMonth[] {
  const { partnerOrgId, billYearMonth, rent, state } = month;
  const edit = plan.edits.find(({ mapping }) => mapping === null || mapping.partnerOrgId === partnerOrgId);
  if (edit === undefined || billYearMonth < firstMonthOf(plan.request.edit)) return [];
  const [before, after] = [periodIn(edit.before, billYearMonth), periodIn(edit.after, billYearMonth)];
  const isOwner = edit.mapping === null;
  const shown = isOwner ? month.householdName : month.projectCompanyId;
  const changesHands = isOwner && before.id !== after.id;
  const isEdited =
    changesHands || before.value !== after.value || (plan.renames && after === edit.after.at(-1));
  if (!isEdited || (shown === after.value && !(changesHands && state === 'UNPAID'))) return [];
  const { partnerName } = plan.history.mappings.find((one) => one.partnerOrgId === partnerOrgId)!;
  return [
    {
      partnerOrgId,
      partnerName,
      billYearMonth,
      rent,
      state,
      before: plan.nameOf(shown),
      after: plan.nameOf(after.value),
    },
  ];
}

/** The distinct months that move, or that stay. */
export function monthsOf({ months }: Pick<HistoryPlan, 'months'>, which: 'moved' | 'kept'): string[] {
  const own = months.filter(({ state }) => (state === 'UNPAID') === (which === 'moved'));
  return [...new Set(own.map((month) => month.billYearMonth))];
}

const NO_MAPPING: StationRefusal = {
  kind: 'conflict',
  code: 'NO_MAPPING',
  message: {
    en: 'The station has no such mapping, so no months have a project company. Change its default company instead.',
    zh: '该电站没有相应的站号对照，因此没有账期属于任何项目公司。请改为更改其默认项目公司。',
  },
};
