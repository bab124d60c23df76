/** The project companies of a selection (PAY-19), and the index that finds the months with payable bills (PAY-20). */
import { Migration } from '@mikro-orm/migrations';

export class Migration20261231SelectionLimits extends Migration {
  override name = '20261231-selection-limits';

  /** MySQL commits each DDL statement by itself. What an interrupted run has already done is skipped. */
  override isTransactional(): boolean {
    return false;
  }

  override async up(): Promise<void> {
    if (!(await this.#exists('columns', 'selection_session', "column_name = 'project_company_ids'")))
      this.addSql('alter table selection_session add column project_company_ids json null');
    if (
      !(await this.#exists(
        'statistics',
        'fi_customer_bill_partner',
        "index_name = 'idx_partner_bill_status'",
      ))
    )
      this.addSql(
        'alter table fi_customer_bill_partner add index idx_partner_bill_status (payment_status, partner_org_id, bill_year_month)',
      );
  }

  async #exists(view: 'columns' | 'statistics', table: string, condition: string): Promise<boolean> {
    const found = await this.execute(
      `select 1 from information_schema.${view} where table_schema = database() and table_name = '${table}' and ${condition}`,
    );
    return found.length > 0;
  }
}
