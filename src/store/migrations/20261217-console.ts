/** For the console: indexes for its lists and its search, notes, and stored selections of stations. */
import { Migration } from '@mikro-orm/migrations';

const TABLE_OPTIONS = 'default character set utf8mb4 collate utf8mb4_bin engine = InnoDB';

export class Migration20261217Console extends Migration {
  override name = '20261217-console';

  /** MySQL commits each DDL statement by itself. What an interrupted run has already done is skipped. */
  override isTransactional(): boolean {
    return false;
  }

  override async up(): Promise<void> {
    // An interrupted run may have left the table empty.
    const hasMonths =
      (await this.#isThere('tables', 'push_month')) &&
      (await this.execute('select 1 from push_month limit 1')).length > 0;
    for (const [table, columns] of Object.entries(TABLES)) {
      this.addSql(`create table if not exists ${table} (${columns}) ${TABLE_OPTIONS}`);
    }
    if (!hasMonths) this.addSql(KNOWN_MONTHS);
    for (const { table, name, change } of CHANGES) {
      const kind = change.startsWith('add key') ? 'statistics' : 'columns';
      if (!(await this.#isThere(kind, table, name))) this.addSql(`alter table ${table} ${change}`);
    }
  }

  /** `kind` is a table of MySQL's `information_schema`, where `statistics` lists the indexes. */
  async #isThere(kind: 'tables' | 'columns' | 'statistics', table: string, name?: string): Promise<boolean> {
    const named = {
      tables: '',
      columns: `and column_name = '${name}'`,
      statistics: `and index_name = '${name}'`,
    };
    const found = await this.execute(
      `select 1 from information_schema.${kind}
        where table_schema = database() and table_name = '${table}' ${named[kind]} limit 1`,
    );
    return found.length > 0;
  }
}

const TABLES: Record<string, string> = {
  push_month: `
    push_id bigint unsigned not null,
    bill_year_month char(7) not null,
    primary key (push_id, bill_year_month),
    key idx_push_month (bill_year_month)`,
  station_note: `
    id bigint unsigned not null auto_increment primary key,
    station_mapping_id bigint unsigned not null,
    bill_year_month char(7) not null,
    note_text varchar(1000) not null,
    author varchar(80) not null,
    create_time datetime(3) not null default current_timestamp(3),
    key idx_note_station_month (station_mapping_id, bill_year_month, id)`,
  station_selection: `
    id bigint unsigned not null auto_increment primary key,
    number_count int not null,
    unknown_numbers json not null,
    created_by varchar(80) not null,
    create_time datetime(3) not null default current_timestamp(3)`,
  station_selection_item: `
    selection_id bigint unsigned not null,
    station_mapping_id bigint unsigned not null,
    primary key (selection_id, station_mapping_id)`,
};

/** Fills `push_month` for earlier pushes from their rows. The pattern skips malformed months of refused rows. */
const KNOWN_MONTHS = `insert into push_month (push_id, bill_year_month)
  select distinct push_id, bill_year_month from pushed_row
   where bill_year_month regexp '^[0-9]{4}-(0[1-9]|1[0-2])$'
      on duplicate key update push_id = values(push_id)`;

interface Change {
  readonly table: string;
  /** The name of the column or key. */
  readonly name: string;
  readonly change: string;
}

const column = (table: string, name: string, definition: string): Change => ({
  table,
  name,
  change: `add column ${name} ${definition}`,
});
const key = (table: string, name: string, columns: string): Change => ({
  table,
  name,
  change: `add key ${name} (${columns})`,
});

/** The reversed name. Its index finds names by how they end. */
const BACKWARDS = 'varchar(64) generated always as (reverse(household_name)) virtual';
const SNAPSHOT = 'fi_resident_income_payment_bill_dimension_snapshot';

const CHANGES: readonly Change[] = [
  column('station_mapping', 'household_name', 'varchar(64) null'),
  column('station_mapping', 'household_name_backwards', BACKWARDS),
  column('fi_customer_account_partner', 'household_name_backwards', BACKWARDS),
  column(
    'fi_monthly_income_difference',
    'rent_difference',
    'decimal(18,2) generated always as (abs(diff_rent)) virtual',
  ),
  key('station_mapping', 'idx_mapping_household', 'household_name'),
  key('station_mapping', 'idx_mapping_household_backwards', 'household_name_backwards'),
  key('station_mapping', 'idx_mapping_station_no', 'partner_station_no'),
  key('station_mapping', 'idx_mapping_station_id', 'partner_station_id'),
  key('prop_station', 'idx_station_no', 'station_no'),
  key('operation_audit', 'idx_audit_target', 'target'),
  key('operation_audit', 'idx_audit_action', 'action'),
  key('operation_audit', 'idx_audit_actor', 'actor'),
  key('partner_push', 'idx_push_trace', 'trace_id'),
  key('pushed_row', 'idx_pushed_row_station', 'partner_station_no, bill_year_month'),
  key('fi_customer_account_partner', 'idx_account_household', 'household_name'),
  key('fi_customer_account_partner', 'idx_account_household_backwards', 'household_name_backwards'),
  key(
    'fi_monthly_income_difference',
    'idx_difference_list',
    'share_month, partner_org_id, id, status, rent_difference',
  ),
  key(
    'fi_customer_bill_partner',
    'idx_partner_bill_list',
    'bill_year_month, partner_org_id, id, partner_query_status, payment_status',
  ),
  key('fi_customer_bill', 'idx_platform_bill_list', 'bill_year_month, partner_org_id, id, del_flag'),
  key(SNAPSHOT, 'idx_snapshot_list', 'bill_year_month, partner_org_id, id, payment_status'),
  key(
    'fi_resident_income_payment_bill_lock',
    'idx_bill_lock_list',
    'bill_year_month, partner_org_id, id, lock_status',
  ),
];
