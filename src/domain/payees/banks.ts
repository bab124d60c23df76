/** Tells the bank of an account from its bank code, or else from the name of its branch (TRF-4). */

export interface Branch {
  readonly bankName: string;
  readonly bankCode: string | null;
}

/** By the first digits of a bank code. Other digits may stand for a whole class, such as all rural banks. */
const NATIONAL_BANKS = [
  ['102', '中国工商银行', /工商银行|工行|\bICBC\b/i],
  ['103', '中国农业银行', /农业银行|农行|\bABC\b/i],
  ['104', '中国银行', /中国银行|(^|[省市县区])中行|\bBOC\b/i],
  ['105', '中国建设银行', /建设银行|建行|\bCCB\b/i],
  ['301', '交通银行', /交通银行|(^|[省市县区])交行/],
  ['308', '招商银行', /招商银行|招行|\bCMB\b/i],
  ['403', '中国邮政储蓄银行', /邮政|邮储|\bPSBC\b/i],
] as const;

/** Short names that are no part of the whole name. */
const SHORT_NAMES = [
  ['浦发银行', /浦东发展|浦发/],
  ['广发银行', /广东发展|广发/],
] as const;

/** The bank's name without its branch. */
export function bankOf({ bankName, bankCode }: Branch): string {
  const name = /^.*?(银行|信用社|联社)/.exec(bankName)?.[0] ?? bankName;
  const national = NATIONAL_BANKS.find(([digits, , spelling]) =>
    bankCode === null ? spelling.test(name) : bankCode.startsWith(digits),
  );
  return national?.[1] ?? name;
}

/** Also for a joint-stock bank, whose name people shorten. Its bank codes begin with 302 to 310. */
export function isSameBank(one: Branch, other: Branch): boolean {
  const [code, otherCode] = [one, other].map(({ bankCode }) => /^3(0[2-9]|10)/.exec(bankCode ?? '')?.[0]);
  const [name, otherName] = [one, other].map((branch) => shortNameOf(bankOf(branch)));
  return code && otherCode ? code === otherCode : name === otherName;
}

export function shortNameOf(bank: string): string {
  return SHORT_NAMES.find(([, spelling]) => spelling.test(bank))?.[0] ?? bank.replace(/^中国(?!银行)/, '');
}

/** Whether the branch names one bank and the code another. Only the national banks can be told apart. */
export function hasCodeOfOtherBank({ bankName, bankCode }: Branch): boolean {
  const named = NATIONAL_BANKS.find(([, name]) => name === bankOf({ bankName, bankCode: null }));
  const coded = NATIONAL_BANKS.find(([digits]) => bankCode?.startsWith(digits));
  return (
    bankCode !== null &&
    named !== coded &&
    (named !== undefined || /银行|信用社|联社|农商|农信/.test(bankName))
  );
}
