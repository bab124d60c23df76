/** The concerns and results of audits, named approvers and payment stops (AUD). */
import { ResumableMigration } from '../resumable-migration.ts';

const TABLES = {
  order_concern: `
    order_bill_id bigint unsigned not null,
    reason varchar(32) not null,
    cause varchar(24) not null,
    fact varchar(64) not null,
    payment_order_version_id bigint unsigned not null,
    is_late tinyint not null default 0,
    subject varchar(255) null,
    was varchar(40) null,
    now varchar(40) null,
    actor varchar(80) null,
    note varchar(500) null,
    primary key (order_bill_id, reason, cause, fact),
    key idx_order_concern_version (payment_order_version_id, reason, order_bill_id)`,
  order_audit: `
    payment_order_version_id bigint unsigned not null,
    audit_no int unsigned not null,
    actor varchar(80) not null,
    result varchar(16) not null,
    fact_count int not null,
    reasons json not null,
    exclusions json not null,
    create_time datetime(3) not null default current_timestamp(3),
    primary key (payment_order_version_id, audit_no)`,
  confirmed_account: `
    account_id bigint unsigned not null,
    reason varchar(32) not null,
    primary key (account_id, reason)`,
  book_change: `
    id bigint unsigned not null auto_increment,
    platform_station_id bigint unsigned not null,
    partner_org_id bigint unsigned not null,
    bill_year_month char(7) null,
    cause varchar(24) not null,
    was varchar(40) null,
    now varchar(40) null,
    actor varchar(80) not null,
    note varchar(500) null,
    create_time datetime(3) not null default current_timestamp(3),
    primary key (id),
    key idx_book_change_station (platform_station_id, partner_org_id)`,
  payment_stop: `
    platform_station_id bigint unsigned not null,
    reason varchar(500) not null,
    stopped_by varchar(80) not null,
    create_time datetime(3) not null default current_timestamp(3),
    primary key (platform_station_id)`,
};

/** The audit log has the changes of our bills so far, under `partner:station:month`. */
const COPY_CHANGES = `
  insert into book_change (platform_station_id, partner_org_id, bill_year_month, cause, was, now, actor, note, create_time)
  select substring_index(substring_index(target, ':', 2), ':', -1), substring_index(target, ':', 1), right(target, 7),
         replace(action, 'PLATFORM_', ''), json_unquote(json_extract(before_state, '$.rent')),
         json_unquote(json_extract(after_state, '$.rent')), actor, reason, create_time
    from operation_audit
   where action in ('PLATFORM_BILL_CHANGED', 'PLATFORM_BILL_DELETED') and actor <> 'admin-token'
     and not exists (select 1 from book_change)
   order by id`;

export class Migration20270109Audit extends ResumableMigration {
  override name = '20270109-audit';

  override async up(): Promise<void> {
    this.addTables(TABLES);
    this.addSql(COPY_CHANGES);
    await this.addColumns('partner', { approvers: 'json null' });
    await this.addColumns('fi_resident_income_payment_audit_plan', { concerns: 'json null' });
    await this.addColumns('order_version_figures', { companies: 'json null' });
  }
}
