/** The commands of `rooftally`. Only the file of the called command is loaded. */
import { Command } from 'commander';
import { sameText, type Text } from '../domain/text.ts';
import { RELEASE } from '../telemetry/release.ts';
import { type InstalledFolder, isInstalled, refusalCommand } from './installed-folders.ts';
import { say } from './output/say.ts';
import { usageErrorLine } from './output/usage-error.ts';

interface CommandLoader {
  readonly summary: Text;
  readonly load: () => Promise<Command>;
  /** A folder without which the command cannot work. */
  readonly requiredFolder?: InstalledFolder;
}

interface CommandGroup {
  readonly heading: Text;
  readonly commands: Readonly<Record<string, CommandLoader>>;
}

/** In the order in which the help shows them. */
const GROUPS: readonly CommandGroup[] = [
  {
    heading: { en: 'Run Rooftally:', zh: '运行：' },
    commands: {
      start: {
        summary: { en: 'Run everything on this machine', zh: '在本机运行全部服务' },
        load: async () => (await import('./commands/start.ts')).startCommand(),
      },
      serve: {
        summary: { en: 'Run an API, worker or scheduler process', zh: '运行 API、工作或调度进程' },
        load: async () => (await import('./commands/serve.ts')).serveCommand(),
      },
      demo: {
        summary: { en: 'Run the demo, or add a worker to it', zh: '运行演示，或为演示添加工作进程' },
        load: async () => (await import('../../examples/demo/demo-command.ts')).demoCommand(),
        requiredFolder: 'examples',
      },
    },
  },
  {
    heading: { en: 'Bills and files:', zh: '账单和文件：' },
    commands: {
      push: {
        summary: { en: 'Send a file of bills as a partner', zh: '以合作方身份报送账单文件' },
        load: async () => (await import('./commands/push.ts')).pushCommand(),
      },
      watch: {
        summary: { en: 'Follow a push until it is complete', zh: '跟踪报送，直到处理完成' },
        load: async () => (await import('./commands/watch.ts')).watchCommand(),
      },
      import: {
        summary: { en: 'Check and import a spreadsheet', zh: '检查并导入表格' },
        load: async () => (await import('./commands/import.ts')).importCommand(),
      },
    },
  },
  {
    heading: { en: 'Control the cluster:', zh: '集群控制：' },
    commands: {
      status: {
        summary: {
          en: 'Show pushes, stages, pauses and workers',
          zh: '显示报送、处理阶段、暂停情况和工作进程',
        },
        load: async () => (await import('./commands/status.ts')).statusCommand(),
      },
      pause: {
        summary: { en: 'Pause a partner or a stage', zh: '暂停合作方或处理阶段' },
        load: async () => (await import('./commands/pause.ts')).pauseCommand('pause'),
      },
      resume: {
        summary: { en: 'Resume a partner or a stage', zh: '恢复合作方或处理阶段' },
        load: async () => (await import('./commands/pause.ts')).pauseCommand('resume'),
      },
      partners: {
        summary: {
          en: 'List and create partners, and limit their concurrency',
          zh: '查看、创建合作方，设置并发上限',
        },
        load: async () => (await import('./commands/partners.ts')).partnersCommand(),
      },
      tasks: {
        summary: { en: 'List and control tasks', zh: '查看和控制任务' },
        load: async () => (await import('./commands/tasks.ts')).tasksCommand(),
      },
    },
  },
  {
    heading: { en: 'Access and keys:', zh: '权限和密钥：' },
    commands: {
      users: {
        summary: { en: 'Manage the users of the console', zh: '管理控制台用户' },
        load: async () => (await import('./commands/users.ts')).usersCommand(),
      },
      tokens: {
        summary: { en: 'Manage the tokens of API clients', zh: '管理程序令牌' },
        load: async () => (await import('./commands/tokens.ts')).tokensCommand(),
      },
      'make-key': {
        summary: { en: 'Make an encryption key', zh: '生成加密密钥' },
        load: async () => (await import('./commands/make-key.ts')).makeKeyCommand(),
      },
      'rotate-key': {
        summary: { en: 'Encrypt all secrets with the first key', zh: '用第一个密钥重新加密所有机密数据' },
        load: async () => (await import('./commands/rotate-key.ts')).rotateKeyCommand(),
      },
      'give-up-key': {
        summary: { en: 'Continue without a lost key', zh: '放弃已丢失的密钥' },
        load: async () => (await import('./commands/give-up-key.ts')).giveUpKeyCommand(),
      },
    },
  },
  {
    heading: { en: 'Database:', zh: '数据库：' },
    commands: {
      backup: {
        summary: { en: 'Write all data to one file', zh: '将全部数据备份到一个文件' },
        load: async () => (await import('./commands/backup.ts')).backupCommand(),
      },
      restore: {
        summary: { en: 'Replace all data by a backup', zh: '用备份替换全部数据' },
        load: async () => (await import('./commands/restore.ts')).restoreCommand(),
      },
      'hold-payments': {
        summary: { en: 'Hold all payments after a restore in place', zh: '原地恢复数据后暂停所有付款' },
        load: async () => (await import('./commands/hold-payments.ts')).holdPaymentsCommand(),
      },
      migrate: {
        summary: { en: 'Update the database schema', zh: '更新数据库结构' },
        load: async () => (await import('./commands/migrate.ts')).migrateCommand(),
      },
      renumber: {
        summary: {
          en: 'Give a copied database its own range of ids',
          zh: '为复制的数据库分配独立的编号范围',
        },
        load: async () => (await import('./commands/renumber.ts')).renumberCommand(),
      },
      'load-example': {
        summary: { en: 'Load the example data', zh: '载入示例数据' },
        load: async () => (await import('../../examples/demo/load-example-command.ts')).loadExampleCommand(),
        requiredFolder: 'examples',
      },
    },
  },
  {
    heading: { en: 'Checks:', zh: '检查：' },
    commands: {
      verify: {
        summary: { en: 'Check the consistency of the database', zh: '检查数据库的一致性' },
        load: async () => (await import('./commands/verify.ts')).verifyCommand(),
      },
      doctor: {
        summary: { en: 'Check the configuration and the servers', zh: '检查配置和服务器' },
        load: async () => (await import('./commands/doctor.ts')).doctorCommand(),
      },
      'test-webhooks': {
        summary: { en: 'Send a test message to the webhooks', zh: '向 Webhook 发送测试消息' },
        load: async () => (await import('./commands/test-webhooks.ts')).testWebhooksCommand(),
      },
      bench: {
        summary: { en: 'Measure a whole month on this machine', zh: '在本机测量一个完整月份的处理速度' },
        load: async () => (await import('../../bench/bench-command.ts')).benchCommand(),
        requiredFolder: 'bench',
      },
    },
  },
];

