/** Says which column a heading means (FIL-3). Only known headings and a person's assignments count; nothing is guessed. */
import { findOtherUnit } from '../domain/spellings.ts';
import type { ReadOptions, TableColumns } from './table.ts';

/** Ignores case, width, spaces, apostrophes, underscores, a final colon, and the star that marks a required column. */
export function normaliseHeading(heading: string): string {
  return heading
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[\s\p{Cf}*'’`_]/gu, '')
    .replace(/[[【]/g, '(')
    .replace(/[\]】]/g, ')')
    .replace(/(?<=.):$/, '');
}

export interface HeadingMeaning {
  /** Null: the column is not read. */
  readonly name: string | null;
  readonly isAssigned: boolean;
}

const HEADING_LENGTH_MAX = 200;
/** A heading and what follows it in brackets or after a slash. */
const WITH_ADDITION = /^(.+?)(?:\(([^()]*)\)|[/,]([^()]+))$/;
/** Additions that do not change the meaning of a heading. Others, such as 含税, may. */
const HINT =
  /^(必填项?|选填项?|可选|非必填|required|optional|文本|text|年月|北京时间|(格式:?)?y{2,4}[-/.年ymdhs月日:]*|(例如?|如|e\.?g\.?):?[0-9].*)$/;
const YUAN = /^(单位:?)?(人民币|人民币元|元|¥|rmb|cny|yuan|inyuan|元\/月)$/;
const MEASURE = /^(单位:?)?(%|度|千瓦时|kwh|(元|cny|yuan)(\/(度|千瓦时|kwh|块|片))?|块|片|个|天)$/;
/** Under such a heading, 金额 is not the amount of the row. */
const OTHER_MONEY =
  /费|税|扣|减|罚|退|余额|累计|上期|上月|去年|差|未付|冻结|fee|tax|charge|balance|deduct|refund|previous|unpaid/i;

export class HeadingMatcher {
  readonly columns: TableColumns;
  readonly #known = new Map<string, string>();
  readonly #assigned = new Map<string, HeadingMeaning>();

  constructor(
    columns: TableColumns,
    { assignments = {}, remembered = {} }: Pick<ReadOptions, 'assignments' | 'remembered'> = {},
  ) {
    this.columns = columns;
    const entries = Object.entries(columns).filter(([, { isReadByKind }]) => !isReadByKind);
    // A column's own headings are set last, so that they win over the further headings of another column.
    for (const [name, { otherHeadings = [] }] of entries)
      for (const heading of otherHeadings) this.#known.set(normaliseHeading(heading), name);
    for (const [name, { heading }] of entries)
      for (const text of [name, heading.en, heading.zh]) this.#known.set(normaliseHeading(text), name);
    const assign = (heading: string, name: string | null, isAssigned: boolean) => {
      if (name === null || entries.some(([known]) => known === name))
        this.#assigned.set(normaliseHeading(heading), { name, isAssigned });
    };
    // A choice between two known headings stays valid. Any other earlier choice must not silently beat a known heading.
    for (const [heading, name] of Object.entries(remembered))
      assign(heading, name, this.findKnown(heading) === name);
    for (const [heading, name] of Object.entries(assignments)) assign(heading, name, true);
  }

  /**
   * @param heading the whole heading, as people see and assign it
   * @param parts the texts of a heading in two rows
   */
  meaningOf(heading: string, parts?: { readonly upper: string; readonly lower: string }): HeadingMeaning {
    const assigned = this.#assigned.get(normaliseHeading(heading.slice(0, HEADING_LENGTH_MAX + 10)));
    if (assigned !== undefined) return assigned;
    if (parts === undefined) return { name: this.findKnown(heading), isAssigned: false };
    const { upper, lower } = parts;
    const whole = this.findKnown(upper + lower) ?? this.findKnown(`${upper}(${lower})`);
    const name = whole ?? this.findKnown(lower);
    const isOtherMoney =
      whole === null && name !== null && this.columns[name]!.kind === 'amount' && OTHER_MONEY.test(upper);
    return { name: isOtherMoney ? null : name, isAssigned: false };
  }

  findKnown(heading: string): string | null {
    return heading.length > HEADING_LENGTH_MAX ? null : this.#find(normaliseHeading(heading));
  }

  /** The position of the heading that stands in for the column, or -1. A person's choice for a heading comes first. */
  findSpare(name: string, headings: readonly string[]): number {
    const { spareHeadings } = this.columns[name]!;
    if (spareHeadings === undefined) return -1;
    const keys = headings.map(normaliseHeading);
    const spare = spareHeadings.find((key) => keys.includes(key) && !this.#assigned.has(key));
    return spare === undefined ? -1 : keys.indexOf(spare);
  }

  /** How many different columns these texts name. */
  count(texts: readonly string[]): number {
    return new Set(texts.map((text) => this.meaningOf(text).name).filter((name) => name !== null)).size;
  }

  #find(key: string): string | null {
    const known = this.#known.get(key);
    if (known !== undefined) return known;
    const [, base, bracketed, appended] = WITH_ADDITION.exec(key) ?? [];
    if (base === undefined) return this.#findInBothLanguages(key);
    const name = this.#find(base);
    const addition = bracketed ?? appended!;
    if (name === null || HINT.test(addition) || this.#known.get(addition) === name) return name;
    const { kind } = this.columns[name]!;
    // An amount in another unit is recognised, so that its cells are refused instead of being left unread.
    if (kind === 'amount') return YUAN.test(addition) || findOtherUnit(addition) !== null ? name : null;
    return kind === 'decimal' && MEASURE.test(addition) ? name : null;
  }

  /** `金额 Amount` */
  #findInBothLanguages(key: string): string | null {
    const [, one, other] = /^([^a-z]+)([a-z].*)$/.exec(key) ?? /^([ -~]+)([^ -~].*)$/.exec(key) ?? [];
    const name = one === undefined ? undefined : this.#known.get(one);
    return name !== undefined && this.#known.get(other!) === name ? name : null;
  }
}
