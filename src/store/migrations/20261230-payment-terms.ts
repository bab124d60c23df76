/** Adds the terms of payment, and the check of proposals (AMT). Existing partners and bills have the basis RENT. */
import { Migration } from '@mikro-orm/migrations';

const BILLS = 'fi_customer_bill_partner';
const COLUMNS = {
  partner: {
    basis_changes: 'json null',
    has_proposals: 'tinyint not null default 0',
    payment_cycle: 'varchar(16) null',
    cycle_month: 'char(7) null',
  },
  station_mapping: {
    payment_cycle: 'varchar(16) null',
    opening_balance: "decimal(18,2) not null default '0.00'",
  },
  [BILLS]: {
    payment_basis: "varchar(8) not null default 'RENT'",
    proposal_check: 'varchar(8) null',
    proposal_approval: 'json null',
  },
};
const PAID_TOO_MUCH = `(paid_amount > if((payment_basis = 'RENT'),greatest(0,((rent - coalesce(deduction_amount,0)) - coalesce(freeze_amount,0))),coalesce(pre_rent,paid_amount)))`;

export class Migration20261230PaymentTerms extends Migration {
  override name = '20261230-payment-terms';

  /** MySQL commits each DDL statement by itself. What an interrupted run has already done is skipped. */
  override isTransactional(): boolean {
    return false;
  }

  override async up(): Promise<void> {
    for (const [table, columns] of Object.entries(COLUMNS)) {
      const added = Object.entries(columns).map(([name, type]) => `add column ${name} ${type}`);
      if (!(await this.#exists('columns', table, `column_name = '${Object.keys(columns)[0]}'`)))
        this.addSql(`alter table ${table} ${added.join(', ')}`);
    }
    if (!(await this.#exists('statistics', 'partner', "index_name = 'idx_partner_proposals'")))
      this.addSql('alter table partner add index idx_partner_proposals (has_proposals)');
    this.addSql(
      `create table if not exists approved_order_bill (
         payment_order_version_id bigint unsigned not null,
         order_bill_id bigint unsigned not null,
         approval json not null,
         primary key (payment_order_version_id, order_bill_id)
       ) default character set utf8mb4 collate utf8mb4_bin engine = InnoDB`,
    );
    // One statement, because running processes name the column and its index.
    if (!(await this.#exists('columns', BILLS, "generation_expression like '%payment_basis%'")))
      this.addSql(
        `alter table ${BILLS} modify column paid_too_much tinyint generated always as (${PAID_TOO_MUCH}) virtual`,
      );
  }

  async #exists(view: 'columns' | 'statistics', table: string, condition: string): Promise<boolean> {
    const found = await this.execute(
      `select 1 from information_schema.${view} where table_schema = database() and table_name = '${table}' and ${condition}`,
    );
    return found.length > 0;
  }
}
