/** Bulk actions with their items, and why bills have lost their verification. */
import { Migration } from '@mikro-orm/migrations';

const TABLE_OPTIONS = 'default character set utf8mb4 collate utf8mb4_bin engine = InnoDB';
const BILLS = 'fi_customer_bill_partner';
const LIST_INDEX = 'idx_partner_bill_list';

export class Migration20261217BulkActions extends Migration {
  override name = '20261217-bulk-actions';

  /** MySQL commits each DDL statement by itself. What an interrupted run has already done is skipped. */
  override isTransactional(): boolean {
    return false;
  }

  override async up(): Promise<void> {
    this.addSql(`create table if not exists bulk_action (${ACTION}) ${TABLE_OPTIONS}`);
    this.addSql(`create table if not exists bulk_action_item (${ITEM}) ${TABLE_OPTIONS}`);
    if (!(await this.#isThere('columns', "column_name = 'lost_verification'")))
      this.addSql(`alter table ${BILLS} add column lost_verification varchar(24) null`);
    // One statement, because processes of the previous version still use this index by name.
    if (
      !(await this.#isThere(
        'statistics',
        `index_name = '${LIST_INDEX}' and column_name = 'lost_verification'`,
      ))
    )
      this.addSql(
        `alter table ${BILLS} drop key ${LIST_INDEX}, add key ${LIST_INDEX}
           (bill_year_month, partner_org_id, id, partner_query_status, payment_status, lost_verification)`,
      );
    this.addSql(KNOWN_LOSSES);
  }

  async #isThere(kind: 'columns' | 'statistics', condition: string): Promise<boolean> {
    const found = await this.execute(
      `select 1 from information_schema.${kind}
        where table_schema = database() and table_name = '${BILLS}' and ${condition} limit 1`,
    );
    return found.length > 0;
  }
}

const ACTION = `
  id bigint unsigned not null auto_increment primary key,
  kind varchar(16) not null,
  chosen_by json not null,
  is_complete tinyint not null default 0,
  created_by varchar(80) not null,
  create_time datetime(3) not null default current_timestamp(3),
  started_by varchar(80) null,
  start_time datetime(3) null,
  reason varchar(500) null,
  key idx_bulk_action_started (start_time)`;

/** One row for each bill or task of an action. `store/entities/bulk.ts` explains the columns of both tables. */
const ITEM = `
  action_id bigint unsigned not null,
  item_no int unsigned not null,
  state tinyint not null default 0,
  reason varchar(40) null,
  partner_org_id bigint unsigned not null,
  partner_station_no varchar(64) null,
  bill_year_month char(7) null,
  amount decimal(18,2) not null,
  partner_bill_id bigint unsigned null,
  accept_no bigint unsigned null,
  data_version bigint unsigned null,
  shown char(64) null,
  difference_status varchar(16) null,
  task_id bigint unsigned null,
  task_attempt int null,
  push_id bigint unsigned null,
  push_row_no int unsigned null,
  end_time datetime(3) null,
  primary key (action_id, item_no),
  key idx_bulk_item_state (action_id, state, item_no),
  key idx_bulk_item_task (action_id, task_id)`;

/**
 * Fills the new column for bills that are not verified now, although their last audit entry says VERIFIED. If the bill
 * is still from the push that was verified (`acceptNo`), our own bill has changed. Otherwise it was pushed again.
 */
const KNOWN_LOSSES = `update ${BILLS} b
    join (select cast(target as unsigned) bill_id, max(id) audit_id from operation_audit
           where action = 'BILL_VERIFICATION' group by target) latest on latest.bill_id = b.id
    join operation_audit a on a.id = latest.audit_id
     set b.lost_verification =
           if(json_unquote(json_extract(a.after_state, '$.acceptNo')) = cast(b.accept_no as char),
              'PLATFORM_BILL_CHANGED', 'PUSHED_AGAIN')
   where b.partner_query_status = 'NOT_VERIFIED' and b.lost_verification is null
     and json_unquote(json_extract(a.after_state, '$.partnerQueryStatus')) = 'VERIFIED'`;
