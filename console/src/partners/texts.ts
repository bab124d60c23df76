/** Texts for partners, their terms and their API keys. */
import { type PaymentCycle, partsOfCycle } from '../../../src/domain/ledger/payment-terms.ts';
import { monthNameOf } from '../../../src/domain/ledger/term-words.ts';
import { counted } from '../texts/counted.ts';
import type { Say } from '../texts/say.ts';

export const partners = (t: Say) => ({
  title: t('Partners', '合作方'),
  about: t(
    'The companies that send us bills, and the terms agreed with them.',
    '报送账单的公司，以及与其约定的条款。',
  ),
  empty: t('No partner matches these filters.', '没有符合条件的合作方。'),
  search: t('Name, code or id', '名称、代码或编号'),
  onlyPaused: t('Only paused', '仅看已暂停'),
  name: t('Partner', '合作方'),
  state: t('State', '状态'),
  paused: t('Paused', '已暂停'),
  working: t('Active', '正常'),
  paidBy: t('Payment', '付款'),
  stations: t('Stations', '电站'),
  incomplete: (count: string) => t(`${count} not mapped`, `${count} 个未关联`),
  keys: t('Valid keys', '有效密钥'),
  noKey: t('No key', '无密钥'),
  lastPush: t('Last push', '最近报送'),
  neverPushed: t('Never', '从未报送'),
  create: t('Create partner', '新建合作方'),
  createAbout: t(
    'Only the name is required. Spell it as in your file of stations. By default, we pay the rent in the partner’s bills into the households’ bank accounts.',
    '只需填写名称，写法与电站台账一致。默认由我方按账单租金付款，付至户主的收款账户。',
  ),
  moreTerms: t('Code and other terms', '代码和其他条款'),
  unknown: {
    title: t(
      'The file names partners that do not exist yet. How are their households paid?',
      '文件中有尚未建立的合作方。怎样给它们的农户付款？',
    ),
    about: t(
      'Create them, and their stations can be imported. If a name is another spelling of an existing partner, untick it and correct the file.',
      '新建后，它们的电站即可导入。如果是已有合作方的另一种写法，请取消勾选并改正文件。',
    ),
    none: t(
      'Neither the file nor the upload names a partner, so these stations can get no bills yet. To change that, upload the file again and choose the partner.',
      '文件中没有“合作方”一列，上传时也未选择合作方。这样导入的电站还收不到账单；如需收账单，请选择合作方后重新上传。',
    ),
    create: t('Create these partners', '新建这些合作方'),
    basis: t(
      'Besides the month’s rent, do the partner’s bills state a separate amount to pay this time (a proposed amount)?',
      '它的账单写不写本次付多少（拟付租金）？',
    ),
    bases: {
      RENT: t('No: pay the rent', '不写，按租金付'),
      PROPOSAL: t('Yes: pay the proposed amount', '写，按拟付租金付'),
    },
    cycle: t('How often is the rent paid?', '多久付一次？'),
    rowsFirst: t(
      'If the file states a payment cycle for a station, that cycle is used. The cycle chosen here applies to all other stations.',
      '文件中写明付款周期的电站，以文件为准；这里的周期用于其他电站。',
    ),
    monthly: t('Each month', '每月'),
  },
  id: t('Partner id', '合作方编号'),
  idHint: t(
    'Optional: the number of the organisation in your master data. Otherwise one is generated.',
    '可不填。公司主数据中的机构编号（数字）；不填则自动生成。',
  ),
  code: t('Organisation code', '机构代码'),
  codeHint: t(
    'Optional. Letters, digits, _ or -, for example QINGGENG. Code and id cannot be changed later.',
    '可不填。字母、数字、_ 或 -，例如 QINGGENG。代码和编号以后不能更改。',
  ),
  fullName: t('Name', '名称'),
  versioned: t('Every bill must have a version number (dataVersion)', '每张账单必须带版本号（dataVersion）'),
  ofCode: (code: string, id: string) => t(`Code ${code} · id ${id}`, `代码 ${code} · 编号 ${id}`),
  terms: t('Terms', '条款'),
  changeFlow: t('Change who pays', '更改付款方'),
  changeTolerance: t('Change tolerance', '更改容差'),
  changeCaps: t('Change concurrency', '更改并发数'),
  since: t('Created', '创建时间'),
  versions: t('Version numbers of bills', '账单版本号'),
  versionsNeeded: t('Required', '必须提供'),
  versionsNone: t('Not needed', '不需要'),
  seePushes: t('Pushes', '查看报送'),
  seeStations: t('Station mappings', '查看站号对照'),
  seeBills: t('Bills', '查看账单'),
  flow: t('Who pays the households', '由谁向农户付款'),
  flows: {
    ENABLED: t('We pay', '由我方付款'),
    DISABLED: t('The partner pays', '由合作方付款'),
    NONE: t('Not decided', '尚未确定'),
  },
  flowChange: {
    ENABLED: {
      title: (stations: string, amount: string) =>
        t(
          `${amount} of due or billed rent at ${counted(stations, 'station')} would become owed by us`,
          `${stations} 个电站已到期或已出账单的租金 ${amount} 将变为我方应付`,
        ),
      about: t(
        'The change applies to all months, and Rooftally does not know what the partner has paid. Import the partner’s payments as earlier payments, also for the current month. Otherwise this rent may be paid twice.',
        '此设置对所有账期生效，而系统不知道合作方已付了哪些。请将合作方已付的款项（含本月）作为历史付款导入，否则可能重复付款。',
      ),
      confirm: (amount: string) =>
        t(
          `Until those payments are imported, ${amount} counts as unpaid`,
          `已知晓：导入历史付款之前，${amount} 视为未付`,
        ),
    },
    DISABLED: {
      title: (stations: string, amount: string) =>
        t(
          `We would no longer pay ${amount} of unpaid rent at ${counted(stations, 'station')}`,
          `${stations} 个电站的未付租金 ${amount} 将不再由我方支付`,
        ),
      about: t(
        'The change applies to all months, so this rent leaves What we owe, even if its bills are verified. Failed transfers and the rest of partly paid months stay listed, and are not in this sum. Pay first what is still ours to pay.',
        '此设置对所有账期生效，即使账单已核对，这些租金也不再列入应付农户租金。转账失败的租金和已付一部分的账期仍会列出，不计入此金额。应由我方支付的，请先付清。',
      ),
      confirm: (amount: string) =>
        t(`The partner has agreed to pay ${amount}`, `合作方已同意支付这 ${amount}`),
    },
    settleFirst: {
      title: t('Settle these amounts first', '请先处理以下款项'),
      about: t(
        'After the change, no bill can be verified, and we have no later rent from which to recover a debt.',
        '更改之后无法再核对账单，我方也无法从以后的租金中扣回欠款。',
      ),
      ownersOwe: t('Owners owe us', '户主应退'),
      mayOwe: t('Undecided: we may owe', '差异待定：可能应补付'),
      mayBeOverpaid: t('Undecided: we may have overpaid', '差异待定：可能多付'),
      link: t('Open What we owe', '查看应付农户租金'),
      confirm: t('Change although these amounts are open', '已知晓这些款项尚未处理，仍要更改'),
    },
    months: t('Affected months', '受影响的账期'),
    nothing: t('No unpaid rent is affected.', '没有未付租金受到影响。'),
    importFirst: t('Import earlier payments first', '先导入历史付款'),
    openOrders: t(
      'The partner has open payment orders. Record their bank results or void them first.',
      '该合作方还有未完成的付款单。请先录入银行结果，或将其作废。',
    ),
  },
  flowEffects: {
    ENABLED: t(
      'Verified bills become payable. The payable amounts of all stations of this partner are calculated again in the background.',
      '已核对的账单将变为应付。系统会在后台重新计算该合作方全部电站的应付金额。',
    ),
    DISABLED: t(
      'We no longer pay the bills of this partner: their payable amounts become 0. Payments that were made stay as they are. All stations are calculated again in the background.',
      '该合作方的账单不再由我方付款，应付金额变为 0。已经付出的款项不变。系统会在后台重新计算全部电站。',
    ),
    NONE: t(
      'New bills are not compared with ours until it is decided who pays. The payable amounts of existing bills do not change.',
      '新报送的账单会停在比对之前，直到确定由谁付款。已有账单的应付金额不变。',
    ),
  },
  tolerance: t('Tolerance', '容差'),
  toleranceAbout: {
    RENT: t(
      'The partner’s bill and ours count as equal if none of their amounts differ by more than the tolerance.',
      '合作方账单与我方账单的每项金额相差不超过容差时，视为一致。',
    ),
    PROPOSAL: t(
      'The partner’s bill and ours count as equal if rent, deduction and frozen amount each differ by no more than the tolerance.',
      '合作方账单与我方账单的租金、抵扣和冻结金额相差都不超过容差时，视为一致。',
    ),
  },
  toleranceEffect: t(
    'The new tolerance is used from now on. Existing differences stay as they are until their bill is pushed or changed again.',
    '从现在起的比对使用新容差。已有差异保持不变，直到其账单再次报送或更改。',
  ),
  toleranceWrong: t('Enter an amount such as 0.50', '请输入金额，例如 0.50'),
  verdicts: t('Verification', '核对方式'),
  changeVerdicts: t('Change verification', '更改核对方式'),
  verdictsByHand: t('A clerk verifies each bill after each push', '每次报送后都由财务核对'),
  verdictsEffect: t(
    'The new setting takes effect the next time that the partner pushes a bill or our own bill changes. Existing verification results do not change. Every payment order still needs a person’s approval.',
    '从下一次报送或我方账单变更起生效，已有的核对结果不变。付款单仍须人工审核。',
  ),
  keepsVerdicts: t(
    'A bill that is pushed again unchanged keeps its verification result',
    '重新报送但内容未变的账单保留核对结果',
  ),
  autoVerify: t(
    'Bills that equal ours exactly are verified automatically',
    '与我方账单完全一致的账单自动核对',
  ),
  autoVerifyUpTo: {
    RENT: t(
      (amount) => `Bills that equal ours exactly are verified automatically, up to a rent of ${amount}`,
      (amount: string) => `与我方账单完全一致、租金不超过 ${amount} 的账单自动核对`,
    ),
    PROPOSAL: t(
      (amount) =>
        `Bills with exactly our rent, deduction and frozen amount are verified automatically, if the partner asks us to pay no more than ${amount}`,
      (amount: string) => `租金、抵扣和冻结金额与我方完全一致、拟付租金不超过 ${amount} 的账单自动核对`,
    ),
  },
  autoVerifyLimit: {
    RENT: t('Maximum rent for automatic verification (¥)', '自动核对的租金上限 (¥)'),
    PROPOSAL: t('Maximum proposed amount for automatic verification (¥)', '自动核对的拟付租金上限 (¥)'),
  },
  autoVerifyAbout: t(
    'The limit applies to each bill. A bill that was rejected or paid before is never verified automatically.',
    '按每张账单计。曾不合格或曾付款的账单不会自动核对。',
  ),
  autoVerifyWrong: t('Enter an amount such as 500', '请输入金额，例如 500'),
  caps: t('Concurrency', '并发数'),
  capsAbout: t(
    'How many of this partner’s jobs can run at the same time in each processing stage.',
    '同时处理该合作方多少项工作，按处理阶段设置。',
  ),
  capsEffect: t(
    'With a higher number large pushes are done sooner, but they use more of the processing capacity shared by all partners. If you lower a number, the work that is running is finished first. An empty field means the default.',
    '数值越大，大批报送完成得越快，但占用的处理能力也越多。减少时，正在进行的工作会先完成。留空则使用默认值。',
  ),
  capsDefault: t('Default', '默认'),
  apiKeys: t('API keys', 'API 密钥'),
  keysAbout: t(
    'The partner pushes bills with a key. Two keys can be valid at the same time, so that a key can be replaced without an interruption.',
    '合作方用密钥报送账单。最多同时有两个有效密钥，以便更换时不中断。',
  ),
  keysFull: t(
    'The partner already has two valid keys. Revoke one of them first.',
    '该合作方已有两个有效密钥。请先吊销其中一个。',
  ),
  noKeys: t(
    'This partner has no key yet. A key is needed only if the partner’s system sends bills through the API, not for importing files.',
    '该合作方还没有密钥。用文件导入账单不需要密钥，只有合作方的系统直接报送时才需要。',
  ),
  key: t('Key', '密钥'),
  created: t('Created', '创建时间'),
  valid: t('Valid', '有效'),
  revoked: (time: string) => t(`Revoked ${time}`, `${time} 吊销`),
  signing: t('Signed requests', '请求签名'),
  signings: {
    NONE: t('Not signed', '不签名'),
    OPTIONAL: t('Optional', '可选'),
    REQUIRED: t('Required', '必须'),
  },
  createKey: t('Create key', '新建密钥'),
  createKeyAbout: t(
    'The key is shown only once. Be ready to hand it to the partner in a safe way.',
    '密钥只显示一次。请准备好将其安全地交给合作方。',
  ),
  label: t('Used for', '用途'),
  labelHint: t('For example: production, October 2026', '例如：正式环境，2026 年 10 月'),
  signingEffects: {
    NONE: t('Requests are accepted with the key alone.', '请求只凭密钥验证。'),
    OPTIONAL: t(
      'You also get a signing secret. The partner can try signatures; requests without one are accepted too.',
      '另外生成签名密钥。合作方可以先试用签名，不签名的请求也会接受。',
    ),
    REQUIRED: t(
      'You also get a signing secret. Requests without a signature are refused.',
      '另外生成签名密钥。不签名的请求会被拒绝。',
    ),
  },
  requireSigning: t('Require signatures', '要求签名'),
  requireSigningAbout: t(
    'From now on, requests with this key are refused if they are not signed. Make sure that the partner signs them already.',
    '从现在起，用该密钥发送但未签名的请求会被拒绝。请先确认合作方已能签名。',
  ),
  allowUnsigned: t('Allow unsigned requests', '允许不签名'),
  allowUnsignedAbout: t(
    'Requests with this key are accepted without a signature.',
    '用该密钥发送的请求可以不签名。',
  ),
  revoke: t('Revoke', '吊销'),
  revokeTitle: (label: string) => t(`Revoke the key “${label}”`, `吊销密钥“${label}”`),
  revokeAbout: t(
    'Requests with this key are refused immediately. This cannot be undone.',
    '使用该密钥的请求将立即被拒绝，且无法恢复。',
  ),
  lastKeyAbout: t(
    'This is the only valid key of the partner. Without it the partner cannot push bills until it has a new key.',
    '这是该合作方唯一的有效密钥：吊销后，合作方无法报送账单，直到有新密钥。',
  ),
  newKey: t('New key', '新密钥'),
  shownOnce: t('Copy it now. It is not shown again.', '请现在复制。关闭后无法再次查看。'),
  signingSecret: t('Signing secret', '签名密钥'),
  example: t('Try it', '试用请求'),
  exampleAbout: t(
    'This request only checks a bill and stores nothing. The partner can run it in a terminal.',
    '此请求只检查账单，不保存任何数据。合作方可直接在命令行中运行。',
  ),
  signedExampleAbout: t(
    'Save this as key.json, then run the command. It signs the request.',
    '将以下内容保存为 key.json，然后运行命令。命令会为请求签名。',
  ),
  copy: t('Copy', '复制'),
  copied: t('Copied', '已复制'),
  close: t('I have saved the key', '已安全保存，关闭'),
});

