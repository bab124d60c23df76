/** Decides what a file contains, and whose it is. A doubt always leaves the choice to a person (IMP-20, IMP-21). */

import { classOfColumn } from './harmless-words.ts';
import type { ImportKindName } from './import.ts';

/** How one kind would read the headings of a file. */
export interface Fit {
  readonly kind: ImportKindName;
  readonly read: readonly string[];
  /** The kind finds every column that it needs. */
  readonly isComplete: boolean;
  /** Those of `read` that tell what the rows are about, such as a month, a rent or a balance. */
  readonly telling: readonly string[];
  /** All headings of the table. */
  readonly headings: readonly string[];
}

/** No heading tells these two apart, and a mistake would compare bills with themselves. */
export const BILL_KINDS: readonly ImportKindName[] = ['own-bills', 'bills'];

const READ_MIN = 3;
const LEAD_MIN = 2;
/** Without a telling heading, the unknown ones may be those that matter. */
const SHARE_MIN = 0.7;

/** @returns `kind` is null unless it is certain; `choices` are the kinds that fit, the best first */
export function chooseKind(fits: readonly Fit[]): { kind: ImportKindName | null; choices: ImportKindName[] } {
  const plausible = fits.filter(({ read }) => read.length > 1);
  const telling = plausible.flatMap((fit) => fit.telling);
  const explains = ({ read }: Fit) => telling.every((heading) => read.includes(heading));
  const beats = (one: Fit, other: Fit) =>
    explains(one) && one.read.length >= other.read.length + (explains(other) ? LEAD_MIN : 0);
  const complete = plausible.filter(({ isComplete }) => isComplete);
  const left = complete
    .filter((fit) => !complete.some((other) => beats(other, fit)))
    .sort((one, other) => other.read.length - one.read.length);
  const choices = [...new Set(left.flatMap(({ kind }) => (BILL_KINDS.includes(kind) ? BILL_KINDS : kind)))];
  const [best] = left;
  const mayMatter = (heading: string) => best!.read.includes(heading) || classOfColumn(heading) === 'unknown';
  const isCertain =
    choices.length === 1 &&
    // A list of months and amounts may as well be bills, which would then never be paid.
    best!.kind !== 'earlier-payments' &&
    explains(best!) &&
    best!.read.length >=
      Math.max(READ_MIN, telling.length > 0 ? 0 : best!.headings.filter(mayMatter).length * SHARE_MIN) &&
    plausible.every(({ read }) => read.length <= best!.read.length + 1);
  return { kind: isCertain ? best!.kind : null, choices };
}

/** Whether the headings let a file pass for a partner's bills, when a person has said that bills are coming. */
export function mayBeBills(fits: readonly Fit[], choices: readonly ImportKindName[]): boolean {
  if (choices.length > 0 && !choices.includes('bills')) return false;
  const readAsBills = fits.find(({ kind }) => kind === 'bills')?.read.length ?? 0;
  return fits
    .filter(({ kind, read }) => (choices.length > 0 ? choices.includes(kind) : read.length > 1))
    .every(({ read }) => read.length <= readAsBills);
}

const PAYMENT = '(?<![应待未])(付款|支付|付租|打款|汇款|转账|发放|代发|到账|入账|交易)';
const IS_PAID =
  '已经?(支?付|垫付|发(?![电送])|结|打款|汇|转账|到账|代[发付]|缴|兑)|(?<![未没])(付[讫清]|结清)';

/** Patterns. Chinese words are searched without spaces, and English words as whole words. */
interface Words {
  readonly zh: string;
  readonly en: string;
}

/** The rows have names, addresses and remarks, so fewer words count there than in a title. */
const WORDS_OF_PAID_ROWS: Words = { zh: IS_PAID, en: '(?<!(not|be) )paid' };

