/** Words for the roles of users. */

import type { Text } from '../text.ts';
import type { Words } from '../words.ts';
import type { IdentityState, SignInMethod } from './company-login.ts';
import type { ProgramTokenState } from './program-token.ts';
import type { UserRole } from './user-role.ts';

export const USER_ROLE_WORDS: Words<UserRole> = {
  viewer: { en: 'Viewer', zh: '查看者' },
  clerk: { en: 'Clerk', zh: '财务' },
  cashier: { en: 'Cashier', zh: '出纳' },
  operator: { en: 'Operator', zh: '运维' },
  admin: { en: 'Admin', zh: '管理员' },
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
