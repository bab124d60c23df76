import { randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import { expect } from 'chai';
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
import { AdminClient } from '../../examples/errands/client.ts';
import {
  approve,
  checkFile,
  confirmImport,
  downloadBankFiles,
  importFile,
  select,
  submit,
  verify,
} from '../../examples/errands/errands.ts';
import { untilPushesCompleted } from '../../examples/errands/wait.ts';
import type { ImportView } from '../../src/api/imports/import-view.ts';
import { PROJECT_FOLDER } from '../../src/cli/folders.ts';
import { amount, moneyText } from '../../src/domain/money.ts';
import { dayOf } from '../../src/domain/month.ts';
import { CONCERN_REASONS } from '../../src/domain/payments/audit/concern.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { isConversionPending } from '../../src/store/installation/conversions.ts';
import { readAccountsState } from '../../src/store/owed/stale-stations.ts';
import { AS, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { runExpecting } from '../backups/commands.ts';
import { PartnerBills } from '../support/database/tables.ts';
import { listTasks } from '../support/engine/tasks.ts';
import { until } from '../support/system/rooftally.ts';
import { checkOut, PREVIOUS } from './releases.ts';
import { openSharedDatabase, type SharedDatabase } from './shared-database.ts';

/** More than are done without parts (ENG-23). */
const ROOFS = Array.from({ length: 1_200 }, (_, roof) => roof);
const PARTNER = '7001';
const DEADLINE_MS = 300_000;

interface BalancePage {
  readonly items: readonly { readonly householdName: string; readonly balance: string }[];
  readonly nextCursor: string | null;
}

describe(`releases: a rolling upgrade from ${PREVIOUS.release}`, function () {
  this.timeout(1_200_000);
  let checkout: string;
  let database: SharedDatabase;
  let store: Store;

  before(async () => {
    checkout = checkOut(PREVIOUS.commit);
    database = await openSharedDatabase();
    store = database.store;
  });
  after(async () => {
    await database.close();
    rmSync(checkout, { recursive: true });
  });

  const untilTrue = (what: string, isTrue: () => Promise<boolean>) =>
    until(what, DEADLINE_MS, async () => (await isTrue()) || null);
  const listUnfinished = (filter = {}) =>
    listTasks(store, { ...filter, status: [TaskStatus.PENDING, TaskStatus.RUNNING, TaskStatus.FAILED] });
  const untilDone = () => untilTrue('all tasks', async () => (await listUnfinished()).length === 0);
  const untilCalculated = () =>
    untilTrue(
      'the accounts',
      async () => !(await isConversionPending(store)) && !(await readAccountsState(store)).isBehind,
    );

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

  it('RUN-55 RUN-59 OWE-10 ENG-23 the old release takes pushes all the while; afterwards no bill is lost, and each owner’s balance is right', async () => {
    const [paid, duringMigration, besideNewWorker, byOldWorker] = [
      monthAt(0),
      monthAt(1),
      monthAt(2),
      monthAt(3),
    ];
    const { start, environment } = database;
    const importOurs = async (api: AdminClient, month: string) => {
      const id = await checkFile(api, `kind=own-bills&partner=${PARTNER}`, ownBillsFile(ROOFS, month));
      // The new API starts no import that the old worker has checked (IMP-36).
      const untilChecked = () => api.poll<ImportView>(`/imports/${id}`, ({ state }) => state === 'CHECKING');
      while ((await untilChecked()).isCheckOutdated) await api.post(`/imports/${id}/checks`, {});
      await confirmImport(api, id);
    };

    // The old release alone pays the first month.
    const old = await start(checkout, 'api');
    const [oldWorker, oldScheduler] = [await start(checkout, 'worker'), await start(checkout, 'scheduler')];
    const password = 'a long enough password';
    await old.api.post('/users', { name: 'wang', password, roles: ['admin', 'clerk'] });
    const wang = await AdminClient.signIn(old.url, 'wang', password);
    const server = {
      // That release has no tokens without a user, so a user approves the accounts.
      api: Object.assign(old.api, { withToken: () => wang }),
      apis: [old.api],
      workers: [],
      store,
      call: async () => {},
    } as unknown as BenchServer;
    const withoutAccounts = { ...UNWATCHED, background: async () => {} };
    await setUpCompany(server, ROOFS.length, withoutAccounts, { partners: 1, caps: {} });
    const { key } = await old.api.post<{ key: string }>(`/partners/${PARTNER}/credentials`, {});
    for (const month of [paid, duringMigration, byOldWorker]) await importOurs(old.api, month);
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

    // The old worker changes stations whose accounts are stored already.
    await whilePushing(key, byOldWorker, old.url, Promise.resolve());
    await verifyMonth(old.api, byOldWorker);
    await Promise.all([old.stop(), oldWorker.stop()]);
    await start(PROJECT_FOLDER, 'worker');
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
    for (let cursor: string | null = ''; cursor !== null;) {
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
});
