/** The form of a bank's payment file, and what makes one unfit for paying (TRF-4). */
import { maskLongNumbers, plainDigits } from '../../masked.ts';
import type { Text } from '../../text.ts';
import { COLUMN_CONTENT_WORDS, type ColumnContent } from './column-words.ts';

export const BATCH_TRANSFERS_MAX = 1_000;
export const TEMPLATE_LIMITS = { titleRows: 20, columns: 60, textLength: 1_000 } as const;

export const BANK_FILE_FORMATS = ['xlsx', 'xls', 'csv'] as const;
export const BANK_FILE_ENCODINGS = ['gb18030', 'utf-8', 'utf-8-bom'] as const;
export const BANK_FILE_DELIMITERS = [',', '\t', ';', '|'] as const;

export interface TemplateColumn {
  readonly heading: string;
  readonly content: ColumnContent;
  /** The constant, or the word for the same bank. */
  readonly text: string;
  /** The word for another bank. */
  readonly otherText: string;
}

export interface TemplateLayout {
  readonly format: (typeof BANK_FILE_FORMATS)[number];
  /** These two apply to CSV. */
  readonly encoding: (typeof BANK_FILE_ENCODINGS)[number];
  readonly delimiter: (typeof BANK_FILE_DELIMITERS)[number];
  /** Empty: the sheet is named after its batch. */
  readonly sheetName: string;
  /** The rows above the headings. */
  readonly titleRows: readonly (readonly string[])[];
  readonly columns: readonly TemplateColumn[];
  readonly transfersMax: number;
}

/** A file needs one content of each group. */
const NEEDED: readonly (readonly ColumnContent[])[] = [
  ['PAYEE_ACCOUNT'],
  ['PAYEE_HOLDER'],
  ['AMOUNT', 'AMOUNT_AS_NUMBER'],
];

/** The first pattern that fits a heading applies. */
const USUAL_HEADINGS: readonly (readonly [RegExp, ColumnContent, string?, string?])[] = [
  [/^(序号|编号|顺序号)$/, 'LINE_NO'],
  [/^(收款[人方]?)?(银行)?(账号|卡号|账号\/卡号)$|^(payee)?account(number|no)?$/, 'PAYEE_ACCOUNT'],
  [/^(收款[人方]?)?(户名|姓名|账[号户]名称)$|^收款[人方](名称)?$|^(payee|holder|name)$/, 'PAYEE_HOLDER'],
  [/^(交易|付款|转账|代发|汇款)?金额$|^amount$/, 'AMOUNT'],
  [/^((汇款)?用途|摘要|附言|purpose|remark)$/, 'PURPOSE'],
  [/^(备注(信息)?|自定义序号|企业自制凭证号|(业务)?参考号|reference)$/, 'REFERENCE'],
  [/^跨行标[识志]$/, 'SAME_BANK', '0', '1'],
  [/^是否[跨他]行/, 'SAME_BANK', '否', '是'],
  [/^是否.行/, 'SAME_BANK', '是', '否'],
  [/^付款.*开户行$/, 'PAYING_BRANCH'],
  [/^付款(?!.*行).*(户名|名称)$/, 'PAYING_HOLDER'],
  [/^付款[人方]?账号(\/卡号)?$/, 'PAYING_ACCOUNT'],
  [/^(?!付款).*行号$/, 'PAYEE_BANK_CODE'],
  [/^(开户银行|收款银行|行别)$/, 'PAYEE_BANK'],
  [/^(?!付款).*(开户行|行名|行名称)$/, 'PAYEE_BRANCH'],
  [/^日期$/, 'DAY'],
];

/** A proposal, which a person confirms. */
export function proposeColumn(heading: string): TemplateColumn {
  const plain = heading
    .normalize('NFKC')
    .toLowerCase()
    .replace(/\([^()]*\)|[\s*:]/g, '')
    .replaceAll('帐', '账');
  const [, content = 'CONSTANT', text = '', otherText = ''] =
    USUAL_HEADINGS.find(([usual]) => usual.test(plain)) ?? [];
  return { heading, content, text, otherText };
}

/** One person saves a template, so it must not bring an account or amount of its own. @returns the first fault */
export function faultOfLayout({ columns, titleRows, sheetName }: TemplateLayout): Text | null {
  const fixed = [sheetName, ...titleRows.flat(), ...columns.map(({ heading }) => heading)];
  const hasNumber =
    fixed.some((text) => maskLongNumbers(text) !== text) ||
    columns.some(({ text, otherText }) => /\d{8}/.test(plainDigits(`${text}/${otherText}`)));
  if (hasNumber)
    return {
      en: 'The template has a long number that may be an account. Remove it: accounts come only from the approved order.',
      zh: '模板中有可能是账号的长数字，请删除。账号只能取自审核通过的付款单。',
    };
  for (const group of NEEDED) {
    const { en, zh } = COLUMN_CONTENT_WORDS[group[0]!];
    const has = ({ content }: TemplateColumn) => group.includes(content);
    if (!columns.some(has)) return { en: `Choose “${en}” for one column.`, zh: `请为其中一列选择“${zh}”。` };
    const usual = columns.filter(({ heading }) => has(proposeColumn(heading)));
    if (usual.length > 0 && !usual.some(has))
      return {
        en: `Choose “${en}” for the column “${usual[0]!.heading}”.`,
        zh: `“${usual[0]!.heading}”列须选择“${zh}”。`,
      };
  }
  const undecided = columns.find(
    ({ content, text, otherText }) => content === 'SAME_BANK' && text === otherText,
  );
  if (undecided === undefined) return null;
  return {
    en: `Say what the column “${undecided.heading}” has for the same bank, and what for another one.`,
    zh: `请分别填写“${undecided.heading}”列在本行和他行时的内容。`,
  };
}
