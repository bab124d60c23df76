/** Texts for an order's payment list, its amounts and its names. */
import { counted } from '../../texts/counted.ts';
import type { Say } from '../../texts/say.ts';

export const paymentList = (t: Say) => ({
  title: t('Payment list', '付款清单'),
  none: t(
    'The files for the bank are not made yet. Make them, and give them to the treasury.',
    '还没有生成付款文件。生成后下载，由出纳到网银付款。',
  ),
  make: t('Make the payment files', '生成付款文件'),
  makeTitle: t('Make the payment files for the bank?', '生成付款文件？'),
  makeAbout: (count: string, amount: string) =>
    t(
      `Approved: ${counted(count, 'bill')}, ${amount}. Bills are left out if they have left the order, have a result from the bank, or if their accounts or concerns have changed, so the list’s total may be lower. The order then cannot be revised or voided, unless another person states that the bank has not paid.`,
      `审核通过 ${count} 张账单，共 ${amount}。已移出付款单、已有银行结果，账户有变或审核后有新情况的账单不列入文件，金额会相应减少。生成后付款单不能修改或作废，除非其他人确认银行未付款。`,
    ),
  notDownloaded: t('Not downloaded yet', '尚未下载'),
  making: (count: string) =>
    t(`The list is being made: ${counted(count, 'bill')} so far.`, `正在生成清单，已列入 ${count} 张账单。`),
  finish: t('Finish the list', '继续生成'),
  statuses: {
    UNFINISHED: t('Not finished', '尚未生成完毕'),
    SENT: t('Sent to the bank', '已送银行'),
    WITHDRAWN: t('Withdrawn', '已撤销'),
  },
  summary: (count: string, amount: string, person: string, time: string) =>
    t(
      `${counted(count, 'payment')}, ${amount} in total. Made by ${person} at ${time}.`,
      `${count} 笔，共 ${amount}。${person} 于 ${time} 生成。`,
    ),
  leftOut: (count: string) =>
    t(
      `Approved bills that are not on the list: ${count}. When it was made, they had left the order, had a result from the bank, were held or not due, or something had arisen since the audit. They leave this order; once that is cleared up, pay them with a new one.`,
      `另有 ${count} 张审核通过的账单未列入清单：生成时已移出付款单、已有银行结果、待批准、未到付款期，或审核后有新情况。这些账单会退出本付款单，处理后请用新的付款单支付。`,
    ),
  atBank: t(
    'The order cannot be revised or voided, unless another person states that the bank has not paid.',
    '付款单不能修改或作废，除非其他人确认银行未付款。',
  ),
  hasResults: t(
    'Results were recorded. The list still has all its lines, so do not send it to the bank again.',
    '已录入付款结果。清单仍包含全部原有各行，请勿再次提交银行。',
  ),
  download: t('Download the payment list', '下载付款清单'),
  csv: t('Download as CSV', '下载 CSV'),
  downloadOf: (company: string) => t(`Download the payment list of ${company}`, `下载${company}的付款清单`),
  downloadPart: t('Download', '下载'),
  company: t('Project company', '项目公司'),
  lines: t('Payments', '笔数'),
  amount: t('Amount', '金额'),
  withdraw: t('The bank has not paid', '确认银行未付款'),
  withdrawTitle: t('State that the bank has not paid?', '确认银行未付款？'),
  withdrawAbout: t(
    'Check with the bank first that it has not paid the lines without a result, and will not pay them. The list is then withdrawn for good. Somebody other than you must revise or void the order.',
    '请先向银行核实：清单中没有结果的各行均未支付，以后也不会支付。确认后清单即撤销，不能恢复。之后须由您以外的人修改或作废付款单。',
  ),
  stated: (person: string, time: string, reason: string) =>
    t(
      `${person} stated at ${time} that the bank has not paid: ${reason}`,
      `${person} 于 ${time} 确认银行未付款：${reason}`,
    ),
  withdrawn: t(
    'This list must not be paid. Another person can now revise or void the order. A revised order is audited again, and gets a new list.',
    '此清单不得再用于付款。请由确认人以外的人修改或作废付款单；修改后须重新审核，再生成新的清单。',
  ),
  reference: t('Payment reference', '付款参考号'),
  notListed: t('Not on the list', '未列入清单'),
  submitted: t('Submitted', '提交金额'),
  approved: t('Approved', '审核通过金额'),
  otherName: (name: string) => t(`The partner says: ${name}`, `合作方填报：${name}`),
  otherNames: (count: string) =>
    t(
      `Only the ${counted(count, 'bill')} for which the partner gives another name`,
      `只看合作方填报的户主姓名不同的 ${count} 张账单`,
    ),
});

