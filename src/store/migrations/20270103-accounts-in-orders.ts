/** The term `paysToPayees`, which is off for existing partners, and the accounts that an order keeps (PYT). */
import { ResumableMigration } from '../resumable-migration.ts';

export class Migration20270103AccountsInOrders extends ResumableMigration {
  override name = '20270103-accounts-in-orders';

  override async up(): Promise<void> {
    await this.addColumns('partner', { pays_to_payees: 'tinyint not null default 0' });
    await this.addColumns('order_bill_names', {
      payee_id: 'bigint unsigned null',
      paying_account_id: 'bigint unsigned null',
      account_notice: 'varchar(24) null',
    });
    await this.addIndex(
      'order_bill_names',
      'idx_order_bill_names_notice',
      'payment_order_version_id, account_notice',
    );
    await this.addColumns('payment_list', { has_accounts: 'tinyint not null default 0' });
  }
}
