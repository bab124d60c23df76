/**
 * Removes indexes that no statement uses, and that each cost a write for every bill or station. No earlier release
 * names them in a hint, so its processes keep working during an upgrade.
 */
import { Migration } from '@mikro-orm/migrations';

const INDEXES = [
  { table: 'fi_customer_bill', name: 'idx_platform_bill_sums' },
  { table: 'fi_customer_account_partner_log', name: 'idx_account_log' },
  { table: 'fi_resident_income_payment_order_bill', name: 'idx_order_bill_partner_bill' },
];

export class Migration20261228UnusedIndexes extends Migration {
  override name = '20261228-unused-indexes';

  /** MySQL commits each DDL statement by itself. Indexes that are already gone are skipped. */
  override isTransactional(): boolean {
    return false;
  }

  override async up(): Promise<void> {
    for (const { table, name } of INDEXES) {
      const found = await this.execute(
        `select 1 from information_schema.statistics
          where table_schema = database() and table_name = '${table}' and index_name = '${name}'`,
      );
      if (found.length > 0) this.addSql(`alter table ${table} drop key ${name}`);
    }
  }
}
