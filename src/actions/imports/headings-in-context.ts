/**
 * Reads the headings whose meaning depends on the other headings of the file (IMP-12). These are known only once the
 * file is read, so such a file is read twice. A person's choice for a heading comes first.
 */

import { findStatementHeadings } from '../../domain/bank/statement-headings.ts';
import { readPeriod } from '../../domain/bill-period.ts';
import { findAnswer } from '../../domain/imports/doubt.ts';
import type { ImportKindName } from '../../domain/imports/import.ts';
import type { Question } from '../../domain/imports/question.ts';
import { normaliseHeading } from '../../files/read-table.ts';
import type { FileTable, ReadOptions, TableLayout } from '../../files/table.ts';
import type { TableInContext } from './import-kind.ts';

const PLAIN_NUMBER = /^((电站|站点)(编号|编码|号)|站号|station(number|no\.?))$/u;
const PLAIN_NAME = /^(户名|姓名|name)$/u;
const PARTNERS_ID = /^合作方电站编号$/u;
const BILL_PERIOD = /^(结算|账单|租金|计租|计费|所属)?(期间?|周期|季度|年度)$|^(billingperiod|quarter)$/u;
const GRID_NUMBER = /^发电户号$/u;
const OWNER = /^((房主|房东|屋主|出租[人方])(姓名|名称)?|(户主|农户|业主)名称|owner(s?name)?)$/u;
const HOLDER = /^((开户人|持卡人|卡主|领款人)(姓名)?|开户(姓名|名称)|(银行卡?|账户)(户名|姓名)|账户名称)$/u;
const PAYEE = /^(收款(人|方|户名|账户名)(姓名|名称|户名)?|(payee|accountholder|holder|beneficiary)(name)?)$/u;
/** Headings of ledgers that mean a column only with such values. */
const LIKELY_IN_LEDGERS = [
  ['projectCompanyName', /^(所属项目|项目名称|项目)$/u, /./],
  ['accountNo', /^(卡号|[账帐]号|银行卡|银行账户)$/u, /[0-9]{4}/],
  ['paymentCycle', /^(付款|支付|结算|付租)(方式|周期|频率)$/u, /[月季年]/],
  ['partnerName', /^(代理商|经销商|渠道商)(名称)?$/u, /./],
] as const;

/** Further usual headings of leases. Two of one meaning are both left unread (IMP-39). */
const USUAL_IN_LEASES = [
  ['householdName', OWNER, /\p{L}/u],
  [
    'firstDay',
    /^((合同|协议|租赁|租约|租期|租金|[计付起]租)(起始|开始|起算|起计|生效|起)(日期?|时间)?|(起始|开始|起算)(日期?|时间)|计租(日|时间)|(lease|contract|rent)?start(date)?)$/u,
    /[0-9]{4}/,
  ],
  [
    'panels',
    /^((实际|实装|安装|装机)?(光伏|太阳能|电池)?(组件|板子?)?总?([块片板]数|(?<=组件|板子?)(数量|数目|个数|数))|(numberof|no\.?of)(panels|modules)|(panel|module)count|modules)$/u,
    /^[0-9]{1,4}[块片]?$/,
  ],
  ['holder', HOLDER, /./],
  [
    'lastDay',
    /^((合同|协议|租赁|租约|租期|[计付]租)(有效期至|至|止|(到期|截止|结束|届满)(日期?|时间)?)|结束(日期?|时间)|(lease|contract)?(end|expiry)date|leaseend)$/u,
    /[0-9]{4}/,
  ],
  ['term', /^((合同|协议|租赁|合作|签约)(有效期|期限?|年限)|年限)$/u, /./],
  ['priceUnit', /^(计价|计费|计租|单价|价格|租金)?单位$/u, /元|[块片户].*[年月]/],
  ['paidUntil', /^(租金)?(已经?(支?付|结清?|发放?)|付清|付讫)(租金)?[至到](日期|月份)?$/u, /./],
] as const;

const PARTNER_NUMBER_HEADING: Question = {
  code: 'PARTNER_NUMBER_HEADING',
  isAboutHeading: true,
  text: { en: 'What does the column “合作方电站编号” hold?', zh: '“合作方电站编号”列填写的是什么？' },
  options: [
    {
      value: 'number',
      label: {
        en: 'The station number under which the partner sends its bills',
        zh: '合作方站号，即合作方账单所用的站号',
      },
    },
    {
      value: 'id',
      label: {
        en: 'An internal id in the partner’s system, separate from the station number on its bills',
        zh: '合作方系统内部的另一个编号',
      },
    },
  ],
};

export async function readInContext(
  kind: ImportKindName,
  options: ReadOptions,
  read: (options: ReadOptions) => Promise<FileTable>,
): Promise<TableInContext> {
  let table = await read(options);
  const { meanings, isAsked } = findMeanings(kind, table.layout, options);
  if (meanings.size > 0) {
    await table[Symbol.asyncDispose]();
    table = await read({
      ...options,
      assignments: { ...options.assignments, ...Object.fromEntries(meanings) },
    });
  }
  const uncertainHeadings = findUncertain(table.layout, options);
  if (!isAsked) return { ...table, uncertainHeadings };
  const questions = [...(table.layout.questions ?? []), PARTNER_NUMBER_HEADING];
  return { ...table, uncertainHeadings, layout: { ...table.layout, questions } };
}

