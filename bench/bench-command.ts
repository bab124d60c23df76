/** The command `rooftally bench` measures a company's whole month on this machine, by default with a new MySQL. */
import { Command, InvalidArgumentError, Option } from 'commander';
import { givenServers } from '../config/local-config.ts';
import { STACK_FOLDER } from '../src/cli/folders.ts';
import { say } from '../src/cli/output/say.ts';
import { table } from '../src/cli/output/table.ts';
import { startStack } from '../src/stack/embedded-stack.ts';
import { ENGINE_KEYS, type EngineKey, needsOf } from './peers/engine-keys.ts';
import { arePeersInstalled, INSTALL_COMMAND } from './peers/packages.ts';
import type { RegisterSizes } from './register.ts';

interface CommandOptions extends RegisterSizes {
  readonly quick?: boolean;
  readonly roofs?: readonly number[];
  readonly months: number;
  readonly history?: number;
  readonly workers?: readonly number[];
  readonly crash?: number;
  readonly reports?: number;
  readonly besideImport?: number;
  readonly peers?: true | 'engines' | 'recovery' | 'pushes';
  readonly engines?: readonly EngineKey[];
  readonly console?: number;
  readonly slowdown: number;
  readonly checkout?: string;
  readonly postgres?: string;
  readonly partners: number;
  readonly stretch: number;
  readonly pushRounds: number;
  readonly inspection?: boolean;
  readonly digests?: boolean;
  readonly json?: boolean;
  readonly report?: string;
}

const SIZES = {
  quick: { roofs: [1_000, 4_000], pushStations: 600 },
  full: { roofs: [10_000, 100_000], pushStations: 4_000 },
};
/** As many as a file may have rows. */
const ROOFS_MAX = 200_000;
const MONTHS_MAX = 12;
const HISTORY_MAX = 120;
/** The buffer pool is smaller than a history of these roofs. */
const OLD_COMPANY = { roofs: [2_000], bufferPool: '256M' };
/** A round needs up to two of the 48 new months in `push-data.ts`. */
const PUSH_ROUNDS_MAX = 20;
const SCALING = { roofs: 8_000, stretch: 8, stretchMax: 20, workersMax: 32 };
/** Each partner of the invented company needs roofs for all its exceptions. */
const CONSOLE = { roofsMin: 200, slowdownMax: 20 };
const NOT_WITH_SCENARIOS = ['roofs', 'history', 'workers', 'inspection', 'digests', 'report'];

