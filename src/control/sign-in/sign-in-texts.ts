/** The texts of the pages for signing in and out and for the first account, in the languages of the console. */
import type { Response } from 'express';
import type { Language } from '../../domain/text.ts';
import { setLanguage } from '../../http/language.ts';

const EN = {
  signIn: 'Sign in',
  about: 'See what became of every bill and every yuan.',
  token: 'Admin token',
  name: 'Your name',
  nameHint: 'shown beside your notes and changes',
  userName: 'User name',
  password: 'Password',
  footer: (hours: number) =>
    `You stay signed in for ${hours} hours. An admin can give you a user or a new password.`,
  tokenFooter: (hours: number) =>
    `There are no users yet. The token is the value of <code>ROOFTALLY_ADMIN_TOKEN</code>. You stay signed in for ${hours} hours, or until the first user is created.`,
  faults: {
    wrongToken: 'That is not the admin token.',
    wrongPassword: 'The user name or the password is wrong.',
    tooManyPasswords: 'Too many wrong passwords for this user. Wait a moment, then try again.',
    tooManyTokens: 'That is not the admin token, and too many wrong ones came from your address.',
    foreign:
      'This sign-in came from a page of another site. Please sign in here. If this is our page behind a proxy, the proxy must pass on the Host header.',
  },
  noUsers: 'There are no users yet',
  whereIsTheLink:
    'To create the first account, open the link that Rooftally printed when it started: in the terminal of <code>npm start</code>, or in the output of the API process. Each start prints it again. Once there is business data, there is no link: run <code>rooftally users add</code> on the server instead.',
  firstAccount: {
    title: 'Create the first account',
    about: 'This account gets all roles. With it, you can add your colleagues.',
    nameHint: 'shown beside your changes',
    passwordHint: (lengthMin: number) => `at least ${lengthMin} characters`,
    passwordAgain: 'Repeat the password',
    create: 'Create the account',
    footer: 'This link works once. Afterwards, you sign in with this user name and password.',
    passwordsDiffer: 'The two passwords are not the same.',
    mustBeNamed: (name: string) =>
      `Only the emergency admin can use a password, so this account must be named ${name}.`,
    used: {
      title: 'The first account exists',
      about: 'This link no longer works. Sign in, or ask an admin for an account.',
    },
    hasData: {
      title: 'This link no longer works',
      about:
        'Rooftally already has business data. Create the first user on the server, with <code>rooftally users add</code>.',
    },
    wrongLink: {
      title: 'This link is not correct',
      about: 'Copy the whole link that Rooftally printed when it started, and open it again.',
    },
  },
  company: {
    signIn: 'Use single sign-on',
    otherPerson: 'Sign in as somebody else',
    withPassword: 'Sign in with a password',
    emergency: 'Emergency sign-in',
    emergencyAbout: 'Only the emergency admin can use a password. Each sign-in is reported.',
    footer: (hours: number) =>
      `You stay signed in for ${hours} hours. The first time, an admin must admit you.`,
    signedIn: 'You are signed in',
    goOn: 'Continue',
    number: 'Number',
    checkAgain: 'Check again',
    back: 'Back to the sign-in',
    /** By the state of the identity. A bound one is refused only if its user is disabled. */
    noAccess: {
      WAITING: {
        title: 'Waiting for an admin',
        about: 'Tell an admin of Rooftally the number below. The admin admits you on the page “Users”.',
      },
      REJECTED: {
        title: 'You were not admitted',
        about: 'If you need Rooftally for your work, tell an admin the number below.',
      },
      BOUND: { title: 'Your user is disabled', about: 'An admin of Rooftally can enable it again.' },
    },
    faults: {
      unavailable: {
        title: 'Single sign-on is not available',
        about:
          'Try again in a few minutes. If it still fails, tell an admin: Rooftally’s log has the reason.',
      },
      expired: {
        title: 'This sign-in is no longer valid',
        about: 'It took too long, or it began in another window. Sign in again, and allow cookies.',
      },
      failed: {
        title: 'Single sign-on has failed',
        about:
          'It was cancelled, or could not be verified. If it fails again, tell an admin: Rooftally’s log has the reason.',
      },
    },
  },
  signOut: 'Sign out',
  signedInAs: 'You are signed in as',
};

export type SignInTexts = typeof EN;
export type SignInFault = keyof SignInTexts['faults'];

