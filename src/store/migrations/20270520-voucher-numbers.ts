/** A transfer is also found by the number that a bank calls 凭证号 (TRL-1). Rows that are stored already have none. */
import { OnlineMigration } from '../online-migration.ts';

export class Migration20270520VoucherNumbers extends OnlineMigration {
  override name = '20270520-voucher-numbers';

  override async up(): Promise<void> {
    await this.addColumns('unmatched_result', { voucher_no: 'varchar(64) null' });
    await this.addIndex('unmatched_result', 'idx_unmatched_voucher', 'voucher_no');
    await this.addColumns('bank_line', { voucher_no: 'varchar(64) null' });
    await this.addIndex('bank_line', 'idx_bank_line_voucher', 'voucher_no');
  }
}
