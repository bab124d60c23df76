/** Example users for each role, with a new password at each start. Two are clerks: nobody audits their own payment order. */
import { randomBytes } from 'node:crypto';
import { hashPassword } from '../../src/actions/users/password.ts';
import type { Text } from '../../src/domain/text.ts';
import { userNameKey } from '../../src/domain/users/user-name.ts';
import { completeRoles, USER_ROLES, type UserRole } from '../../src/domain/users/user-role.ts';
import { ConsoleUser } from '../../src/store/entities/user.ts';
import type { Store } from '../../src/store/store.ts';
import { findUserByName, insertUser } from '../../src/store/users/users.ts';

interface ExampleUser {
  readonly name: string;
  readonly roles: readonly UserRole[];
  readonly about: Text;
}

export const EXAMPLE_USERS: readonly ExampleUser[] = [
  {
    name: 'chen',
    roles: ['viewer'],
    about: { en: 'viewer: sees everything, changes nothing', zh: '查看者：可查看全部，不能更改' },
  },
  {
    name: 'lin',
    roles: ['clerk'],
    about: { en: 'clerk: verifies bills and submits payments', zh: '财务：核对账单，提交付款' },
  },
  {
    name: 'wang',
    roles: ['clerk'],
    about: { en: 'clerk: approves the orders that lin has submitted', zh: '财务：审核 lin 提交的付款单' },
  },
  {
    name: 'zhou',
    roles: ['cashier'],
    about: { en: 'cashier: takes files to the bank and back', zh: '出纳：向银行递送文件，取回结果' },
  },
  {
    name: 'gao',
    roles: ['operator'],
    about: { en: 'operator: retries tasks, pauses and resumes', zh: '运维：重试任务，暂停和恢复' },
  },
  {
    name: 'tang',
    roles: ['admin'],
    about: { en: 'admin: manages partners, keys and users', zh: '管理员：管理合作方、密钥和用户' },
  },
  { name: 'demo', roles: USER_ROLES, about: { en: 'all roles', zh: '全部角色' } },
];

/** @returns the password of all example users */
export async function prepareExampleUsers(store: Store): Promise<string> {
  const password = `demo-${randomBytes(6).toString('hex')}`;
  const passwordHash = await hashPassword(password);
  for (const { name } of EXAMPLE_USERS) {
    const user = await findUserByName(store, userNameKey(name));
    if (user === null) await addExampleUser(store, name, passwordHash);
    else
      await store.transaction('prepare data', async (tx) => {
        (await tx.lock(ConsoleUser, user.id))?.changePassword(passwordHash);
      });
  }
  return password;
}

export async function addExampleUser(store: Store, name: string, passwordHash: string): Promise<void> {
  const roles = completeRoles(EXAMPLE_USERS.find((one) => one.name === name)!.roles);
  await insertUser(store, { name, nameKey: userNameKey(name), passwordHash, roles });
}
