/** The term `paysToPayees`, which is off for existing partners, and the accounts that an order keeps (PYT). */
import { ResumableMigration } from '../resumable-migration.ts';

export class Migration20270103AccountsInOrders extends ResumableMigration {
  override name = '20270103-accounts-in-orders';

  override async up(): Promise<void> {
    await this.addColumns('partner', { pays_to_payees: 'tinyint not null default 0' });
    await this.addColumns('order_bill_names', {
      payee_id: 'bigint unsigned null',
      paying_account_id: 'bigint unsigned null',
    });
  }
}
