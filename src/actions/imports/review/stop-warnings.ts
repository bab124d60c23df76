/** The texts of a preview that name the roofs whose payments its import stops, or lets go on (IMP-65, IMP-67). */
import { option } from '../../../domain/imports/doubt.ts';
import type { Question } from '../../../domain/imports/question.ts';
import { maskCardNumbers } from '../../../domain/masked.ts';
import type { Text } from '../../../domain/text.ts';
import { QUOTED_MAX, quotedFirst } from '../../../files/table-refusals.ts';

function named(stationNos: readonly string[]): Text {
  const { en, zh } = quotedFirst(stationNos, maskCardNumbers);
  const { length } = stationNos;
  return length > QUOTED_MAX ? { en: `${en} (${length} stations)`, zh: `${zh} ${length} 个` } : { en, zh };
}

export function warningOfStops(stationNos: readonly string[]): Text {
  const { en, zh } = named(stationNos);
  return {
    en: `This import stops the payments of ${en}. The rent stays owed. Lift a stop on the household’s page.`,
    zh: `此导入对电站${zh}止付，租金仍照常计入应付。可在农户页面解除止付。`,
  };
}

export function warningOfOtherRoofs(stationNos: readonly string[]): Text {
  const { en, zh } = named(stationNos);
  return {
    en: `The owners beside these remarks also have the roofs ${en}. The questions and their answers cover them too.`,
    zh: `带有这些备注的户主还有电站${zh}，问题及其回答对这些电站同样适用。`,
  };
}

export const SETTLE = 'settle';

/** An old ledger that is uploaded by mistake lacks a waiting death or sale, just as a corrected one does. */
export function questionOfDropped(stationNos: readonly string[]): Question {
  const { en, zh } = named(stationNos);
  return {
    code: 'EARLIER_QUESTIONS',
    text: {
      en: `An earlier upload has stopped the payments of ${en} with a question that this file no longer raises. Is this file the corrected one?`,
      zh: `电站${zh}因先前上传的文件中有待确认的问题而暂不付款，此文件中已没有这些内容。此文件是更正后的版本吗？`,
    },
    options: [
      option('keep', 'No: the earlier questions go on waiting', '不是：先前的问题继续待确认'),
      option(
        SETTLE,
        'Yes: close the earlier questions, and pay these households',
        '是：关闭先前的问题，恢复向这些农户付款',
      ),
    ],
  };
}

export function warningOfUndo(stationNos: readonly string[]): Text {
  const { en, zh } = named(stationNos);
  return {
    en: `The undo opens the questions about ${en} again. These households are then not paid until the questions are answered or declined.`,
    zh: `撤销后，关于电站${zh}的问题将恢复为待确认。回答或放弃这些问题之前，不会向这些农户付款。`,
  };
}
