// Checks that the dependency linter reads TypeScript and reports errors: each rule is broken once in a small example
// folder.

import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { expect } from 'chai';

const PROJECT = resolve(import.meta.dirname, '../..');
const CONFIGURATION = join(PROJECT, '.dependency-cruiser.cjs');
const LINTER = [
  '--import',
  join(PROJECT, 'bin/linter-typescript.mjs'),
  join(PROJECT, 'node_modules/.bin/depcruise'),
];

interface Report {
  modules: { source: string; dependencies: { resolved: string }[] }[];
  summary: { violations: { from: string; to: string; rule: { name: string } }[] };
}

/** File, what it imports, and the rule that must refuse this. */
const REFUSED: [file: string, imports: string, rule: string][] = [
  ['src/domain/money.ts', '../telemetry/clock.ts', 'domain-imports-only-its-own'],
  ['src/domain/amount.ts', '../errors/errors.ts', 'domain-imports-only-its-own'],
  ['queues/wake.ts', '../src/store/tasks.ts', 'queues-imports-only-its-own'],
  ['src/store/tasks.ts', '../engine/leases/lease.ts', 'store-imports-only-its-own'],
  ['src/files/csv.ts', '../http/problem.ts', 'files-imports-only-its-own'],
  ['src/files/xlsx.ts', '../store/rows.ts', 'files-imports-only-its-own'],
  ['src/engine/claim.ts', '../actions/payments/submit.ts', 'engine-imports-only-its-own'],
  ['src/engine/scheduler/scan.ts', '../../../actors/diff.ts', 'engine-imports-only-its-own'],
  ['actors/station.ts', '../src/partner-api/funnel.ts', 'actors-imports-only-its-own'],
  ['src/actions/bulk/start.ts', '../../http/problem.ts', 'actions-imports-only-its-own'],
  ['src/actions/inspection/totals.ts', '../../main.ts', 'actions-imports-only-its-own'],
  ['src/actions/ledger/verify.ts', '../payments/submit.ts', 'actions-use-named-subjects'],
  ['src/actions/imports/run.ts', '../payments/submit.ts', 'actions-use-named-subjects'],
  ['src/api/pause.ts', '../control/page.ts', 'api-imports-only-its-own'],
  ['src/api/pushes.ts', '../partner-api/funnel.ts', 'api-imports-only-its-own'],
  ['src/partner-api/push.ts', '../api/pause.ts', 'partner-api-imports-only-its-own'],
  ['src/partner-api/funnel.ts', '../../config/config.ts', 'partner-api-imports-only-its-own'],
  ['src/http/problem.ts', '../partner-api/push.ts', 'http-imports-only-its-own'],
  ['src/control/admin-router.ts', '../main.ts', 'control-imports-only-its-own'],
  ['src/control/page.ts', '../stack/ports.ts', 'control-imports-only-its-own'],
  ['src/main.ts', './stack/start.ts', 'main-imports-only-its-own'],
  ['src/odds/ends.ts', '../domain/money.ts', 'every-file-has-its-part'],
  ['src/cli/watch.ts', '../../test/support/rows.ts', 'cli-imports-only-its-own'],
  ['src/cli/status.ts', '../../examples/demo/story.ts', 'cli-imports-only-its-own'],
  ['src/telemetry/counters.ts', '../store/slots.ts', 'telemetry-imports-only-its-own'],
  ['src/errors/errors.ts', '../store/slots.ts', 'errors-imports-only-its-own'],
  ['src/stack/ports.ts', '../telemetry/clock.ts', 'stack-imports-only-its-own'],
  ['config/config.ts', '../src/domain/stage.ts', 'config-imports-only-its-own'],
  ['config/mikro-orm.config.ts', '../src/engine/engine.ts', 'orm-configuration-knows-the-store-alone'],
  ['actors/diff.ts', 'bullmq', 'few-know-bullmq'],
  ['src/api/board.ts', '@bull-board/api', 'few-know-bullmq'],
  ['src/actions/payments/rows.ts', '@mikro-orm/core', 'few-know-mikro-orm'],
  ['src/store/one.ts', './two.ts', 'no-circles'],
  ['src/domain/odd.ts', 'mocha', 'production-needs-no-development-package'],
  ['src/domain/gone.ts', './nowhere.ts', 'nothing-unresolvable'],
];

