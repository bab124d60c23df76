/** Only a person gives access to a user (USR-23). Otherwise one token could make both people of a second approval. */
import { namesUser } from '../../domain/users/user-name.ts';
import { RefusedError } from '../../errors/errors.ts';
import type { Operator } from './signed-in.ts';

/** A user's token counts as its creator. @throws RefusedError 403 `PERSON_REQUIRED` */
export function requirePerson({ name }: Operator): void {
  if (namesUser(name)) return;
  throw new RefusedError('forbidden', 'PERSON_REQUIRED', {
    en:
      'Your token identifies no person, so it cannot give anybody access or change who approves. Sign in as an ' +
      'admin. “rooftally users” also manages users, and creates the first one.',
    zh: '您的令牌无法证明操作人身份，不能为他人开通权限或更换审核人。请以管理员身份登录。也可用“rooftally users”管理用户和创建第一个用户。',
  });
}
