/** The identities of the company login, and users without a password (SSO). */
import { ResumableMigration } from '../resumable-migration.ts';

const TABLES = {
  login_identity: `
    id bigint unsigned not null auto_increment,
    subject_digest char(64) not null,
    issuer varchar(255) not null,
    subject varchar(255) not null,
    name varchar(255) null,
    email varchar(255) null,
    state varchar(16) not null,
    user_id bigint unsigned null,
    create_time datetime(3) not null default current_timestamp(3),
    primary key (id),
    unique key uk_login_identity_subject (issuer, subject_digest),
    unique key uk_login_identity_user (user_id, issuer)`,
};

export class Migration20270111CompanyLogin extends ResumableMigration {
  override name = '20270111-company-login';

  override up(): void {
    this.addTables(TABLES);
    this.addSql('alter table console_user modify password_hash varchar(200) null');
  }
}
