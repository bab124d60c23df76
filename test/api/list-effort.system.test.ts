/**
 * A list of bills reads only about as many rows as it shows, however old these are. MySQL counts the rows that are
 * read.
 */
import { expect } from 'chai';
import { IncomeDifference } from '../../src/store/entities/difference.ts';
import { AS, alias, row, sql } from '../../src/store/statement.ts';
import type { ControlPlane } from '../support/api/control-plane.ts';
import { startControlPlane } from '../support/api/control-plane.ts';
import type { TestStore } from '../support/database/database.ts';
import { countRowsRead } from '../support/database/rows-read.ts';
import {
  type AnyTable,
  Differences,
  Locks,
  PartnerAccounts,
  PartnerBills,
  PlatformBills,
  Snapshots,
} from '../support/database/tables.ts';
import { makeEngine, openToyStore } from '../support/engine/engine.ts';
import { type AnyColumns, insertRows, makePartner, type OnlyColumns } from '../support/rows/factory.ts';

const d = alias(IncomeDifference, 'd');

const ROWS = 6_000;
const OLD_ROWS = 60;
const PAGE = 50;
/** For each row of a page: its key, the row itself, names and notes. The number must not grow with the table. */
const READS_MAX = PAGE * 16;

describe('control: number of rows that lists read', () => {
  let testStore: TestStore;
  let plane: ControlPlane;
  let oldest: string;
  let other: string;

  before(async () => {
    testStore = await openToyStore({ isNew: true });
    plane = await startControlPlane({ engine: makeEngine(testStore.store).engine });
    oldest = (await makePartner(testStore.store)).partnerOrgId;
    other = (await makePartner(testStore.store)).partnerOrgId;
    await fillTables(fill);
  });
  after(async () => {
    await plane.close();
    await testStore.drop();
  });

  /** Inserts a few rows of one partner, in old months, and then many rows of another partner. */
  const fill: Fill = async (table, columns) => {
    const rows = Array.from({ length: ROWS }, (_, index) => {
      const isOld = index < OLD_ROWS;
      const month = isOld ? `2020-0${1 + (index % 6)}` : `202${1 + (index % 5)}-0${1 + (index % 9)}`;
      return columns({ index, partner: isOld ? oldest : other, month });
    });
    await insertRows(testStore.store, table, rows);
    // MySQL would renew the statistics by itself, but up to some seconds later.
    await testStore.store.many(sql`ANALYZE TABLE ${table}`);
  };

  const readsOf = async (path: string) => {
    // When MySQL opens a table for the first time, it counts the reads of the table's definition too.
    await plane.ask('GET', path);
    await testStore.store.change(sql`FLUSH STATUS`);
    const before = await countRowsRead(testStore.store);
    const { status, body } = await plane.ask('GET', path);
    expect(status, path).to.equal(200);
    return { reads: (await countRowsRead(testStore.store)) - before, body };
  };

  for (const list of ['differences', 'partner-bills', 'platform-bills', 'snapshots', 'locks']) {
    it(`CON-2 /${list} filtered by the partner with the oldest rows`, async () => {
      const first = await readsOf(`/${list}?partnerOrgId=${oldest}&limit=${PAGE}`);
      expect(first.body.items).to.have.length(PAGE);
      expect(first.reads).to.be.at.most(READS_MAX);
      const second = await readsOf(
        `/${list}?partnerOrgId=${oldest}&limit=${PAGE}&cursor=${first.body.nextCursor}`,
      );
      expect(second.body.items).to.have.length(OLD_ROWS - PAGE);
      expect(second.body.nextCursor).to.equal(null);
      expect(second.reads).to.be.at.most(READS_MAX);
      const ids = [...first.body.items, ...second.body.items].map((item: { id: string }) => item.id);
      expect(new Set(ids).size).to.equal(OLD_ROWS);
    });

    it(`CON-2 /${list} filtered by the oldest months, for all partners`, async () => {
      for (const query of ['monthTo=2020-12', 'billYearMonth=2020-01', '']) {
        const { reads, body } = await readsOf(`/${list}?${query}&limit=10`);
        expect(body.items, query).to.have.length(10);
        expect(reads, query).to.be.at.most(READS_MAX);
      }
    });
  }

  it('CON-2 a rare status is found with the index alone, and only the shown rows are read', async () => {
    const rare = await testStore.store.one(
      sql`SELECT MIN(${Differences.id}) ${AS.text('id')} FROM ${Differences}`,
    );
    await testStore.store.change(
      sql`UPDATE ${Differences} SET ${Differences.status} = 'MISMATCHED', ${Differences.diffRent} = -150
           WHERE ${Differences.id} = ${rare.id}`,
    );
    // `diffAtLeast` compares with `rentDifference`, which is `diffRent` without its sign.
    for (const query of ['status=MISMATCHED', 'diffAtLeast=100', 'diffAtLeast=150.00']) {
      const { body } = await readsOf(`/differences?${query}`);
      expect(
        body.items.map((item: { id: string }) => item.id),
        query,
      ).to.deep.equal([rare.id]);
    }
    expect((await readsOf('/differences?diffAtLeast=150.01')).body.items).to.deep.equal([]);
    const [plan] = await testStore.store.many(
      row<{ Extra: string }>(
        sql`EXPLAIN FORMAT=TRADITIONAL
       SELECT ${Differences.shareMonth}, ${Differences.partnerOrgId}, ${Differences.id}
         FROM ${d} FORCE INDEX (idx_difference_list)
        WHERE ${d.status} = 'MISMATCHED' AND ${d.rentDifference} >= 100
        ORDER BY ${Differences.shareMonth} DESC, ${Differences.partnerOrgId} DESC,
              ${Differences.id} DESC LIMIT 51`,
      ),
    );
    expect(plan!.Extra).to.contain('Using index').and.not.contain('filesort');
  });
});

