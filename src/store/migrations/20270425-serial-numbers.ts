/** A transfer is found by the serial number of its bank result or of its statement line (TRL-1). */
import { OnlineMigration } from '../online-migration.ts';

export class Migration20270425SerialNumbers extends OnlineMigration {
  override name = '20270425-serial-numbers';

  override async up(): Promise<void> {
    await this.addIndex('unmatched_result', 'idx_unmatched_serial', 'serial_no');
    await this.addIndex('bank_line', 'idx_bank_line_serial', 'serial_no');
  }
}
