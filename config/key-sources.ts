import { readFileSync } from 'node:fs';

/** Where the configured keys are kept. */
export function givenKeySources(): { readonly hasVariable: boolean; readonly file: string | undefined } {
  const { ROOFTALLY_SECRET_KEYS: keys, ROOFTALLY_SECRET_KEYS_FILE: file } = process.env;
  return { hasVariable: Boolean(keys), file: file || undefined };
}

export function readKeyLines(file: string): string[] {
  return readFileSync(file, 'utf8').match(/\S+/g) ?? [];
}
