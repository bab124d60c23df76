/** Transfers, their batches, the banks' templates, and reports that are found by their accounts (TRF). */
import { ResumableMigration } from '../resumable-migration.ts';

const TABLES = {
  bank_template: `
    id bigint unsigned not null auto_increment primary key,
    paying_account_id bigint unsigned not null,
    layout json not null,
    saved_by varchar(80) not null,
    create_time datetime(3) not null default current_timestamp(3),
    key idx_bank_template_account (paying_account_id, id)`,
  payment_batch: `
    payment_order_id bigint unsigned not null,
    batch_no int unsigned not null,
    payment_order_version_id bigint unsigned not null,
    project_company_id bigint unsigned not null,
    paying_account_id bigint unsigned not null,
    transfer_count int not null,
    amount decimal(30,2) not null,
    template_id bigint unsigned null,
    written_time datetime(3) null,
    downloads int not null default 0,
    downloaded_by varchar(80) null,
    download_time datetime(3) null,
    withdrawn_by varchar(80) null,
    withdrawal_reason varchar(500) null,
    released_by varchar(80) null,
    primary key (payment_order_id, batch_no)`,
  payment_transfer: `
    payment_order_id bigint unsigned not null,
    batch_no int unsigned not null,
    line_no int unsigned not null,
    reference varchar(20) not null,
    payee_id bigint unsigned not null,
    amount decimal(30,2) not null,
    purpose varchar(40) not null,
    primary key (payment_order_id, batch_no, line_no),
    unique key uk_transfer_reference (reference)`,
  report_hold: `
    platform_station_id bigint unsigned not null,
    report_id bigint unsigned not null,
    primary key (platform_station_id, report_id),
    key idx_report_hold_report (report_id)`,
};

export class Migration20270107Transfers extends ResumableMigration {
  override name = '20270107-transfers';

  override async up(): Promise<void> {
    this.addTables(TABLES);
    await this.addColumns('payment_list', { file_version: 'tinyint not null default 1' });
    await this.addColumns('payment_list_line', {
      transfer_reference: 'varchar(20) null',
      batch_no: 'int null',
    });
    await this.addIndex('payment_list_line', 'idx_list_line_transfer', 'transfer_reference');
    await this.addColumns('unmatched_result', {
      whole_amount: 'decimal(18,2) null',
      account_last_four: 'varchar(4) null',
      row_digest: 'char(64) null',
      is_by_account: 'tinyint not null default 0',
    });
    await this.addIndex('unmatched_result', 'idx_unmatched_row', 'row_digest');
    await this.addIndex('bank_account', 'idx_bank_account_last_four', 'last_four');
  }
}
