/** The table of unmatched results takes every report of the bank, with its origin and its place (RES-1). */
import { ResumableMigration } from '../resumable-migration.ts';

export class Migration20270106Reports extends ResumableMigration {
  override name = '20270106-reports';

  override async up(): Promise<void> {
    this.addSql(
      'alter table unmatched_result modify payment_order_id bigint unsigned null, modify mismatch varchar(32) null',
    );
    await this.addColumns('unmatched_result', {
      source: 'varchar(8) null',
      serial_no: 'varchar(64) null',
      file_digest: 'char(64) null',
      file_row: 'varchar(80) null',
      holder: 'varchar(120) null',
      doubt: 'varchar(32) null',
      import_id: 'bigint unsigned null',
      repeat_of_id: 'bigint unsigned null',
      has_waited: 'tinyint not null default 1',
    });
    await this.addIndex('unmatched_result', 'idx_unmatched_waited', 'has_waited, id');
  }
}
