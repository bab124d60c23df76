/** An index that finds the selection sessions of a station, for the station filter of their list (CON-2). */
import { Migration } from '@mikro-orm/migrations';

const KEYS: readonly (readonly [table: string, name: string, columns: string])[] = [
  ['selection_session_bill', 'idx_session_bill_station', 'platform_station_id'],
];

export class Migration20261217ListKeys extends Migration {
  override name = '20261217-list-keys';

  /** MySQL commits each DDL statement by itself. What an interrupted run has already done is skipped. */
  override isTransactional(): boolean {
    return false;
  }

  /** Other transactions can write while an index is added. */
  override async up(): Promise<void> {
    for (const [table, name, columns] of KEYS) {
      const found = await this.execute(
        `select 1 from information_schema.statistics
          where table_schema = database() and table_name = '${table}' and index_name = '${name}' limit 1`,
      );
      if (found.length === 0) this.addSql(`alter table ${table} add key ${name} (${columns})`);
    }
  }
}