const WORDS_OF_OTHER_KINDS: readonly Words[] = [
  // Rent that is paid already
  {
    zh: `${IS_PAID}|实际?(支?付|发)|发放表|垫付明细|领款|历史|${PAYMENT}(日|时间|记录|明细|清单|凭证|状态|情况|成功|完成)`,
    en: 'paid|settled|history|(earlier|past) payments?|payments|(pay|payment|transfer) (date|time|status|records?)|date of payment',
  },
  // Bank results and bank statements
  {
    zh: '结果|回盘|回单|退票|失败|流水|对账单|借方|贷方',
    en: 'results?|failed|returned|receipts?|statements?',
  },
  // Ledgers of stations
  { zh: '台[账帐]', en: 'ledgers?' },
  // Our own bills. A partner's bills may have a column for our station number.
  { zh: '(我方|我司|本公司)(?!站号|电站编号)|自算', en: 'ours?(?! station)|own' },
];

/**
 * Whether a file's own words say that it may be something else than a partner's new bills. A list of paid rent has the
 * same columns as bills, and would be paid again.
 * @param labels such as the file's name, sheet names, titles and headings
 */
export function speaksOfOtherKind(labels: readonly string[]): boolean {
  return WORDS_OF_OTHER_KINDS.some((words) => hasWords(labels, words));
}

/** Whether a cell of the rows, or a note below them, says that rent is paid already. */
export function saysPaid(cells: readonly string[]): boolean {
  return hasWords(cells, WORDS_OF_PAID_ROWS);
}

function hasWords(texts: readonly string[], words: Words): boolean {
  const [zh, en] = [new RegExp(words.zh), new RegExp(` (${words.en}) `)];
  return texts
    .map((text) => spaced(text.replace(/([a-z])([A-Z])/g, '$1 $2')))
    .some((text) => zh.test(text.replaceAll(' ', '')) || en.test(` ${text} `));
}

const LEGAL_FORM = /(股份|集团)?有限(责任)?公司$|( co)?( ltd| llc)$/;
const NAME_LENGTH_MIN = 2;

/** Latin words and numbers stand between spaces, so that "Sun" is not found in "Sunday". */
const spaced = (text: string): string =>
  (
    text
      .normalize('NFKC')
      .toLowerCase()
      .match(/[a-z]+|[0-9]+|\p{L}/gu) ?? []
  ).join(' ');

/**
 * @param labels the file's name and titles
 * @returns null unless they name exactly one partner, with or without its legal form
 */
export function findPartnerNamedIn(
  labels: readonly string[],
  partners: readonly { readonly partnerOrgId: string; readonly name: string }[],
): string | null {
  const texts = labels.map((label) => ` ${spaced(label)} `);
  const named = partners.filter(({ name }) => {
    const short = spaced(name.toLowerCase().replace(/[.,]/g, '').replace(LEGAL_FORM, ''));
    return short.length >= NAME_LENGTH_MIN && texts.some((text) => text.includes(` ${short} `));
  });
  return named.length === 1 ? named[0]!.partnerOrgId : null;
}

/**
 * @param owners for each row, the partners, orders or batches that it fits
 * @returns null unless exactly one fits more than half of the rows
 */
export function findOwnerOfMost(owners: readonly (readonly string[])[]): string | null {
  const rows = Map.groupBy(
    owners.flatMap((ofRow) => [...new Set(ofRow)]),
    (owner) => owner,
  );
  const [first, second] = [...rows].filter(([, { length }]) => length > owners.length / 2);
  return first !== undefined && second === undefined ? first[0] : null;
}

/** Files apply from top to bottom, so that each finds what it builds on. Stations are first, then all other kinds. */
const LATER_KINDS: readonly ImportKindName[] = [
  'mappings',
  'payees',
  'rent-plans',
  'earlier-payments',
  'own-bills',
  'bills',
  'results',
  'bank-lines',
];

export const turnOf = (kind: ImportKindName): number =>
  kind === 'stations' ? -2 : LATER_KINDS.indexOf(kind);