export const paymentTerms = (t: Say) => ({
  basis: t('Payment basis', '付款依据'),
  allowance: t('Rounding allowance', '允许尾差'),
  changeAllowance: t('Change allowance', '更改允许尾差'),
  allowanceAbout: t(
    'If an owner’s total overpayment or underpayment is within this amount, bills are paid as usual and no clerk has to act on the difference.',
    '每位户主累计多付或少付不超过该金额时，账单照常支付，也不列入待办。',
  ),
  allowanceEffect: t(
    'All stations of this partner are checked again. Bills can become payable, or be held for approval.',
    '该合作方的所有电站都会重新检查，账单可能变为待付款或待批准。',
  ),
  comparing: {
    term: t('Amounts compared in proposals', '拟付账单的比对范围'),
    termOn: t('Rent, deduction and frozen amount', '租金、抵扣和冻结金额'),
    termOff: t('Only the rent', '仅租金'),
    switchTerm: {
      on: t('Compare deductions too', '同时比对抵扣'),
      off: t('Compare only the rent', '仅比对租金'),
    },
    termEffects: {
      on: t(
        'Our own bills must then also state their deductions and frozen amounts. The change applies to each bill the next time that the partner pushes it.',
        '此后我方账单也须填写抵扣和冻结金额。每张账单从下次报送起适用。',
      ),
      off: t(
        'A bill then matches ours if the rent is the same, regardless of its deduction or frozen amount. The change applies to each bill the next time that the partner pushes it.',
        '此后无论合作方抵扣或冻结多少，只要租金相同即为一致。每张账单从下次报送起适用。',
      ),
    },
  },
  allowanceWrong: (max: number) =>
    t(`Enter an amount from 0 to ${max}, such as 1.00`, `请输入 0 至 ${max} 的金额，例如 1.00`),
  basisExamples: {
    RENT: t(
      'We pay the rent less the deduction and the frozen amount. For example, if the rent is ¥100 and the deduction is ¥10, we pay ¥90.',
      '支付租金减去抵扣和冻结金额。例如租金 100 元、抵扣 10 元，支付 90 元。',
    ),
    PROPOSAL: t(
      'We pay the amount that the partner requests with each bill (the proposed amount). For example, if the rent is ¥100 a month and three monthly bills request ¥0, ¥0 and ¥300, we pay ¥300 in the third month.',
      '支付合作方填写的拟付租金。例如三个月的租金各 100 元，拟付 0、0、300 元，只在第三个月支付 300 元。',
    ),
  },
  since: (month: string) => t(`, from ${month}`, `（${month}账期起）`),
  changeBasis: t('Change basis', '更改付款依据'),
  changesBasis: (from: string, to: string) => t(`From “${from}” to “${to}”`, `从“${from}”改为“${to}”`),
  basisEffect: t(
    'Bills before the chosen month keep their payment basis. Bills from that month on are compared and calculated again in the background, and some must be verified again.',
    '更早的账单保留原来的付款依据。此后的账单会在后台重新比对和计算，有些需要再次核对。',
  ),
  fromMonth: t('First month', '起始账期'),
  allMonths: t('All months', '全部账期'),
  anyMonth: t(
    'The partner has no payment or order yet, so the payment basis can apply from any month.',
    '该合作方还没有付款或付款单，可以从任何账期起适用。',
  ),
  earliest: (month: string) =>
    t(
      `The new payment basis can start in ${month} at the earliest, because the previous month already has a payment or a payment order.`,
      `最早可从${month}起适用，因为上一个账期已有付款或付款单。`,
    ),
  nothingWithheld: t(
    'This change leaves no unpaid rent without a bill to pay it.',
    '此次更改不会留下累计未付租金。',
  ),
  withheld: (stations: string, amount: string) =>
    t(
      `Unpaid rent of ${amount} at ${counted(stations, 'station')} would be left without a bill to pay it`,
      `${stations} 个电站的累计未付租金 ${amount} 将没有账单可以支付`,
    ),
  withheldAbout: t(
    'With the payment basis “Rent”, each bill pays only its own month, so later bills will not pay this rent. First ask the partner to request payment of this rent with a bill for a month before the change.',
    '按租金付款后，以后的账单不会补付这些租金。请先让合作方将其列入起始账期之前的拟付租金。',
  ),
  onlyLargest: (count: string) =>
    t(`Only the ${count} largest amounts are listed.`, `这里只列出金额最大的 ${count} 个电站。`),
  confirmWithheld: (amount: string) =>
    t(
      `I understand that Rooftally will not pay these ${amount}`,
      `我已知道这 ${amount} 不会通过 Rooftally 支付`,
    ),
  cycle: t('Payment cycle', '付款周期'),
  noCycle: t('No cycle', '不设周期'),
  exampleOf: (cycle: PaymentCycle | null) => exampleOfCycle(cycle, t),
  firstMonth: t('The year begins in', '年度起始月份'),
  monthNames: Array.from({ length: 12 }, (_, at) => monthNameOf(at + 1)).map(({ en, zh }) => t(en, zh)),
  changeCycle: t('Change cycle', '更改付款周期'),
  cycleEffect: t(
    'The new cycle applies to all unpaid bills, and their due dates are recalculated in the background. Stations that have their own payment cycle are not affected.',
    '适用于所有未付的账单，系统会在后台重新计算哪些已到付款期。单独设有付款周期的电站不受影响。',
  ),
});

