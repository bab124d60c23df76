/** Chinese texts for our stations, project companies and station mappings. */
import { PARTNERS_CYCLE_WORD, PAYMENT_CYCLE_WORDS } from '../../../src/domain/ledger/term-words.ts';
import { wordsIn } from '../../../src/domain/words.ts';

export const ownStations = {
  title: '农户',
  about: '每个电站的户主、合作方和收款账户。点击户主查看租金、办理变更或止付。',
  cases: {
    NO_PARTNER: '没有合作方',
    NO_PAYEE: '没有收款账户',
    PAYEE_WAITING: '账户待批准',
    PAYEE_HELD: '账户已止付',
    STOPPED: '电站已止付',
    INCOMPLETE: '缺少我方电站',
  },
  someIncomplete: '有些合作方的电站还没有对应的我方电站，其账单无法比对和付款。',
  showThem: '查看',
  search: '站号、户主或名称',
  empty: '还没有电站。可以从文件导入，也可以逐个新建。',
  nothingFound: '没有符合条件的结果',
  importFile: '导入电站',
  mappings: '站号对照',
  stationNo: '我方站号',
  household: '户主姓名',
  name: '电站名称',
  optional: '可不填',
  id: '我方电站ID',
  idHint: '可不填。仅当贵司自有平台已有编号（数字）时填写，否则自动生成。',
  company: '项目公司',
  companyHint: '新的站号对照默认使用此项目公司；已有的不受影响。',
  partners: '合作方及其站号',
  rentPlan: { ENDING: '租金计划三个月内到期', NO_PARTNER: '有租金计划，没有合作方' },
  create: '新建电站',
  change: '更改',
  changeTitle: (stationNo: string) => `更改电站 ${stationNo}`,
  created: '电站已新建。',

  companies: {
    title: '项目公司',
    about: '电站所属的项目公司。导入电站时，新名称会自动建为项目公司。',
    search: '名称或编号',
    empty: '还没有项目公司。导入电站时会一并建立，也可以在此新建。',
    name: '名称',
    id: '项目公司编号',
    stations: '电站数',
    mappings: '站号对照数',
    create: '新建项目公司',
    rename: '更名',
    renameTitle: (name: string) => `更改“${name}”的名称`,
    renameAbout: '该项目公司的所有电站和站号对照都将显示新名称。',
    created: '项目公司已新建。',
    choose: '选择，或输入新名称',
    createNamed: (name: string) => `新建项目公司“${name}”`,
  },
};

