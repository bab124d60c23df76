/** The records in `examples/seed/`. `scenes.ts` names the stations that have a deliberate problem. */

import type { CancelledSnapshotSeed, PartnerSeed, SnapshotSeed } from '../demo/seeds.ts';
import type { BillLockSeed } from '../store/example-locks.ts';
import { MONTHS } from './bills.ts';
import { PARTNERS } from './partners.ts';
import {
  isOneOf,
  LOCKED_BEFORE,
  NO_PLATFORM_STATION,
  NO_SNAPSHOT,
  SNAPSHOT_CANCELLED,
  SNAPSHOT_CANCELLED_REASON,
  type StationMonth,
} from './scenes.ts';
import { type ExampleStation, stationsOf } from './stations.ts';

export interface Seeds {
  readonly partners: readonly PartnerSeed[];
  readonly snapshots: readonly SnapshotSeed[];
  readonly billLocks: readonly BillLockSeed[];
  readonly cancelledSnapshots: readonly CancelledSnapshotSeed[];
}

export function exampleSeeds(): Seeds {
  const stations = PARTNERS.flatMap(stationsOf);
  const mapped = stations.filter((station) => platformStationIdOf(station) !== null);
  return {
    // Leaves out the fields that only the generator needs.
    partners: PARTNERS.map(
      ({ prefix, counties, stationCount, firstPlatformStationId, ...partner }) => partner,
    ),
    snapshots: mapped.map(snapshots),
    billLocks: [billLock(LOCKED_BEFORE)],
    cancelledSnapshots: [cancelledSnapshot()],
  };
}

export function platformStationIdOf(station: ExampleStation): string | null {
  const missing =
    station.partner === NO_PLATFORM_STATION.partner && station.number === NO_PLATFORM_STATION.station;
  return missing ? null : station.platformStationId;
}

export function findStation(scene: { partner: StationMonth['partner']; station: number }): ExampleStation {
  return stationsOf(scene.partner)[scene.station - 1]!;
}

export function billLock(scene: StationMonth): BillLockSeed {
  return {
    partnerOrgId: scene.partner.partnerOrgId,
    platformStationId: findStation(scene).platformStationId,
    billYearMonth: scene.month,
  };
}

function snapshots(station: ExampleStation): SnapshotSeed {
  return {
    partnerOrgId: station.partner.partnerOrgId,
    platformStationId: station.platformStationId,
    months: MONTHS.filter((month) => !isOneOf(NO_SNAPSHOT, station.partner.orgCode, station.number, month)),
  };
}

function cancelledSnapshot(): CancelledSnapshotSeed {
  return {
    partnerOrgId: SNAPSHOT_CANCELLED.partner.partnerOrgId,
    platformStationId: findStation(SNAPSHOT_CANCELLED).platformStationId,
    reason: SNAPSHOT_CANCELLED_REASON,
  };
}
