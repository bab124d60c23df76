/** Texts for the questions of an import, and the review of a ledger's changes. */
import { counted } from '../../texts/counted.ts';
import type { Say } from '../../texts/say.ts';

export const review = (t: Say) => ({
  title: t('Differences from the books', '台账变动'),
  about: t(
    'Rows with an unanswered question are not imported, and are listed in the inbox on the “Today” page. They do not block the other rows.',
    '未回答的行不会导入，将留在待办中，不影响其他行。',
  ),
  topics: {
    owners: t('Owners and remarks', '户主和备注'),
    rents: t('Rents', '租金'),
    rest: t('Other questions', '其他问题'),
  },
  swapped: (stationNo: string) =>
    t(
      `This station and ${stationNo} have swapped their owners. Check whether the rows are mixed up.`,
      `此电站与 ${stationNo} 的户主互换了，请检查是否填错了行。`,
    ),
  answered: t('Answered', '已回答'),
  showRows: (count: string) => t(`Show ${counted(count, 'row')}`, `查看 ${count} 行`),
  settled: t('Settled questions', '已确定的问题'),
  answeredTexts: (count: string) =>
    t(`${counted(count, 'answer')} about columns and remarks`, `${count} 项关于列和备注的回答`),
  saved: t('Changes that will be saved', '将要保存的变动'),
  saves: (rows: string) => t(`${counted(rows, 'row')} to save`, `将保存 ${rows} 行`),
  warningsAbove: t('Read the warnings at the top of the page', '请先查看页首的提示'),
  roof: t('Station', '电站'),
  row: (rowNo: number) => t(`Row ${rowNo}`, `第 ${rowNo} 行`),
  noRow: t('Not in the file', '文件中没有'),
  before: t('Old value', '原值'),
  after: t('New value', '新值'),
  effect: t('Effect', '影响金额'),
  answer: t('Answer', '处理方式'),
  none: t('No differences.', '没有变动。'),
  count: (count: string) => t(counted(count, 'difference'), `共 ${count} 项`),
  unanswered: (count: string) => t(`${count} unanswered`, `${count} 项待回答`),
  rowByRow: t('Answer each row separately.', '请逐行回答。'),
  wholeGroup: t('All rows without their own answer', '未单独回答的行'),
  inputs: { month: t('Month', '月份'), date: t('Date', '日期') },
  takeBack: t('Clear', '清除'),
  remembered: t('As answered before', '沿用以前的回答'),
  showRemembered: (count: string) =>
    t(`Show ${counted(count, 'earlier answer')}`, `查看 ${count} 项以前的回答`),
  wholeColumn: (samples: readonly string[]) =>
    t(`for example ${samples.join(', ')}`, `例如：${samples.join('、')}`),
  rows: (count: string) => t(counted(count, 'row'), `${count} 行`),
  onlyClerks: t('Only a clerk can see and answer this.', '仅财务人员可以查看和回答。'),
  allItems: t('All of these', '以下全部'),
  unsent: (count: string) =>
    t(`The preview does not include ${counted(count, 'answer')} yet.`, `有 ${count} 个回答尚未计入预览。`),
  apply: t('Apply answers', '应用回答'),
  discard: t('Discard', '放弃修改'),
  onlyAnswers: t(
    'No row will change. Confirm to save your answers.',
    '没有要更改的行。确认后将保存您的回答。',
  ),
  answersSaved: t('Your answers are saved. No row has changed.', '您的回答已保存，没有更改任何行。'),
  waiting: (count: string) =>
    t(
      `Still to review: ${counted(count, 'station')}. Answer the questions, or import the refused rows again when you have corrected them.`,
      `还有 ${count} 个电站待确认。请回答问题；被拒绝的行请更正后重新导入。`,
    ),
  waitingRows: (count: string) =>
    t(
      `Not imported yet: ${counted(count, 'row')} waiting for an answer.`,
      `还有 ${count} 行待回答问题，尚未导入。`,
    ),
  outdated: t(
    'An earlier release of Rooftally has made this preview, by other rules. Check the file again before you confirm it.',
    '此预览由旧版本按旧规则生成。请先重新检查文件，再确认导入。',
  ),
  notImported: (rows: string) =>
    t(
      `Not imported: ${counted(rows, 'row')}. Rows that only lack an answer are listed on the “Today” page, where you can answer without uploading the file again.`,
      `有 ${rows} 行暂不导入。其中只差回答的行会留在待办中，无需重新上传。`,
    ),
  showSettled: t('Show the settled questions', '查看已确定的问题'),
  continue: t('Answer now', '继续回答'),
  uploadAgain: t('The file was removed. Upload it again.', '文件已删除，请重新上传。'),
  continues: t(
    'Only the rows that an earlier import left unanswered are checked.',
    '本次只检查上一次导入中未回答的行。',
  ),
  replaced: t(
    'A later import has replaced this preview. Its questions need no answer.',
    '此预览已被后来的导入取代，其中的问题无须再回答。',
  ),
  seeLater: t('Open the later import', '查看后来的导入'),
  closed: t('Closed without an answer', '未回答，已关闭'),
  seeEarlier: t('Open the earlier import', '查看上一次导入'),
});
