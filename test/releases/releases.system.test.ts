/** The stored data of each release opens whole in today's code. */

import { randomBytes } from 'node:crypto';
import { expect } from 'chai';
import { createConnection } from 'mysql2/promise';
import { readConfig } from '../../config/config.ts';
import { mikroOrmOptions } from '../../config/mikro-orm.config.ts';
import { Place } from '../../src/domain/pushes/place.ts';
import { addFigures } from '../../src/domain/statements/figures.ts';
import { Activation, TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { type Running, startRooftally } from '../../src/main.ts';
import { BankAccount } from '../../src/store/entities/bank-account.ts';
import { PartnerBill } from '../../src/store/entities/income.ts';
import { StatementEntry } from '../../src/store/entities/monthly-statement.ts';
import { StoredOpenItem } from '../../src/store/entities/owed.ts';
import { PushedRowPlace } from '../../src/store/entities/push.ts';
import { placeOfBill } from '../../src/store/inspection/work-under-way.ts';
import { isConversionPending } from '../../src/store/installation/conversions.ts';
import { listAllowedReleases } from '../../src/store/installation/releases.ts';
import { closeStore, openStore } from '../../src/store/open-store.ts';
import { readAccountsState } from '../../src/store/owed/stale-stations.ts';
import { alias, pick, sql, tableName } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { compareReleases } from '../../src/telemetry/release.ts';
import { compareWithBooking } from '../statements/unbooked.ts';
import { confirmingBills } from '../support/api/confirming.ts';
import { listTasks } from '../support/engine/tasks.ts';
import { TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { getStack } from '../support/run/servers.ts';
import { ADMIN_TOKEN, askControlOrThrow, until } from '../support/system/rooftally.ts';
import { spawnRooftally } from '../support/system/served.ts';
import { askUntil, clientOf } from './client.ts';
import { RELEASES, readDump } from './releases.ts';
import {
  DETAILS,
  LEDGER_PARTNER,
  ledgerOf,
  PROPOSAL_PARTNER,
  PROPOSAL_ROOFS,
  ROOFS,
  STORIES_COMPANY,
  STORIES_PARTNER,
} from './stories.ts';

const DEADLINE_MS = 120_000;

/** The stories have one overpaid bill. From 0.5.0 on, the running push also lowers bills that the demo's company has paid. */
const OVERPAID: Readonly<Record<string, { findings: number; inbox: object }>> = {
  '7dbc01f1': { findings: 1, inbox: { count: 1, amount: '40.00' } },
  '4d4edf3c': { findings: 19, inbox: { count: 18, amount: '223.82' } },
  '412f6cd4': { findings: 19, inbox: { count: 18, amount: '223.82' } },
  '9d65a533': { findings: 19, inbox: { count: 18, amount: '223.82' } },
};

for (const commit of RELEASES)
  describe(`the upgrade from the release ${commit}`, function () {
    this.timeout(2 * DEADLINE_MS);
    let database: Awaited<ReturnType<typeof restore>>;
    let dumped: Map<string, Table>;
    let migrated: Map<string, Table>;
    let unfinished: { status: number }[];
    let opening: Awaited<ReturnType<typeof compareWithBooking>>;
    let allowed: string[];
    let isConverting: boolean;
    let store: Store;
    let running: Running;

    // The demo has a task that was stopped on purpose.
    const listUnfinished = () =>
      listTasks(store, { status: [TaskStatus.PENDING, TaskStatus.RUNNING], activation: Activation.ACTIVE });

    before(async () => {
      database = await restore(commit);
      dumped = await readTables(database);
      const migration = spawnRooftally(['migrate'], database.environment);
      expect(await migration.exited, migration.output()).to.equal(0);
      migrated = await readTables(database, dumped);
      store = await openStore(
        mikroOrmOptions({ databaseUrl: database.environment.DATABASE_URL, poolMax: 2 }),
      );
      allowed = (await listAllowedReleases(store)).map(({ name }) => name);
      isConverting = await isConversionPending(store);
      unfinished = await listUnfinished();
      opening = await compareWithBooking(store);
      const config = readConfig(database.environment);
      running = await startRooftally({ config, roles: ['api', 'worker', 'scheduler'] });
    });
    after(async () => {
      await running?.stop();
      if (store) await closeStore(store);
      await database?.drop();
    });

    const dump = readDump(commit);
    const hasStories = dump.some((text) => text.includes(STORIES_PARTNER));

    async function verify(): Promise<void> {
      const process = spawnRooftally(['verify'], database.environment);
      expect(await process.exited, process.output()).to.equal(hasStories ? 1 : 0);
      if (hasStories)
        expect(process.output(), process.output())
          .to.match(new RegExp(`^${OVERPAID[commit]!.findings} findings? +OVERPAID `, 'm'))
          .and.to.contain('1 with findings, 0 that could not');
    }

    async function finishWork(): Promise<void> {
      await askControlOrThrow(running.address, 'POST', '/stages/payment-submit/resume', {});
      await until('all work to end', DEADLINE_MS, async () =>
        !(await isConversionPending(store)) && (await listUnfinished()).length === 0 ? true : null,
      );
    }

    it('RUN-15 the migrations change no stored value', () => {
      expect([...dumped.values()].flatMap(({ rows }) => rows)).to.have.length.above(10_000);
      for (const [name, { rows }] of dumped) {
        // This row names the server, and the dump comes from another one (IDS-1).
        if (name === 'installation') continue;
        // The releases before 0.7.0 are shut out (RUN-59).
        if (name === 'allowed_release') continue;
        const now = new Set(migrated.get(name)!.rows);
        const expected = name === 'payment_order_counter' ? rows.map(skippedAhead) : rows;
        expect(expected.filter((row) => !now.has(row)).slice(0, 3), name).to.deep.equal([]);
        // A migration asks for the owners' accounts to be calculated again.
        if (name !== 'schema_migration' && name !== 'owed_walk') expect(now.size, name).to.equal(rows.length);
      }
    });

    it('RUN-59 RUN-60 the migration shuts out the releases before 0.7.0, and the scheduler converts the data', async () => {
      expect(allowed.map((name) => compareReleases(name, '0.7.0') >= 0)).to.deep.equal([true]);
      expect(isConverting).to.equal(true);
      await finishWork();
    });

    it('RUN-15 a running push and a waiting submit finish, and the inspection finds nothing new', async () => {
      expect(unfinished.map(({ status }) => status)).to.include.members([
        TaskStatus.PENDING,
        TaskStatus.RUNNING,
      ]);
      await finishWork();
      const orders = await askControlOrThrow(running.address, 'GET', '/payment-orders');
      expect(orders.items[0]!.currentPublishVersion, 'the latest order').to.not.equal(null);
      await verify();
    });

    it('OWE-10 the owners’ accounts are filled in the background', async () => {
      await finishWork();
      await until('the accounts', DEADLINE_MS, async () =>
        (await readAccountsState(store)).isBehind ? null : true,
      );
      const part = alias(StoredOpenItem, 'p');
      const reasons = await store.many(sql`SELECT DISTINCT ${pick(part, 'reason')} FROM ${part}`);
      expect(reasons.map(({ reason }) => reason)).to.include.members(['IN_ORDER', 'TO_CHECK']);
      await verify();
    });

    const hasTable = (name: string) => dump.some((text) => text.startsWith(`CREATE TABLE \`${name}\``));

    it('DIF-7 only the partners of release 0.4.0 and later compare deductions', async () => {
      const { items } = await askControlOrThrow(running.address, 'GET', '/partners');
      expect(new Set(items.map((one) => one.comparesDeductions))).to.deep.equal(
        new Set([hasTable('owed_part')]),
      );
    });

    if (hasTable(tableName(BankAccount).text))
      it('RUN-15 the account numbers that the release has encrypted can be read', async () => {
        const account = alias(BankAccount, 'a');
        const accounts = await store.many(sql`SELECT ${pick(account, 'id', 'lastFour')} FROM ${account}`);
        expect(accounts).to.have.length.above(1);
        for (const { id, lastFour } of accounts) {
          const path = `/bank-accounts/${id}/reveal` as const;
          const { accountNo } = await askControlOrThrow(running.address, 'POST', path, { reason: 'upgrade' });
          expect(accountNo).to.match(new RegExp(`^\\d{8,}${lastFour}$`));
        }
      });

    if (hasStories)
      it('RUN-15 a sale, a raise, an overpaid bill, a rent plan and a bank’s statement read as they did', async () => {
        const get = <Path extends string>(path: Path) => askControlOrThrow(running.address, 'GET', path);
        const roofs: Record<string, unknown> = {};
        for (const [story, number] of Object.entries(ROOFS)) {
          const id = (await get(`/own-stations?search=${number}`)).items[0]!.platformStationId;
          const { accounts } = await get(`/own-stations/${id}/accounts`);
          const bills = (await get(`/partner-bills?platformStationId=${id}`)).items.toReversed();
          roofs[story] = {
            paid: bills.map(({ paidAmount, raisedTo }) => `${paidAmount}${raisedTo ? ' raised' : ''}`),
            owed: accounts.flatMap(({ parts }) => parts.map(({ reason, amount }) => `${reason} ${amount}`)),
            prices: (await get(`/own-stations/${id}/rent-plan`)).rows.map(({ price }) => Number(price)),
          };
        }
        const paid = ['100.00', '100.00'];
        expect(roofs).to.deep.equal({
          sold: { paid, owed: ['GOT_FOR_OTHER_OWNER -100.00', 'PAID_TO_OTHER_OWNER 100.00'], prices: [] },
          raised: { paid: ['0.00', '200.00 raised'], owed: [], prices: [] },
          overpaid: { paid, owed: ['BILL_OVERPAID -40.00'], prices: [] },
          planned: { paid, owed: [], prices: [1200] },
        });
        const account = alias(BankAccount, 'a');
        const { id } = await store.one(
          sql`SELECT ${pick(account, 'id')} FROM ${account} WHERE ${account.holder} = ${STORIES_COMPANY}`,
        );
        const lines = (await get(`/bank-lines?accountId=${id}`)).items;
        expect(lines.map(({ amount }) => amount)).to.have.members(['1000.00', '-800.00']);
      });

    if (hasStories)
      it('OWE-14 OVP-1 the July that a raise has paid is held when it is corrected, and the overpaid bill is in the inbox', async () => {
        const get = <Path extends string>(path: Path) => askControlOrThrow(running.address, 'GET', path);
        const { platformStationId } = (await get(`/own-stations?search=${ROOFS.raised}`)).items[0]!;
        const readJuly = async () =>
          (await get(`/partner-bills?platformStationId=${platformStationId}`)).items.at(-1)!;
        const { id: partnerBillId, acceptNo } = await readJuly();
        const verdict = {
          partnerBillId,
          acceptNo,
          partnerQueryStatus: 'VERIFIED',
          side: 'PLATFORM',
          reason: 'Ours is right',
        };
        await confirmingBills(verdict, (sent) =>
          askControlOrThrow(running.address, 'POST', '/verifications', sent),
        );
        expect(await readJuly()).to.include({ paymentStatus: 'PRE_RENT_FAILED', currentPayable: '0.00' });
        const line = (await get('/inbox')).lines.find(({ code }) => code === 'BILLS_OVERPAID');
        expect(line).to.include(OVERPAID[commit]!.inbox);
      });

    // In 0.5.0, an approved raise could lapse. The upgrade does not approve it again.
    const hasLapsedRaise = commit === '4d4edf3c';

    if (dump.some((text) => text.includes(PROPOSAL_PARTNER)))
      it('RUN-15 proposals with deductions and raises read as if they were entered today, and no more is payable', async () => {
        await finishWork();
        const get = <Path extends string>(path: Path) => askControlOrThrow(running.address, 'GET', path);
        const roofs: Record<string, string[]> = {};
        for (const [story, number] of Object.entries(PROPOSAL_ROOFS)) {
          const id = (await get(`/own-stations?search=${number}`)).items[0]!.platformStationId;
          const { accounts } = await get(`/own-stations/${id}/accounts`);
          const bills = (await get(`/partner-bills?platformStationId=${id}`)).items;
          const decisions = (await get(`/owner-decisions?platformStationId=${id}`)).items;
          roofs[story] = [
            ...bills
              .map(
                (one) =>
                  `${one.billYearMonth} ${one.paymentStatus}, paid ${one.paidAmount}${one.raisedTo ? `, raised to ${one.raisedTo}` : ''}`,
              )
              .sort(),
            ...accounts.flatMap(({ parts }) => parts.map(({ reason, amount }) => `${reason} ${amount}`)),
            ...decisions.map(({ kind, status }) => `${kind} ${status}`),
          ];
        }
        const [forgotten, paid] = ['2026-07 SETTLED, paid 0.00', '2026-08 PAID, paid 100.00'];
        const raised = '2026-08 PARTIALLY_PAID, paid 100.00, raised to 200.00';
        expect(roofs).to.deep.equal({
          deducted: ['2026-07 PAID, paid 70.00'],
          resent: [
            '2026-07 PAID, paid 100.00',
            '2026-08 PAYABLE, paid 0.00',
            'TO_PAY 10.00',
            'NOT_PROPOSED 90.00',
          ],
          rejected: ['2026-07 UNQUALIFIED, paid 0.00', paid, 'NOT_PROPOSED 100.00'],
          requested: [forgotten, paid, 'NOT_PROPOSED 100.00', 'PAY PENDING'],
          approved: [forgotten, raised, 'TO_PAY 100.00', 'PAY APPROVED'],
          lapsed: [
            forgotten,
            hasLapsedRaise ? paid : raised,
            '2026-09 PAYABLE, paid 0.00',
            'TO_PAY 100.00',
            hasLapsedRaise ? 'NOT_PROPOSED 100.00' : 'TO_PAY 100.00',
            'PAY APPROVED',
          ],
        });
      });

    if (dump.some((text) => text.includes(PROPOSAL_PARTNER)))
      it('OWE-16 the inbox asks about the paid month whose deduction nobody has verified', async () => {
        await finishWork();
        const get = <Path extends string>(path: Path) => askControlOrThrow(running.address, 'GET', path);
        const { items } = await get('/partner-bills?askedAgain=true');
        const proposals = items.filter(({ paymentBasis }) => paymentBasis === 'PROPOSAL');
        expect(proposals.map((one) => [one.partnerStationNo, one.billYearMonth])).to.deep.include([
          PROPOSAL_ROOFS.resent,
          '2026-07',
        ]);
        const line = (await get('/inbox')).lines.find(({ code }) => code === 'PAID_BILLS_CHANGED');
        expect(line?.count).to.equal(items.length);
      });

    if (dump.some((text) => text.includes(LEDGER_PARTNER)))
      it('IMP-3 IMP-15 the next ledger is read with the headings and answers that the release remembered', async () => {
        const { ask } = clientOf({ url: running.address, adminToken: ADMIN_TOKEN });
        const query = `kind=stations&partner=${LEDGER_PARTNER}&answers=likely`;
        const { id } = await ask(`/imports?${query}`, ledgerOf('KX-002', '示例户申').join('\n'));
        // A first month inside a quarter would raise a question (IMP-26).
        await ask(`/imports/${id}/checks`, { billFromMonth: '2026-07' });
        await askUntil(ask, `/imports/${id}`, ({ state }) => state !== 'CHECKING');
        const [{ outcome, message, values, changes }] = (await ask(`/imports/${id}/rows`)).items;
        expect([outcome, values.paymentCycle], message).to.deep.equal(['CREATED', 'THIS_QUARTER']);
        expect(changes.rentPlan[1]).to.match(/2024-12-31: 20 × 75.*2026-09-30: 20 × 60/s);
      });

    if (dump.some((text) => text.includes(DETAILS.village)))
      it('RUN-15 REG-5 the household’s details that the release has encrypted can be read', async () => {
        const { ask } = clientOf({ url: running.address, adminToken: ADMIN_TOKEN });
        const [{ platformStationId }] = (await ask(`/own-stations?search=${ROOFS.planned}`)).items;
        const path = `/own-stations/${platformStationId}/register/reveal`;
        const { village, address, people } = await ask(path, { reason: 'upgrade' });
        expect({ village, address, phone: people[0].phone }).to.deep.equal(DETAILS);
      });

    if (hasTable(tableName(StatementEntry).text))
      it('STM-2 the release’s statement goes on: when the work has ended, each bill is booked', async () => {
        await finishWork();
        const { stored, missing } = await compareWithBooking(store);
        expect(stored).to.have.length.above(100);
        // The demo has an account whose refresh fails on purpose, and only a refresh books a bill.
        const [bill, row] = [alias(PartnerBill, 'b'), alias(PushedRowPlace, 'w')];
        const skipped = await store.many(
          sql`SELECT ${pick(bill, 'rent')} FROM ${bill} JOIN ${placeOfBill(bill, row)}
               WHERE ${row.place} = ${Place.SKIPPED}`,
        );
        expect(missing.map(({ figures }) => figures.unverified)).to.have.members(
          skipped.map(({ rent }) => rent),
        );
      });
    else
      it('STM-6 the opening entry has each bill as a booking would, and begins the first statement', async () => {
        expect(opening.stored).to.have.length.above(100);
        expect(opening.missing.slice(0, 3)).to.deep.equal([]);
        const { closing } = addFigures(opening.stored.map(({ figures }) => figures));
        const { items, firstMonth } = await askControlOrThrow(running.address, 'GET', '/statement-lines');
        expect(items[0]).to.include({ month: firstMonth, figure: 'opening', amount: closing });
      });
  });

/** On another server, the numbers of orders skip ahead (IDS-3). */
function skippedAhead(row: string): string {
  return row.replace(/(?<=number":")\d+/, (number) => String(Number(number) + 1_000));
}

/** Loads the release's dump into a new database. */
async function restore(commit: string) {
  const name = `rooftally_test_${randomBytes(6).toString('hex')}`;
  const url = new URL(getStack().databaseUrl);
  const connection = await createConnection({
    uri: url.href,
    dateStrings: true,
    bigNumberStrings: true,
    supportBigNumbers: true,
  });
  await connection.query(`CREATE DATABASE ${name} DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin`);
  await connection.query(`USE ${name}`);
  for (const statement of readDump(commit)) await connection.query(statement);
  url.pathname = `/${name}`;
  return {
    rowsOf: async <Row>(text: string, values: unknown[] = []) =>
      (await connection.query(text, values))[0] as Row[],
    environment: {
      DATABASE_URL: url.href,
      REDIS_URL: getStack().redisUrl,
      ROOFTALLY_REDIS_PREFIX: name.replaceAll('_', '-'),
      ROOFTALLY_PORT: '0',
      ROOFTALLY_DRAIN_MS: '0',
      ROOFTALLY_LOG_LEVEL: 'silent',
      ROOFTALLY_ADMIN_TOKEN: ADMIN_TOKEN,
      ROOFTALLY_SCAN_INTERVAL_MS: '500',
      ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING,
    },
    async drop() {
      await connection.query(`DROP DATABASE ${name}`);
      await connection.end();
    },
  };
}

interface Table {
  readonly columns: string[];
  /** Each row as JSON. */
  readonly rows: string[];
}

/** @param earlier limits the reading to these tables and their columns */
async function readTables(
  { rowsOf }: Awaited<ReturnType<typeof restore>>,
  earlier?: Map<string, Table>,
): Promise<Map<string, Table>> {
  const tables = new Map<string, Table>();
  for (const name of earlier?.keys() ?? (await rowsOf<object>('SHOW TABLES')).flatMap(Object.values)) {
    const columns =
      earlier?.get(name)?.columns ??
      (await rowsOf<{ Field: string }>('SHOW COLUMNS FROM ??', [name])).map(({ Field }) => Field);
    const rows = await rowsOf('SELECT ?? FROM ??', [columns, name]);
    tables.set(name, { columns, rows: rows.map((row) => JSON.stringify(row)) });
  }
  return tables;
}
