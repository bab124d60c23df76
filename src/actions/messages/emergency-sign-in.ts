/** Reports that the emergency admin signs in with the password: in the audit, and as a message (SSO-5). */

import { recordOperation } from '../../store/audit/operation-audit.ts';
import { readClock } from '../../store/clock.ts';
import { isoInstant } from '../../store/instant.ts';
import type { Store } from '../../store/store.ts';
import { insertNews } from './announce.ts';
import type { Webhook } from './formats.ts';

export const EMERGENCY_SIGN_IN = { action: 'EMERGENCY_SIGN_IN', target: 'console' } as const;

export function reportEmergencySignIn(
  store: Store,
  webhooks: readonly Webhook[],
  { user, clientAddress }: { readonly user: string; readonly clientAddress: string },
): Promise<void> {
  return store.transaction('report emergency sign-in', async (tx) => {
    const states = { before: null, after: { clientAddress } };
    await recordOperation(tx, { ...EMERGENCY_SIGN_IN, ...states, actor: user, reason: null });
    const time = isoInstant((await readClock(tx)).now);
    await insertNews(tx, webhooks, { kind: 'SIGN_IN', user, clientAddress, time });
  });
}
