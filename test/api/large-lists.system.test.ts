/**
 * CON-2: reads the first page of every list, with every filter, in a company with half a million bills. The lists and
 * their filters are taken from the API's description, so that new ones are tested too. The test limits how many rows
 * the database reads; the full run also limits and records how long each page takes.
 */
import { expect } from 'chai';
import { rules } from '../../src/actions/inspection/all.ts';
import { inspect } from '../../src/actions/inspection/inspect.ts';
import { countDueMonths } from '../../src/actions/overview/jobs/count-months.ts';
import { consoleOpenApiDocument } from '../../src/control/openapi.ts';
import { type ControlPlane, startControlPlane } from '../support/api/control-plane.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { countRowsRead } from '../support/database/rows-read.ts';
import { ProjectCompanies } from '../support/database/tables.ts';
import { makeEngine } from '../support/engine/engine.ts';
import { insertRow } from '../support/rows/factory.ts';
import { type LargeWorld, makeLargeWorld } from '../support/rows/large-world.ts';
import { givePayingAccounts } from '../support/rows/payees.ts';
import { noteFigure } from '../support/run/figures.ts';
import { FULL_RUN, sizeOf } from '../support/run/full-run.ts';

const BILLS = sizeOf({ short: 6_000, full: 500_000 });
/**
 * The database may scan one narrow index, which takes a few tenths of a second for half a million rows, and read some
 * more rows for each row that is shown.
 */
const READS_MAX = 8_000 + BILLS * 1.2;
/** The ledger's export has no pages: it is one file with all roofs. */
const LEDGER_READS_PER_ROOF = 30;
/** The forecast reads every roof and open item. The accounting summary reads a year's bills. */
const REPORT_READS = { perRoof: 10, perBill: 3 };

const PAGE_MS_MAX = 1_000;
/** A page that is followed by another must be full. */
const PAGE_ROWS = 50;

/** The number of stations in the station selection that is used as a filter. */
const SELECTED = sizeOf({ short: 50, full: 1_000 });

const SOME_TIME = '2026-12-01T00:00:00Z';

/** Values for the filters whose values the API's description does not list: an old one and a common one. */
const VALUES: Readonly<Record<string, readonly string[]>> = {
  accountId: ['1'],
  actor: ['Chen', 'Lin'],
  action: ['PARTNER_CREATE', 'BILL_VERIFICATION'],
  billYearMonth: ['2020-01', '2026-10'],
  bookedMonth: ['2026-10'],
  businessKey: ['key-1'],
  callbackId: ['1'],
  code: ['PSB:1:S0'],
  diffAtLeast: ['100'],
  differenceId: ['1'],
  earnedIn: ['2020-01', '2026-10'],
  fromMonth: ['2026-10'],
  holder: ['Lin'],
  idempotencyKey: ['key-1'],
  importId: ['1'],
  including: ['2020-01'],
  inMonthsOfOrder: ['1'],
  matchId: ['1'],
  month: ['2020-01', '2026-10'],
  monthFrom: ['2026-06'],
  monthTo: ['2020-12'],
  order: ['RIPO-1', 'RT7K2M9QX4B1ZD'],
  orderBillId: ['1'],
  orderBillIds: ['1,2'],
  paidMonth: ['2026-10'],
  partnerBillId: ['1'],
  partnerBillIds: ['1,2'],
  partnerOrgId: ['1', '2'],
  partnerStationNo: ['S1'],
  paymentOrderId: ['1'],
  paymentOrderVersionId: ['1'],
  projectCompanyId: ['1'],
  projectCompanyIds: ['1'],
  platformStationId: ['2'],
  pushId: ['1'],
  reason: ['NO_PLATFORM_STATION'],
  rule: ['TASK_STUCK'],
  runId: ['1'],
  sameNumberAs: ['1'],
  search: ['Partner 1'],
  startedBy: ['Lin'],
  stationId: ['1'],
  stationSelection: ['1'],
  target: ['1'],
  to: ['2026-10'],
  township: ['杏花镇'],
  type: ['PARTNER_STATION_BILL'],
  village: ['东村'],
};
/** The value for the parameter in each path. Other paths get the id 1. */
const IN_PATHS: Readonly<Record<string, string>> = {
  '/tasks/{code}': 'PSB:1:S0',
  '/station-selections/{id}': '1',
  '/import-kinds/{kind}/template': 'bills',
};

interface Parameter {
  readonly in: string;
  readonly name: string;
  readonly schema?: { readonly enum?: readonly string[]; readonly format?: string };
}

