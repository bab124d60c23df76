/** Requests the conversions of stored data, which the scheduler makes once (RUN-60). */
import { OnlineMigration } from '../online-migration.ts';

export class Migration20270605DataConversions extends OnlineMigration {
  override name = '20270605-data-conversions';

  override async up(): Promise<void> {
    this.addTables({
      data_conversion: 'name varchar(64) not null, done_time datetime(3) null, primary key (name)',
    });
    // A database without partners has nothing to convert.
    for (const name of ['bind-earlier-questions', 'convert-accepted-amounts'])
      this.addSql(`insert into data_conversion (name) select '${name}' from partner
        where not exists (select 1 from data_conversion where name = '${name}') limit 1`);
    // A walk with the cause CATCH_UP has not reached all changes yet. A walk over each partner's stations replaces it.
    this.addSql(`insert into owed_walk (cause, subject_id) select 'TERMS', partner_org_id from partner
      where exists (select 1 from owed_walk where cause = 'CATCH_UP')
        and partner_org_id not in (select subject_id from owed_walk where cause = 'TERMS' and reached = 0)`);
    this.addSql(`delete from owed_walk where cause = 'CATCH_UP'`);
  }
}