export function benchCommand(): Command {
  return new Command('bench')
    .description(say({ en: 'Measure a whole month on this machine', zh: '在本机测量一个完整月份的处理速度' }))
    .option(
      '--quick',
      say({
        en: 'use 1,000 and 4,000 roofs instead of 10,000 and 100,000',
        zh: '使用 1,000 和 4,000 个电站，而不是 10,000 和 100,000 个',
      }),
    )
    .option(
      '--roofs <numbers>',
      say({ en: 'the sizes of the companies, separated by commas', zh: '各公司的电站数量，用逗号分隔' }),
      (text) => text.split(',').map(numberBetween(1, ROOFS_MAX)),
    )
    .option(
      '--months <number>',
      say({ en: 'months for each company', zh: '每家公司运行的月数' }),
      numberBetween(0, MONTHS_MAX),
      2,
    )
    .option(
      '--history <months>',
      say({
        en: 'also measure the month after so many paid ones, with the scheduled jobs; by default for 2,000 roofs',
        zh: '先载入这么多个已付月份，再测量下一个月及定时任务；默认 2,000 个电站',
      }),
      numberBetween(2, HISTORY_MAX),
    )
    .addOption(
      new Option(
        '--workers <numbers>',
        say({
          en: 'compare so many worker processes, separated by commas; by default for 8,000 roofs',
          zh: '比较不同数量的工作进程，用逗号分隔；默认 8,000 个电站',
        }),
      )
        .argParser((text) => text.split(',').map(numberBetween(1, SCALING.workersMax)))
        .conflicts(['quick', 'history', 'inspection', 'digests']),
    )
    .option(
      '--partners <number>',
      say({
        en: 'with --workers, so many partners share the roofs',
        zh: '与 --workers 同用：电站平均分给这么多个合作方',
      }),
      numberBetween(1, SCALING.workersMax),
      1,
    )
    .option(
      '--stretch <factor>',
      say({
        en: 'with --workers, simulate a large machine by making all work so many times as slow; 1 simulates nothing',
        zh: '与 --workers 同用：将所有工作放慢这么多倍，以模拟大型机器；1 表示不模拟',
      }),
      numberBetween(1, SCALING.stretchMax),
      SCALING.stretch,
    )
    .option(
      '--push-rounds <number>',
      say({ en: 'rounds that compare a push with plain upserts', zh: '报送与直接写库对比的轮数' }),
      numberBetween(0, PUSH_ROUNDS_MAX),
      3,
    )
    .addOption(
      scenarioOption(
        '--ledger <roofs>',
        say({
          en: 'instead of a month, compare an unchanged ledger with its first import',
          zh: '不测量整月，而是比较重复上传未修改的台账与首次导入',
        }),
      ),
    )
    .addOption(
      scenarioOption(
        '--search <roofs>',
        say({
          en: 'instead of a month, measure searches among so many roofs',
          zh: '不测量整月，而是测量在这么多个电站中的搜索',
        }),
      ),
    )
    .addOption(
      scenarioOption(
        '--crash <roofs>',
        say({
          en: 'instead of a month, compare a push whose worker is killed with an undisturbed push',
          zh: '不测量整月，而是比较工作进程被强制终止时与正常情况下的报送耗时',
        }),
      ).conflicts(['ledger', 'search']),
    )
    .addOption(
      scenarioOption(
        '--reports <roofs>',
        say({
          en: 'instead of a month, measure the reports of so many roofs after a paid year',
          zh: '不测量整月，而是测量这么多个电站付款满一年后的各项报表',
        }),
      ).conflicts(['ledger', 'search', 'crash']),
    )
    .addOption(
      scenarioOption(
        '--beside-import <roofs>',
        say({
          en: 'instead of a month, measure pushes of one bill while so many of our own bills are imported',
          zh: '不测量整月，而是测量导入这么多条我方账单期间单条账单报送的耗时',
        }),
      ).conflicts(['ledger', 'search', 'crash', 'reports']),
    )
    .addOption(
      scenarioOption(
        '--stations <roofs>',
        say({
          en: 'instead of a month, compare sending so many stations through the API with their import as CSV',
          zh: '不测量整月，而是比较通过 API 发送这么多个电站与以 CSV 导入的耗时',
        }),
      ).conflicts(['crash', 'reports', 'besideImport', 'peers']),
    )
    .addOption(
      scenarioOption(
        '--console <roofs>',
        say({
          en: 'instead, time each action of the set-up and of a month in a browser, for so many roofs',
          zh: '改为在浏览器中测量这么多个电站的初始设置和月度工作的每个操作',
        }),
      )
        .argParser(numberBetween(CONSOLE.roofsMin, ROOFS_MAX))
        .conflicts(['ledger', 'search', 'stations', 'crash', 'reports', 'besideImport', 'peers']),
    )
    .option(
      '--slowdown <factor>',
      say({
        en: 'with --console, make the browser’s processor so many times as slow',
        zh: '与 --console 同用：将浏览器的处理器放慢这么多倍',
      }),
      numberBetween(1, CONSOLE.slowdownMax),
      1,
    )
    .option(
      '--checkout <folder>',
      say({
        en: 'with --console, measure the Rooftally in this folder instead of this one',
        zh: '与 --console 同用：测量该文件夹中的 Rooftally，而不是当前这个',
      }),
    )
    .addOption(
      new Option(
        '--peers [part]',
        say({
          en: 'instead of a month, compare the task engine with other job engines, and measure the delays of real pushes',
          zh: '不测量整月，而是将任务引擎与其他任务引擎对比，并测量真实报送的延迟',
        }),
      )
        .choices(['engines', 'recovery', 'pushes'])
        .conflicts([...NOT_WITH_SCENARIOS, 'ledger', 'search', 'crash', 'reports', 'besideImport']),
    )
    .addOption(
      new Option(
        '--engines <names...>',
        say({ en: 'with --peers, measure only these engines', zh: '与 --peers 同用：只测量这些任务引擎' }),
      ).choices(ENGINE_KEYS),
    )
    .option(
      '--postgres <url>',
      say({
        en: 'with --peers, also measure pg-boss and graphile-worker, in a new database on this PostgreSQL server',
        zh: '与 --peers 同用：在该 PostgreSQL 服务器的新数据库中同时测量 pg-boss 和 graphile-worker',
      }),
    )
    .option('--inspection', say({ en: 'also measure each inspection rule', zh: '同时测量每条巡检规则' }))
    .option(
      '--digests',
      say({ en: 'print the costliest statements, and every page', zh: '输出开销最大的语句和每个页面的开销' }),
    )
    .option('--json', say({ en: 'print the results as JSON', zh: '以 JSON 输出结果' }))
    .option(
      '--report <file>',
      say({ en: 'also write the results into this document', zh: '同时将结果写入该文档' }),
    )
    .action(bench);
}

