/** The company login: how it is set up, and the identities about which admins decide (SSO-3). */

import { z } from 'zod';
import { EMERGENCY_SIGN_IN } from '../../actions/messages/emergency-sign-in.ts';
import {
  admitIdentity,
  bindIdentity,
  canBeEmergencyAdmin,
  noSuchIdentity,
  rejectIdentity,
  unbindIdentity,
} from '../../actions/users/identities.ts';
import { getUserId } from '../../actions/users/user-accounts.ts';
import { IDENTITY_STATES } from '../../domain/users/company-login.ts';
import { USER_ROLES } from '../../domain/users/user-role.ts';
import { IDENTITY_STATE_WORDS } from '../../domain/users/user-words.ts';
import { findLastOperation } from '../../store/audit/operation-audit.ts';
import { instantOrNull, isoInstant } from '../../store/instant.ts';
import { type IdentityRow, listIdentities } from '../../store/users/identities.ts';
import { requirePerson } from '../access/require-person.ts';
import { id, instant, namedSchema, text } from '../fields.ts';
import { column } from '../headings.ts';
import { pageOf, readIdCursor } from '../list-parameters.ts';
import { authorOf, reasonBody, reasonForAudit } from '../reason-body.ts';
import { command, list, show } from '../route.ts';
import { userName } from './users.ts';

const identity = namedSchema(
  'Identity',
  z.strictObject({
    id: id.meta({ description: 'The person sees this number while waiting to be admitted.' }),
    issuer: text,
    subject: text,
    name: text.nullable().meta({
      description:
        'The name from the identity provider. Neither the name nor `email` proves who the person is.',
    }),
    email: text.nullable(),
    state: z.enum(IDENTITY_STATES),
    userId: id.nullable(),
    userName: text.nullable(),
    createTime: instant,
  }),
);

const showSetUp = show('GET /company-login', {
  id: 'showCompanyLogin',
  summary: 'Show how single sign-on is set up',
  answer: namedSchema(
    'CompanyLogin',
    z.strictObject({
      issuer: text.nullable().meta({ description: 'Null: single sign-on is not set up.' }),
      emergencyAdmin: z
        .strictObject({
          name: text,
          isReady: z.boolean().meta({ description: 'Whether this is an active admin with a password.' }),
          lastSignInTime: instant.nullable().meta({ description: 'The last emergency sign-in.' }),
        })
        .nullable()
        .meta({ description: 'The only user whose password works. Null: all passwords work.' }),
    }),
  ),
  async read({ store, companyLogin }) {
    const { issuer = null, emergencyAdmin: name = null } = companyLogin ?? {};
    if (name === null) return { issuer, emergencyAdmin: null };
    const lastSignInTime = instantOrNull((await findLastOperation(store, EMERGENCY_SIGN_IN))?.time ?? null);
    return {
      issuer,
      emergencyAdmin: { name, isReady: await canBeEmergencyAdmin(store, name), lastSignInTime },
    };
  },
});

const listAll = list('GET /identities', {
  id: 'listIdentities',
  summary: 'List the identities that have used single sign-on, newest first',
  publicIn: 'other',
  pageName: 'Identities',
  filters: { state: z.enum(IDENTITY_STATES).meta({ description: 'Only identities in this state.' }) },
  item: identity,
  file: {
    name: { en: 'identities', zh: '企业账号' },
    columns: [
      column('id', 'Number', '编号'),
      'name',
      column('email', 'Email', '邮箱'),
      column('state', 'State', '状态'),
      column('userName', 'User name', '用户名'),
      column('issuer', 'Issuer', '登录服务'),
      column('subject', 'Subject', '账号标识'),
      'createTime',
    ],
    words: { state: IDENTITY_STATE_WORDS },
  },
  async read({ store }, { state }, { cursor, limit }) {
    const page = { beforeId: readIdCursor(cursor), limit: limit + 1 };
    const rows = await listIdentities(store, state ? [state] : IDENTITY_STATES, page);
    return pageOf(rows, limit, (last) => last.id, identityView);
  },
});

const DECISION = { role: 'admin', ids: { id: noSuchIdentity }, answer: identity } as const;
const reason = reasonForAudit.optional();

const admit = command('POST /identities/{id}/admit', {
  ...DECISION,
  id: 'admitIdentity',
  summary: 'Create a user without a password for an identity',
  body: z.strictObject({ userName, roles: z.array(z.enum(USER_ROLES)), reason }),
  async run({ store }, { userName: name, roles, reason }, call) {
    requirePerson(call.operator);
    return identityView(await admitIdentity(store, call.path.id, { name, roles }, authorOf(call, reason)));
  },
});

const bind = command('POST /identities/{id}/bind', {
  ...DECISION,
  id: 'bindIdentity',
  summary: 'Let an identity sign in as an existing user',
  needsReason: true,
  body: z.strictObject({ userName, reason }),
  async run({ store }, { userName, reason }, call) {
    requirePerson(call.operator);
    const userId = await getUserId(store, userName);
    return identityView(await bindIdentity(store, call.path.id, userId, authorOf(call, reason)));
  },
});

const reject = command('POST /identities/{id}/reject', {
  ...DECISION,
  id: 'rejectIdentity',
  summary: 'Reject a waiting identity',
  body: reasonBody,
  run: async ({ store }, { reason }, call) =>
    identityView(await rejectIdentity(store, call.path.id, authorOf(call, reason))),
});

const unbind = command('POST /identities/{id}/unbind', {
  ...DECISION,
  id: 'unbindIdentity',
  summary: 'Unlink an identity from its user, which signs the user out everywhere',
  needsReason: true,
  body: reasonBody,
  run: async ({ store }, { reason }, call) =>
    identityView(await unbindIdentity(store, call.path.id, authorOf(call, reason))),
});

export const IDENTITY_ROUTES = [showSetUp, listAll, admit, bind, reject, unbind] as const;

function identityView(row: IdentityRow) {
  return { ...row, createTime: isoInstant(row.createTime) };
}
