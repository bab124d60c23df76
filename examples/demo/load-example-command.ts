/** `rooftally load-example`: loads the example's data into the configured database. */

import { Command } from 'commander';
import { readConfig } from '../../config/config.ts';
import { requireKeysOfData } from '../../src/actions/secrets/key-samples.ts';
import { withStore } from '../../src/cli/database.ts';
import { say } from '../../src/cli/output/say.ts';
import { loadExample } from './load-example.ts';

export function loadExampleCommand(): Command {
  return new Command('load-example')
    .description(
      say({
        en: 'Load the example data into the database (DATABASE_URL). Not for production: its API keys are public',
        zh: '将示例数据载入数据库（DATABASE_URL）。密钥是公开的，不可用于生产环境',
      }),
    )
    .action(async () => {
      const config = readConfig();
      const loaded = await withStore(config, async (store) => {
        // The example's files are stored like uploads, so they are encrypted.
        store.secretKeys = config.signing.secretKeys;
        await requireKeysOfData(store, store.secretKeys);
        return loadExample(store);
      });
      const partners = loaded.partners.map((partner) => partner.orgCode).join(', ');
      console.log(
        say({
          en: `loaded: ${partners}; ${loaded.stationCount} stations, ${loaded.platformBillCount} own bills`,
          zh: `已载入：${partners}；${loaded.stationCount} 个电站，${loaded.platformBillCount} 张我方账单`,
        }),
      );
    });
}
