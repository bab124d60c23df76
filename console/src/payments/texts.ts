/** Texts for payment submits, orders, approvals and earlier payments. */
import { REASON_AGAINST_WORDS } from '../../../src/domain/payments/payment-words.ts';
import type { Language } from '../../../src/domain/text.ts';
import { codeWords } from '../texts/code-words.ts';
import type { ReasonAgainstPayment } from '../texts/codes.ts';
import { counted } from '../texts/counted.ts';
import type { Say } from '../texts/say.ts';

const bills = (count: string) => counted(count, 'bill');

export const orders = (t: Say, language: Language) => ({
  title: t('Payment orders', '付款单'),
  about: t(
    'A payment order is a group of bills that are paid together. The newest orders are first. Order numbers may have gaps.',
    '一起付款的账单，最新的在前。单号可能不连续。',
  ),
  empty: t('No payment order matches these filters.', '没有符合条件的付款单。'),
  order: t('Payment order', '付款单'),
  creator: t('Responsible', '负责人'),
  created: t('Created', '创建时间'),
  bills: t('Bills', '账单'),
  amount: t('Amount', '金额'),
  version: t('Version', '版本'),
  versionStatuses: codeWords(language).versionStatuses,
  result: t('Result', '结果'),
  paid: t('Paid', '已付款'),
  partlyPaid: t('Partially paid', '部分付款'),
  failed: t('Payment failed', '付款失败'),
  reversed: t('Reversed', '已冲销'),
  returned: t('Returned by the bank', '已退票'),
  step: t('Step', '环节'),
  leftOrder: t('Removed from the order', '已移出付款单'),
  notAllPaid: t('Not all paid', '未全部付清'),
  paidShares: {
    NOTHING: t('Nothing paid', '未付'),
    PART: t('Paid in part', '部分已付'),
    ALL: t('Paid in full', '全部付清'),
  },
  noBills: t('This version of the payment order has no bills yet.', '这个版本还没有账单。'),
});

