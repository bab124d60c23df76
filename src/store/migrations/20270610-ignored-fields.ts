/** The fields that a push has ignored, and the bills that have a number in them (ING-15, VER-34). */
import { OnlineMigration } from '../online-migration.ts';

export class Migration20270610IgnoredFields extends OnlineMigration {
  override name = '20270610-ignored-fields';

  override async up(): Promise<void> {
    await this.addColumns('partner_push', { ignored_fields: 'json null' });
    await this.addColumns('pushed_row', { ignored_marks: 'varchar(64) null' });
    await this.addColumns('fi_customer_bill_partner', { ignored_marks: 'varchar(64) null' });
  }
}
