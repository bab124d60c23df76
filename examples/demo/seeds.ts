/** The records in `examples/seed/`: what the example needs beside its spreadsheets. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { NewPartner } from '../../src/actions/partners/create-partner.ts';

export const EXAMPLES_FOLDER = join(import.meta.dirname, '..');

export interface PartnerSeed extends Pick<NewPartner, 'paymentBasis' | 'paymentCycle' | 'paysToPayees'> {
  readonly partnerOrgId: string;
  readonly orgCode: string;
  readonly name: string;
  readonly paymentFlow: 'ENABLED' | 'DISABLED';
  readonly versioned: boolean;
  readonly tolerance: string;
  /** Only for the demo. The key is public, because it is in the repository. The database stores its SHA-256. */
  readonly demoKey: string;
}

export interface SnapshotSeed {
  readonly partnerOrgId: string;
  readonly platformStationId: string;
  /** The months for which snapshots are requested. */
  readonly months: readonly string[];
}

/** A snapshot task that an operator has cancelled permanently. */
export interface CancelledSnapshotSeed {
  readonly partnerOrgId: string;
  readonly platformStationId: string;
  readonly reason: string;
}

export function readSeeds<Seed>(name: string): Seed[] {
  return JSON.parse(readFileSync(join(EXAMPLES_FOLDER, 'seed', `${name}.json`), 'utf8'));
}
