/** The search finds households by their cardholders (REG-12). */
import { OnlineMigration } from '../online-migration.ts';

export class Migration20270420CardholderSearch extends OnlineMigration {
  override name = '20270420-cardholder-search';

  override async up(): Promise<void> {
    await this.addIndex('bank_account', 'idx_bank_account_holder', 'holder');
  }
}
