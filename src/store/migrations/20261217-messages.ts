/**
 * Messages for people, which are sent to webhooks (MSG-1).
 *
 * `webhook_message` has the news to send; rows with the same `batch_no` are sent together. `webhook_turn` has the
 * current attempt for each webhook; `in_doubt` means that it may have arrived without an answer. `told_finding` has the
 * findings of the inspection that were already reported.
 */
import { Migration } from '@mikro-orm/migrations';

const TABLE_OPTIONS = 'default character set utf8mb4 collate utf8mb4_bin engine = InnoDB';

export class Migration20261217Messages extends Migration {
  override name = '20261217-messages';

  /** MySQL commits each DDL statement by itself. What an interrupted run has already done is skipped. */
  override isTransactional(): boolean {
    return false;
  }

  override up(): void {
    for (const [table, columns] of Object.entries(TABLES))
      this.addSql(`create table if not exists ${table} (${columns}) ${TABLE_OPTIONS}`);
  }
}

const TABLES: Record<string, string> = {
  webhook_message: `
    id bigint unsigned not null auto_increment,
    webhook varchar(32) not null,
    kind varchar(16) not null,
    news json not null,
    batch_no bigint unsigned null,
    create_time datetime(3) not null default current_timestamp(3),
    sent_time datetime(3) null,
    primary key (id),
    key idx_message_batch (webhook, batch_no, id),
    key idx_message_sent (sent_time, webhook)`,
  webhook_turn: `
    webhook varchar(32) not null,
    batch_no bigint unsigned not null default '0',
    attempts int not null default 0,
    in_doubt tinyint not null default 0,
    next_time datetime(3) not null default current_timestamp(3),
    last_answer varchar(300) null,
    primary key (webhook)`,
  told_finding: `
    rule_code varchar(48) not null,
    target_id varchar(120) not null,
    last_found_time datetime(3) not null default current_timestamp(3),
    primary key (rule_code, target_id)`,
};
