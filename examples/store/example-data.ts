/**
 * Inserts the example's partners and stations if they are missing, and never changes existing rows. So the example can
 * be loaded twice, and later changes (a corrected mapping, a revoked key) are kept.
 */
import { createHash } from 'node:crypto';
import type { MappingFields } from '../../src/domain/station-mapping.ts';
import {
  PartnerCredentialTable,
  PartnerTable,
  PropStation,
  StationMappingTable,
} from '../../src/store/entities/partner.ts';
import type { Sql } from '../../src/store/sql.ts';
import { insertMissing } from './insert-missing.ts';

export interface PartnerSeed {
  readonly partnerOrgId: string;
  readonly orgCode: string;
  readonly name: string;
  readonly paymentFlow: 'ENABLED' | 'DISABLED';
  readonly versioned: boolean;
  readonly tolerance: string;
  /** Only for the demo. The key is public, because it is in the repository. The database stores its SHA-256. */
  readonly demoKey: string;
}

export interface PlatformStationSeed {
  readonly id: string;
  readonly stationNo: string;
  readonly name: string;
}

export type StationMappingSeed = Omit<MappingFields, 'overlapReason'>;

export async function insertPartners(sql: Sql, seeds: readonly PartnerSeed[]): Promise<void> {
  const properties = ['partnerOrgId', 'orgCode', 'name', 'paymentFlow', 'versioned', 'tolerance'] as const;
  await insertMissing(sql, PartnerTable, properties, seeds, (seed) => [
    seed.partnerOrgId,
    seed.orgCode,
    seed.name,
    seed.paymentFlow,
    seed.versioned ? 1 : 0,
    seed.tolerance,
  ]);
}

export async function insertCredentials(sql: Sql, seeds: readonly PartnerSeed[]): Promise<void> {
  const properties = ['partnerOrgId', 'keyHash', 'label'] as const;
  await insertMissing(sql, PartnerCredentialTable, properties, seeds, (seed) => [
    seed.partnerOrgId,
    createHash('sha256').update(seed.demoKey).digest('hex'),
    'demo key, public',
  ]);
}

export async function insertPlatformStations(sql: Sql, seeds: readonly PlatformStationSeed[]): Promise<void> {
  const properties = ['id', 'stationNo', 'name'] as const;
  await insertMissing(sql, PropStation, properties, seeds, (seed) => [seed.id, seed.stationNo, seed.name]);
}

export async function insertMappings(sql: Sql, seeds: readonly StationMappingSeed[]): Promise<void> {
  const properties = [
    'partnerOrgId',
    'partnerStationNo',
    'partnerStationId',
    'platformStationId',
    'projectCompanyId',
    'projectCompanyName',
    'activeFromMonth',
    'activeToMonth',
  ] as const;
  await insertMissing(sql, StationMappingTable, properties, seeds, (seed) => [
    seed.partnerOrgId,
    seed.partnerStationNo,
    seed.partnerStationId,
    seed.platformStationId,
    seed.projectCompanyId,
    seed.projectCompanyName,
    seed.activeFromMonth,
    seed.activeToMonth,
  ]);
}
