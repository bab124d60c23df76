/** The warnings about the leases of a file. Each counts its roofs, and names the first (IMP-25). */
import { findPriceInNote } from '../../../domain/imports/remarks.ts';
import { maskCardNumbers } from '../../../domain/masked.ts';
import type { Text } from '../../../domain/text.ts';
import type { FileTable, TableRow } from '../../../files/table.ts';
import { quoted } from '../../../files/table-refusals.ts';
import type { LeaseTableRow } from './extra-columns.ts';

export const NO_RENT = {
  en: 'Roofs that get no rent from this file, because their price is empty or 0',
  zh: '单价或租金为空或为 0、不会产生租金的电站',
};
export const SOME_RENT = {
  en: 'Roofs that have no price for some of their panels or years',
  zh: '部分组件或部分年份没有单价的电站',
};

export const numberOf = ({ cells, rowNo }: TableRow): string =>
  maskCardNumbers(
    cells.platformStationNo ?? cells.partnerStationNo ?? cells.platformStationId ?? String(rowNo),
  );

export function warningOf(roofs: { values(): Iterable<TableRow> }, what: Text): Text[] {
  const rows = [...roofs.values()];
  const some = quoted(rows.slice(0, 5).map(numberOf));
  const [count, more] = [rows.length, rows.length > 5];
  const en = `${what.en}: ${count} (${some.en}${more ? ' and others' : ''}).`;
  return count === 0 ? [] : [{ en, zh: `${what.zh}：${count} 个（${some.zh}${more ? '等' : ''}）。` }];
}

export function warningOfIgnored(roofs: ReadonlyMap<string, LeaseTableRow>): Text[] {
  const { en, zh } = quoted([...new Set([...roofs.values()].flatMap((row) => row.ignoredHeadings ?? []))]);
  return warningOf(roofs, {
    en: `Check ${en}. Roofs whose plan ignores these cells, because they are unclear or do not fit the lease`,
    zh: `请检查${zh}。这些单元格含义不明或与租约不符，租金计划未予采用的电站`,
  });
}

export function warningOfNotes(margins: FileTable['margins'] = []): Text[] {
  const [word] = margins.flatMap((cells) => findPriceInNote(cells.join(' ')) ?? []);
  const en = `A note above or below the table speaks of the price (“${word}”), and is not read. Compare it with the plans.`;
  return word
    ? [{ en, zh: `表格上方或下方的说明涉及价格（“${word}”），但不会被读取。请对照检查租金计划。` }]
    : [];
}
