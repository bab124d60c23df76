/**
 * Adds `state_version` to the tables of payments. It counts the changes of a row, for optimistic locking: each UPDATE
 * is conditional on the count that was read.
 */
import { Migration } from '@mikro-orm/migrations';

const TABLES = [
  'fi_resident_income_payment_order',
  'fi_resident_income_payment_order_version',
  'selection_submit_batch',
  'fi_resident_income_payment_audit_plan',
];

export class Migration20261217StateVersions extends Migration {
  override name = '20261217-state-versions';

  /** MySQL commits each DDL statement by itself. What an interrupted run has already done is skipped. */
  override isTransactional(): boolean {
    return false;
  }

  override async up(): Promise<void> {
    const done = await this.execute(
      `select table_name name from information_schema.columns
        where table_schema = database() and column_name = 'state_version'`,
    );
    const names = new Set(done.map(({ name }) => name));
    for (const table of TABLES)
      if (!names.has(table))
        this.addSql(`alter table ${table} add column state_version int not null default 0`);
  }
}