export const payments = (t: Say, language: Language) => ({
  start: {
    pay: t('Pay bills', '付款'),
    title: t('Select bills to pay', '选择要付款的账单'),
    about: t(
      'Choose the partner and the months first. Then select the bills.',
      '先选合作方和账期，下一步选择账单。',
    ),
    next: t('Next: select bills', '下一步：选择账单'),
    months: t('Months', '账期'),
    notPayable: t(
      'The bills that match this filter cannot be paid now. Change the filter to show payable bills.',
      '筛选出的账单现在不能付款。请筛选可以付款的账单。',
    ),
    allCompanies: t('All project companies', '全部项目公司'),
    allPayableMonths: t(
      'All months in which this partner has payable bills are chosen.',
      '已选上该合作方所有有应付账单的账期。',
    ),
    noPayableMonths: t('This partner has no bills to pay now.', '该合作方目前没有待付的账单。'),
    monthsLeftOut: (months: string) =>
      t(`This partner also has payable bills in: ${months}`, `该合作方在这些账期也有应付账单：${months}`),
    addMonths: t('Add these months', '加上这些账期'),
    payThese: t('Pay these bills', '付这些账单'),
  },
  due: {
    title: t('Pay everything that is due', '支付全部应付款'),
    about: t(
      'All bills that can be paid now, from any month. One payment order is created for each partner, and another clerk must approve it.',
      '所有账期中现在可以付款的账单。每个合作方生成一张付款单，由另一位财务审核后才送银行。',
    ),
    total: t(
      (orders, count, amount) => `${counted(String(orders), 'order')}, ${bills(count)}, ${amount} in total`,
      (orders: number, bills: string, amount: string) => `${orders} 张付款单，${bills} 张账单，共 ${amount}`,
    ),
    submit: t('Submit all', '全部提交'),
    addingUp: (partners: number) =>
      t(`Calculating totals. Partners left: ${partners}`, `正在汇总，还有 ${partners} 个合作方…`),
    submitting: (partners: number) =>
      t(
        `Submitting. Keep this page open. Partners left: ${partners}`,
        `正在提交，还有 ${partners} 个合作方。请不要关闭此页面。`,
      ),
    months: (months: string) => t(`To pay: ${months}`, `本次付款：${months}`),
    leftOut: t('Left out', '本次不付'),
    choose: t('Pay only some', '只付其中一部分'),
    making: t(
      (count) => `Creating the payment order: ${bills(count)} so far…`,
      (bills: string) => `正在生成付款单，已加入 ${bills} 张账单…`,
    ),
    differs: t(
      (count, amount) =>
        `The preview had ${bills(count)}, ${amount}. Bills changed while the order was being created; the bills left out are listed below.`,
      (bills: string, amount: string) =>
        `预览时为 ${bills} 张、${amount}。生成付款单时账单有变化，未付的账单列在下面。`,
    ),
    refused: (partners: string) =>
      t(`Not submitted: ${partners}. The reasons are below.`, `未提交：${partners}。原因见下。`),
    notPrepared: t(
      'Not submitted: the bills are not prepared yet. Submit again later.',
      '未提交：账单还没有准备好。请稍后再提交。',
    ),
    noAnswer: t(
      'The server did not respond. If the bills are still listed, submit again. Nothing is paid twice.',
      '服务器没有响应。如果账单仍列在这里，请再次提交，不会重复付款。',
    ),
    nothing: t('There are no bills that you can submit now.', '现在没有您可以提交的账单。'),
    next: t(
      'Nothing is left to submit. Next, another clerk approves the orders.',
      '没有其他可以提交的账单。下一步：由另一位财务审核付款单。',
    ),
  },
  select: {
    title: (partner: string) => t(`Pay the households of ${partner}`, `付款给${partner}的农户`),
    revise: (order: string) => t(`Revise payment order ${order}`, `修改付款单 ${order}`),
    about: (months: string, companies: string | null) =>
      t(
        `Months: ${months}${companies === null ? '' : ` · Only ${companies}`}`,
        `账期 ${months}${companies === null ? '' : ` · 仅限 ${companies}`}`,
      ),
    payable: (count: string) => t(`To pay: ${count}`, `待付款 ${count}`),
    notPayable: (count: string) => t(`Not payable: ${count}`, `不能付款 ${count}`),
    nothingDue: (count: string) => t(`Nothing due: ${count}`, `暂无应付 ${count}`),
    proposal: t('Proposed amount', '拟付租金'),
    selected: (count: string) => t(`Selected: ${count}`, `已选 ${count}`),
    all: (count: string, amount: string) =>
      t(`Select all ${bills(count)} (${amount})`, `选择全部 ${count} 张（${amount}）`),
    none: t('Untick all', '全部取消选择'),
    sum: (count: string, amount: string) =>
      t(`${bills(count)} selected, ${amount} in total`, `已选 ${count} 张账单，共 ${amount}`),
    unfinished: (count: string) =>
      t(
        `Bills that are not listed here, because their processing has not ended or has failed: ${count}`,
        `另有 ${count} 张账单尚未处理完或处理失败，暂时不能选择。`,
      ),
    toPushes: t('Show the pushes', '查看报送'),
    notYours: (creator: string) =>
      t(
        `${creator} has selected these bills. Only ${creator} can change and submit them here.`,
        `这些账单由${creator}选择，只有${creator}可以在此更改和提交。`,
      ),
    nothing: t('No bills selected yet', '还没有选择账单'),
    one: (household: string, month: string) =>
      t(`Select ${household} ${month}`, `选择 ${household} ${month}`),
    emptyPayable: t('There are no payable bills.', '没有可以付款的账单。'),
    noPayable: t(
      'No bill can be paid. See the reasons under “Not payable”.',
      '没有可以付款的账单。原因见“不能付款”。',
    ),
    allDone: t(
      'These bills are paid, have nothing to pay, or are not due yet.',
      '这些账单已付清、无应付金额或未到付款期。',
    ),
    emptyNothingDue: t(
      'There are no bills that are fully paid, have nothing to pay, or are not due yet.',
      '没有已付清、无应付金额或未到付款期的账单。',
    ),
    noBills: t('There are no bills for these months yet.', '这些账期还没有账单。'),
    toVerify: t('Show bills to verify', '查看未核对的账单'),
    toMissing: t('Show missing stations', '查看缺报的电站'),
    otherMonths: t('Choose other months', '选择其他账期'),
    emptyOthers: t('No bill is blocked.', '没有不能付款的账单。'),
    emptySelected: t('No bills selected yet.', '还没有选择账单。'),
    why: t('Reason', '原因'),
    byReason: (reason: string, count: string, amount: string | null) =>
      t(
        `${reason}: ${bills(count)}${amount === null ? '' : `, ${amount} unpaid`}`,
        `${reason}：${count} 张${amount === null ? '' : `，未付 ${amount}`}`,
      ),
    preparing: (count: string) =>
      t(
        `Still preparing ${bills(count)}. The list updates automatically.`,
        `还有 ${count} 张账单正在准备，稍后会自动出现在这里。`,
      ),
    renewing: t('Updating the totals…', '正在更新合计…'),
    addingUp: t(
      'Adding up the bills. The totals and the button to select all appear in a few seconds.',
      '正在汇总账单，几秒后会显示合计和全选按钮。',
    ),
    changing: t(
      'Changing the selected bills. A large month can take up to half a minute.',
      '正在更改所选账单。账单很多时最多需要半分钟左右。',
    ),
    blocked: (count: string) =>
      t(`Selected bills that cannot be paid now: ${count}`, `已选账单中有 ${count} 张现在不能付款`),
    removeBlocked: t('Remove these bills', '移除这些账单'),
    household: t('Household', '农户'),
    payableAmount: t('Payable', '应付'),
  },
  submit: {
    label: t('Submit for payment', '提交付款'),
    runningAbout: t(
      'You can leave this page. Rooftally continues to submit the payment order.',
      '可以离开此页面，提交会继续进行。',
    ),
    cancel: t('Cancel submission', '撤销提交'),
    cancelTitle: t('Cancel this submission?', '撤销这次提交？'),
    cancelAbout: t(
      'No payment order is created, and the bills can be selected again.',
      '不会生成付款单，所选账单以后可以重新选择。',
    ),
    discard: t('Discard the changes', '放弃修改'),
    discardTitle: t('Discard this revision?', '放弃这次修改？'),
    discardAbout: t('The payment order stays as it is.', '付款单保持不变。'),
    discarded: t(
      'The revision was discarded. The payment order stays as it is',
      '已放弃修改，付款单保持不变',
    ),
    failed: t('The order could not be submitted. Nothing was paid', '提交失败，没有付款'),
    failedBill: (household: string, month: string, reason: string) =>
      t(`${household} ${month}: ${reason}`, `${household} ${month}：${reason}`),
    failedNext: t(
      'Remove the bills that cannot be paid, then submit again.',
      '请移除不能付款的账单，然后重新提交。',
    ),
    again: t('Submit again', '重新提交'),
    releasing: (count: string) => t(`Removing ${bills(count)} from the order`, `正在移出 ${count} 张账单`),
    released: (count: string) => t(`${bills(count)} can be selected again`, `${count} 张账单都可以重新选择`),
    nothingLocked: t('No bill is still reserved for the payment order', '没有账单留在付款单中'),
    cancelled: t('Cancelled. Nothing was paid', '已撤销，没有付款'),
    done: (order: string) => t(`Payment order ${order} is ready`, `付款单 ${order} 已生成`),
    doneAbout: (count: string) =>
      t(
        `The order contains ${bills(count)}, awaiting approval and payment. The partner cannot push these bills again until the payment is finished.`,
        `付款单包含 ${count} 张账单，等待审核和付款。付款结束之前，合作方不能重新报送这些账单。`,
      ),
    open: t('Open the payment order', '打开付款单'),
    left: (count: string) => t(`Left out: ${bills(count)}`, `${count} 张账单没有放进付款单`),
    invalid: t(
      'The payment order was handed over to somebody else, so this revision is no longer valid',
      '付款单已移交给他人，这次修改已失效',
    ),
  },
  order: {
    bills: t('Bills', '账单'),
    amount: t('Amount', '金额'),
    paid: t('Paid', '已付'),
    withoutResult: t('Bills without a result', '尚无结果的账单'),
    toAudit: t('The payment order is awaiting approval.', '付款单等待审核。'),
    toAuditByOther: t(
      'You submitted this order, so another clerk must approve it.',
      '付款单由您提交，请由其他财务人员审核。',
    ),
    toList: t(
      'The order is approved. Next, generate the bank files and give them to the cashier.',
      '审核通过。下一步：生成银行文件，由出纳付款。',
    ),
    toPay: t(
      'The order is approved. Record the bank results when the bank has paid.',
      '审核通过。银行付款后，请录入银行结果。',
    ),
    rejected: t(
      'The payment order was rejected. Revise it or void it.',
      '审核未通过。请修改付款单，或将其作废。',
    ),
    rejectedBy: (person: string, reason: string | null) =>
      t(
        reason === null ? `Reviewed by ${person}` : `Reviewed by ${person}. Reason: ${reason}`,
        reason === null ? `审核人：${person}` : `审核人：${person}。原因：${reason}`,
      ),
    allDone: t('The payment order is paid in full.', '付款单已全部付清。'),
    partly: t(
      'Some bills are not paid in full. You can pay the outstanding amount with a new payment order.',
      '部分账单没有付清。其余金额可以在新的付款单中支付。',
    ),
    voided: t(
      'The payment order is void. Its bills can be paid with a new order.',
      '付款单已作废，其中的账单可以重新付款。',
    ),
    voiding: (count: string) =>
      t(`The payment order is void. Removing ${bills(count)}.`, `付款单已作废，正在移出 ${count} 张账单。`),
    underWay: t('The payment order is being revised or submitted.', '付款单正在修改或提交。'),
    toSession: t('Show', '查看'),
    revise: t('Revise', '修改'),
    reviseTitle: t('Revise the payment order?', '修改付款单？'),
    reviseAbout: t(
      'You can add and remove bills. Submitting your changes creates a new version of the payment order; until then the current version stays valid.',
      '可以增加或移除账单，提交后生成新版本。提交之前，现在的版本继续有效。',
    ),
    reviseNotYours: (creator: string) =>
      t(
        `Only ${creator} can revise this payment order. To let somebody else revise it, hand the order over first.`,
        `只有${creator}可以修改。如需由他人修改，请先移交。`,
      ),
    handOver: t('Hand over', '移交'),
    handOverTitle: t('Hand over the payment order', '移交付款单'),
    handOverAbout: t(
      'The new person responsible can revise the payment order. Any revision in progress is discarded.',
      '移交后由新的负责人修改付款单，正在进行的修改会失效。',
    ),
    newOwner: t('New person responsible', '新负责人'),
    void: t('Void', '作废'),
    voidTitle: t('Void the payment order?', '作废付款单？'),
    voidAbout: (count: string, amount: string) =>
      t(
        `${bills(count)} (${amount}) will not be paid. They can be selected again. This cannot be undone.`,
        `${count} 张账单（${amount}）不会付款，以后可以重新选择。作废后不能恢复。`,
      ),
    select: (household: string, month: string) =>
      t(`Select ${household} ${month}`, `勾选 ${household} ${month}`),
    results: (count: string) => t(`Record bank results (${count})`, `录入所选 ${count} 张的银行结果`),
    resultsTitle: t('Bank results', '银行结果'),
    resultsAbout: t(
      'Enter the amounts that the bank has paid. A failure with an unfamiliar reason must also be confirmed under “Bank results”.',
      '请填写银行实际支付的金额。失败原因无法识别时，还须在“银行结果”中确认。',
    ),
    outcomes: { PAID: t('Paid', '已付'), FAILED: t('Payment failed', '付款失败') },
    paidDate: t('Payment date', '付款日期'),
    failureReason: (household: string) =>
      t(`Why the payment to ${household} failed`, `${household}付款失败的原因`),
    failureReasonHint: t('The bank’s reason (optional)', '银行给出的原因（可不填）'),
    paidAmount: (household: string) => t(`Amount paid to ${household}`, `${household}的实付金额`),
  },
  reason: (code: ReasonAgainstPayment) => REASON_AGAINST_WORDS[code][language],
  heldBy: t('Payment order', '所在付款单'),
  holder: (by: string, since: string) => t(`${by}, since ${since}`, `${by}，${since}起`),
});

