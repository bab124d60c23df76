/** The failure reasons that clerks have taught as final (RES-15). */
import { OnlineMigration } from '../online-migration.ts';

export class Migration20270612FinalReasons extends OnlineMigration {
  override name = '20270612-final-reasons';

  override async up(): Promise<void> {
    this.addTables({
      final_reason: `
        id bigint unsigned not null auto_increment,
        reason_digest char(64) not null,
        bank_reason varchar(255) not null,
        created_by varchar(80) not null,
        primary key (id),
        unique key uk_final_reason (reason_digest)`,
    });
  }
}
