/** Creates and revokes tokens for programs. Only a token's digest is stored (USR-19). */
import { randomBytes } from 'node:crypto';
import { sha256Hex } from '../../domain/sha256.ts';
import type { Duty } from '../../domain/users/duty.ts';
import { LIMITED_TOKEN_PREFIX, PROGRAM_TOKEN_PREFIX } from '../../domain/users/program-token.ts';
import { actorOfToken } from '../../domain/users/user-name.ts';
import { completeRoles, type UserRole } from '../../domain/users/user-role.ts';
import { RefusedError } from '../../errors/errors.ts';
import { recordOperation } from '../../store/audit/operation-audit.ts';
import type { Db } from '../../store/db.ts';
import { findOlderReleaseRefusal } from '../../store/installation/releases.ts';
import type { Store } from '../../store/store.ts';
import {
  findProgramToken,
  insertProgramToken,
  type ProgramTokenRow,
  revokeIfLive,
} from '../../store/users/program-tokens.ts';
import type { AuditInfo } from './user-accounts.ts';

const TOKEN_BYTES = 32;

/** A token has either roles or one duty. */
export type TokenRights = { readonly roles: readonly UserRole[] } | { readonly duty: Duty };

/**
 * Names may repeat, so that a program keeps its name and its orders when its token is replaced.
 * @throws RefusedError `OLDER_RELEASE_RUNS` for a limited token
 */
export function createProgramToken(
  store: Store,
  { name, userId, ...wanted }: TokenRights & { readonly name: string; readonly userId: string | null },
  audit: AuditInfo,
): Promise<{ readonly created: ProgramTokenRow; readonly token: string }> {
  const { roles, duty } =
    'duty' in wanted ? { roles: [], duty: wanted.duty } : { roles: completeRoles(wanted.roles), duty: null };
  const prefix = duty === null ? PROGRAM_TOKEN_PREFIX : LIMITED_TOKEN_PREFIX;
  const token = prefix + randomBytes(TOKEN_BYTES).toString('base64url');
  return store.transaction('create program token', async (tx) => {
    const refusal = duty === null ? null : await findOlderReleaseRefusal(tx, '0.8.0');
    if (refusal !== null) throw refusal;
    const row = { name, userId, roles, duty, tokenDigest: sha256Hex(token) };
    const created = await getToken(tx, await insertProgramToken(tx, row));
    const states = { before: null, after: duty === null ? { roles } : { duty } };
    await recordOperation(tx, {
      ...audit,
      ...states,
      action: 'PROGRAM_TOKEN_CREATE',
      target: actorOfToken(created),
    });
    return { created, token };
  });
}

/** Revoking a token again changes nothing. @throws RefusedError `NO_SUCH_TOKEN` */
export function revokeProgramToken(store: Store, id: string, audit: AuditInfo): Promise<ProgramTokenRow> {
  return store.transaction('revoke program token', async (tx) => {
    const wasLive = await revokeIfLive(tx, id);
    const revoked = await getToken(tx, id);
    const states = { before: { live: true }, after: { live: false } };
    if (wasLive)
      await recordOperation(tx, {
        ...audit,
        ...states,
        action: 'PROGRAM_TOKEN_REVOKE',
        target: actorOfToken(revoked),
      });
    return revoked;
  });
}

async function getToken(db: Db, id: string): Promise<ProgramTokenRow> {
  const found = await findProgramToken(db, id);
  if (found === null) throw noSuchToken(id);
  return found;
}

export function noSuchToken(id: string): RefusedError {
  return new RefusedError('not-found', 'NO_SUCH_TOKEN', {
    en: `There is no API token ${id.slice(0, 40)}.`,
    zh: `程序令牌 ${id.slice(0, 40)} 不存在。`,
  });
}
