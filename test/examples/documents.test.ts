/**
 * The examples in the documentation work without changes: their shell blocks run against a running demo, in a copy of
 * the project.
 */
import { execFile, spawnSync } from 'node:child_process';
import {
  chmodSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { expect } from 'chai';
import { type LoadedExample, loadExample } from '../../examples/demo/load-example.ts';
import { writeDemoState } from '../../examples/demo/state-file.ts';
import { plain } from '../support/plain-sql.ts';
import { ADMIN_TOKEN, startTestSystem, type TestSystem } from '../support/rooftally.ts';
import { BARE_ENVIRONMENT } from '../support/served.ts';

const PROJECT_FOLDER = join(import.meta.dirname, '../..');
const DOCUMENTS = [
  'README.md',
  'README.zh-CN.md',
  'docs/partners/push.md',
  'docs/partners/files.md',
  'docs/partners/progress.md',
  'docs/partners/callbacks.md',
  'docs/operations/admin-api.md',
  'docs/operations/failed-work.md',
  'docs/demo.md',
];
const RUNBOOKS = readdirSync(join(PROJECT_FOLDER, 'docs/operations/runbooks')).map(
  (name) => `docs/operations/runbooks/${name}`,
);
/** The shell block that sets the variables which the commands of all runbooks use. */
const [PREPARATION] = blocksOf('docs/operations/runbooks/README.md', 'sh');
/** These blocks start something. All others talk to the demo. */
const NOT_FOR_THE_DEMO = /^npm /;
const COPIED = ['bin', 'src', 'config', 'queues', 'actors', 'examples', 'package.json'];
/** A script that replaces npx, because each real call takes seconds. `test/start/launchers.test.ts` makes one. */
const NPX = '#!/bin/sh\nshift\nexec node bin/rooftally.mjs "$@"\n';
const HAS_CURL = spawnSync('curl', ['--version']).status === 0;

/** Returns a document's code blocks in this language. With `''`, it returns the blocks that name no language. */
function blocksOf(document: string, language: string): string[] {
  const text = readFileSync(join(PROJECT_FOLDER, document), 'utf8');
  return [...text.matchAll(/^```(\w*)\n([\s\S]*?)^```$/gm)]
    .filter(([, found]) => found === language)
    .map(([, , block]) => block!);
}

describe('the examples in the documents', () => {
  const project = mkdtempSync(join(tmpdir(), 'rooftally-documents-'));
  let system: TestSystem;
  let example: LoadedExample;

  before(async () => {
    for (const name of COPIED) cpSync(join(PROJECT_FOLDER, name), join(project, name), { recursive: true });
    symlinkSync(join(PROJECT_FOLDER, 'node_modules'), join(project, 'node_modules'));
    mkdirSync(join(project, 'programs'));
    writeFileSync(join(project, 'programs/npx'), NPX);
    chmodSync(join(project, 'programs/npx'), 0o755);
    system = await startTestSystem();
    example = await loadExample(system.store);
    // The commands read the address and keys of the demo from its state files. These point them at the test system.
    const state = {
      pid: process.pid,
      url: system.url,
      databaseUrl: system.database.databaseUrl,
      adminToken: ADMIN_TOKEN,
      userPassword: '',
      partners: example.partners.map(({ orgCode, demoKey }) => ({ orgCode, key: demoKey })),
      files: { '4-qinggeng-correction.json': 'QINGGENG' },
    };
    writeDemoState(state, join(project, '.stack/demo'));
  });
  after(async () => {
    await system.stop();
    rmSync(project, { recursive: true });
  });

  function run(block: string): Promise<{ code: number; text: string }> {
    const PATH = [join(project, 'programs'), process.env.PATH].join(delimiter);
    return new Promise((resolve) => {
      execFile(
        'sh',
        ['-e', '-c', block],
        { cwd: project, env: { ...BARE_ENVIRONMENT, PATH } },
        (error, out, err) => {
          resolve({ code: error === null ? 0 : Number(error.code), text: out + err });
        },
      );
    });
  }

  for (const document of DOCUMENTS) {
    const blocks = blocksOf(document, 'sh').filter((block) => !NOT_FOR_THE_DEMO.test(block));

    it(`${document} has examples for the demo, without placeholders`, () => {
      expect(blocks).to.not.be.empty;
      expect(blocks.filter((block) => /<\w+>|…/.test(block))).to.deep.equal([]);
    });

    for (const [index, block] of blocks.entries()) {
      // On a machine without curl, the blocks that need it are skipped.
      if (block.includes('curl') && !HAS_CURL) continue;
      it(`${document}, example ${index + 1}, works without changes`, async () => {
        const { code, text } = await run(block);
        expect(code, text).to.equal(0);
        // curl also exits with 0 after an HTTP error, so the output is searched for an error response of the API.
        expect(text).to.not.contain('urn:rooftally:problem');
      });
    }
  }

  for (const document of RUNBOOKS) {
    for (const [index, block] of blocksOf(document, 'sh').entries()) {
      if (!HAS_CURL) continue;
      it(`MON-5 ${document}, command ${index + 1}, works without changes`, async () => {
        const { code, text } = await run(`${PREPARATION}\n${block}`);
        expect(code, text).to.equal(0);
        expect(text).to.not.contain('urn:rooftally:problem');
      });
    }
    for (const [index, statement] of blocksOf(document, 'sql').entries())
      it(`MON-5 ${document}, statement ${index + 1}, works without changes`, () =>
        system.store.many(plain(statement)));
  }

  for (const [index, statement] of blocksOf('docs/operations/from-java.md', 'sql').entries())
    it(`docs/operations/from-java.md, query ${index + 1}, works without changes`, () =>
      system.store.many(plain(statement)));

  it('ING-7 the demo accepts the request bodies that the partners’ pages show', async () => {
    const shown = [...blocksOf('docs/partners/push.md', 'json'), ...blocksOf('docs/partners/files.md', '')];
    for (const [begin, type] of [
      [/^\{\s*"stations"/, 'application/json'],
      [/^\{"partnerStationNo"/, 'application/x-ndjson'],
      [/^partnerStationNo,/, 'text/csv'],
    ] as const) {
      const response = await fetch(`${system.url}/api/v1/pushes`, {
        method: 'POST',
        headers: {
          authorization: `Bearer ${example.partners[0]!.demoKey}`,
          'content-type': type,
          'idempotency-key': type,
        },
        body: shown.find((body) => begin.test(body))!,
      });
      const { code, receipts } = (await response.json()) as { code: string; receipts: unknown };
      expect(code, `${type}: ${JSON.stringify(receipts)}`).to.equal('ACCEPTED');
    }
  });
});
