/** Asks about the roofs whose numbers are not in the file: first for a new number, then as missing (CHG-9, CHG-10). */

import type { AnsweredDoubt } from '../../../../domain/imports/doubt.ts';
import { inSteps } from '../../../../domain/in-steps.ts';
import { byField, type Details } from '../../../../domain/register/fields.ts';
import { valueOfCell } from '../../../../domain/register/judge-cell.ts';
import { detailsOf } from '../../../../domain/register/versions.ts';
import { planIn, type RentPlan } from '../../../../domain/rent-plans/rent-plan.ts';
import {
  changeOfNumber,
  doubtOfMissing,
  doubtOfNumber,
  findMissingRoofs,
  lastNoticeDayOf,
  resemblanceOf,
  TELLING_FIELDS,
  warningOfMissing,
} from '../../../../domain/stations/review/absent-roofs.ts';
import type { BookedRoof, NamedStation } from '../../../../domain/stations/review/booked-roof.ts';
import { leaseEndingOn } from '../../../../domain/stations/review/lease-checks.ts';
import type { Roof, RoofChange, WantedRoof } from '../../../../domain/stations/roof.ts';
import { listRegisters } from '../../../../store/register/registers.ts';
import { fingerprintsOf } from '../../../../store/register/sealed-details.ts';
import { listPlans } from '../../../../store/rent-plans/rent-plans.ts';
import {
  listBookedRoofs,
  listRunningRoofs,
  listStationsOfOwners,
  type OwnerKeys,
} from '../../../../store/stations/compared-roofs.ts';
import { listStationsNamed } from '../../../../store/stations/named.ts';
import { absentRow } from '../../../imports/absent-row.ts';
import type { LeaseLayout } from '../../../rent-plans/import/lease-table.ts';
import type { DecidedRow, LedgerCheck, ScreenedLedger } from '../ledger/ledger-rows.ts';
import { readRoof } from '../ledger/read-roofs.ts';
import type { RoofSurvey } from '../ledger/survey-ledger.ts';
import { NAMING_COLUMNS } from '../station-columns.ts';

const STEP_SIZE = 500;

type Numbered = Pick<NamedStation, 'id' | 'stationNo'>;
type Candidate = { readonly roof: BookedRoof; readonly plan: RentPlan | null; readonly details: Details };

/** The stored station that a row stands for. Under a new number, that follows from an answer. */
export interface NumberMeaning {
  readonly id: string | null;
  readonly change?: RoofChange;
  readonly doubt?: AnsweredDoubt;
}

export class AbsentRoofs {
  readonly #check: LedgerCheck;
  readonly #survey: RoofSurvey;
  readonly #ledger: ScreenedLedger;
  /** The stations that a row stands for, also under another number. */
  readonly #foundIds = new Set<string>();
  /** By the new numbers that resemble a stored roof. */
  readonly #meanings = new Map<string, NumberMeaning>();
  /** The stations whose owners get a second roof, while the file lacks the first. */
  readonly #doubledIds = new Set<string>();

  constructor(check: LedgerCheck, survey: RoofSurvey, ledger: ScreenedLedger) {
    this.#check = check;
    this.#survey = survey;
    this.#ledger = ledger;
  }

