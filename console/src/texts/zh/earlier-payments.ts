/** Chinese texts for payments that were made before Rooftally. `../en/earlier-payments.ts` has the same entries. */
export const earlierPayments = {
  title: '历史付款',
  about: '启用本系统之前已付的款项。它们计入已付金额，不会再次支付。',
  one: '历史付款',
  import: '导入历史付款',
  empty: '没有符合条件的历史付款。如果有些账期在启用本系统之前已付款，请在首次付款前导入。',
  station: '电站',
  amount: '已付金额',
  paidTime: '付款时间',
  remark: '备注',
  recorded: '录入',
  reversed: (person: string, time: string, reason: string) => `${person} 于 ${time} 冲销：${reason}`,
  reverse: '冲销',
  reverseTitle: (station: string, month: string) => `冲销 ${station} ${month} 的历史付款`,
  reverseAbout: (amount: string) =>
    `${amount} 将不再计入已付，可再次付款。如果只是金额有误，请在下次付款前导入正确的金额。`,
};

export type EarlierPaymentTexts = typeof earlierPayments;
