/** Texts for people, in all languages of the product. Codes, field names and logs are the same in all languages. */

export const LANGUAGES = ['en', 'zh'] as const;
export type Language = (typeof LANGUAGES)[number];

/** Both languages stand side by side in the code, so that they are changed together. */
export type Text = Readonly<Record<Language, string>>;

export function isText(value: unknown): value is Text {
  if (typeof value !== 'object' || value === null) return false;
  return Object.keys(value).length === LANGUAGES.length && LANGUAGES.every((language) => language in value);
}

/** For texts that exist in one language only, such as the error message of a library. */
export function sameText(text: string): Text {
  return { en: text, zh: text };
}

/** Joins texts with semicolons: "a; b". */
export function joinTexts(texts: readonly Text[]): Text {
  return { en: texts.map((text) => text.en).join('; '), zh: texts.map((text) => text.zh).join('；') };
}

/** Joins whole sentences. Chinese has no space between them. */
export function joinSentences(texts: readonly Text[]): Text {
  return { en: texts.map((text) => text.en).join(' '), zh: texts.map((text) => text.zh).join('') };
}

/**
 * The end of a list that shows only `shownCount` of `count` items: ` and 2 more`. Chinese gives the total instead:
 * ` 等 3 笔`. Empty if all items are shown.
 * @param measureWord the word that follows a number of such items in Chinese, such as 笔 for bills
 */
export function andOthers(count: number, shownCount: number, measureWord: string): Text {
  if (count <= shownCount) return { en: '', zh: '' };
  return { en: ` and ${count - shownCount} more`, zh: ` 等 ${count} ${measureWord}` };
}
