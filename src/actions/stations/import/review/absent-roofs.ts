/** Reviews the roofs whose numbers are not in the file: first for a new number, then as missing (CHG-9, CHG-10). */
import { inSteps } from '../../../../domain/in-steps.ts';
import { byField, type Details } from '../../../../domain/register/fields.ts';
import { valueOfCell } from '../../../../domain/register/judge-cell.ts';
import { readDetail } from '../../../../domain/register/read-detail.ts';
import { detailsOf } from '../../../../domain/register/versions.ts';
import { planIn, type RentPlan } from '../../../../domain/rent-plans/rent-plan.ts';
import {
  doubtOfMissing,
  doubtOfNumber,
  findMissingRoofs,
  lastNoticeDayOf,
  resemblanceOf,
  TELLING_FIELDS,
  warningOfMissing,
} from '../../../../domain/stations/review/absent-roofs.ts';
import type { BookedRoof, NamedStation } from '../../../../domain/stations/review/booked-roof.ts';
import { endingOn } from '../../../../domain/stations/review/leases.ts';
import type { Table } from '../../../../files/table.ts';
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
import { STATION_COLUMNS, type StationRow } from '../ledger/station-rows.ts';
import { askAbout, type ComparedRow, type Review } from './compared-row.ts';

const STEP_SIZE = 500;

type Numbered = Pick<NamedStation, 'id' | 'stationNo'>;
type Candidate = { readonly roof: BookedRoof; readonly plan: RentPlan | null; readonly details: Details };

export class AbsentRoofs {
  readonly #review: Review;
  readonly #table: Table;
  /** The stations that a row stands for, also under another number. */
  readonly #foundIds = new Set<string>();
  /** By the new number: the roof that it means, and the cells that name this roof. Null for a new roof. */
  readonly #meanings = new Map<string, { roof: BookedRoof; cells: Record<string, string | null> } | null>();
  /** The stations whose owners get a second roof, while the file lacks the first. */
  readonly #doubledIds = new Set<string>();
  #written: Set<string> | undefined;

  constructor(review: Review, table: Table) {
    this.#review = review;
    this.#table = table;
  }