export const batches = (t: Say) => ({
  title: t('Bank files', '银行文件'),
  about: t(
    'Each batch is one file. Upload it to online banking as it is, without saving it in Excel. A household’s months are one transfer. Give each file to the bank only once.',
    '每批一个文件，直接上传网银，不要用 Excel 另存。同一农户的各账期合为一笔转账。每个文件只能提交银行一次。',
  ),
  batch: t('Batch', '批次'),
  batchNo: (no: number, banks?: 'OWN' | 'OTHER' | null) =>
    t(
      `Batch ${no}${banks ? { OWN: ' (own bank)', OTHER: ' (other banks)' }[banks] : ''}`,
      `第 ${no} 批${banks ? { OWN: '（本行）', OTHER: '（他行）' }[banks] : ''}`,
    ),
  account: t('Paying account', '付款账户'),
  transfers: t('Transfers', '转账笔数'),
  inFen: (person: string) =>
    t(
      `${person}’s template writes amounts in fen. A bank that reads yuan would pay 100 times as much, so check the total there.`,
      `按 ${person} 设置的模板，金额以分为单位。如果银行按元读取，会付出 100 倍；上传后请核对总额。`,
    ),
  noTemplate: t('Set up the bank template first', '请先设置银行模板'),
  notDownloaded: t('Not downloaded yet', '尚未下载'),
  downloaded: (person: string, time: string, count: number) =>
    t(
      `Downloaded by ${person} at ${time}${count > 1 ? `, ${count} times in all` : ''}`,
      `${person} 于 ${time} 下载${count > 1 ? `，共下载 ${count} 次` : ''}`,
    ),
  withdrawn: (person: string, reason: string) =>
    t(`Withdrawn by ${person}: ${reason}`, `${person} 已撤销：${reason}`),
  released: (person: string) =>
    t(
      `${person} has taken its bills out. This order no longer pays them`,
      `${person} 已移出账单，本付款单不再支付`,
    ),
  needsOther: t('Another person must take its bills out', '须由其他人移出账单'),
  download: t('Download the bank file', '下载银行文件'),
  downloadAll: t('Download all (ZIP)', '下载全部（ZIP）'),
  blockedTitle: t('This file pays bills that are blocked now', '文件中有账单现在不应付款'),
  againTitle: t('This may pay twice', '可能重复付款'),
  again: t('Download anyway', '仍要下载'),
  hasResults: t(
    'Bills have results, or have left the order. The bank files still have all their transfers, so give none to the bank again.',
    '已有账单录入了结果或已移出。银行文件仍包含全部原有转账，提交过的文件请勿再次提交银行。',
  ),
  summary: (count: string, amount: string, person: string, time: string) =>
    t(
      `${counted(count, 'bill')}, ${amount} in total. Made by ${person} at ${time}.`,
      `${count} 张账单，共 ${amount}。${person} 于 ${time} 生成。`,
    ),
  rewrite: {
    label: t('Write again with the new template', '按新模板重新生成'),
    about: t(
      'Do this only if the bank has refused the whole file for its form. References, payees and amounts stay the same: if the bank has taken the old file, the new one pays twice.',
      '仅在银行因格式问题拒收整个文件时使用。参考号、收款人和金额不变；如果银行已受理原文件，再提交新文件会重复付款。',
    ),
  },
  despiteStatement: t(
    'The bank has confirmed that it has not made this payment',
    '已向银行核实：这次付款并未付出',
  ),
  withdraw: {
    label: t('Withdraw this batch', '撤销本批'),
    about: t(
      'Check with the bank first that it has not paid the transfers without a result, and will not. This cannot be undone. Then ask another clerk to take the bills out on this page. Other batches stay as they are.',
      '请先向银行核实：本批中没有结果的转账均未支付，以后也不会支付。撤销后不能恢复，请通知另一名财务人员在本页移出账单。其他批次不受影响。',
    ),
  },
  release: {
    label: t('Take the bills out', '移出账单'),
    about: t(
      'The bills of this batch that have no result leave the order, and can be paid again. Make sure that the bank has not paid them.',
      '本批中没有结果的账单将退出付款单，可以再次付款。请确认银行确实没有支付。',
    ),
  },
  which: t(
    'Some rows have no payment reference. Which batch does the file answer? If it has several, upload it once for each.',
    '文件中有些行没有付款参考号。这是哪一批的结果？文件含有多批时，请每批上传一次。',
  ),
});

