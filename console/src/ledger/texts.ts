/** Texts for bills and differences. */
import { counted } from '../texts/counted.ts';
import type { Say } from '../texts/say.ts';

export const differences = (t: Say) => ({
  title: t('Differences', '差异'),
  about: t(
    'Compares the partner’s bill with our own bill for the same station and month.',
    '同一电站同一账期，合作方账单与我方账单的比对。',
  ),
  empty: t('No difference matches these filters.', '没有符合条件的差异。'),
  station: t('Station', '电站'),
  month: t('Month', '账期'),
  partnerRent: t('Partner’s rent', '合作方租金'),
  ourRent: t('Our rent', '我方租金'),
  difference: t('Difference', '差额'),
  rentDifference: t('Rent difference', '租金差额'),
  sameRent: t('Same rent', '租金一致'),
  onlyOthersDiffer: t('Same rent, but another amount differs', '租金一致，其他金额不一致'),
  notes: t('Notes', '备注'),
  partnerSide: t('Partner', '合作方'),
  ourSide: t('Ours', '我方'),
  forPartners: {
    title: t('Tell the partners', '告知合作方'),
    about: t(
      'A text and a sheet for each partner, about its unpaid bills that differ from ours. Choose a month to include its paid bills.',
      '每个合作方一段文字和一份差异清单，列出与我方不一致且尚未付清的账单。选择账期后，也包括该账期已付的账单。',
    ),
    sheet: t('Download the sheet', '下载差异清单'),
    textFor: (partner: string) => t(`Text for ${partner}`, `发给${partner}的文字`),
    greeting: (partner: string) =>
      t(
        `Dear ${partner}, these bills differ from our records. Please check them.`,
        `${partner}：您好！以下账单与我方记录不一致，请核实。`,
      ),
    line: (subject: string, theirs: string, ours: string, cause: string) =>
      t(
        `${subject}: your rent ${theirs}; ours ${ours}. ${cause}`,
        `${subject}：贵方租金 ${theirs}，我方 ${ours}。${cause}`,
      ),
    more: t(
      'Further bills differ. The attached sheet lists all of them.',
      '还有其他账单不一致，详见所附差异清单。',
    ),
  },
  plan: {
    title: t('Rent plan', '租金计划'),
    noRent: t('No rent in this month', '该账期没有租金'),
    ended: (day: string) =>
      t(
        `The lease ended on ${day}. If it was renewed, change the plan first.`,
        `租约已于 ${day} 到期。如已续租，请先更改计划。`,
      ),
    early: (month: string) =>
      t(
        `This month is before the first month to bill (${month}). Check that it was not paid already.`,
        `该账期早于首个出账账期（${month}）。请确认此前是否已经付过。`,
      ),
    differs: t(
      'Our bill was entered or imported, and differs from the rent plan by',
      '我方账单为录入或导入，与计划相差',
    ),
    follows: t(
      'Our bill will be updated from the rent plan; it currently differs by',
      '我方账单将随计划更新，目前相差',
    ),
  },
  rows: {
    Settlement: t('Settlement', '结算金额'),
    Rent: t('Rent', '租金'),
    PreRent: t('Advance', '预付租金'),
    Freeze: t('Frozen', '冻结金额'),
    Deduction: t('Deduction', '抵扣'),
  },
});

export const bills = (t: Say) => ({
  title: t('Bills', '账单'),
  about: t(
    'The partners’ bills, and whether each bill is verified, payable or paid.',
    '合作方账单，以及它们是否已核对、应付和已付。',
  ),
  empty: t('No bill matches these filters.', '没有符合条件的账单。'),
  station: t('Station', '电站'),
  month: t('Month', '账期'),
  rent: t('Rent', '租金'),
  rentOrProposal: t('Rent or proposed amount', '租金或拟付租金'),
  verification: t('Verification', '核对'),
  state: t('State', '状态'),
  reason: t('Reason', '原因'),
  ofLink: t('Filtered by the link', '按链接筛选'),
  blockedLate: t(
    'If there are many stations, a newly blocked bill appears in this list only after the totals on the “Today” page have been updated. The export is always complete.',
    '电站较多时，暂不能付的账单经“今日”统计后才会列入本列表；导出的文件始终完整。',
  ),
  payable: t('Payable', '应付'),
  unpaid: t('Unpaid', '未付'),
  paid: t('Paid', '已付'),
  notes: t('Notes', '备注'),
});

