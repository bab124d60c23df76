/** Texts for importing files. */
import {
  IMPORT_KIND_WORDS,
  IMPORT_STATE_WORDS,
  ROW_OUTCOME_WORDS,
} from '../../../src/domain/imports/import-words.ts';
import type { Language } from '../../../src/domain/text.ts';
import { wordsIn } from '../../../src/domain/words.ts';
import { counted } from '../texts/counted.ts';
import type { Say } from '../texts/say.ts';

const filesOf = (count: number) => counted(String(count), 'file');

export const imports = (t: Say, language: Language) => ({
  title: t('Imports', '导入'),
  about: t(
    'Upload Excel or CSV files. They are checked first, and nothing is saved until you confirm.',
    '上传 Excel 或 CSV 文件。系统先检查并显示结果，您确认后才会写入。',
  ),
  importFile: t('Import files', '导入文件'),
  earlier: t('Earlier imports', '导入记录'),
  noneYet: t('Nothing has been imported yet.', '还没有导入过文件。'),
  file: t('File', '文件'),
  kind: t('File type', '内容'),
  amount: t('Amount', '金额'),
  kindNames: wordsIn(language, IMPORT_KIND_WORDS),
  outcomes: wordsIn(language, ROW_OUTCOME_WORDS),
  states: { ...wordsIn(language, IMPORT_STATE_WORDS), CHECKED: t('Not confirmed', '尚未确认') },
  kinds: {
    stations: {
      action: t('Import our stations', '导入我方电站'),
      about: t(
        'Our stations with their households and project companies, one row per station. If a partner is named, its station numbers are also mapped to our stations.',
        '我方的电站、户主和项目公司，每个电站一行。指明合作方后，会同时建立站号对照。',
      ),
      see: t('Show our stations', '查看我方电站'),
      amount: t('Rent added to our bills (net)', '我方租金增减'),
    },
    mappings: {
      action: t('Import station mappings', '导入站号对照'),
      about: t(
        'A mapping links a partner’s station number to one of our stations. You can export the list of mappings, correct it and upload it. An empty cell changes nothing.',
        '合作方的站号对应我方哪个电站。可以导出站号对照列表，修改后上传；空单元格不会更改原值。',
      ),
      see: t('Show the mappings', '查看站号对照'),
      amount: t('Total', '金额合计'),
    },
    'own-bills': {
      action: t('Import our bills', '导入我方账单'),
      about: t(
        'The rent that we have calculated, one row for each station and month. The partner’s bills are compared with it.',
        '我方自己算出的租金，每个电站每个账期一行，用于与合作方账单比对。',
      ),
      see: t('Show the differences', '查看差异'),
      amount: t('Total rent', '租金合计'),
    },
    bills: {
      action: t('Import partner’s bills', '导入合作方账单'),
      about: t(
        'The bills that a partner has sent, one row for each station and month. The file is recorded as one push (a delivery of bills) from this partner.',
        '合作方发来的账单，每个电站每个账期一行。导入后成为该合作方的一次报送。',
      ),
      see: t('Show the push', '查看报送'),
      amount: t('Total rent', '租金合计'),
    },
    'earlier-payments': {
      action: t('Import earlier payments', '导入历史付款'),
      about: t(
        'Rent that was paid before you started using Rooftally. These amounts are not paid again.',
        '使用本系统之前已经付过的租金。导入后，这些金额不会再次支付。',
      ),
      see: t('Show the earlier payments', '查看历史付款'),
      amount: t('Total paid', '已付合计'),
    },
    payees: {
      action: t('Import payees', '导入收款账户'),
      about: t(
        'The owner’s bank account (holder, number and bank), one row per station. The accounts take effect after another person approves them.',
        '户主的户名、账号和开户行，每个电站一行。导入后须由另一人批准才生效。',
      ),
      see: t('Show the payees', '查看收款账户'),
      amount: t('Total', '合计'),
    },
    'paying-accounts': {
      action: t('Import paying accounts', '导入付款账户'),
      about: t(
        'The account number and bank of each project company. The accounts take effect after another person has approved them.',
        '项目公司的账号和开户行，每个公司一行。导入后须由另一人批准才生效。',
      ),
      see: t('See the paying accounts', '查看付款账户'),
      amount: t('Total', '合计'),
    },
    'bank-lines': {
      action: t('Import a bank statement', '导入银行流水'),
      about: t(
        'The transactions of a paying account, as downloaded from online banking. Do not filter or edit the file. Importing it does not book any payment.',
        '从网上银行下载的付款账户明细，不要筛选或修改。导入不会入账。',
      ),
      see: t('Show the reconciliation', '查看银行对账'),
      amount: t('Net movement', '收支净额'),
    },
    'rent-plans': {
      action: t('Import rent plans', '导入租金计划'),
      about: t(
        'The rent that each lease states, with one row per station and an extra row for each price change. Rooftally generates our monthly bills from these plans.',
        '合同约定的租金，每个电站一行，调价另起一行。系统据此按月生成我方账单。',
      ),
      see: t('Show our stations', '查看我方电站'),
      amount: t('Rent added to our bills (net)', '我方租金增减'),
    },
    results: {
      action: t('Import the bank’s results', '导入银行结果'),
      about: t(
        'The bank’s result for each payment, one row for each bill. You can also export the order’s bills, fill in “Payment result” and “Paid at”, and upload that file.',
        '银行结果，每张账单一行。也可以导出付款单的账单，填写“付款结果”和“付款时间”后上传。',
      ),
      see: t('Show the payment order', '查看付款单'),
      amount: t('Total paid', '已付合计'),
    },
  },
  whichKind: t('What is in the file?', '文件里是什么？'),
  needs: {
    account: t('Needed only if the file does not name its account.', '文件中没有本方账号时才须选择。'),
    partner: t(
      'The partner to which the file belongs. If you leave this empty, the partner is identified from the station numbers.',
      '文件属于哪个合作方。不选则按站号识别。',
    ),
    'partner-or-column': t(
      'The partner to which the file belongs. Not needed if the file has a column “Partner”.',
      '文件属于哪个合作方。如果文件中有“合作方”一列，可以不选。',
    ),
    order: t(
      'The payment order to which the results belong. Not needed if the rows have payment references.',
      '文件是哪张付款单的结果。如果各行带有付款参考号，可以不选。',
    ),
  },
  noOrders: t('There is no approved payment order.', '没有已审核通过的付款单。'),
  drop: t('Drop one or several files here, or', '把文件拖到这里，可以一次多个，或者'),
  choose: t('Choose files', '选择文件'),
  uploading: t('Uploading…', '正在上传…'),
  limits: (rows: string, megabytes: string) =>
    t(
      `Excel or CSV, up to ${rows} rows and ${megabytes} MB`,
      `Excel 或 CSV 文件，最多 ${rows} 行、${megabytes} MB`,
    ),
  tooLarge: (megabytes: string) =>
    t(
      `The file is larger than ${megabytes} MB. Split it and upload the parts.`,
      `文件超过 ${megabytes} MB，请拆分后分别上传。`,
    ),
  columns: t('Supported columns', '文件可以有哪些列'),
  columnsAbout: t(
    'The template is optional. Columns can be in any order, and you can assign unknown headings after the upload.',
    '不必使用模板：列的顺序不限，未识别的列名可以在上传后指定。',
  ),
  template: t('Download the template', '下载模板'),
  heading: t('Heading', '列名'),
  content: t('Value', '填写内容'),
  required: (heading: string) => t(`${heading} (required)`, `${heading}（必填）`),
  columnKinds: {
    text: t('Text', '文字'),
    code: t('Number or code', '编号'),
    amount: t('Yuan, such as 1234.50', '金额（元），如 1234.50'),
    decimal: t('Number', '数字'),
    month: t('Month, such as 2026-09', '月份，如 2026-09'),
    time: t('Date, such as 2026-10-15', '日期，如 2026-10-15'),
  },
  uploaded: (by: string, time: string) => t(`Uploaded by ${by}, ${time}`, `${by} 于 ${time} 上传`),
  started: (by: string, time: string, reason: string | null) =>
    t(
      `Confirmed by ${by}, ${time}${reason === null ? '' : `: ${reason}`}`,
      `${by} 于 ${time} 确认${reason === null ? '' : `：${reason}`}`,
    ),
  original: t('Download the original file', '下载原文件'),
  reading: t('Reading the file…', '正在读取文件…'),
  checking: (done: string, total: string) =>
    t(`Checking: ${done} of ${counted(total, 'row')}`, `正在检查：${done} / ${total} 行`),
  running: (done: string, total: string) =>
    t(
      `Importing: ${done} of ${counted(total, 'row')}. This file’s import continues if you close the page.`,
      `正在导入：${done} / ${total} 行。关闭页面后，此文件仍会继续导入。`,
    ),
  extentOfResults: (rows: string, amount: string | null) =>
    t(
      `${counted(rows, 'row')}${amount === null ? '' : ` with ${amount} paid`}`,
      `${rows} 行${amount === null ? '' : `，其中已付 ${amount}`}`,
    ),
  extentOfRent: (rows: string, amount: string | null) =>
    t(
      `${counted(rows, 'row')}${amount === null ? '' : ` with a rent of ${amount}`}`,
      `${rows} 行${amount === null ? '' : `，租金合计 ${amount}`}`,
    ),
  extentOfPlans: (rows: string, amount: string | null) =>
    t(
      `${counted(rows, 'row')}${amount === null ? '' : `, adding a net ${amount} of rent to our bills`}`,
      `${rows} 行${amount === null ? '' : `，我方租金增减 ${amount}`}`,
    ),
  extent: (rows: string, amount: string | null) =>
    t(
      `${counted(rows, 'row')}${amount === null ? '' : ` with ${amount}`}`,
      `${rows} 行${amount === null ? '' : `，共 ${amount}`}`,
    ),
  checked: (extent: string) =>
    t(`Nothing is saved yet. Confirm to import ${extent}.`, `检查完毕，尚未写入。确认后将导入 ${extent}。`),
  done: (extent: string) => t(`Imported ${extent}.`, `已导入 ${extent}。`),
  nothingToDo: t('There is nothing new to import.', '没有可以导入的新内容。'),
  keptUnanswered: (rows: string) =>
    t(
      `Answer the open questions first. If you confirm now, ${counted(rows, 'row')} will not be booked, but counted as “Refused by Rooftally” and kept for review under “Bank results”.`,
      `请先回答本页的问题。现在确认的话，有 ${rows} 行不会入账（计入“拒绝”），而是在“银行结果”中等待处理。`,
    ),
  refusedToo: (rows: string) =>
    t(
      `${counted(rows, 'row')} refused by Rooftally and left out of the import. Download the refused rows, correct them and upload them again.`,
      `有 ${rows} 行被拒绝，不会导入。可以下载这些行，按说明更正后重新上传。`,
    ),
  refused: t('This file cannot be imported. Nothing was saved.', '无法导入此文件，没有写入任何内容。'),
  needsHeadings: t('Specify what each column contains.', '请指定各列的含义。'),
  stopped: t(
    'The import is stopped. Resume its task on the page “Tasks”.',
    '导入已停止。在“任务”页面恢复后，会从中断处继续。',
  ),
  failed: t(
    'The import could not be completed; the page “Tasks” shows the reason. A retry continues where it stopped.',
    '导入未能完成，原因见“任务”页面。重试后会从中断处继续。',
  ),
  seeTasks: t('Show the tasks', '查看任务'),
  proposedAmount: t('Total proposed amount', '拟付租金合计'),
  refusedAmount: t('Amount refused by Rooftally', '被拒绝的金额'),
  unbookedAmount: t('Amount not booked', '未入账的金额'),
  atBank: t('Pending at the bank', '银行处理中'),
  leftOut: t('Left out', '不导入'),
  unchangedOrLeftOut: t('Unchanged or left out', '不变或不导入'),
  notReached: t('Not processed', '未导入'),
  notImported: t('Not imported', '暂不导入'),
  failures: t('Failed or returned', '失败或退票'),
  refusedOrAtBank: t('Refused by Rooftally or pending at the bank', '拒绝或银行处理中'),
  refusedOrUnanswered: t('Refused by Rooftally or not answered', '拒绝或待回答'),
  rowsUnanswered: (rows: string) => t(`${counted(rows, 'row')} not answered`, `${rows} 行待回答`),
  rowsAtBank: (rows: string) => t(`${counted(rows, 'row')} pending at the bank`, `${rows} 行银行处理中`),
  repeats: (rows: string) =>
    t(
      `Rows that duplicate an earlier bank result: ${rows}. They are not booked again. If the bank did pay twice, confirm the import, and book the second payment under “Bank results”.`,
      `有 ${rows} 行与已有的银行结果重复，不会再次入账。如果银行确实付了两次，请确认导入，再到“银行结果”中记为第二笔付款。`,
    ),
  repeatsStored: (rows: string) =>
    t(
      `Rows that duplicate an earlier bank result: ${rows}. They were not booked again.`,
      `有 ${rows} 行与已有的银行结果重复，没有再次入账。`,
    ),
  refusedRows: t('Download the refused rows', '下载被拒绝的行'),
  uploadCorrected: t('Upload the corrected file', '上传更正后的文件'),
  uploadAnother: t('Upload another file', '上传其他文件'),
  confirm: t('Confirm import', '确认导入'),
  proposalsArePaid: (amount: string | null) =>
    t(
      amount === null
        ? 'We pay the amount that this partner requests with each bill (the proposed amount), but these rows do not state that amount.'
        : `We pay the amount that this partner requests with each bill (the proposed amount): ${amount} in total.`,
      amount === null ? '付款按拟付租金，但这些行都没有填写。' : `付款按拟付租金，合计 ${amount}。`,
    ),
  billsReplaced: t(
    'A changed bill replaces the former one and must be verified again.',
    '被更改的账单将替换原账单，需要重新核对。',
  ),
  sameFile: t('This file was imported before.', '这个文件之前已经导入过。'),
  sameFileOfOtherBatch: t(
    'Rows that are booked already stay with their earlier batch. If the bank’s file for this batch really is identical, export it again with transaction times or serial numbers, or tick the bills on the order’s page and record their results there.',
    '已入账的行仍属于以前的批次。如果本批的银行结果确实与之完全相同，请从网银重新导出带交易时间或流水号的文件，或在付款单中勾选账单，直接录入银行结果。',
  ),
  seeSameFile: t('Show that import', '查看那次导入'),
  questions: t('Questions', '请确认'),
  presetAbout: t(
    'A preselected answer is the most common one. Change it if it does not apply.',
    '有常见答案的问题已预先选好，如有不对，请改选。',
  ),
  toAnswer: t('Not answered', '待回答'),
  answerFirst: t(
    'Answer the questions above to see what will be imported. Nothing has been saved.',
    '回答上方的问题后，这里会显示导入结果。尚未写入任何内容。',
  ),
  booksBegin: t('From which month is the rent paid through Rooftally?', '从哪个账期开始用本系统付租金？'),
  booksBeginAbout: t(
    'Choose the first month that is still unpaid. Earlier rent is treated as settled, and no bills are generated for it. For an existing rent plan, this choice can only move the first month earlier, never later.',
    '请选最早一个还没付的账期。更早的租金视为已结清，不生成账单。已有的计划只会提前，不会推后。',
  ),
  firstMonth: t('First month to bill', '首个出账账期'),
  isDeclined: t('Not to be imported', '不导入'),
  awaitsColumns: t('Waiting for a clerk to assign columns', '等待财务人员指定列'),
  isReplaced: t('Replaced by a later import', '已被后来的导入取代'),
  declined: (by: string) =>
    t(
      `${by} has decided not to import this file, so it is no longer listed in the inbox. The import can still be confirmed.`,
      `${by} 已决定不导入此文件，它不再列入待办。如果改变主意，仍可确认导入。`,
    ),
  equalRows: (rows: string) =>
    t(
      `Rows with the same amounts as the existing bill: ${rows}. These bills keep their verification result.`,
      `有 ${rows} 行金额与现有账单相同，核对结果不变。`,
    ),
  equalRowsLose: (rows: string) =>
    t(
      `Rows with the same amounts as the existing bill: ${rows}. After the import, these bills must be verified again. To avoid this, upload only the corrected rows, or ask an admin to change the partner’s verification terms.`,
      `有 ${rows} 行金额与现有账单相同，导入后却须重新核对。要保留核对结果，请只上传更正的行，或请管理员更改该合作方的核对条款。`,
    ),
  years: t('Years of the lease', '租期的第几年'),
  yearsOf: (heading: string) => t(`Years of the lease for “${heading}”`, `“${heading}”适用于租期的第几年`),
  allYears: t('All, or e.g. 1-10', '全部；或如 1-10'),
  sample: {
    title: t('Preview of the first stations', '前几个电站将这样保存'),
    roof: t('Station and household', '电站和户主'),
    company: t('Company and partner', '项目公司和合作方'),
    card: t('Payee', '收款账户'),
    plan: t('Rent per year (panels × price)', '每年租金（块数 × 单价）'),
    rent: t('First month’s rent', '首月租金'),
  },
  answerCovers: (rows: string) =>
    t(`The answer applies to ${counted(rows, 'row')}.`, `共 ${rows} 行，回答一次即可。`),
  allPaidAbout: t(
    'The file does not say whether each payment succeeded. If some failed, add a column “Payment result” and upload it again.',
    '文件没有写明每一行是否付款成功。如果其中有失败的付款，请添加“付款结果”一列后重新上传。',
  ),
  resultsMayBeUnread: t(
    'No column is read as the payment result. If one of the unread columns has it, choose that column.',
    '没有一列被读作付款结果。如果它在未读取的列中，请选择该列。',
  ),
  resultColumn: t('Column with the payment result', '付款结果所在的列'),
  clerkFindsResults: t(
    'No column is read as the payment result. A clerk will check whether one of the unread columns has it.',
    '没有一列被读作付款结果。财务人员会查看它是否在未读取的列中。',
  ),
  allPaid: t('All payments in this file succeeded', '文件中的付款全部成功'),
  mayBeOld: (rows: string) =>
    t(
      `Rooftally cannot confirm that this payment order is the right one for ${counted(rows, 'row')}. This may be an old file, or a late failure of an earlier payment.`,
      `有 ${rows} 行无法确定属于本付款单，这可能是旧的银行文件，或以前付款的失败或退票。`,
    ),
  confirmResults: t('Confirm for this order', '确认属于本付款单'),
  confirmResultsAbout: t(
    'Check with the bank that these results belong to this payment, and write down how you know.',
    '请先与银行核实这些结果属于本次付款，并写明依据。',
  ),
  resultsConfirmed: (reason: string) =>
    t(`Confirmed as results of this order: ${reason}`, `已确认这些结果属于本付款单：${reason}`),
  masked: t(
    'Account numbers and columns that are not imported are masked, both here and in downloads of the file or its refused rows. Only a clerk can download the unmasked data.',
    '未读取的列和账号已脱敏，下载的文件和被拒绝的行中也是如此。只有财务角色可以下载完整内容。',
  ),
  maskedCopy: t('Download a masked copy', '下载脱敏副本'),
  removeFile: t('Remove the file permanently', '删除文件'),
  removeFileTitle: t('Permanently remove the uploaded file?', '永久删除上传的文件？'),
  removeFileAbout: t(
    'Nobody can then download the file or its refused rows, check it again or confirm its import. Imported data, totals and the result of each row stay. This cannot be undone.',
    '删除后，任何人都无法再下载该文件或被拒绝的行，也无法重新检查或确认此导入。已导入的数据、合计和逐行结果会保留。此操作无法撤销。',
  ),
  fileRemoved: (by: string, time: string) =>
    t(`${by} removed this file on ${time}.`, `${by} 已于 ${time} 删除此文件。`),
  fileRemovedAbout: t(
    'The file and its refused rows cannot be downloaded, and it cannot be checked again or confirmed. To import it, upload it again.',
    '无法再下载文件或被拒绝的行，也无法重新检查或确认导入。如需导入，请重新上传。',
  ),
  headings: t('What the columns mean', '各列的含义'),
  headingsOfBank: t(
    'Correct any column that was recognised wrongly. Your choice for a heading is remembered for all result files of this bank with the same headings.',
    '如有不对，请在这里更改。有列名的列，以后该银行列名相同的结果文件都会沿用。',
  ),
  headingsAbout: t(
    'Correct any column that was recognised wrongly. The file is checked again, and your choice for a heading is remembered for the partner’s next file of this kind.',
    '如有不对，请在这里更改。系统会重新检查；有列名的列，下次导入该合作方的同类文件时会沿用。',
  ),
  unreadColumns: (headings: readonly string[]) =>
    headings.length === 0 ? '' : t(`Not read: ${headings.join(', ')}`, `未读取：${headings.join('、')}`),
  headingInFile: t('Heading in the file', '文件中的列名'),
  readAs: t('Read as', '读作'),
  readAsOf: (heading: string) => t(`Read “${heading}” as`, `“${heading}”读作`),
  unread: t('Not read', '不读取'),
  samples: t('First values', '前几个值'),
  emptyColumn: t('(empty column)', '（整列为空）'),
  rows: t('Result of each row', '逐行结果'),
  allRows: t('All rows', '全部行'),
  noRows: t('There are no such rows.', '没有符合条件的行。'),
  row: t('Row', '行'),
  station: t('Partner’s station number', '合作方站号'),
  result: t('Result', '结果'),
  details: t('Explanation', '说明'),
  enteredMasked: t('is entered (private, so not shown)', '新填写（涉及隐私，不显示）'),
  changedMasked: t('changes (private, so not shown)', '有更改（涉及隐私，不显示）'),
  /** Changed values that are not columns of every kind. */
  fields: {
    rentPlan: t('Rent plan', '租金计划'),
    firstRent: t('First month’s rent', '首月租金'),
    billedMonths: t('Months whose rent changes', '租金变动的账期'),
    paidMonths: t('Paid months among them', '其中已付款的账期'),
    partnerQueryStatus: t('Verification', '核对状态'),
    movedMonths: t('Unpaid months that are reassigned', '随之变更的未付账期'),
    stoppedPayees: t(
      'Former owner’s bank accounts in a later owner’s name (on hold until a clerk checks them)',
      '户名是后任户主、核实前止付的原户主收款账户',
    ),
    keptMonths: t(
      'Months not reassigned (already paid or in a payment order)',
      '已在付款单中或已付、保持不变的账期',
    ),
    newProjectCompany: t('New project company', '新建项目公司'),
    platformStationId: t('Our station', '我方电站'),
    partnerStationId: t('Partner’s station id', '合作方电站编号'),
    projectCompanyId: t('Project company’s id', '项目公司编号'),
    projectCompanyName: t('Project company', '项目公司'),
    absentMonths: t('Months not with this partner', '不属于该合作方的账期'),
    overlapReason: t('Reason for overlap', '重叠原因'),
  } as Readonly<Record<string, string>>,
});

