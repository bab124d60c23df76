/** The reading that the scheduler does now and then, in parts that can be measured one by one. */
import { rules } from '../src/actions/inspection/all.ts';
import { type RunOptions, runRules } from '../src/actions/inspection/run-rules.ts';
import { readMonth, readWork } from '../src/actions/monitoring/figures.ts';
import { readChanges } from '../src/store/inspection/changes.ts';
import { AS, sql } from '../src/store/statement.ts';
import type { Store } from '../src/store/transaction.ts';

export interface RareWork {
  readonly name: string;
  /** @throws Error if an inspection rule has findings */
  run(): Promise<void>;
}

/** By day, every station counts as changed, as it does at month-end. */
export async function listRareWork(store: Store): Promise<RareWork[]> {
  const { since } = await store.one(sql`SELECT NOW(3) - INTERVAL 1 DAY ${AS.text('since')}`);
  const outcomes = new Map(rules.map(({ code }) => [code, 'OK' as const]));
  const byDay = { changes: { changes: await readChanges(store, since), outcomes } };
  const inspect = (when: string, options: RunOptions) =>
    rules.map((rule) => ({
      name: `${when}: ${rule.code}`,
      run: async () => {
        const [result] = await runRules(store, [rule], options);
        if (result!.outcome !== 'OK')
          throw new Error(`The inspection is not clean: ${JSON.stringify(result)}`);
      },
    }));
  return [
    { name: 'figures of the work', run: async () => void (await readWork(store)) },
    { name: 'figures of the month', run: async () => void (await readMonth(store)) },
    { name: 'day: find the changes', run: async () => void (await readChanges(store, since)) },
    ...inspect('day', byDay),
    ...inspect('night', {}),
  ];
}
