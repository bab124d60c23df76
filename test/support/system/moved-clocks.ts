/** Loaded into a process with `--import`. It begins on the first of `TEST_DAYS`, and each SIGUSR2 takes it to the next. */
import { isMainThread } from 'node:worker_threads';

// Child processes and the threads that read files keep the real time, and need not load the database driver.
delete process.env.NODE_OPTIONS;

if (isMainThread) {
  const { takeOverClocks } = await import('../../../examples/errands/calendar.ts');
  const days = process.env.TEST_DAYS!.split(',');
  const morningOf = (day: string) => Date.parse(`${day}T09:00+08:00`);
  const calendar = takeOverClocks(morningOf(days.shift()!));
  process.on('SIGUSR2', () => {
    const day = days.shift()!;
    calendar.goTo(morningOf(day));
    console.log(`It is ${day}.`);
  });
}
