/** Texts of the transfer trail. The names of its facts are in `src/domain/reports/transfer-trail/facts.ts`. */
import type { Say } from '../texts/say.ts';

export const transferTrail = (t: Say) => ({
  title: t('Transfer trail', '付款追溯'),
  about: t(
    'Why was this payment made, who approved it, and did the bank pay it?',
    '这笔款为什么付、经谁批准、银行是否已付？',
  ),
  search: t('Payment reference or serial number', '付款参考号或银行流水号'),
  empty: t(
    'Enter our payment reference, or the serial number from a bank result or a bank statement. You can also click a reference in the payment journal under “Bank”, or in a household’s transfers.',
    '请输入付款参考号，或银行结果、银行流水中的流水号。也可以在“银行”的付款日记账或农户的转账明细中点击付款参考号。',
  ),
  notFound: t(
    'No transfer has this reference or serial number. Check it for typing mistakes. Bank fees, and payments that were on no payment list, cannot be found here.',
    '没有与该参考号或流水号对应的转账，请检查是否输错。银行手续费和未列入付款清单的付款无法在此查到。',
  ),
  several: (count: string) =>
    t(`${count} transfers fit. Choose one.`, `有 ${count} 笔转账相符，请选择一笔。`),
  hasMore: t(
    'Further transfers may fit. Search for them by their payment references.',
    '可能还有其他转账相符，请按付款参考号查询。',
  ),
  narrow: t('Household, station or amount', '户主、电站或金额'),
  reference: t('Payment reference', '付款参考号'),
  household: t('Household', '户主'),
  station: t('Our station', '我方电站'),
  purpose: t('Purpose', '用途'),
  result: t('Result', '结果'),
  failed: t('Failed or returned', '失败或退票'),
  item: t('Item', '项目'),
  details: t('Details', '内容'),
  amount: t('Amount', '金额（元）'),
  who: t('Person and time', '操作人和时间'),
  source: t('Source', '依据'),
  notes: t(
    [
      'Recorded at the time: for the rent plan and the bills, as they were when the payment order was submitted; for the other items, as they were stored at that step.',
      'As of today: the value may have changed since the payment. Not recorded: the step has not happened, or no record of it is kept.',
    ],
    [
      '当时记录：租金计划和账单为提交付款单时的内容，其他项目为该步骤发生时保存的内容。',
      '截至今日：付款之后可能有过变动。未记录：该步骤尚未发生，或没有留存记录。',
    ],
  ),
});
