/** Texts for the questions of a ledger that stop payments. */
import { counted } from '../../texts/counted.ts';
import type { Say } from '../../texts/say.ts';

export const openQuestions = (t: Say) => ({
  ofStation: t(
    'This household is not paid while its row in an uploaded ledger waits.',
    '上传的台账中该户的行尚待确认，确认之前不会付款。',
  ),
  aboutRow: t('The household’s row has an unanswered question.', '该户所在的行有未回答的问题。'),
  upload: (fileName: string | null, time: string) =>
    t(`${fileName ?? 'File'}, uploaded ${time}`, `${fileName ?? '文件'}，上传于 ${time}`),
  answer: t('Review', '去处理'),
  confirm: t('Confirm the import', '去确认导入'),
  tag: t('Waits for a ledger', '台账待确认'),
  stopped: (count: string) =>
    t(
      `${counted(count, 'station')} will not be paid until their rows are imported or declined.`,
      `${count} 个电站暂不付款，直到其所在的行导入或被放弃。`,
    ),
  stoppedShort: (count: string) =>
    t(`Stops the payments of ${counted(count, 'station')}`, `${count} 个电站暂不付款`),
  decline: {
    label: t('Decline the waiting rows', '放弃待确认的行'),
    title: t('Decline the waiting rows of this file?', '放弃此文件中待确认的行？'),
    about: t(
      'What the file says about these households is not saved, and they are paid as the books say. Do this only if the file is wrong or out of date.',
      '文件中关于这些农户的内容不会保存，系统将按现有记录照常付款。请仅在文件有误或已过时的情况下放弃。',
    ),
  },
  declineRows: t(
    'The rows that wait for an answer are not imported, and leave the inbox. To import them later, upload the file again.',
    '待回答的行不会导入，并将从待办中移除。以后如需导入，请重新上传文件。',
  ),
  grave: t('Answer this one by itself', '请单独回答'),
  allMild: (count: string) => t(`The ${count} items without a tag`, `未标注的 ${count} 项`),
  moreHouseholds: t('and more', '等'),
  moreValues: (count: string) => t(`Show all ${count} values`, `查看全部 ${count} 种内容`),
  unshownValues: (count: string) =>
    t(`${count} more values are only in the file.`, `另有 ${count} 种内容，请在文件中查看。`),
  skipStops: t(
    'If a remark about an existing station affects the payment, the station’s payments are stopped, also if its row is left out.',
    '已有电站的备注如影响付款，无论是否导入该行，都会对该电站止付。',
  ),
});
