/** How soon a pause in the console stops running workers. It measures time, so the full run starts it alone. */
import { expect } from 'chai';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { pick, sql } from '../../src/store/statement.ts';
import { type ConsoleWorld, startConsoleWorld } from '../support/browser/console-world.ts';
import { openOptions } from '../support/browser/options.ts';
import { Slots } from '../support/database/tables.ts';
import { countTasks } from '../support/engine/tasks.ts';
import { makeRoofs } from '../support/rows/roofs.ts';
import { noteFigure } from '../support/run/figures.ts';
import { askControlOrThrow, push, until, untilDone } from '../support/system/rooftally.ts';

/** The first start on a machine may have to download a browser. */
const START_TIMEOUT_MS = 10 * 60_000;
const TEST_TIMEOUT_MS = 180_000;
const PAUSE_EFFECTIVE_MAX_MS = 2_000;
const MONTHS = ['2026-09', '2026-10'];
const REASON = 'Wrong rents, corrected files come tomorrow';

describe('a pause in the console', function () {
  this.timeout(TEST_TIMEOUT_MS);
  let world: ConsoleWorld;

  before(async function () {
    this.timeout(START_TIMEOUT_MS);
    world = await startConsoleWorld({ withPushes: false });
  });
  after(() => world?.stop());

  it('ENG-14 the pause of a busy partner is effective within two seconds of the click', async () => {
    const { store, url } = world.system;
    const roofs = await makeRoofs(store, {
      stations: 3_000,
      months: MONTHS,
      partner: { name: 'Busy roofs' },
    });
    const { partnerOrgId, key } = roofs.partner;
    const { page, context, open } = await world.visit({ locale: 'en-GB' });
    await open('/operations');
    await page.getByRole('button', { name: 'Pause a partner' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('combobox', { name: 'Partner' }).fill('Busy roofs');
    await openOptions(page, 'Busy roofs').click();
    await dialog.getByRole('textbox', { name: /^Reason/ }).fill(REASON);
    const { pushId } = (await push(url, key, roofs.pushOf())).body;
    await until('tasks to run', 30_000, async () =>
      (await countTasks(store, { partnerOrgId, status: TaskStatus.RUNNING })) > 0 ? true : null,
    );

    const fromMs = performance.now();
    await Promise.all([
      page.waitForResponse(/\/pause$/),
      dialog.getByRole('button', { name: 'Pause a partner' }).press('Enter'),
    ]);
    await until('no task to run', 30_000, async () =>
      (await countTasks(store, { partnerOrgId, status: TaskStatus.RUNNING })) === 0 ? true : null,
    );
    const tookMs = performance.now() - fromMs;
    // A step that began before the pause may create a task although none is running. The lock waits for its commit.
    await until('all slots to be free', 30_000, async () => {
      const slots = await store.many(
        sql`SELECT ${pick(Slots, 'holder', 'fence')} FROM ${Slots}
             WHERE ${Slots.partnerOrgId} = ${partnerOrgId} LOCK IN SHARE MODE`,
      );
      return slots.every(({ holder }) => holder === null) ? true : null;
    });
    const waiting = await countTasks(store, { partnerOrgId, status: TaskStatus.PENDING });
    await open(`/pushes/${pushId}`);
    const waitingLater = await countTasks(store, { partnerOrgId, status: TaskStatus.PENDING });
    await context.close();
    await askControlOrThrow(url, 'POST', `/partners/${partnerOrgId}/resume`);
    await untilDone(url, key, pushId, TEST_TIMEOUT_MS);

    noteFigure('pause of a busy partner, from the click until no task runs', `${tookMs.toFixed(0)} ms`);
    expect(waiting).to.be.above(0).and.to.equal(waitingLater);
    expect(tookMs).to.be.below(PAUSE_EFFECTIVE_MAX_MS);
  });
});