export const mappingForms = {
  stationNo: '合作方站号',
  stationId: '合作方电站编号',
  stationIdHint: '可不填',
  platformStation: '我方电站',
  platformStationHint: '输入我方站号的开头',
  nothingFound: '没有以此开头的电站',
  moreFound: '还有更多，请继续输入',
  mappedTo: (stations: string) => `已关联：${stations}`,
  companyHint: '留空则使用我方电站的项目公司。',
  companyMissing: '该我方电站没有项目公司，请选择一个。',
  from: '生效月份',
  to: '失效月份',
  noEnd: '无截止',
  cycle: '付款周期',
  ofMapping: (cycle: string) => `该电站的付款周期：${cycle}`,
  cycles: wordsIn('zh', PAYMENT_CYCLE_WORDS),
  partnersCycle: PARTNERS_CYCLE_WORD.zh,
  openingBalance: '期初余额',
  openingBalanceHint: '未录入本系统的租金，减去相应的付款和抵扣。仅用于检查拟付租金，可为负数。',
  noBalance: '请输入最多两位小数的金额，例如 -120.50 或 0。',
  household: '户主姓名',

  create: '新建站号对照',
  createAbout: '登记合作方的一个电站，之后其账单会被接收。',
  complete: '补全',
  completeTitle: (station: string) => `电站 ${station} 对应哪个我方电站？`,
  completeAbout: '补全后，该电站的账单可以与我方账单比对并付款。请检查无误：有账单后不能再更改。',
  correct: '更正',
  correctTitle: (station: string) => `更正电站 ${station} 的站号对照`,
  correctAbout: '只更改填写的内容。已有账单的电站不能改为关联到其他我方电站。',
  end: '终止',
  endTitle: (station: string) => `终止电站 ${station} 的站号对照`,
  endAbout: '所选月份是最后一个账期。之后的账单会被拒收，也不再视为缺报。',
  lastMonth: '最后账期',
  leftUnpaid: {
    none: '截至该账期的租金均已付清。',
    some: (amount: string, month: string) => `自${month}起还有 ${amount} 租金未付，终止后仍然应付。`,
    unasked: (amount: string) => `其中 ${amount} 没有账单申请付款，须由合作方补报，或由财务处理。`,
  },

  overlapChoice: '如何继续？',
  endOther: (partner: string, station: string, month: string) =>
    `将${partner}电站 ${station} 的站号对照终止于 ${month}`,
  allowBoth: '两条对照都正确：允许向两个合作方付款（请说明原因）',
  otherMonths: '我在上面更改月份',
  refusals: {
    MAPPING_OVERLAP: (others: string) =>
      `该我方电站在相同月份还关联到：${others}。同一屋顶可能会向两个合作方付款。`,
    overlapWith: (partner: string, station: string, from: string, to: string | null) =>
      `${partner}的电站 ${station}（${to === null ? `${from}起` : `${from}至${to}`}）`,
    MAPPING_HAS_BILLS:
      '该电站已有账单，不能改为关联到其他我方电站。如果站号填错或两个电站填反，请使用“更改站号”；如果该电站不属于此合作方，还须终止此站号对照。之后即可把原站号用于正确的我方电站。',
    MAPPING_HAS_OPEN_BILLS: (months: string) =>
      `该电站在 ${months} 还有未付账单，站号对照必须包含这些月份。请先付清，或将其判为不合格。`,
    PLATFORM_STATION_TAKEN: (station: string) =>
      `该合作方的电站 ${station} 已关联到此我方电站。如果电站回归此合作方，请填写站号 ${station}；如果合作方换了站号，请在该电站使用“更改站号”。`,
    CHANGED_MEANWHILE: '期初余额刚被其他人更改。请关闭此窗口，刷新页面后重新检查。',
    REASON_NEEDED: '此更改涉及已有账单，请填写原因。',
  },

  waiting: (bills: string, amount: string) => `${bills} 张账单（${amount}）在等待此站号对照。`,
  waitingAbout: '它们已存入系统，但没有我方电站就无法比对。现在可以重试。',
  retry: '重试这些账单',
  retried: (bills: string) => `${bills} 张账单正在继续处理。`,
  retryFailed: '账单仍未通过。原因见电站页面。',
  stillRunning: '处理仍在进行，请稍后查看。',
  pushAgain: (bills: string, amount: string) =>
    `${bills} 张账单（${amount}）因电站当时未登记而被拒收。请合作方重新报送。`,
  mapped: (station: string) => `电站 ${station} 已关联。`,
  noneWaiting: '没有账单在等待此站号对照。',
  toStation: '查看电站',
};

