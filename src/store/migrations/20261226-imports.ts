/** Imports of all kinds, with their files. `../entities/import.ts` explains the columns. */
import { Migration } from '@mikro-orm/migrations';

const TABLE_OPTIONS = 'default character set utf8mb4 collate utf8mb4_bin engine = InnoDB';

/** Each table gets all its columns in one statement, so the first column shows whether that was done. */
const ADDED = [
  {
    table: 'mapping_import',
    first: 'kind',
    changes: `add column kind varchar(24) not null default 'mappings',
      add column payment_order_id bigint unsigned null,
      add column is_program tinyint not null default 0,
      add column file_name varchar(255) null,
      add column file_bytes int null,
      add column file_digest char(64) null,
      add column check_no int not null default 0,
      add column choices json null,
      add column layout json null,
      add column row_count int null,
      add column progress int not null default 0,
      add column totals json null,
      add column refusal json null,
      add column push_id bigint unsigned null,
      add column end_time datetime(3) null,
      add key idx_import_file (file_digest)`,
  },
  {
    table: 'mapping_import_row',
    first: 'sheet',
    changes: `add column sheet varchar(64) null,
      add column sheet_row_no int null,
      add column cells json null,
      add column written json null,
      add column amount decimal(18,2) null`,
  },
];

const PIECE = `
  import_id bigint unsigned not null,
  piece_no int unsigned not null,
  content mediumblob not null,
  primary key (import_id, piece_no)`;

const HEADING = `
  kind varchar(24) not null,
  partner_org_id bigint unsigned not null,
  heading varchar(190) not null,
  assigned_to varchar(64) null,
  primary key (kind, partner_org_id, heading)`;

export class Migration20261226Imports extends Migration {
  override name = '20261226-imports';

  /** MySQL commits each DDL statement by itself. What an interrupted run has already done is skipped. */
  override isTransactional(): boolean {
    return false;
  }

  override async up(): Promise<void> {
    for (const { table, first, changes } of ADDED) {
      const found = await this.execute(
        `select 1 from information_schema.columns
          where table_schema = database() and table_name = '${table}' and column_name = '${first}' limit 1`,
      );
      if (found.length === 0) this.addSql(`alter table ${table} ${changes}`);
    }
    this.addSql(`create table if not exists import_file_piece (${PIECE}) ${TABLE_OPTIONS}`);
    this.addSql(`create table if not exists import_heading (${HEADING}) ${TABLE_OPTIONS}`);
  }
}
