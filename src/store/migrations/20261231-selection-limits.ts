/** The project companies of a selection (PAY-19), and the index that finds the months with payable bills (PAY-20). */
import { ResumableMigration } from '../resumable-migration.ts';

export class Migration20261231SelectionLimits extends ResumableMigration {
  override name = '20261231-selection-limits';

  override async up(): Promise<void> {
    await this.addColumns('selection_session', { project_company_ids: 'json null' });
    await this.addIndex(
      'fi_customer_bill_partner',
      'idx_partner_bill_status',
      'payment_status, partner_org_id, bill_year_month',
    );
  }
}
