/** Sidequest imports the class of a job from a file. Import this one only if the peers are installed. */
import type { BenchTask, TaskWork } from './contender.ts';
import { importPackage } from './packages.ts';

const { Job } = await importPackage<{ Job: new () => object }>('@sidequest/core');

export class BenchJob extends Job {
  /** Sidequest creates the instances, so a worker sets this before it starts. */
  static work: TaskWork;

  run(task: BenchTask): Promise<void> {
    return BenchJob.work.runOne(task);
  }
}
