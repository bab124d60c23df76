/** A bulk action stores the sums of its items, so that its progress is read from one row (BLK-5). */
import { Migration } from '@mikro-orm/migrations';

export class Migration20261228BulkSums extends Migration {
  override name = '20261228-bulk-sums';

  /** MySQL commits each DDL statement by itself. What an interrupted run has already done is skipped. */
  override isTransactional(): boolean {
    return false;
  }

  override async up(): Promise<void> {
    const found = await this.execute(
      `select 1 from information_schema.columns
        where table_schema = database() and table_name = 'bulk_action' and column_name = 'item_groups'`,
    );
    if (found.length === 0) this.addSql('alter table bulk_action add column item_groups json null');
  }
}
