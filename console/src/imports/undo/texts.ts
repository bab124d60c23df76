/** Texts for the consequences of an import, its undo, and the withdrawal of a bill. */
import { CONSEQUENCE_WORDS } from '../../../../src/domain/imports/outlook.ts';
import type { Language } from '../../../../src/domain/text.ts';
import { wordsIn } from '../../../../src/domain/words.ts';
import { counted } from '../../texts/counted.ts';
import type { Say } from '../../texts/say.ts';

export const undo = (t: Say, language: Language) => ({
  partners: t('Partner', '合作方'),
  months: t('Months', '账期'),
  rows: (rows: string) => t(counted(rows, 'row'), `${rows} 行`),
  monthRange: (first: string, last: string, count: number) =>
    t(`${count} months, from ${first} to ${last}`, `${first} 至 ${last}，共 ${count} 个账期`),
  consequencesTitle: t('This affects amounts owed or paid', '请注意对款项的影响'),
  consequences: wordsIn(language, CONSEQUENCE_WORDS),
  checkTheMonth: t('Check that the file has the right month.', '请检查文件中的账期是否写对。'),
  stepIsRow: t(
    'Overwriting a price also changes the rent of months that are already paid. If the new price starts on a certain date, add a row with that start date, or choose a change from a date under “Differences from the books”.',
    '改写单价会连已付账期一起改价。调价请另起一行并填写新价格的起租日期，或在“台账变动”中选择“变更”。',
  ),
  rentChange: t('rent added to our bills (net): ', '租金增减 '),
  stop: t('Stop', '停止'),
  stopping: t('Stopping …', '正在停止…'),
  resume: t('Continue', '继续'),
  stopped: (done: string, total: string) =>
    t(
      `Stopped after ${done} of ${counted(total, 'row')}. The remaining rows are not saved.`,
      `已停止：${total} 行中已处理 ${done} 行，其余尚未写入。`,
    ),
  action: t('Undo this import', '撤销此次导入'),
  title: (kind: string) => t(`Undo of an import: ${kind}`, `撤销导入：${kind}`),
  requested: (by: string, time: string) => t(`Requested by ${by} on ${time}`, `${by} 于 ${time} 发起`),
  running: (done: string, total: string) =>
    t(
      `Undoing: ${done} of ${counted(total, 'row')}. You can close this page.`,
      `正在撤销：${done} / ${total} 行。可以关闭此页面。`,
    ),
  checked: (rows: string) =>
    t(
      `Nothing is undone yet. Confirm to undo ${counted(rows, 'row')}: changed records get their previous values back, and new records are withdrawn.`,
      `尚未撤销。确认后 ${rows} 行中，被更改的恢复原值，新增的予以撤销。`,
    ),
  done: (rows: string) => t(`Undone: ${counted(rows, 'row')}.`, `已撤销 ${rows} 行。`),
  nothing: t('No row can be undone.', '没有可以撤销的行。'),
  left: (rows: string) =>
    t(
      `Left as they are: ${counted(rows, 'row')}. The reasons are listed below. After you have resolved them, undo the import again.`,
      `${rows} 行保持不变，原因见下表。排除原因后，可在原导入页面再次撤销。`,
    ),
  plansFirst: t(
    'This step removes only the rent plans. To remove their stations too, undo the import a second time.',
    '本次先撤销租金计划，其电站须再撤销一次。',
  ),
  plansUndone: t(
    'The rent plans are undone. To remove their stations, open the import and undo it once more.',
    '租金计划已撤销，电站仍在。如需删除电站，请点“查看原导入”再撤销一次。',
  ),
  confirm: t('Confirm undo', '确认撤销'),
  seeImport: t('Show the import', '查看原导入'),
  ended: t('Done', '已完成'),
  position: t('No.', '序号'),
  monthsImported: t('As imported', '导入时的账期和金额'),
  undone: t('Undone', '已撤销'),
  partlyUndone: t('Partly undone', '部分撤销'),
  seeUndo: t('Show the undo', '查看撤销结果'),
  outcomes: {
    CHANGED: t('Undo', '撤销'),
    UNCHANGED: t('Already undone', '此前已撤销'),
    REFUSED: t('Not undone', '保持不变'),
  },
  withdraw: {
    PARTNER: t('Withdraw the partner’s bill', '撤销合作方账单'),
    PLATFORM: t('Withdraw our bill', '撤销我方账单'),
  },
  withdrawAbout: {
    PARTNER: t(
      'Use this for an unpaid bill that has the wrong month. The withdrawn bill will not be paid. The partner is notified and can send the bill again.',
      '用于账期写错且尚未付款的账单。撤销后不再付款；合作方会收到通知，可以重新报送。',
    ),
    PLATFORM: t(
      'Use this for an unpaid bill that has the wrong month. The partner’s bill for that month must then be verified again. You can import our bill again later.',
      '用于账期写错且尚未付款的账单。该账期的合作方账单须重新核对。我方账单可以重新导入。',
    ),
  },
  withdrawn: t('The bill is withdrawn.', '账单已撤销。'),
});
