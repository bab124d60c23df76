// The end of a test file's name says which run has it (docs/development/tests.md).

/**
 * @param {string} file
 * @returns {'main' | 'system' | 'full'} `npm test`, `npm run test:system`, or only `npm run test:full`
 */
export function suiteOf(file) {
  if (file.endsWith('.system.test.ts')) return 'system';
  return file.endsWith('.full.test.ts') ? 'full' : 'main';
}
