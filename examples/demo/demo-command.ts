/** `rooftally demo`: runs all of Rooftally on this machine, with an example in which every kind of failure occurs. */
import { Command } from 'commander';
import { untilInterrupted } from '../../src/cli/interruption.ts';
import { LiveLines } from '../../src/cli/output/live-lines.ts';
import { say as inLanguage, type Say } from '../../src/cli/output/say.ts';
import type { Text } from '../../src/domain/text.ts';
import { Failure } from '../../src/errors/errors.ts';
import type { DemoContext } from './demo-context.ts';
import { findPages, invitation } from './invitation.ts';
import { clearLeftovers } from './payment-leftovers.ts';
import { runPaymentScenes } from './payment-story.ts';
import { paymentFaults } from './payment-verdict.ts';
import { runQuarterlyPartner } from './quarterly-partner.ts';
import { runInspection } from './run-inspection.ts';
import { observedOf, resumeStages, tellStory } from './story.ts';
import { verdict } from './verdict.ts';
import { bringUpWorld } from './world.ts';

interface DemoOptions {
  readonly once?: boolean;
  readonly fresh?: boolean;
}

const INTERRUPTED_EXIT_CODE = 130;

export function demoCommand(): Command {
  return new Command('demo')
    .description(
      inLanguage({
        en: 'Start everything on this machine with example data',
        zh: '在本机启动全部服务，并载入示例数据',
      }),
    )
    .option(
      '--once',
      inLanguage({
        en: 'exit when the example is complete; exit code 0 if all results are as expected',
        zh: '示例完成后退出；结果全部符合预期时退出码为 0',
      }),
    )
    .option(
      '--fresh',
      inLanguage({ en: 'delete the data of earlier runs first', zh: '先删除之前运行的数据' }),
    )
    .action(async (options: DemoOptions) => {
      process.exitCode = await demo(options);
    });
}

async function demo(options: DemoOptions): Promise<number> {
  // Resolves with the name of the signal. So a string as the result of a race below means that the user has
  // interrupted.
  const interrupted = untilInterrupted();
  const say: Say = (line) => console.log(typeof line === 'string' ? line : inLanguage(line));
  const world = await Promise.race([bringUpWorld({ fresh: options.fresh === true, say }), interrupted]);
  // Interrupted during the start: the servers that were already started end with this process.
  if (typeof world === 'string') process.exit(INTERRUPTED_EXIT_CODE);
  try {
    const context: DemoContext = { world, lines: new LiveLines(process.stdout), say };
    const faults = await Promise.race([runAndCheck(context), interrupted]);
    if (typeof faults === 'string') {
      // The demo pauses stages. These pauses are stored in the database, and would remain after the interruption.
      await resumeStages(world);
      return INTERRUPTED_EXIT_CODE;
    }
    if (options.once === true) return faults.length === 0 ? 0 : 1;
    for (const line of ['', ...invitation(world, await findPages(world.url))]) say(line);
    await interrupted;
    return 0;
  } finally {
    await world.stop();
  }
}

/** @returns a sentence for each result that is not as the example expects */
async function runAndCheck(context: DemoContext): Promise<Text[]> {
  await clearLeftovers(context);
  // `tellStory` sends the example's pushes and waits for them. `verdict` lists the results that are not as expected.
  const coverage = verdict(observedOf(await tellStory(context)));
  printFaults(context, { en: 'Coverage', zh: '报送进度' }, coverage);
  const payments = [
    ...(await faultsOf(payAndCheck(context))),
    ...(await faultsOf(runQuarterlyPartner(context))),
    ...(await runInspection(context)),
  ];
  printFaults(context, { en: 'Payments and inspection', zh: '付款和随后的巡检' }, payments);
  return [...coverage, ...payments];
}

async function payAndCheck(context: DemoContext): Promise<Text[]> {
  const scenes = await runPaymentScenes(context);
  // Null: the payments were skipped, because earlier runs have paid the bills that they need.
  return scenes === null ? [] : paymentFaults(scenes);
}

/** A scene that fails also counts as a fault. The demo keeps running, so that its state can be examined. */
async function faultsOf(scene: Promise<Text[]>): Promise<Text[]> {
  try {
    return await scene;
  } catch (error) {
    if (error instanceof Failure) return [{ en: `payments: ${error.text.en}`, zh: `付款：${error.text.zh}` }];
    throw error;
  }
}

function printFaults({ say }: DemoContext, what: Text, faults: readonly Text[]): void {
  say('');
  if (faults.length === 0)
    say({ en: `${what.en}: all results are as expected.`, zh: `${what.zh}与示例的预期一致。` });
  else
    say({
      en: `${what.en}: these results are NOT as expected:`,
      zh: `${what.zh}与示例的预期不一致：`,
    });
  for (const { en, zh } of faults) say({ en: `  - ${en}`, zh: `  - ${zh}` });
}