export const verifying = (t: Say) => ({
  one: t('Verify', '核对'),
  again: t('Verify again', '重新核对'),
  matching: (count: string) =>
    t(`Verify the ${count} that ${count === '1' ? 'matches' : 'match'}…`, `核对 ${count} 张一致的账单…`),
  counting: t('Counting the bills awaiting verification.', '正在统计等待核对的账单。'),
  allMatching: t('Verify those that match…', '核对一致的账单…'),
  withoutOurs: t('Verify those that only the partner has…', '核对仅合作方有的账单…'),
  chosen: (count: string) => t(`Verify the ${count} selected…`, `核对所选的 ${count} 张…`),
  toBill: t('See or verify the bill', '查看或核对账单'),
  tick: (household: string, month: string) =>
    t(`Select the bill of ${household} for ${month}`, `选择 ${household} ${month} 的账单`),
  ticked: t('Selected bills', '所选账单'),
  details: t('Details', '详情'),
  oneStation: t('One station only', '仅一个电站'),
  comparisons: {
    MATCHED: t('Equal', '一致'),
    DIFFERING: t('Any difference', '有差异（全部）'),
    MISMATCHED: t('Different', '不一致'),
    PARTNER_ONLY: t('Partner’s bill only', '仅合作方有'),
  },
  differing: (count: string) =>
    t(`${counted(count, 'bill')} with a difference to review`, `${count} 张账单有差异，等待核对`),
  differingHint: t(
    'Verify these bills one by one, select several, or use our amount for all of them. To verify in bulk the bills for which we have no bill of our own, filter by “Partner’s bill only”.',
    '请逐张核对、勾选后一起核对，或全部按我方金额。我方没有账单的，可按“仅合作方有”筛选后批量核对。',
  ),
  rejected: (count: string) =>
    t(
      `${counted(count, 'matching bill')} rejected before, to verify individually`,
      `${count} 张一致的账单曾不合格，需要单独核对`,
    ),
  rejectedHint: t(
    'These bills are marked in the “Verification” column. Bulk verification skips them.',
    '这些账单在“核对”一栏有标记，批量核对不会处理它们。',
  ),
  show: t('Show', '查看'),
  oneTitle: (household: string, month: string) =>
    t(`Verify the bill of ${household} for ${month}`, `核对 ${household} ${month}的账单`),
  manyTitle: (count: string) => t(`Verify ${counted(count, 'bill')}`, `核对 ${count} 张账单`),
  choices: {
    VERIFIED: t('Verified: pay the partner’s amount', '核对通过，按合作方的金额付款'),
    PARTNER: t('Verified: pay the partner’s amount', '核对通过，按合作方的金额付款'),
    PLATFORM: t('Verified: pay our amount', '核对通过，按我方金额付款'),
    UNQUALIFIED: t('Rejected: do not pay', '不合格，不付款'),
  },
  excess: {
    ofOne: t(
      'This bill is far above ours. What is the extra amount?',
      '这张账单比我方高出很多。多出的是什么？',
    ),
    ofMany: (count: string) =>
      t(
        `${count} bills are far above ours. What are the extra amounts?`,
        `有 ${count} 张账单比我方高出很多。多出的是什么？`,
      ),
    rents: (month: string, theirs: string, ours: string) =>
      t(
        `${month}: the partner’s rent is ${theirs}, ours is ${ours}`,
        `${month}：合作方 ${theirs}，我方 ${ours}`,
      ),
    withoutBill: (months: string, amount: string) =>
      t(`due without a bill: ${amount} (${months})`, `已到期但没有账单：${amount}（${months}）`),
    onlyFirst: (count: string) =>
      t(
        `Only the first ${count} bills are listed, and a supplementary payment is offered only for these.`,
        `这里只列出前 ${count} 张，也只能为这些账单申请补付。`,
      ),
    oneAnswer: t(
      'Your answer applies to all these bills. If they need different answers, verify them one by one first.',
      '所选答案适用于所有这些账单。如情况不同，请先逐张核对。',
    ),
    meanings: {
      OTHER_MONTHS: t('It includes other months', '其中含有其他账期的租金'),
      EXTRA_RENT: t('It is extra rent for this month', '是本账期额外的租金'),
    },
    effects: {
      OTHER_MONTHS: t(
        'The bill is verified at our amount. The other months are paid by their own bills.',
        '按我方金额核对通过，其他账期由各自的账单支付。',
      ),
      EXTRA_RENT: t(
        'The partner’s amount is paid. All other months are still paid in full.',
        '按合作方的金额付款，其他账期仍照常全额支付。',
      ),
    },
    payUnbilled: (amount: string) =>
      t(
        `Also request a supplementary payment of ${amount} for the months without a bill that are listed above. A second clerk must approve it.`,
        `同时为上面列出的没有账单的账期申请补付 ${amount}，须由另一位财务批准。`,
      ),
    advice: {
      YEARLY_CYCLE: t(
        'If the lease pays a year in advance, give the station the payment cycle “Yearly in advance”. The partner can then bill the whole year, month by month or in one row that names the period.',
        '如果合同约定按年预付，请把该电站的付款周期改为“年初预付本年”。此后合作方可以一次报送全年账单：逐月列出，或在一行中写明起止月份。',
      ),
      NAME_PERIOD: t(
        'This station’s rent is paid in advance, but a supplementary payment covers only past months. To pay the whole period, do not verify or pay this bill yet. Undo its import, and import the file again with the period in place of the month, such as 2026-10~2027-09; the row is then split. If the partner pushed the bill, ask for one bill for each month.',
        '该电站的租金是预付的，但补付只能支付本月之前的账期。如需支付整期租金，请先不要核对或支付这张账单：撤销它的导入，把该行的账期写成起止月份（例如 2026-10~2027-09）后重新导入，即可按月拆分。如果是合作方通过接口报送的，请对方改为逐月报送。',
      ),
    },
  },
  allBySide: {
    PARTNER: t('Use the partner’s amount for differing bills…', '全部按合作方金额…'),
    PLATFORM: t('Use our amount for differing bills…', '全部按我方金额…'),
  },
  paidSoFar: (amount: string) =>
    t(
      `${amount} has already been paid. If the verified amount is higher, the difference becomes payable. If it is lower, the difference is recorded as an overpayment.`,
      `已付 ${amount}。核定金额更高则补付差额，更低则记为多付。`,
    ),
  ourAmountAbout: t(
    'We pay the rent stated in our own bill. The deduction and the frozen amount come from our bill if it states them, and otherwise from the partner’s bill. We still pay our amount if the partner sends this month’s bill again.',
    '按我方租金付款。抵扣和冻结金额，我方账单填了的按我方，没填的按合作方。合作方重发该账期后，仍按我方金额。',
  ),
  reasonIsShown: t(
    'The household may see your reason: it is included in the explanation that clerks copy and send to the household.',
    '农户可能看到您填写的原因：它会写入复制给农户的那句话。',
  ),
  oursCounts: t(
    'Each of this partner’s bills states the amount that the partner asks us to pay. We always check that amount against the rent in our own bills. A bill that asks for more than we owe needs a clerk’s approval.',
    '该合作方按拟付租金付款，本就以我方租金为准；拟付超出的账单会待批准。',
  ),
  askedAgain: t('The bill’s amounts have changed since it was paid', '已付款，之后金额有变'),
  deductionStays: t(
    'This deduction was accepted in an earlier verification. It still reduces the rent that we owe, unless our own bill states a lower deduction. To cancel the deduction, verify the bill first and then reject it.',
    '这笔抵扣之前已核对通过，除非我方账单填了更低的抵扣，否则仍然有效。如需撤销，请先核对通过，再改判为不合格。',
  ),
  deductionCounts: t(
    'This bill’s deduction currently reduces the rent that we owe. If you reject the bill, the deduction is no longer subtracted. Payments already made are not affected.',
    '这张账单的抵扣目前有效。改判为不合格后不再计入，已付款项不受影响。',
  ),
  readingAccounts: t('Checking the owners’ accounts…', '正在检查户主账目…'),
  warned: (count: string) =>
    t(
      `Read the warnings about ${counted(count, 'bill')} first. Your verdict also applies to the bills with warnings.`,
      `请先查看以下 ${count} 张账单的提醒，本次结论同样适用于它们。`,
    ),
  firstWarned: (count: string) =>
    t(
      `More than ${count} bills have warnings. Narrow the filter to see the others.`,
      `有提醒的账单超过 ${count} 张，请缩小筛选范围查看其余账单。`,
    ),
  enteredByUs: t('Entered by us', '我方补录'),
  byOurRent: (amount: string) => t(`Based on our rent of ${amount}`, `按我方租金 ${amount}`),
  save: t('Save the verdict', '保存结论'),
  saved: t('The verdict is saved', '已保存核对结论'),
  explanation: t('Partner’s explanation and changes', '合作方的说明和变更'),
  notCompared: t('Not compared with our bill yet.', '还没有与我方账单比对。'),
  lastPush: (time: string) => t(`Last push: ${time}`, `最近一次报送：${time}`),
  nothingChanged: t('That push changed no amounts or details.', '金额和明细都没有变化。'),
  byRule: t('Verified automatically', '按规则自动核对'),
  rejectedBy: {
    CLERK: t('Rejected before', '曾被判为不合格'),
    AUDIT: t('Rejected before by an order’s approver', '曾在审核中被判为不合格'),
  },
  raisedTo: (amount: string) => t(`Adjusted upward to ${amount} by clerks`, `财务已调增至 ${amount}`),
  cutTo: (amount: string) => t(`Adjusted downward to ${amount} by clerks`, `财务已调减至 ${amount}`),
  deductionApproved: (person: string, reason: string) =>
    t(`Deduction approved by ${person}: ${reason}`, `${person} 已批准抵扣：${reason}`),
  despite: t('Verified despite a difference', '带差异核对'),
  rents: (theirs: string, ours: string) =>
    t(`Partner’s rent ${theirs}, ours ${ours}`, `合作方租金 ${theirs}，我方 ${ours}`),
  onlyTheirs: (theirs: string) =>
    t(`Partner’s rent ${theirs}; we have no bill`, `合作方租金 ${theirs}，我方没有账单`),
  includesDiffering: (count: string, amount: string) =>
    t(
      `Includes ${counted(count, 'bill')} verified despite a difference, ${amount} to pay`,
      `其中 ${count} 张账单是带差异核对的，应付 ${amount}`,
    ),
  showOnly: t('Show only these', '只看这些'),
  showAll: t('Show all', '显示全部'),
});

