/** Imports of station mappings, with a receipt for each row. `../entities/mapping-import.ts` explains the columns. */
import { Migration } from '@mikro-orm/migrations';

const TABLE_OPTIONS = 'default character set utf8mb4 collate utf8mb4_bin engine = InnoDB';

export class Migration20261217MappingImports extends Migration {
  override name = '20261217-mapping-imports';

  /** MySQL commits each DDL statement by itself. What an interrupted run has already done is skipped. */
  override isTransactional(): boolean {
    return false;
  }

  override async up(): Promise<void> {
    this.addSql(`create table if not exists mapping_import (${IMPORT}) ${TABLE_OPTIONS}`);
    this.addSql(`create table if not exists mapping_import_row (${ROW}) ${TABLE_OPTIONS}`);
  }
}

const IMPORT = `
  id bigint unsigned not null auto_increment primary key,
  partner_org_id bigint unsigned not null,
  is_complete tinyint not null default 0,
  ignored_headings json not null,
  created_by varchar(80) not null,
  create_time datetime(3) not null default current_timestamp(3),
  started_by varchar(80) null,
  start_time datetime(3) null,
  reason varchar(500) null`;

const ROW = `
  import_id bigint unsigned not null,
  row_no int unsigned not null,
  partner_station_no varchar(64) null,
  requested json null,
  outcome varchar(16) not null,
  is_done tinyint not null default 0,
  code varchar(40) null,
  message varchar(1000) null,
  message_zh varchar(1000) null,
  changes json null,
  primary key (import_id, row_no),
  key idx_import_row_outcome (import_id, outcome, is_done, row_no)`;
