/** `rooftally serve`: runs one process with the given roles until SIGTERM or Ctrl-C. */
import { Command, Option } from 'commander';
import { readConfig } from '../../config/config.ts';
import { type Role, startRooftally } from '../main.ts';
import { firstAccountLines } from './first-account-link.ts';
import { untilInterrupted } from './interruption.ts';
import { say } from './say.ts';

/** `api` answers HTTP requests, `worker` runs tasks, and `scheduler` runs the periodic jobs of the cluster. */
const ROLES: readonly Role[] = ['api', 'worker', 'scheduler'];

interface ServeOptions {
  readonly role: readonly (Role | 'all')[];
}

export function serveCommand(): Command {
  const role = new Option(
    '--role <role...>',
    say({
      en: 'roles of this process; each role can run in several processes',
      zh: '本进程的角色；每种角色可在多个进程中运行',
    }),
  )
    .choices([...ROLES, 'all'])
    .default(['all']);
  return new Command('serve')
    .description(say({ en: 'Start the server', zh: '启动服务器' }))
    .addOption(role)
    .action((options: ServeOptions) => serve(options));
}

async function serve(options: ServeOptions): Promise<void> {
  const roles = options.role.includes('all') ? ROLES : ROLES.filter((role) => options.role.includes(role));
  // Listen first, so that a signal during the start also leads to an orderly stop.
  const interrupted = untilInterrupted();
  const config = readConfig();
  const running = await startRooftally({ config, roles });
  // The link is needed at every log level. Standard output stays JSON.
  for (const line of firstAccountLines(config, running)) console.error(line);
  await interrupted;
  await running.stop();
  // Work that did not end within ROOFTALLY_SHUTDOWN_TIMEOUT_MS must not keep the process alive.
  process.exit();
}
