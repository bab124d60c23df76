/** Decides when a likely answer is a guess, which is left to a person (IMP-38). */
import type { PaymentCycle } from '../ledger/payment-terms.ts';
import { classOfColumn, isHarmlessRemark } from './harmless-words.ts';
import type { Answers } from './question.ts';
import { columnCodesOf, itemOf } from './question-items.ts';

interface Column {
  readonly heading: string;
  readonly name: string | null;
  readonly samples: readonly string[];
}

export const UNEXPLAINED_CODE = 'UNEXPLAINED';

/** A note is stored, but its meaning is not read. */
export const isUnread = ({ name, samples }: Column): boolean =>
  (name === null || name === 'note') && samples.length > 0;

const TOPICS = {
  unit: /计[价费量]|(价格?|租金)单位|^单位$|[/每按](月|季|半年|瓦)|月租|unit/i,
  term: /有效期|期限|年限|[租到]期|合同期|[届期]满|[截终]止|止[日租]|结束|^[0-9]{1,2}年$|term|expir/i,
  holder: /开户(人|姓?名)|户名|持卡|卡主|[收领]款(人|方)|代[收领]|受益|关系|本人|的卡|holder/i,
};

/**
 * Whether unread text speaks of the topic, or the file has an unknown column that nobody has explained yet.
 * @param margins the cells above and below the table
 */
export function mayBeContradicted(
  topic: keyof typeof TOPICS,
  columns: readonly Column[],
  answers: Answers = {},
  margins: readonly (readonly string[])[] = [],
): boolean {
  const speaksOfTopic = (text: string) => TOPICS[topic].test(text);
  const mayContradict = ({ heading, samples }: Column) => {
    const columnClass = classOfColumn(heading);
    const values = samples.filter((value) => !isHarmlessRemark(heading, value));
    if (columnClass === 'harmless' || columnClass === 'ignored' || values.length === 0) return false;
    if ([heading, ...values].some(speaksOfTopic)) return true;
    const codes = [
      UNEXPLAINED_CODE,
      ...Object.values(columnCodesOf(heading)),
      ...[null, ...values].map((value) => itemOf(heading, value).code),
    ];
    return columnClass === 'unknown' && !codes.some((code) => answers[code]);
  };
  return columns.filter(isUnread).some(mayContradict) || margins.flat().some(speaksOfTopic);
}

const cycleWord = (period: string, english: string) =>
  new RegExp(`^([按每]?(${period})(一?[付结]|支付|付款|付租|结算|发放|后付)?(一次|/次)?|${english})$`);
const CYCLE_WORDS: readonly (readonly [PaymentCycle, RegExp])[] = [
  ['LAST_MONTH', cycleWord('月度?|[1一]?个月', 'monthly')],
  ['LAST_QUARTER', cycleWord('一?个?季度?|[3三]个月', 'quarterly')],
  ['HALF_YEAR', cycleWord('半年度?|[6六]个月', 'half-?yearly')],
  // A bare 年付 is as often paid in advance.
  ['LAST_YEAR', /^[按每]?([1一]?年度?|(12|十二)个月)后付(一次|\/次)?$/],
];

/** Undefined unless the whole text is a known word. 每年年初支付 does not say for which year. */
export function cycleOfWord(word: string): PaymentCycle | undefined {
  const text = word.normalize('NFKC').toLowerCase().replace(/\s/g, '');
  return CYCLE_WORDS.find(([, pattern]) => pattern.test(text))?.[0];
}
