// Builds the web console into console/dist, if its sources, the operators' API or the packages have changed.
//
// The types and the client of the API are generated first, from an OpenAPI document of all the server's routes.
// So a page that uses a field that no longer exists does not compile.
//
// `--force` builds it even if nothing has changed.

import { createHash } from 'node:crypto';
import { existsSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { brotliCompress, constants, gzip } from 'node:zlib';
import { PROJECT_FOLDER } from './launch.mjs';

const SOURCES = [
  'console/index.html',
  'console/vite.config.ts',
  'console/public/**/*',
  'console/src/**/*.{ts,tsx,css}',
  // The manual.
  'docs/clerks/**/*.md',
  'docs/glossary.md',
  'docs/glossary.zh-CN.md',
  'docs/images/*.png',
  // Sources of the OpenAPI document.
  'src/api/**/*.ts',
  'src/control/**/*.ts',
  'src/domain/**/*.ts',
  'src/http/**/*.ts',
  'src/partner-api/reply-schemas.ts',
  'bin/build-console.mjs',
  'package-lock.json',
];
const CLIENT_FOLDER = join(PROJECT_FOLDER, 'console', 'src', 'api', 'generated');
const DIST_FOLDER = join(PROJECT_FOLDER, 'console', 'dist');
/** Contains the hash of the sources from which the console was last built. */
const FINGERPRINT_FILE = join(DIST_FOLDER, '.fingerprint');
const LOCK_FILE = join(PROJECT_FOLDER, '.stack', 'console-build.lock');
const BUILD_TIMEOUT_MS = 10 * 60_000;

export async function buildConsole({ force = false, log = console.log } = {}) {
  const current = fingerprint();
  const isBuilt = () =>
    !force &&
    existsSync(FINGERPRINT_FILE) &&
    readFileSync(FINGERPRINT_FILE, 'utf8') === current &&
    existsSync(CLIENT_FOLDER);
  if (isBuilt()) return;
  log('building the web console (only needed when its sources have changed)');
  // Two starts or two lanes of tests may get here at once, and each would remove the other's files.
  const { waitForLock } = await import('../src/stack/folder-lock.ts');
  const lock = await waitForLock(LOCK_FILE, { timeoutMs: BUILD_TIMEOUT_MS, onWait: () => {} });
  try {
    if (isBuilt()) return;
    await generateClient();
    const { build } = await import('vite');
    await build({ configFile: join(PROJECT_FOLDER, 'console', 'vite.config.ts'), logLevel: 'warn' });
    await compressAssets();
    writeFileSync(FINGERPRINT_FILE, current);
  } finally {
    lock.release();
  }
}

/** Generates the API's types and client without building the console, for the type check. */
export async function generateClient() {
  // The generator imports "typescript", but version 7 has no library that it could use.
  await import('./linter-typescript.mjs');
  const { consoleOpenApiDocument } = await import('../src/control/openapi.ts');
  const { createClient } = await import('@hey-api/openapi-ts');
  const document = join(PROJECT_FOLDER, '.stack', 'console-openapi.json');
  mkdirSync(join(PROJECT_FOLDER, '.stack'), { recursive: true });
  writeFileSync(document, JSON.stringify(consoleOpenApiDocument()));
  await createClient({
    input: document,
    output: CLIENT_FOLDER,
    plugins: ['@hey-api/client-fetch', '@tanstack/react-query'],
    logs: { level: 'silent', file: false },
  });
  rmSync(document);
}

/** The server sends these copies to browsers that accept them (src/control/serve-console.ts). */
async function compressAssets() {
  const formats = {
    gz: (bytes) => promisify(gzip)(bytes, { level: 9 }),
    // The two higher qualities take many times as long, at each first start.
    br: (bytes) => promisify(brotliCompress)(bytes, { params: { [constants.BROTLI_PARAM_QUALITY]: 9 } }),
  };
  for (const name of globSync('assets/*.{js,css}', { cwd: DIST_FOLDER })) {
    const file = join(DIST_FOLDER, name);
    const bytes = readFileSync(file);
    for (const [ending, compress] of Object.entries(formats))
      writeFileSync(`${file}.${ending}`, await compress(bytes));
  }
}

function fingerprint() {
  const hash = createHash('sha256');
  for (const pattern of SOURCES) {
    for (const file of globSync(pattern, {
      cwd: PROJECT_FOLDER,
      exclude: (name) => name.includes('generated'),
    }).toSorted()) {
      const path = join(PROJECT_FOLDER, file);
      try {
        hash.update(file).update(readFileSync(path));
      } catch (error) {
        if (error.code !== 'EISDIR') throw error;
      }
    }
  }
  return hash.digest('hex');
}

if (process.argv[1] === import.meta.filename) await buildConsole({ force: process.argv.includes('--force') });