interface Row {
  readonly index: number;
  readonly partner: string;
  readonly month: string;
}

type Fill = <Table extends AnyTable, Made extends AnyColumns>(
  table: Table,
  columns: (row: Row) => OnlyColumns<Table, Made>,
) => Promise<void>;

async function fillTables(fill: Fill): Promise<void> {
  await fill(Differences, ({ index, partner, month }) => ({
    partner_org_id: partner,
    station_id: index + 1,
    share_month: month,
    project_company_id: 1,
    status: 'MATCHED',
  }));
  await fill(PartnerAccounts, ({ index, partner }) => ({
    id: index + 1,
    partner_org_id: partner,
    partner_station_no: `S${index}`,
    push_id: 1,
    accept_no: 1,
  }));
  await fill(PartnerBills, ({ index, partner, month }) => ({
    customer_account_id: index + 1,
    partner_org_id: partner,
    bill_year_month: month,
    rent: '1.00',
    push_id: 1,
    push_row_no: index,
    accept_no: 1,
    content_hash: '0'.repeat(64),
    last_push_time: '2026-01-01',
    partner_query_status: 'NOT_VERIFIED',
  }));
  await fill(PlatformBills, ({ index, partner, month }) => ({
    customer_account_id: index + 1,
    partner_org_id: partner,
    small_station_id: index + 1,
    bill_year_month: month,
    rent: '1.00',
  }));
  await fill(Snapshots, ({ index, partner, month }) => ({
    partner_org_id: partner,
    platform_station_id: index + 1,
    bill_year_month: month,
  }));
  await fill(Locks, ({ index, partner, month }) => ({
    lock_key: `k${index}`,
    lock_status: 'RELEASED',
    platform_station_id: index + 1,
    bill_year_month: month,
    partner_org_id: partner,
    payment_order_id: 1,
    session_id: 1,
    submit_attempt: 1,
    data_version: 1,
  }));
}
