/** The reading that the scheduler does now and then, in parts that can be measured one by one. */
import { rules } from '../src/actions/inspection/all.ts';
import type { InvariantRule } from '../src/actions/inspection/rule.ts';
import { type RunOptions, runRules } from '../src/actions/inspection/run-rules.ts';
import { readMonth, readWork } from '../src/actions/monitoring/figures.ts';
import { Push } from '../src/store/entities/push.ts';
import { readChanges } from '../src/store/inspection/changes.ts';
import { AS, alias, sql } from '../src/store/statement.ts';
import type { Store } from '../src/store/store.ts';

const push = alias(Push);

export interface RareWork {
  readonly name: string;
  /** @throws Error if an inspection rule has findings */
  run(): Promise<void>;
}

/** At month-end, every station has changed. */
export type Changed = 'every station' | 'nothing';

export async function listRareWork(store: Store): Promise<RareWork[]> {
  const byDay = await findChanges(store, 'every station');
  const eachRule = (when: string, options: RunOptions) =>
    rules.map((rule) => ({ name: `${when}: ${rule.code}`, run: () => inspect(store, [rule], options) }));
  return [
    { name: 'figures of the work', run: async () => void (await readWork(store)) },
    { name: 'figures of the month', run: async () => void (await readMonth(store)) },
    { name: 'day: find the changes', run: async () => void (await findChanges(store, 'every station')) },
    ...eachRule('day', byDay),
    ...eachRule('night', {}),
  ];
}

export async function inspectByDay(store: Store, changed: Changed): Promise<void> {
  await inspect(store, rules, await findChanges(store, changed));
}

export function verify(store: Store): Promise<void> {
  return inspect(store, rules, {});
}

/** The previous inspection was clean, and is dated before or after the last month's work. */
async function findChanges(store: Store, changed: Changed): Promise<RunOptions> {
  const { since } = await store.one(
    changed === 'nothing'
      ? sql`SELECT NOW(3) + INTERVAL 1 DAY ${AS.text('since')}`
      : sql`SELECT DATE(MAX(${push.acceptedAt})) ${AS.text('since')} FROM ${push}`,
  );
  const outcomes = new Map(rules.map(({ code }) => [code, 'OK' as const]));
  return { changes: { changes: await readChanges(store, since), outcomes } };
}

async function inspect(store: Store, chosen: readonly InvariantRule[], options: RunOptions): Promise<void> {
  const faulty = (await runRules(store, chosen, options)).filter(({ outcome }) => outcome !== 'OK');
  if (faulty.length > 0) throw new Error(`The inspection is not clean: ${JSON.stringify(faulty)}`);
}
