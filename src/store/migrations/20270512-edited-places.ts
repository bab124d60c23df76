/** A station's details name the fields that a clerk has edited, so that a ledger asks before it replaces them (CHG-17). */
import { OnlineMigration } from '../online-migration.ts';

export class Migration20270512EditedPlaces extends OnlineMigration {
  override name = '20270512-edited-places';

  override async up(): Promise<void> {
    await this.addColumns('station_detail', { edited_fields: 'varchar(64) null' });
  }
}
