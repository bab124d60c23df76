/** Uploaded files can be encrypted and removed, and the receipts of new imports are stored masked (SEC). */
import { ResumableMigration } from '../resumable-migration.ts';

export class Migration20270105SecretUploads extends ResumableMigration {
  override name = '20270105-secret-uploads';

  override async up(): Promise<void> {
    await this.addColumns('import_file_piece', { key_name: 'varchar(16) null' });
    await this.addColumns('mapping_import', {
      is_masked: 'tinyint not null default 0',
      file_removed_by: 'varchar(80) null',
      file_removed_time: 'datetime(3) null',
    });
  }
}
