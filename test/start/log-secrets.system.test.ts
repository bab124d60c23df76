/** Errors in the output and in the database contain no passwords and no data of households. */

import { randomBytes } from 'node:crypto';
import { expect } from 'chai';
import { Redis } from 'ioredis';
import type { Stack } from '../../src/stack/embedded-stack.ts';
import { AS, row, sql } from '../../src/store/statement.ts';
import { fetchMetrics } from '../support/api/metrics.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { plain } from '../support/database/plain-sql.ts';
import { PartnerAccounts, PushedRows } from '../support/database/tables.ts';
import { listTasks } from '../support/engine/tasks.ts';
import { TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { makeRoofs, type Roofs } from '../support/rows/roofs.ts';
import { getStack } from '../support/run/servers.ts';
import { removeSmallStack, startSmallStack } from '../support/servers/small-stack.ts';
import { ADMIN_TOKEN, push, until } from '../support/system/rooftally.ts';
import { type Served, serve, untilStarted } from '../support/system/served.ts';

/** A module that causes the unhandled error "no user '<TEST_SECRET>'" once the server is running. */
const UNCAUGHT_ERROR = new URL('../support/system/uncaught-error.ts', import.meta.url).href;
const INSTANCE = 'secrets';
const USER = 'served';
const DEADLINE_MS = 60_000;
const HOUSEHOLD = "Zhang O'Sanfeng";
const AMOUNT = '7391.57';
const PINO_WARN_LEVEL = 40;

describe('no secrets in the log and in stored errors', function () {
  this.timeout(240_000);
  let stack: Stack;
  let redis: Redis;
  let testStore: TestStore;
  /** All passwords that the tests have used. None of them may appear in any output. */
  const passwords: string[] = [];
  const makePassword = () => {
    const password = `pass-${randomBytes(8).toString('hex')}`;
    passwords.push(password);
    return password;
  };

  before(async () => {
    stack = await startSmallStack(INSTANCE, { databaseUrl: getStack().databaseUrl });
    passwords.push(new URL(stack.redisUrl).password);
    redis = new Redis(stack.redisUrl);
    testStore = await openTestStore();
    await testStore.store.change(plain(`CREATE USER ${USER} IDENTIFIED BY '${makePassword()}'`));
    await testStore.store.change(plain(`GRANT ALL PRIVILEGES ON *.* TO ${USER}`));
  });
  after(async () => {
    redis.disconnect();
    await testStore.store.change(plain(`DROP USER ${USER}`));
    await testStore.drop();
    await stack.stop();
    removeSmallStack(INSTANCE);
  });

  /** Gives the database user a new password, and returns the settings of a process that uses it. */
  async function environment(): Promise<Record<string, string>> {
    const url = new URL(testStore.databaseUrl);
    url.username = USER;
    url.password = makePassword();
    await testStore.store.change(plain(`ALTER USER ${USER} IDENTIFIED BY '${url.password}'`));
    return {
      DATABASE_URL: url.href,
      REDIS_URL: stack.redisUrl,
      ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING,
      ROOFTALLY_REDIS_PREFIX: `test-${randomBytes(6).toString('hex')}`,
      ROOFTALLY_PORT: '0',
      ROOFTALLY_ADMIN_TOKEN: ADMIN_TOKEN,
      ROOFTALLY_DRAIN_MS: '0',
      ROOFTALLY_SCAN_INTERVAL_MS: '100',
    };
  }

  const expectNoSecret = (text: string) => {
    for (const secret of [...passwords, 'Sanfeng', AMOUNT])
      expect(text.includes(secret), `${secret} in ${excerpt(text, secret)}`).to.equal(false);
  };
  const untilLogged = (served: Served, what: RegExp) =>
    until(`the process to say ${what}`, DEADLINE_MS, async () => (what.test(served.output()) ? true : null));

  for (const [name, server] of [
    ['DATABASE_URL', 'MySQL'],
    ['REDIS_URL', 'Redis'],
  ] as const) {
    it(`RUN-1 a wrong password for ${server}: the process exits and names ${name}, without any password`, async () => {
      const given = await environment();
      const url = new URL(given[name]!);
      url.password = makePassword();
      const served = serve({ ...given, [name]: url.href });
      expect(await served.exited).to.equal(1);
      expect(served.output()).to.match(new RegExp(`rejected the connection.*${name}`));
      expectNoSecret(served.output());
    });
  }

  describe('a running server', () => {
    let served: Served;
    let address: string;
    let roofs: Roofs;
    before(async () => {
      served = serve(await environment());
      address = await untilStarted(served);
      roofs = await makeRoofs(testStore.store, { stations: 2, months: ['2026-01'] });
    });
    after(async () => {
      served.child.kill('SIGKILL');
      await served.exited;
    });
    const pushHouseholds = () =>
      push(
        address,
        roofs.partner.key,
        roofs.pushOf(() => ({ rent: AMOUNT })).map((station) => ({ ...station, householdName: HOUSEHOLD })),
      );

    it('RUN-1 the log of a push with one bill does not contain the amount', async () => {
      const station = roofs.pushOf(() => ({ rent: AMOUNT }), [0]);
      const { body } = await push(address, roofs.partner.key, station);
      await untilLogged(served, new RegExp(`"pushId":"${body.pushId}".*"push complete"`));
      expectNoSecret(served.output());
    });

    it('RUN-1 if the database refuses a row while a push is accepted, neither name nor amount is logged', async () => {
      await testStore.store.change(
        sql`ALTER TABLE ${PushedRows} RENAME COLUMN ${PushedRows.householdName} TO gone`,
      );
      try {
        expect((await pushHouseholds()).status).to.be.at.least(500);
        await untilLogged(served, /Unknown column/);
      } finally {
        await testStore.store.change(
          sql`ALTER TABLE ${PushedRows} RENAME COLUMN gone TO ${PushedRows.householdName}`,
        );
      }
      expectNoSecret(served.output());
    });

    it('RUN-1 if the database refuses a row while a station is written, neither is stored or logged', async () => {
      const { store } = testStore;
      const table = 'fi_customer_account_partner';
      // The name's column becomes an integer, so MySQL refuses the row with an error that quotes the name.
      await store.change(sql`UPDATE ${plain(table)} SET ${PartnerAccounts.householdName} = NULL`);
      await store.change(sql`ALTER TABLE ${plain(table)} MODIFY ${PartnerAccounts.householdName} INT NULL`);
      const { body } = await pushHouseholds();
      const failed = await until('a task to fail', DEADLINE_MS, async () => {
        const [task] = await listTasks(store, { pushId: body.pushId, errorMessage: sql`IS NOT NULL` });
        return task ?? null;
      });
      expect(failed.errorMessage).to.match(/^Incorrect integer value: .*household_name/);
      await store.change(
        sql`ALTER TABLE ${plain(table)} MODIFY ${PartnerAccounts.householdName} varchar(64) NULL`,
      );
      expectNoSecret(await storedErrors(testStore));
      expectNoSecret(served.output());
    });

    it('RUN-1 if the passwords change while the server is running, it logs the refusal without any password', async () => {
      await testStore.store.change(plain(`ALTER USER ${USER} IDENTIFIED BY '${makePassword()}'`));
      await redis.config('SET', 'requirepass', makePassword());
      await redis.call('CLIENT', 'KILL', 'TYPE', 'normal', 'SKIPME', 'yes');
      // The process keeps its connections, and MySQL checks a password only for a new one.
      const sessions = await testStore.store.many(
        sql`SELECT id ${AS.text('id')} FROM information_schema.processlist WHERE user = ${USER}`,
      );
      for (const { id } of sessions) await testStore.store.change(sql`KILL ${Number(id)}`).catch(() => {});
      await untilLogged(served, /WRONGPASS/);
      await untilLogged(served, /Access denied/);
      expectNoSecret(served.output());
      await redis.config('SET', 'requirepass', new URL(stack.redisUrl).password);
    });
  });

  it('RUN-1 an uncaught error ends the process, and its output contains no secrets either', async () => {
    const more = { NODE_OPTIONS: `--import=${UNCAUGHT_ERROR}`, TEST_SECRET: makePassword() };
    const served = serve({ ...(await environment()), ...more });
    expect(await served.exited).to.equal(1);
    expect(served.output()).to.include("no user '…'");
    expectNoSecret(served.output());
  });

  it('RUN-2 if Redis refuses writes, each error is logged once, and then how often it was repeated', async () => {
    const served = serve(await environment());
    const address = await untilStarted(served);
    const roofs = await makeRoofs(testStore.store, { stations: 3, months: ['2026-01'] });
    await redis.config('SET', 'maxmemory', '1');
    try {
      expect((await push(address, roofs.partner.key, roofs.pushOf())).status).to.equal(202);
      const before = await countScans(address);
      await until('twenty scans to find that work', DEADLINE_MS, async () =>
        (await countScans(address)) >= before + 20 ? true : null,
      );
      const lines = warningsAndErrorsOf(served);
      expect(lines.length, 'logged errors').to.be.greaterThan(0);
      expect(lines.map(textWithoutNumbers).filter((text, at, all) => all.indexOf(text) !== at)).to.deep.equal(
        [],
      );
      served.child.kill('SIGTERM');
      expect(await served.exited).to.equal(0);
      const counted = warningsAndErrorsOf(served).filter((line) => Number(line.times) > 0);
      expect(counted.length, 'logged repetitions').to.be.greaterThan(0);
      for (const { msg, times } of counted)
        expect(msg).to.match(new RegExp(`: ${times} more times in the last`));
    } finally {
      await redis.config('SET', 'maxmemory', '0');
      served.child.kill('SIGKILL');
    }
  });
});

interface LogLine {
  readonly level: number;
  readonly msg: string;
  readonly where?: unknown;
  readonly times?: number;
  readonly err?: { readonly message: string };
}

function warningsAndErrorsOf(served: Served): LogLine[] {
  const lines = served
    .output()
    .split('\n')
    .filter((line) => line.startsWith('{') && line.endsWith('}'));
  return lines.map((line) => JSON.parse(line) as LogLine).filter(({ level }) => level >= PINO_WARN_LEVEL);
}

/** Lines that differ only in numbers get the same text. */
function textWithoutNumbers({ msg, where, err }: LogLine): string {
  return JSON.stringify([msg, where, err?.message]).replaceAll(/\d+/g, '#');
}

async function countScans(address: string): Promise<number> {
  const text = await fetchMetrics(address);
  return Number(/^rooftally_scan_seconds_count (\d+)/m.exec(text)?.[1] ?? 0);
}

/** Returns the content of all columns for errors, reasons and results, as one text. */
async function storedErrors({ store }: TestStore): Promise<string> {
  const columns = await store.many(
    row<{ table: string; column: string }>(
      sql`SELECT table_name \`table\`, column_name \`column\` FROM information_schema.columns
           WHERE table_schema = DATABASE() AND column_name REGEXP 'error|fail|reason|result|message'`,
    ),
  );
  const texts: string[] = [];
  for (const { table, column } of columns) {
    const rows = await store.many(
      plain(`SELECT DISTINCT ${column} text FROM ${table} WHERE ${column} IS NOT NULL`),
    );
    texts.push(JSON.stringify(rows));
  }
  return texts.join('\n');
}

function excerpt(text: string, secret: string): string {
  const at = text.indexOf(secret);
  return text.slice(Math.max(0, at - 200), at + 100);
}