function scenarioOption(flags: string, description: string): Option {
  return new Option(flags, description)
    .argParser(numberBetween(1, ROOFS_MAX))
    .conflicts(['quick', ...NOT_WITH_SCENARIOS]);
}

function numberBetween(min: number, max: number): (text: string) => number {
  return (text) => {
    if (/^\d+$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text);
    throw new InvalidArgumentError(
      say({ en: `Give a whole number from ${min} to ${max}.`, zh: `请输入 ${min} 到 ${max} 之间的整数。` }),
    );
  };
}

function checkPostgres({ peers, postgres }: CommandOptions, command: Command): void {
  if (postgres === undefined) return;
  if (peers === undefined)
    command.error(say({ en: 'Give --postgres only with --peers.', zh: '--postgres 只能与 --peers 同用。' }));
  // The message does not repeat the address, which may contain a password.
  if (!/^postgres(ql)?:$/.test(URL.parse(postgres)?.protocol ?? ''))
    command.error(
      say({
        en: 'Give --postgres an address such as postgres://user@127.0.0.1:5432/postgres.',
        zh: '--postgres 的地址格式应为 postgres://user@127.0.0.1:5432/postgres。',
      }),
    );
}

/** Without `--engines`, all that can run here. An engine that was asked for must be able to. */
function chooseEngines({ peers, engines, postgres }: CommandOptions, command: Command): readonly EngineKey[] {
  const isCompared = peers !== undefined && peers !== 'pushes';
  if (engines !== undefined && !isCompared)
    command.error(
      say({
        en: 'Give --engines only with --peers, --peers engines or --peers recovery.',
        zh: '--engines 只能与 --peers、--peers engines 或 --peers recovery 同用。',
      }),
    );
  if (!isCompared) return [];
  const has = { packages: arePeersInstalled(), postgres: postgres !== undefined };
  const advice = {
    packages: {
      en: `Install the other engines first, with: ${INSTALL_COMMAND}`,
      zh: `请先安装其他任务引擎：${INSTALL_COMMAND}`,
    },
    postgres: {
      en: 'Name a PostgreSQL server with --postgres.',
      zh: '请用 --postgres 指定 PostgreSQL 服务器。',
    },
  };
  return (engines ?? ENGINE_KEYS).filter((key) => {
    const missing = needsOf(key).find((need) => !has[need]);
    if (missing === undefined) return true;
    const reason = say({
      en: `${key} cannot be measured. ${advice[missing].en}`,
      zh: `无法测量 ${key}。${advice[missing].zh}`,
    });
    if (engines !== undefined || has.postgres) command.error(reason);
    console.error(reason);
    return false;
  });
}

