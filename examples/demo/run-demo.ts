/** `rooftally demo`: runs all of Rooftally on this machine, with a company in good order, or with the cluster's story of failures. */
import { givenServers } from '../../config/local-config.ts';
import { buildConsole } from '../../src/cli/build-console.ts';
import { findDemoState } from '../../src/cli/client/running-demo.ts';
import { untilInterrupted } from '../../src/cli/interruption.ts';
import { LiveLines } from '../../src/cli/output/live-lines.ts';
import { say as inLanguage, type Say } from '../../src/cli/output/say.ts';
import type { Text } from '../../src/domain/text.ts';
import { Failure } from '../../src/errors/errors.ts';
import { COMPANY_SCENE, OtherDataError } from './company/company-scene.ts';
import { companyInvitation } from './company/invitation.ts';
import type { DemoContext } from './demo-context.ts';
import { findPages, invitation } from './invitation.ts';
import { clearLeftovers } from './payment-leftovers.ts';
import { runPaymentScenes } from './payment-story.ts';
import { paymentFaults } from './payment-verdict.ts';
import { runQuarterlyPartner } from './quarterly-partner.ts';
import { runInspection } from './run-inspection.ts';
import { observedOf, resumeStages, tellStory } from './story.ts';
import { verdict } from './verdict.ts';
import { bringUpWorld, CLUSTER_SCENE, type WorldOptions } from './world.ts';

export interface DemoOptions {
  readonly once?: boolean;
  readonly cluster?: boolean;
  readonly fresh?: boolean;
}

const INTERRUPTED_EXIT_CODE = 130;

/** @returns the exit code */
export async function runDemo(options: DemoOptions): Promise<number> {
  // Resolves with the name of the signal. So a string as the result of a race below means that the user has
  // interrupted.
  const interrupted = untilInterrupted();
  const say: Say = (line) => console.log(typeof line === 'string' ? line : inLanguage(line));
  const fresh = options.fresh === true;
  requireNoDemo();
  // The build needs no server, so it runs during their download and start.
  const built = options.once ? null : buildConsole();
  const unlessInterrupted = async <Started>(start: Promise<Started>): Promise<Started> => {
    const started = await Promise.race([Promise.all([start, built]), interrupted]);
    // The servers that were already started end with this process.
    return typeof started === 'string' ? process.exit(INTERRUPTED_EXIT_CODE) : started[0];
  };
  const company =
    options.once || options.cluster ? null : await unlessInterrupted(bringUpCompany({ fresh, say }));
  if (company !== null) {
    for (const line of ['', ...companyInvitation(company)]) say(line);
    await interrupted;
    await company.stop();
    return 0;
  }
  const world = await unlessInterrupted(bringUpWorld(CLUSTER_SCENE, { fresh, say }));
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

/** Both scenes write the same files for the second terminal. */
function requireNoDemo(): void {
  const other = givenServers().databaseUrl === undefined ? findDemoState() : null;
  if (other === null) return;
  throw new Failure('DEMO_IS_RUNNING', {
    en: `A demo is running already at ${other.url} (process ${other.pid}). Stop it first.`,
    zh: `已有演示在 ${other.url} 运行（进程 ${other.pid}）。请先停止它。`,
  });
}

/** @returns null if a given database has the cluster's scene from an earlier run */
async function bringUpCompany(options: WorldOptions) {
  try {
    return await bringUpWorld(COMPANY_SCENE, options);
  } catch (error) {
    if (!(error instanceof OtherDataError)) throw error;
    // The first start was interrupted.
    if (givenServers().databaseUrl === undefined)
      return bringUpWorld(COMPANY_SCENE, { ...options, fresh: true });
    if (error.isOfCluster) return null;
    throw error;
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
  printFaults(context, { en: 'Payments and consistency check', zh: '付款和随后的巡检' }, payments);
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
