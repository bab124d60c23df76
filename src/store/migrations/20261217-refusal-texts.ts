/** Stores the message of a refused bill in Chinese, too (ING-3). */
import { Migration } from '@mikro-orm/migrations';

/** Returns a row if this change has already been made. */
const FOUND =
  "select 1 from information_schema.columns where table_schema = database() and table_name = 'pushed_row' and column_name = 'message_zh' limit 1";

export class Migration20261217RefusalTexts extends Migration {
  override name = '20261217-refusal-texts';

  /** MySQL commits each DDL statement by itself. What an interrupted run has already done is skipped. */
  override isTransactional(): boolean {
    return false;
  }

  /** MySQL adds a nullable column at the end of any table instantly. Processes of an older version leave it null. */
  override async up(): Promise<void> {
    if ((await this.execute(FOUND)).length === 0)
      this.addSql('alter table pushed_row add column message_zh varchar(500) null');
  }
}
