/** Gives each installation's database a number of its own, so that two of them never assign the same id (IDS-2). */
import { Failure } from '../../errors/errors.ts';
import type { Store } from '../store.ts';
import { listIdTables } from './id-tables.ts';
import { findHighestId, findInstallation, lockInstallation, setInstallationNumber } from './installations.ts';

/**
 * Runs at every start, after the migrations. An empty database takes the number. Then the AUTO_INCREMENT counters are
 * raised into the id range of this number, if that is needed.
 * @throws Failure `OTHER_INSTALLATION` if the database has data and another number
 */
export async function claimInstallation(store: Store, number: number): Promise<void> {
  if ((await findInstallation(store))?.number !== number) await takeNumber(store, number);
  await store.raiseOldIdCounters();
}

async function takeNumber(store: Store, number: number): Promise<void> {
  await store.transaction('claim installation', async (tx) => {
    const installation = await lockInstallation(tx, number);
    if (installation.number === number) return;
    const hasData = (await findHighestId(tx, listIdTables(store.orm))) > 0n;
    if (hasData) throw otherInstallation(installation.number, number);
    await setInstallationNumber(tx, number);
  });
}

/** For a copy of a database that becomes an installation of its own. @returns its previous number */
export async function renumberInstallation(store: Store, number: number): Promise<number> {
  const before = await store.transaction('renumber installation', async (tx) => {
    const installation = await lockInstallation(tx, number);
    if (installation.number !== number) await setInstallationNumber(tx, number);
    return installation.number;
  });
  await store.raiseOldIdCounters();
  return before;
}

function otherInstallation(found: number, wanted: number): Failure {
  const text = `The database belongs to installation ${found}, but ROOFTALLY_INSTALLATION is ${wanted}. Set it to ${found}. If the database is a copy that goes on as an installation of its own, run "rooftally renumber ${wanted}" once`;
  return new Failure('OTHER_INSTALLATION', text, { retryable: false, affects: 'platform' });
}
