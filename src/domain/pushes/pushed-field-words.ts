/** Words for the fields of a pushed bill. Partners see the technical names of the fields, clerks see these words. */

import type { PaymentBasis } from '../ledger/payment-terms.ts';
import { PROPOSAL_WORD } from '../ledger/term-words.ts';
import type { Language } from '../text.ts';
import type { Words } from '../words.ts';
import type { BillField, StationField } from './pushed-fields.ts';
import { refusalTextIn, type StoredRefusalText } from './refusal.ts';

export const FIELD_WORDS: Words<BillField | StationField> = {
  partnerStationNo: { en: 'Partner’s station number', zh: '合作方站号' },
  partnerStationId: { en: 'Partner’s station id', zh: '合作方电站编号' },
  householdName: { en: 'Household', zh: '户主姓名' },
  rentPayMethod: { en: 'Payment method', zh: '租金支付方式' },
  billYearMonth: { en: 'Month', zh: '账期' },
  settlementAmount: { en: 'Settlement', zh: '结算金额' },
  shareRatio: { en: 'Share ratio', zh: '分成比例' },
  period: { en: 'Period', zh: '期数' },
  sharingBlockCount: { en: 'Number of sharing blocks', zh: '分成块数' },
  unitPrice: { en: 'Unit price', zh: '单价' },
  rent: { en: 'Rent', zh: '租金' },
  preRent: { en: 'Pre-rent', zh: '预付租金' },
  freezeAmount: { en: 'Frozen', zh: '冻结金额' },
  deductionAmount: { en: 'Deduction', zh: '抵扣金额' },
  remark: { en: 'Remark', zh: '备注' },
  reason: { en: 'Reason', zh: '原因' },
  settlementBatchNo: { en: 'Settlement batch', zh: '结算批次' },
  isSupplement: { en: 'Supplement', zh: '是否补发' },
  dataVersion: { en: 'Version', zh: '数据版本' },
  rowId: { en: 'Row id', zh: '行编号' },
};

/** `preRent` is an advance with the basis RENT, and the amount to pay with PROPOSAL (AMT-9). */
export function fieldWordsOf(basis: PaymentBasis): typeof FIELD_WORDS {
  return basis === 'RENT' ? FIELD_WORDS : { ...FIELD_WORDS, preRent: PROPOSAL_WORD };
}

/**
 * Some field names, such as `rent`, are also English words. So in English texts, only names with a capital letter are
 * replaced.
 */
const NAME_PATTERNS: Readonly<Record<Language, RegExp>> = {
  en: patternOfNames(Object.keys(FIELD_WORDS).filter((name) => /[A-Z]/.test(name))),
  zh: patternOfNames(Object.keys(FIELD_WORDS)),
};

/**
 * Matches a quoted text, so that it is skipped, or captures a field name that is not part of a longer word or of a JSON
 * pointer. The match includes a space after the name, because Chinese needs none after a word.
 */
function patternOfNames(names: readonly string[]): RegExp {
  return new RegExp(`"[^"]*"|(?<![\\w/])(${names.join('|')})(?![\\w/]) ?`, 'g');
}

export function refusalForClerks(
  language: Language,
  stored: StoredRefusalText,
  basis: PaymentBasis = 'RENT',
): string | null {
  const message = refusalTextIn(language, stored);
  return message === null ? null : withFieldWords(message, language, basis);
}

/** The word for the field at the end of a JSON pointer. @returns null if the pointer does not end with a field name */
export function fieldWord(pointer: string, language: Language, basis: PaymentBasis = 'RENT'): string | null {
  const name = pointer.slice(pointer.lastIndexOf('/') + 1);
  return (fieldWordsOf(basis) as Words)[name]?.[language] ?? null;
}

/**
 * Replaces field names by words in a message about a refused bill. Text in quotation marks stays as it was received.
 */
export function withFieldWords(message: string, language: Language, basis: PaymentBasis = 'RENT'): string {
  return message.replace(NAME_PATTERNS[language], (found, name: BillField | StationField | undefined) => {
    if (name === undefined) return found;
    const word = fieldWordsOf(basis)[name][language];
    return language === 'zh' ? `“${word}”` : `“${word}”${found.endsWith(' ') ? ' ' : ''}`;
  });
}
