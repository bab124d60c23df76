/** The marks by which a database that has lost a download or a data gap is noticed (HLD-9). */
import { OnlineMigration } from '../online-migration.ts';

export class Migration20270606DataMarks extends OnlineMigration {
  override name = '20270606-data-marks';

  override async up(): Promise<void> {
    this.addTables({
      data_mark: `code varchar(32) not null, kind varchar(16) not null, server_id varchar(64) not null,
        create_time datetime(3) not null, primary key (code), key idx_data_mark_time (create_time)`,
    });
  }
}
