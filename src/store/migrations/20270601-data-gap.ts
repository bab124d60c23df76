/** The question that waits after a change of the database server, or a gap in the heartbeat (HLD-9). */
import { OnlineMigration } from '../online-migration.ts';

export class Migration20270601DataGap extends OnlineMigration {
  override name = '20270601-data-gap';

  override async up(): Promise<void> {
    this.addTables({
      data_gap: `id tinyint unsigned not null, version varchar(32) not null, missing_since datetime(3) not null,
        is_open tinyint not null default 0, is_refused tinyint not null default 0,
        is_reported tinyint not null default 0, primary key (id)`,
    });
  }
}
