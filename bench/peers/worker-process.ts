/** A worker process of one contender. It follows the commands of `worker.ts`, and reports the progress of its tasks. */
import { setTimeout as pause } from 'node:timers/promises';
import { machineMs } from '../machine-clock.ts';
import type { BenchTask, Plan, TaskWork } from './contender.ts';
import { CONTENDERS } from './contenders.ts';
import { connect, type Database } from './databases.ts';
import { effectStatementOf } from './effects.ts';
import { shareWrites } from './shared-writes.ts';
import type { BankResult, Command } from './worker.ts';

const SLOW_TASK_MS = 5;

const contender = CONTENDERS.find(({ name }) => name === process.argv[2])!;
const spared = Promise.withResolvers<void>();
let running = new AsyncDisposableStack();

function report(name: BankResult['name'], backlogLeft = 0): void {
  process.send!({ name, atMs: machineMs(), backlogLeft } satisfies BankResult);
}

async function follow(command: Command): Promise<void> {
  if (command.name === 'survive') return spared.resolve();
  if (command.name === 'stop') {
    await running.disposeAsync();
    return report('stopped');
  }
  const { addresses, plan } = command;
  running = new AsyncDisposableStack();
  await contender.startWorker(
    addresses,
    plan,
    workOf(plan, connect(addresses, contender.database, running)),
    running,
  );
  report('started');
}

function workOf({ backlog, settings }: Plan, database: Database): TaskWork {
  let hasBegun = false;
  let backlogLeft = backlog;
  const write: TaskWork['write'] = async (tasks, query) => {
    if (!hasBegun) report('began');
    hasBegun = true;
    for (const { kind } of tasks) if (kind === 'slow') await pause(SLOW_TASK_MS);
    if (tasks[0]!.kind !== 'empty') await query(effectStatementOf(contender, tasks));
    // The worst moment for a crash: the row is written, and the task has not ended.
    if (tasks.some(({ kind }) => kind === 'fatal')) {
      report('reached the fatal task');
      await spared.promise;
    }
  };
  const committed: TaskWork['committed'] = (tasks) => {
    for (const { kind } of tasks)
      if (kind === 'probe') report('probed', backlogLeft);
      else if (--backlogLeft === 0) report('drained');
  };
  const runBatch = async (tasks: readonly BenchTask[]) => {
    await write(tasks, database);
    committed(tasks);
  };
  // In a shared INSERT, a probe would wait for the slow tasks of the other tenant.
  return {
    write,
    committed,
    runBatch,
    runOne: settings === 'fast' ? shareWrites(runBatch) : (task) => runBatch([task]),
  };
}

process.on('disconnect', () => process.exit());
// A command that fails ends the process, and with it the benchmark.
process.on('message', follow);
report('loaded');
