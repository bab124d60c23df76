/** Chinese texts for an order's payment list, its amounts and its names. */

export const paymentList = {
  title: '付款清单',
  none: '还没有付款清单。请生成清单，交给出纳付款。',
  make: '生成付款清单',
  makeTitle: '生成付款清单并送银行？',
  makeAbout: (count: string, amount: string) =>
    `审核通过 ${count} 张账单，共 ${amount}。已释放、已有银行结果，或提交后账户有变的账单不列入清单，清单金额会相应减少。生成后付款单即视为已送银行，不能修改或作废，除非其他人确认银行未付款。`,
  finish: '继续生成',
  statuses: { UNFINISHED: '尚未生成完毕', SENT: '已送银行', WITHDRAWN: '已撤回' },
  summary: (count: string, amount: string, person: string, time: string) =>
    `${count} 笔，共 ${amount}。${person} 于 ${time} 生成。`,
  leftOut: (count: string) =>
    `另有 ${count} 张审核通过的账单未列入清单：生成时已释放、已有银行结果、已暂缓或未到付款期。这些账单会退出本付款单，处理后请用新的付款单支付。`,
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
    '请先向银行核实：清单中没有结果的各行均未支付，以后也不会支付。确认后清单即撤回，不能恢复。之后须由您以外的人修改或作废付款单。',
  stated: (person: string, time: string, reason: string) => `${person} 于 ${time} 确认银行未付款：${reason}`,
  withdrawn: '此清单不得再用于付款。请由确认人以外的人修改或作废付款单；修改后须重新审核，再生成新的清单。',
  reference: '付款参考号',
  notListed: '未列入清单',
  submitted: '提交金额',
  approved: '审核通过金额',
  otherName: (name: string) => `合作方填报：${name}`,
  otherNames: (count: string) => `只看合作方填报的户主姓名不同的 ${count} 张账单`,
};
