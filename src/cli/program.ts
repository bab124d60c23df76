/** The commands of `rooftally`. Only the file of the called command is loaded, or all files for the help. */
import { Command } from 'commander';
import { sameText, type Text } from '../domain/text.ts';
import { RELEASE } from '../telemetry/release.ts';
import { type InstalledFolder, isInstalled, refusalCommand } from './installed-folders.ts';
import { say } from './output/say.ts';

interface CommandLoader {
  readonly load: () => Promise<Command>;
  /** A folder without which the command cannot work. */
  readonly requiredFolder?: InstalledFolder;
}

/** In the order in which the help shows them. */
const COMMANDS: Readonly<Record<string, CommandLoader>> = {
  start: { load: async () => (await import('./commands/start.ts')).startCommand() },
  demo: {
    load: async () => (await import('../../examples/demo/demo-command.ts')).demoCommand(),
    requiredFolder: 'examples',
  },
  serve: { load: async () => (await import('./commands/serve.ts')).serveCommand() },
  backup: { load: async () => (await import('./commands/backup.ts')).backupCommand() },
  restore: { load: async () => (await import('./commands/restore.ts')).restoreCommand() },
  'hold-payments': { load: async () => (await import('./commands/hold-payments.ts')).holdPaymentsCommand() },
  migrate: { load: async () => (await import('./commands/migrate.ts')).migrateCommand() },
  renumber: { load: async () => (await import('./commands/renumber.ts')).renumberCommand() },
  'rotate-key': { load: async () => (await import('./commands/rotate-key.ts')).rotateKeyCommand() },
  'give-up-key': { load: async () => (await import('./commands/give-up-key.ts')).giveUpKeyCommand() },
  users: { load: async () => (await import('./commands/users.ts')).usersCommand() },
  import: { load: async () => (await import('./commands/import.ts')).importCommand() },
  push: { load: async () => (await import('./commands/push.ts')).pushCommand() },
  watch: { load: async () => (await import('./commands/watch.ts')).watchCommand() },
  status: { load: async () => (await import('./commands/status.ts')).statusCommand() },
  tasks: { load: async () => (await import('./commands/tasks.ts')).tasksCommand() },
  verify: { load: async () => (await import('./commands/verify.ts')).verifyCommand() },
  doctor: { load: async () => (await import('./commands/doctor.ts')).doctorCommand() },
  'test-webhooks': { load: async () => (await import('./commands/test-webhooks.ts')).testWebhooksCommand() },
  bench: {
    load: async () => (await import('../../bench/bench-command.ts')).benchCommand(),
    requiredFolder: 'bench',
  },
  'load-example': {
    load: async () => (await import('../../examples/demo/load-example-command.ts')).loadExampleCommand(),
    requiredFolder: 'examples',
  },
};

/** @param called the first argument: the name of a command, or something else such as `--help` */
export async function buildProgram(called: string | undefined): Promise<Command> {
  const program = new Command('rooftally')
    .description(
      say({ en: 'Settle the income of household rooftop solar plants', zh: '结算户用光伏电站的收益' }),
    )
    .version(RELEASE, '-V, --version', say({ en: 'display the version', zh: '显示版本' }))
    // Options after a command's name belong to that command.
    .enablePositionalOptions()
    .showHelpAfterError();
  if (called === '--version' || called === '-V') return program;
  const isKnown = called !== undefined && Object.hasOwn(COMMANDS, called);
  for (const name of isKnown ? [called] : Object.keys(COMMANDS)) {
    const { load, requiredFolder } = COMMANDS[name]!;
    // The package and the container image lack some folders. Their commands are replaced by one that fails with an explanation.
    if (requiredFolder === undefined || isInstalled(requiredFolder)) program.addCommand(await load());
    else program.addCommand(refusalCommand(name, requiredFolder), { hidden: true });
  }
  localise(program);
  return program;
}

/** Translates the texts that commander itself adds to the help. */
function localise(command: Command): void {
  command.configureHelp({ styleTitle: (title) => say(HELP_TITLES[title] ?? sameText(title)) });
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
