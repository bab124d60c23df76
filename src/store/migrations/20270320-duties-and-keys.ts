/**
 * A sign-off keeps its signer's part in the payments (REC-12), processes note their keys (SEC-9), and the comparison of
 * deductions is a term. It is off for the partners from before 0.4.0, whose first migration is named here (DIF-7).
 */
import { OnlineMigration } from '../online-migration.ts';

export class Migration20270320DutiesAndKeys extends OnlineMigration {
  override name = '20270320-duties-and-keys';

  override async up(): Promise<void> {
    await this.addColumns('bank_sign_off', { signer_part: 'varchar(16) null' });
    await this.addColumns('partner', { compares_deductions: 'tinyint not null default 1' });
    this.addTables({
      required_rule: 'name varchar(32) not null primary key',
      used_key: `
        key_check char(64) not null primary key,
        name varchar(64) not null,
        seen_time datetime(3) not null default current_timestamp(3)`,
    });
    this.addSql(`update partner set compares_deductions = 0
      where create_time < (select min(executed_at) from schema_migration where name = '20270117-decided-worth')`);
  }
}
