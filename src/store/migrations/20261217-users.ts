/**
 * People who sign in to the console, with their roles.
 *
 * `name_key` is the normalised name. Raising `sign_in_number` signs the user out in all browsers.
 */
import { Migration } from '@mikro-orm/migrations';

export class Migration20261217Users extends Migration {
  override name = '20261217-users';

  /** MySQL commits each DDL statement by itself. */
  override isTransactional(): boolean {
    return false;
  }

  override up(): void {
    this.addSql(`create table if not exists console_user (
      id bigint unsigned not null auto_increment primary key,
      name varchar(40) not null,
      name_key varchar(160) not null,
      password_hash varchar(200) not null,
      roles json not null,
      sign_in_number int not null default 1,
      disabled_time datetime(3) null,
      last_sign_in_time datetime(3) null,
      create_time datetime(3) not null default current_timestamp(3),
      update_time datetime(3) not null default current_timestamp(3),
      unique key uk_console_user_name (name_key)
    ) default character set utf8mb4 collate utf8mb4_bin engine = InnoDB`);
  }
}