describe('control: lists of a large company', function () {
  this.timeout(3_600_000);
  let testStore: TestStore;
  let plane: ControlPlane;
  let world: LargeWorld;

  before(async () => {
    testStore = await openTestStore({}, { isNew: true });
    world = await makeLargeWorld(testStore.store, BILLS);
    await insertRow(testStore.store, ProjectCompanies, { id: 1, name: 'Project company 1' });
    await givePayingAccounts(testStore.store, ['1']);
    const inspectByHand = () => inspect(testStore.store, [], { trigger: 'HAND' });
    await inspectByHand();
    // As the scheduler does within seconds.
    await countDueMonths(testStore.store);
    plane = await startControlPlane({
      engine: makeEngine(testStore.store).engine,
      inspection: { rules, inspectByHand },
    });
    const every = Math.floor(world.stations / SELECTED);
    const text = Array.from({ length: SELECTED }, (_, at) => `S${at * every}`).join('\n');
    const { status, body } = await plane.ask('POST', '/station-selections', { text });
    expect([status, body.stationSelection]).to.deep.equal([201, '1']);
  });
  after(async () => {
    await plane.close();
    await testStore.drop();
  });

  for (const [path, parameters] of described()) {
    it(`CON-2 GET ${path}`, async () => {
      const slow: string[] = [];
      let longest = { ms: 0, query: '' };
      for (const query of queriesOf(parameters)) {
        const { ms, reads, isList } = await measure(`${path}?${query}`);
        if (ms > longest.ms) longest = { ms, query };
        if (
          reads > readsMaxOf(path) ||
          (FULL_RUN && (isList || ['/today', '/inbox'].includes(path)) && ms >= PAGE_MS_MAX)
        )
          slow.push(`${query}: ${reads} rows, ${Math.round(ms)} ms`);
      }
      if (FULL_RUN)
        noteFigure(
          `slowest first page of ${path}, ms`,
          `${Math.round(longest.ms)} (${longest.query || 'no filter'})`,
        );
      expect(slow).to.deep.equal([]);
    });
  }

  function readsMaxOf(path: string): number {
    if (path === '/household-ledger') return world.stations * LEDGER_READS_PER_ROOF;
    const isWhole = /^\/reports\/(cash-forecast|accounting-summary)/.test(path);
    return isWhole ? world.stations * REPORT_READS.perRoof + BILLS * REPORT_READS.perBill : READS_MAX;
  }

  const measure = async (path: string) => {
    const before = await countRowsRead(testStore.store);
    const from = performance.now();
    const { status, text, body } = await plane.ask('GET', path);
    const ms = performance.now() - from;
    expect(status, `${path} ${text.slice(0, 300)}`).to.equal(200);
    const isList = Array.isArray(body?.items);
    if (isList && body.nextCursor) expect(body.items.length, `rows of ${path}`).to.be.at.least(PAGE_ROWS);
    return { ms, isList, reads: (await countRowsRead(testStore.store)) - before };
  };
});

/** The GET routes of the OpenAPI document, with a value filled in for the parameter in their path. */
function described(): [path: string, parameters: readonly Parameter[]][] {
  const { paths } = consoleOpenApiDocument() as {
    paths: Record<string, { get?: { parameters?: readonly Parameter[] } }>;
  };
  return Object.entries(paths).flatMap(([path, { get }]) => {
    const under = path.replace('/admin/api/v1', '');
    // Leases, workers and late answers are in Redis. The test data contains no bulk actions, imports or payment lists.
    if (get === undefined || /^\/(leases|workers|late-answers)/.test(under)) return [];
    if (/^\/(bulk-actions|imports)\/\{id\}/.test(under)) return [];
    // `test/growth/transfers.system.test.ts` counts the rows of bank files.
    if (/\/(payment-list(\/payments)?|bank-files)$/.test(under)) return [];
    // These need a village or a transfer, which the test data lacks. `bench/reports.ts` counts their rows.
    if (/^\/reports\/(village-list|transfer-trail\/file)/.test(under)) return [];
    const value = IN_PATHS[under] ?? '1';
    return [[under.replace(/\{\w+\}/, encodeURIComponent(value)), get.parameters ?? []]];
  });
}

/** Queries without a filter, with each filter alone, and with each filter and the partner whose rows are the oldest. */
function queriesOf(parameters: readonly Parameter[]): string[] {
  const filters = parameters.filter(
    (one) => one.in === 'query' && !['cursor', 'limit', 'format', 'lang'].includes(one.name),
  );
  const alone = filters.flatMap(({ name, schema }) => {
    const values = schema?.format === 'date-time' ? [SOME_TIME] : (schema?.enum ?? VALUES[name]);
    if (values === undefined) throw new Error(`say in VALUES what the filter ${name} is asked for`);
    return values.map((value) => `${name}=${encodeURIComponent(value)}`);
  });
  const ofPartner = alone.filter((one) => !one.startsWith('partnerOrgId='));
  const hasPartner = filters.some(({ name }) => name === 'partnerOrgId');
  const withOldest = hasPartner ? ofPartner.map((one) => `${one}&partnerOrgId=1`) : [];
  // Only the platform's accounts can be filtered by a platform station.
  const sided = (query: string) =>
    query.includes('platformStationId') && isSided(filters) ? `${query}&side=PLATFORM` : query;
  return ['', ...alone, ...withOldest].map(sided).map(withTarget);
}

/** The kind of a target is only asked for together with a target. */
function withTarget(query: string): string {
  return query.includes('subjectKind=') ? `${query}&target=1` : query;
}

function isSided(filters: readonly Parameter[]): boolean {
  return filters.some(({ name }) => name === 'side');
}
