/**
 * Failed payments of each bill, so that a household can be told when and why a payment failed. Older failures have no
 * reason. Also an index of the bill locks, for the list of bills that are being paid.
 */
import { Migration } from '@mikro-orm/migrations';

const TABLE = 'fi_resident_income_payment_failure';

const LOCKS = 'fi_resident_income_payment_bill_lock';
const LOCK_INDEX = 'idx_bill_lock_bill';
/** Returns a row if this change has already been made. */
const INDEX_IS_THERE = `select 1 from information_schema.statistics
  where table_schema = database() and table_name = '${LOCKS}' and index_name = '${LOCK_INDEX}' limit 1`;

export class Migration20261217PaymentFailures extends Migration {
  override name = '20261217-payment-failures';

  /** MySQL commits each DDL statement by itself. What an interrupted run has already done is skipped. */
  override isTransactional(): boolean {
    return false;
  }

  override async up(): Promise<void> {
    if ((await this.execute(INDEX_IS_THERE)).length === 0)
      this.addSql(`alter table ${LOCKS} add key ${LOCK_INDEX} (partner_bill_id, lock_status)`);
    this.addSql(`create table if not exists ${TABLE} (
      event_id varchar(64) not null,
      payment_order_id bigint unsigned not null,
      order_bill_id bigint unsigned not null,
      partner_bill_id bigint unsigned not null,
      bill_year_month char(7) not null,
      reason varchar(255) null,
      failed_time datetime(3) not null,
      create_time datetime(3) not null default current_timestamp(3),
      primary key (event_id),
      key idx_payment_failure_bill (partner_bill_id),
      key idx_payment_failure_month (bill_year_month, partner_bill_id)
    ) default character set utf8mb4 collate utf8mb4_bin engine = InnoDB`);
    // Copies earlier failures from the stored answers to payment results.
    this.addSql(`insert ignore into ${TABLE}
        (event_id, payment_order_id, order_bill_id, partner_bill_id, bill_year_month, failed_time, create_time)
      select event.event_id, event.payment_order_id, bill.id, bill.partner_bill_id, bill.bill_year_month,
             event.create_time, event.create_time
        from fi_resident_income_payment_event event
        join fi_resident_income_payment_order_bill bill
          on bill.id = cast(json_unquote(json_extract(event.answer, '$.orderBillId')) as unsigned)
       where event.kind = 'PAYMENT_RESULT' and json_unquote(json_extract(event.answer, '$.outcome')) = 'FAILED'`);
  }
}
