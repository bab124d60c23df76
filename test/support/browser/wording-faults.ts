/**
 * Decides whether a text on a page is a raw code, or is in the wrong language (CON-8).
 *
 * Users' data may be in any language, so the script of a text proves nothing. A text counts as the product's own only if
 * the product's source contains it. Most names and reasons therefore need no exception.
 */
import { globSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Language } from '../../../src/domain/text.ts';

const PROJECT_FOLDER = resolve(import.meta.dirname, '../../..');

/** The names that the tests' factories give, and companies, which the product also names in its examples. */
const USERS_NAME = /\b(?:Partner|Project company) \d+|\p{Script=Han}+有限公司/gu;
const ENGLISH_RUN = /[A-Za-z][A-Za-z’]*(?: [A-Za-z][A-Za-z’]*)*/g;
const CHINESE_RUN = /\p{Script=Han}+/gu;
/** Names of companies, banks and columns are often short phrases that the product knows too. */
const CHINESE_LENGTH_MIN = 8;
/** So many words in a row are recognised even if data stands beside them in a sentence. */
const PHRASE_WORDS = 5;

const CONSTANT = /(?<![\w-])[A-Z]{4,}(?![\w-])|(?<![\w-])[A-Z]+(?:_[A-Z]+)+(?![\w-])/g;
/** Not in brackets, where it follows its word so that a clerk can pass it on to a programmer. */
const FIELD_NAME = /(?<![\w./=(（-])[a-z]+(?:[A-Z][a-z]+)+(?![\w=-])/g;
const LOST_VALUE = /\b(?:undefined|null|NaN|Invalid Date)\b|\[object \w+\]/g;
const RANGE_OF_ONE_MONTH = /(\d{4}年\d+月|[A-Z][a-z]+ \d{4}|\d{4}-\d\d) ?(?:至|to|–) ?\1(?![\d-])/g;
/** The names of formats, and of the settings that an admin has to type. */
const KNOWN_NAME = /^(?:XLSX|JSON|HTTPS?|HTML|ASCII|ROOFTALLY_\w+)$/;

interface OwnTexts {
  readonly codes: ReadonlySet<string>;
  readonly english: ReadonlySet<string>;
  readonly chinese: ReadonlySet<string>;
}

let own: OwnTexts | null = null;

/**
 * @param language that of the page; null if it is not certain
 * @param isLabel whether the text is that of a button, tab or menu entry, which is seldom data
 */
export function findWordingFaults(text: string, language: Language | null, isLabel: boolean): string[] {
  own ??= readOwnTexts();
  const { codes, english, chinese } = own;
  const find = (pattern: RegExp): string[] => text.replaceAll(USERS_NAME, '…').match(pattern) ?? [];
  const rawCodes = [
    ...find(CONSTANT).filter((word) => (word.includes('_') || codes.has(word)) && !KNOWN_NAME.test(word)),
    ...find(FIELD_NAME),
    ...find(LOST_VALUE),
  ];
  const isEnglish = (run: string) =>
    (run.includes(' ') || run === text) && [run, ...phrasesOf(run)].some((one) => english.has(one));
  const isChinese = (run: string) =>
    chinese.has(run) && (run.length >= CHINESE_LENGTH_MIN || (isLabel && run === text));
  return [
    ...rawCodes.map((code) => `the raw code ${code}`),
    ...(language === 'zh' ? find(ENGLISH_RUN).filter(isEnglish) : []).map((run) => `the English "${run}"`),
    ...(language === 'en' ? find(CHINESE_RUN).filter(isChinese) : []).map((run) => `the Chinese "${run}"`),
    ...find(RANGE_OF_ONE_MONTH).map((range) => `the range of one month "${range}"`),
  ];
}

function readOwnTexts(): OwnTexts {
  const source = globSync('{src,console/src}/**/*.{ts,tsx}', { cwd: PROJECT_FOLDER })
    .map((file) => readFileSync(resolve(PROJECT_FOLDER, file), 'utf8'))
    .join('\n')
    .replaceAll(/^\s*(\/\/|\/?\*).*/gm, '');
  const phrases = (source.match(ENGLISH_RUN) ?? []).filter((run) => run.includes(' '));
  // A single word counts only if it is a whole text, such as `t('Paid', '已付')`.
  const labels = source.match(/(?<=(?:\bt\(|en: )')[A-Z][a-z]+(?=', (?:zh: )?'\p{Script=Han})/gu) ?? [];
  return {
    codes: new Set(source.match(/(?<=')[A-Z]+(?=')/g)),
    english: new Set([...labels, ...phrases, ...phrases.flatMap(phrasesOf)]),
    chinese: new Set(source.match(CHINESE_RUN)),
  };
}

function phrasesOf(run: string): string[] {
  const words = run.split(' ');
  return words.slice(PHRASE_WORDS - 1).map((_, at) => words.slice(at, at + PHRASE_WORDS).join(' '));
}