export const approvals = (t: Say) => ({
  title: t('Approvals of double payments', '重复付款批准'),
  about: t(
    'If another partner was paid for the same station and month, a bill is not paid, unless it is approved here.',
    '同一电站同一账期已向其他合作方付款时，账单不会再付款，除非在此批准。',
  ),
  waiting: t('To be decided', '等待决定'),
  noneWaiting: t(
    'No bill is held back because another partner was paid.',
    '没有因已向其他合作方付款而暂不能付的账单。',
  ),
  given: t('Approvals', '已有批准'),
  noneGiven: t('No approval matches these filters.', '没有符合条件的批准。'),
  station: t('Station', '电站'),
  month: t('Month', '账期'),
  amount: t('Bill', '账单金额'),
  paidToOthers: t('Paid to others', '已付其他合作方'),
  reason: t('Reason', '原因'),
  by: t('Approved by', '批准人'),
  statuses: {
    OPEN: t('Valid', '有效'),
    USED: t('Used by a payment', '已用于付款'),
    WITHDRAWN: t('Withdrawn', '已撤销'),
  },
  approve: t('Approve payment', '批准付款'),
  approveTitle: (station: string, month: string) =>
    t(`Approve the bill of ${station} for ${month}`, `批准支付 ${station} ${month} 的账单`),
  approveAbout: (amount: string, paid: string) =>
    t(
      `This bill (${amount}) can be in the next payment, although ${paid} was paid to another partner for this station and month. If one of the amounts grows, the bill needs a new approval.`,
      `这张账单（${amount}）可以进入下次付款，尽管该电站该账期已向其他合作方付款 ${paid}。如果任一金额增加，需要重新批准。`,
    ),
  withdraw: t('Withdraw', '撤销'),
  withdrawTitle: (station: string, month: string) =>
    t(`Withdraw the approval of ${station} for ${month}`, `撤销 ${station} ${month} 的批准`),
  withdrawAbout: t(
    'The bill will not be paid. If a payment order contains it, it must be removed from the order first.',
    '此账单不再付款。已在付款单中的账单须先从付款单中移除。',
  ),
});

