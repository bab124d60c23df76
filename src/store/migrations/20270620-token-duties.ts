/** An API token can be limited to one duty (USR-24). */
import { OnlineMigration } from '../online-migration.ts';

export class Migration20270620TokenDuties extends OnlineMigration {
  override name = '20270620-token-duties';

  override async up(): Promise<void> {
    await this.addColumns('program_token', { duty: 'varchar(16) null' });
  }
}
