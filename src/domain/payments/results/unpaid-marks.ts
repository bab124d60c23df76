/** The marks by which a list of payments says that a row was not paid, or that its money came back (IMP-8). */
import { CAME_BACK, type Doubt, NOT_PAID } from '../../imports/doubt.ts';
import { REFUSAL_HEADING } from '../../imports/import-words.ts';
import type { Question } from '../../imports/question.ts';
import { maskLongNumbers } from '../../masked.ts';
import { deniesPayment, findResultMeaning, isFailureReason } from './result-words.ts';

const PAY = '(?:发放|支付|付款|打款|打卡|转账|汇款|到账|到帐|入账|兑付|拨付|领取|付|发(?![票电生现送]))';
const BACK = '退票|退汇|退回|退款|被退|冲正|冲销|冲回|returned|reversed|bounced|refunded';
const UNPAID = `(?:未能?|没有?|暂不能?|不予|暂停|暂缓|停止|无法|待)${PAY}|[缓停欠拒止][发付]|[未不]成功|unpaid|not ?(?:yet )?paid|on hold`;

const YES = /^(是|有|y|yes|true|1|[√✓✔])$/u;
const NO = /^(否|不是?|未|无|没有?|n|no|false|0|[x×✗✘✕❌])([,:( ].*)?$/u;
const PAID_FLAG = new RegExp(
  `是否已?经?(实际|完成)?(${PAY}|(交易|处理)?成功)(成功|完成|到位|租金)?$|^(租金)?已?(${PAY}|成功)(成功|与?否|标[志记识])?$|^(is ?)?(paid|success(ful)?)$`,
  'u',
);
const SAYS_PAID = new RegExp(`^(已经?${PAY}|(交易|处理)?(正常|已?完成)|已?结清)$`, 'u');
const PAID_STATE = new RegExp(`${PAY}(状态|情况|结果)$`, 'u');
const BACK_FLAG = new RegExp(`${BACK}|失败|作废|failed`, 'u');
const BACK_DETAIL = new RegExp(`^${PAY}?(${BACK}|失败)(原因|日期|时间|金额)$`, 'u');
const UNPAID_FLAG = new RegExp(`^(是否)?(${UNPAID})(标[志记识])?$`, 'u');
const UNPAID_REASON = new RegExp(`^(${UNPAID})原因$`, 'u');
const DIRECTION = /借\/?贷|收\/?[支付]|方向|来往|交易类型|direction|debit|d\/?c|dr\/?cr/u;
const CREDIT = /^(贷[方记]?|来账|收入?|转入|入账?|cr?|credit)$/u;
const CREDIT_AMOUNT = /^(贷方(发生额|金额)?|转入金额|credit( amount)?)$/u;

const BACK_WORD = new RegExp(`${BACK}|(?:${PAY}|交易)失败|payment failed`, 'u');
const UNPAID_WORD = new RegExp(`${UNPAID}|^(暂缓|待批准)$`, 'u');
/**
 * Words before a mark that cancel it, as in 无退票 (no return), 如有退票 (in case of a return) and 补发上月退票 (paying last month's
 * return again).
 */
const HARMLESS_BEFORE = /(无|未|非|没|不|如|若)(有|遇|被|予|发生|出现|存在)?$|\b(not?|never) $|[重补][发付]/u;
/**
 * A clause with one of these words is not about this payment, but about an outstanding amount, a deposit, a fee or a
 * document.
 */
const OTHER_MONEY = /余款|其余|剩余|尾款|差额|押金|保证金|手续费|电费|发票|合同|资料/u;
const PAID_AGAIN = /(?<![待未需将拟再]|[下次]月)([重补][发付打汇]|重新|再次)(?!.*(失败|退))|re-?(sent|paid)/u;

const plain = (text: string) =>
  text
    .slice(0, 500)
    .normalize('NFKC')
    .toLowerCase()
    .replace(/\p{Cf}|(?<![a-z])\s|\s(?![a-z])/gu, '');
const plainHeading = (heading: string) => plain(heading).replace(/\([^()]*\)|[*?:]/g, '');

/**
 * Returns a function that checks one cell of the column with this heading for a sign that the row was not paid.
 *
 * The function's `hasResult` means that the row's result column says "paid". A mere "not yet paid" in the cell is then
 * ignored as outdated.
 */
export function marksUnder(heading: string): (cell: string, hasResult: boolean) => Doubt | null {
  if (Object.values(REFUSAL_HEADING).some((one) => heading.startsWith(one))) return markOfRefusal;
  const key = plainHeading(heading);
  const cases: [RegExp, (cell: string) => boolean, Question][] = [
    [PAID_FLAG, (cell) => NO.test(cell) || UNPAID_WORD.test(cell), NOT_PAID],
    // In a status column, the code 0 often means success, so it is not read as "no".
    [PAID_STATE, (cell) => cell !== '0' && NO.test(cell), NOT_PAID],
    [UNPAID_FLAG, (cell) => YES.test(cell), NOT_PAID],
    [UNPAID_REASON, isFailureReason, NOT_PAID],
    [BACK_FLAG, (cell) => YES.test(cell), CAME_BACK],
    [BACK_DETAIL, isFailureReason, CAME_BACK],
    [DIRECTION, (cell) => CREDIT.test(cell), CAME_BACK],
    [CREDIT_AMOUNT, (cell) => /[1-9]/.test(cell), CAME_BACK],
  ];
  const own = cases.filter(([headings]) => headings.test(key));
  const column = maskLongNumbers(heading).slice(0, 60).toWellFormed();
  // The cell may be private, so only a known word of it is quoted (SEC-2).
  const doubt = (question: Question, word?: string): Doubt => ({
    question,
    finding:
      word === undefined
        ? {
            en: `The column “${column}” says that the household did not get this money.`,
            zh: `“${column}”列表明农户未收到这笔款。`,
          }
        : { en: `The column “${column}” says “${word}”.`, zh: `“${column}”列写有“${word}”。` },
  });
  return (written, hasResult) => {
    const cell = plain(written);
    const flagged = own.find(([, marks]) => marks(cell));
    if (flagged !== undefined) return doubt(flagged[2], cell.length === 1 ? cell : undefined);
    const back = findWord(cell, BACK_WORD);
    if (back !== undefined) return doubt(CAME_BACK, back);
    const unpaid = findWord(cell, UNPAID_WORD);
    if (deniesPayment(written)) return doubt(unpaid === undefined ? CAME_BACK : NOT_PAID, unpaid);
    if (hasResult) return /到账|入账|成功/u.test(unpaid ?? '') ? doubt(NOT_PAID, unpaid) : null;
    return unpaid !== undefined || findResultMeaning(cell) === 'PENDING' ? doubt(NOT_PAID, unpaid) : null;
  };
}

/** Returns a test for the cells of this column that say in a known way that the household has its money. */
export function saysPaidUnder(heading: string): (cell: string) => boolean {
  const key = plainHeading(heading);
  return (written) => {
    const cell = plain(written);
    if (YES.test(cell)) return PAID_FLAG.test(key) || (cell !== '1' && PAID_STATE.test(key));
    return SAYS_PAID.test(cell) || (/\p{L}/u.test(cell) && !isFailureReason(cell)) || cell === '无退票';
  };
}

const NOT_YET = new RegExp(`^([未待](${PAY}|结算)|unpaid)$`, 'u');

/** Returns a function that reads the cells of this column that say in a known way that no money was paid. */
export function saysUnpaidUnder(heading: string): (cell: string) => 'failed' | 'not yet' | null {
  const key = plainHeading(heading);
  return (written) => {
    const cell = plain(written);
    if (findResultMeaning(cell) === 'FAILED') return 'failed';
    return NOT_YET.test(cell) || (PAID_FLAG.test(key) && NO.exec(cell)?.[1] === cell) ? 'not yet' : null;
  };
}

function findWord(cell: string, words: RegExp): string | undefined {
  if (!words.test(cell)) return undefined;
  const clauses = cell.split(/[,;。]/u);
  for (const [at, clause] of clauses.entries()) {
    const found = words.exec(clause);
    if (found === null || OTHER_MONEY.test(clause)) continue;
    const after = [clause.slice(found.index + found[0].length), ...clauses.slice(at + 1)].join();
    const isDenied = HARMLESS_BEFORE.test(clause.slice(0, found.index)) || /^:(无|否|0)(,|$)/u.test(after);
    if (!isDenied && !PAID_AGAIN.test(after)) return found[0];
  }
  return undefined;
}

/**
 * Words in a title that do not mark the rows below as unpaid: the title of a mixed list, a count, or an instruction.
 */
const OTHER_TITLE = new RegExp(
  `已${PAY}|(?<![未不])成功|含|注|说明|笔数|金额|合计|(失败|退票|未付):?\\d`,
  'u',
);

const BACK_TITLE = new RegExp(`${BACK_FLAG.source}|拒绝|被拒|异常|错误|撤销|rejected|failure|returns`, 'u');
/** Matches the name of a list within a title, without the count and sum that may follow the name. */
const LIST_NAME = /^.*?(明细|名单|清单)(?!数|:?[0无])/u;
const PAID_TITLE = new RegExp(`已${PAY}|(?<![未不])成功|(?<!un|not )(paid|succe)`, 'u');
const NO_PAID_TITLE = new RegExp(`${BACK_TITLE.source}|${UNPAID}|注|说明|笔数|金额|合计|\\d[笔户]`, 'u');
const PAYING_TITLE = new RegExp(`${PAY}.*(明细|名单|清单|表)`, 'u');

/**
 * Returns a function to call for each row of a sheet in turn, with the titles above that row. A title such as "failed
 * payments" marks all following rows as unpaid, until another title begins a new list.
 */
export function followTitles(hasResult: boolean): (titles: readonly string[]) => Doubt | null {
  const seen = new Set<string>();
  let mark: Doubt | null = null;
  return (titles) => {
    let isMarkNew = false;
    for (const title of titles) {
      const own = markOfTitle(title, hasResult);
      const name = LIST_NAME.exec(plain(title))?.[0] ?? plain(title);
      // A title that says "paid" may always begin a new list. One that only speaks of paying does not if it was seen
      // before: it is then the table's heading, repeated on each printed page.
      const mayBegin = PAID_TITLE.test(name) || (PAYING_TITLE.test(name) && !seen.has(name));
      const isMeant = !isMarkNew || (PAID_TITLE.test(name) && LIST_NAME.test(name));
      if (own !== null || (mayBegin && isMeant && !NO_PAID_TITLE.test(name))) mark = own;
      isMarkNew ||= own !== null;
      seen.add(name);
    }
    return mark;
  };
}

/** @param title the name of a sheet, or a line above a row */
export function markOfTitle(title: string, hasResult: boolean): Doubt | null {
  const whole = plain(title);
  const text = [whole, LIST_NAME.exec(whole)?.[0]].find((one) => one && !OTHER_TITLE.test(one));
  // If the rows have no result column, a title that counts failures means that any row may be one of them.
  const count = hasResult ? undefined : /(失败|退票)(总?[笔户]数|共)?[:(]?共?[1-9]/u.exec(whole)?.[1];
  const back = findWord(text ?? '', BACK_TITLE) ?? count;
  const pending = hasResult ? undefined : findWord(text ?? '', /处理中|待(处理|审核|授权|复核)|落地/u);
  const word = back ?? findWord(text ?? '', UNPAID_WORD) ?? pending;
  // A title such as 待付 (to be paid) is ignored if the rows have results, because a clerk may have filled them into that
  // list.
  if (word === undefined || (hasResult && word.startsWith('待'))) return null;
  return {
    question: back === undefined ? NOT_PAID : CAME_BACK,
    finding: {
      en: `A title above the row or the name of the sheet says “${word}”.`,
      zh: `工作表的名称或此行上方的标题写有“${word}”。`,
    },
  };
}

/**
 * The refused rows of an import can be downloaded with a column that says why each was refused, and uploaded again.
 * This reads that column. A reason about a cell is ignored, because the cell may have been corrected. But if the reason
 * quotes a title or sheet name of the original file, such as "failed payments", the row still counts as not paid.
 */
function markOfRefusal(reason: string, hasResult: boolean): Doubt | null {
  return markOfTitle(/(?:of the sheet says |标题写有)“([^”]+)”/u.exec(reason)?.[1] ?? '', hasResult);
}

/**
 * Translates a yes or no in a column such as 是否成功 (succeeded?) into a result word. "No" means a failure only if the
 * heading asks about success. Under "paid?" it means pending, because the bank may still pay.
 */
export function resultOfFlag(heading: string, cell: string): string | null {
  const key = plainHeading(heading);
  // Digits are not translated, because banks disagree about whether 0 or 1 means success.
  if (!PAID_FLAG.test(key) || /\d|无/u.test(plain(cell))) return null;
  if (YES.test(plain(cell))) return '成功';
  const no = NO.exec(plain(cell));
  if (no === null || no[2] !== undefined) return null;
  return /成功|succe/u.test(key) ? '失败' : '未付';
}