export const earlierPayments = (t: Say) => ({
  title: t('Earlier payments', '历史付款'),
  about: t(
    'Payments that were made before you started using Rooftally. They count as paid, and are not paid again.',
    '启用本系统之前已付的款项。它们计入已付金额，不会再次支付。',
  ),
  one: t('Earlier payment', '历史付款'),
  import: t('Import earlier payments', '导入历史付款'),
  empty: t(
    'No earlier payment matches these filters. If months were paid before you started using Rooftally, import those payments before the first payment order.',
    '没有符合条件的历史付款。如果有些账期在启用本系统之前已付款，请在首次付款前导入。',
  ),
  station: t('Station', '电站'),
  amount: t('Paid amount', '已付金额'),
  paidTime: t('Paid on', '付款时间'),
  remark: t('Remark', '备注'),
  recorded: t('Recorded', '录入'),
  reversed: (person: string, time: string, reason: string) =>
    t(`Reversed by ${person} on ${time}: ${reason}`, `${person} 于 ${time} 冲销：${reason}`),
  reverse: t('Reverse', '冲销'),
  reverseTitle: (station: string, month: string) =>
    t(`Reverse the earlier payment of ${station} for ${month}`, `冲销 ${station} ${month} 的历史付款`),
  reverseAbout: (amount: string) =>
    t(
      `${amount} will no longer count as paid, and can be paid again. If only the amount is wrong, import the correct one before the next payment.`,
      `${amount} 将不再计入已付，可再次付款。如果只是金额有误，请在下次付款前导入正确的金额。`,
    ),
});