export const deductions = (t: Say) => ({
  exceedPreRent: t('Held: deductions exceed advances', '待批准：抵扣超过预付租金'),
  approve: t('Approve deduction', '批准抵扣'),
  title: t('Approve a deduction that exceeds the advances', '批准超过预付租金的抵扣'),
  about: t(
    'This owner’s total deductions exceed the total rent paid in advance. If you approve, this bill is paid with its deduction subtracted. If the excess grows later, the bill needs approval again.',
    '该户主的累计抵扣超过累计预付租金。批准后，这张账单按抵扣后的金额付款；如果超出的金额变大，账单须重新批准。',
  ),
  deductionAmount: t('Deduction of this bill', '本账单抵扣'),
  totalDeduction: t('Total deductions', '累计抵扣'),
  totalPreRent: t('Total advances', '累计预付租金'),
  excess: t('Excess', '超出'),
  approved: t('Approved. The bill will be payable in a moment.', '已批准，账单即将变为应付。'),
});

export const proposals = (t: Say) => ({
  proposal: t('Proposed amount', '拟付租金'),
  none: t('None', '未填写'),
  inOtherBill: t('Rent paid with another bill', '租金随其他账单支付'),
  paidAsProposed: t(
    'The deduction and the frozen amount are not subtracted from the amount that the partner asks us to pay (the proposed amount).',
    '抵扣和冻结金额不从拟付租金中扣除。',
  ),
  onlyRentCompared: t(
    'Only the rent of this bill is compared with our bill, under the partner’s terms that applied when the bill was last sent.',
    '按报送时的合作方条款，该账单只有租金与我方比对。',
  ),
  notTakenOff: t(
    'Other amounts stated by the partner (not subtracted from the amount that it asks us to pay):',
    '合作方另填的金额，不从拟付租金中扣除：',
  ),
  sum: t('According to our books', '按我方账面计算'),
  opening: t('Opening balance', '期初余额'),
  ourRent: (month: string) => t(`Plus: our rent up to ${month}`, `加：截至${month}的我方租金`),
  noRentDue: t('Plus: our rent (no month is due)', '加：我方租金（还没有到期的账期）'),
  deductions: t('Less: deductions', '减：累计抵扣'),
  paid: t('Less: paid', '减：已付'),
  claimed: t('Less: outstanding on other bills', '减：其他账单待付'),
  available: t('Payable according to our books', '账面可付'),
  rest: t('Outstanding on this bill', '本账单待付'),
  excess: t('Excess', '超出我方账面'),
  sinceChange: (month: string) =>
    t(
      `Only the months from ${month} onwards are included. Earlier months had another owner or project company.`,
      `只计算${month}起的账期。此前是另一位户主或另一个项目公司。`,
    ),
  untilDivided: t('Held until the payment is split', '待分开支付'),
  cutInstead: t(
    'To pay only the amount owed, make a downward adjustment instead: choose “Adjust or split” in the list of bills, or “Decide” on the household’s page.',
    '如只付应付的金额，请改用调减：在账单列表点“调减或分开支付”，或在户主页面点“处理”。',
  ),
  crossesPeriods: (amount: string) =>
    t(
      `${amount} of this bill is rent of another owner or project company. Split the payment, or ask the partner to request a separate payment for each month`,
      `其中 ${amount} 涉及其他户主或项目公司的租金，请分开支付，或请合作方按账期分开填写拟付租金`,
    ),
  early: t('Not due yet', '尚未到期'),
  comingRent: t(
    'The amount that is not due yet is rent for later months of the payment cycle. Once those months are due, it needs no approval. If you approve now, it is paid early.',
    '尚未到期的金额要用截止账期之后的我方租金支付，到期后不必批准。现在批准，就是提前支付。',
  ),
  exceedsAndEarly: (excess: string, early: string) =>
    t(
      `Exceeds our books by ${excess}; a further ${early} is not due yet`,
      `超出我方账面 ${excess}，另有 ${early} 尚未到期`,
    ),
  exceedsBy: (amount: string) => t(`Exceeds our books by ${amount}`, `超出我方账面 ${amount}`),
  dueIn: (month: string) => t(`Due in ${month}`, `${month}起可以付款`),
  dueWithOurBill: t(
    'The partner’s bill becomes due once we have our own bill for this month',
    '我方有了该账期的账单后可以付款',
  ),
  approve: t('Approve payment', '批准付款'),
  chosen: (count: string) => t(`Approve the ${count} selected…`, `批准所选的 ${count} 张…`),
  oneTitle: (household: string, month: string) =>
    t(`Approve the bill of ${household} for ${month}`, `批准 ${household} ${month}的账单`),
  manyTitle: (count: string) =>
    t(`Approve ${count} bills that are held or not due`, `批准 ${count} 张超额或未到付款期的账单`),
  about: t(
    'An approved bill is payable immediately. The approver of the payment order sees who approved the bill, and why. Your approval lapses if the bill’s amount, or the amount by which it exceeds our books, increases.',
    '批准后即可付款，付款单的审核人会看到批准人和原因。如果账单金额或超出的金额变大，批准即失效。',
  ),
  tooMany: (count: string) =>
    t(
      `At most ${count} bills can be approved at once. Select fewer.`,
      `每次最多批准 ${count} 张，请少选一些。`,
    ),
  keepsExcess: t('The household keeps the excess', '超出的金额归农户，以后不扣回'),
  keptEffect: t(
    'The excess is added to the station’s opening balance as rent owed, so it does not reduce the payments for other months.',
    '超出的金额会加入期初余额，不影响其他账期。',
  ),
  notKeptEffect: t(
    'If you leave this unticked, the excess is recovered from the station’s other unpaid bills, including earlier ones. Those bills must request that much less, or they also need approval.',
    '不勾选时，该电站的其他未付账单（包括更早的）要少付这笔钱，否则也须批准。',
  ),
  approved: (count: string) => t(`${counted(count, 'bill')} approved`, `已批准 ${count} 张账单`),
  leftOut: (approved: string, count: string) =>
    t(`${approved} approved, ${count} left out`, `已批准 ${approved} 张，以下 ${count} 张未批准`),
  close: t('Close', '知道了'),
  approvedExcess: t('Excess approved', '批准超额付款'),
  approvedEarly: t('Approved before it was due', '批准提前付款'),
  keptExcess: (amount: string) =>
    t(`Exceeds our books by ${amount}, which the household keeps`, `超出我方账面 ${amount}，归农户`),
});
