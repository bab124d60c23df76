/** The differences that uploads have found, and the values that clerks have called out of date (IMP-29, IMP-31). */
import { OnlineMigration } from '../online-migration.ts';

export class Migration20270410ImportDifferences extends OnlineMigration {
  override name = '20270410-import-differences';

  override async up(): Promise<void> {
    this.addTables({
      import_difference: `
        import_id bigint unsigned not null,
        line_no int unsigned not null,
        code varchar(32) null,
        question varchar(64) not null,
        row_no int unsigned not null,
        platform_station_id bigint unsigned null,
        station_no varchar(64) not null,
        field varchar(64) not null,
        value_digest char(64) null,
        books_digest char(64) null,
        shown json null,
        answer varchar(64) null,
        is_remembered tinyint not null default 0,
        settled_by bigint unsigned null,
        primary key (import_id, line_no),
        key idx_import_difference_question (import_id, question, line_no),
        key idx_import_difference_settled (settled_by, platform_station_id)`,
      outdated_value: `
        field varchar(64) not null,
        platform_station_id bigint unsigned not null,
        value_digest char(64) not null,
        primary key (field, platform_station_id, value_digest)`,
    });
  }
}
