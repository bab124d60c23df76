/**
 * MySQL can skip a page of an index that it merges while a statement reads the index backwards. The race cannot be
 * provoked at will, so this test asks InnoDB when it would merge.
 */
import { expect } from 'chai';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { plain } from '../support/database/plain-sql.ts';

const LIST_INDEXES = [
  'idx_bank_account_import',
  'idx_bill_lock_list',
  'idx_difference_list',
  'idx_partner_bill_list',
  'idx_platform_bill_list',
  'idx_snapshot_list',
];

describe('store: lists that are read backwards', () => {
  let testStore: TestStore;
  before(async () => {
    testStore = await openTestStore();
  });
  after(() => testStore.drop());

  it('CON-3 InnoDB does not merge the pages of a list whose rows change in bulk', async () => {
    const { store } = testStore;
    const { version } = await store.one(plain<{ version: string }>('SELECT VERSION() version'));
    const views = `information_schema.${/MariaDB/.test(version) ? 'innodb_sys' : 'innodb'}`;
    const query = `SELECT i.name name FROM ${views}_indexes i JOIN ${views}_tables t USING (table_id)
                    WHERE SUBSTRING_INDEX(t.name, '/', 1) = DATABASE() AND i.merge_threshold = 1`;
    const unmerged = await store.many(plain<{ name: string }>(query));
    expect(unmerged.map((index) => index.name)).to.include.members(LIST_INDEXES);
  });
});
