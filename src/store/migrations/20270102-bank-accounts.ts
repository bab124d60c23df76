/** The accounts of payees and of project companies (PYE). */
import { ResumableMigration } from '../resumable-migration.ts';

export class Migration20270102BankAccounts extends ResumableMigration {
  override name = '20270102-bank-accounts';

  override async up(): Promise<void> {
    this.addSql(
      `create table if not exists bank_account (
         id bigint unsigned not null auto_increment primary key,
         kind varchar(8) not null,
         subject_id bigint unsigned not null,
         owner_id bigint unsigned not null default 0,
         from_month char(7) null,
         holder varchar(120) not null,
         bank_name varchar(120) not null,
         bank_code varchar(12) null,
         sealed_number varchar(255) not null,
         fingerprint char(64) not null,
         last_four varchar(4) not null,
         status varchar(12) not null,
         warnings tinyint not null default 0,
         entered_by varchar(80) not null,
         import_id bigint unsigned null,
         uploaded_by varchar(80) null,
         create_time datetime(3) not null default current_timestamp(3),
         decided_by varchar(80) null,
         decided_time datetime(3) null,
         held_by varchar(80) null,
         key idx_bank_account_subject (kind, subject_id, owner_id, id),
         key idx_bank_account_fingerprint (fingerprint, warnings, status),
         key idx_bank_account_status (status, id, kind, warnings),
         key idx_bank_account_import (import_id, id, status, warnings)
       ) default character set utf8mb4 collate utf8mb4_bin engine = InnoDB`,
    );
  }
}
