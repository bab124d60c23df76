/** A month must not be paid to two partners (PAY-8, DEC-28): the approvals, and an index that finds such payments. */
import { Migration } from '@mikro-orm/migrations';

const ORDER_BILLS = 'fi_resident_income_payment_order_bill';
const INDEX = 'idx_order_bill_station';
/** Returns a row if this change has already been made. */
const INDEX_IS_THERE = `select 1 from information_schema.statistics
  where table_schema = database() and table_name = '${ORDER_BILLS}' and index_name = '${INDEX}' limit 1`;
/** Returns a row if this change has already been made. */
const COLUMN_IS_THERE = `select 1 from information_schema.columns where table_schema = database()
  and table_name = 'station_mapping' and column_name = 'overlap_reason'`;

export class Migration20261217DoublePayment extends Migration {
  override name = '20261217-double-payment';

  /** MySQL commits each DDL statement by itself. What an interrupted run has already done is skipped. */
  override isTransactional(): boolean {
    return false;
  }

  override async up(): Promise<void> {
    // `live_bill_id` becomes null when an approval is withdrawn. So its unique key allows one valid approval per bill.
    this.addSql(
      `create table if not exists double_payment_approval (
         id bigint unsigned not null auto_increment primary key,
         partner_org_id bigint unsigned not null,
         platform_station_id bigint unsigned not null,
         bill_year_month char(7) not null,
         partner_bill_id bigint unsigned not null,
         amount decimal(18,2) not null,
         paid_to_others decimal(30,2) not null,
         reason varchar(255) not null,
         status varchar(16) not null default 'OPEN',
         live_bill_id bigint unsigned null,
         created_by varchar(80) not null,
         create_time datetime(3) not null default current_timestamp(3),
         payment_order_id bigint unsigned null,
         used_time datetime(3) null,
         withdrawn_by varchar(80) null,
         withdrawn_time datetime(3) null,
         withdrawal_reason varchar(255) null,
         unique key uk_double_payment_live_bill (live_bill_id)
       ) default character set utf8mb4 collate utf8mb4_bin engine = InnoDB`,
    );
    if ((await this.execute(INDEX_IS_THERE)).length === 0)
      this.addSql(
        `alter table ${ORDER_BILLS} add key ${INDEX} (platform_station_id, bill_year_month, partner_org_id)`,
      );
    // The reason why a mapping may share its platform station and months with a mapping of another partner.
    if ((await this.execute(COLUMN_IS_THERE)).length === 0)
      this.addSql('alter table station_mapping add column overlap_reason varchar(255) null');
  }
}
