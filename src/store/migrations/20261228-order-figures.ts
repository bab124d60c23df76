/** Figures and keys for the pages of a large order (ORD-1, RES-5), and results that name an unknown bill (RES-1). */
import { Migration } from '@mikro-orm/migrations';

const ORDER_BILLS = 'fi_resident_income_payment_order_bill';
const PAYMENTS = 'fi_resident_income_payment_fact';
const OPTIONS = 'default character set utf8mb4 collate utf8mb4_bin engine = InnoDB';

const indexIsThere = (table: string, index: string) => `select 1 from information_schema.statistics
  where table_schema = database() and table_name = '${table}' and index_name = '${index}' limit 1`;

export class Migration20261228OrderFigures extends Migration {
  override name = '20261228-order-figures';

  /** MySQL commits each DDL statement by itself. What an interrupted run has already done is skipped. */
  override isTransactional(): boolean {
    return false;
  }

  override async up(): Promise<void> {
    if ((await this.execute(indexIsThere(ORDER_BILLS, 'idx_order_bill_version'))).length === 0)
      await this.execute(
        `alter table ${ORDER_BILLS} add key idx_order_bill_version (payment_order_version_id, id)`,
      );
    if ((await this.execute(indexIsThere('unmatched_result', 'idx_unmatched_named'))).length === 0)
      await this.execute(
        `alter table unmatched_result add column named_as varchar(200) null,
           add column partner_reason varchar(255) null, add key idx_unmatched_named (named_as)`,
      );
    await this.execute(
      `create table if not exists order_version_figures (
         payment_order_version_id bigint unsigned not null primary key,
         months json not null,
         lock_count int not null,
         other_name_count int not null,
         differing_count int not null,
         differing_amount decimal(30,2) not null
       ) ${OPTIONS}`,
    );
    await this.execute(
      `create table if not exists order_paid_sum (
         payment_order_id bigint unsigned not null primary key,
         last_payment_id bigint unsigned not null,
         amount decimal(30,2) not null
       ) ${OPTIONS}`,
    );
    await this.#sumPayments();
    await this.execute(
      `create table if not exists doubtful_month (
         bill_year_month char(7) not null,
         platform_station_id bigint unsigned not null,
         primary key (bill_year_month, platform_station_id)
       ) ${OPTIONS}`,
    );
  }

  /** One order at a time, so that no statement reads or locks all payments. */
  async #sumPayments(): Promise<void> {
    for (let orderId: unknown = '0'; ; ) {
      const [next] = await this.execute(
        `select cast(min(payment_order_id) as char) id from ${PAYMENTS} where payment_order_id > ?`,
        [orderId],
      );
      orderId = next!.id;
      if (orderId === null) return;
      await this.execute(
        `insert ignore into order_paid_sum (payment_order_id, last_payment_id, amount)
         select payment_order_id, max(id), sum(amount) from ${PAYMENTS} force index (idx_payment_order)
          where payment_order_id = ? group by payment_order_id`,
        [orderId],
      );
    }
  }
}
