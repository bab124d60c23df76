/**
 * A worker process for tests that kill or freeze it. It takes a turn with one slot of the toy stage. The data of each
 * task says what happens: `{"do": "kill"}` ends the process in the middle of its transaction, `{"do": "wait"}` reports
 * to the parent and continues when the parent says so. `startChild` starts this process and communicates with it.
 */
import { MikroORM } from '@mikro-orm/mysql';
import { mikroOrmOptions } from '../../../config/mikro-orm.config.ts';
import { takeTurn } from '../../../src/engine/take-turn.ts';
import { Store } from '../../../src/store/store.ts';
import type { ChildOptions, ChildReport } from './child.ts';
import { makeEngine } from './engine.ts';

const options = JSON.parse(process.argv[2] ?? '{}') as ChildOptions;
const report = (message: ChildReport) => process.send?.(message);

const orm = await MikroORM.init({
  ...mikroOrmOptions({
    databaseUrl: options.databaseUrl,
    poolMax: 4,
    waitTimeoutS: options.waitTimeoutS ?? 25,
  }),
  logger: () => {},
});
const { engine, toy, observed } = makeEngine(new Store(orm), {
  worker: options.worker,
  limits: { slotLeaseMs: options.slotLeaseMs ?? 30_000 },
});

toy.always(async (_tx, task) => {
  const { do: action } = task.taskData as { do?: 'kill' | 'wait' };
  if (action === 'kill') process.kill(process.pid, 'SIGKILL');
  if (action === 'wait') {
    report({ at: 'work', taskCode: task.taskCode });
    await new Promise<void>((resolve) => process.once('message', () => resolve()));
  }
});

const turnIn = (slot: ChildOptions['slot']) =>
  takeTurn(engine, toy, slot, { contended: false }).catch((error: Error) => error.message);
const [outcome] = await Promise.all([turnIn(options.slot), ...(options.otherSlots ?? []).map(turnIn)]);
report({ at: 'end', outcome, warnings: observed.of('warn').map(([where, error]) => `${where}: ${error}`) });
await orm.close(true);
process.disconnect?.();
