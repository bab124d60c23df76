/**
 * A model of the push chain in memory. It follows the rules: receipts (DEC-16), which bill wins (STA-11), what a locked
 * month blocks (STA-9, DEC-19), and finally amounts, differences, payable amounts and the place of each row. All
 * amounts are in cents.
 *
 * Partners, stations and months are indexes that begin with 0. `chain-world.ts` does the same steps on the real system
 * and compares the results.
 */

export const STATIONS = 3;
export const MONTHS = ['2026-01', '2026-02'];
/** Of every bill on both sides. A deduction of 10.00 is covered only once its station has two bills (VER-15). */
export const PRE_RENT = 600;

export interface Amounts {
  readonly rent: number;
  readonly deduction: number;
  readonly freeze: number;
}

export interface PartnerPlan {
  /** Whether the partner's bills can be paid. */
  readonly enabled: boolean;
  /** Whether the partner sends a `dataVersion` with each bill. */
  readonly versioned: boolean;
  /** Our own bills, by station and month; null if we have none. */
  readonly ours: readonly (readonly (Amounts | null)[])[];
  /** Whether a snapshot exists, by station and month. */
  readonly snapshots: readonly (readonly boolean[])[];
}

/**
 * Returns the platform station. The first station of both partners is the same roof. The last station of the second
 * partner has no platform station.
 */
export function platformStationOf(partner: number, station: number): string | null {
  if (station === 0) return 'shared';
  return partner === 1 && station === STATIONS - 1 ? null : `${partner}/${station}`;
}

/** One bill that a test pushes. `flaw` says why it must be refused, if at all. */
export interface RowPlan extends Amounts {
  readonly station: number;
  readonly month: number;
  readonly dataVersion: number;
  readonly flaw: 'none' | 'bad rent' | 'unknown station';
}

export interface ModelRow extends RowPlan {
  readonly partner: number;
  readonly push: number;
  /** Order number of its push among the partner's pushes. */
  readonly acceptNo: number;
  receipt: string;
  /** Set if the row was refused, has failed or is stale. If it is null, `finalPlacesOf` calculates the place. */
  place: string | null;
}

/** One station of one push. It is processed as a whole. */
export interface StationTask {
  readonly partner: number;
  readonly station: number;
  readonly push: number;
  readonly rows: readonly ModelRow[];
  state: 'waits' | 'committed' | 'failed';
}

export interface ModelBill {
  readonly row: ModelRow;
  verdict: 'NOT_VERIFIED' | 'VERIFIED' | 'UNQUALIFIED';
  /** Whether the last verdict, also on an earlier push of the bill, was a rejection. */
  wasRejected: boolean;
  /** The part of its pre-rent that counts (VER-19). */
  countedPreRent: number;
}

export function giveVerdict(bill: ModelBill, verdict: 'VERIFIED' | 'UNQUALIFIED'): void {
  bill.verdict = verdict;
  bill.wasRejected = verdict === 'UNQUALIFIED';
  bill.countedPreRent = bill.wasRejected ? Math.min(bill.countedPreRent, bill.row.deduction) : PRE_RENT;
}

export class ChainModel {
  readonly partners: readonly PartnerPlan[];
  readonly rows: ModelRow[] = [];
  readonly stationTasks: StationTask[] = [];
  /** The keys consist of partner, station and month. */
  readonly bills = new Map<string, ModelBill>();
  /** The locked months, as `platform station:month`. */
  readonly locks = new Set<string>();
  #acceptNos: number[];

  constructor(partners: readonly PartnerPlan[]) {
    this.partners = partners;
    this.#acceptNos = partners.map(() => 0);
  }

  /** @returns the receipts in the order of the rows. A push without an accepted row is not stored (ING-5) */
  push(partner: number, push: number, plans: readonly RowPlan[]): readonly string[] {
    const acceptNo = this.#acceptNos[partner]! + 1;
    const rows = plans.map(
      (plan): ModelRow => ({ ...plan, partner, push, acceptNo, receipt: '', place: null }),
    );
    const acceptedKeys = new Set<string>();
    for (const row of rows) {
      row.receipt = this.#receiptOf(row, acceptedKeys);
      if (row.receipt === 'ACCEPTED') acceptedKeys.add(keyOf(row));
      else row.place = row.receipt === 'PAYMENT_LOCKED' ? 'LOCKED' : 'INVALID';
    }
    if (acceptedKeys.size === 0) return rows.map((row) => row.receipt);
    this.#acceptNos[partner] = acceptNo;
    this.rows.push(...rows);
    const accepted = rows.filter((row) => row.receipt === 'ACCEPTED');
    for (const [station, stationRows] of Map.groupBy(accepted, (row) => row.station))
      this.stationTasks.push({ partner, station, push, rows: stationRows, state: 'waits' });
    return rows.map((row) => row.receipt);
  }

