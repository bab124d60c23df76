/** A household event from a ledger keeps the uploader, who must not approve it (CHG-2). */
import { OnlineMigration } from '../online-migration.ts';

export class Migration20270415EventUploaders extends OnlineMigration {
  override name = '20270415-event-uploaders';

  override async up(): Promise<void> {
    await this.addColumns('household_event', { uploaded_by: 'varchar(80) null' });
  }
}
