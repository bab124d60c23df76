/** The columns of a mapping and the check of its row. The imports of stations and of mappings share them. */

import type { RowRefusal, ShownChanges } from '../../../domain/imports/import.ts';
import { CYCLE_KINDS } from '../../../domain/ledger/payment-terms.ts';
import { PARTNERS_CYCLE_WORD, PAYMENT_CYCLE_WORDS } from '../../../domain/ledger/term-words.ts';
import { FIRST_BILL_MONTH } from '../../../domain/month.ts';
import { readMonth } from '../../../domain/spellings.ts';
import type { MappingRefusal } from '../../../domain/stations/judge-mapping.ts';
import { fault } from '../../../domain/stations/naming-faults.ts';
import type { RoofCycle } from '../../../domain/stations/roof.ts';
import { END_BEFORE_BEGINNING, PARTNERS_CYCLE } from '../../../domain/stations/roof.ts';
import { changedFields } from '../../../domain/stations/station-mapping.ts';
import type { Language, Text } from '../../../domain/text.ts';
import { normaliseHeading } from '../../../files/read-table.ts';
import type { TableColumns, TableLayout } from '../../../files/table.ts';
import type { ImportContext, RowEnd } from '../../imports/import-kind.ts';
import type { Author } from '../change-companies.ts';
import type { MappingOutcome } from '../change-mappings.ts';

export const MAPPING_COLUMNS = {
  projectCompanyName: {
    kind: 'text',
    heading: { en: 'Project company', zh: '项目公司' },
    otherHeadings: ['项目公司名称', '所属项目公司', '所属公司', 'Project company name'],
  },
  activeFromMonth: {
    kind: 'month',
    heading: { en: 'Active from', zh: '生效月份' },
    otherHeadings: ['启用账期', '起始月份', '开始月份', '起始账期', '生效账期', 'First month', 'From month'],
    spareHeadings: ['起租月份', '起租年月', '起租账期', '起租日期', '起租时间'],
  },
  activeToMonth: {
    kind: 'month',
    heading: { en: 'Active to', zh: '失效月份' },
    otherHeadings: ['结束账期', '结束月份', '截止月份', '终止月份', 'To month'],
    spareHeadings: ['止租月份', '止租年月', '止租账期'],
    isEnd: true,
  },
  partnerStationId: { kind: 'code', heading: { en: 'Partner’s station id', zh: '合作方电站编号' } },
  projectCompanyId: {
    kind: 'code',
    heading: { en: 'Project company id', zh: '项目公司编号' },
    otherHeadings: ['项目公司ID'],
  },
  overlapReason: { kind: 'text', heading: { en: 'Reason for overlap', zh: '重叠原因' } },
  paymentCycle: { kind: 'text', heading: { en: 'Payment cycle', zh: '付款周期' } },
  openingBalance: { kind: 'amount', heading: { en: 'Opening balance', zh: '期初余额' } },
} as const satisfies TableColumns;

type MappingColumn = keyof typeof MAPPING_COLUMNS;

const CYCLE_CELLS = { ...PAYMENT_CYCLE_WORDS, [PARTNERS_CYCLE]: PARTNERS_CYCLE_WORD };
/** People keep their files for years, so these words of older exports are read too. */
const OTHER_CYCLE_CELLS = {
  LAST_MONTH: 'Each month for the last',
  LAST_QUARTER: 'After each quarter',
  QUARTER_AHEAD: 'Each quarter in advance',
  LAST_YEAR: 'After each year',
  LAST_BILL: 'Up to our newest bill',
  [PARTNERS_CYCLE]: 'As the partner',
} satisfies Partial<Record<keyof typeof CYCLE_CELLS, string>>;
const CYCLE_CODES = new Map(
  [
    ...Object.entries(CYCLE_CELLS).map(([code, { en, zh }]) => [code, [code, en, zh]] as const),
    ...Object.entries(OTHER_CYCLE_CELLS).map(([code, text]) => [code, [text]] as const),
  ].flatMap(([code, texts]) => texts.map((text) => [normaliseHeading(text), code] as const)),
);
export const CYCLE_OPTIONS = ([...CYCLE_KINDS, PARTNERS_CYCLE] as const).map((value) => ({
  value,
  label: CYCLE_CELLS[value],
}));

/** Null unless the cell is a cycle's code, or its words in the console or an export. */
export const readCycle = (cell: string | null): RoofCycle | null =>
  (CYCLE_CODES.get(normaliseHeading(cell ?? '')) as RoofCycle | undefined) ?? null;

const cycleWords = (language: Language) =>
  CYCLE_OPTIONS.map(({ label }) => `“${label[language]}”`).join(language === 'zh' ? '' : ', ');

export const NO_CYCLE = fault(
  'INVALID_FIELD',
  `Payment cycle must be one of ${cycleWords('en')}, or empty.`,
  `“付款周期”必须是${cycleWords('zh')}之一，或留空。`,
);

