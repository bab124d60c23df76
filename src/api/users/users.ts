/** The users of the console: who is signed in, their roles and their passwords. */

import { z } from 'zod';
import { checkPassword, type PasswordCheck } from '../../actions/users/check-password.ts';
import { listSignInMethods } from '../../actions/users/identities.ts';
import { changePassword, changeUser, createUser } from '../../actions/users/user-accounts.ts';
import { PASSWORD_LENGTH_MAX, PASSWORD_LENGTH_MIN } from '../../domain/text-lengths.ts';
import {
  isEmergencyAdmin,
  mayUsePassword,
  SIGN_IN_METHODS,
  type SignInMethod,
} from '../../domain/users/company-login.ts';
import { DUTIES } from '../../domain/users/duty.ts';
import { readUserName } from '../../domain/users/user-name.ts';
import { USER_ROLES } from '../../domain/users/user-role.ts';
import { RefusedError } from '../../errors/errors.ts';
import { addressOf } from '../../http/wrong-tokens.ts';
import { instantOrNull, isoInstant } from '../../store/instant.ts';
import { findUser, findUserPassword, type ListedUser, listUsers } from '../../store/users/users.ts';
import { requirePerson } from '../access/require-person.ts';
import { checkReason } from '../access/require-reason.ts';
import { setSessionCookie } from '../access/session.ts';
import { beginUserSession } from '../access/signed-in.ts';
import { id, instant, namedSchema, text } from '../fields.ts';
import { column } from '../headings.ts';
import { pageOf } from '../list-parameters.ts';
import { authorOf, reasonForAudit } from '../reason-body.ts';
import { readPathId } from '../refusals.ts';
import { type Context, command, list, show } from '../route.ts';
import { message } from '../schema-texts.ts';

export const userRole = namedSchema('UserRole', z.enum(USER_ROLES));
export const tokenDuty = namedSchema('Duty', z.enum(DUTIES))
  .nullable()
  .meta({ description: 'Only a limited token has a duty. It then has no roles.' });

const user = namedSchema(
  'User',
  z.strictObject({
    id,
    name: text,
    roles: z.array(userRole),
    signInMethods: z.array(z.enum(SIGN_IN_METHODS)).meta({
      description: 'The sign-in methods that work with the present settings, unless the user is disabled.',
    }),
    disabledTime: instant.nullable().meta({ description: 'Null: the user can sign in.' }),
    /** Null: the user has never signed in. */
    lastSignInTime: instant.nullable(),
    createTime: instant,
  }),
);

export const userName = z.string().refine(
  (text) => readUserName(text) !== null,
  message({
    en: 'must have 1 to 40 letters, digits, spaces, or . _ @ -, and be none of the names that the system uses',
    zh: '必须为 1 至 40 个字母、汉字、数字、空格或 . _ @ -，且不能是系统保留的名称',
  }),
);
export const password = z.string().min(PASSWORD_LENGTH_MIN).max(PASSWORD_LENGTH_MAX);
const roles = z.array(z.enum(USER_ROLES));
const reason = reasonForAudit.optional();

const showMe = show('GET /me', {
  id: 'showMe',
  summary: 'Show who is signed in, with roles or duty',
  duties: ['platform', 'approval', 'treasury'],
  // The admin token is a configured secret that has all roles and belongs to no user.
  answer: namedSchema(
    'Me',
    z.strictObject({
      name: text.meta({
        description: 'The name under which your changes are recorded.',
        examples: ['林会计'],
      }),
      roles: z.array(userRole),
      duty: tokenDuty,
      userId: id
        .nullable()
        .meta({ description: 'Null: you use the admin token. For an API token, its creator.' }),
    }),
  ),
  read: async (_context, { operator: { name, roles, duty = null, userId } }) => ({
    name,
    roles,
    duty,
    userId,
  }),
});

/** The other browsers of this user are signed out; this one gets a new session. */
const changeOwnPassword = command('POST /me/password', {
  id: 'changeOwnPassword',
  summary: 'Change your own password',
  role: 'viewer',
  body: z.strictObject({ currentPassword: z.string().max(PASSWORD_LENGTH_MAX), password }),
  answer: user,
  async run({ store, sessionKeys, companyLogin }, { currentPassword, password }, call) {
    const { userId, name, isProgramToken } = call.operator;
    if (userId === null || isProgramToken) throw notAUser();
    if (!mayUsePassword(companyLogin, name)) throw passwordsOff();
    const stored = await findUserPassword(store, userId);
    const attempt = { name, password: currentPassword, passwordHash: stored?.passwordHash ?? null };
    const check = await checkPassword(store, addressOf(call.request), attempt);
    if (check.kind !== 'right') throw wrongPassword(check);
    // A new password raises the sign-in number, which ends all sessions that have the old number. The change is
    // refused if the number has changed since the check, for example by a reset of the password.
    const signInNumber = await changePassword(store, userId, password, authorOf(call), stored!.signInNumber);
    const session = await beginUserSession(store, sessionKeys, { id: userId, signInNumber });
    setSessionCookie(call.request, call.response, session);
    return getUser({ store, companyLogin }, userId);
  },
});

