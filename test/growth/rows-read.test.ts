/**
 * RUN-35: runs the benchmark's month for a small company, and two months for one that is five times as large. Counts
 * the rows that the database reads for every step, page and inspection rule.
 *
 * The statistics of the tables stay those of empty tables. So a plan that depends on them fails in every run, and not
 * only when MySQL happens to be late.
 */
import { expect } from 'chai';
import { AdminClient } from '../../bench/client.ts';
import { monthAt } from '../../bench/company-files.ts';
import { addStations, runMonth, type Watcher } from '../../bench/month.ts';
import { listRareWork } from '../../bench/rare-work.ts';
import { RARE_JOBS } from '../../bench/server-process.ts';
import { untilIdle } from '../../bench/wait.ts';
import { adminOpenApiDocument } from '../../src/control/openapi.ts';
import { entities } from '../../src/store/entities/all.ts';
import { JournalLine } from '../../src/store/entities/bank.ts';
import { PaymentHold } from '../../src/store/entities/installation.ts';
import { alias, sql, tableName } from '../../src/store/statement.ts';
import { countRowsRead } from '../support/database/rows-read.ts';
import { ADMIN_TOKEN, startTestSystem, type TestSystem } from '../support/system/rooftally.ts';

const journal = alias(JournalLine);

const SMALL = 250;
const LARGE = 5 * SMALL;

const BY_SIZE_MAX = 1.2;
const BY_AGE_MAX = 1.3;
/** For a whole step or page. The scheduler reads a few rows a second, and work takes longer on a busy machine. */
const NOISE_ROWS = 500;
/** A list over all months may read one entry for each stored bill. */
const ROWS_PER_EARLIER_BILL = { steps: 0, pages: 1 };

/** Progress and totals that pages ask for again and again. */
const POLLED = /^\/(imports|pushes|bulk-actions|payment-sessions|payment-orders)\/# after /;
const POLLED_ROWS_MAX = SMALL;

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
  // The figures are read every few seconds. `listRareWork` has their statements.
  const system = await startTestSystem({ isNew: true, skippedJobs: [...RARE_JOBS, 'read figures'] });
  try {
    const { store } = system;
    // Altering the table of the hold would look like a loaded dump.
    for (const table of entities.filter((one) => one !== PaymentHold))
      await store.change(sql`ALTER TABLE ${tableName(table)} STATS_AUTO_RECALC = 0`);
    const company = { api: new PatientClient(system), db: store, roofs };
    const rowsOfCounting = -(await countRowsRead(store)) + (await countRowsRead(store));
    const count = async (reads: Reads, name: string, work: () => Promise<unknown>) => {
      const before = await countRowsRead(store);
      await work();
      reads.set(name, ((await countRowsRead(store)) - before - rowsOfCounting) / roofs);
    };
    const all: MonthReads[] = [];
    for (let index = 0; index < months; index++) {
      const reads: MonthReads = { steps: new Map(), pages: new Map(), rareWork: new Map() };
      const watcher: Watcher = {
        step: (name, work) => count(reads.steps, name, work),
        async pages(after, paths) {
          for (const path of paths)
            await count(reads.pages, `${withoutValues(path)} after ${after}`, () =>
              company.api.text('GET', path),
            );
        },
      };
      if (index === 0) await addStations(company, watcher);
      await runMonth(company, monthAt(index), watcher);
      await watcher.pages('the month', listPathsWithoutParameters());
      for (const { name, run } of await listRareWork(store)) await count(reads.rareWork, name, run);
      all.push(reads);
      // The journal goes by the calendar, and the next month is not paid in the same calendar month.
      await store.change(
        sql`UPDATE ${journal} SET ${journal.day} = ${`${monthAt(index)}-28`}, ${journal.bookedMonth} = ${monthAt(index)}`,
      );
    }
    return all;
  } finally {
    await system.stop();
  }
}

/** A push in progress is added up for each request (COV-4), so its polls would make the count depend on time. */
class PatientClient extends AdminClient {
  readonly #system: TestSystem;

  constructor(system: TestSystem) {
    super(system.url, ADMIN_TOKEN);
    this.#system = system;
  }

  override async poll<Answer>(path: string, isInProgress: (answer: Answer) => boolean): Promise<Answer> {
    if (path.startsWith('/pushes/')) await untilIdle(this.#system.store);
    return super.poll(path, isInProgress);
  }
}

/** Ids and months differ between the runs. */
function withoutValues(path: string): string {
  return path.replaceAll(/\d[\d-]*/g, '#');
}

/** From the API's description, so that new lists are counted too. */
function listPathsWithoutParameters(): string[] {
  const { paths } = adminOpenApiDocument() as { paths: Record<string, { get?: object }> };
  return Object.entries(paths)
    .filter(([path, { get }]) => get !== undefined && !path.includes('{'))
    .map(([path]) => path.replace('/admin/api/v1', ''))
    .filter((path) => path !== '/lock-releases');
}
