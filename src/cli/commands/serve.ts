/** `rooftally serve`: runs one process with the given roles until SIGTERM or Ctrl-C. */

import { Command, InvalidArgumentError, Option } from 'commander';
import { readConfig } from '../../../config/config.ts';
import { isStageName, STAGES, type StageName } from '../../domain/tasks/stage.ts';
import { Failure } from '../../errors/errors.ts';
import { startRooftally } from '../../main.ts';
import type { Role } from '../../process/options.ts';
import { untilEnd, untilInterrupted } from '../interruption.ts';
import { findKeyOfGivenFile } from '../key-file.ts';
import { firstAccountLines } from '../output/first-account-link.ts';
import { printError } from '../output/print.ts';
import { say } from '../output/say.ts';

/** `api` answers HTTP requests, `worker` runs tasks, and `scheduler` runs the periodic jobs of the cluster. */
const ROLES: readonly Role[] = ['api', 'worker', 'scheduler'];

interface ServeOptions {
  readonly role: readonly (Role | 'all')[];
  readonly stages?: readonly StageName[];
  readonly exceptStages?: readonly StageName[];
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
  const stages = new Option(
    '--stages <stage...>',
    say({
      en: `the worker runs only these stages: ${STAGES.join(', ')}`,
      zh: `工作进程只运行这些阶段：${STAGES.join('、')}`,
    }),
  ).argParser(addStages);
  const exceptStages = new Option(
    '--except-stages <stage...>',
    say({ en: 'the worker runs all stages except these', zh: '工作进程运行除这些阶段以外的所有阶段' }),
  )
    .argParser(addStages)
    .conflicts('stages');
  return new Command('serve')
    .description(say({ en: 'Start the server', zh: '启动服务器' }))
    .addOption(role)
    .addOption(stages)
    .addOption(exceptStages)
    .action((options: ServeOptions) => serve(options));
}

async function serve(options: ServeOptions): Promise<void> {
  const roles = options.role.includes('all') ? ROLES : ROLES.filter((role) => options.role.includes(role));
  const stages = chooseStages(options, roles);
  // Listen first, so that a signal during the start also leads to an orderly stop.
  const interrupted = untilInterrupted();
  const config = readConfig();
  const running = await startRooftally({ config, roles, stages, findGeneratedKey: findKeyOfGivenFile });
  // The link is needed at every log level. Standard output stays JSON.
  for (const line of firstAccountLines(config, running)) printError(line);
  await running.stop(await untilEnd(running, interrupted));
  // Work that did not end within ROOFTALLY_SHUTDOWN_TIMEOUT_MS must not keep the process alive.
  process.exit();
}

/** Stages are separated by spaces or commas. */
function addStages(argument: string, earlier: readonly StageName[] = []): StageName[] {
  const names = argument.split(',');
  if (names.every(isStageName)) return [...earlier, ...names];
  throw new InvalidArgumentError(
    say({ en: `The stages are ${STAGES.join(', ')}.`, zh: `可用的阶段：${STAGES.join('、')}。` }),
  );
}

function chooseStages({ stages, exceptStages }: ServeOptions, roles: readonly Role[]): StageName[] {
  if ((stages ?? exceptStages) !== undefined && !roles.includes('worker'))
    throw new Failure('BAD_STAGES', {
      en: 'Only a worker runs stages. Add worker to --role, or name no stages',
      zh: '只有工作进程运行阶段。请在 --role 中加上 worker，或不要指定阶段',
    });
  const chosen = STAGES.filter((stage) => stages?.includes(stage) ?? !exceptStages?.includes(stage));
  if (chosen.length > 0) return chosen;
  throw new Failure('BAD_STAGES', {
    en: '--except-stages leaves no stage for this worker',
    zh: '--except-stages 排除了所有阶段，此工作进程没有可运行的阶段',
  });
}
