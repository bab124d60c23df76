// A separate MySQL and Redis (a "stack") with little memory, for tests that stop servers or change their settings.

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { type Stack, type StackOptions, startStack } from '../../../src/stack/embedded-stack.ts';
import { STACK_FOLDER, serverSearch } from '../run/server-search.ts';
import { QUICK_MYSQL } from '../run/stack.ts';

/** MySQL and MariaDB have different names for the size of the log. Each ignores an unknown `loose-` setting. */
const SMALL = {
  'loose-innodb-redo-log-capacity': '64M',
  'loose-innodb-log-file-size': '64M',
  'innodb-buffer-pool-size': '64M',
};

interface SmallStackOptions extends Partial<StackOptions> {
  /** Write each commit to the disk, as in production. */
  readonly durable?: boolean;
}

export function smallStackOptions(
  instance: string,
  { durable, ...options }: SmallStackOptions = {},
): StackOptions {
  return {
    purpose: 'test',
    instance,
    fresh: true,
    ...serverSearch(),
    ...options,
    mysqlOptions: { ...SMALL, ...(durable ? {} : QUICK_MYSQL), ...options.mysqlOptions },
  };
}

export function startSmallStack(instance: string, options: SmallStackOptions = {}): Promise<Stack> {
  return startStack(smallStackOptions(instance, options));
}

export function removeSmallStack(instance: string): void {
  rmSync(join(STACK_FOLDER, `test-${instance}`), { recursive: true, force: true });
}
