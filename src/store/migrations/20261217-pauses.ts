/** Since when a stage, a partner or a job is paused, by whom and why (ENG-14). */
import { Migration } from '@mikro-orm/migrations';

const COLUMNS: Readonly<Record<string, string>> = {
  paused_since: 'datetime(3) null',
  paused_by: 'varchar(80) null',
  pause_reason: 'varchar(500) null',
};

export class Migration20261217Pauses extends Migration {
  override name = '20261217-pauses';

  /** MySQL commits each DDL statement by itself. What an interrupted run has already done is skipped. */
  override isTransactional(): boolean {
    return false;
  }

  /**
   * Columns at the end of a table are added instantly. A process of an older version changes only `paused`; readers then
   * use the time of the row's last change.
   */
  override async up(): Promise<void> {
    for (const table of ['stage_control', 'partner', 'job_control']) {
      for (const [column, type] of Object.entries(COLUMNS)) {
        const found = await this.execute(
          `select 1 from information_schema.columns
            where table_schema = database() and table_name = '${table}' and column_name = '${column}' limit 1`,
        );
        if (found.length === 0) this.addSql(`alter table ${table} add column ${column} ${type}`);
      }
    }
  }
}