const ZH: SignInTexts = {
  signIn: '登录',
  about: '每一张账单、每一分钱到了哪里，一看便知。',
  token: '管理令牌',
  name: '您的姓名',
  nameHint: '会写在您的备注和操作旁边',
  userName: '用户名',
  password: '密码',
  footer: (hours) => `登录后 ${hours} 小时内有效。需要用户或新密码，请联系管理员。`,
  tokenFooter: (hours) =>
    `目前还没有用户。令牌是 <code>ROOFTALLY_ADMIN_TOKEN</code> 的值。登录后 ${hours} 小时内有效；创建第一个用户后失效。`,
  faults: {
    wrongToken: '管理令牌不正确。',
    wrongPassword: '用户名或密码不正确。',
    tooManyPasswords: '该用户多次输错密码，请稍后再试。',
    tooManyTokens: '管理令牌不正确，而且您的地址已多次输错，请稍后再试。',
    foreign:
      '这次登录来自其他网站的页面。请在此页面登录。如果这是代理后面的本系统页面，请让代理保留 Host 请求头。',
  },
  noUsers: '目前还没有用户',
  whereIsTheLink:
    '要创建第一个账户，请打开 Rooftally 启动时显示的链接：它在运行 <code>npm start</code> 的终端里，或在 API 进程的输出中。每次启动都会再次显示。系统中已有业务数据时不再提供链接，请改为在服务器上运行 <code>rooftally users add</code>。',
  firstAccount: {
    title: '创建第一个账户',
    about: '该账户拥有全部角色，可以添加同事。',
    nameHint: '会写在您的操作旁边',
    passwordHint: (lengthMin) => `至少 ${lengthMin} 个字符`,
    passwordAgain: '再次输入密码',
    create: '创建账户',
    footer: '此链接只能使用一次。之后请凭用户名和密码登录。',
    passwordsDiffer: '两次输入的密码不一致。',
    mustBeNamed: (name) => `只有应急管理员可以使用密码，因此用户名必须是 ${name}。`,
    used: {
      title: '第一个账户已创建',
      about: '此链接已失效。请登录，或请管理员为您创建账户。',
    },
    hasData: {
      title: '此链接已失效',
      about: '系统中已有业务数据。请在服务器上用 <code>rooftally users add</code> 创建第一个用户。',
    },
    wrongLink: {
      title: '链接不正确',
      about: '请完整复制 Rooftally 启动时显示的链接，然后重新打开。',
    },
  },
  company: {
    signIn: '使用企业账号登录',
    otherPerson: '换一个企业账号',
    withPassword: '使用密码登录',
    emergency: '应急登录',
    emergencyAbout: '只有应急管理员可以使用密码，每次登录都会被记录并通报。',
    footer: (hours) => `登录后 ${hours} 小时内有效。首次使用企业账号，需要管理员开通。`,
    signedIn: '登录成功',
    goOn: '继续',
    number: '编号',
    checkAgain: '重新检查',
    back: '返回登录页',
    noAccess: {
      WAITING: {
        title: '等待管理员开通',
        about: '请把下面的编号告诉 Rooftally 管理员，由管理员在“用户”页面为您开通。',
      },
      REJECTED: {
        title: '管理员已拒绝开通',
        about: '如果工作中需要使用 Rooftally，请把下面的编号告诉管理员。',
      },
      BOUND: { title: '您的用户已停用', about: '如需重新启用，请联系 Rooftally 管理员。' },
    },
    faults: {
      unavailable: {
        title: '企业登录暂时不可用',
        about: '请过几分钟再试。如果仍然不行，请联系管理员，原因已写入 Rooftally 的日志。',
      },
      expired: {
        title: '本次登录已失效',
        about: '登录用时过长，或是在另一个窗口发起的。请重新登录，并允许浏览器使用 Cookie。',
      },
      failed: {
        title: '企业登录未成功',
        about: '登录已取消，或未能通过验证。如果再次失败，请联系管理员，原因已写入 Rooftally 的日志。',
      },
    },
  },
  signOut: '退出',
  signedInAs: '当前登录：',
};

/** Chooses the language by the request's `Accept-Language`, and names it in the response's headers. */
export function signInTexts(response: Response): {
  readonly language: Language;
  readonly texts: SignInTexts;
} {
  const language = setLanguage(response);
  return { language, texts: language === 'zh' ? ZH : EN };
}
