/**
 * RUN-35: runs the benchmark's month for a small company, and two months for one that is five times as large. Counts
 * the rows that the database reads for every step, page and inspection rule.
 *
 * The statistics of the tables stay those of empty tables. So a plan that depends on them fails in every run, and not
 * only when MySQL happens to be late. Its estimates of tables and ranges still vary: a page that fails only now and then
 * has a statement whose join order or index is left to MySQL.
 */
import { expect } from 'chai';
import { setUpCompany, UNWATCHED, type Watcher } from '../../bench/company.ts';
import { closeMonth, payMonth } from '../../bench/month.ts';
import { GET_ROUTES, LEFT_OUT, listPaths } from '../../bench/pages.ts';
import { untilIdle } from '../../examples/errands/wait.ts';
import { entities } from '../../src/store/entities/all.ts';
import { PaymentHold } from '../../src/store/entities/installation.ts';
import { sql, tableName } from '../../src/store/statement.ts';
import { countRowsRead } from '../support/database/rows-read.ts';
import { startBenchServer } from './bench-server.ts';

/** The larger partner of the large company then has more bills than are added up for each request. */
const SMALL = 260;
const LARGE = 5 * SMALL;

const BY_SIZE_MAX = 1.2;
const BY_AGE_MAX = 1.3;
/** For a whole step or page. The scheduler reads a few rows a second, and work takes longer on a busy machine. */
const NOISE_ROWS = 500;
/** A list over all months may read one entry for each stored bill. */
const ROWS_PER_EARLIER_BILL = { steps: 0, pages: 1 };

/** Progress and totals that pages ask for again and again. */
const POLLED = /^\/(imports|pushes|bulk-actions|payment-sessions|payment-orders)\/# after /;
const POLLED_ROWS_MAX = 250;

/** They have all roofs or all payments of the year, so they are comparable only after a month's payments. */
const WHOLE_EXPORTS = GET_ROUTES.filter(({ path }) => /\/(household-ledger|tax-list)$/.test(path));

/** Rows read for each roof, by the name of what has read them. */
type Reads = Map<string, number>;
type MonthReads = Readonly<Record<'steps' | 'pages' | 'rareWork', Reads>>;

describe('growth: rows read in a larger and in a later month', function () {
  this.timeout(900_000);
  let small: MonthReads;
  let large: MonthReads;
  let later: MonthReads;

  before(async () => {
    [small] = (await measureCompany(SMALL, 1)) as [MonthReads];
    [large, later] = (await measureCompany(LARGE, 2)) as [MonthReads, MonthReads];
  });

  for (const [kind, title] of [
    ['steps', 'step'],
    ['pages', 'page or list'],
  ] as const) {
    it(`RUN-35 no ${title} reads more for each roof in a larger month`, () => {
      expect(listGrown(small[kind], large[kind], BY_SIZE_MAX)).to.deep.equal([]);
    });

    it(`RUN-35 no ${title} reads much more in the second month`, () => {
      expect(listGrown(large[kind], later[kind], BY_AGE_MAX, ROWS_PER_EARLIER_BILL[kind])).to.deep.equal([]);
    });
  }

  it('CON-2 every GET route is measured, except those that the benchmark names', () => {
    const asked = [...later.pages.keys()].map((name) => name.split(/[? ]/)[0]!);
    const isAsked = (route: string) =>
      asked.some((path) => new RegExp(`^${route.replace(/\{\w+\}/, '[^/]+')}$`).test(path));
    expect(
      GET_ROUTES.map(({ path }) => path).filter((path) => !LEFT_OUT.test(path) && !isAsked(path)),
    ).to.deep.equal([]);
  });

  it('RUN-35 the progress of an import, push, bulk action, selection or order costs a few rows', () => {
    const polled = [...later.pages].filter(([name]) => POLLED.test(name));
    expect(polled).to.have.length.at.least(5);
    expect(polled.filter(([, perRoof]) => perRoof * LARGE > POLLED_ROWS_MAX)).to.deep.equal([]);
  });

  it('RUN-35 INV-1 no inspection rule or monitoring figure reads more for each roof in a larger month', () => {
    expect(listGrown(small.rareWork, large.rareWork, BY_SIZE_MAX)).to.deep.equal([]);
  });

  it('RUN-35 INV-1 with twice as many stored bills, an inspection rule reads at most twice as much', () => {
    expect(listGrown(large.rareWork, later.rareWork, 2)).to.deep.equal([]);
  });
});

/** @param reads of the large company */
function listGrown(base: Reads, reads: Reads, factorMax: number, morePerRoof = 0): string[] {
  expect(reads).to.not.be.empty;
  return [...reads]
    .filter(([name]) => base.has(name))
    .filter(([name, perRoof]) => perRoof > base.get(name)! * factorMax + morePerRoof + NOISE_ROWS / LARGE)
    .map(([name, perRoof]) => `${name}: ${base.get(name)!.toFixed(1)} and ${perRoof.toFixed(1)} rows a roof`);
}

async function measureCompany(roofs: number, months: number): Promise<MonthReads[]> {
  await using server = await startBenchServer();
  const { store, api, call } = server;
  // Altering the table of the hold would look like a loaded dump.
  for (const table of entities.filter((one) => one !== PaymentHold))
    await store.change(sql`ALTER TABLE ${tableName(table)} STATS_AUTO_RECALC = 0`);
  const rowsOfCounting = -(await countRowsRead(store)) + (await countRowsRead(store));
  const all = Array.from(
    { length: months },
    (): MonthReads => ({ steps: new Map(), pages: new Map(), rareWork: new Map() }),
  );
  let reads = all[0]!;
  const count = async (kind: keyof MonthReads, name: string, work: () => Promise<unknown>): Promise<void> => {
    const before = await countRowsRead(store);
    await work();
    const after = await countRowsRead(store);
    // The server's sum is sometimes too high for a moment, and then falls. Such a measurement says nothing.
    if (kind === 'pages' && after < before) return count(kind, name, work);
    reads[kind].set(name, (after - before - rowsOfCounting) / roofs);
  };
  // The counter is the whole server's, so a job's rows would be charged to a page or rule.
  const pauseJobs = async () => {
    await call('pauseScheduler', true);
    await untilIdle(store);
    return { [Symbol.asyncDispose]: () => call('pauseScheduler', false) };
  };
  const watcher: Watcher = {
    step: (name, parts) => count('steps', name, () => UNWATCHED.step(name, parts)),
    async pages(after, paths) {
      await using _paused = await pauseJobs();
      for (const path of paths) {
        const name = `${withoutValues(path)} after ${after}`;
        // An hour has passed since the step, so the first request renews stored totals (PAY-18).
        if (POLLED.test(name)) await count('pages', `first ${name}`, () => api.text('GET', path));
        await count('pages', name, () => api.text('GET', path));
      }
    },
  };
  const company = await setUpCompany(server, roofs, watcher);
  for (const index of all.keys()) {
    reads = all[index]!;
    const paid = await payMonth(company, index, watcher);
    for (const name of await call('listRareWork')) {
      await using _paused = await pauseJobs();
      await count('rareWork', name, () => call('runRareWork', name));
    }
    await closeMonth(company, paid, watcher);
    await watcher.pages!('the month', await listPaths(company, WHOLE_EXPORTS, index, paid.subjects));
  }
  return all;
}

/** Ids and months differ between the runs. */
function withoutValues(path: string): string {
  return path.replaceAll(/\d[\d-]*/g, '#');
}
