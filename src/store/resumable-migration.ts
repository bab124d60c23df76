/** Lets a migration skip what an interrupted run has already done. MySQL commits each DDL statement by itself. */
import { Migration } from '@mikro-orm/migrations';

export abstract class ResumableMigration extends Migration {
  /** The end of each `alter table`. Released migrations have none; new ones extend `OnlineMigration`. */
  protected readonly columnOptions: string = '';
  protected readonly indexOptions: string = '';

  override isTransactional(): boolean {
    return false;
  }

  /** @param condition on the columns of the view in `information_schema` */
  protected async has(view: 'columns' | 'statistics', table: string, condition: string): Promise<boolean> {
    const found = await this.execute(
      `select 1 from information_schema.${view} where table_schema = database() and table_name = '${table}' and ${condition}`,
    );
    return found.length > 0;
  }

  /** @param tables their columns and keys by their names */
  protected addTables(tables: Readonly<Record<string, string>>): void {
    for (const [name, columns] of Object.entries(tables))
      this.addSql(
        `create table if not exists ${name} (${columns}) default character set utf8mb4 collate utf8mb4_bin engine = InnoDB`,
      );
  }

  /** Adds all columns in one statement. @param columns their types by their names */
  protected async addColumns(table: string, columns: Readonly<Record<string, string>>): Promise<void> {
    if (await this.has('columns', table, `column_name = '${Object.keys(columns)[0]}'`)) return;
    const added = Object.entries(columns).map(([name, type]) => `add column ${name} ${type}`);
    this.addSql(`alter table ${table} ${added.join(', ')}${this.columnOptions}`);
  }

  protected async addIndex(table: string, name: string, columns: string): Promise<void> {
    if (!(await this.has('statistics', table, `index_name = '${name}'`)))
      this.addSql(`alter table ${table} add index ${name} (${columns})${this.indexOptions}`);
  }
}
