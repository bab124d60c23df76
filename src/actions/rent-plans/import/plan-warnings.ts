import { maskCardNumbers } from '../../../domain/masked.ts';
import type { Roof } from '../../../domain/stations/roof.ts';
import type { Text } from '../../../domain/text.ts';
import { quoted } from '../../../files/table-refusals.ts';

export const NO_RENT = {
  en: 'Roofs that get no rent from this file, because their price is empty or 0',
  zh: '单价或租金为空或为 0、不会产生租金的电站',
};
export const SOME_RENT = {
  en: 'Roofs that have no price for some of their panels or years',
  zh: '部分组件或部分年份没有单价的电站',
};

export const numberOf = (roof: Roof): string =>
  maskCardNumbers(
    roof.platformStationNo ?? roof.partnerStationNo ?? roof.platformStationId ?? String(roof.rowNo),
  );

export function warningOf(roofs: { values(): Iterable<Roof> }, what: Text): Text[] {
  const rows = [...roofs.values()];
  const some = quoted(rows.slice(0, 5).map(numberOf));
  const [count, more] = [rows.length, rows.length > 5];
  const en = `${what.en}: ${count} (${some.en}${more ? ' and others' : ''}).`;
  return count === 0 ? [] : [{ en, zh: `${what.zh}：${count} 个（${some.zh}${more ? '等' : ''}）。` }];
}
