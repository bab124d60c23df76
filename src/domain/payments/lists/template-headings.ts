/** Reads what the heading of a bank's column says: its content, its codes, its unit and its length (TRF-4). */
import { findUnitInTitle } from '../../declared-units.ts';
import type { ColumnContent } from './column-words.ts';

export interface TemplateColumn {
  /** In a file without headings, the bank's example. It is not written. */
  readonly heading: string;
  readonly content: ColumnContent;
  /** The constant, the word for the same bank, or the province or city of a payee that has none. */
  readonly text: string;
  /** The word for another bank. */
  readonly otherText: string;
  /** In characters. */
  readonly lengthMax?: number | undefined;
}

/** The first pattern that fits a heading applies. Each word for the payer is read as 付款, and for the payee as 收款. */
const USUAL_HEADINGS: readonly (readonly [RegExp, ColumnContent, string?, string?])[] = [
  [/^(序号|编号|顺序号)$/, 'LINE_NO'],
  [/^(收款)?(银行|客户)?([账卡]号\/)?[账卡]号$|^收款账户$|^(payee)?account(number|no)?$/, 'PAYEE_ACCOUNT'],
  [/^(收款)?(户名|(客户)?姓名|账[号户]名称?)$|^收款(名称)?$|^(payee|holder|name)$/, 'PAYEE_HOLDER'],
  [/^(交易|付款|收款|转账|代发|汇款|发放|实发)?金额(\/.+)?$|^amount$/, 'AMOUNT'],
  [/^((汇款|付款|转账)?(用途|附言)|摘要|注释|purpose|remark)$/, 'PURPOSE'],
  [/^(备注(信息)?|自定义序号|企业自制凭证号|(客户方|企业)流水号|(业务)?参考号|reference)$/, 'REFERENCE'],
  [/^跨行标[识志]$/, 'SAME_BANK', '0', '1'],
  [/^是否[跨他]行/, 'SAME_BANK', '否', '是'],
  [/^是否(.|(中国)?(农业|工商|建设|交通|招商|邮储|中国)银)行/, 'SAME_BANK', '是', '否'],
  [/^(付款|企业)?客户编?号$/, 'CUSTOMER_NO'],
  [/^付款.*开户行(名称?)?$/, 'PAYING_BRANCH'],
  [/^付款(?!.*行).*(户名|名称)$|^(单位|企业)名称$/, 'PAYING_HOLDER'],
  [/^(付款(客户)?|单位|企业)账[号户](\/卡号)?$/, 'PAYING_ACCOUNT'],
  [/^((付款|交易|转账|提交|发放|代发|制表|委托)?日期|期望日|date)$/, 'DAY'],
  [/付款/, 'CONSTANT'],
  [/行号&.*行名/, 'PAYEE_BANK_CODE_AND_BRANCH'],
  [/行号$/, 'PAYEE_BANK_CODE'],
  [/省份?(名称)?$/, 'PAYEE_PROVINCE'],
  [/市(名称)?$|^开户地$/, 'PAYEE_CITY'],
  [/^(收款)?(开户银行|行别)$|^收款(银行|行)$/, 'PAYEE_BANK'],
  [/(开户行|支行|行名|行名称)$/, 'PAYEE_BRANCH'],
];

/** Without the remarks in brackets, and the signs with which banks mark a heading. */
export function plainHeading(heading: string): string {
  return heading
    .normalize('NFKC')
    .toLowerCase()
    .replace(/\([^()]*\)|[\s*:#]/g, '')
    .replaceAll('帐', '账')
    .replace(/付款[人方]|付方|转出方?/, '付款')
    .replace(/收款[人方]|收方|转入方?/, '收款');
}

/** @returns 元, 分, or a unit that we cannot write; null if the text names none */
export function unitOf(text: string): string | null {
  const plain = text.normalize('NFKC').replace(/(?<=金额)\/(.+)$/, '($1)');
  const named = /(?<=[(:以为,币额_])(元|分|fen|cents?)(?=[),;。!]|为单位|$)/i.exec(plain)?.[0];
  const unit = findUnitInTitle(plain) ?? named ?? null;
  return /^(fen|cents?)$/i.test(unit ?? '') ? '分' : unit;
}

/** A proposal, which a person confirms. */
export function proposeColumn(heading: string): TemplateColumn {
  const [whole, plain] = [heading.normalize('NFKC'), plainHeading(heading)];
  const [same, other] = [codeOf(whole, '(?<!非)[本同建工农]行|行内'), codeOf(whole, '[他跨]行|行外|非.行')];
  if (same && other && same !== other) return { heading, content: 'SAME_BANK', text: same, otherText: other };
  const [, content = 'CONSTANT', text = '', otherText = ''] =
    USUAL_HEADINGS.find(([usual]) => usual.test(plain)) ?? [];
  const [, length, bytes] = /(?<!\d)([1-9]\d{0,2}) ?个?(?:(字节)|汉?字)/.exec(whole) ?? [];
  const limit = content === 'PURPOSE' && length && { lengthMax: Math.ceil(Number(length) / (bytes ? 2 : 1)) };
  return { heading, content, text, otherText, ...limit };
}

/** `本行填01` or `01-本行`. */
function codeOf(text: string, bank: string): string | undefined {
  return (text.match(`(?:${bank})[填为:=-] ?(\\w+)`) ??
    text.match(`(\\w{1,4})[ 为:=-]{0,3}(?:国内)?(?:${bank})`))?.[1];
}
