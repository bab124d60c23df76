/** Former numbers of partners' stations, and the months between a hand-over and a return (NUM). */
import { ResumableMigration } from '../resumable-migration.ts';

export class Migration20270104StationNumbers extends ResumableMigration {
  override name = '20270104-station-numbers';

  override async up(): Promise<void> {
    this.addSql(
      `create table if not exists number_change (
         id bigint unsigned not null auto_increment primary key,
         station_mapping_id bigint unsigned not null,
         former_no varchar(64) not null,
         from_month char(7) null,
         key idx_number_change_mapping (station_mapping_id, from_month),
         key idx_number_change_no (former_no)
       ) default character set utf8mb4 collate utf8mb4_bin engine = InnoDB`,
    );
    await this.addColumns('station_mapping', { absent_months: 'varchar(1920) null' });
    await this.addColumns('pushed_row', { sent_station_no: 'varchar(64) null' });
  }
}
