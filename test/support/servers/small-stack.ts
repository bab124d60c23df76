// A separate MySQL and Redis (a "stack") with little memory, for tests that stop servers or change their settings.

import { rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { type Stack, type StackOptions, startStack } from '../../../src/stack/embedded-stack.ts';
import { QUICK_MYSQL, testDatabase } from '../run/stack.ts';

const ROOT = resolve(import.meta.dirname, '../../../.stack');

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
    root: ROOT,
    fresh: true,
    searchPath: process.env.PATH,
    flavour: testDatabase(),
    ...options,
    mysqlOptions: { ...SMALL, ...(durable ? {} : QUICK_MYSQL), ...options.mysqlOptions },
  };
}

export function startSmallStack(instance: string, options: SmallStackOptions = {}): Promise<Stack> {
  return startStack(smallStackOptions(instance, options));
}

export function removeSmallStack(instance: string): void {
  rmSync(join(ROOT, `test-${instance}`), { recursive: true, force: true });
}
