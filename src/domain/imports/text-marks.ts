/**
 * The marks that say where a text of a file stands. An item's code is a digest of its marked texts, so the stored marks
 * have both languages and never change. A person sees them in one language (IMP-37).
 */
import type { Language, Text } from '../text.ts';

/** Stands in for the heading of a text outside the table. */
export const TITLE = '标题或附注 / Title or note';
/** Follows the heading of the cell that has the comment. */
export const COMMENT = ' (批注 / comment)';
/** Follows a remark whose row has the change already, before the heading of that cell. */
export const SHOWN_IN = ' (本行已更新 / updated in the row: ';
/** The reader of a sheet puts this before a comment outside the rows. */
const OTHER_COMMENT = '批注 / Comment (';

/** A column without a heading is called `(F)`. In the next file, that column may hold something else. */
export const isUnnamed = (heading: string): boolean => /^\([A-Z]+\)$/.test(heading);

const TITLE_WORDS: Text = { en: 'Title or note', zh: '标题或附注' };
const WORDS: readonly (readonly [mark: string, words: Text])[] = [
  [TITLE, TITLE_WORDS],
  [COMMENT, { en: ' (comment)', zh: ' (批注)' }],
  [SHOWN_IN, { en: ' (updated in the row: ', zh: ' (本行已更新：' }],
  [OTHER_COMMENT, { en: 'Comment (', zh: '批注 (' }],
];

export const showMarks = (text: string, language: Language): string =>
  WORDS.reduce((shown, [mark, words]) => shown.replaceAll(mark, words[language]), text);

/** Whether a cell has the reason for which a row was refused because of a title, in any language or release (IMP-5). */
export const quotesTitle = (cell: string): boolean =>
  Object.values(TITLE_WORDS).some((words) => cell.includes(`“${words}`));
