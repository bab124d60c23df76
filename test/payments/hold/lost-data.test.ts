import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { LOST_DATA } from '../../../src/domain/payments/hold/lost-data.ts';

/** Folders that keep nothing which a person would enter again. */
const NOTHING_TO_ENTER = [
  // Calculated from other data.
  ...['inspection', 'monitoring', 'obstacles', 'overview', 'reports'],
  // Their work is listed under its subject, or is repeated by itself.
  ...['backups', 'bulk', 'messages', 'retention'],
  // No subjects.
  ...['entities', 'installation', 'lists', 'migrations'],
];

describe('the data that a restore may lose', () => {
  it('HLD-8 each subject says what to enter again, or is known to have nothing', () => {
    const subjects = ['actions', 'store'].flatMap((layer) =>
      readdirSync(join(import.meta.dirname, '../../../src', layer), { withFileTypes: true })
        .filter((one) => one.isDirectory())
        .map(({ name }) => name),
    );
    expect([...new Set(subjects)], 'add a new subject to LOST_DATA').to.have.members([
      ...Object.keys(LOST_DATA),
      ...NOTHING_TO_ENTER,
    ]);
  });
});
