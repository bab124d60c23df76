/**
 * Creates the stations for `push-speed.ts` with set-based statements: mappings, our own accounts and bills, snapshots.
 * All names are invented.
 */
import { createHash } from 'node:crypto';
import { ensureSlots } from '../src/engine/ensure-slots.ts';
import { BillSnapshot } from '../src/store/entities/difference.ts';
import { PlatformAccount, PlatformBill } from '../src/store/entities/income.ts';
import { PartnerCredentialTable, PartnerTable, StationMappingTable } from '../src/store/entities/partner.ts';
import { alias, columnNames, insertInto, joined, sql, tableName } from '../src/store/statement.ts';
import type { Store } from '../src/store/store.ts';

/** Our own accounts. Their `smallStationId` is the id of the platform station. */
const a = alias(PlatformAccount, 'a');

/** The partners have sent these months before the measurement. */
const EARLIER_MONTHS = monthsOf([2025]);
/** Each month-end uses the next one of these months. */
const NEW_MONTHS = monthsOf([2020, 2021, 2022, 2023]);
/** The rent of our own bills. */
const RENT = 120;

const PARTNER_ID_BASE = 900_000;
/** Each partner has a block of this many ids of platform stations. */
const STATION_ID_STRIDE = 100_000;
/** Stations are distributed over these companies, because each company has its own monthly summaries. */
const PROJECT_COMPANIES = 10;
const STATIONS_PER_TRANSACTION = 500;

export interface BenchPartner {
  readonly partnerOrgId: string;
  readonly key: string;
  readonly stationNos: readonly string[];
}

export async function makeBenchPartners(
  store: Store,
  count: number,
  stations: number,
): Promise<BenchPartner[]> {
  const partners: BenchPartner[] = [];
  for (let index = 1; index <= count; index++) partners.push(await makePartner(store, index, stations));
  return partners;
}

async function makePartner(store: Store, index: number, stations: number): Promise<BenchPartner> {
  const partnerOrgId = String(PARTNER_ID_BASE + index);
  const orgCode = `BENCH${index}`;
  const key = `bench-key-${index}`;
  const stationNos = Array.from(
    { length: stations },
    (_, at) => `B${index}-${String(at + 1).padStart(6, '0')}`,
  );
  await store.transaction('prepare data', async (tx) => {
    await tx.change(
      insertInto(PartnerTable, {
        partnerOrgId,
        orgCode,
        name: `Benchmark partner ${index}`,
        paymentFlow: 'ENABLED',
      }),
    );
    await tx.change(
      insertInto(PartnerCredentialTable, {
        partnerOrgId,
        keyHash: createHash('sha256').update(key).digest('hex'),
        label: 'bench',
      }),
    );
    await ensureSlots(tx, partnerOrgId, {});
  });
  for (let from = 0; from < stations; from += STATIONS_PER_TRANSACTION) {
    await makeStations(
      store,
      partnerOrgId,
      index,
      stationNos.slice(from, from + STATIONS_PER_TRANSACTION),
      from,
    );
  }
  return { partnerOrgId, key, stationNos };
}

/**
 * @param index the partner's number, from 1
 * @param from how many stations the partner already has
 */
async function makeStations(
  store: Store,
  partnerOrgId: string,
  index: number,
  stationNos: readonly string[],
  from: number,
): Promise<void> {
  const platformStationIdOf = (at: number) =>
    String((PARTNER_ID_BASE + index) * STATION_ID_STRIDE + from + at + 1);
  await store.transaction('prepare data', async (tx) => {
    await tx.change(
      insertInto(
        StationMappingTable,
        stationNos.map((number, at) => ({
          partnerOrgId,
          partnerStationNo: number,
          partnerStationId: `ID-${number}`,
          platformStationId: platformStationIdOf(at),
          projectCompanyId: String(1 + (at % PROJECT_COMPANIES)),
          projectCompanyName: 'Bench',
          activeFromMonth: '2010-01',
        })),
      ),
    );
    await tx.change(
      insertInto(
        PlatformAccount,
        stationNos.map((_, at) => ({ partnerOrgId, smallStationId: platformStationIdOf(at) })),
      ),
    );
    const months = joined(
      [...NEW_MONTHS, ...EARLIER_MONTHS].map((month) => sql`SELECT ${month} month`),
      ' UNION ALL ',
    );
    const isNewAccount = sql`${a.partnerOrgId} = ${partnerOrgId}
      AND ${a.smallStationId} BETWEEN ${platformStationIdOf(0)} AND ${platformStationIdOf(stationNos.length - 1)}`;
    await tx.change(
      sql`INSERT INTO ${tableName(PlatformBill)}
         (${columnNames(PlatformBill, 'customerAccountId', 'partnerOrgId', 'smallStationId')},
          ${columnNames(PlatformBill, 'billYearMonth', 'settlementAmount', 'rent')},
          ${columnNames(PlatformBill, 'deductionAmount')})
       SELECT ${a.id}, ${a.partnerOrgId}, ${a.smallStationId}, m.month, 180, ${RENT}, 10
         FROM ${a} JOIN (${months}) m WHERE ${isNewAccount}`,
    );
    await tx.change(
      sql`INSERT INTO ${tableName(BillSnapshot)}
         (${columnNames(BillSnapshot, 'partnerOrgId', 'platformStationId', 'billYearMonth')})
       SELECT ${a.partnerOrgId}, ${a.smallStationId}, m.month FROM ${a} JOIN (${months}) m WHERE ${isNewAccount}`,
    );
  });
}

/** The bills that a push has for each station. */
export interface PushedBills {
  readonly months: readonly string[];
  readonly rent: number;
}

/** A month-end has one new bill for each station. A correction changes the rent of twelve stored bills. */
export type PushKind = 'month-end' | 'correction';

/** @param number counts the pushes of this kind, from 0 */
export function billsOf(kind: PushKind, number: number): PushedBills {
  return kind === 'month-end'
    ? { months: [NEW_MONTHS[number]!], rent: RENT }
    : { months: EARLIER_MONTHS, rent: RENT + number };
}

export function pushBodyOf(partner: BenchPartner, { months, rent }: PushedBills): string {
  const bills = months.map((billYearMonth) => ({
    billYearMonth,
    settlementAmount: '180.00',
    shareRatio: '0.350000',
    period: 12,
    sharingBlockCount: 20,
    unitPrice: '0.385000',
    rent: `${rent}.00`,
    preRent: '100.00',
    freezeAmount: '0.00',
    deductionAmount: '10.00',
    settlementBatchNo: `BATCH-${billYearMonth}`,
  }));
  const stations = partner.stationNos.map((partnerStationNo) => ({
    partnerStationNo,
    partnerStationId: `ID-${partnerStationNo}`,
    householdName: 'Benchmark household',
    rentPayMethod: 'MONTHLY',
    bills,
  }));
  return JSON.stringify({ stations });
}

function monthsOf(years: readonly number[]): string[] {
  return years.flatMap((year) =>
    Array.from({ length: 12 }, (_, index) => `${year}-${String(index + 1).padStart(2, '0')}`),
  );
}
