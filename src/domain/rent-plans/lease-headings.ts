/** Reads what a ledger's heading says about its panels or its price: the mounting, the years and the unit (IMP-23). */

/** Years of the lease, from 1. A `last` of null is its end. */
export interface LeaseYears {
  readonly first: number;
  readonly last: number | null;
}

export interface LeaseHeading {
  /** Null if the heading has only years or a mounting, as the later ones of a merged group have in a CSV file. */
  readonly role: 'panels' | 'amount' | null;
  /** The mounting that the heading names, such as 南坡, followed by its unknown words. */
  readonly mounting: string;
  readonly years: LeaseYears | null;
  /** 1 for 中10年 and 2 for 后15年, whose `years` count from the end of the step before. Else 0. */
  readonly follows: number;
  readonly unit: RentUnit;
}

/** Null: the text does not say. */
export interface RentUnit {
  readonly per: 'panel' | 'roof' | null;
  readonly months: 1 | 12 | null;
}

export const LEASE_YEARS_MAX = 50;
export const MOUNTING =
  /[东南西北前后主副单双]{1,2}坡|[斜平坡]屋?[顶面]|斜坡|阳光[房棚]|庭院|院[落内]|车棚|彩钢瓦?|地面|[东西南北]?[厢主偏正配瓦平]房|门楼|[一二三]期|[0-9]{3}wp?/iu;

const YEARS_FORMS: readonly [RegExp, (one: number, other: number) => LeaseYears, follows?: number][] = [
  [/第?(?<![0-9])([0-9]{1,2})年?[-–—~至到]+第?([0-9]{1,2})年/, (first, last) => ({ first, last })],
  [/第([0-9])个([0-9]{1,2})年/, (no, years) => ({ first: (no - 1) * years + 1, last: no * years })],
  [/[前头首]([0-9]{1,2})年/, (last) => ({ first: 1, last })],
  [/中间?([0-9]{1,2})年/, (last) => ({ first: 1, last }), 1],
  [/(?:最?后|剩余|其余)([0-9]{1,2})年/, (last) => ({ first: 1, last }), 2],
  [
    /(?:第|(?<![0-9])(?=[0-9]+年[起及]))([0-9]{1,2})年(?:起|开始|及?[以之]?后|及以上)/,
    (first) => ({ first, last: null }),
  ],
  [/(?<![0-9])([0-9]{1,2})年(?:[以之]?后|以上)/, (past) => ({ first: past + 1, last: null })],
  [/第([0-9]{1,2})年|首年(?=单价|$)/, (year) => ({ first: year || 1, last: year || 1 })],
  [/years?([0-9]{1,2})(?:[-–]|to)([0-9]{1,2})/, (first, last) => ({ first, last })],
];
const PANEL_WORDS = /块数|片数|数量|组件|光伏板|板数|^\(?[块片]\)?$|\([块片]\)|panels/;
const AMOUNT_WORDS = /单价|价格|租金|租价|元\/|price|rent/;
const KNOWN_WORDS =
  /[块片板]数|数量?|组件|光伏板?|安装|单价|价格|租赁|租金|租价|标准|金额|单位|每|[元块片户年月]|panels?|price|rent|yearly|monthly|per|[()/·.*:,-]/g;

/** 二十五 becomes 25, where years or months follow. */
export function withDigits(text: string): string {
  const digit = (word = '') => ' 一二三四五六七八九'.indexOf(word.replace('两', '二'));
  return text.replace(
    /(?=[一二两三四五六七八九十])(?:([二三四五])?(十))?([一二两三四五六七八九])?(?=[年个]|[-~至到]第?[一二三四五六七八九十])/g,
    (_, tens: string | undefined, ten: string | undefined, ones: string | undefined) =>
      String((ten ? 10 * (digit(tens) || 1) : 0) + digit(ones)),
  );
}

/** @param heading a repeated one ends with the letter of its column */
export function readLeaseHeading(heading: string): LeaseHeading {
  const whole = withDigits(
    heading
      .replace(/ \([A-Z]{1,2}\)$/, '')
      .normalize('NFKC')
      .toLowerCase()
      .replace(/[\s\p{Cf}]/gu, ''),
  );
  const [form, yearsOf, follows = 0] = YEARS_FORMS.find(([one]) => one.test(whole)) ?? [];
  const [written = '', one = 0, other = 0] = form?.exec(whole) ?? [];
  const text = whole.replace(written, '');
  const years = yearsOf?.(Number(one), Number(other)) ?? null;
  const mounting = MOUNTING.exec(text)?.[0] ?? '';
  const words = text.replace(mounting, '');
  return {
    role: AMOUNT_WORDS.test(words) ? 'amount' : PANEL_WORDS.test(words) ? 'panels' : null,
    mounting: mounting + words.replace(KNOWN_WORDS, ''),
    years: years && years.first >= 1 && years.first <= (years.last ?? LEASE_YEARS_MAX) ? years : null,
    follows,
    unit: readUnit(words),
  };
}

/** For a heading without its years, or for a cell such as `35元/块/年`. */
export function readUnit(text: string): RentUnit {
  return {
    per: /户/.test(text)
      ? 'roof'
      : /[块片]|单价|panel|price/i.test(text)
        ? 'panel'
        : /[年月]租金|ly ?rent/i.test(text)
          ? 'roof'
          : null,
    months: /年|year|annual/i.test(text) ? 12 : /月|month/i.test(text) ? 1 : null,
  };
}

/** `1-10`, or `11-` up to the end. */
export const yearsText = ({ first, last }: LeaseYears): string => `${first}-${last ?? ''}`;

export function yearsIn(text: string): LeaseYears | null {
  const [, first, last] = /([0-9]+)-([0-9]*)$/.exec(text) ?? [];
  return first === undefined ? null : { first: Number(first), last: last ? Number(last) : null };
}