export const COMMAND_NAMES: readonly string[] = GROUPS.flatMap(({ commands }) => Object.keys(commands));

/** @param loaded the commands that can run. The others have only their line in the help. */
export async function buildProgram(...loaded: readonly string[]): Promise<Command> {
  const program = new Command('rooftally')
    .description(
      say({ en: 'Settle the income of household rooftop solar plants', zh: '结算户用光伏电站的收益' }),
    )
    .version(RELEASE, '-V, --version', say({ en: 'display the version', zh: '显示版本' }))
    // Options after a command's name belong to that command.
    .enablePositionalOptions();
  for (const { heading, commands } of GROUPS)
    for (const [name, { summary, load, requiredFolder }] of Object.entries(commands)) {
      // The package and the container image lack some folders. Their commands are replaced by one that fails with an explanation.
      if (requiredFolder !== undefined && !isInstalled(requiredFolder)) {
        program.addCommand(refusalCommand(name, requiredFolder), { hidden: true });
        continue;
      }
      const command = loaded.includes(name) ? await load() : new Command(name);
      program.addCommand(command.summary(say(summary)).helpGroup(say(heading)));
    }
  program.commandsGroup(say({ en: 'Help:', zh: '帮助：' }));
  localise(program);
  return program;
}

/** Translates the texts that commander itself adds to the help and to errors. */
function localise(command: Command): void {
  command.configureHelp({ styleTitle: (title) => say(HELP_TITLES[title] ?? sameText(title)) });
  command.configureOutput({ outputError: (message, write) => write(`${usageErrorLine(message)}\n`) });
  command.helpOption('-h, --help', say({ en: 'display help for command', zh: '显示帮助' }));
  if (command.commands.length === 0) return;
  command.helpCommand('help [command]', say({ en: 'display help for command', zh: '显示命令的帮助' }));
  for (const subcommand of command.commands) localise(subcommand);
}

const HELP_TITLES: Readonly<Record<string, Text>> = {
  'Usage:': { en: 'Usage:', zh: '用法：' },
  'Arguments:': { en: 'Arguments:', zh: '参数：' },
  'Options:': { en: 'Options:', zh: '选项：' },
  'Commands:': { en: 'Commands:', zh: '命令：' },
};
