/** Account statements, the payment journal and their matches (REC, JRN). The scheduler fills the journal afterwards. */
import { ResumableMigration } from '../resumable-migration.ts';

const TABLES = {
  bank_statement: `
    import_id bigint unsigned not null,
    account_id bigint unsigned not null,
    first_day char(10) not null,
    last_day char(10) not null,
    is_period_stated tinyint not null default 0,
    opening decimal(18,2) not null,
    closing decimal(18,2) not null,
    is_complete tinyint not null default 0,
    primary key (import_id),
    key idx_bank_statement_account (account_id, first_day)`,
  bank_line: `
    id bigint unsigned not null auto_increment,
    account_id bigint unsigned not null,
    import_id bigint unsigned not null,
    line_key char(64) not null,
    day char(10) not null,
    amount decimal(18,2) not null,
    balance decimal(18,2) null,
    serial_no varchar(64) null,
    counterparty varchar(120) null,
    last_four varchar(4) null,
    payee_id bigint unsigned null,
    remark varchar(255) null,
    reference varchar(20) null,
    state varchar(8) not null,
    issue varchar(24) null,
    subject varchar(64) null,
    counts_for varchar(64) null,
    match_id bigint unsigned null,
    rule_id bigint unsigned null,
    decided_by varchar(80) null,
    reason varchar(500) null,
    is_reported tinyint not null default 0,
    has_reports tinyint not null default 0,
    create_time datetime(3) not null default current_timestamp(3),
    primary key (id),
    unique key uk_bank_line_key (account_id, line_key),
    key idx_bank_line_state (account_id, state, day),
    key idx_bank_line_day (account_id, day),
    key idx_bank_line_counts (counts_for, state),
    key idx_bank_line_match (match_id),
    key idx_bank_line_import (import_id),
    key idx_bank_line_rule (rule_id),
    key idx_bank_line_reported (account_id, is_reported, day)`,
  bank_day: `
    account_id bigint unsigned not null,
    day char(10) not null,
    line_count int not null,
    credits decimal(30,2) not null,
    debits decimal(30,2) not null,
    primary key (account_id, day)`,
  bank_rule: `
    id bigint unsigned not null auto_increment,
    account_id bigint unsigned not null,
    field varchar(16) not null,
    phrase varchar(120) not null,
    created_by varchar(80) not null,
    primary key (id)`,
  bank_sign_off: `
    account_id bigint unsigned not null,
    month char(7) not null,
    up_to_day char(10) not null,
    signed_by varchar(80) not null,
    signed_time datetime(3) not null default current_timestamp(3),
    reason varchar(500) null,
    reopened_because varchar(24) null,
    primary key (account_id, month)`,
  reconciliation_lock: `
    id bigint unsigned not null,
    primary key (id)`,
  journal_line: `
    id bigint unsigned not null auto_increment,
    kind varchar(8) not null,
    amount decimal(18,2) not null,
    day char(10) not null,
    result_day char(10) not null,
    booked_month char(7) not null,
    account_id bigint unsigned not null,
    project_company_id bigint unsigned not null,
    platform_station_id bigint unsigned not null,
    holder varchar(120) not null,
    months text not null,
    payment_order_id bigint unsigned null,
    batch_no int null,
    sum_key varchar(64) null,
    reference varchar(20) null,
    serial_no varchar(64) null,
    recorded_by varchar(80) null,
    bank_line_id bigint unsigned null,
    match_id bigint unsigned null,
    primary key (id),
    key idx_journal_day (day),
    key idx_journal_account (account_id, day),
    key idx_journal_company (project_company_id, account_id),
    key idx_journal_booked (booked_month, day),
    key idx_journal_station (platform_station_id, match_id),
    key idx_journal_holder (holder, platform_station_id, day),
    key idx_journal_reference (reference),
    key idx_journal_sum (sum_key, match_id),
    key idx_journal_line (bank_line_id),
    key idx_journal_match (match_id, account_id, day)`,
};

export class Migration20270108Reconciliation extends ResumableMigration {
  override name = '20270108-reconciliation';

  override async up(): Promise<void> {
    this.addTables(TABLES);
    for (const [table, index, columns] of [
      ['fi_resident_income_payment_fact', 'idx_payment_journaled', 'journaled'],
      ['earlier_payment', 'idx_earlier_payment_journaled', 'journaled, live'],
      ['settlement_entry', 'idx_settlement_entry_journaled', 'journaled, kind'],
    ] as const) {
      await this.addColumns(table, { journaled: 'tinyint not null default 0' });
      await this.addIndex(table, index, columns);
    }
    await this.addIndex(
      'fi_resident_income_payment_failure',
      'idx_payment_failure_order',
      'payment_order_id',
    );
    await this.addIndex(
      'payment_list_line',
      'idx_list_line_household',
      'payment_order_version_id, household_name',
    );
  }
}
