/** A proposal keeps its last accepted deduction and frozen amount. Stored bills keep their earnings (OWE-16). */
import { OnlineMigration } from '../online-migration.ts';

export class Migration20270401AcceptedAmounts extends OnlineMigration {
  override name = '20270401-accepted-amounts';

  override async up(): Promise<void> {
    await this.addColumns('fi_customer_bill_partner', { accepted_amounts: 'json null' });
  }
}
