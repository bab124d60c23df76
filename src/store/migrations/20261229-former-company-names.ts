/** The names that project companies have in the statements of past months (STM-5). */
import { Migration } from '@mikro-orm/migrations';

export class Migration20261229FormerCompanyNames extends Migration {
  override name = '20261229-former-company-names';

  override isTransactional(): boolean {
    return false;
  }

  override async up(): Promise<void> {
    await this.execute(`create table if not exists statement_company_name (
      project_company_id bigint unsigned not null,
      renamed_month char(7) not null,
      name varchar(120) not null,
      primary key (project_company_id, renamed_month)
    ) default character set utf8mb4 collate utf8mb4_bin engine = InnoDB`);
  }
}
