/** A token from `rooftally tokens` has no user (USR-22). The table has one row for each API client. */
import { OnlineMigration } from '../online-migration.ts';

export class Migration20270530PersonlessTokens extends OnlineMigration {
  override name = '20270530-personless-tokens';

  override async up(): Promise<void> {
    this.addSql('alter table program_token modify user_id bigint unsigned null, lock = none');
  }
}
