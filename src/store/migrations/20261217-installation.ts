/**
 * The installation that a database belongs to, and the state of its id counters (IDS-1, IDS-2).
 *
 * The table has one row. `number` decides the range of the ids. `incarnation` is a fingerprint of the server, by which
 * a restore from a backup is noticed. The counters are then raised above `ids_above`, so that no id is assigned twice.
 */
import { Migration } from '@mikro-orm/migrations';

export class Migration20261217Installation extends Migration {
  override name = '20261217-installation';

  /** MySQL commits each DDL statement by itself. What an interrupted run has already done is skipped. */
  override isTransactional(): boolean {
    return false;
  }

  override up(): void {
    this.addSql(`create table if not exists installation (
      id tinyint unsigned not null,
      number smallint unsigned not null default 0,
      incarnation varchar(160) null,
      ids_above bigint unsigned not null default '0',
      update_time datetime(3) not null default current_timestamp(3),
      primary key (id)
    ) default character set utf8mb4 collate utf8mb4_bin engine = InnoDB`);
    this.addSql('insert into installation (id) values (1) on duplicate key update id = values(id)');
  }
}
