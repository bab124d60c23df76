/** Asks about new station numbers that may be a hint or a heading (IMP-25). */

import { type Doubt, option } from '../../../../domain/imports/doubt.ts';
import type { Question } from '../../../../domain/imports/question.ts';
import { itemOf } from '../../../../domain/imports/question-items.ts';
import { isOdd, saysHint } from '../../../../domain/imports/remarks.ts';
import { maskLongNumbers } from '../../../../domain/masked.ts';
import { quoted } from '../../../../files/table-refusals.ts';
import { findStoredNumbers } from '../../../../store/stations/similar-numbers.ts';
import type { LedgerDoubts } from '../ledger/ledger-rows.ts';

const NAMED_MAX = 5;

/** More numbers of another kind are a habit of the company, and no stray rows. */
const ODD_NUMBERS_MAX = 20;

export const oddNumbers: LedgerDoubts = async ({ store, table }, { stationNos }) => {
  const all = [...stationNos].filter(isOdd);
  const odd = all.slice(0, ODD_NUMBERS_MAX + 1);
  const areFew = all.length <= Math.min(ODD_NUMBERS_MAX, stationNos.size - all.length);
  const asked = new Set(odd.filter((one) => areFew || saysHint(one)));
  if (asked.size === 0) return async () => [];
  for (const stored of await findStoredNumbers(store, null, [...asked])) asked.delete(stored);
  const hintCount = [...asked].filter(saysHint).length;
  const question = { ...askAboutNumbers([...asked]), ...(hintCount === asked.size && { likely: 'skip' }) };
  const finding = { en: 'The row may be a hint or a heading.', zh: '此行可能是说明或标题。' };
  const { heading = '' } = table.layout.columns.find(({ name }) => name === 'platformStationNo') ?? {};
  // A hint and a real station need different answers, so each number then takes its own.
  const isMixed = hintCount > 0 && hintCount < asked.size;
  const doubts = new Map<string | null | undefined, Doubt[]>(
    [...asked].map((stationNo) => {
      const item = { ...itemOf(heading, stationNo), rememberedAs: null };
      return [stationNo, [{ question, finding, ...(isMixed && { item }) }]];
    }),
  );
  return async (rows) => rows.map(({ read }) => doubts.get(read.platformStationNo) ?? []);
};

function askAboutNumbers(stationNos: readonly string[]): Question {
  const shown = quoted(stationNos.slice(0, NAMED_MAX).map(maskLongNumbers));
  return {
    code: 'ODD_NUMBER',
    text: {
      en: `${shown.en} does not look like the other station numbers. Is it a station?`,
      zh: `${shown.zh}与其他站号不像。它是电站吗？`,
    },
    options: [
      option('skip', 'No, a hint or a heading: leave it out', '不是，是说明或标题，不导入'),
      option('take', 'Yes: import it', '是电站，照常导入'),
    ],
  };
}
