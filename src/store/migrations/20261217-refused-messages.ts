/**
 * Messages that a webhook refuses are set aside until `again_time`, so that later ones can be sent (MSG-1). `in_doubt`
 * means that an earlier attempt got no answer, so the message may have arrived.
 */
import { Migration } from '@mikro-orm/migrations';

const COLUMNS = {
  refusals: 'int not null default 0',
  in_doubt: 'tinyint not null default 0',
  again_time: 'datetime(3) null',
} as const;

export class Migration20261217RefusedMessages extends Migration {
  override name = '20261217-refused-messages';

  /** MySQL commits each DDL statement by itself. What an interrupted run has already done is skipped. */
  override isTransactional(): boolean {
    return false;
  }

  override async up(): Promise<void> {
    for (const [column, type] of Object.entries(COLUMNS)) {
      const found = await this.execute(
        `select 1 from information_schema.columns
          where table_schema = database() and table_name = 'webhook_message' and column_name = '${column}'`,
      );
      if (found.length === 0) this.addSql(`alter table webhook_message add column ${column} ${type}`);
    }
  }
}
