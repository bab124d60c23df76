// A test file's name says which runs have it (docs/development/tests.md).

/**
 * @param {string} file
 * @returns {('main' | 'system')[]} `npm test` and `npm run test:system`; neither, if only the full run has the file
 */
export function suitesOf(file) {
  if (file.endsWith('.full.test.ts')) return [];
  if (file.endsWith('.system.test.ts')) return ['system'];
  // `npm test` runs a property on the database at its smallest size only.
  return file.endsWith('.property.test.ts') && !file.includes('/domain/') ? ['main', 'system'] : ['main'];
}
