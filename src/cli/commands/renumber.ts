/**
 * `rooftally renumber`: gives a copied database its own installation number. New ids begin with this number, so the
 * copy and the original never assign the same id (IDS-2).
 */
import { Command, InvalidArgumentError } from 'commander';
import { readDatabaseConfig } from '../../../config/config.ts';
import { renumberInstallation } from '../../store/installation/claim-installation.ts';
import { withStore } from '../database.ts';
import { print } from '../output/print.ts';
import { say } from '../output/say.ts';

const NUMBER_MAX = 999;

export function renumberCommand(): Command {
  return new Command('renumber')
    .description(
      say({
        en: 'Give a copied database (DATABASE_URL) its own installation number, so that new ids do not collide',
        zh: '为复制的数据库（DATABASE_URL）分配独立的安装编号，避免新编号冲突',
      }),
    )
    .argument(
      '<number>',
      say({
        en: `0 to ${NUMBER_MAX}, not used by another installation`,
        zh: `0 至 ${NUMBER_MAX}，不能与其他安装相同`,
      }),
      parseNumber,
    )
    .action(async (number: number) => {
      const previousNumber = await withStore(readDatabaseConfig(), (store) =>
        renumberInstallation(store, number),
      );
      print(
        say({
          en: `installation ${previousNumber} is now installation ${number}; start it with ROOFTALLY_INSTALLATION=${number}`,
          zh: `安装 ${previousNumber} 已改为安装 ${number}；请以 ROOFTALLY_INSTALLATION=${number} 启动`,
        }),
      );
    });
}

function parseNumber(text: string): number {
  const number = Number(text);
  if (/^\d+$/.test(text) && number <= NUMBER_MAX) return number;
  throw new InvalidArgumentError(
    say({ en: `It must be a number from 0 to ${NUMBER_MAX}.`, zh: `必须是 0 至 ${NUMBER_MAX} 的数字。` }),
  );
}