  /** Gives a row with a new number its stored roof, unless it is a second roof. Call it for all rows of the file. */
  async reviewNumbers(rows: readonly ComparedRow[]): Promise<void> {
    for (const { roof } of rows) if (roof !== null) this.#foundIds.add(roof.station.id);
    const fresh = rows.filter(
      ({ roof, cells }) =>
        roof === null && cells.platformStationId == null && cells.platformStationNo != null,
    );
    const answered = await askAbout(this.#review, await this.#match(fresh), ({ roof, cells, plan }) =>
      doubtOfNumber(roof.station, cells.platformStationNo!, plan, this.#review.currentMonth),
    );
    for (const [{ roof, cells }, { answer }] of answered) {
      const { id: platformStationId, stationNo: platformStationNo } = roof.station;
      const kept = answer !== 'renumber' && { platformStationNo, partnerStationNo: null };
      if (answer === 'second') this.#doubledIds.add(platformStationId);
      else this.#meanings.set(cells.platformStationNo!, { roof, cells: { platformStationId, ...kept } });
    }
    for (const one of fresh) {
      const meaning = this.#meanings.get(one.cells.platformStationNo!);
      one.roof = meaning?.roof ?? null;
      Object.assign(one.decision.cells, meaning?.cells);
    }
  }

  /** An owner may have several roofs, so each stored roof is matched with one number only. */
  async #match(fresh: readonly ComparedRow[]) {
    const named = fresh.filter(
      ({ row, cells }) =>
        cells.householdName != null && !row.hasOnlyPlan && row.faults.every(({ column }) => column !== null),
    );
    const keys = named.map((one) => this.#keysOf(one));
    const candidates = await this.#findCandidates(keys);
    const foundBy = (some: readonly string[]) => new Set(some.flatMap((key) => candidates.get(key) ?? []));
    const pairs = named.flatMap((one, at) => {
      const { row, card, cells } = one;
      const written = {
        name: cells.householdName!,
        lease: row.plan?.rows ?? [],
        card,
        partnerStationNo: cells.partnerStationNo ?? null,
      };
      const details = byField(TELLING_FIELDS, (field) => valueOfCell(field, cells[field]));
      const withIdNumber = foundBy(keys[at]!.idNumbers);
      return [...foundBy(Object.values(keys[at]!).flat())].flatMap((candidate) => {
        const [{ roof, plan }, hasSameIdNumber] = [candidate, withIdNumber.has(candidate)];
        const resemblance = resemblanceOf(
          roof,
          plan,
          { ...written, hasSameIdNumber, details: [details, candidate.details] },
          this.#review.currentMonth,
        );
        return resemblance === 0 ? [] : { ...one, roof, plan, resemblance };
      });
    });
    const matched = [];
    for (const pair of pairs.sort((one, other) => other.resemblance - one.resemblance)) {
      const [id, stationNo] = [pair.roof.station.id, pair.cells.platformStationNo!];
      if (this.#foundIds.has(id) || this.#meanings.has(stationNo)) continue;
      this.#foundIds.add(id);
      this.#meanings.set(stationNo, null);
      matched.push(pair);
    }
    return matched;
  }

  #keysOf({ cells, card }: ComparedRow): OwnerKeys {
    const read = readDetail('idNumber', cells.idNumber ?? '');
    const { secretKeys } = this.#review.store;
    return {
      names: [cells.householdName!],
      cards: card?.fingerprints ?? [],
      idNumbers:
        'value' in read && read.value !== '' ? fingerprintsOf(secretKeys, 'idNumber', read.value) : [],
    };
  }

  /** @returns by name or fingerprint */
  async #findCandidates(keys: readonly OwnerKeys[]): Promise<Map<string, Candidate[]>> {
    const { store } = this.#review;
    const all = (kind: keyof OwnerKeys) => [...new Set(keys.flatMap((one) => one[kind]))];
    const found = await listStationsOfOwners(store, {
      names: all('names'),
      cards: all('cards'),
      idNumbers: all('idNumbers'),
    });
    const candidates = new Map<string, Candidate>();
    for (const ids of inSteps([...(await this.#absentAmong(found))], STEP_SIZE)) {
      const plans = await listPlans(store, ids);
      const registers = await listRegisters(store, ids);
      for (const [id, roof] of await listBookedRoofs(store, ids))
        candidates.set(id, { roof, plan: planIn(plans.get(id)), details: detailsOf(registers.get(id)!) });
    }
    const groups = [...Map.groupBy(found, ({ foundBy }) => foundBy)];
    return new Map(groups.map(([key, own]) => [key, own.flatMap(({ id }) => candidates.get(id) ?? [])]));
  }

  /** A row that is left out, or that waits for another answer, still names its roof. @returns ids */
  async #absentAmong(stations: readonly Numbered[]): Promise<Set<string>> {
    const unseen = stations.filter(({ id }) => !this.#foundIds.has(id));
    if (unseen.length === 0) return new Set();
    this.#written ??= await readNames([this.#table, this.#review.context.wholeTable ?? this.#table]);
    const written = this.#written;
    return new Set(
      unseen.flatMap(({ id, stationNo }) =>
        written.has(`id ${id}`) || written.has(`no ${stationNo}`) ? [] : id,
      ),
    );
  }

  /** Yields a row with the shortened plan for each lease that an answer ends. */
  async *reviewMissing(): AsyncGenerator<StationRow[]> {
    const { store, context, currentMonth } = this.#review;
    // A list of phone numbers or end dates is no ledger, however many roofs it has.
    if ((this.#table.layout as LeaseLayout).leaseColumns === undefined) return;
    const withheldCount = (context.wholeTable ?? this.#table).rowCount - this.#table.rowCount;
    if (this.#foundIds.size + withheldCount < 2) return;
    const running = await listRunningRoofs(store, context.partnerOrgId, lastNoticeDayOf(currentMonth));
    const absent = await this.#absentAmong(running);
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
      const answered = await context.ask!(
        missing.map(({ station, plan }) => ({ ...doubtOfMissing(station, plan, currentMonth), rowNo: null })),
      );
      for (const { answer, difference } of answered)
        if (answer === null) unanswered.push(difference!.stationNo);
      const rows = missing.flatMap(({ station, plan }, at) =>
        answered[at]!.answer === 'end' ? endingRowOf(station, plan, answered[at]!.when!) : [],
      );
      if (rows.length > 0) yield rows;
    }
    if (unanswered.length > 0) context.show?.({ warnings: [warningOfMissing(unanswered)] });
  }
}

async function readNames(tables: readonly Table[]): Promise<Set<string>> {
  const names = new Set<string>();
  for (const table of tables)
    for await (const rows of table.rows())
      for (const { cells } of rows)
        names.add(`id ${cells.platformStationId}`).add(`no ${cells.platformStationNo}`);
  return names;
}

function endingRowOf(
  { id, stationNo, householdName }: NamedStation,
  seen: RentPlan,
  lastDay: string,
): StationRow {
  const first = absentRow(STATION_COLUMNS, {
    platformStationId: id,
    platformStationNo: stationNo,
    householdName,
  });
  const rows = endingOn(seen.rows, lastDay);
  return {
    ...first,
    plan: { ...seen, first, rows, faults: new Map(), reviewed: { seen, rows, doubts: [] } },
  };
}
