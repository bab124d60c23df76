/**
 * Adds `state_version` to partners, API keys, station mappings, pauses and users. It counts the changes of a row, for
 * optimistic locking: each UPDATE is conditional on the count that was read.
 */
import { Migration } from '@mikro-orm/migrations';

const TABLES = [
  'partner',
  'partner_credential',
  'station_mapping',
  'stage_control',
  'job_control',
  'console_user',
];

export class Migration20261217PartnerVersions extends Migration {
  override name = '20261217-partner-versions';

  /** MySQL commits each DDL statement by itself. What an interrupted run has already done is skipped. */
  override isTransactional(): boolean {
    return false;
  }

  override async up(): Promise<void> {
    const done = await this.execute(
      `select table_name name from information_schema.columns
        where table_schema = database() and column_name = 'state_version'`,
    );
    const names = new Set(done.map(({ name }) => name));
    for (const table of TABLES)
      if (!names.has(table))
        this.addSql(`alter table ${table} add column state_version int not null default 0`);
  }
}
