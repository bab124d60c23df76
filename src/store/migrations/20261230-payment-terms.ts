/** Adds the terms of payment, and the check of proposals (AMT). Existing partners and bills have the basis RENT. */
import { ResumableMigration } from '../resumable-migration.ts';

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

export class Migration20261230PaymentTerms extends ResumableMigration {
  override name = '20261230-payment-terms';

  override async up(): Promise<void> {
    for (const [table, columns] of Object.entries(COLUMNS)) await this.addColumns(table, columns);
    await this.addIndex('partner', 'idx_partner_proposals', 'has_proposals');
    this.addSql(
      `create table if not exists approved_order_bill (
         payment_order_version_id bigint unsigned not null,
         order_bill_id bigint unsigned not null,
         approval json not null,
         primary key (payment_order_version_id, order_bill_id)
       ) default character set utf8mb4 collate utf8mb4_bin engine = InnoDB`,
    );
    // One statement, because running processes name the column and its index.
    if (!(await this.has('columns', BILLS, "generation_expression like '%payment_basis%'")))
      this.addSql(
        `alter table ${BILLS} modify column paid_too_much tinyint generated always as (${PAID_TOO_MUCH}) virtual`,
      );
  }
}
