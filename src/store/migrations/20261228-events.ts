/** Events, callbacks with their deliveries, and the reasons that partners may read (EVT-1 to EVT-9). */
import { Migration } from '@mikro-orm/migrations';

const NOW = 'datetime(3) not null default current_timestamp(3)';
const EVENT = `id bigint unsigned not null auto_increment primary key,
  feed_id bigint unsigned not null,
  type varchar(32) not null,
  data json not null,
  create_time ${NOW}`;

const TABLES = {
  new_event: EVENT,
  published_event: `${EVENT},
    publish_time ${NOW},
    key idx_published_event_feed (feed_id, id)`,
  event_feed: `feed_id bigint unsigned not null primary key,
    last_removed_id bigint unsigned not null default 0`,
  event_callback: `id bigint unsigned not null auto_increment primary key,
    feed_id bigint unsigned not null,
    origin varchar(300) not null,
    target text not null,
    created_by varchar(80) not null,
    create_time ${NOW}`,
  callback_delivery: `id bigint unsigned not null auto_increment primary key,
    callback_id bigint unsigned not null,
    published_event_id bigint unsigned not null,
    state varchar(16) not null default 'PENDING',
    attempts int not null default 0,
    start_time ${NOW},
    next_time ${NOW},
    last_attempt_time datetime(3) null,
    last_answer varchar(64) null,
    key idx_delivery_due (callback_id, state, next_time),
    key idx_delivery_event (published_event_id)`,
  partner_rejection_reason: `partner_bill_id bigint unsigned not null primary key,
    partner_reason varchar(255) null`,
  partner_return_reason: `event_id varchar(64) not null primary key,
    partner_reason varchar(255) not null`,
};

export class Migration20261228Events extends Migration {
  override name = '20261228-events';

  override isTransactional(): boolean {
    return false;
  }

  override async up(): Promise<void> {
    for (const [table, columns] of Object.entries(TABLES))
      this.addSql(
        `create table if not exists ${table} (${columns})
           default character set utf8mb4 collate utf8mb4_bin engine = InnoDB`,
      );
  }
}
