/** Changes of owner and of project company (HIS). A station without any has one period. */
import { ResumableMigration } from '../resumable-migration.ts';

export class Migration20270101StationHistory extends ResumableMigration {
  override name = '20270101-station-history';

  override async up(): Promise<void> {
    this.addSql(
      `create table if not exists owner_change (
         id bigint unsigned not null auto_increment primary key,
         platform_station_id bigint unsigned not null,
         from_month char(7) not null,
         former_name varchar(64) null,
         unique key uk_owner_change (platform_station_id, from_month),
         key idx_owner_change_name (former_name)
       ) default character set utf8mb4 collate utf8mb4_bin engine = InnoDB`,
    );
    this.addSql(
      `create table if not exists company_change (
         partner_org_id bigint unsigned not null,
         platform_station_id bigint unsigned not null,
         from_month char(7) not null,
         former_company_id bigint unsigned not null,
         primary key (partner_org_id, platform_station_id, from_month)
       ) default character set utf8mb4 collate utf8mb4_bin engine = InnoDB`,
    );
    this.addSql(
      `create table if not exists mapping_company (
         platform_station_id bigint unsigned not null,
         partner_org_id bigint unsigned not null,
         project_company_id bigint unsigned not null,
         primary key (platform_station_id, partner_org_id, project_company_id),
         key idx_mapping_company_company (project_company_id)
       ) default character set utf8mb4 collate utf8mb4_bin engine = InnoDB`,
    );
    await this.addColumns('earlier_payment', { household_name: 'varchar(64) null' });
    await this.addColumns('order_bill_names', { owner_id: 'bigint unsigned not null default 0' });
  }
}
