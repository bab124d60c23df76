/** Words for the roles of users. */

import type { Text } from '../text.ts';
import type { Words } from '../words.ts';
import type { IdentityState, SignInMethod } from './company-login.ts';
import type { Duty } from './duty.ts';
import type { ProgramTokenState } from './program-token.ts';
import type { UserRole } from './user-role.ts';

export const USER_ROLE_WORDS: Words<UserRole> = {
  viewer: { en: 'Viewer', zh: '查看者' },
  clerk: { en: 'Clerk', zh: '财务' },
  cashier: { en: 'Cashier', zh: '出纳' },
  operator: { en: 'Operator', zh: '运维' },
  admin: { en: 'Admin', zh: '管理员' },
};

export const DUTY_WORDS: Words<Duty> = {
  platform: { en: 'Platform', zh: '业务平台' },
  approval: { en: 'Approval system', zh: '审批系统' },
  treasury: { en: 'Treasury', zh: '资金系统' },
};

/** The work of each duty, for the console's form and the OpenAPI description. */
export const DUTY_SUMMARIES: Readonly<Record<Duty, Text>> = {
  platform: {
    en: 'Keeps stations, payees, rent plans and our bills up to date, verifies bills, and submits payment orders.',
    zh: '维护电站、收款账户、租金计划和我方账单，核对账单，提交付款单。',
  },
  approval: {
    en: 'Approves or rejects payment orders, bank accounts, sales and other requests.',
    zh: '批准或驳回付款单、银行账户、房屋出售等申请。',
  },
  treasury: {
    en: 'Downloads payment lists and bank files, and reports the bank’s results.',
    zh: '下载付款清单和银行文件，回传银行结果。',
  },
};

export const PROGRAM_TOKEN_STATE_WORDS: Words<ProgramTokenState> = {
  VALID: { en: 'Valid', zh: '有效' },
  SUSPENDED: {
    en: 'Suspended: its creator is no longer an active admin',
    zh: '暂不可用：创建人已停用或不再是管理员',
  },
  REVOKED: { en: 'Revoked', zh: '已吊销' },
};

export const IDENTITY_STATE_WORDS: Words<IdentityState> = {
  WAITING: { en: 'Waiting', zh: '待开通' },
  BOUND: { en: 'Linked', zh: '已绑定' },
  REJECTED: { en: 'Rejected', zh: '已拒绝' },
};

export const SIGN_IN_METHOD_WORDS: Words<SignInMethod> = {
  PASSWORD: { en: 'Password', zh: '密码' },
  COMPANY_LOGIN: { en: 'Single sign-on', zh: '企业登录' },
};

/** The advice to a person who lacks a role. A cashier who became a clerk would check their own payments (USR-21). */
export function adviceOnRole(missing: UserRole, roles: readonly UserRole[]): Text {
  return missing === 'clerk' && roles.includes('cashier')
    ? { en: 'Ask a clerk to do this.', zh: '请交给财务人员办理。' }
    : { en: 'An admin can give you the role.', zh: '请联系管理员授予。' };
}