async function bench(options: CommandOptions, command: Command): Promise<void> {
  const { months, history = 0, workers, partners, stretch } = options;
  if (history > 0 && (months < 2 || months > history))
    command.error(
      say({
        en: `With --history ${history}, give --months from 2 to ${history}.`,
        zh: `使用 --history ${history} 时，--months 须在 2 到 ${history} 之间。`,
      }),
    );
  checkPostgres(options, command);
  const engines = chooseEngines(options, command);
  if (options.console === undefined && (options.checkout !== undefined || options.slowdown > 1))
    command.error(
      say({
        en: 'Give --checkout and --slowdown only with --console.',
        zh: '--checkout 和 --slowdown 只能与 --console 同用。',
      }),
    );
  const [
    { runBench },
    { jsonOf },
    { missesOf, summaryText },
    { prepareReport, reportOf, scalingReportOf },
    { measureScaling, scalingRows },
  ] = await Promise.all([
    import('./bench.ts'),
    import('./json.ts'),
    import('./report.ts'),
    import('./write-report.ts'),
    import('./scaling.ts'),
  ]);
  const place = workers ? ' with workers' : history > 0 ? ' with a history' : '';
  const writeReport = options.report === undefined ? null : await prepareReport(options.report, place);
  // With --json, standard output contains only the results.
  const log = options.json === true ? console.error : console.log;
  const report = (...lines: readonly string[]) => log(lines.join('\n'));
  const digests = options.digests === true;
  const stack = await startStack({
    ...givenServers(),
    purpose: 'bench',
    fresh: true,
    root: STACK_FOLDER,
    mysqlOptions: {
      'innodb-buffer-pool-size': history > 0 ? OLD_COMPANY.bufferPool : '2G',
      ...(digests || workers ? { 'performance-schema': 'ON' } : {}),
    },
    log,
  });
  try {
    if (options.peers !== undefined) {
      const { measurePeers, PEER_SIZES } = await import('./peers/peers.ts');
      const { peersText } = await import('./peers/peers-text.ts');
      const result = await measurePeers({
        ...stack,
        postgresUrl: options.postgres ?? null,
        only: options.peers === true ? null : options.peers,
        engines,
        size: options.quick === true ? PEER_SIZES.quick : PEER_SIZES.full,
        log,
      });
      report(...peersText(result));
      if (options.json === true) console.log(JSON.stringify(result, null, 2));
      return;
    }
    if (options.console !== undefined) {
      const { measureConsole } = await import('./console/measure-console.ts');
      const result = await measureConsole(stack, { ...options, roofs: options.console }, log);
      if (options.json === true) console.log(JSON.stringify(result, null, 2));
      return;
    }
    if (options.crash !== undefined) {
      const { measureCrash } = await import('./crash.ts');
      const result = await measureCrash(stack, options.crash, log);
      if (options.json === true) console.log(JSON.stringify(result, null, 2));
      return;
    }
    if (options.besideImport !== undefined) {
      const { measureBesideImport } = await import('./beside-import.ts');
      const result = await measureBesideImport(stack, options.besideImport, log);
      if (options.json === true) console.log(JSON.stringify(result, null, 2));
      return;
    }
    if (options.reports !== undefined) {
      const { measureReports } = await import('./reports.ts');
      const result = await measureReports(stack, options.reports, log);
      if (options.json === true) console.log(JSON.stringify(result, null, 2));
      return;
    }
    if ((options.ledger ?? options.search ?? options.stations) !== undefined) {
      const { measureRegister } = await import('./register.ts');
      const result = await measureRegister(stack, options, log);
      if (options.json === true) console.log(JSON.stringify(result, null, 2));
      return;
    }
    if (workers !== undefined) {
      const { databaseUrl, redisUrl, databaseVersion } = stack;
      const roofs = Math.max(...(options.roofs ?? [SCALING.roofs]));
      const result = await measureScaling({
        databaseUrl,
        redisUrl,
        workers,
        partners,
        stretch,
        roofs,
        months,
        log,
      });
      const [head, ...rows] = scalingRows(result);
      report('', ...table(head!, rows));
      if (options.json === true) console.log(JSON.stringify(result, null, 2));
      return await writeReport?.(scalingReportOf(result, databaseVersion));
    }
    const size = options.quick === true ? SIZES.quick : SIZES.full;
    const result = await runBench({
      databaseUrl: stack.databaseUrl,
      redisUrl: stack.redisUrl,
      databaseVersion: stack.databaseVersion,
      roofs: options.roofs ?? (history > 0 ? OLD_COMPANY : size).roofs,
      months,
      history,
      pushStations: size.pushStations,
      pushRounds: options.pushRounds,
      json: options.json === true,
      inspection: options.inspection === true,
      digests,
      report,
      log,
    });
    log([...summaryText(result), ...missesOf(result)].join('\n'));
    if (options.json === true) console.log(JSON.stringify(jsonOf(result), null, 2));
    await writeReport?.(reportOf(result));
  } finally {
    await stack.stop();
  }
}
