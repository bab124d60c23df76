/**
 * The files of the container image, collected without building it: those that the Dockerfile copies, and the packages
 * for production. `npm run test:deploy` builds the image.
 */
import { execFile } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { expect } from 'chai';
import { startTestSystem, type TestSystem } from '../support/system/rooftally.ts';
import { spawnServe, untilStarted } from '../support/system/worker-process.ts';

const PROJECT_FOLDER = join(import.meta.dirname, '../..');
const DOCKERFILE = readFileSync(join(PROJECT_FOLDER, 'Dockerfile'), 'utf8');

const run = promisify(execFile);

/** Returns the JSON array of an instruction in the Dockerfile, such as `["node", "src/cli/main.ts"]`. */
function commandOf(instruction: RegExp): string[] {
  return JSON.parse(instruction.exec(DOCKERFILE)![1]!);
}

describe('files in the container image', () => {
  const image = mkdtempSync(join(tmpdir(), 'rooftally-image-'));
  const [, ...entry] = commandOf(/^ENTRYPOINT (\[.*\])$/m);
  let system: TestSystem;

  before(async () => {
    for (const [, sources, target] of DOCKERFILE.matchAll(/^COPY (?!--from)(.+) (\S+)$/gm))
      for (const source of sources!.split(' ').filter((name) => !name.startsWith('package-lock')))
        cpSync(
          join(PROJECT_FOLDER, source),
          join(image, target!, target!.endsWith('/') ? basename(source) : ''),
          {
            recursive: true,
          },
        );
    linkProductionPackages();
    system = await startTestSystem({ roles: ['api'] });
  });
  after(async () => {
    rmSync(image, { recursive: true });
    await system.stop();
  });

  function linkProductionPackages(): void {
    const { packages } = JSON.parse(readFileSync(join(PROJECT_FOLDER, 'package-lock.json'), 'utf8')) as {
      packages: Record<string, { dev?: boolean; optional?: boolean; devOptional?: boolean }>;
    };
    for (const [path, { dev, optional, devOptional }] of Object.entries(packages)) {
      // A nested package is linked together with the package that contains it.
      if (path.lastIndexOf('node_modules/') !== 0 || dev || optional || devOptional) continue;
      mkdirSync(dirname(join(image, path)), { recursive: true });
      symlinkSync(join(PROJECT_FOLDER, path), join(image, path));
    }
  }

  const rooftally = (...args: string[]) =>
    run(process.execPath, [...entry, ...args], { cwd: image }).then(
      ({ stdout }) => ({ code: 0, text: stdout }),
      (error: { code: number; stderr: string }) => ({ code: error.code, text: error.stderr }),
    );

  it('rooftally --help only lists commands that work in the image', async () => {
    const { code, text } = await rooftally('--help');
    expect(code).to.equal(0);
    const listed = [...text.matchAll(/^ {2}([a-z-]+) /gm)].map(([, name]) => name);
    expect(listed).to.include.members(['serve', 'migrate', 'push', 'doctor']);
    for (const name of ['demo', 'bench', 'load-example']) expect(listed).to.not.include(name);
  });

  for (const [name, folder] of [
    ['demo', 'examples/'],
    ['bench', 'bench/'],
    ['load-example', 'examples/'],
  ] as const) {
    it(`rooftally ${name} explains that it needs ${folder}, which is missing`, async () => {
      const { code, text } = await rooftally(name, '--quick');
      expect(code).to.equal(1);
      expect(text)
        .to.match(/^rooftally: /)
        .and.to.contain(folder)
        .and.not.to.contain('    at ');
    });
  }

  it('ENG-11 the server starts, passes the health check of the image, and exits with 0 after SIGTERM', async () => {
    const { child, exited } = spawnServe(system, 'image', {
      launcher: [process.execPath, ...entry.slice(0, -1), join(image, entry.at(-1)!)],
      role: 'all',
    });
    try {
      const address = await untilStarted(child, 'image');
      const [, ...check] = commandOf(/^HEALTHCHECK [\s\S]*?CMD (\[.*\])$/m);
      await run(process.execPath, check, { env: { ROOFTALLY_PORT: new URL(address).port } });
      child.kill('SIGTERM');
      expect(await exited).to.equal(0);
    } finally {
      child.kill('SIGKILL');
    }
  });
});
