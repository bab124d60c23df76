/** Texts for payees and paying accounts. */
import {
  ACCOUNT_KIND_WORDS,
  ACCOUNT_STATUS_WORDS,
  ACCOUNT_WARNING_WORDS,
} from '../../../src/domain/payees/account-words.ts';
import type { Language } from '../../../src/domain/text.ts';
import { wordsIn } from '../../../src/domain/words.ts';
import type { Say } from '../texts/say.ts';

export const bankAccounts = (t: Say, language: Language) => ({
  kinds: wordsIn(language, ACCOUNT_KIND_WORDS),
  statuses: wordsIn(language, ACCOUNT_STATUS_WORDS),
  warnings: wordsIn(language, ACCOUNT_WARNING_WORDS),
  warningsAbout: {
    CHANGED: t(
      'This station or company previously had a different account. Confirm the change with the owner, using contact details that you already have. After a sale, check the contract.',
      '该电站或项目公司原有其他账户。请通过已知的联系方式向本人确认；过户的请检查合同。',
    ),
    SHARED: t(
      'Another station or company uses the same account number. This can be legitimate, but it is also a common sign of fraud.',
      '其他电站或项目公司也使用此账号。这可能正常，也是常见的冒领手法。',
    ),
    OTHER_HOLDER: t(
      'The account holder is not the owner or the project company, or no owner’s name is recorded. Check the authorisation or inheritance documents.',
      '户名不是该户主或项目公司，或尚未登记户主。请检查授权或继承材料。',
    ),
    DOUBTFUL_NUMBER: t(
      'The number looks like a mobile number, fails the card number checksum, or ends in many zeros. Some real accounts do too, so compare it with the card.',
      '账号像手机号、未通过校验，或以多个 0 结尾。少数真实账号也会如此，请对照银行卡检查。',
    ),
    LATER_OWNER: t(
      'This account receives a former owner’s rent, but its holder is a later owner. Check that this is intended, for example because the holder is the heir.',
      '该账户收取的是原户主的租金，户名却是后任户主。请核实是否确应如此（例如继承）。',
    ),
    DOUBTFUL_NAME: t(
      'The account holder’s name contains a space, an unusual dot, or a character that other computers cannot display. The bank requires an exact match, so check the spelling in the bank’s records.',
      '户名中有空格、不常见的间隔号，或其他电脑无法显示的字符。银行逐字比对户名，请核实银行登记的写法。',
    ),
    OTHER_BANK: t(
      'The bank code and the branch name belong to different banks. Correct one of them, or leave the bank code empty.',
      '联行号所属的银行与开户行不一致。请更正其中一项，或不填联行号。',
    ),
    APPROVER_ACCOUNT: t(
      'The person who entered this account could have signed in as the approver.',
      '录入人有可能以批准人的身份登录。',
    ),
  },
  title: t('Bank accounts', '银行账户'),
  about: t(
    'The households’ bank accounts (payees) and the project companies’ paying accounts. A change to an account takes effect after a second person approves it.',
    '户主的收款账户和项目公司的付款账户。每次变更都是一条新记录，经另一人批准后生效。',
  ),
  empty: t(
    'There are no accounts yet. Import payees, or enter one on a station’s page.',
    '还没有账户。请导入收款账户，或在电站页面录入。',
  ),
  nothingFound: t('No account matches these filters.', '没有符合条件的账户。'),
  importFile: t('Import payees', '导入收款账户'),
  payingAccount: t('Paying account', '付款账户'),
  ofCompanies: t('Paying accounts of project companies', '项目公司的付款账户'),
  filters: {
    kind: t('Kind', '类型'),
    warning: t('Warning', '提醒'),
    importId: (id: string) => t(`Import ${id}`, `导入 ${id}`),
    sameNumberAs: t('Same number', '相同账号'),
  },
  subject: t('Station or company', '电站或项目公司'),
  holder: t('Account holder', '户名'),
  accountNo: t('Account number', '账号'),
  bankName: t('Bank', '开户行'),
  bankCode: t('Bank code', '联行号'),
  province: t('Bank’s province', '开户省份'),
  city: t('Bank’s city', '开户城市'),
  customerNo: t('Customer number', '客户号'),
  status: t('Status', '状态'),
  history: t('Entry and approval', '经办与复核'),
  since: (month: string) => t(`from ${month}`, `自${month}起`),
  until: (month: string) => t(`until ${month}`, `至${month}`),
  before: (account: string) => t(`Before: ${account}`, `原账户：${account}`),
  entered: (name: string, time: string) => t(`Entered by ${name}, ${time}`, `${name} 录入于 ${time}`),
  fromImport: t('Show the import', '查看导入'),
  decided: (name: string, time: string) => t(`Decided by ${name}, ${time}`, `${name} 复核于 ${time}`),
  heldBy: (name: string) => t(`Held by ${name}`, `由 ${name} 止付`),
  ownerUnclear: t('owner unclear', '户主不明'),
  ownerUnclearAbout: t(
    'This bank account is no longer used: its first month now belongs to a later owner, and its holder is not the owner for whom it was entered. Enter the account again for the correct owner.',
    '该记录的起始账期在录入后已归属另一位户主，户名也不是本户主，因此不再生效。请为正确的户主重新录入。',
  ),
  sameNumber: t('Show who has this number', '查看相同账号'),
  needsOther: t('Another clerk must decide', '须由其他财务人员处理'),
  reveal: {
    label: t('Show the full number', '显示完整账号'),
    about: t(
      'The audit log records that you viewed the full account number.',
      '查看完整账号会与您的用户名一起记入操作记录。',
    ),
    hide: t('Hide', '隐藏'),
  },
  approve: {
    label: t('Approve', '批准'),
    title: t('Approve this account?', '批准此账户？'),
    about: t(
      'Compare it with the contract or the card. Once it is approved, payments can use it.',
      '请对照合同或银行卡检查。批准后，该账户即可用于付款。',
    ),
    accept: t('I have checked these warnings', '我已核实以上提醒'),
  },
  reject: {
    label: t('Reject', '驳回'),
    title: t('Reject this account?', '驳回此账户？'),
    about: t('If there is an earlier account, it is used again.', '如有原账户，原账户将继续使用。'),
  },
  withdraw: {
    label: t('Withdraw', '撤销'),
    title: t('Withdraw the account that you have entered?', '撤销您录入的账户？'),
  },
  hold: {
    label: t('Hold', '止付'),
    title: t('Hold this account?', '止付此账户？'),
    about: t(
      'The account is not used for payments, at any station, until another account number is approved or another person lifts the hold.',
      '止付后所有电站都不再用此账户付款，直到批准了另一个账号，或由另一人解除止付。',
    ),
  },
  free: {
    label: t('Lift the hold', '解除止付'),
    title: t('Lift the hold on this account?', '解除此账户的止付？'),
    about: t(
      'First make sure that the account works. It can then be used for payments again. Holds that the same person placed on this card at other stations are also lifted.',
      '请先确认账户可以正常使用。解除后即可再次付款；同一人在其他电站对此卡的止付也一并解除。',
    ),
  },
  enter: {
    PAYEE: { label: t('Enter a payee', '录入收款账户'), change: t('Change the payee', '变更收款账户') },
    PAYING: {
      label: t('Enter a paying account', '录入付款账户'),
      change: t('Change the paying account', '变更付款账户'),
    },
    title: (label: string, name: string) => t(`${label}: ${name}`, `${label}：${name}`),
    about: t(
      'Another person must approve the new account. While it is awaiting approval, the previous account is not used for payments either.',
      '提交后须由另一人批准。等待批准期间，原账户也不会用于付款。',
    ),
    confirm: t('Submit', '提交'),
    holderHint: t('Enter the name exactly as the bank writes it.', '须与银行登记的户名完全一致。'),
    extraHint: t('Optional: only if the bank’s template asks for it.', '可不填。仅在银行模板要求时填写。'),
    bankCodeHint: t('Optional: the 12 digits of the branch.', '可不填。开户支行的 12 位联行号。'),
    month: t('From month', '起始账期'),
    monthHint: t(
      'The month identifies the owner to whom this account belongs. All of that owner’s unpaid rent is paid into this account. After a sale, record the new owner first.',
      '用于确定账户属于哪位户主。该户主所有未付的账期都将付至此账户。如已过户，请先登记过户。',
    ),
    monthOutside: t('Choose a month in which this person was the owner.', '请选择该户主期间内的账期。'),
    done: t('Submitted. Another person must approve the account.', '已提交，等待另一人批准。'),
    unchanged: t('This is the present account, so nothing has changed.', '与现有账户相同，未作更改。'),
  },
  ofStation: {
    title: t('Payees', '收款账户'),
    unnamed: t('Owner without a name', '未登记姓名的户主'),
    none: t('There is no payee yet.', '还没有收款账户。'),
    waits: t(
      'An account is awaiting approval. Until it is approved or rejected, nothing is paid into any of this owner’s accounts.',
      '有账户等待批准。批准或驳回之前，不向该户主的账户付款。',
    ),
    suspended: t(
      'The account is on hold. Change the account, or ask another person to lift the hold.',
      '账户已止付。请变更账户，或由另一人解除止付。',
    ),
    ofNobody: t(
      'These accounts are no longer used, because the change of owner was undone',
      '过户已撤销，以下记录不再生效',
    ),
  },
  together: {
    title: (count: string) => t(`Approve these accounts (${count})?`, `批准这 ${count} 个账户？`),
    onlyNewest: (count: string) =>
      t(`Only the newest ${count} are listed and approved.`, `本次只列出并批准最新的 ${count} 个。`),
    allWarnings: (count: string) =>
      t(
        `${count} accounts are listed, including every account with a warning. The file’s other accounts have no warnings, and are approved too.`,
        `这里列出 ${count} 个账户，有提醒的账户已全部列出。文件中的其余账户没有提醒，将一并批准。`,
      ),
    loading: (count: string) => t(`Loading the accounts… ${count}`, `正在加载账户… ${count}`),
    wholeImport: t('To approve all accounts in a file, open its import page', '在导入页面可一次批准整个文件'),
    done: (count: string, rest: string) =>
      t(`Approved: ${count}. Not approved: ${rest}.`, `已批准 ${count} 个，${rest} 个未批准。`),
  },
  ofImport: {
    title: t('Approve the accounts', '批准账户'),
    waiting: (count: string) =>
      t(`Accounts in this import awaiting approval: ${count}`, `此导入有 ${count} 个账户等待批准。`),
    noneWaits: t('No account in this import is awaiting approval.', '此导入没有等待批准的账户。'),
    showAll: t('Show all', '查看全部'),
    approve: t('Approve in bulk', '批量批准'),
    approveAbout: t(
      'Accounts without warnings are approved. An account with warnings is approved only if you tick all of its warnings; otherwise it continues to await approval.',
      '无提醒的账户将被批准。有提醒的账户，仅在您勾选了它的全部提醒后才会批准，其余继续等待。',
    ),
    accept: (warning: string, count: string) =>
      t(`Checked: ${warning} (${count})`, `已核实：${warning}（${count} 个）`),
    willApprove: (count: string, rest: string) =>
      t(
        `${count} will be approved, and ${rest} will keep waiting.`,
        `将批准 ${count} 个，${rest} 个继续等待。`,
      ),
    reject: t('Reject all', '全部驳回'),
    withdraw: t('Withdraw all', '全部撤销'),
    rejectAbout: (count: string) =>
      t(
        `The accounts awaiting approval (${count}) will not take effect. Any previous accounts are used again.`,
        `${count} 个等待批准的账户将不再生效。如有原账户，原账户将继续使用。`,
      ),
    running: (done: string, all: string) => t(`In progress: ${done} of ${all}`, `正在处理：${done} / ${all}`),
    ended: {
      APPROVE: t(
        (name, count) => `${name} has approved ${count}.`,
        (name: string, count: string) => `${name} 已批准 ${count} 个。`,
      ),
      REJECT: t(
        (name, count) => `${name} has rejected or withdrawn ${count}.`,
        (name: string, count: string) => `${name} 已驳回或撤销 ${count} 个。`,
      ),
    },
    leftOut: (count: string) =>
      t(
        `Skipped because a warning was not confirmed or the owner is unclear: ${count}`,
        `${count} 个未处理：有未确认的提醒，或户主不明。`,
      ),
    interrupted: t(
      'The work was interrupted. You can approve or reject the rest again.',
      '处理已中断。可重新批准或驳回其余账户。',
    ),
  },
});

export const failedTransfers = (t: Say) => ({
  title: t('Failed transfers', '失败转账'),
  about: t(
    'Export the list, fill in “Holder”, “Account number” and “Bank” for each new card, and import the file. Do not change the last three columns (“Payee from”, the station’s id and “Failed transfer key”): they identify the owner. Rows without a new card change nothing, and another clerk must approve the cards.',
    '导出换卡表，填入新卡后再导入。未填写的行不作改动，新卡须由另一位财务批准。',
  ),
  empty: t('No failed transfers need to be paid again.', '没有需要重新支付的失败转账。'),
  export: t('Export for new cards', '导出换卡表'),
  import: t('Import new cards', '导入新卡'),
  showPhones: t('Show phone numbers', '显示电话'),
  household: t('Household', '农户'),
  formerOwner: t('Former owner', '原户主'),
  village: t('Village', '村'),
  phone: t('Phone', '电话'),
  amount: t('Unpaid', '未付金额'),
  reason: t('Bank’s reason', '失败原因'),
  noReason: t('No reason given', '未说明原因'),
});
