/** Imports can be undone, and bills withdrawn (UND). */
import { ResumableMigration } from '../resumable-migration.ts';

const TABLES = {
  import_change: `
    import_id bigint unsigned not null,
    subject varchar(64) not null,
    cells json not null,
    former json null,
    written json not null,
    primary key (import_id, subject)`,
  former_verdict: `
    partner_bill_id bigint unsigned not null,
    sides char(64) not null,
    import_id bigint unsigned not null,
    partner_query_status varchar(16) not null,
    verified_by_rule tinyint not null default 0,
    unqualified_flag tinyint not null default 0,
    unqualified_reason varchar(255) null,
    last_unqualified_time datetime(3) null,
    primary key (partner_bill_id, sides),
    key idx_former_verdict_import (import_id)`,
  withdrawn_bill: `
    id bigint unsigned not null,
    customer_account_id bigint unsigned not null,
    bill_year_month char(7) not null,
    rejected_by varchar(8) null,
    rejected_time datetime(3) null,
    rejected_reason varchar(255) null,
    create_time datetime(3) not null,
    primary key (id),
    unique key uk_withdrawn_bill (customer_account_id, bill_year_month)`,
};

export class Migration20270110Undo extends ResumableMigration {
  override name = '20270110-undo';

  override async up(): Promise<void> {
    this.addTables(TABLES);
    await this.addColumns('mapping_import', {
      outlook: 'json null',
      keeps_changes: 'tinyint not null default 0',
      undoes_import_id: 'bigint unsigned null',
    });
    await this.addIndex('mapping_import', 'idx_import_push', 'push_id');
    await this.addIndex('mapping_import', 'idx_import_undone', 'undoes_import_id');
  }
}
