/**
 * Columns and indexes with which the inspection finds what has changed since the previous run (INV-1).
 *
 * `last_period` says when a station was last written to, in periods of five minutes. `scope` says whether a run checked
 * everything or only the changes.
 */
import { Migration } from '@mikro-orm/migrations';

interface Change {
  readonly table: string;
  /** The table of `information_schema` that shows whether `name` exists. Indexes are in `statistics`. */
  readonly kind: 'columns' | 'statistics';
  readonly name: string;
  readonly change: string;
}

/** One statement for each: MySQL then adds a column instantly, and an index while other transactions write. */
const CHANGES: readonly Change[] = [
  {
    table: 'station_guard',
    kind: 'columns',
    name: 'last_period',
    change: "add column last_period int unsigned not null default '0'",
  },
  {
    table: 'station_guard',
    kind: 'statistics',
    name: 'idx_guard_period',
    change: 'add key idx_guard_period (last_period)',
  },
  {
    table: 'push_completion',
    kind: 'statistics',
    name: 'idx_completion_time',
    change: 'add key idx_completion_time (completed_at)',
  },
  {
    table: 'inspection_run',
    kind: 'columns',
    name: 'scope',
    change: "add column scope varchar(12) not null default 'EVERYTHING'",
  },
];

export class Migration20261217InspectedChanges extends Migration {
  override name = '20261217-inspected-changes';

  /** MySQL commits each DDL statement by itself. What an interrupted run has already done is skipped. */
  override isTransactional(): boolean {
    return false;
  }

  override async up(): Promise<void> {
    for (const { table, kind, name, change } of CHANGES) {
      const column = kind === 'columns' ? 'column_name' : 'index_name';
      const found = await this.execute(
        `select 1 from information_schema.${kind}
          where table_schema = database() and table_name = '${table}' and ${column} = '${name}' limit 1`,
      );
      if (found.length === 0) this.addSql(`alter table ${table} ${change}`);
    }
  }
}
