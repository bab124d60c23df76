/** Payments that were made before Rooftally (PAY-13). */
import { Migration } from '@mikro-orm/migrations';

export class Migration20261226EarlierPayments extends Migration {
  override name = '20261226-earlier-payments';

  /** MySQL commits each DDL statement by itself. What an interrupted run has already done is skipped. */
  override isTransactional(): boolean {
    return false;
  }

  override async up(): Promise<void> {
    // `live` becomes null when a payment is reversed. So the unique key allows one valid payment for each month.
    this.addSql(
      `create table if not exists earlier_payment (
         id bigint unsigned not null auto_increment primary key,
         partner_org_id bigint unsigned not null,
         platform_station_id bigint unsigned not null,
         bill_year_month char(7) not null,
         amount decimal(18,2) not null,
         paid_time datetime(3) null,
         remark varchar(255) null,
         live tinyint null,
         import_id bigint unsigned not null,
         recorded_by varchar(80) not null,
         create_time datetime(3) not null default current_timestamp(3),
         reversed_by varchar(80) null,
         reversed_time datetime(3) null,
         reversal_reason varchar(500) null,
         unique key uk_earlier_payment (platform_station_id, bill_year_month, live),
         key idx_earlier_payment_list (id, partner_org_id, bill_year_month, live)
       ) default character set utf8mb4 collate utf8mb4_bin engine = InnoDB`,
    );
  }
}
