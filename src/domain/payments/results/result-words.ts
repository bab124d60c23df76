/** The words with which banks and clerks report the result of a payment (PAY-14). */

/** `PENDING`: the bank may still pay the bill, so recording a failure would allow a second payment. */
export type ResultMeaning = 'PAID' | 'FAILED' | 'PENDING';

/**
 * Verbs for paying, which banks combine with 成功 (succeeded) or 失败 (failed). 受理 (accepted) and 提交 (submitted) are left
 * out, because they do not mean that the money was paid.
 */
const PAYING = [
  ...['', '付款', '支付', '交易', '处理', '银行处理', '转账', '代发', '代付', '入账', '到账'],
  ...['汇款', '发放', '划款', '打款'],
];

const RETURNED = ['退票', '已退票', '银行退票', '退汇', '已退汇', '银行退回', 'returned'];

const WORDS: Readonly<Record<ResultMeaning, readonly string[]>> = {
  PAID: [
    ...PAYING.map((word) => `${word}成功`),
    ...['已付', '已付款', '已支付', '已到账', '已入账', '已发放'],
    ...['paid', 'success', 'successful', 'succeeded', 'ok'],
  ],
  FAILED: [
    ...PAYING.map((word) => `${word}失败`),
    ...RETURNED,
    ...['银行拒绝', 'failed', 'payment failed', 'fail', 'failure', 'rejected', 'declined'],
  ],
  PENDING: [
    ...PAYING.filter((word) => word !== '').flatMap((word) => [`${word}中`, `待${word}`, `未${word}`]),
    ...['未付', '已受理', '受理成功', '已提交', '提交成功', '待审核', '待授权', '未知', '状态未知', '超时'],
    ...['pending', 'processing', 'in progress', 'submitted', 'accepted', 'unpaid', 'unknown'],
  ],
};

function normalise(text: string): string {
  return text
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[\s\p{Cf}]/gu, '')
    .replace(/[.。!]$/u, '');
}

const MEANINGS = new Map(
  Object.entries(WORDS).flatMap(([meaning, words]) =>
    words.map((word) => [normalise(word), meaning as ResultMeaning] as const),
  ),
);

/** Only a whole known word counts: 部分成功 (succeeded in part) and 未成功 (not succeeded) contain 成功, too. */
export function findResultMeaning(text: string): ResultMeaning | null {
  return MEANINGS.get(normalise(text)) ?? null;
}

/** Whether a word for a failure says that the money left the bank and came back. */
export function isReturnWord(text: string | null): boolean {
  return text !== null && RETURNED.includes(normalise(text));
}

const TAKEN_BACK = /^(已?(冲正|冲销|撤销|作废|退回|退款)|未(到账|入账)|reversed|refunded|cancell?ed)$/u;

/** Splits a text at its punctuation, so that `8月租金，已退票` (August's rent, returned) gives two parts. */
function partsOf(text: string): string[] {
  return normalise(text).split(/[:,;。()[\]【】-]/u);
}

/** Whether a remark or a further column says that a payment has not arrived or has come back. */
export function deniesPayment(text: string): boolean {
  return partsOf(text.replace(/退[票汇][:：][无否](?!\p{L})/gu, '')).some(
    (part) => MEANINGS.get(part) === 'FAILED' || TAKEN_BACK.test(part),
  );
}

const PART_OF_RESULT =
  /成功|失败|退票|退汇|退回|拒绝|冲正|撤销|不符|有误|错误|异常|不足|销户|\b(fail|succe|reject|error|invalid)/iu;

/** Whether a cell may say something about the result, in whatever words. */
export function looksLikeResult(text: string): boolean {
  return findResultMeaning(text) !== null || deniesPayment(text) || PART_OF_RESULT.test(text);
}

/** Whether a column may have results, perhaps as codes such as `S` and `F`. */
export function looksLikeResultHeading(heading: string): boolean {
  return /结果|状态|成功|失败|错误|返回码|响应码|status|result|outcome|succe|fail|error/iu.test(heading);
}

const NO_REASON =
  /^([\p{P}\p{S}0]*|暂?无|无(错误|异常|失败)?(原因|信息)?|空|(交易|处理|状态)?(正常|已?完成)|n\/?a|none|null|nil|normal|noerror)$/u;

/** Some banks fill the column for the reason of a failure in every row, with a dash or a word for success. */
export function isFailureReason(text: string | null): text is string {
  return (
    text !== null && !partsOf(text).every((part) => NO_REASON.test(part) || MEANINGS.get(part) === 'PAID')
  );
}

/** If a cell has one of these words beside a failure, the payment may still have succeeded, for example on a retry. */
const NOT_FINAL =
  /成功|[重补][发付试汇]|重新|再次|部分|已付|未知|超时|处理中|待|\?|^(无|否|0|not?)$|succe|retr|resent|paid|part|pending|time/iu;

/** Splits `失败：户名不符` into the result and its reason. Null unless the cell has one clear result. */
export function splitResult(text: string): { readonly word: string; readonly reason: string | null } | null {
  const parts = text
    .normalize('NFKC')
    .split(/[\s:,;。、/|()[\]【】—_-]+/u)
    .filter((part) => part !== '');
  const meanings = parts.map(findResultMeaning);
  if (parts.length > 0 && meanings.every((one) => one === 'PAID')) return { word: parts[0]!, reason: null };
  const word = parts.find(isReturnWord) ?? parts[meanings.indexOf('FAILED')];
  const others = parts.filter((_, at) => meanings[at] !== 'FAILED');
  if (word === undefined || others.some((part) => NOT_FINAL.test(part) || findResultMeaning(part) !== null))
    return null;
  return { word, reason: others.join(' ') || null };
}