  /** Call it for all rows of the file. @param ids for each roof, the stored station that it names */
  async askAboutNewNumbers(
    roofs: readonly WantedRoof[],
    ids: readonly (string | null)[],
  ): Promise<NumberMeaning[]> {
    for (const id of ids) if (id !== null) this.#foundIds.add(id);
    const isFresh = (roof: Roof, at: number) =>
      ids[at] === null && roof.platformStationId === null && roof.platformStationNo !== null;
    const matched = await this.#match(roofs.filter(isFresh));
    const answered = await this.#check.context.ask(
      matched.map(({ written, roof, plan }) => ({
        ...doubtOfNumber(roof.station, written.platformStationNo!, plan, this.#check.currentMonth),
        about: { rowNo: written.rowNo, cells: written },
      })),
    );
    const doubts = new Map<Roof, AnsweredDoubt>();
    for (const [at, { written, roof }] of matched.entries()) {
      const change = changeOfNumber(roof.station, answered[at]!.answer);
      if (change === null) this.#doubledIds.add(roof.station.id);
      else this.#meanings.set(written.platformStationNo!, { id: roof.station.id, change });
      doubts.set(written, answered[at]!);
    }
    return roofs.map((roof, at) => {
      const meaning = (isFresh(roof, at) && this.#meanings.get(roof.platformStationNo!)) || { id: ids[at]! };
      return doubts.has(roof) ? { ...meaning, doubt: doubts.get(roof)! } : meaning;
    });
  }

  /** An owner may have several roofs, so each stored roof is matched with one number only. */
  async #match(fresh: readonly WantedRoof[]) {
    const named = fresh.filter((one) => one.householdName !== null && !one.hasOnlyLease && !one.isShifted);
    const keys = named.map((one) => this.#keysOf(one));
    const candidates = await this.#findCandidates(keys);
    const foundBy = (some: readonly string[]) => new Set(some.flatMap((key) => candidates.get(key) ?? []));
    const pairs = named.flatMap((written, at) => {
      const found = foundBy(Object.values(keys[at]!).flat());
      if (found.size === 0) return [];
      const { householdName, lease, card, partnerStationNo } = written;
      const own = { name: householdName!, lease: lease?.rows ?? [], card, partnerStationNo };
      const details = byField(TELLING_FIELDS, (field) => valueOfCell(field, written.details[field]));
      const withIdNumber = foundBy(keys[at]!.idNumbers);
      return [...found].flatMap((candidate) => {
        const [{ roof, plan }, hasSameIdNumber] = [candidate, withIdNumber.has(candidate)];
        const newRoof = { ...own, hasSameIdNumber, details: [details, candidate.details] } as const;
        const resemblance = resemblanceOf(roof, plan, newRoof, this.#check.currentMonth);
        return resemblance === 0 ? [] : { written, roof, plan, resemblance };
      });
    });
    const matched = [];
    for (const pair of pairs.sort((one, other) => other.resemblance - one.resemblance)) {
      const [id, stationNo] = [pair.roof.station.id, pair.written.platformStationNo!];
      if (this.#foundIds.has(id) || this.#meanings.has(stationNo)) continue;
      this.#foundIds.add(id);
      this.#meanings.set(stationNo, { id: null });
      matched.push(pair);
    }
    return matched;
  }

  #keysOf({ householdName, card, details }: Roof): OwnerKeys {
    const idNumber = valueOfCell('idNumber', details.idNumber);
    return {
      names: [householdName!],
      cards: card?.fingerprints ?? [],
      idNumbers: idNumber === null ? [] : fingerprintsOf(this.#check.store.secretKeys, 'idNumber', idNumber),
    };
  }

  /** @returns by name or fingerprint */
  async #findCandidates(keys: readonly OwnerKeys[]): Promise<Map<string, Candidate[]>> {
    const { store } = this.#check;
    const all = (kind: keyof OwnerKeys) => [...new Set(keys.flatMap((one) => one[kind]))];
    const found = await listStationsOfOwners(store, {
      names: all('names'),
      cards: all('cards'),
      idNumbers: all('idNumbers'),
    });
    const candidates = new Map<string, Candidate>();
    for (const ids of inSteps([...this.#absentAmong(found)], STEP_SIZE)) {
      const plans = await listPlans(store, ids);
      const registers = await listRegisters(store, ids);
      for (const [id, roof] of await listBookedRoofs(store, ids))
        candidates.set(id, { roof, plan: planIn(plans.get(id)), details: detailsOf(registers.get(id)!) });
    }
    const groups = [...Map.groupBy(found, ({ foundBy }) => foundBy)];
    return new Map(groups.map(([key, own]) => [key, own.flatMap(({ id }) => candidates.get(id) ?? [])]));
  }

  /** A row that is left out, or that waits for another answer, still names its roof. @returns ids */
  #absentAmong(stations: readonly Numbered[]): Set<string> {
    const { stationIds, stationNos } = this.#survey;
    const isNamed = ({ id, stationNo }: Numbered) =>
      this.#foundIds.has(id) ||
      stationIds.has(id) ||
      stationNos.has(stationNo) ||
      this.#ledger.chosenNos.has(stationNo);
    return new Set(stations.flatMap((one) => (isNamed(one) ? [] : one.id)));
  }

  /** Yields a row with the shortened plan for each lease that an answer ends. */
  async *askAboutMissing(): AsyncGenerator<DecidedRow[]> {
    const { store, context, table, currentMonth } = this.#check;
    // A list of phone numbers or end dates is no ledger, however many roofs it has.
    if ((table.layout as LeaseLayout).leaseColumns === undefined) return;
    if (this.#foundIds.size + table.rowCount - this.#ledger.rowCount < 2) return;
    const running = await listRunningRoofs(store, context.partnerOrgId, lastNoticeDayOf(currentMonth));
    const absent = this.#absentAmong(running);
    const seconds = running
      .filter(({ id }) => this.#doubledIds.has(id))
      .map((one) => ({ ...one, id: 'new' }));
    const isInFile = ({ id }: Numbered) => !absent.has(id) && !this.#doubledIds.has(id);
    const unanswered: string[] = [];
    for (const ids of inSteps(findMissingRoofs([...running, ...seconds], isInFile), STEP_SIZE)) {
      const plans = await listPlans(store, ids);
      const missing = (await listStationsNamed(store, [], ids)).flatMap((station) => {
        const plan = planIn(plans.get(station.id));
        return plan === null ? [] : { station, plan };
      });
      const answered = await context.ask(
        missing.map(({ station, plan }) => ({
          ...doubtOfMissing(station, plan, currentMonth),
          about: 'absent roof',
        })),
      );
      for (const { answer, difference } of answered)
        if (answer === null) unanswered.push(difference!.stationNo);
      const rows = missing.flatMap(({ station, plan }, at) =>
        answered[at]!.answer === 'end' ? endingRowOf(station, plan, answered[at]!.when!) : [],
      );
      if (rows.length > 0) yield rows;
    }
    if (unanswered.length > 0) context.show({ warnings: [warningOfMissing(unanswered)] });
  }
}

function endingRowOf(
  { id, stationNo, householdName }: NamedStation,
  seen: RentPlan,
  lastDay: string,
): DecidedRow {
  const row = absentRow(NAMING_COLUMNS, {
    platformStationId: id,
    platformStationNo: stationNo,
    householdName,
  });
  const read = readRoof([], row, { columns: {}, readsCards: false });
  const lease = leaseEndingOn(read, seen, lastDay);
  const plan = { seen, after: { ...seen, rows: lease.rows } };
  return { ...row, read, wanted: { ...read, lease, plan, hasOnlyLease: true } };
}