const listAll = list('GET /users', {
  id: 'listUsers',
  summary: 'List users with their roles, by name',
  pageName: 'Users',
  item: user,
  file: {
    name: { en: 'users', zh: '用户' },
    columns: [
      'name',
      column('roles', 'Roles', '角色'),
      column('disabledTime', 'Disabled since', '停用时间'),
      column('lastSignInTime', 'Last sign-in', '最近登录'),
      'createTime',
    ],
  },
  async read({ store, companyLogin }, _given, { cursor, limit }) {
    // The cursor is a `nameKey`, the normalised name; '' sorts before all names.
    const users = await listUsers(store, { afterKey: cursor ?? '', limit: limit + 1 });
    const methods = await listSignInMethods(
      store,
      companyLogin,
      users.map(({ id }) => id),
    );
    return pageOf(
      users,
      limit,
      ({ nameKey }) => nameKey,
      ({ nameKey: _key, ...one }) => userView(one, methods),
    );
  },
});

const create = command('POST /users', {
  id: 'createUser',
  summary: 'Create a user',
  role: 'admin',
  status: 201,
  body: z.strictObject({ name: userName, password, roles, reason }),
  answer: user,
  async run({ store, companyLogin }, { reason, ...account }, call) {
    requirePerson(call.operator);
    return getUser({ store, companyLogin }, await createUser(store, account, authorOf(call, reason)));
  },
});

const change = command('PUT /users/{id}', {
  id: 'changeUser',
  summary: 'Change the roles of a user, or disable or enable the user',
  role: 'admin',
  body: z.strictObject({ roles: roles.optional(), disabled: z.boolean().optional(), reason }),
  answer: user,
  async run({ store, companyLogin }, { reason, ...requested }, call) {
    if (requested.roles !== undefined || requested.disabled === false) requirePerson(call.operator);
    if (requested.roles !== undefined) checkReason(call.request, reason);
    const { id, name } = await getUser({ store, companyLogin }, readPathId(call.path.id, noSuchUser));
    const losesAccess = requested.disabled === true || requested.roles?.includes('admin') === false;
    if (losesAccess && isEmergencyAdmin(companyLogin, name)) throw emergencyAdminStays(name);
    await changeUser(store, id, requested, authorOf(call, reason));
    return getUser({ store, companyLogin }, id);
  },
});

const resetPassword = command('POST /users/{id}/password', {
  id: 'resetPassword',
  summary: 'Give a user a new password, which signs the user out everywhere',
  role: 'admin',
  needsReason: true,
  body: z.strictObject({ password, reason }),
  answer: user,
  async run({ store, companyLogin }, { password, reason }, call) {
    requirePerson(call.operator);
    const { id } = await getUser({ store, companyLogin }, readPathId(call.path.id, noSuchUser));
    await changePassword(store, id, password, authorOf(call, reason));
    return getUser({ store, companyLogin }, id);
  },
});

export const USER_ROUTES = [showMe, changeOwnPassword, listAll, create, change, resetPassword] as const;

/** @throws RefusedError 404 */
async function getUser({ store, companyLogin }: Pick<Context, 'store' | 'companyLogin'>, id: string) {
  const user = await findUser(store, id);
  if (user === null) throw noSuchUser(id);
  return userView(user, await listSignInMethods(store, companyLogin, [id]));
}

function userView(
  { disabledTime, lastSignInTime, createTime, ...user }: ListedUser,
  methods: ReadonlyMap<string, SignInMethod[]>,
) {
  return {
    ...user,
    signInMethods: methods.get(user.id)!,
    disabledTime: instantOrNull(disabledTime),
    lastSignInTime: instantOrNull(lastSignInTime),
    createTime: isoInstant(createTime),
  };
}

function noSuchUser(id: string): RefusedError {
  const detail = { en: `There is no user ${id.slice(0, 40)}.`, zh: `用户 ${id.slice(0, 40)} 不存在。` };
  return new RefusedError('not-found', 'NO_SUCH_USER', detail);
}

function notAUser(): RefusedError {
  const detail = {
    en: 'You use a token, which has no password. Sign in as a user; if there is none, create one first.',
    zh: '您使用的是令牌，没有密码。请以用户身份登录；如果还没有用户，请先创建。',
  };
  return new RefusedError('conflict', 'NOT_A_USER', detail);
}

function passwordsOff(): RefusedError {
  const detail = {
    en: 'Passwords are turned off. Use single sign-on.',
    zh: '密码登录已关闭，请使用企业登录。',
  };
  return new RefusedError('conflict', 'PASSWORDS_OFF', detail);
}

function emergencyAdminStays(name: string): RefusedError {
  return new RefusedError('conflict', 'EMERGENCY_ADMIN', {
    en: `${name} is the emergency admin. Name another admin in ROOFTALLY_EMERGENCY_ADMIN first. To sign this user out now, reset the password.`,
    zh: `${name} 是应急管理员。请先在 ROOFTALLY_EMERGENCY_ADMIN 中指定另一位管理员。如需让其立即退出，请重设其密码。`,
  });
}

function wrongPassword(check: Exclude<PasswordCheck, { kind: 'right' }>): RefusedError {
  if (check.kind === 'wrong') {
    const detail = { en: 'The current password is not correct.', zh: '当前密码不正确。' };
    return new RefusedError('forbidden', 'WRONG_PASSWORD', detail);
  }
  const seconds = String(check.retryAfterS);
  const detail = {
    en: `Too many wrong passwords. Try again in ${seconds} seconds.`,
    zh: `多次输错密码，请在 ${seconds} 秒后再试。`,
  };
  return new RefusedError(
    'too-many',
    'TOO_MANY_WRONG_PASSWORDS',
    detail,
    {},
    { headers: { 'Retry-After': seconds } },
  );
}
