/** Texts for our stations, project companies and station mappings. */
import { PARTNERS_CYCLE_WORD, PAYMENT_CYCLE_WORDS } from '../../../src/domain/ledger/term-words.ts';
import { monthRangeText } from '../../../src/domain/month.ts';
import type { Language } from '../../../src/domain/text.ts';
import { wordsIn } from '../../../src/domain/words.ts';
import { counted } from '../texts/counted.ts';
import type { Say } from '../texts/say.ts';

const billCount = (count: string) => counted(count, 'bill');

export const ownStations = (t: Say) => ({
  title: t('Households', '农户'),
  about: t(
    'Each station with its owner, partner and payee. Open a household to see its rent, record a change or stop its payments.',
    '每个电站的户主、合作方和收款账户。点击户主查看租金、办理变更或止付。',
  ),
  cases: {
    NO_PARTNER: t('No partner', '没有合作方'),
    NO_PAYEE: t('No account', '没有收款账户'),
    PAYEE_WAITING: t('Account awaiting approval', '账户待批准'),
    PAYEE_HELD: t('Account on hold', '账户已止付'),
    STOPPED: t('Stopped', '电站已止付'),
    INCOMPLETE: t('Not mapped', '缺少我方电站'),
  },
  someIncomplete: t(
    'Some partners’ stations are not mapped to any of our stations, so their bills cannot be compared or paid.',
    '有些合作方的电站还没有对应的我方电站，其账单无法比对和付款。',
  ),
  showThem: t('Show them', '查看'),
  search: t('Name, station, phone, ID or card', '姓名/站号/电话/身份证/卡号'),
  ledger: t('Ledger', '台账'),
  maskedLedger: t('Masked ledger', '脱敏台账'),
  empty: t(
    'There are no stations yet. Import a file, or create them one by one.',
    '还没有电站。可以从文件导入，也可以逐个新建。',
  ),
  nothingFound: t('Nothing matches', '没有符合条件的结果'),
  importFile: t('Import stations', '导入电站'),
  mappings: t('Station mappings', '站号对照'),
  stationNo: t('Our station number', '我方站号'),
  household: t('Household', '户主姓名'),
  name: t('Station name', '电站名称'),
  optional: t('Optional', '可不填'),
  id: t('Our station id', '我方电站ID'),
  idHint: t(
    'Optional: the numeric id that your own platform has. Otherwise one is generated.',
    '可不填。仅当贵司自有平台已有编号（数字）时填写，否则自动生成。',
  ),
  company: t('Project company', '项目公司'),
  companyHint: t(
    'New station mappings use this project company by default. While the station has neither bills nor a payee, its existing mappings follow a change.',
    '新的站号对照默认使用此项目公司；电站尚无账单和收款账户时，已有的站号对照随之更改。',
  ),
  partners: t('Partners and their numbers', '合作方及其站号'),
  rentPlan: {
    ENDING: t('Rent plan ends within three months', '租金计划三个月内到期'),
    NO_PARTNER: t('Rent plan without a partner', '有租金计划，没有合作方'),
  },
  create: t('Create station', '新建电站'),
  change: t('Change', '更改'),
  changeTitle: (stationNo: string) => t(`Change station ${stationNo}`, `更改电站 ${stationNo}`),
  created: t('The station was created.', '电站已新建。'),
  companies: {
    title: t('Project companies', '项目公司'),
    about: t(
      'The companies to which our stations belong. An import of stations creates a company for each new name.',
      '电站所属的项目公司。导入电站时，新名称会自动建为项目公司。',
    ),
    search: t('Name or id', '名称或编号'),
    empty: t(
      'There are no project companies yet. Import your stations, or create a company here.',
      '还没有项目公司。导入电站时会一并建立，也可以在此新建。',
    ),
    name: t('Name', '名称'),
    id: t('Project company id', '项目公司编号'),
    stations: t('Stations', '电站数'),
    mappings: t('Mappings', '站号对照数'),
    create: t('Create project company', '新建项目公司'),
    rename: t('Rename', '更名'),
    renameTitle: (name: string) => t(`Rename “${name}”`, `更改“${name}”的名称`),
    renameAbout: t(
      'All stations and mappings of this company will show the new name.',
      '该项目公司的所有电站和站号对照都将显示新名称。',
    ),
    created: t('The project company was created.', '项目公司已新建。'),
    choose: t('Choose one, or type a new name', '选择，或输入新名称'),
    createNamed: (name: string) => t(`Create the project company “${name}”`, `新建项目公司“${name}”`),
  },
});

