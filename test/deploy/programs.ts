/** Fetches the programs of `npm run test:deploy` into `.stack/deploy`, and runs them. Nothing is installed. */
import { execFile } from 'node:child_process';
import { join, resolve } from 'node:path';
import which from 'which';
import { prepareCondaEnvironment } from '../../src/stack/conda-packages.ts';

export const PROJECT_FOLDER = resolve(import.meta.dirname, '../..');
export const DEPLOY_FOLDER = join(PROJECT_FOLDER, '.stack/deploy');
export const PACKAGES_FOLDER = join(DEPLOY_FOLDER, 'packages');
const OUTPUT_BYTES_MAX = 64 * 1024 * 1024;

export const log = (line: string) => console.log(`      ${line}`);

/** @returns the folder of an environment with these packages of conda-forge */
export function fromCondaForge(...packages: string[]): Promise<string> {
  const micromamba = which.sync('micromamba', { nothrow: true });
  if (micromamba === null) throw new Error('npm run test:deploy needs micromamba on the PATH');
  const name = packages[0]!.replace('=', '-');
  return prepareCondaEnvironment(
    { name, label: packages.join(', '), packages, installer: micromamba },
    PACKAGES_FOLDER,
    log,
  );
}

export interface RunOptions {
  readonly input?: string;
  /** Default: the variables of this process. */
  readonly env?: NodeJS.ProcessEnv;
}

/** @throws Error with the output, unless the exit code is 0 */
export function run(
  program: string,
  args: readonly string[],
  { input = '', env }: RunOptions = {},
): Promise<{ stdout: string; stderr: string }> {
  return new Promise((resolve, reject) => {
    const options = { cwd: PROJECT_FOLDER, env, maxBuffer: OUTPUT_BYTES_MAX };
    const child = execFile(program, args, options, (error, stdout, stderr) =>
      error === null ? resolve({ stdout, stderr }) : reject(new Error(`${error.message}\n${stdout}`)),
    );
    // A program may end without reading its input.
    child.stdin!.on('error', () => {}).end(input);
  });
}

/** @returns the message of the refusal. @throws Error if the work succeeds */
export async function refusalOf(work: Promise<unknown>): Promise<string> {
  const refusal = await work.then(
    () => null,
    (error: Error) => error.message,
  );
  if (refusal === null) throw new Error('This was accepted, but should have been refused');
  return refusal;
}
