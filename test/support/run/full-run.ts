/**
 * Decides how much a test does. The short run (`npm test`, `npm run test:system`) must be fast; `npm run test:full` may
 * take long, and sets ROOFTALLY_TEST_FULL in all parts but `long`. Only the full run has the tests that compare
 * durations, which fail on a busy machine, and those that need a failover or much data.
 */

export const FULL_RUN = process.env.ROOFTALLY_TEST_FULL === '1';

export interface Size {
  readonly short: number;
  readonly full: number;
}

/**
 * Returns the points at which a process is killed: a few in the short run, since each costs the start of a process, and
 * all in the full run.
 */
export function selectKillPoints<Point>(
  all: readonly Point[],
  isInShortRun: (point: Point) => boolean,
): readonly Point[] {
  return FULL_RUN ? all : all.filter(isInShortRun);
}

/** Returns the number of repetitions: few in the short run, all in the full run. */
export function sizeOf({ short, full }: Size): number {
  return FULL_RUN ? full : short;
}

/**
 * Returns the languages of a browser test: only `locale` in the short run, both in the full run. The files of
 * `test/console` name different locales, so the short run uses both languages.
 */
export function languagesOf<Language extends { readonly locale: string }>(
  all: readonly Language[],
  locale: 'zh-CN' | 'en-GB',
): readonly Language[] {
  return FULL_RUN ? all : all.filter((language) => language.locale === locale);
}
