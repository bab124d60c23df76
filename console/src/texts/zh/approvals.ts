/**
 * Chinese texts for approving a payment although another partner was paid for the same station and month.
 * `../en/approvals.ts` has the same entries in English.
 */
export const approvals = {
  title: '重复付款批准',
  about: '同一电站同一账期已向其他合作方付款时，账单不会再付款，除非在此批准。',
  waiting: '等待决定',
  noneWaiting: '没有因已向其他合作方付款而停付的账单。',
  given: '已有批准',
  noneGiven: '没有符合条件的批准。',
  station: '电站',
  month: '账期',
  amount: '账单金额',
  paidToOthers: '已付其他合作方',
  reason: '原因',
  by: '批准人',
  statuses: { OPEN: '有效', USED: '已用于付款', WITHDRAWN: '已撤回' },
  approve: '批准付款',
  approveTitle: (station: string, month: string) => `批准支付 ${station} ${month} 的账单`,
  approveAbout: (amount: string, paid: string) =>
    `这张账单（${amount}）可以进入下次付款，尽管该电站该账期已向其他合作方付款 ${paid}。如果任一金额增加，需要重新批准。`,
  withdraw: '撤回',
  withdrawTitle: (station: string, month: string) => `撤回 ${station} ${month} 的批准`,
  withdrawAbout: '此账单不再付款。已在付款单中的账单须先从付款单中移除。',
};

export type ApprovalTexts = typeof approvals;
