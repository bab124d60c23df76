/** The real code of an earlier release, taken from the git history, and today's code work on one database. */

import { spawn } from 'node:child_process';
import { randomBytes, randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { createConnection } from 'mysql2/promise';
import { setUpCompany, UNWATCHED } from '../../bench/company.ts';
import {
  billsFile,
  differs,
  monthAt,
  ownBillsFile,
  rentOfAll,
  resultsFile,
} from '../../bench/company-files.ts';
import type { BenchServer } from '../../bench/server.ts';
import { mikroOrmOptions } from '../../config/mikro-orm.config.ts';
import { AdminClient } from '../../examples/errands/client.ts';
import {
  approve,
  downloadBankFiles,
  importFile,
  select,
  submit,
  verify,
} from '../../examples/errands/errands.ts';
import { untilPushesCompleted } from '../../examples/errands/wait.ts';
import { PROJECT_FOLDER } from '../../src/cli/folders.ts';
import { amount, moneyText } from '../../src/domain/money.ts';
import { dayOf } from '../../src/domain/month.ts';
import { CONCERN_REASONS } from '../../src/domain/payments/audit/concern.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { StationGuard } from '../../src/store/entities/engine.ts';
import { OwedWalk } from '../../src/store/entities/owed.ts';
import { closeStore, openStore } from '../../src/store/open-store.ts';
import { listWalks, readAccountsState } from '../../src/store/owed/stale-stations.ts';
import { AS, alias, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { runExpecting } from '../backups/commands.ts';
import { PartnerBills } from '../support/database/tables.ts';
import { listTasks } from '../support/engine/tasks.ts';
import { TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { getStack } from '../support/run/servers.ts';
import { ADMIN_TOKEN, until } from '../support/system/rooftally.ts';
import { BARE_ENVIRONMENT, type Served, untilStarted, watchProcess } from '../support/system/served.ts';
import { checkOut } from './releases.ts';

/** More than are done without parts (ENG-23). */
const ROOFS = Array.from({ length: 1_200 }, (_, roof) => roof);
const PARTNER = '7001';
const DEADLINE_MS = 300_000;
const [guard, walk] = [alias(StationGuard), alias(OwedWalk)];

interface BalancePage {
  readonly items: readonly { readonly householdName: string; readonly balance: string }[];
  readonly nextCursor: string | null;
}

for (const [release, commit] of Object.entries({
  '0.3.0': '8bb07892',
  '0.4.0': '7dbc01f1',
  '0.5.0': '4d4edf3c',
  '0.6.0': '412f6cd4',
}))
  describe(`releases: a rolling upgrade from ${release}`, function () {
    upgradeFrom.call(this, commit);
  });

function upgradeFrom(this: Mocha.Suite, commit: string): void {
  this.timeout(1_200_000);
  const name = `rooftally_rolling_${randomBytes(4).toString('hex')}`;
  const processes: Served[] = [];
  let checkout: string;
  let environment: Record<string, string>;
  let store: Store;

  async function onServer(statement: string): Promise<void> {
    const connection = await createConnection(getStack().databaseUrl);
    await connection.query(statement).finally(() => connection.end());
  }

  before(async () => {
    checkout = checkOut(commit);
    await onServer(`CREATE DATABASE ${name} CHARACTER SET utf8mb4 COLLATE utf8mb4_bin`);
    const databaseUrl = Object.assign(new URL(getStack().databaseUrl), { pathname: `/${name}` }).href;
    environment = {
      DATABASE_URL: databaseUrl,
      REDIS_URL: getStack().redisUrl,
      ROOFTALLY_REDIS_PREFIX: name.replaceAll('_', '-'),
      ROOFTALLY_PORT: '0',
      ROOFTALLY_ADMIN_TOKEN: ADMIN_TOKEN,
      ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING,
    };
    store = await openStore(mikroOrmOptions({ databaseUrl, poolMax: 2 }));
  });
  after(async () => {
    for (const { child } of processes) child.kill('SIGKILL');
    await Promise.all(processes.map(({ exited }) => exited));
    await closeStore(store);
    await onServer(`DROP DATABASE ${name}`);
    rmSync(checkout, { recursive: true });
  });

  async function start(folder: string, role: string) {
    const args = [join(folder, 'src/cli/main.ts'), 'serve', '--role', role];
    const served = watchProcess(
      spawn(process.execPath, args, { env: { ...BARE_ENVIRONMENT, ...environment } }),
    );
    processes.push(served);
    const url = await untilStarted(served);
    return {
      url,
      api: new AdminClient(url, { authorization: `Bearer ${ADMIN_TOKEN}` }),
      async stop() {
        served.child.kill('SIGTERM');
        expect(await served.exited, served.output()).to.equal(0);
      },
    };
  }

  const untilTrue = (what: string, isTrue: () => Promise<boolean>) =>
    until(what, DEADLINE_MS, async () => (await isTrue()) || null);
  const listUnfinished = (filter = {}) =>
    listTasks(store, { ...filter, status: [TaskStatus.PENDING, TaskStatus.RUNNING, TaskStatus.FAILED] });
  const untilDone = () => untilTrue('all tasks', async () => (await listUnfinished()).length === 0);
  const untilCalculated = () =>
    untilTrue('the accounts', async () => !(await readAccountsState(store)).isBehind);

  /** The partner's bills of the month, ten in each push. Each call sends the next push. */
  function pushesOf(key: string, month: string) {
    const bills = billsFile(ROOFS, month, 'RENT').split('\n').slice(1);
    let sent = 0;
    return async (url: string) => {
      const stations = bills.slice(sent, sent + 10).map((line) => {
        const [partnerStationNo, billYearMonth, rent] = line.split(',');
        return { partnerStationNo, bills: [{ billYearMonth, rent }] };
      });
      if (stations.length === 0) return false;
      const response = await fetch(`${url}/api/v1/pushes`, {
        method: 'POST',
        headers: {
          authorization: `Bearer ${key}`,
          'content-type': 'application/json',
          'idempotency-key': randomUUID(),
        },
        body: JSON.stringify({ stations }),
      });
      expect(await response.json()).to.include({ code: 'ACCEPTED' });
      sent += stations.length;
      return true;
    };
  }

  /** The partner pushes no faster than the bills are written. */
  const untilStationsWritten = () =>
    untilTrue('the stations', async () => (await listUnfinished({ stage: 'bill-station' })).length <= 50);

  /** After the month's last bill it is sent again, so that the pushes last as long as the work. */
  async function whilePushing<Result>(key: string, month: string, url: string, work: Promise<Result>) {
    let isWorking = true;
    const pushing = async () => {
      do for (const push = pushesOf(key, month); await push(url); await untilStationsWritten());
      while (isWorking);
    };
    const ended = work.finally(() => {
      isWorking = false;
    });
    return (await Promise.all([ended, pushing()]))[0];
  }

  async function verifyMonth(api: AdminClient, month: string): Promise<void> {
    await untilDone();
    await untilPushesCompleted(store);
    for (const comparison of ['DIFFERING', 'MATCHED'] as const) await verify(api, PARTNER, month, comparison);
  }

  it('RUN-55 OWE-10 ENG-23 the old release takes pushes all the while; afterwards no bill is lost, and each owner’s balance is right', async () => {
    const [paid, duringMigration, besideNewWorker, withoutMarks] = [
      monthAt(0),
      monthAt(1),
      monthAt(2),
      monthAt(3),
    ];
    const importOurs = (api: AdminClient, month: string) =>
      importFile(api, `kind=own-bills&partner=${PARTNER}`, ownBillsFile(ROOFS, month));

    // The old release alone pays the first month.
    const old = await start(checkout, 'api');
    const [oldWorker, oldScheduler] = [await start(checkout, 'worker'), await start(checkout, 'scheduler')];
    const server = {
      api: old.api,
      apis: [old.api],
      workers: [],
      store,
      call: async () => {},
    } as unknown as BenchServer;
    const withoutAccounts = { ...UNWATCHED, background: async () => {} };
    await setUpCompany(server, ROOFS.length, withoutAccounts, { partners: 1, caps: {} });
    const { key } = await old.api.post<{ key: string }>(`/partners/${PARTNER}/credentials`, {});
    for (const month of [paid, duringMigration, withoutMarks]) await importOurs(old.api, month);
    await importFile(old.api, `kind=bills&partner=${PARTNER}`, billsFile(ROOFS, paid, 'RENT'));
    await verifyMonth(old.api, paid);
    const order = await submit(old.api, await select(old.api, PARTNER, paid));
    await untilDone();
    await approve(old.api, order, CONCERN_REASONS);
    const { paymentOrderId, paymentOrderVersionId } = order;
    await old.api.post(`/payment-orders/${paymentOrderId}/payment-list`, {
      paymentOrderVersionId,
      language: 'zh',
    });
    const sent = await downloadBankFiles(old.api, order);
    await importFile(
      old.api,
      'kind=results',
      resultsFile(sent, dayOf(new Date().toISOString()), () => false),
    );

    // The new API migrates, and the new scheduler fills the accounts.
    const upgrade = async () => {
      const started = await start(PROJECT_FOLDER, 'api');
      await oldScheduler.stop();
      await start(PROJECT_FOLDER, 'scheduler');
      return started;
    };
    const { api } = await whilePushing(key, duringMigration, old.url, upgrade());
    await untilCalculated();

    // Both workers take the parts of a large file.
    const newWorker = await start(PROJECT_FOLDER, 'worker');
    await whilePushing(key, besideNewWorker, old.url, importOurs(api, besideNewWorker));
    await untilCalculated();
    await untilDone();
    await newWorker.stop();

    // The old worker changes stations whose accounts are stored already. One of 0.3.0 marks none of them.
    await whilePushing(key, withoutMarks, old.url, Promise.resolve());
    await verifyMonth(old.api, withoutMarks);
    await Promise.all([old.stop(), oldWorker.stop()]);
    await start(PROJECT_FOLDER, 'worker');

    // A quarter of an hour passes.
    await store.transaction('test', async (tx) => {
      await tx.change(sql`UPDATE ${walk} SET ${walk.reached} = ${walk.reached} - 3`);
      await tx.change(sql`UPDATE ${guard} SET ${guard.lastPeriod} = ${guard.lastPeriod} - 3`);
    });
    const { last } = await store.one(sql`SELECT MAX(${guard.lastPeriod}) ${AS.text('last')} FROM ${guard}`);
    await untilTrue('the catch-up', async () =>
      (await listWalks(store)).every(({ reached }) => Number(reached) >= Number(last)),
    );
    await untilCalculated();
    await untilDone();

    const months = await store.many(
      sql`SELECT COUNT(*) ${AS.text('bills')}, SUM(${PartnerBills.rent}) ${AS.text('rent')} FROM ${PartnerBills}
           GROUP BY ${PartnerBills.billYearMonth}`,
    );
    expect(months.map(({ bills, rent }) => [Number(bills), rent])).to.deep.equal(
      Array(4).fill([ROOFS.length, rentOfAll(ROOFS)]),
    );
    const balances = new Map<string, string>();
    for (let cursor: string | null = ''; cursor !== null; ) {
      const page: BalancePage = await api.get(`/owner-balances?limit=200${cursor && `&cursor=${cursor}`}`);
      for (const one of page.items) balances.set(one.householdName, one.balance);
      cursor = page.nextCursor;
    }
    // Three months are open. In two of them nobody has verified the bills, so our rent counts, which may be 1.00 more.
    const owedTo = (roof: number) =>
      moneyText(
        amount(rentOfAll([roof]))
          .times(3)
          .plus(differs(roof) ? 2 : 0),
      );
    expect(Object.fromEntries(balances)).to.deep.equal(
      Object.fromEntries(ROOFS.map((roof) => [`户主${roof}`, owedTo(roof)])),
    );
    await runExpecting(0, ['verify'], environment);
  });
}
