/** Reads the account, period, balances, counts and sums that a bank writes above and below its table (REC-10). */
import { toCents } from '../decimal-text.ts';
import { dayOf, daysOf } from '../month.ts';
import { readAmount, readTime } from '../spellings.ts';

const IN = '收入|贷|[转存汇]入|入账|来账|credit';
const OUT = '支[出取]|借|[转汇付]出|出账|往账|debit';
const COUNT = '[笔条]数|记录数|count|number';
const SUM = '金额|发生额|总额|[合总累]计|amount|total';
const both = (one: string, other: string) => new RegExp(`^(?=.*(${one}))(?=.*(${other}))`, 'i');

/** The first pattern that fits a label counts. A plain 余额 may be that of the day of the download. */
const FIGURES = {
  opening: both('期初|上期|[起初]始|承前|opening|beginning', '余额|结余|balance'),
  closing: both('期末|本期|结束|closing|ending', '余额|结余|balance'),
  creditCount: both(IN, COUNT),
  debitCount: both(OUT, COUNT),
  credits: both(IN, SUM),
  debits: both(OUT, SUM),
  count: /^(交易|明细)?(总|合计)(交易)?([笔条]数|记录数)|^(交易笔|记录|共计?笔)数$/,
};
export type MarginFigure = keyof typeof FIGURES;

export interface Margins {
  readonly accounts: readonly string[];
  readonly firstDay: string | undefined;
  readonly lastDay: string | undefined;
  readonly printedDay: string | undefined;
  /** The file counts more pages than it has. */
  readonly lacksPages: boolean;
  /** Cents, or a hundred for each line. A file of several pages or sheets may have each figure several times. */
  readonly figures: Readonly<Partial<Record<MarginFigure, readonly bigint[]>>>;
}

const DAY = String.raw`20\d\d(?:[-/.年]\d{1,2}[-/.月]\d{1,2}日?|[01]\d[0-3]\d)(?!\d)`;
const RANGE = new RegExp(
  String.raw`(?<!\d)(${DAY})(?: ?\d+:[\d:]+)?[\s\]]*(?:[-—–~至到]+|to)?[\s:[]*(${DAY})`,
  'gi',
);
const MONTH = /(?:月份|账期|期间)[:\s]*(20\d\d)[-/.年]?([01]?\d)月?(?![-\d/.月])/g;
const LABELLED =
  /([\p{L}/]+(?: [a-z]+)*\.?)(?:[([][^()[\]\d]*[)\]])?[:\s['"=¥]*(-?[\d*][\d,.*/年月日-]*(?: [\d*]{4}(?![\d.]))*)( ?笔(?!数))?/giu;
const PAGE = /第\s*(\d+)\s*页[\s/,]*共\s*(\d+)\s*页/g;
const ACCOUNT = /[账帐](号|户号?码?)(\/.+)?$|account( no\.?| number)?$/i;
const OF_OTHERS = /本[页年日]|小计|对[方手]|可用|冻结|日均|[收付]款[人方]|[旧原子]账|page/i;

export function readMargins(rows: readonly (readonly string[])[], today: string): Margins {
  const accounts: string[] = [];
  const days: Record<'first' | 'last' | 'printed', string[]> = { first: [], last: [], printed: [] };
  const addDay = (name: keyof typeof days, text: string) => {
    const reading = readTime(text);
    if ('value' in reading) days[name].push(dayOf(reading.value));
  };
  const figures: Partial<Record<MarginFigure, bigint[]>> = {};
  for (const line of linesOf(rows)) {
    const months = [...line.matchAll(MONTH)].filter(([, , month]) => +month! >= 1 && +month! <= 12);
    const periods = [
      ...[...line.matchAll(RANGE)].map(([, firstDay, lastDay]) => ({ firstDay, lastDay })),
      ...months.map(([, year, month]) => daysOf(`${year}-${month!.padStart(2, '0')}`)),
    ];
    for (const { firstDay, lastDay } of periods) {
      addDay('first', firstDay!);
      addDay('last', lastDay!);
    }
    for (const [, label = '', value = '', unit] of line.replace(RANGE, '').matchAll(LABELLED)) {
      if (OF_OTHERS.test(label)) continue;
      const name = (Object.keys(FIGURES) as MarginFigure[]).find((one) =>
        FIGURES[one].test(unit ? `${label}笔数` : label),
      );
      const amount = readAmount(value.replace(/,$/, ''));
      // In `支出：总笔数 3`, the count is not that of all lines.
      if (name === 'count' && new RegExp(`(${IN}|${OUT})[:\\s]`).test(line)) continue;
      if (name !== undefined && 'value' in amount)
        figures[name] = [...(figures[name] ?? []), toCents(amount.value)];
      else if (ACCOUNT.test(label) && /^[\d* -]{8}/.test(value)) accounts.push(/^[\d* -]+/.exec(value)![0]);
      else if (/打印|导出|下载|生成|制表|print/i.test(label)) addDay('printed', value);
      else if (/[起开]始|起日|from|start/i.test(label)) addDay('first', value);
      else if (/截[止至]|结束|终止|止日|^to\b|^end/i.test(label)) addDay('last', value);
    }
  }
  // A download cannot have the days after it, whichever period was asked for.
  const [asked, printed = today] = [days.last.sort().at(-1), days.printed.sort().at(-1)];
  const pages = [...rows.flat().join(' ').normalize('NFKC').matchAll(PAGE)];
  return {
    printedDay: days.printed.at(-1),
    lacksPages: pages.some(([, , count]) => new Set(pages.map(([, no]) => no)).size < Number(count)),
    accounts,
    figures,
    firstDay: days.first.sort()[0],
    lastDay: asked && [asked, printed, today].sort()[0],
  };
}

/** One text for each row. A row of labels is joined with the row of values below it. */
function linesOf(rows: readonly (readonly string[])[]): string[] {
  const plain = rows.map((row) =>
    row.map((cell) =>
      cell.normalize('NFKC').replace(/(?<=(?:^|\P{sc=Han})\p{sc=Han})\s+(?=\p{sc=Han})/gu, ''),
    ),
  );
  return plain.map((row, at) => {
    const above = plain[at - 1] ?? [];
    const isBelowLabels =
      above.length === row.length &&
      !/\d|:./.test(above.join('\n')) &&
      !row.some((cell) => /:\D|\D:/.test(cell));
    if (row.length === 2 && 'value' in readAmount(row[0]!) && /^\D*(余额|结余)$/.test(row[1]!))
      return `${row[1]}:${row[0]}`;
    const hasOwnLabels = /^\D+$/.test(row[0]!) && /[账帐]号|[笔条]数|[金余]额|日期/.test(row[0]!);
    return row.map((cell, no) => (isBelowLabels && !hasOwnLabels ? `${above[no]}:${cell}` : cell)).join('\t');
  });
}
