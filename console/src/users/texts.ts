/** Texts for users, roles, and a user’s own account. */
import type { Language, Text } from '../../../src/domain/text.ts';
import {
  DUTY_SUMMARIES,
  DUTY_WORDS,
  IDENTITY_STATE_WORDS,
  PROGRAM_TOKEN_STATE_WORDS,
  SIGN_IN_METHOD_WORDS,
  USER_ROLE_WORDS,
} from '../../../src/domain/users/user-words.ts';
import { wordsIn } from '../../../src/domain/words.ts';
import type { UserRole } from '../api/client.ts';
import type { Say } from '../texts/say.ts';

export const people = (t: Say, language: Language) => ({
  title: t('Users', '用户'),
  about: t(
    'Who can sign in, and what they may do. No role includes another; a person can have several.',
    '谁可以登录，以及可以做什么。角色互不包含，一个人可以有多个角色。',
  ),
  empty: t('There are no users yet.', '还没有用户。'),
  name: t('User name', '用户名'),
  roles: t('Roles', '角色'),
  roleNames: wordsIn(language, USER_ROLE_WORDS),
  roleHints: {
    viewer: t('sees all pages', '查看所有页面'),
    clerk: t(
      'imports and verifies bills, submits and approves payment orders',
      '导入和核对账单，提交和审核付款',
    ),
    cashier: t(
      'downloads bank files and uploads the bank’s results, which a clerk confirms',
      '下载银行文件，上传银行结果（由财务确认）',
    ),
    operator: t(
      'maintains stations, retries tasks, pauses and resumes work',
      '维护电站，重试任务，暂停和恢复处理',
    ),
    admin: t('manages partners, keys and users', '管理合作方、密钥和用户'),
  } satisfies Readonly<Record<UserRole, string>>,
  needsRole: t(
    (actions, role, { en }) => `${actions}: you need the role “${role}”. ${en}`,
    (actions: string, role: string, { zh }: Text) => `${actions}需要“${role}”角色，${zh}`,
  ),
  actionList: (labels: readonly string[]) =>
    t(
      labels.map((label) => `“${label.replace(/…$/, '')}”`).join(', '),
      labels.map((label) => `“${label.replace(/…$/, '')}”`).join(''),
    ),
  lastSignIn: t('Last sign-in', '最近登录'),
  never: t('Never', '从未登录'),
  created: t('Created', '创建时间'),
  state: t('State', '状态'),
  active: t('Can sign in', '可以登录'),
  disabledSince: (time: string) => t(`Disabled since ${time}`, `${time}起停用`),
  actions: t('Actions', '操作'),
  password: t('Password', '密码'),
  passwordHint: t('at least 10 characters', '至少 10 个字符'),
  add: t('Add user', '添加用户'),
  addAbout: t(
    'The user can sign in at once with this name and password. Ask the person to change the password afterwards.',
    '用户可以立即用这个用户名和密码登录。请让本人登录后修改密码。',
  ),
  changeRoles: t('Change roles', '修改角色'),
  changeRolesTitle: (name: string) => t(`Change the roles of ${name}`, `修改 ${name} 的角色`),
  changeRolesAbout: t(
    'The change takes effect immediately, even if the user is signed in. Without the role “Admin”, the user’s API tokens stop working.',
    '立即生效，已登录的用户也不例外。去掉“管理员”角色后，其创建的程序令牌暂不可用。',
  ),
  resetPassword: t('Reset password', '重设密码'),
  resetPasswordTitle: (name: string) => t(`Reset the password of ${name}`, `重设 ${name} 的密码`),
  resetPasswordAbout: t(
    'The user is signed out in all browsers and needs the new password to sign in.',
    '该用户会在所有浏览器中退出，需要用新密码登录。',
  ),
  disable: t('Disable', '停用'),
  disableTitle: (name: string) => t(`Disable ${name}`, `停用 ${name}`),
  disableAbout: t(
    'The user is signed out at once and cannot sign in again. The user’s API tokens stop working. The audit log and all notes are kept.',
    '该用户会立即退出，不能再登录，其创建的程序令牌也暂不可用。操作记录和备注会保留。',
  ),
  enable: t('Enable', '启用'),
  enableTitle: (name: string) => t(`Enable ${name}`, `启用 ${name}`),
  enableAbout: t(
    'The user can sign in as before, with the same roles.',
    '该用户可以按原来的方式登录，角色不变。',
  ),
  confirmAuditor: (auditor: string) =>
    t(`Check that ${auditor} personally reviewed this order.`, `请核实本付款单由 ${auditor} 本人审核。`),
  auditorAccount: {
    CREATED: t(
      (submitter, time) => `The submitter ${submitter} created the approver’s user account on ${time}.`,
      (submitter: string, time: string) => `提交人 ${submitter} 于 ${time} 创建了审核人的账号。`,
    ),
    PASSWORD_RESET: t(
      (submitter, time) => `The submitter ${submitter} reset the approver’s password on ${time}.`,
      (submitter: string, time: string) => `提交人 ${submitter} 于 ${time} 重设了审核人的密码。`,
    ),
    BOUND: t(
      (submitter, time) =>
        `The submitter ${submitter} linked a single sign-on identity to the approver’s user account on ${time}.`,
      (submitter: string, time: string) => `提交人 ${submitter} 于 ${time} 为审核人绑定了企业账号。`,
    ),
  },
  methods: t('Signs in with', '登录方式'),
  methodNames: wordsIn(language, SIGN_IN_METHOD_WORDS),
  needsIdentity: t('Has no way to sign in', '没有可用的登录方式'),
  identities: {
    title: t('Single sign-on', '企业登录'),
    about: t(
      'People appear here after they first use single sign-on. They cannot see any data until an admin admits them.',
      '同事首次用企业账号登录后会出现在这里。管理员开通之前，对方看不到任何数据。',
    ),
    states: wordsIn(language, IDENTITY_STATE_WORDS),
    empty: {
      WAITING: t('Nobody is waiting.', '没有待开通的企业账号。'),
      BOUND: t('No single sign-on identity is linked to a user yet.', '还没有绑定企业账号。'),
      REJECTED: t('Nobody was rejected.', '没有被拒绝的企业账号。'),
    },
    number: t('Number', '编号'),
    name: t('Name', '姓名'),
    email: t('Email', '邮箱'),
    subject: t('Subject', '账号标识'),
    formerIssuer: t('From a former provider', '来自以前的登录服务'),
    firstTime: t('First sign-in', '首次登录'),
    checkNumber: (id: string) =>
      t(
        `Ask the person for the number on their screen. It must be ${id}. A name or an email address is no proof.`,
        `请向本人确认其屏幕上的编号，应为 ${id}。姓名和邮箱不能证明身份。`,
      ),
    admit: t('Admit', '开通新用户'),
    admitTitle: (name: string) => t(`Admit ${name} as a new user`, `为 ${name} 开通新用户`),
    admitAbout: t(
      'If this person already has a user account, choose “Link to a user” instead. With two user accounts, a person could approve their own payment orders.',
      '如果此人已有用户，请改用“绑定已有用户”。一人有两个用户，就能审核自己提交的付款单。',
    ),
    bind: t('Link to a user', '绑定已有用户'),
    bindTitle: (name: string) => t(`Link ${name} to an existing user`, `将 ${name} 绑定到已有用户`),
    bindAbout: t(
      'This person can then sign in as that user, with all its roles.',
      '绑定后，此人可以以该用户的身份登录，并拥有其全部角色。',
    ),
    noUser: t('No matching user without a linked identity', '没有符合条件的未绑定用户'),
    reject: t('Reject', '拒绝开通'),
    rejectTitle: (name: string) => t(`Reject ${name}`, `拒绝为 ${name} 开通`),
    rejectAbout: t(
      'The person is told at the next sign-in. You can still admit the person later.',
      '对方下次登录时会看到结果。以后仍可以为其开通。',
    ),
    unbind: t('Unlink', '解除绑定'),
    unbindTitle: (name: string) => t(`Unlink the identity of ${name}`, `解除 ${name} 的企业账号绑定`),
    unbindAbout: t(
      'The user is signed out immediately, and their single sign-on identity returns to the waiting list. If the person has left the company, disable the user instead.',
      '该用户会立即退出，企业账号回到“待开通”。如果此人已离职，请改为停用该用户。',
    ),
    passwordsOff: (name: string, time: string) =>
      t(
        `Passwords are turned off, except for the emergency admin ${name}. Last emergency sign-in: ${time}.`,
        `密码登录已关闭，应急管理员 ${name} 除外。最近一次应急登录：${time}。`,
      ),
    notReady: (name: string) =>
      t(
        `The emergency admin ${name} is not an active admin with a password. If single sign-on fails, no admin can sign in. Correct this user, or ROOFTALLY_EMERGENCY_ADMIN.`,
        `应急管理员 ${name} 不存在、已停用、没有密码或不是管理员。企业登录出故障时，将没有管理员能登录。请更正该用户或 ROOFTALLY_EMERGENCY_ADMIN。`,
      ),
  },
  tokens: {
    title: t('API tokens', '程序令牌'),
    about: t(
      'An API client, such as the billing system, uses the API with a token that has only the duty or the roles that it needs.',
      '计费系统等程序凭令牌调用接口，每个令牌只具有所需的职责或角色。',
    ),
    empty: t('There are no API tokens yet.', '还没有程序令牌。'),
    name: t('API client', '程序名称'),
    rights: t('Duty or roles', '职责或角色'),
    duty: t('Duty', '职责'),
    dutyNames: wordsIn(language, DUTY_WORDS),
    dutyHints: wordsIn(language, DUTY_SUMMARIES),
    limitedTo: (duty: string) => t(`Duty: ${duty}`, `职责：${duty}`),
    unlimited: t('No duty', '不限职责'),
    unlimitedHint: t('The token can do everything that its roles allow.', '令牌可执行所选角色的全部操作。'),
    createdBy: t('Created by', '创建人'),
    byCommand: t('the command line (no person)', '命令行（不属于任何人）'),
    states: wordsIn(language, PROGRAM_TOKEN_STATE_WORDS),
    create: t('Create token', '新建令牌'),
    createAbout: t(
      'For actions that need a second approval, the token counts as you: you cannot approve a payment order that was submitted with it. The token works only while you are an active admin.',
      '在需要经办、复核两人完成的操作中，令牌视同您本人：您不能审核它提交的付款单。您被停用或不再是管理员时，令牌暂不可用。',
    ),
    created: t('New API token', '新的程序令牌'),
    shownOnce: t('Copy the token now. It is not shown again.', '请立即复制令牌，之后不会再显示。'),
    token: t('Token', '令牌'),
    example: t('A request to try', '试用请求'),
    close: t('I have saved it', '我已保存'),
    revoke: t('Revoke', '吊销令牌'),
    revokeTitle: (name: string) => t(`Revoke the token of ${name}`, `吊销 ${name} 的令牌`),
    revokeAbout: t(
      'Requests with this token are refused at once. This cannot be undone.',
      '使用此令牌的请求会立即被拒绝。吊销后不能恢复。',
    ),
  },
  account: t('My account', '我的账号'),
  byToken: t(
    'You are signed in with the admin token. It cannot create users. To create the first account, open the link that Rooftally printed when it started. Once there is business data, there is no link. Run this command on the server instead:',
    '您以管理令牌登录。管理令牌不能创建用户。要创建第一个账户，请打开 Rooftally 启动时显示的链接。系统中已有业务数据时不再提供链接，请改为在服务器上运行：',
  ),
  changePassword: t('Change password', '修改密码'),
  changePasswordAbout: t(
    'You are signed out in other browsers and stay signed in here.',
    '您在其他浏览器中会退出，这里保持登录。',
  ),
  currentPassword: t('Current password', '当前密码'),
  newPassword: t('New password', '新密码'),
});