export const MAPPING_HINTS = {
  activeToMonth: {
    en: 'The last month of the mapping. If it is empty, a new mapping has no end.',
    zh: '站号对照的最后一个账期。留空则新的站号对照长期有效。',
  },
  partnerStationId: {
    en: 'Optional. If it is given, the partner’s pushes may not name another id.',
    zh: '可不填。填写后，合作方报送的电站编号必须与其一致。',
  },
  projectCompanyId: {
    en: 'Optional: the id that your own platform has for the company.',
    zh: '可不填。贵司自有平台中该项目公司的编号。',
  },
  overlapReason: {
    en: 'Only if another partner has the same station in the same months.',
    zh: '仅当其他合作方在相同账期也对应该电站时填写。',
  },
  paymentCycle: {
    en: `Only if it differs from the partner’s. One of ${cycleWords('en')}. A year may begin in any month, as in “${CYCLE_CELLS.YEAR_AHEAD_07.en}”.`,
    zh: `仅当与合作方的付款周期不同时填写。可填：${cycleWords('zh')}。年度可从任一月份开始，例如“${CYCLE_CELLS.YEAR_AHEAD_07.zh}”。`,
  },
  openingBalance: {
    en:
      'For stations that are paid by proposed amount: the rent that is not recorded in Rooftally, less ' +
      'the related payments and deductions. The balance may be negative; write 0 to remove it.',
    zh: '用于按拟付租金付款的电站：未录入本系统的租金，减去相应的付款和抵扣。可为负数；填 0 即清除。',
  },
} as const;

const START_HEADING = /起|始|生效|启用|首期|计租|start|begin|from|since|first/i;

/** Without its first month, a mapping takes bills of any month (IMP-16). */
export function warningsOfStart({ columns }: TableLayout): Text[] {
  const unread = columns.find(
    ({ name, heading, samples }) =>
      name === null &&
      START_HEADING.test(heading) &&
      samples.some((one) => 'value' in readMonth(one) || /\d[年月]/.test(one)),
  );
  if (unread === undefined || columns.some(({ name }) => name === 'activeFromMonth')) return [];
  const en = `The column “${unread.heading}” is not read, so new mappings begin in ${FIRST_BILL_MONTH}. If it has their first month, assign it to “Active from”.`;
  const zh = `“${unread.heading}”列未被读取，新的站号对照将从 ${FIRST_BILL_MONTH} 起生效。如果该列是起始账期，请将其指定为“生效月份”。`;
  return [{ en, zh }];
}

/** The reason is given when the import is started. Until then, this keeps a row from being refused for lack of one. */
export const REASON_GIVEN_LATER = { reason: 'given later' } as const;

/** A program need not give a reason, but a change that affects bills needs one (DEC-23). */
export function authorOf({
  importer,
  reason,
  importId,
}: ImportContext): Author & { readonly reason: string } {
  return { actor: importer.name, reason: reason ?? `Import ${importId}` };
}

/** Describes a refusal with the headings of the file instead of the fields of the API. */
export function faultOfMapping({ code, fault: message, members }: MappingRefusal): RowRefusal {
  if (code === END_BEFORE_BEGINNING.code) return END_BEFORE_BEGINNING;
  if (code === 'FIELDS_MISSING') {
    const missing = members!.missing as readonly MappingColumn[];
    // The name of a company is enough.
    return cellsMissing(
      missing.filter((name) => name !== 'projectCompanyId' || !missing.includes('projectCompanyName')),
    );
  }
  if (code !== 'MAPPING_OVERLAP') return { code, message };
  return fault(
    code,
    `${message.en} Give other months, end the other mapping first, or fill in “Reason for overlap”.`,
    `${message.zh}请填写其他生效月份、先结束另一条站号对照，或填写“重叠原因”。`,
  );
}

export function endOfMapping(outcome: MappingOutcome): RowEnd {
  return outcome.kind === 'REFUSED'
    ? { outcome: 'REFUSED', refusal: faultOfMapping(outcome.refusal) }
    : { outcome: outcome.kind };
}

export function cellsMissing(names: readonly MappingColumn[]): RowRefusal {
  const headings = names.map((name) => MAPPING_COLUMNS[name].heading);
  return fault(
    'FIELDS_MISSING',
    `This mapping is new and also needs: ${headings.map(({ en }) => en).join(', ')}.`,
    `这是新的站号对照，还需填写：${headings.map(({ zh }) => zh).join('、')}。`,
  );
}

/** @param stationNos the numbers of our station before and after; people do not know its id */
export function changesOfMapping(
  { before, after }: Extract<MappingOutcome, { readonly after: unknown }>,
  stationNos: readonly [string | null, string | null],
): ShownChanges {
  return Object.fromEntries(
    changedFields(before, after)
      .filter((field) => after[field] !== '')
      .map((field) =>
        field === 'platformStationId'
          ? ['platformStationNo', stationNos]
          : [field, [before?.[field] || null, after[field] ?? null]],
      ),
  );
}

/** Remembers which row of a file has named a thing first. */
export class FirstRows {
  readonly #rowNos = new Map<string, number>();

  /** @returns the number of an earlier row with one of the keys; if there is none, the keys now belong to this row */
  claim(rowNo: number, keys: readonly string[]): number | null {
    const earlier = keys.map((key) => this.#rowNos.get(key)).find((found) => found !== undefined);
    if (earlier === undefined) for (const key of keys) this.#rowNos.set(key, rowNo);
    return earlier ?? null;
  }
}
