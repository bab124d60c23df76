/** The places of stations, and the private details of stations and owners (REG-1). */
import { OnlineMigration } from '../online-migration.ts';

export class Migration20270405HouseholdRegister extends OnlineMigration {
  override name = '20270405-household-register';

  override async up(): Promise<void> {
    this.addTables({
      station_detail: `
        platform_station_id bigint unsigned not null primary key,
        county varchar(64) null,
        township varchar(64) null,
        village varchar(64) null,
        contract_no varchar(64) null,
        index idx_station_detail_township (township),
        index idx_station_detail_village (village)`,
      private_detail: `
        id bigint unsigned not null auto_increment primary key,
        platform_station_id bigint unsigned not null,
        field varchar(12) not null,
        owner_id bigint unsigned not null,
        owner_name varchar(64) not null,
        sealed_value varchar(2400) null,
        fingerprint char(64) null,
        last_four varchar(4) not null,
        source varchar(12) not null,
        event_id bigint unsigned null,
        import_id bigint unsigned null,
        entered_by varchar(80) not null,
        is_erased tinyint not null default 0,
        create_time datetime(3) not null default current_timestamp(3),
        index idx_private_detail_station (platform_station_id),
        index idx_private_detail_fingerprint (fingerprint)`,
    });
  }
}