export const mappingForms = (t: Say, language: Language) => ({
  stationNo: t('Partner’s station number', '合作方站号'),
  stationId: t('Partner’s station id', '合作方电站编号'),
  stationIdHint: t('Optional', '可不填'),
  platformStation: t('Our station', '我方电站'),
  platformStationHint: t('Type the beginning of our station number', '输入我方站号的开头'),
  nothingFound: t('No station number starts with this text', '没有以此开头的电站'),
  moreFound: t('There are more; type more of the number', '还有更多，请继续输入'),
  mappedTo: (stations: string) => t(`already mapped: ${stations}`, `已关联：${stations}`),
  companyHint: t(
    'If you leave this empty, the project company of our station is used.',
    '留空则使用我方电站的项目公司。',
  ),
  companyMissing: t(
    'Choose a project company: our station has none.',
    '该我方电站没有项目公司，请选择一个。',
  ),
  from: t('First month', '生效月份'),
  to: t('Last month', '失效月份'),
  noEnd: t('No end', '无截止'),
  ofMapping: (cycle: string) => t(`This station’s payment cycle: ${cycle}`, `该电站的付款周期：${cycle}`),
  cycles: wordsIn(language, PAYMENT_CYCLE_WORDS),
  partnersCycle: PARTNERS_CYCLE_WORD[language],
  openingBalance: t('Opening balance', '期初余额'),
  openingBalanceHint: t(
    'Rent that is not recorded in Rooftally, less the related payments and deductions. This amount is added to the owner’s balance. A negative amount means that the owner has been overpaid.',
    '未录入本系统的租金，减去相应的付款和抵扣。计入户主的余额；负数视为已多付。',
  ),
  noBalance: t(
    'Enter an amount with at most two decimals, such as -120.50 or 0.',
    '请输入最多两位小数的金额，例如 -120.50 或 0。',
  ),
  household: t('Household', '户主姓名'),
  create: t('Create mapping', '新建站号对照'),
  createAbout: t(
    'Registers a station of a partner. Its bills are accepted from then on.',
    '登记合作方的一个电站，之后其账单会被接收。',
  ),
  complete: t('Complete', '补全'),
  completeTitle: (station: string) =>
    t(`Which of our stations is the partner’s station ${station}?`, `电站 ${station} 对应哪个我方电站？`),
  completeAbout: t(
    'Once the mapping is complete, the bills of this station can be compared with ours and paid. Check the choice carefully: it cannot be changed once there are bills.',
    '补全后，该电站的账单可以与我方账单比对并付款。请检查无误：有账单后不能再更改。',
  ),
  correct: t('Correct', '更正'),
  correctTitle: (station: string) =>
    t(`Correct the mapping of station ${station}`, `更正电站 ${station} 的站号对照`),
  correctAbout: t(
    'Only the fields that you edit are changed. A partner’s station that has bills cannot be mapped to a different station of ours.',
    '只更改填写的内容。已有账单的电站不能改为关联到其他我方电站。',
  ),
  end: t('End', '终止'),
  endTitle: (station: string) => t(`End the mapping of station ${station}`, `终止电站 ${station} 的站号对照`),
  endAbout: t(
    'The month that you choose is the last bill month. Later bills are refused, and no longer counted as missing.',
    '所选月份是最后一个账期。之后的账单会被拒收，也不再视为缺报。',
  ),
  lastMonth: t('Last bill month', '最后账期'),
  leftUnpaid: {
    decideAfterwards: t(
      'If no other partner takes the station over, a clerk must decide whether the owner pays this back. After the mapping has ended, the household’s page asks for that decision.',
      '如果没有其他合作方接手该电站，须由财务决定户主是否退回这笔钱。终止后，农户页面会提示处理。',
    ),
    handedOver: t(
      'The owner keeps this rent. The new partner’s bills for these months will be held, so that they are not paid twice.',
      '这笔租金仍归户主。新合作方这些账期的账单会被拦下，以免重复支付。',
    ),
    none: t('All rent up to this month is paid.', '截至该账期的租金均已付清。'),
    some: (amount: string, month: string) =>
      t(
        `${amount} of rent is unpaid, from ${month} on. This rent is still owed after the mapping ends.`,
        `自${month}起还有 ${amount} 租金未付，终止后仍然应付。`,
      ),
    unasked: (amount: string) =>
      t(
        `${amount} of this rent is not requested by any bill. The partner must send a bill for it, or a clerk must decide how to settle it.`,
        `其中 ${amount} 没有账单申请付款，须由合作方补报，或由财务处理。`,
      ),
  },
  overlapChoice: t('How do you want to continue?', '如何继续？'),
  endOther: (partner: string, station: string, month: string) =>
    t(
      `End the mapping of ${partner}, station ${station}, after ${month}`,
      `将${partner}电站 ${station} 的站号对照终止于 ${month}`,
    ),
  allowBoth: t(
    'Both mappings are correct: allow payments to both partners (give a reason)',
    '两条对照都正确：允许向两个合作方付款（请说明原因）',
  ),
  otherMonths: t('I will change the months above', '我在上面更改月份'),
  refusals: {
    MAPPING_OVERLAP: t(
      (others) =>
        `In the same months our station is also mapped to ${others}. Two partners could be paid for the same roof.`,
      (others: string) => `该我方电站在相同月份还关联到：${others}。同一屋顶可能会向两个合作方付款。`,
    ),
    overlapWith: (partner: string, station: string, from: string, to: string | null) =>
      t(
        `station ${station} of ${partner} (${to === null ? `since ${from}` : monthRangeText(from, to).en})`,
        `${partner}的电站 ${station}（${to === null ? `${from}起` : monthRangeText(from, to).zh}）`,
      ),
    MAPPING_HAS_BILLS: t(
      'This station has bills, so it cannot be mapped to a different station of ours. If its number is wrong or was swapped, use “Change number”. If the partner has no such station, also end this mapping. You can then map the number to the correct station.',
      '该电站已有账单，不能改为关联到其他我方电站。如果站号填错或两个电站填反，请使用“更改站号”；如果该电站不属于此合作方，还须终止此站号对照。之后即可把原站号用于正确的我方电站。',
    ),
    MAPPING_HAS_OPEN_BILLS: t(
      (months) =>
        `This station has unpaid bills in ${months}, so the mapping must include these months. Pay the bills first, or reject them.`,
      (months: string) =>
        `该电站在 ${months} 还有未付账单，站号对照必须包含这些月份。请先付清，或将其判为不合格。`,
    ),
    PLATFORM_STATION_TAKEN: t(
      (station) =>
        `Station ${station} of this partner is already mapped to this station of ours. If the station returns to this partner, enter the number ${station}. If the partner has renumbered it, use “Change number” there.`,
      (station: string) =>
        `该合作方的电站 ${station} 已关联到此我方电站。如果电站回归此合作方，请填写站号 ${station}；如果合作方换了站号，请在该电站使用“更改站号”。`,
    ),
    CHANGED_MEANWHILE: t(
      'Somebody has just changed the opening balance. Close this dialog, reload the page, and check it again.',
      '期初余额刚被其他人更改。请关闭此窗口，刷新页面后重新检查。',
    ),
    REASON_NEEDED: t(
      'This change concerns existing bills. Please give a reason.',
      '此更改涉及已有账单，请填写原因。',
    ),
  },
  waiting: (bills: string, amount: string) =>
    t(
      `${billCount(bills)} (${amount}) ${bills === '1' ? 'waits' : 'wait'} for this mapping.`,
      `${bills} 张账单（${amount}）在等待此站号对照。`,
    ),
  waitingAbout: t(
    'These bills were saved, but could not be compared with ours while the station mapping was incomplete. You can retry them now.',
    '它们已存入系统，但没有我方电站就无法比对。现在可以重试。',
  ),
  retry: t('Retry these bills', '重试这些账单'),
  retried: (bills: string) =>
    t(
      `${billCount(bills)} ${bills === '1' ? 'is' : 'are'} being processed again.`,
      `${bills} 张账单正在继续处理。`,
    ),
  retryFailed: t(
    'The bills could not be processed. The station’s page shows the reason.',
    '账单仍未通过。原因见电站页面。',
  ),
  stillRunning: t('Processing is still running. Check again in a moment.', '处理仍在进行，请稍后查看。'),
  pushAgain: (bills: string, amount: string) =>
    t(
      `${billCount(bills)} (${amount}) ${bills === '1' ? 'was' : 'were'} refused because the station was not registered. Ask the partner to push again.`,
      `${bills} 张账单（${amount}）因电站当时未登记而被拒收。请合作方重新报送。`,
    ),
  mapped: (station: string) => t(`Station ${station} is mapped.`, `电站 ${station} 已关联。`),
  noneWaiting: t('No bills were held up by this station mapping.', '没有账单在等待此站号对照。'),
  toStation: t('See the station', '查看电站'),
});

