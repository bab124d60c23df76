/** Tokens with which programs use the operators' API, each with a name, and roles or a duty (USR-19, USR-24). */
import { z } from 'zod';
import { createProgramToken, noSuchToken, revokeProgramToken } from '../../actions/users/program-tokens.ts';
import { DUTIES } from '../../domain/users/duty.ts';
import {
  PROGRAM_NAME_RULE,
  PROGRAM_TOKEN_STATES,
  readProgramName,
  stateOfToken,
} from '../../domain/users/program-token.ts';
import { actorOfToken } from '../../domain/users/user-name.ts';
import { USER_ROLES } from '../../domain/users/user-role.ts';
import { DUTY_WORDS, PROGRAM_TOKEN_STATE_WORDS } from '../../domain/users/user-words.ts';
import { RefusedError } from '../../errors/errors.ts';
import { instantOrNull, isoInstant } from '../../store/instant.ts';
import { listProgramTokens, type ProgramTokenRow } from '../../store/users/program-tokens.ts';
import { id, instant, namedSchema, text } from '../fields.ts';
import { column } from '../headings.ts';
import { pageOf, readIdCursor } from '../list-parameters.ts';
import { authorOf, reasonBody, reasonForAudit } from '../reason-body.ts';
import { command, list } from '../route.ts';
import { message } from '../schema-texts.ts';
import { tokenDuty, userRole } from './users.ts';

const tokenFields = {
  id,
  name: text,
  actor: text.meta({ description: 'The name under which the token’s changes are recorded.' }),
  roles: z.array(userRole),
  duty: tokenDuty,
  createdBy: text.nullable().meta({
    description:
      'In maker-checker rules, the token counts as this user. Null: it was created with `rooftally tokens`, and belongs to no person.',
  }),
  state: z
    .enum(PROGRAM_TOKEN_STATES)
    .meta({ description: 'SUSPENDED: the token’s creator is disabled or is no longer an admin.' }),
  createTime: instant,
  revokedTime: instant.nullable(),
};
const programToken = namedSchema('ProgramToken', z.strictObject(tokenFields));

const name = z.string().refine((typed) => readProgramName(typed) !== null, message(PROGRAM_NAME_RULE));

const listAll = list('GET /program-tokens', {
  id: 'listProgramTokens',
  summary: 'List API tokens, newest first',
  pageName: 'ProgramTokens',
  item: programToken,
  file: {
    name: { en: 'program-tokens', zh: '程序令牌' },
    columns: [
      'name',
      column('roles', 'Roles', '角色'),
      column('state', 'State', '状态'),
      column('createdBy', 'Created by', '创建人'),
      'createTime',
      column('revokedTime', 'Revoked', '吊销时间'),
      column('duty', 'Duty', '职责'),
    ],
    words: { state: PROGRAM_TOKEN_STATE_WORDS, duty: DUTY_WORDS },
  },
  async read({ store }, _given, { cursor, limit }) {
    const rows = await listProgramTokens(store, { beforeId: readIdCursor(cursor), limit: limit + 1 });
    return pageOf(rows, limit, (last) => last.id, tokenView);
  },
});

const create = command('POST /program-tokens', {
  id: 'createProgramToken',
  summary: 'Create an API token; only a signed-in user can do this',
  role: 'admin',
  status: 201,
  body: z
    .strictObject({
      name,
      roles: z.array(z.enum(USER_ROLES)).optional(),
      duty: z
        .enum(DUTIES)
        .optional()
        .meta({ description: 'Instead of `roles`: limits the token to this duty.' }),
      reason: reasonForAudit.optional(),
    })
    .refine(
      ({ roles, duty }) => (roles === undefined) !== (duty === undefined),
      message({ en: 'must have either roles or duty', zh: 'roles 和 duty 必须且只能填写一个' }),
    ),
  answer: namedSchema(
    'NewProgramToken',
    z.strictObject({ ...tokenFields, token: text.meta({ description: 'It is shown only once.' }) }),
  ),
  async run({ store }, { name, roles = [], duty, reason }, call) {
    const { userId, isProgramToken } = call.operator;
    if (userId === null || isProgramToken) throw needsPerson();
    const wanted = { name: readProgramName(name)!, userId, ...(duty === undefined ? { roles } : { duty }) };
    const { created, token } = await createProgramToken(store, wanted, authorOf(call, reason));
    return { ...tokenView(created), token };
  },
});

const revoke = command('POST /program-tokens/{id}/revoke', {
  id: 'revokeProgramToken',
  summary: 'Revoke an API token immediately',
  role: 'admin',
  needsReason: true,
  ids: { id: noSuchToken },
  body: reasonBody,
  answer: programToken,
  run: async ({ store }, { reason }, call) =>
    tokenView(await revokeProgramToken(store, call.path.id, authorOf(call, reason))),
});

export const PROGRAM_TOKEN_ROUTES = [listAll, create, revoke] as const;

function tokenView(row: ProgramTokenRow) {
  const { id, name, roles, duty, createdBy } = row;
  return {
    id,
    name,
    actor: actorOfToken(row),
    roles,
    duty,
    createdBy,
    state: stateOfToken(row),
    createTime: isoInstant(row.createTime),
    revokedTime: instantOrNull(row.revokedTime),
  };
}

function needsPerson(): RefusedError {
  return new RefusedError('conflict', 'NOT_A_USER', {
    en:
      'An API token acts on behalf of the person who creates it. Sign ' +
      'in as a user, and create the token in the console, or use “rooftally tokens create”.',
    zh: '程序令牌视同其创建人。请以用户身份登录，在控制台中创建，或使用“rooftally tokens create”。',
  });
}
