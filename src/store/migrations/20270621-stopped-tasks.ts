/**
 * Lets stopped tasks be counted and listed without reading the others (MON-11), and requests the end of the tasks that
 * failed submits have left (LCK-3).
 */
import { OnlineMigration } from '../online-migration.ts';

export class Migration20270621StoppedTasks extends OnlineMigration {
  override name = '20270621-stopped-tasks';

  override async up(): Promise<void> {
    // The column almost never changes, so a new task only appends an entry, and no change of its status moves it.
    await this.addIndex('fi_async_task', 'idx_task_stopped', 'activation');
    this.addSql(`insert into data_conversion (name) select 'end-failed-submits' from partner
      where not exists (select 1 from data_conversion where name = 'end-failed-submits') limit 1`);
  }
}
