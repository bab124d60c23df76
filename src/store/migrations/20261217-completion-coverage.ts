/**
 * Adds `coverage`: a summary of how far a push's bills had come when its processing ended. So its rows need not be
 * added up again (COV-4).
 */
import { Migration } from '@mikro-orm/migrations';

export class Migration20261217CompletionCoverage extends Migration {
  override name = '20261217-completion-coverage';

  /** MySQL commits each DDL statement by itself. What an interrupted run has already done is skipped. */
  override isTransactional(): boolean {
    return false;
  }

  override async up(): Promise<void> {
    const found = await this.execute(
      `select 1 from information_schema.columns
        where table_schema = database() and table_name = 'push_completion' and column_name = 'coverage' limit 1`,
    );
    if (found.length === 0) this.addSql('alter table push_completion add column coverage json null');
  }
}
