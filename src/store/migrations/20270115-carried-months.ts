/** Sums of old months are carried forward (ACC-18, ACC-19). Existing accounts get theirs with their next refresh. */
import { ResumableMigration } from '../resumable-migration.ts';

const BILL_INDEXES = {
  fi_customer_bill_partner: 'idx_partner_bill_touched',
  fi_customer_bill: 'idx_platform_bill_touched',
};

export class Migration20270115CarriedMonths extends ResumableMigration {
  override name = '20270115-carried-months';

  override async up(): Promise<void> {
    for (const table of ['fi_customer_account_partner', 'fi_customer_account'])
      await this.addColumns(table, {
        carried_to_month: 'char(7) null',
        carried_sums: 'json null',
        carried_version: 'int not null default 0',
      });
    for (const [table, index] of Object.entries(BILL_INDEXES)) {
      await this.addColumns(table, {
        touched_time: 'datetime(3) null default current_timestamp(3) on update current_timestamp(3)',
      });
      await this.addIndex(table, index, 'customer_account_id, touched_time, bill_year_month');
    }
    this.addTables({
      carried_books: `
        platform_station_id bigint unsigned not null,
        partner_org_id bigint unsigned not null,
        to_month char(7) not null,
        sums json not null,
        source_digest char(64) not null,
        short_months text not null,
        primary key (platform_station_id, partner_org_id)`,
    });
  }
}
