/** Indexes with which a month's work finds its recent rows, however many years are stored (RUN-35). */
import { OnlineMigration } from '../online-migration.ts';

export class Migration20270625RecentRows extends OnlineMigration {
  override name = '20270625-recent-rows';

  override async up(): Promise<void> {
    await this.addIndex('mapping_import', 'idx_import_start', 'start_time');
    await this.addIndex('bank_statement', 'idx_bank_statement_end', 'account_id, is_complete, last_day');
    await this.addIndex('payment_list', 'idx_payment_list_time', 'create_time');
    await this.addIndex('partner_push', 'idx_push_retired', 'partner_org_id, retired_at');
  }
}
