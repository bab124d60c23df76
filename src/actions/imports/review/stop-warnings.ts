/** The warnings of a preview that name the roofs whose payments its import stops, or lets go on (IMP-65, IMP-67). */
import { maskCardNumbers } from '../../../domain/masked.ts';
import type { Text } from '../../../domain/text.ts';
import { quoted } from '../../../files/table-refusals.ts';

const NAMED_MAX = 8;

function named(stationNos: readonly string[]): Text {
  const { en, zh } = quoted(stationNos.slice(0, NAMED_MAX).map(maskCardNumbers));
  const { length } = stationNos;
  return length > NAMED_MAX
    ? { en: `${en} and more (${length} stations)`, zh: `${zh}等 ${length} 个` }
    : { en, zh };
}

export function warningOfStops(stationNos: readonly string[]): Text {
  const { en, zh } = named(stationNos);
  return {
    en: `This import stops the payments of ${en}. The rent stays owed. Lift a stop on the household’s page.`,
    zh: `此导入对电站${zh}止付，租金仍照常计入应付。可在农户页面解除止付。`,
  };
}

export function warningOfSettled(stationNos: readonly string[]): Text {
  const { en, zh } = named(stationNos);
  return {
    en: `This file no longer has the changes that raised questions in an earlier upload about ${en}. Its import lets these households be paid as the books say. If this file is the older one, decline it.`,
    zh: `先前上传的文件中有关于电站${zh}的问题，此文件中已没有这些变动。导入此文件后，系统按现有记录向这些农户付款。如果此文件才是旧文件，请放弃它。`,
  };
}

export function warningOfUndo(stationNos: readonly string[]): Text {
  const { en, zh } = named(stationNos);
  return {
    en: `The undo opens the questions about ${en} again. These households are then not paid until the questions are answered or declined.`,
    zh: `撤销后，关于电站${zh}的问题将恢复为待确认。回答或放弃这些问题之前，不会向这些农户付款。`,
  };
}
