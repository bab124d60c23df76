/** Loads the example's partners, stations and own bills into an empty database, as the demo does. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { lockReleaseActor } from '../../actors/lock-release.ts';
import { loadExample } from '../../examples/demo/load-example.ts';
import { EXAMPLES_FOLDER } from '../../examples/demo/seeds.ts';
import { checkAtOnce } from '../../src/actions/imports/import-at-once.ts';
import { KINDS } from '../../src/actions/imports/kinds.ts';
import { cancelPaymentSession } from '../../src/actions/payments/selection/cancel-session.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { takeTurn } from '../../src/engine/take-turn.ts';
import { PlatformAccount } from '../../src/store/entities/income.ts';
import { showImport } from '../../src/store/imports/import-lists.ts';
import { AS, alias, pick, sql } from '../../src/store/statement.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { plain } from '../support/database/plain-sql.ts';
import {
  Credentials,
  Locks,
  Partners,
  PlatformAccounts,
  PlatformBills,
  PropStations,
  Sessions,
  Slots,
  Tasks,
} from '../support/database/tables.ts';
import { makeEngine } from '../support/engine/engine.ts';
import { getTask, listTasks } from '../support/engine/tasks.ts';

const account = alias(PlatformAccount, 'account');

const TABLES = [
  'partner',
  'partner_credential',
  'prop_station',
  'station_mapping',
  'stage_slot',
  'fi_customer_account',
  'fi_customer_bill',
  'fi_resident_income_payment_bill_dimension_snapshot',
  'fi_resident_income_payment_bill_lock',
  Tasks.text,
];

describe('loading the example', () => {
  let database: TestStore;

  before(async () => {
    database = await openTestStore();
    await loadExample(database.store);
  });
  after(() => database.drop());

  /** Every row of every table that the loader writes. */
  async function readAllRows(): Promise<Record<string, unknown[]>> {
    const rows = await Promise.all(
      TABLES.map(async (table) => [table, await database.store.many(plain(`SELECT * FROM ${table}`))]),
    );
    return Object.fromEntries(rows);
  }

  it('partners, stations and bills are loaded', async () => {
    const counts = Object.fromEntries(
      Object.entries(await readAllRows()).map(([table, rows]) => [table, rows.length]),
    );
    expect(counts).to.include({ partner: 3, partner_credential: 3, prop_station: 120, station_mapping: 120 });
    // Two of the 120 stations have no account of ours, on purpose (`examples/generator/scenes.ts`).
    expect(counts).to.include({ fi_customer_account: 118, fi_resident_income_payment_bill_lock: 1 });
  });

  it('ING-1 only the SHA-256 hash of a key is stored', async () => {
    const { hash } = await database.store.one(
      sql`SELECT ${Credentials.keyHash.as('hash')} FROM ${Credentials} WHERE ${Credentials.partnerOrgId} = 860101`,
    );
    expect(hash).to.equal(createHash('sha256').update('demo-key-qinggeng-7f2c').digest('hex'));
  });

  it('ENG-5 each partner gets its slots at every stage', async () => {
    const slots = await database.store.many<{ partnerOrgId: string }>(
      sql`SELECT ${pick(Slots, 'partnerOrgId')} FROM ${Slots} WHERE ${Slots.stage} = 'bill-station'`,
    );
    expect(new Set(slots.map((slot) => slot.partnerOrgId))).to.have.all.keys('860101', '860102', '860103');
  });

  it('DEC-5 our own accounts have the totals of their bills', async () => {
    const { wrong } = await database.store.one(
      sql`SELECT COUNT(*) ${AS.number('wrong')} FROM ${account}
           WHERE ${PlatformAccounts.totalRent} <> (SELECT SUM(${PlatformBills.rent}) FROM ${PlatformBills}
           WHERE ${PlatformBills.customerAccountId} = ${account.id})`,
    );
    expect(Number(wrong)).to.equal(0);
  });

  it('SNP-1 one snapshot task is cancelled', async () => {
    const task = await getTask(database.store, { status: TaskStatus.CANCELLED });
    // The code names the partner and the platform station of the scene `SNAPSHOT_CANCELLED`.
    expect(task).to.include({ taskCode: 'BDS:860102:32000031', status: TaskStatus.CANCELLED });
  });

  it('INV-1 the build of one payment submit is stopped: it locks a month, and no worker processes it', async () => {
    const tasks = (await listTasks(database.store)).filter(
      ({ status }) => status !== TaskStatus.SUCCESS && status !== TaskStatus.CANCELLED,
    );
    expect(tasks).to.have.length(1);
    expect(tasks[0]).to.include({ stage: 'payment-submit', status: TaskStatus.PENDING, claimable: null });
  });

  it('the file with a month of a partner’s bills passes its check', async () => {
    const fileName = 'nuanyan-2026-10.csv';
    const importId = await checkAtOnce(database.store, {
      kind: KINDS.bills,
      partner: 'NUANYAN',
      order: null,
      fileName,
      content: [readFileSync(join(EXAMPLES_FOLDER, 'files', fileName))],
      importer: { name: 'test' },
    });
    const { groups } = (await showImport(database.store, importId))!;
    expect(groups.map(({ outcome, rows }) => [outcome, rows])).to.deep.equal([['CREATED', 20]]);
  });

  it('loading the data twice adds and changes nothing', async () => {
    const before = await readAllRows();
    await loadExample(database.store);
    expect(await readAllRows()).to.deep.equal(before);
  });

  it('data that a person has changed since is not overwritten', async () => {
    await database.store.change(
      sql`UPDATE ${Partners} SET ${Partners.tolerance} = '1.00' WHERE ${Partners.partnerOrgId} = 860101`,
    );
    await database.store.change(
      sql`UPDATE ${PropStations} SET ${PropStations.name} = 'renamed' WHERE ${PropStations.id} = 31000005`,
    );
    await loadExample(database.store);
    const { tolerance } = await database.store.one(
      sql`SELECT ${pick(Partners, 'tolerance')} FROM ${Partners} WHERE ${Partners.partnerOrgId} = 860101`,
    );
    expect(tolerance, 'kept').to.equal('1.00');
    const { name } = await database.store.one(
      sql`SELECT ${pick(PropStations, 'name')} FROM ${PropStations} WHERE ${PropStations.id} = 31000005`,
    );
    expect(name, 'kept').to.equal('renamed');
  });

  it('PAY-7 the payment submit can be cancelled, which releases its month', async () => {
    const { id, partnerOrgId } = await database.store.one(
      sql`SELECT ${pick(Sessions, 'id', 'partnerOrgId')} FROM ${Sessions}
           WHERE ${Sessions.status} = 'SUBMITTING'`,
    );
    await cancelPaymentSession(database.store, id, { actor: 'test', reason: null });
    const slot = { stage: 'lock-release', partnerOrgId, slotNo: 1 } as const;
    await takeTurn(makeEngine(database.store).engine, lockReleaseActor(), slot, { contended: false });
    const locks = await database.store.many(sql`SELECT ${Locks.lockStatus} status FROM ${Locks}`);
    expect(locks).to.deep.equal([{ status: 'RELEASED' }]);
  });
});
