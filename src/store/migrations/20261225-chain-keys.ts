/** Changes three indexes, so that a push and the scan for due work read and write fewer rows. */
import { Migration } from '@mikro-orm/migrations';

/** The columns that each index must have afterwards, written as `group_concat` returns them. Null: it is removed. */
const INDEXES = [
  {
    table: 'fi_customer_bill',
    name: 'idx_platform_bill_sums',
    columns:
      'customer_account_id,bill_year_month,del_flag,rent,pre_rent,freeze_amount,deduction_amount,current_payable,paid_amount',
  },
  {
    table: 'income_diff_handover',
    name: 'idx_handover_open',
    columns: 'message_task_id,partner_org_id,push_id,station_task_id',
  },
  { table: 'fi_customer_bill_partner', name: 'idx_partner_bill_push', columns: null },
];

export class Migration20261225ChainKeys extends Migration {
  override name = '20261225-chain-keys';

  /** MySQL commits each DDL statement by itself. Indexes that are already correct are skipped. */
  override isTransactional(): boolean {
    return false;
  }

  override async up(): Promise<void> {
    for (const { table, name, columns } of INDEXES) {
      const [found] = await this.execute(
        `select group_concat(column_name order by seq_in_index) present from information_schema.statistics
          where table_schema = database() and table_name = '${table}' and index_name = '${name}'`,
      );
      const present = found?.present ?? null;
      if (present === columns) continue;
      const drop = present === null ? [] : [`drop key ${name}`];
      const add = columns === null ? [] : [`add key ${name} (${columns})`];
      this.addSql(`alter table ${table} ${[...drop, ...add].join(', ')}`);
    }
  }
}
