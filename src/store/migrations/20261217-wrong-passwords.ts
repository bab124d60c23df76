/**
 * Counts wrong passwords for each user name and address, for all processes together.
 *
 * `attempt_key` is a hash of name and IP address. No password is checked before `next_time`.
 */
import { Migration } from '@mikro-orm/migrations';

export class Migration20261217WrongPasswords extends Migration {
  override name = '20261217-wrong-passwords';

  /** MySQL commits each DDL statement by itself. */
  override isTransactional(): boolean {
    return false;
  }

  override up(): void {
    this.addSql(`create table if not exists wrong_password (
      attempt_key char(64) not null,
      wrong_count int not null default 0,
      next_time datetime(3) not null default current_timestamp(3),
      update_time datetime(3) not null default current_timestamp(3),
      primary key (attempt_key),
      key idx_wrong_password_time (update_time)
    ) default character set utf8mb4 collate utf8mb4_bin engine = InnoDB`);
  }
}
