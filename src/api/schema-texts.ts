/**
 * Error messages of body and query schemas, in both languages. A Zod message is one string. So `message` gives Zod the
 * English text and remembers the Chinese one, and `faultsOf` finds it again by the English text.
 */
import { z } from 'zod';
import { isText, type Text } from '../domain/text.ts';

const chineseByEnglish = new Map<string, string>();
const { localeError } = z.locales.zhCN();

/**
 * Use this wherever a schema takes a message. It is only for fixed texts. A text that contains a value goes into the
 * issue's `params`.
 */
export function message(text: Text): string {
  chineseByEnglish.set(text.en, text.zh);
  return text.en;
}

export const IS_BLANK = message({ en: 'must not be blank', zh: '不能为空' });
export const AMOUNT_NEEDED = message({
  en: 'must be an amount ≥ 0 with at most two decimals',
  zh: '必须是大于等于 0 且最多两位小数的金额',
});
export const MUST_BE_ID = message({
  en: 'must be a positive decimal number, as a string',
  zh: '必须是字符串形式的正整数',
});
export const MUST_BE_MONTH = message({
  en: 'must be a month, YYYY-MM',
  zh: '必须是账期月份，格式为 YYYY-MM',
});

/**
 * Lists the faults of a refused value. The value is checked a second time to get Zod's own messages in Chinese.
 * @param options the parse options with which `error` was found
 */
export function faultsOf(
  schema: z.ZodType,
  value: unknown,
  error: z.ZodError,
  options: object = {},
): { readonly path: readonly PropertyKey[]; readonly text: Text }[] {
  const inChinese = causesOf(schema.safeParse(value, { ...options, error: localeError }).error?.issues ?? []);
  return causesOf(error.issues).map((issue, index) => {
    const { path, message: en } = issue;
    if ('params' in issue && isText(issue.params)) return { path, text: issue.params };
    // Both checks find the same issues in the same order.
    const zh = chineseByEnglish.get(en) ?? inChinese[index]?.message ?? en;
    return { path, text: { en, zh } };
  });
}

type Issue = z.core.$ZodIssue;

/** Zod says only "Invalid input" of a value that fits no form of a union. The issues of the nearest form say why. */
function causesOf(issues: readonly Issue[]): Issue[] {
  return issues.flatMap((issue) => {
    if (issue.code !== 'invalid_union' || issue.errors.length === 0) return issue;
    const [nearest] = issue.errors.toSorted(
      (one, other) => unknownNamesIn(one) - unknownNamesIn(other) || one.length - other.length,
    );
    return causesOf(nearest!).map((cause) => ({ ...cause, path: [...issue.path, ...cause.path] }));
  });
}

function unknownNamesIn(issues: readonly Issue[]): number {
  return issues.flatMap((one) => (one.code === 'unrecognized_keys' && one.path.length === 0 ? one.keys : []))
    .length;
}