export const stationHistory = (t: Say) => ({
  open: t('Move or correct', '划转／更正'),
  confirm: t('Confirm the change', '确认变更'),
  title: (stationNo: string) =>
    t(`Owner and project company of station ${stationNo}`, `电站 ${stationNo} 的户主与项目公司`),
  done: t('The change is recorded.', '变更已登记。'),
  onlyCorrects: t(
    'The household or project company can be replaced here only while the station has neither bills nor a payee. If the house was sold, use “Sale, death or card”. To correct a mistake, or if the station moved to another company, use “Move or correct”.',
    '只有电站尚无账单和收款账户时，才能在这里更换户主或项目公司。房屋过户请用“过户／去世／换卡”，更正错误或电站划转请用“划转／更正”。',
  ),
  subject: t('What changes?', '变更什么？'),
  subjects: { OWNER: t('Owner', '户主'), COMPANY: t('Project company', '项目公司') },
  allPartners: t('All partners', '所有合作方'),
  notMapped: t(
    'The station has no mapping yet, so no month has a project company. Change its default company instead.',
    '该电站还没有站号对照，没有账期属于任何项目公司。请直接更改电站的默认项目公司。',
  ),
  noName: t('(no name)', '（未登记）'),
  period: (name: string, from: string | null) =>
    t(from === null ? name : `${name} (from ${from})`, from === null ? name : `${name}（${from}起）`),
  soFar: (periods: string) => t(`Recorded so far: ${periods}`, `目前的登记：${periods}`),
  action: t('Type of change', '是哪种情况？'),
  actions: {
    OWNER: {
      CORRECT: t('Correct a mistake: a name or a first month is wrong', '更正错误：姓名或起始账期登记有误'),
      TAKE_BACK: t('Undo: the change of owner did not happen', '撤销变更：这次过户没有发生'),
    },
    COMPANY: {
      NEW: t(
        'Change from a given month: the station has moved to another company',
        '自某账期起变更：电站划转到另一家公司',
      ),
      CORRECT: t(
        'Correct a mistake: a company or a first month is wrong',
        '更正错误：公司或起始账期登记有误',
      ),
      TAKE_BACK: t('Undo: the move did not happen', '撤销变更：这次划转没有发生'),
    },
  },
  which: t('Period', '哪一条登记'),
  fromMonth: t('First month', '起始账期'),
  newOwnerElsewhere: t(
    'For a sale or a death, a clerk chooses “Sale, death or card” on the household’s page.',
    '房屋出售或户主去世，请财务在农户页面点“过户／去世／换卡”。',
  ),
  rightName: t('Correct name', '正确的姓名'),
  formerName: t('Former owner', '原户主姓名'),
  formerNameHint: t(
    'Fill this in only if the name recorded so far is not the former owner’s.',
    '仅当目前登记的不是原户主时填写。',
  ),
  unchanged: t('This is recorded already.', '目前的登记已是如此，无需变更。'),
  noMonths: t(
    'No existing bill moves to another owner or project company. Each future bill belongs to the owner and project company recorded for its month.',
    '现有账单的归属不变。以后的账单按其账期归属。',
  ),
  summary: (moving: number, staying: number) =>
    t(
      `Unpaid months that are reassigned: ${moving}.${staying === 0 ? '' : ` Months that do not change: ${staying}.`}`,
      `${moving} 个未付账期随之变更${staying === 0 ? '' : `，${staying} 个账期保持不变`}。`,
    ),
  paidToOtherOwner: (amount: string) =>
    t(
      `After this change, ${amount} of rent counts as paid to the wrong owner. A clerk must resolve this under “Owners’ accounts”.`,
      `变更后，共有 ${amount} 租金属于“付给了其他户主”，须由财务人员在“户主账目”中处理。`,
    ),
  keptAbout: t(
    'Months that are already paid or in a payment order are not reassigned, unless the payment later fails or is returned, or the order is voided. If the partner’s terms are “Pay to payees” and the order’s payment list has not been generated yet, these months will be left off the list.',
    '已在付款单中或已付的账期不变；如果之后付款失败、作废或退票，再按新的登记归属。按收款账户付款时，若其付款单尚未生成付款清单，这些账期不会列入清单。',
  ),
  payeeStopped: (holder: string, lastFour: string) =>
    t(
      `The account of ${holder} that ends in ${lastFour} would get a former owner’s rent. Nothing is paid to it until another clerk lifts the hold or approves the account. If it is the wrong account, enter the former owner’s own account.`,
      `${holder}尾号 ${lastFour} 的账户会收到原户主的租金，因此在另一位财务解除止付或批准之前不会向它付款。如账户不对，请录入原户主本人的账户。`,
    ),
  payeeUnclear: (holder: string, lastFour: string) =>
    t(
      `After this change, the account of ${holder} that ends in ${lastFour} belongs to no owner, and nothing is paid to it. Enter it again for the right owner on the station’s page, and have another clerk approve it. A former owner with unpaid rent needs a bank account too.`,
      `变更后，${holder}尾号 ${lastFour} 的账户不属于任何户主，不会再向它付款。请随后在电站页面的“收款账户”中为正确的户主重新录入，并请另一位财务批准。原户主如有未付租金，也需要收款账户。`,
    ),
  months: t('Affected months', '涉及的账期'),
  rent: t('Rent', '租金'),
  states: {
    UNPAID: t('Unpaid', '未付'),
    IN_ORDER: t('In an order', '在付款单中'),
    PARTLY_PAID: t('Partly paid', '部分已付'),
    PAID: t('Paid', '已付'),
  },
  stays: (name: string) => t(`stays with ${name}`, `仍为${name}`),
  restMoves: (before: string, after: string) =>
    t(
      `paid to ${before}; the outstanding amount goes to ${after}`,
      `已付部分仍为${before}，余额付给${after}`,
    ),
});

