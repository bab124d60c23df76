/** Builds the console for `start` and `demo`, if its sources have changed. */
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Failure } from '../errors/errors.ts';
import { PROJECT_FOLDER } from './folders.ts';
import { print } from './output/print.ts';
import { say } from './output/say.ts';

/** An installation without the build tools, such as the package or the container image, brings the built console with it. */
export async function buildConsole(): Promise<void> {
  const script = join(PROJECT_FOLDER, 'bin/build-console.mjs');
  if (![script, join(PROJECT_FOLDER, 'node_modules/vite')].every((path) => existsSync(path))) return;
  const building = promisify(execFile)(process.execPath, [script], { cwd: PROJECT_FOLDER });
  // The script prints nothing if the console is up to date.
  building.child.stdout?.once('data', () =>
    print(say({ en: 'Building the console…', zh: '正在构建控制台…' })),
  );
  const endBuild = () => building.child.kill();
  process.once('exit', endBuild);
  try {
    await building;
  } catch (error) {
    const { stderr } = error as { stderr?: string };
    throw new Failure('CONSOLE_NOT_BUILT', {
      en: `The console could not be built:\n${stderr}`,
      zh: `控制台构建失败：\n${stderr}`,
    });
  } finally {
    process.off('exit', endBuild);
  }
}
