/** The stored totals of selection sessions (PAY-18), and the index that finds a selected bill by its id. */
import { Migration } from '@mikro-orm/migrations';

export class Migration20261228SelectionFigures extends Migration {
  override name = '20261228-selection-figures';

  /** MySQL commits each DDL statement by itself. An interrupted run can be repeated. */
  override isTransactional(): boolean {
    return false;
  }

  override async up(): Promise<void> {
    await this.execute(`create table if not exists selection_figures (
      session_id bigint unsigned not null,
      subject varchar(24) not null,
      figures json not null,
      bill_count int not null,
      basis varchar(24) not null,
      write_count int not null default 0,
      sum_time datetime(3) not null default current_timestamp(3),
      claim_time datetime(3) null,
      primary key (session_id, subject)
    ) default character set utf8mb4 collate utf8mb4_bin engine = InnoDB`);
    const found = await this.execute(
      `select 1 from information_schema.statistics where table_schema = database()
          and table_name = 'selection_session_bill' and index_name = 'idx_session_bill_partner_bill'`,
    );
    if (found.length === 0)
      await this.execute(
        'alter table selection_session_bill add key idx_session_bill_partner_bill (session_id, partner_bill_id)',
      );
  }
}
