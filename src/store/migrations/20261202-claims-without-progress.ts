/** How often a task was claimed without progress. The inspection finds stuck tasks by it (INV-1). */
import { Migration } from '@mikro-orm/migrations';

/** Returns a row if this change has already been made. */
const IS_THERE = `select 1 from information_schema.columns where table_schema = database()
  and table_name = 'fi_async_task' and column_name = 'claims_without_progress'`;

export class Migration20261202ClaimsWithoutProgress extends Migration {
  override name = '20261202-claims-without-progress';

  /** MySQL commits each DDL statement by itself. What an interrupted run has already done is skipped. */
  override isTransactional(): boolean {
    return false;
  }

  override async up(): Promise<void> {
    if ((await this.execute(IS_THERE)).length > 0) return;
    this.addSql('alter table fi_async_task add column claims_without_progress int not null default 0');
  }
}
