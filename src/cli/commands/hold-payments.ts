/** `rooftally hold-payments`: begins the hold after a restore that Rooftally cannot notice, before any process starts (HLD-2). */
import { Command, InvalidArgumentError } from 'commander';
import { givenServers } from '../../../config/local-config.ts';
import { shanghaiTime } from '../../domain/month.ts';
import { holdPayments } from '../../store/installation/payment-holds.ts';
import { type DataOptions, dataFolderOf, dataOption, findStartState } from '../data-folder.ts';
import { chooseDatabase, type DatabaseAddress, withStore } from '../database.ts';
import { print } from '../output/print.ts';
import { say } from '../output/say.ts';
import { withStoppedFolder } from '../stopped-folder.ts';

export function holdPaymentsCommand(): Command {
  return new Command('hold-payments')
    .description(
      say({
        en: 'Hold all payments after a snapshot was restored in place (DATABASE_URL, or the data folder)',
        zh: '原地恢复快照后全部止付（DATABASE_URL 或数据目录）',
      }),
    )
    .requiredOption(
      '--since <time>',
      say({
        en: 'since when data is missing, in Shanghai: "2027-01-05 08:30"',
        zh: '数据从何时起丢失（北京时间）：“2027-01-05 08:30”',
      }),
      readTime,
    )
    .addOption(dataOption())
    .action(hold);
}

function readTime(text: string): Date {
  const written = text.trim().replace('T', ' ');
  const time = new Date(`${(written.length === 10 ? `${written} 00:00` : written).replace(' ', 'T')}+08:00`);
  // A year such as 0026 is a slip, and a hold keeps the earliest time that it was given.
  if (time.getTime() > 0 && time <= new Date() && shanghaiTime(time.toISOString()).startsWith(written))
    return time;
  throw new InvalidArgumentError(
    say({
      en: 'Write a past time in Shanghai as "2027-01-05 08:30".',
      zh: '请按“2027-01-05 08:30”的格式填写已过去的北京时间。',
    }),
  );
}

async function hold(options: DataOptions & { readonly since: Date }): Promise<void> {
  const wanted = { cause: 'RESTORE', missingSince: options.since, actor: 'command-line' } as const;
  const holdIn = (database: DatabaseAddress) => withStore(database, (store) => holdPayments(store, wanted));
  const folder = dataFolderOf(options);
  const meansFolder = options.data !== undefined || givenServers().databaseUrl === undefined;
  if (meansFolder && findStartState(folder) === null) await withStoppedFolder(folder, holdIn);
  else await holdIn(chooseDatabase(options));
  print(
    say({
      en: 'All payments are held. In the console, "Payment hold" says how to go on.',
      zh: '已全部止付。请按控制台“全部止付”页的步骤处理。',
    }),
  );
}
