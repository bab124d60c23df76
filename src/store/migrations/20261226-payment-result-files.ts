/** The files from which payment results were recorded, so that no second order takes the same file. */
import { Migration } from '@mikro-orm/migrations';

export class Migration20261226PaymentResultFiles extends Migration {
  override name = '20261226-payment-result-files';

  /** MySQL commits each DDL statement by itself. */
  override isTransactional(): boolean {
    return false;
  }

  override async up(): Promise<void> {
    this.addSql(`create table if not exists payment_result_file (
      file_digest char(64) not null,
      payment_order_id bigint unsigned not null,
      create_time datetime(3) not null default current_timestamp(3),
      primary key (file_digest)
    ) default character set utf8mb4 collate utf8mb4_bin engine = InnoDB`);
  }
}
