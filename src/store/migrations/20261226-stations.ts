/**
 * Project companies get a table, and our stations a household and a default company. Both are filled from the station
 * mappings, which stay as they are.
 */
import { Migration } from '@mikro-orm/migrations';

const TABLE_OPTIONS = 'default character set utf8mb4 collate utf8mb4_bin engine = InnoDB';

export class Migration20261226Stations extends Migration {
  override name = '20261226-stations';

  /** MySQL commits each DDL statement by itself. What an interrupted run has already done is skipped. */
  override isTransactional(): boolean {
    return false;
  }

  override async up(): Promise<void> {
    for (const [table, columns] of Object.entries(TABLES))
      this.addSql(`create table if not exists ${table} (${columns}) ${TABLE_OPTIONS}`);
    for (const { table, key, change } of CHANGES) {
      const found = await this.execute(
        `select 1 from information_schema.statistics
          where table_schema = database() and table_name = '${table}' and index_name = '${key}' limit 1`,
      );
      if (found.length === 0) this.addSql(`alter table ${table} ${change}`);
    }
    this.addSql(COMPANIES);
    this.addSql(DEFAULT_COMPANIES);
  }
}

const TABLES: Record<string, string> = {
  generated_id: `
    id bigint unsigned not null auto_increment primary key`,
  project_company: `
    id bigint unsigned not null,
    name varchar(120) not null,
    unique_mark tinyint null,
    primary key (id),
    unique key uk_company_name (name, unique_mark)`,
};

/** Each statement is done completely or not at all, so one of its keys tells whether it has run. */
const CHANGES = [
  {
    table: 'prop_station',
    key: 'idx_station_company',
    change: `add column household_name varchar(64) null,
      add column project_company_id bigint unsigned null,
      add column unique_mark tinyint null,
      add unique key uk_station_no (station_no, unique_mark),
      add key idx_station_household (household_name),
      add key idx_station_company (project_company_id)`,
  },
  {
    table: 'prop_station',
    key: 'idx_station_household_backwards',
    change: `add column household_name_backwards varchar(64) generated always as (reverse(household_name)) virtual,
      add key idx_station_household_backwards (household_name_backwards)`,
  },
  {
    table: 'station_mapping',
    key: 'idx_mapping_company',
    change: `add key idx_mapping_company (project_company_id),
      add key idx_mapping_company_name (project_company_name)`,
  },
];

/** If the mappings have several names for one id, the company gets the name in its newest mapping. */
const COMPANIES = `insert into project_company (id, name)
  select m.project_company_id, m.project_company_name
    from (select max(id) id from station_mapping group by project_company_id) newest
    join station_mapping m on m.id = newest.id
   where not exists (select 1 from project_company c where c.id = m.project_company_id)`;

/** A station gets the company of the mapping that begins last. */
const DEFAULT_COMPANIES = `update prop_station s
     set s.project_company_id = (select m.project_company_id from station_mapping m
                                  where m.platform_station_id = s.id order by m.active_from_month desc, m.id desc limit 1)
   where s.project_company_id is null`;
