/** Since when a task has been waiting because of an outage (ENG-13). */
import { Migration } from '@mikro-orm/migrations';

const TABLE = 'fi_async_task';
const COLUMN = 'outage_since';
const INDEX = 'idx_task_outage';
const found = (what: 'columns' | 'statistics', name: string) =>
  `select 1 from information_schema.${what} where table_schema = database() and table_name = '${TABLE}' and ${name} limit 1`;

export class Migration20261217OutageSince extends Migration {
  override name = '20261217-outage-since';

  /** MySQL commits each DDL statement by itself. What an interrupted run has already done is skipped. */
  override isTransactional(): boolean {
    return false;
  }

  /**
   * Two statements: MySQL then adds the column instantly, and the index while other transactions write. Processes of an
   * older version never set the column, and do not clear it when they finish a task. So readers also check the status.
   */
  override async up(): Promise<void> {
    if ((await this.execute(found('columns', `column_name = '${COLUMN}'`))).length === 0)
      this.addSql(`alter table ${TABLE} add column ${COLUMN} datetime(3) null`);
    if ((await this.execute(found('statistics', `index_name = '${INDEX}'`))).length === 0)
      this.addSql(`alter table ${TABLE} add key ${INDEX} (${COLUMN})`);
  }
}
