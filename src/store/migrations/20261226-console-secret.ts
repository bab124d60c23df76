/** The secret with which the console works without an admin token. The first API process fills the table. */
import { Migration } from '@mikro-orm/migrations';

export class Migration20261226ConsoleSecret extends Migration {
  override name = '20261226-console-secret';

  /** MySQL commits each DDL statement by itself. */
  override isTransactional(): boolean {
    return false;
  }

  override up(): void {
    this.addSql(`create table if not exists console_secret (
      id tinyint unsigned not null,
      secret varchar(64) not null,
      create_time datetime(3) not null default current_timestamp(3),
      primary key (id)
    ) default character set utf8mb4 collate utf8mb4_bin engine = InnoDB`);
  }
}
