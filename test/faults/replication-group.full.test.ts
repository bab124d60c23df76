/** A real replication group of one member, whose limit for a transaction is lowered to a megabyte. */

import { randomBytes, randomUUID } from 'node:crypto';
import { expect } from 'chai';
import type { Stack } from '../../src/stack/embedded-stack.ts';
import { AS, sql } from '../../src/store/statement.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { plain } from '../support/database/plain-sql.ts';
import { Pushes } from '../support/database/tables.ts';
import { makeRoofs, type Roofs } from '../support/rows/roofs.ts';
import { getStack } from '../support/run/servers.ts';
import { removeSmallStack, startSmallStack } from '../support/servers/small-stack.ts';
import {
  ADMIN_TOKEN,
  askControlOrThrow,
  assertConsistent,
  push,
  startTestSystem,
  type TestSystem,
  until,
  untilDone,
} from '../support/system/rooftally.ts';

const INSTANCE = 'group';
const MONTHS = Array.from({ length: 12 }, (_, at) => `2025-${String(at + 1).padStart(2, '0')}`);
const STATIONS = 400;

describe('the transaction limit of a replication group', () => {
  let stack: Stack | undefined;
  let database: TestStore;
  let system: TestSystem;
  let roofs: Roofs;

  const setLimit = (bytes: number) =>
    database.store.change(plain(`SET GLOBAL group_replication_transaction_size_limit = ${bytes}`));
  const countPushes = async () =>
    Number((await system.store.one(sql`SELECT COUNT(*) ${AS.text('n')} FROM ${Pushes}`)).n);

  before(async function () {
    if (getStack().databaseVersion.startsWith('MariaDB')) this.skip();
    this.timeout(180_000);
    stack = await startSmallStack(INSTANCE, {
      redisUrl: getStack().redisUrl,
      mysqlOptions: { 'gtid-mode': 'ON', 'enforce-gtid-consistency': 'ON', 'report-host': '127.0.0.1' },
    });
    database = await openTestStore({}, { serverUrl: stack.databaseUrl });
    const { host } = new URL(stack.databaseUrl);
    const password = randomBytes(12).toString('hex');
    for (const statement of [
      `CREATE USER grouped IDENTIFIED BY '${password}'`,
      'GRANT REPLICATION SLAVE, CONNECTION_ADMIN, GROUP_REPLICATION_STREAM ON *.* TO grouped',
      "INSTALL PLUGIN group_replication SONAME 'group_replication.so'",
      // The other stack would open a port of its own, on all addresses.
      "SET GLOBAL group_replication_communication_stack = 'MYSQL'",
      `SET GLOBAL group_replication_group_name = '${randomUUID()}', group_replication_local_address = '${host}',
        group_replication_bootstrap_group = ON, group_replication_recovery_get_public_key = ON`,
      `START GROUP_REPLICATION USER = 'grouped', PASSWORD = '${password}'`,
    ])
      await database.store.change(plain(statement));
    await until('the member to be the primary', 30_000, async () => {
      const { isReadOnly } = await database.store.one(sql`SELECT @@read_only ${AS.numeric('isReadOnly')}`);
      return Number(isReadOnly) === 0 || null;
    });
    system = await startTestSystem({ stack, database });
    roofs = await makeRoofs(system.store, { stations: STATIONS, months: MONTHS });
    await setLimit(1_000_000);
  });
  after(async () => {
    await system?.stop();
    await database?.drop();
    await stack?.stop();
    removeSmallStack(INSTANCE);
  });

  it('RUN-61 ING-7 a push above it is too large; a smaller one is accepted and processed', async () => {
    const { key } = roofs.partner;
    const before = await countPushes();
    const refused = await push(system.url, key, roofs.pushOf());
    expect([refused.status, refused.body.code]).to.deep.equal([413, 'PUSH_TOO_LARGE']);
    expect(await countPushes()).to.equal(before);

    const accepted = await push(system.url, key, roofs.pushOf().slice(0, 100));
    expect(accepted.status).to.equal(202);
    expect((await untilDone(system.url, key, accepted.body.pushId, 60_000)).state).to.equal('COMPLETE');
    await assertConsistent(system.store);
  }).timeout(120_000);

  it('RUN-61 a file of bills above it is refused with the reason', async () => {
    const rows = roofs.stations.flatMap((one) => MONTHS.map((month) => `${one.partnerStationNo},${month},7`));
    const uploaded = await fetch(
      `${system.url}/admin/api/v1/imports?kind=bills&partner=${roofs.partner.partnerOrgId}`,
      {
        method: 'POST',
        headers: { authorization: `Bearer ${ADMIN_TOKEN}` },
        body: ['合作方站号,账期,租金', ...rows.slice(-3_600)].join('\n'),
      },
    );
    const { id } = (await uploaded.json()) as { id: string };
    const untilEnded = () =>
      until('the import to end', 60_000, async () => {
        const shown = await askControlOrThrow(system.url, 'GET', `/imports/${id}`);
        return shown.state === 'CHECKING' || shown.state === 'RUNNING' ? null : shown;
      });
    const checked = await untilEnded();
    expect(checked.state, checked.refusal?.code).to.equal('CHECKED');
    await askControlOrThrow(system.url, 'POST', `/imports/${id}/start`, {});
    const ended = await untilEnded();
    expect([ended.state, ended.refusal?.code]).to.deep.equal(['REFUSED', 'TRANSACTION_TOO_LARGE']);
  }).timeout(120_000);
});