export const stationNumbers = (t: Say) => ({
  change: t('Change number', '更改站号'),
  title: (station: string) =>
    t(`Change the partner’s number of station ${station}`, `更改电站 ${station} 的合作方站号`),
  about: t(
    'Only the number changes: the station keeps its bills and payments. Nothing is paid twice.',
    '更改后仍是同一个电站，账单和付款记录都保留，不会重复付款。',
  ),
  former: t('Former numbers', '曾用站号'),
  before: (station: string, month: string) =>
    t(`Former number ${station}: before ${month}`, `曾用站号 ${station}：${month}之前`),
  mistaken: (station: string) => t(`Entered by mistake: ${station}`, `曾误填为 ${station}`),
  kind: t('What kind of change is it?', '这是哪种更改？'),
  correct: t('Correct a mistake: the present number is wrong', '更正错误：现在的站号填错了'),
  newFrom: t(
    'Change from a given month: the partner has renumbered the station',
    '自某月起变更：合作方换了新站号',
  ),
  takeBack: (station: string) =>
    t(`Undo the last change, and return to ${station}`, `撤销上次变更，恢复为 ${station}`),
  newNo: t('New number', '新站号'),
  fromMonth: t('Effective from', '变更起始账期'),
  takenBack: t('The last change of the station number will be undone.', '上次的站号变更将被撤销。'),
  unpaid: (station: string, months: readonly string[]) =>
    t(
      `These unpaid months get the number ${station}: ${months.join(', ')}.`,
      `以下未付账期将使用站号 ${station}：${months.join('、')}。`,
    ),
  noneUnpaid: t('No unpaid month is affected.', '不涉及未付账期。'),
  kept: (months: readonly string[]) =>
    t(
      `These months are paid or in an order. Their amounts and existing payment lists do not change: ${months.join(', ')}.`,
      `以下账期已付或已在付款单中，金额和已生成的付款清单不变：${months.join('、')}。`,
    ),
  changed: t('The number was changed.', '站号已更改。'),
  separator: t('; ', '；'),
  absentMonths: t('Months not with this partner', '不属于该合作方的账期'),
  returns: (lastMonth: string, month: string) =>
    t(
      `The station was with this partner until ${lastMonth}, and returns in ${month}. Its earlier months, bills and project company do not change.`,
      `该电站在${lastMonth}及之前属于此合作方，将自${month}起回归。以前的账期、账单和项目公司保持不变。`,
    ),
});
