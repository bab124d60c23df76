/**
 * The entries of the monthly statements (STM). Each existing bill gets one entry in the month before this migration: the
 * opening entry, whose balances begin the first statement (STM-6).
 */
import { Migration } from '@mikro-orm/migrations';

const TABLE_OPTIONS = 'default character set utf8mb4 collate utf8mb4_bin engine = InnoDB';
const FIGURES =
  `opening rent deductions paid earlier_payments returned refunded offsets written_off corrections moved
  closing unverified rejected frozen overpaid`.split(/\s+/);
const BILLS_AT_ONCE = 10_000;

/** A partial return is a whole reversal and a payment of the rest (RES-4). */
const IS_TAKEN_BACK = "(f.amount < 0 or f.event_id like 'unmatched-%-rest')";
const payments = (condition: string) => `coalesce((select sum(f.amount)
  from fi_resident_income_payment_fact f force index (idx_payment_partner_bill)
 where f.partner_bill_id = b.id and ${condition}), 0)`;
const settled = (column: string, kind: string) => `coalesce((select sum(s.${column})
  from settlement_entry s force index (idx_settlement_entry_month)
 where s.platform_station_id = d.station_id and s.bill_year_month = d.share_month
   and s.partner_org_id = d.partner_org_id and s.kind = '${kind}'), 0)`;

/** The LIMIT also makes MySQL work out each sum once, however often the outer queries use it. */
const FACTS = `select d.id diff_id, d.partner_org_id, d.project_company_id, b.rent,
         d.payment_status <> 'NOT_APPLICABLE' by_us, b.partner_query_status <=> 'UNQUALIFIED' is_rejected,
         d.payment_status <> 'NOT_APPLICABLE' and b.partner_query_status <=> 'VERIFIED' is_verified,
         least(coalesce(b.deduction_amount, 0), b.rent) deductions,
         greatest(0, b.rent - coalesce(b.deduction_amount, 0) - coalesce(b.freeze_amount, 0)) worth,
         ${payments(`not ${IS_TAKEN_BACK}`)} paid, 0 - ${payments(IS_TAKEN_BACK)} returned,
         coalesce((select e.amount from earlier_payment e force index (uk_earlier_payment)
                    where e.platform_station_id = d.station_id and e.bill_year_month = d.share_month and e.live = 1
                      and e.partner_org_id = d.partner_org_id), 0) earlier_payments,
         -${settled('paid_change', 'REFUNDED')} refunded, ${settled('paid_change', 'OFFSET')} offsets,
         ${settled('written_off_change', 'WRITTEN_OFF')} all_written_off
    from fi_monthly_income_difference d force index (primary)
    straight_join fi_customer_bill_partner b force index (primary) on b.id = d.partner_bill_id
   where d.id > ? order by d.id limit ${BILLS_AT_ONCE}`;
const PAID_NET = '(paid + earlier_payments - returned - refunded + offsets)';
const EXCESS = `greatest(0, ${PAID_NET} - worth)`;
const WRITTEN_OFF = `least(all_written_off, ${EXCESS})`;
const COUNTS = `(is_verified or ${PAID_NET} > 0)`;
const UNCOUNTED = `if(is_verified, 0, if(${PAID_NET} > 0, greatest(0, worth - ${PAID_NET}), rent))`;
/** Only a verified bill is paid by an order. */
const WAS_COUNTED = `(rent > 0 and ${COUNTS} and (${UNCOUNTED} = 0 or paid > 0))`;
const OPENING_ENTRY = {
  rent: `rent - ${UNCOUNTED}`,
  deductions: `${COUNTS} * deductions`,
  paid: 'paid',
  earlier_payments: 'earlier_payments',
  returned: 'returned',
  refunded: 'refunded',
  offsets: 'offsets',
  written_off: WRITTEN_OFF,
  closing: `rent - ${UNCOUNTED} - ${COUNTS} * deductions - ${PAID_NET} + ${WRITTEN_OFF}`,
  unverified: `(by_us and not is_rejected) * ${UNCOUNTED}`,
  rejected: `(by_us and is_rejected) * ${UNCOUNTED}`,
  frozen: `${COUNTS} * (rent - deductions - worth)`,
  overpaid: `${EXCESS} - ${WRITTEN_OFF}`,
};

export class Migration20261228Statements extends Migration {
  override name = '20261228-statements';

  /** MySQL commits each DDL statement by itself. What an interrupted run has already done is skipped. */
  override isTransactional(): boolean {
    return false;
  }

  override async up(): Promise<void> {
    await this.execute(`create table if not exists statement_entry (
      booked_month char(7) not null,
      partner_org_id bigint unsigned not null,
      project_company_id bigint unsigned not null,
      diff_id bigint unsigned not null,
      ${FIGURES.map((name) => `${name} decimal(18,2) null`).join(', ')},
      was_counted tinyint not null default 0,
      primary key (booked_month, partner_org_id, project_company_id, diff_id),
      index idx_statement_entry_bill (diff_id)
    ) ${TABLE_OPTIONS}`);
    await this.execute(`create table if not exists statement_period (
      id tinyint unsigned not null primary key,
      first_month char(7) not null,
      open_month char(7) not null,
      carried_to_month char(7) not null
    ) ${TABLE_OPTIONS}`);
    await this.execute(`insert ignore into statement_period (id, first_month, open_month, carried_to_month)
      select 1, left(today, 7), left(today, 7),
             left(today - interval (exists (select 1 from fi_monthly_income_difference)) month, 7)
        from (select utc_timestamp() + interval 8 hour today) shanghai`);
    await this.#writeOpeningEntry();
  }

  /** In the order of the differences' ids, so the highest id among the entries says where to continue. */
  async #writeOpeningEntry(): Promise<void> {
    const values = Object.values(OPENING_ENTRY).map((value) => `nullif(${value}, 0)`);
    for (let before: unknown = null; ; ) {
      const [last] = await this.execute(
        'select cast(coalesce(max(diff_id), 0) as char) id from statement_entry',
      );
      if (last!.id === before) return;
      before = last!.id;
      await this.execute(
        `insert into statement_entry
           (booked_month, partner_org_id, project_company_id, diff_id, was_counted,
            ${Object.keys(OPENING_ENTRY).join(', ')})
         select carried_to_month, partner_org_id, project_company_id, diff_id, ${WAS_COUNTED}, ${values.join(', ')}
           from (${FACTS}) facts join statement_period`,
        [before],
      );
    }
  }
}