export const dueFiles = (t: Say) => ({
  about: t(
    'The ZIP has a folder for each paying account. Give each file to the bank only once.',
    'ZIP 中每个付款账户一个文件夹。每个文件只能提交银行一次。',
  ),
  makesLists: t(
    'Afterwards these orders cannot be revised or voided, unless another person states that the bank has not paid.',
    '之后这些付款单不能修改或作废，除非其他人确认银行未付款。',
  ),
  download: (amount: string) => t(`Download (${amount})`, `下载（${amount}）`),
  close: t('Close', '关闭'),
  none: t('There are no files to download.', '没有待下载的文件。'),
  leftOut: t('These are not in the ZIP:', '以下文件不在 ZIP 中：'),
  byList: t(
    'This order has no payees’ accounts, so the treasury pays from its list.',
    '该付款单没有收款账户，请出纳按付款清单付款。',
  ),
  leftOff: (order: string, approved: string, listed: string) =>
    t(
      `${order}: ${listed} of ${approved} will be paid. The order’s page says which bills were left out.`,
      `${order}：审核通过 ${approved}，这次支付 ${listed}。未列入的账单见付款单页面。`,
    ),
  taken: (order: string) =>
    t(
      `Somebody else has just downloaded or changed ${order}. Look at its page.`,
      `其他人刚刚下载或更改了 ${order}，请查看付款单。`,
    ),
  saved: (count: string, amount: string) =>
    t(`Downloaded: ${counted(count, 'bank file')}, ${amount}`, `已下载 ${count} 个银行文件，共 ${amount}`),
  notArrived: t(
    'The ZIP has not arrived, but its files may count as downloaded.',
    'ZIP 没有下载成功，但其中的文件可能已记为已下载。',
  ),
  repeat: t('Download the same ZIP again', '重新下载这个 ZIP'),
});

export const bankTemplate = (t: Say) => ({
  title: t('Bank template', '银行模板'),
  save: t('Save the template', '保存模板'),
  saved: t('The template is saved', '模板已保存'),
  about: t(
    'Get the empty template for batch payments from online banking, upload it, and confirm what each column is. This is needed once for each bank.',
    '从网银下载批量转账的空白模板，上传后确认每一列的内容。每家银行只需设置一次。',
  ),
  forBank: (bank: string) =>
    t(
      `Use it for all paying accounts at ${bank}, also later ones, unless they have their own`,
      `用于${bank}的所有付款账户，包括以后添加的；单独设置过模板的除外`,
    ),
  upload: t('Upload the bank’s empty template', '上传银行的空白模板'),
  orPreset: t('or use a preset:', '或使用预设：'),
  presets: { CCB: t('CCB', '建设银行'), ICBC: t('ICBC', '工商银行'), ABC: t('ABC', '农业银行') },
  untried: t(
    'No bank has tried these presets. Your own bank’s template decides.',
    '预设未经任何银行实际验证，请以您的银行提供的模板为准。',
  ),
  format: t('File format', '文件格式'),
  encoding: t('Encoding', '编码'),
  sheetName: t('Name of the sheet', '工作表名称'),
  byBatch: t('named after the batch', '按批次命名'),
  transfersMax: t('Most transfers in a batch', '每批最多笔数'),
  fromNow: t('for lists made from now on', '对此后生成的清单有效'),
  hasHeadings: t('Write the headings', '写入列标题'),
  splitsByBank: t('Separate own bank and others', '本行与他行分批'),
  titleRows: t('Rows above the table', '表格上方的行'),
  footerRows: t('Rows below the table', '表格下方的行'),
  addRow: t('Add a row', '添加一行'),
  removeRow: t('Remove', '删除'),
  lengthMax: t('Most characters', '最多字数'),
  ifMissing: t('If missing', '未填时写'),
  sample: t('Sample file, with invented payees and day', '示例文件（收款人和日期为虚构）'),
  heading: t('The bank’s column', '银行的列'),
  content: t('Content', '填入内容'),
  text: t('Fixed text', '固定内容'),
  empty: t('empty', '留空'),
  sameBank: t('Same bank', '本行填'),
  otherBank: t('Other bank', '他行填'),
  noReference: t(
    'No column has the payment reference, so results can be found only by account, name and amount. Choose “Purpose” for the bank’s remark.',
    '没有任何一列带付款参考号，银行的结果只能凭账号、户名和金额查找。建议为附言列选择“用途”。',
  ),
});