export const drop = (t: Say) => ({
  anyKind: t('Detect automatically', '自动识别'),
  kindAbout: t(
    'The type of file is usually detected automatically. Choose a type to see its columns and its template. If you upload several files, the type of each file is always detected automatically.',
    '一般不必选择。选择后可查看各列说明和模板；一次多个文件时，总是逐个识别。',
  ),
  choices: t('Questions and notes about the files', '需要您说明的文件'),
  asks: {
    kind: t('What is in it?', '文件里是什么？'),
    partner: t('Which partner is it for?', '属于哪个合作方？'),
    order: t('Which payment order are these results for?', '是哪张付款单的结果？'),
  },
  unknown: t(
    'The column headings were not recognised. Choose what the file contains, then specify what each column means.',
    '无法从列名识别。请选择文件的内容，再指定各列的含义。',
  ),
  preselected: t(
    'The partner was taken from the file’s name or title. Change it if it is wrong.',
    '已按文件名或标题选好合作方。如有不对，请改选。',
  ),
  otherKind: t('Something else', '其他内容'),
  twice: t(
    'This file is identical to another file, and is imported only once.',
    '与另一个文件完全相同，只导入一次。',
  ),
  lost: t(
    'This file was not uploaded yet when the page was closed. Choose it again.',
    '页面关闭时，此文件尚未上传。请重新选择此文件。',
  ),
  previews: t('Preview', '预览'),
  scroll: (files: number) =>
    t(`Scroll the list to see all ${files} files.`, `共 ${files} 个文件，请滚动列表查看。`),
  folded: (files: number) =>
    t(`No separate review is needed for ${filesOf(files)}.`, `${files} 个文件无须逐个查看。`),
  sameTransfers: (name: string) =>
    t(
      `“${name}” has results for some of the same transfers; if one file is a copy, click “Do not import” beside it.`,
      `“${name}”与此文件含有相同转账的结果；如其中一个是副本，请点它的“不导入”。`,
    ),
  sameBatch: (name: string) =>
    t(`“${name}” also has results for this batch.`, `“${name}”也含有同一批次的结果。`),
  lacksTransfers: (missing: string, all: string, amount: string) =>
    t(
      `This file has no result for ${missing} of the batch’s ${all} transfers (${amount}).`,
      `该批次共 ${all} 笔转账，此文件缺少其中 ${missing} 笔的结果，共 ${amount}。`,
    ),
  withoutBatch: t(
    'This file was not compared with a batch, so check that it is complete and is not a copy of another file.',
    '此文件未与批次比对，请确认内容完整，且不是其他文件的副本。',
  ),
  countsTwice: t(
    'These totals count some transfers twice, because they are in several files.',
    '有些转账出现在多个文件中，以上合计重复计算了这些转账。',
  ),
  unfold: t('Show all files', '显示全部文件'),
  previewsAbout: t(
    'The files are imported in the order shown. Each file is checked again just before its import; if the result differs from this preview, the import pauses for your confirmation. Click a file name to see its rows and columns.',
    '按以下顺序导入。每个文件导入前会再检查一次，结果有变化就停下，等您确认。点文件名可查看各行和各列。',
  ),
  changed: t(
    'This file was checked again and the result differs from the preview, so it has not been imported. Review it and confirm again.',
    '再次检查的结果有变化，此文件尚未导入。请查看后再次确认。',
  ),
  heldBack: t(
    'This file has not been imported yet, because the import of an earlier file stopped.',
    '前面有文件停下了，此文件尚未导入。',
  ),
  later: t(
    'This file is checked again after the files above it are imported. Its refused rows may then be accepted.',
    '前面的文件导入后会再检查此文件，届时被拒绝的行可能可以导入。',
  ),
  details: t('Open this file for details', '打开此文件，查看并处理'),
  change: t('Change file type or partner', '更改内容或合作方'),
  leaveOut: t('Do not import', '不导入'),
  checking: (done: number, total: number) =>
    t(
      `Recognising and checking: ${done} of ${filesOf(total)}. Keep this tab open.`,
      `正在识别和检查：${done} / ${total} 个文件。请不要关闭此标签页。`,
    ),
  applying: (done: number, total: number) =>
    t(
      `Importing: ${done} of ${filesOf(total)}. Keep this tab open.`,
      `正在导入：${done} / ${total} 个文件。请不要关闭此标签页。`,
    ),
  stop: t('Stop before the next file', '停止导入其余文件'),
  extent: (files: number, rows: string) =>
    t(`${filesOf(files)}, ${counted(rows, 'row')}`, `${files} 个文件，${rows} 行`),
  notReady: (files: number) =>
    t(
      `${filesOf(files)} cannot be imported yet; see above. The others are not affected.`,
      `${files} 个文件还不能导入，原因见上方。其他文件不受影响。`,
    ),
  warned: (names: string[]) =>
    t(
      `Read the warnings above before you confirm: ${names.join(', ')}`,
      `确认前请查看这些文件的提示：${names.join('、')}`,
    ),
  confirm: (files: number) => t(`Import ${filesOf(files)}`, `确认导入 ${files} 个文件`),
  applied: (files: number) => t(`Imported ${filesOf(files)}.`, `已导入 ${files} 个文件。`),
  waiting: (files: number) => t(`${filesOf(files)} not imported yet`, `${files} 个文件尚未导入`),
  handedOver: t(
    'Uploaded. A clerk will see this file on the “Today” page. Nothing is booked until the clerk confirms it.',
    '已上传。财务人员会在“今日”页看到此文件并确认，确认后才入账。',
  ),
  awaitClerk: (files: number) =>
    t(
      `${filesOf(files)} uploaded and awaiting a clerk’s confirmation. The clerk can answer any open questions.`,
      `${files} 个文件已上传，等待财务人员确认。尚未回答的问题可由财务人员回答。`,
    ),
  whichBatch: t(
    'The file has no payment references. Which batch is it for? A failure or return may concern an earlier month; ask the bank if you are unsure.',
    '文件中没有付款参考号。这是哪一批的结果？失败或退票可能属于以前的月份，不确定时请向银行核实。',
  ),
  downloadedOn: (day: string) => t(`Downloaded on ${day}`, `${day} 下载`),
  batchStates: {
    open: t('Awaiting results', '等待银行结果'),
    answered: t('Results recorded', '已录入结果'),
    cancelled: t('Withdrawn or no longer approved', '已撤销或已失效'),
  },
  allResults: t('For all result files', '银行结果统一处理'),
  sameLayout: (files: number, name: string) =>
    files === 1
      ? t(`Columns of “${name}”`, `“${name}”的格式`)
      : t(
          `${files} files, including “${name}”, have the same columns. You need to act only if a question or warning appears below.`,
          `“${name}”等 ${files} 个文件格式相同`,
        ),
  showColumns: t('Show the columns', '查看各列'),
  chooseColumnsBelow: t(
    'A column that is needed was not recognised. Choose it below, under “For all result files”.',
    '未能识别所需的列。请在下方的“银行结果统一处理”中指定。',
  ),
  lacksColumn: t(
    'Choose the columns with the payment result, the date and the reason for a failure. Each choice applies to all files with this layout.',
    '请指定付款结果、付款时间和失败原因所在的列。指定一次，即适用于此格式的所有文件。',
  ),
  clerkAssigns: t(
    'Some columns were not recognised. A clerk will find the file on the “Today” page, and choose them there. You need not do anything.',
    '有些列未能识别，已转给财务人员，由其在“今日”页打开并指定。您无须处理。',
  ),
  readDifferently: t(
    'The columns of these files are read differently. Check them again to apply the choices that are remembered for the bank.',
    '这些文件各列的含义不一致。重新检查后，将沿用已为该银行保存的设置。',
  ),
  checkAgain: t('Check again', '重新检查'),
  answeredFor: (answer: string, names: string[]) =>
    t(`${answer}: ${names.join(', ')}`, `${answer}：${names.join('、')}`),
  blamedAccounts: t('Accounts that caused a failure', '导致付款失败的账户'),
  otherFailedAccounts: t('Other accounts with a failed payment', '其他付款失败的账户'),
  file: t('File', '文件'),
  uploadedBy: (name: string) => t(`Uploaded by the cashier ${name}`, `由出纳 ${name} 上传`),
  toToday: t('Back to Today', '回到今日'),
});
