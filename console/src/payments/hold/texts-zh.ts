/** Chinese texts for the hold of payments. */
import { HOLD_CAUSE_WORDS, LOST_PAYMENT_WORDS } from '../../../../src/domain/payments/hold/payment-hold.ts';
import { wordsIn } from '../../../../src/domain/words.ts';

export const paymentHold = {
  title: '全部止付',
  about:
    '数据恢复后，已付的账期可能显示为未付。在账上补齐银行的全部付款之前，不能提交付款，不能生成或下载付款清单和银行文件，也不发送有关付款的回调。',
  onHold: '已全部止付',
  whatToDo: '查看处理步骤',
  noHold: '当前未启用全部止付。',
  whenToHold: '如果数据可能缺失（例如磁盘或整机回滚到了快照），请点“全部止付”。',
  hold: '全部止付',
  since: '数据缺失起始时间（北京时间，可不填）',
  missingSince: (time: string) => `${time} 之后录入的内容可能都已缺失。`,
  stop: '1. 拦下还没交给银行的文件',
  stopAbout: '请向出纳确认此后有哪些文件已提交银行。此后生成但还没提交的文件必须删除。',
  orders: '以下付款单可能已经付过款：',
  enter: '2. 补录缺失的内容',
  enterAbout:
    '请合作方重新报送。重新录入户主变更、收款账户、止付和我方账单，再照原样核对账单、审核待审的付款单。',
  import: '3. 导入此后的银行文件',
  importAbout:
    '导入每一份回盘（不必选择付款单），再导入各付款账户的银行流水。已丢失清单的行会显示为“拒绝”，请照常确认导入。从流水可以看出是否漏了回盘。',
  results: '导入付款结果',
  statement: '导入银行流水',
  reconciliation: '查看银行对账',
  book: '4. 将找不到账单的付款入账',
  none: '没有待处理的付款。',
  payment: '付款',
  amount: '金额',
  months: '吻合的账期',
  verdict: '比对结果',
  byHand: '手工处理',
  bookFitting: '将吻合的付款入账',
  bookAbout: '完全吻合的付款将记入对应账期，付款失败和已过时的行将被忽略，其余继续等待处理。',
  takeOldest: '多个账期吻合时，记入最早的账期',
  done: (booked: number, dismissed: number, left: number) =>
    `已入账 ${booked} 条，已忽略 ${dismissed} 条，仍待处理 ${left} 条。`,
  access: '5. 检查访问权限',
  accessAbout: '以下各项现在均有效，密码和角色也回到了当时的状态。此后停用或吊销过的，请重新停用或吊销。',
  users: '用户',
  tokens: '程序令牌',
  keys: '合作方密钥',
  callbacks: '回调',
  end: '6. 由管理员解除全部止付',
  waiting: (reports: number) => `须先处理 ${reports} 条找不到账单的付款。`,
  noFiles: '止付以来，还没有导入任何银行文件。',
  resume: '解除全部止付',
  resumeAbout:
    '没有导入的银行文件，Rooftally 无从得知。请确认账上已有银行的每一笔付款再解除止付，否则这些农户会被重复付款。',
  causes: wordsIn('zh', HOLD_CAUSE_WORDS),
  verdicts: wordsIn('zh', LOST_PAYMENT_WORDS),
};
