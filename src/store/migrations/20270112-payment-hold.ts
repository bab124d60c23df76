/** A restore holds payments (HLD). */
import { ResumableMigration } from '../resumable-migration.ts';

export class Migration20270112PaymentHold extends ResumableMigration {
  override name = '20270112-payment-hold';

  override async up(): Promise<void> {
    this.addTables({
      payment_hold: `
        id tinyint unsigned not null,
        cause varchar(16) null,
        missing_since datetime(3) null,
        held_time datetime(3) null,
        held_by varchar(80) null,
        reason varchar(500) null,
        alive_time datetime(3) not null default current_timestamp(3),
        server_id varchar(64) null,
        table_time datetime(3) null,
        folder_identity varchar(160) null,
        primary key (id)`,
    });
  }
}