function exampleOfCycle(cycle: PaymentCycle | null, t: (en: string, zh: string) => string): string {
  const { kind, firstMonthNo } =
    cycle === null ? { kind: 'NONE' as const, firstMonthNo: 1 } : partsOfCycle(cycle);
  const [first, last] = [monthNameOf(firstMonthNo), monthNameOf(firstMonthNo - 1 || 12)];
  const year = {
    en: `${first.en} to ${last.en}`,
    zh: `${first.zh}至${firstMonthNo === 1 ? '' : '次年'} ${last.zh}`,
  };
  return {
    NONE: t(
      'A bill is due once it is verified. September’s rent can be paid in September.',
      '账单核对后即可付款。例如 9 月的租金在 9 月就可以支付。',
    ),
    LAST_MONTH: t('September’s rent is due in October.', '例如 9 月的租金从 10 月起支付。'),
    LAST_QUARTER: t(
      'The rent for July to September is due in October.',
      '例如 7 至 9 月的租金从 10 月起支付。',
    ),
    THIS_QUARTER: t(
      'The rent for July to September is due in September.',
      '例如 7 至 9 月的租金从 9 月起支付。',
    ),
    QUARTER_AHEAD: t(
      'The rent for July to September is due in July. The partner’s bills and our own can be sent in advance.',
      '例如 7 至 9 月的租金从 7 月起支付，双方的账单可以提前送来。',
    ),
    HALF_YEAR: t(
      'The rent for January to June is due in June, and the rent for July to December in December.',
      '1 至 6 月的租金从 6 月起支付，7 至 12 月的从 12 月起支付。',
    ),
    LAST_YEAR: t(
      `The rent for ${year.en} is due in the following ${first.en}.`,
      `${year.zh}的租金从此后的 ${first.zh}起支付。`,
    ),
    THIS_YEAR: t(
      `The rent for ${year.en} is due in ${last.en}.`,
      `${year.zh}的租金从该年度最后一个月起支付。`,
    ),
    YEAR_AHEAD: t(
      `The rent for ${year.en} is due in ${first.en}. The partner’s bills and our own can be sent in advance.`,
      `${year.zh}的租金从该年度第一个月起支付，双方的账单可以提前送来。`,
    ),
    LAST_BILL: t(
      'For example, if our latest bill for a station is for August, the station’s rent up to August is due.',
      '例如某电站的我方账单到 8 月为止，就支付到 8 月的租金。',
    ),
  }[kind];
}
