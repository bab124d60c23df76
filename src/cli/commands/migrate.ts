/** `rooftally migrate`: updates the database schema. It can be repeated. */
import { Command } from 'commander';
import { readConfig } from '../../../config/config.ts';
import { claimInstallation } from '../../store/installation/claim-installation.ts';
import { migrate } from '../../store/open-store.ts';
import { withStore } from '../database.ts';
import { print } from '../output/print.ts';
import { say } from '../output/say.ts';

export function migrateCommand(): Command {
  return new Command('migrate')
    .description(
      say({ en: 'Update the database schema (DATABASE_URL)', zh: '更新数据库结构（DATABASE_URL）' }),
    )
    .action(async () => {
      const config = readConfig();
      const names = await withStore(config, async (store) => {
        const migrated = await migrate(store);
        // An empty database gets the number in ROOFTALLY_INSTALLATION. One with data and another number is refused.
        await claimInstallation(store, config.installation);
        return migrated;
      });
      for (const name of names) print(say({ en: `migrated ${name}`, zh: `已执行 ${name}` }));
      if (names.length === 0) print(say({ en: 'the schema is up to date', zh: '数据库结构已是最新' }));
    });
}