function findUncertain({ columns }: TableLayout, options: ReadOptions): string[] {
  const chosen = { ...options.remembered, ...options.assignments };
  return columns.flatMap(({ name, heading }) => {
    const key = normaliseHeading(heading);
    return GRID_NUMBER.test(key) && name !== null && !Object.hasOwn(chosen, key) ? heading : [];
  });
}

function findMeanings(kind: ImportKindName, { columns, ambiguous = [] }: TableLayout, options: ReadOptions) {
  const meanings = new Map<string, string | null>();
  const chosen = { ...options.remembered, ...options.assignments };
  const has = (name: string) =>
    [...columns, ...ambiguous].some((one) => one.name === name) || [...meanings.values()].includes(name);
  const matching = (pattern: RegExp, headings = columns.map(({ heading }) => heading)) =>
    headings
      .map(normaliseHeading)
      .filter((key) => !Object.hasOwn(chosen, key) && pattern.test(key.replace(/\([^()]*\)$/, '')));

  const [id] = matching(PARTNERS_ID);
  const isIdTheNumber = findAnswer(PARTNER_NUMBER_HEADING, options.answers) === 'number';
  const gridColumn = columns.find(({ heading }) => matching(GRID_NUMBER, [heading]).length > 0);
  // 发电户号 gives way to a column that an answer calls the station number.
  const hasNumber = (name: string) => has(name) && !(isIdTheNumber && gridColumn?.name === name);
  const needsNumber =
    has('partnerStationId') ||
    !(hasNumber('platformStationNo') || kind === 'results' || kind === 'bank-lines');
  const isAsked = id !== undefined && !hasNumber('partnerStationNo') && needsNumber;
  if (isAsked && isIdTheNumber) meanings.set(id, 'partnerStationNo');

  if (kind === 'mappings' && has('partnerStationNo') && !has('platformStationNo'))
    for (const heading of matching(PLAIN_NUMBER)) meanings.set(heading, 'platformStationNo');

  if (kind === 'stations')
    for (const [name, pattern, value] of LIKELY_IN_LEDGERS) {
      const fitting = columns.filter(
        (one) => one.name === null && one.samples.some((text) => value.test(text)),
      );
      const [heading] = matching(
        pattern,
        fitting.map((one) => one.heading),
      );
      if (heading !== undefined && !has(name)) meanings.set(heading, name);
    }

  if (kind === 'stations' || kind === 'rent-plans')
    for (const [name, pattern, value] of USUAL_IN_LEASES) {
      const fitting = columns.filter(
        (one) => one.name === null && one.samples.some((text) => value.test(text)),
      );
      // An addition in brackets may change the meaning, as in 合同期(月). So may a second end beside the first.
      const headings = fitting
        .map((one) => one.heading)
        .filter((one) => !/\((?![年块片]\))/.test(normaliseHeading(one)));
      const [heading, rival] = matching(pattern, headings);
      const isTaken = name === 'lastDay' || name === 'term' ? has('lastDay') || has('term') : has(name);
      if (heading !== undefined && rival === undefined && !isTaken) meanings.set(heading, name);
    }

  // Any name is compared with the owner's, so that another person's payment does not settle this owner's rent.
  if (kind === 'earlier-payments' && !has('householdName')) {
    const unread = columns.flatMap(({ name, heading }) => (name === null ? heading : []));
    const [heading] = [OWNER, PAYEE, HOLDER].flatMap((pattern) => matching(pattern, unread));
    if (heading !== undefined) meanings.set(heading, 'householdName');
  }

  if (kind === 'bills' && !has('billYearMonth')) {
    const fitting = columns.filter((one) => one.name === null && one.samples.some(readPeriod));
    const [heading, rival] = matching(
      BILL_PERIOD,
      fitting.map((one) => one.heading),
    );
    if (heading !== undefined && rival === undefined) meanings.set(heading, 'billYearMonth');
  }

  if (kind === 'bank-lines')
    for (const [name, written] of findStatementHeadings(columns))
      if (!Object.values(chosen).includes(name))
        for (const heading of matching(/./, [written])) meanings.set(heading, name);

  /** The plain headings among those that mean this column, if a more exact one stands beside them. */
  const outranked = (name: string, pattern: RegExp) => {
    const rivals = ambiguous.find((one) => one.name === name)?.headings ?? [];
    const plain = matching(pattern, [...rivals]);
    const exact = rivals.map(normaliseHeading).filter((key) => !plain.includes(key));
    return exact.length === 1 && !Object.hasOwn(chosen, exact[0]!) ? plain : [];
  };
  for (const heading of outranked('partnerStationNo', PLAIN_NUMBER)) meanings.set(heading, null);
  for (const heading of [...outranked('householdName', /^户名$/u), ...outranked('householdName', PLAIN_NAME)])
    if (!meanings.has(heading))
      meanings.set(
        heading,
        kind === 'stations' && heading.startsWith('户名') && !has('holder') ? 'holder' : null,
      );
  return { meanings, isAsked };
}
