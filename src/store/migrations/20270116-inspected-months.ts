/** The inspection finds changes by station and month, and checks everything in a round of nights (INV-2, INV-3). */
import { ResumableMigration } from '../resumable-migration.ts';

export class Migration20270116InspectedMonths extends ResumableMigration {
  override name = '20270116-inspected-months';

  override async up(): Promise<void> {
    await this.addColumns('station_guard', {
      from_month: "varchar(7) not null default ''",
      earlier_period: 'int unsigned not null default 0',
    });
    await this.addColumns('inspection_run', {
      everything_time: 'datetime(3) null',
      round_percent: 'int null',
      memory: 'json null',
    });
    await this.addIndex('inspection_run', 'idx_inspection_end', 'ended_time');
    await this.addIndex('fi_resident_income_payment_order', 'idx_payment_order_time', 'update_time');
    await this.addIndex('fi_resident_income_payment_order_version', 'idx_order_version_time', 'update_time');
    await this.addIndex('selection_submit_batch', 'idx_submit_batch_time', 'update_time');
  }
}
