/** Keeps InnoDB from merging the index pages of long lists, because a backward scan can miss a merged page (CON-3). */
import { OnlineMigration } from '../online-migration.ts';

const TABLES = [
  'bank_account',
  'fi_customer_bill',
  'fi_customer_bill_partner',
  'fi_monthly_income_difference',
  'fi_resident_income_payment_bill_dimension_snapshot',
  'fi_resident_income_payment_bill_lock',
];

export class Migration20270626UnmergedLists extends OnlineMigration {
  override name = '20270626-unmerged-lists';

  override up(): void {
    for (const table of TABLES)
      this.addSql(`alter table ${table} comment = 'MERGE_THRESHOLD=1'${this.indexOptions}`);
  }
}