const ALLOWED: [file: string, imports: string][] = [
  ['src/domain/stage.ts', './partner.ts'],
  ['queues/wake.ts', 'bullmq'],
  ['actors/run.ts', 'bullmq'],
  ['src/control/board/router.ts', '@bull-board/api'],
  ['src/partner-api/receive.ts', '../http/problem.ts'],
  ['src/control/app.ts', '../partner-api/receive.ts'],
  ['src/store/rows.ts', '@mikro-orm/core'],
  ['config/mikro-orm.config.ts', '../src/store/tasks.ts'],
  ['actors/snapshot.ts', '../src/engine/engine.ts'],
  ['src/api/home.ts', '../partner-api/reply-schemas.ts'],
  ['src/cli/doctor.ts', '../stack/start.ts'],
  ['examples/demo/story.ts', '../../src/cli/commands/watch.ts'],
  ['src/main.ts', '../actors/run.ts'],
  ['src/engine/turn.ts', '../telemetry/observer.ts'],
  ['src/actions/messages/text.ts', '../inspection/all.ts'],
  ['src/actions/imports/kinds.ts', '../payments/submit.ts'],
  ['src/actions/imports/receive.ts', '../payments/refusals.ts'],
];

const PACKAGES = {
  dependencies: ['bullmq', '@bull-board/api', '@mikro-orm/core'],
  devDependencies: ['mocha'],
};

describe('architecture: the dependency linter', () => {
  let tree: string;
  let report: Report;

  before(async () => {
    tree = mkdtempSync(join(tmpdir(), 'rooftally-imports-'));
    plantPackages(tree);
    // The last entry closes the circle that `src/store/one.ts` begins.
    plantFiles(tree, [...REFUSED, ...ALLOWED, ['src/store/two.ts', './one.ts']]);
    report = await lint(tree);
  });

  after(() => rmSync(tree, { recursive: true, force: true }));

  for (const [file, imports, rule] of REFUSED) {
    it(`the linter refuses that ${file} imports ${imports}`, () => {
      const rules = report.summary.violations.filter((one) => one.from === file).map((one) => one.rule.name);
      expect(rules).to.include(rule);
    });
  }

  for (const [file, imports] of ALLOWED) {
    it(`the linter allows that ${file} imports ${imports}`, () => {
      const target = imports.startsWith('.')
        ? join(dirname(file), imports)
        : `node_modules/${imports}/index.js`;
      expect(
        report.modules.find((one) => one.source === file)?.dependencies.map((one) => one.resolved),
      ).to.include(target);
      expect(report.summary.violations.filter((one) => one.from === file && one.to === target)).to.deep.equal(
        [],
      );
    });
  }

  it('folders that do not exist yet cause no error', async () => {
    const small = mkdtempSync(join(tmpdir(), 'rooftally-imports-'));
    try {
      plantFiles(small, [['src/domain/stage.ts', './partner.ts']]);
      expect((await lint(small)).summary.violations).to.deep.equal([]);
    } finally {
      rmSync(small, { recursive: true, force: true });
    }
  });
});

async function lint(folder: string): Promise<Report> {
  const args = ['--config', CONFIGURATION, '--output-type', 'json', '.'];
  const { stdout } = await promisify(execFile)(process.execPath, [...LINTER, ...args], {
    cwd: folder,
    maxBuffer: 32 * 1024 * 1024,
  }).catch((failed: { stdout: string }) => failed);
  return JSON.parse(stdout) as Report;
}

/**
 * Writes each file with its imports, and the imported files except `nowhere.ts`. Every second import is a type import,
 * because the rules must apply to these too.
 */
function plantFiles(root: string, files: readonly (readonly string[])[]): void {
  const sources = new Map<string, string[]>();
  const add = (file: string, line: string | null) =>
    sources.set(file, [...(sources.get(file) ?? []), ...(line ? [line] : [])]);
  for (const [index, [file = '', imports = '']] of files.entries()) {
    add(file, index % 2 ? `import type { Thing } from '${imports}';` : `import { thing } from '${imports}';`);
    if (imports.startsWith('.') && !imports.includes('nowhere')) add(join(dirname(file), imports), null);
  }
  for (const [file, lines] of sources) {
    mkdirSync(dirname(join(root, file)), { recursive: true });
    writeFileSync(
      join(root, file),
      [...lines, 'export const thing = 1;', 'export type Thing = number;', ''].join('\n'),
    );
  }
}

function plantPackages(root: string): void {
  const versions = (names: string[]) => Object.fromEntries(names.map((name) => [name, '1.0.0']));
  const manifest = {
    name: 'planted',
    type: 'module',
    dependencies: versions(PACKAGES.dependencies),
    devDependencies: versions(PACKAGES.devDependencies),
  };
  writeFileSync(join(root, 'package.json'), JSON.stringify(manifest));
  for (const name of [...PACKAGES.dependencies, ...PACKAGES.devDependencies]) {
    const folder = join(root, 'node_modules', name);
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, 'package.json'), JSON.stringify({ name, version: '1.0.0', main: 'index.js' }));
    writeFileSync(join(folder, 'index.js'), 'export const thing = 1;\n');
  }
}
