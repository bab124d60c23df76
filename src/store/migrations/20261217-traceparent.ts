/** The trace span that created a task, so that the task's own span appears below it (ING-8). */
import { Migration } from '@mikro-orm/migrations';

/** Returns a row if this change has already been made. */
const IS_THERE = `select 1 from information_schema.columns
  where table_schema = database() and table_name = 'fi_async_task' and column_name = 'traceparent'`;

export class Migration20261217Traceparent extends Migration {
  override name = '20261217-traceparent';

  /** MySQL commits each DDL statement by itself. What an interrupted run has already done is skipped. */
  override isTransactional(): boolean {
    return false;
  }

  /** In a statement of its own, the column is added instantly. Processes of an older version leave it null. */
  override async up(): Promise<void> {
    if ((await this.execute(IS_THERE)).length === 0)
      this.addSql('alter table fi_async_task add column traceparent varchar(55) null');
  }
}
