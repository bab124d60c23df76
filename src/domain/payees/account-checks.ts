/** Checks what a person has written about a bank account (PYE-3). No fault quotes a value, which may be a secret. */
import { isBlank } from '../blank-text.ts';
import type { RowRefusal } from '../imports/import.ts';
import { fault } from '../stations/naming-faults.ts';
import { type AccountDetails, EXTRA_DETAILS, extraDetailsOf } from './bank-account.ts';

export const ACCOUNT_TEXT_LENGTH_MAX = 120;

const ACCOUNT_NO = /^[0-9]{8,32}$/;
const CARD_NO = /^[0-9]{16,19}$/;
const MOBILE_NO = /^(86)?1[3-9][0-9]{9}$/;
/** A space or a dot other than · in a Chinese name, an invisible character, or one of an old input method. */
const ODD_SPELLING = /\p{sc=Han}[\s.•・‧∙⋅●．･。]|\s\p{sc=Han}|[\p{Cf}\p{Co}]/u;
/** Excel keeps 15 digits and writes zeros for the rest. With one or two zeros, too many real numbers look the same. */
const ROUNDED = /^[0-9]{15}0{3,}$/;
/** Characters that were lost in an encoding, or that would break a line of a bank's file. */
const BROKEN_TEXT = /[?？\uFFFD\p{Cc}\p{Cs}]/u;
/** Longer than a bank code, which some people write into the bank's name. */
const NUMBER_IN_TEXT = /[0-9]{13}/;

const TEXT_NAMES = {
  holder: ['The holder', '户名'],
  bankName: ['The bank', '开户行'],
  province: ['The province', '开户省份'],
  city: ['The city', '开户城市'],
  customerNo: ['The customer number', '客户号'],
} as const;

/** Removes the groups from the numbers. The holder's name stays as it is, because the bank compares it exactly. */
export function readDetails(written: AccountDetails): AccountDetails {
  return {
    holder: written.holder.trim(),
    accountNo: withoutGroups(written.accountNo),
    bankName: written.bankName.trim(),
    bankCode: withoutGroups(written.bankCode ?? '') || null,
    ...extraDetailsOf(written),
  };
}

/** @param details as `readDetails` returns them */
export function faultsOfDetails(details: AccountDetails): RowRefusal[] {
  return [
    faultOfText('holder', details.holder),
    faultOfNumber(details.accountNo),
    faultOfText('bankName', details.bankName),
    details.bankCode === null || isBankCode(details.bankCode) ? null : WRONG_BANK_CODE,
    ...EXTRA_DETAILS.map((name) => (details[name] ? faultOfText(name, details[name]) : null)),
  ].filter((one) => one !== null);
}

/** A file with such a number is refused. A person who types it only gets a warning. */
export function looksRounded(accountNo: string): boolean {
  return ROUNDED.test(accountNo);
}

/** Real cards of several banks fail the Luhn check, so this is only a warning. */
export function isDoubtful(accountNo: string): boolean {
  return (
    looksRounded(accountNo) ||
    MOBILE_NO.test(accountNo) ||
    (CARD_NO.test(accountNo) && !passesLuhn(accountNo))
  );
}

/** The bank compares the name exactly. Only the card tells how it is spelled there, so this is only a warning. */
export function isOddName(holder: string): boolean {
  return ODD_SPELLING.test(holder);
}

function withoutGroups(number: string): string {
  return number.normalize('NFKC').replaceAll(/[\s\p{Cf}-]/gu, '');
}

function faultOfText(field: keyof typeof TEXT_NAMES, text: string): RowRefusal | null {
  const refuse = (en: string, zh: string) =>
    fault('INVALID_FIELD', `${TEXT_NAMES[field][0]} ${en}.`, `“${TEXT_NAMES[field][1]}”${zh}。`);
  if (isBlank(text)) return refuse('is missing', '不能为空');
  if (text.length > ACCOUNT_TEXT_LENGTH_MAX)
    return refuse(
      `must have at most ${ACCOUNT_TEXT_LENGTH_MAX} characters`,
      `不能超过 ${ACCOUNT_TEXT_LENGTH_MAX} 个字符`,
    );
  if (BROKEN_TEXT.test(text))
    return refuse(
      'has a question mark, a line break or a lost character. Write it exactly as the bank does, and save a file as .xlsx',
      '含有问号、换行或丢失的字符。请按银行登记的写法填写，文件请保存为 .xlsx',
    );
  if (NUMBER_IN_TEXT.test(withoutGroups(text)))
    return refuse(
      'has a long number. Write the account number in its own field',
      '含有长串数字。账号请填入“账号”',
    );
  return null;
}

function faultOfNumber(accountNo: string): RowRefusal | null {
  if (ACCOUNT_NO.test(accountNo)) return null;
  if (accountNo.includes('*'))
    return fault(
      'INVALID_FIELD',
      'The account number is masked. Give all its digits.',
      '“账号”已脱敏，请填写完整账号。',
    );
  return /E\+?[0-9]+$/i.test(accountNo)
    ? DIGITS_LOST
    : fault('INVALID_FIELD', 'The account number must have 8 to 32 digits.', '“账号”必须是 8 至 32 位数字。');
}

export function passesLuhn(number: string): boolean {
  const values = [...number].reverse().map((digit, at) => Number(digit) * (at % 2 === 0 ? 1 : 2));
  return values.reduce((sum, value) => sum + (value > 9 ? value - 9 : value), 0) % 10 === 0;
}

/** Twelve digits. The last is a check digit by ISO 7064 MOD 11,10. */
function isBankCode(code: string): boolean {
  if (!/^[0-9]{12}$/.test(code)) return false;
  let product = 10;
  for (const digit of code.slice(0, -1)) product = (((product + Number(digit)) % 10 || 10) * 2) % 11;
  return (product + Number(code.at(-1))) % 10 === 1;
}

export const DIGITS_LOST = fault(
  'DIGITS_LOST',
  'The account number seems to have lost digits: Excel keeps only 15. Format the column as text, and type the number again from the card. If it really ends in zeros, enter it on the station’s page.',
  '“账号”疑似丢失了数字：Excel 只保留 15 位。请将该列设为文本格式，对照银行卡重新填写。如账号确实以多个 0 结尾，请在电站页面录入。',
);

const WRONG_BANK_CODE = fault(
  'INVALID_FIELD',
  'The bank code must have 12 digits, and its last digit must be a valid check digit. Check it, or leave it out.',
  '“联行号”必须是 12 位数字，且末位校验码正确。请检查，或留空。',
);
