/**
 * Creates a partner with its stations ("roofs"): their mappings, our own bills and snapshots. The partner's bills do
 * not exist yet; `pushOf` returns the body that pushes them.
 */

import { ensureSlots } from '../../../src/engine/ensure-slots.ts';
import { PlatformAccount } from '../../../src/store/entities/income.ts';
import { recalculateAccounts } from '../../../src/store/ledger/projections.ts';
import { alias, pick, sql } from '../../../src/store/statement.ts';
import type { Store } from '../../../src/store/store.ts';
import { Mappings, type Partners, PlatformAccounts, PlatformBills, Snapshots } from '../database/tables.ts';
import { billOf, type PushedStation } from '../system/rooftally.ts';
import { type Columns, type MadeMapping, type MadePartner, makeMappings, makePartner } from './factory.ts';

const a = alias(PlatformAccount, 'a');

export interface Roofs {
  readonly partner: MadePartner;
  readonly stations: readonly MadeMapping[];
  readonly months: readonly string[];
  /** Returns the stations of a push: all, or `only` these. `fields` changes the bill of a station and month. */
  pushOf(fields?: (station: number, month: string) => object, only?: readonly number[]): PushedStation[];
}

export interface RoofsOptions {
  readonly stations: number;
  readonly months: readonly string[];
  readonly partner?: Columns<typeof Partners>;
  /** Whether each station and month has a snapshot. Default: true. */
  readonly snapshots?: boolean;
}

export async function makeRoofs(store: Store, options: RoofsOptions): Promise<Roofs> {
  const partner = await makePartner(store, options.partner);
  await store.transaction('test', (tx) => ensureSlots(tx, partner.partnerOrgId, {}));
  const stations = await makeMappings(store, partner.partnerOrgId, options.stations);
  await makeOurSide(store, partner, options);
  const pushOf = (
    fields: (station: number, month: string) => object = () => ({}),
    only = stations.map((_, index) => index),
  ) =>
    only.map((index) => ({
      partnerStationNo: stations[index]!.partnerStationNo,
      partnerStationId: stations[index]!.partnerStationId,
      householdName: `Household ${index}`,
      rentPayMethod: 'MONTHLY',
      bills: options.months.map((month) => billOf(month, { ...fields(index, month) })),
    }));
  return { partner, stations, months: options.months, pushOf };
}

/**
 * Creates our account for each of the partner's stations, with a bill and a snapshot for each month. The amounts are
 * the defaults of `billOf` (settlement 180, rent 120, pre-rent 100, deduction 10), so an unchanged push matches them.
 */
async function makeOurSide(
  store: Store,
  { partnerOrgId }: MadePartner,
  options: RoofsOptions,
): Promise<void> {
  const months = JSON.stringify(options.months);
  const eachMonth = sql`JSON_TABLE(${months}, '$[*]' COLUMNS (month CHAR(7) CHARACTER SET utf8mb4 PATH '$')) m`;
  await store.change(
    sql`INSERT INTO ${PlatformAccounts} (${PlatformAccounts.partnerOrgId}, ${PlatformAccounts.smallStationId},
            ${PlatformAccounts.smallStationNo})
     SELECT ${Mappings.partnerOrgId}, ${Mappings.platformStationId},
            CONCAT('P', ${Mappings.platformStationId}) FROM ${Mappings}
      WHERE ${Mappings.partnerOrgId} = ${partnerOrgId} ORDER BY ${Mappings.platformStationId}`,
  );
  await store.change(
    sql`INSERT INTO ${PlatformBills} (${PlatformBills.customerAccountId}, ${PlatformBills.partnerOrgId},
            ${PlatformBills.smallStationId}, ${PlatformBills.billYearMonth},
                                   ${PlatformBills.settlementAmount}, ${PlatformBills.rent},
            ${PlatformBills.preRent}, ${PlatformBills.deductionAmount})
     SELECT ${a.id}, ${a.partnerOrgId}, ${a.smallStationId}, m.month, 180, 120, 100, 10
       FROM ${a} JOIN ${eachMonth} WHERE ${a.partnerOrgId} = ${partnerOrgId}`,
  );
  const accounts = await store.many(
    sql`SELECT ${pick(PlatformAccounts, 'id')} FROM ${PlatformAccounts}
         WHERE ${PlatformAccounts.partnerOrgId} = ${partnerOrgId}`,
  );
  await recalculateAccounts(
    store,
    'platform',
    accounts.map((account) => account.id),
    null,
  );
  if (options.snapshots === false) return;
  await store.change(
    sql`INSERT INTO ${Snapshots} (${Snapshots.partnerOrgId}, ${Snapshots.platformStationId},
            ${Snapshots.billYearMonth})
     SELECT ${a.partnerOrgId}, ${a.smallStationId}, m.month FROM ${a} JOIN ${eachMonth}
      WHERE ${a.partnerOrgId} = ${partnerOrgId}`,
  );
}
