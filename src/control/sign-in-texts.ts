/** The texts of the pages for signing in and out, in the languages of the console. */
import type { Response } from 'express';
import type { Language } from '../domain/text.ts';
import { setLanguage } from '../http/language.ts';

const EN = {
  signIn: 'Sign in',
  about: 'See what became of every bill and every yuan.',
  token: 'Admin token',
  name: 'Your name',
  nameHint: 'stands beside your notes and changes',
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
