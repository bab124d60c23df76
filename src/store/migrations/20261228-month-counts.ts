/** The stored counts of months (CON-14), and an index that finds the project companies of an order (CON-15). */
import { Migration } from '@mikro-orm/migrations';

const INDEX_IS_THERE = `select 1 from information_schema.statistics
  where table_schema = database() and table_name = 'order_bill_names'
    and index_name = 'idx_order_bill_names_company'`;

export class Migration20261228MonthCounts extends Migration {
  override name = '20261228-month-counts';

  override isTransactional(): boolean {
    return false;
  }

  override async up(): Promise<void> {
    this.addSql(
      `create table if not exists month_count (
         bill_year_month char(7) not null primary key,
         figures json not null,
         companies json not null,
         count_time datetime(3) not null,
         duration_ms int not null default 0
       ) default character set utf8mb4 collate utf8mb4_bin engine = InnoDB`,
    );
    if ((await this.execute(INDEX_IS_THERE)).length === 0)
      this.addSql(
        'alter table order_bill_names add index idx_order_bill_names_company (payment_order_version_id, project_company_id)',
      );
  }
}