export const stationHistory = {
  open: '划转／更正',
  confirm: '确认变更',
  title: (stationNo: string) => `电站 ${stationNo} 的户主与项目公司`,
  done: '变更已登记。',
  onlyCorrects:
    '在这里改户主或项目公司是更正错误，对现任的所有未付账期生效。房屋过户请用“过户／去世／换卡”，电站划转请用“划转／更正”。',
  subject: '变更什么？',
  subjects: { OWNER: '户主', COMPANY: '项目公司' },
  allPartners: '所有合作方',
  notMapped: '该电站还没有站号对照，没有账期属于任何项目公司。请直接更改电站的默认项目公司。',
  noName: '（未登记）',
  period: (name: string, from: string | null) => (from === null ? name : `${name}（${from}起）`),
  soFar: (periods: string) => `目前的登记：${periods}`,
  action: '是哪种情况？',
  actions: {
    OWNER: {
      CORRECT: '更正错误：姓名或起始账期登记有误',
      TAKE_BACK: '撤销变更：这次过户没有发生',
    },
    COMPANY: {
      NEW: '自某账期起变更：电站划转到另一家公司',
      CORRECT: '更正错误：公司或起始账期登记有误',
      TAKE_BACK: '撤销变更：这次划转没有发生',
    },
  },
  which: '哪一条登记',
  fromMonth: '起始账期',
  newOwnerElsewhere: '房屋出售或户主去世，请财务在农户页面点“过户／去世／换卡”。',
  rightName: '正确的姓名',
  formerName: '原户主姓名',
  formerNameHint: '仅当目前登记的不是原户主时填写。',
  unchanged: '目前的登记已是如此，无需变更。',
  noMonths: '现有账单的归属不变。以后的账单按其账期归属。',
  summary: (moving: number, staying: number) =>
    `${moving} 个未付账期随之变更${staying === 0 ? '' : `，${staying} 个账期保持不变`}。`,
  paidToOtherOwner: (amount: string) =>
    `变更后，共有 ${amount} 租金属于“付给了其他户主”，须由财务人员在“户主账目”中处理。`,
  keptAbout:
    '已在付款单中或已付的账期不变；如果之后付款失败、作废或退票，再按新的登记归属。按收款账户付款时，若其付款单尚未生成付款清单，这些账期不会列入清单。',
  payeeStopped: (holder: string, lastFour: string) =>
    `${holder}尾号 ${lastFour} 的账户会收到原户主的租金，因此在另一位财务解除止付或批准之前不会向它付款。如账户不对，请录入原户主本人的账户。`,
  payeeUnclear: (holder: string, lastFour: string) =>
    `变更后，${holder}尾号 ${lastFour} 的账户不属于任何户主，不会再向它付款。请随后在电站页面的“收款账户”中为正确的户主重新录入，并请另一位财务批准。原户主如有未付租金，也需要收款账户。`,
  months: '涉及的账期',
  rent: '租金',
  states: { UNPAID: '未付', IN_ORDER: '在付款单中', PARTLY_PAID: '部分已付', PAID: '已付' },
  stays: (name: string) => `仍为${name}`,
  restMoves: (before: string, after: string) => `已付部分仍为${before}，余额付给${after}`,
};

export const stationNumbers = {
  change: '更改站号',
  title: (station: string) => `更改电站 ${station} 的合作方站号`,
  about: '更改后仍是同一个电站，账单和付款记录都保留，不会重复付款。',
  former: '曾用站号',
  before: (station: string, month: string) => `曾用站号 ${station}：${month}之前`,
  mistaken: (station: string) => `曾误填为 ${station}`,
  kind: '这是哪种更改？',
  correct: '更正错误：现在的站号填错了',
  newFrom: '自某月起变更：合作方换了新站号',
  takeBack: (station: string) => `撤销上次变更，恢复为 ${station}`,
  newNo: '新站号',
  fromMonth: '变更起始账期',
  takenBack: '上次的站号变更将被撤销。',
  unpaid: (station: string, months: readonly string[]) =>
    `以下未付账期将使用站号 ${station}：${months.join('、')}。`,
  noneUnpaid: '不涉及未付账期。',
  kept: (months: readonly string[]) =>
    `以下账期已付或已在付款单中，金额和已生成的付款清单不变：${months.join('、')}。`,
  changed: '站号已更改。',
  separator: '；',
  absentMonths: '不属于该合作方的账期',
  returns: (lastMonth: string, month: string) =>
    `该电站在${lastMonth}及之前属于此合作方，将自${month}起回归。以前的账期、账单和项目公司保持不变。`,
};
