/** Chinese texts for an order's payment list, its amounts and its names. */

export const paymentList = {
  title: '付款清单',
  none: '还没有生成付款文件。生成后下载，由出纳到网银付款。',
  make: '生成付款文件',
  makeTitle: '生成付款文件？',
  makeAbout: (count: string, amount: string) =>
    `审核通过 ${count} 张账单，共 ${amount}。已移出付款单、已有银行结果，账户有变或审核后有新情况的账单不列入文件，金额会相应减少。生成后付款单不能修改或作废，除非其他人确认银行未付款。`,
  notDownloaded: '尚未下载',
  making: (count: string) => `正在生成清单，已列入 ${count} 张账单。`,
  finish: '继续生成',
  statuses: { UNFINISHED: '尚未生成完毕', SENT: '已送银行', WITHDRAWN: '已撤销' },
  summary: (count: string, amount: string, person: string, time: string) =>
    `${count} 笔，共 ${amount}。${person} 于 ${time} 生成。`,
  leftOut: (count: string) =>
    `另有 ${count} 张审核通过的账单未列入清单：生成时已移出付款单、已有银行结果、待批准、未到付款期，或审核后有新情况。这些账单会退出本付款单，处理后请用新的付款单支付。`,
  atBank: '付款单不能修改或作废，除非其他人确认银行未付款。',
  hasResults: '已录入付款结果。清单仍包含全部原有各行，请勿再次提交银行。',
  download: '下载付款清单',
  csv: '下载 CSV',
  downloadOf: (company: string) => `下载${company}的付款清单`,
  downloadPart: '下载',
  company: '项目公司',
  lines: '笔数',
  amount: '金额',
  withdraw: '确认银行未付款',
  withdrawTitle: '确认银行未付款？',
  withdrawAbout:
    '请先向银行核实：清单中没有结果的各行均未支付，以后也不会支付。确认后清单即撤销，不能恢复。之后须由您以外的人修改或作废付款单。',
  stated: (person: string, time: string, reason: string) => `${person} 于 ${time} 确认银行未付款：${reason}`,
  withdrawn: '此清单不得再用于付款。请由确认人以外的人修改或作废付款单；修改后须重新审核，再生成新的清单。',
  reference: '付款参考号',
  notListed: '未列入清单',
  submitted: '提交金额',
  approved: '审核通过金额',
  otherName: (name: string) => `合作方填报：${name}`,
  otherNames: (count: string) => `只看合作方填报的户主姓名不同的 ${count} 张账单`,
};

export const batches = {
  title: '银行文件',
  about:
    '每批一个文件，直接上传网银，不要用 Excel 另存。同一农户的各账期合为一笔转账。每个文件只能提交银行一次。',
  batch: '批次',
  batchNo: (no: number, banks?: 'OWN' | 'OTHER' | null) =>
    `第 ${no} 批${banks ? { OWN: '（本行）', OTHER: '（他行）' }[banks] : ''}`,
  account: '付款账户',
  transfers: '转账笔数',
  inFen: (person: string) =>
    `按 ${person} 设置的模板，金额以分为单位。如果银行按元读取，会付出 100 倍；上传后请核对总额。`,
  noTemplate: '请先设置银行模板',
  notDownloaded: '尚未下载',
  downloaded: (person: string, time: string, count: number) =>
    `${person} 于 ${time} 下载${count > 1 ? `，共下载 ${count} 次` : ''}`,
  withdrawn: (person: string, reason: string) => `${person} 已撤销：${reason}`,
  released: (person: string) => `${person} 已移出账单，本付款单不再支付`,
  needsOther: '须由其他人移出账单',
  download: '下载银行文件',
  downloadAll: '下载全部（ZIP）',
  blockedTitle: '文件中有账单现在不应付款',
  againTitle: '可能重复付款',
  again: '仍要下载',
  hasResults: '已有账单录入了结果或已移出。银行文件仍包含全部原有转账，提交过的文件请勿再次提交银行。',
  summary: (count: string, amount: string, person: string, time: string) =>
    `${count} 张账单，共 ${amount}。${person} 于 ${time} 生成。`,
  rewrite: {
    label: '按新模板重新生成',
    about:
      '仅在银行因格式问题拒收整个文件时使用。参考号、收款人和金额不变；如果银行已受理原文件，再提交新文件会重复付款。',
  },
  despiteStatement: '已向银行核实：这次付款并未付出',
  withdraw: {
    label: '撤销本批',
    about:
      '请先向银行核实：本批中没有结果的转账均未支付，以后也不会支付。撤销后不能恢复，请通知另一名财务人员在本页移出账单。其他批次不受影响。',
  },
  release: {
    label: '移出账单',
    about: '本批中没有结果的账单将退出付款单，可以再次付款。请确认银行确实没有支付。',
  },
  which: '文件中有些行没有付款参考号。这是哪一批的结果？文件含有多批时，请每批上传一次。',
};

export const dueFiles = {
  about: 'ZIP 中每个付款账户一个文件夹。每个文件只能提交银行一次。',
  makesLists: '之后这些付款单不能修改或作废，除非其他人确认银行未付款。',
  download: (amount: string) => `下载（${amount}）`,
  close: '关闭',
  none: '没有待下载的文件。',
  leftOut: '以下文件不在 ZIP 中：',
  byList: '该付款单没有收款账户，请出纳按付款清单付款。',
  leftOff: (order: string, approved: string, listed: string) =>
    `${order}：审核通过 ${approved}，这次支付 ${listed}。未列入的账单见付款单页面。`,
  taken: (order: string) => `其他人刚刚下载或更改了 ${order}，请查看付款单。`,
  saved: (count: string, amount: string) => `已下载 ${count} 个银行文件，共 ${amount}`,
  notArrived: 'ZIP 没有下载成功，但其中的文件可能已记为已下载。',
  repeat: '重新下载这个 ZIP',
};

export const bankTemplate = {
  title: '银行模板',
  save: '保存模板',
  saved: '模板已保存',
  about: '从网银下载批量转账的空白模板，上传后确认每一列的内容。每家银行只需设置一次。',
  forBank: (bank: string) => `用于${bank}的所有付款账户，包括以后添加的；单独设置过模板的除外`,
  upload: '上传银行的空白模板',
  orPreset: '或使用预设：',
  presets: { CCB: '建设银行', ICBC: '工商银行', ABC: '农业银行' },
  untried: '预设未经任何银行实际验证，请以您的银行提供的模板为准。',
  format: '文件格式',
  encoding: '编码',
  sheetName: '工作表名称',
  byBatch: '按批次命名',
  transfersMax: '每批最多笔数',
  fromNow: '对此后生成的清单有效',
  hasHeadings: '写入列标题',
  splitsByBank: '本行与他行分批',
  titleRows: '表格上方的行',
  footerRows: '表格下方的行',
  addRow: '添加一行',
  removeRow: '删除',
  lengthMax: '最多字数',
  ifMissing: '未填时写',
  sample: '示例文件（收款人和日期为虚构）',
  heading: '银行的列',
  content: '填入内容',
  text: '固定内容',
  empty: '留空',
  sameBank: '本行填',
  otherBank: '他行填',
  noReference: '没有任何一列带付款参考号，银行的结果只能凭账号、户名和金额查找。建议为附言列选择“用途”。',
};