  #receiptOf(row: ModelRow, acceptedKeys: ReadonlySet<string>): string {
    if (row.flaw === 'bad rent') return 'INVALID_FIELD';
    if (row.flaw === 'unknown station') return 'UNKNOWN_STATION';
    if (acceptedKeys.has(keyOf(row))) return 'DUPLICATE_IN_PUSH';
    return this.#isLocked(row) ? 'PAYMENT_LOCKED' : 'ACCEPTED';
  }

  #isLocked({ partner, station, month }: ModelRow): boolean {
    return this.locks.has(`${platformStationOf(partner, station)}:${month}`);
  }

  /**
   * Processes a station. Rows that are older than the stored bill become stale. If the month of another row is locked,
   * the whole station fails.
   */
  work(task: StationTask): void {
    const stale = task.rows.filter((row) => this.#isStale(row));
    const written = task.rows.filter((row) => !stale.includes(row));
    if (written.some((row) => this.#isLocked(row))) {
      task.state = 'failed';
      for (const row of task.rows) row.place = 'STATION_FAILED';
      return;
    }
    task.state = 'committed';
    for (const row of stale) row.place = 'STALE';
    for (const row of written) {
      row.place = null;
      const { wasRejected = false, countedPreRent: before = PRE_RENT } = this.bills.get(keyOf(row)) ?? {};
      const countedPreRent = wasRejected ? Math.min(before, row.deduction) : before;
      this.bills.set(keyOf(row), { row, verdict: 'NOT_VERIFIED', wasRejected, countedPreRent });
    }
  }

  #isStale(row: ModelRow): boolean {
    const stored = this.bills.get(keyOf(row))?.row;
    if (stored === undefined) return false;
    if (this.partners[row.partner]!.versioned && stored.dataVersion !== row.dataVersion)
      return stored.dataVersion > row.dataVersion;
    return stored.acceptNo > row.acceptNo;
  }

  /** Makes failed stations due again, as a person does. */
  reopen(partner: number): StationTask[] {
    const failed = this.stationTasks.filter((task) => task.partner === partner && task.state === 'failed');
    for (const task of failed) task.state = 'waits';
    return failed;
  }

  /**
   * Returns the places that the row may have when nothing is in progress. There are only two if the row was committed
   * and another push has replaced its bill.
   */
  finalPlacesOf(row: ModelRow): readonly string[] {
    if (row.place !== null) return [row.place];
    const end = this.#placeAfterChain(row);
    return this.bills.get(keyOf(row))?.row === row ? [end] : [end, 'SUPERSEDED'];
  }

  #placeAfterChain({ partner, station, month }: ModelRow): string {
    const plan = this.partners[partner]!;
    if (platformStationOf(partner, station) === null) return 'DIFF_FAILED';
    if (!plan.enabled) return 'PAYMENT_DISABLED';
    return plan.snapshots[station]![month] ? 'CURRENT' : 'NO_SNAPSHOT';
  }

  /** Whether the bill has a deduction, and the deductions of its platform station exceed the pre-rent. */
  #isHeld({ partner, station, deduction }: ModelRow): boolean {
    const excess = [...this.bills.values()]
      .filter(
        ({ row }) => platformStationOf(row.partner, row.station) === platformStationOf(partner, station),
      )
      .reduce((sum, { row, countedPreRent }) => sum + row.deduction - countedPreRent, 0);
    return deduction > 0 && excess > 0;
  }

  /** Difference and payable amount of a bill (DIF-7 with tolerance 0, ACC-8). Null if there is no platform station. */
  ledgerOf({ row, verdict }: ModelBill) {
    const plan = this.partners[row.partner]!;
    if (platformStationOf(row.partner, row.station) === null) return null;
    const ours = plan.ours[row.station]![row.month] ?? null;
    const differenceIn = (name: keyof Amounts) => row[name] - (ours?.[name] ?? 0);
    const equal =
      differenceIn('rent') === 0 && differenceIn('deduction') === 0 && differenceIn('freeze') === 0;
    const remainder = Math.max(0, row.rent - row.deduction - row.freeze);
    const [paymentStatus, payable] = !plan.enabled
      ? ['NOT_APPLICABLE', 0]
      : verdict !== 'VERIFIED'
        ? [verdict, 0]
        : remainder > 0 && this.#isHeld(row)
          ? ['PRE_RENT_FAILED', 0]
          : [remainder === 0 ? 'SETTLED' : 'PAYABLE', remainder];
    return {
      status: ours === null ? 'PARTNER_ONLY' : equal ? 'MATCHED' : 'MISMATCHED',
      partnerRent: row.rent,
      diffRent: differenceIn('rent'),
      diffDeduction: differenceIn('deduction'),
      paymentStatus,
      payable,
    };
  }
}

export function keyOf({ partner, station, month }: Pick<ModelRow, 'partner' | 'station' | 'month'>): string {
  return `${partner}/${station}/${month}`;
}
