/** Changes the last heartbeat, as a failover or a pause would have left it. */
import { DEBIT_DELAY_DAYS } from '../../../src/domain/bank/match-lines.ts';
import { PaymentHold } from '../../../src/store/entities/installation.ts';
import { alias, sql } from '../../../src/store/statement.ts';
import type { Store } from '../../../src/store/store.ts';

const Hold = alias(PaymentHold);

export function pretendFailover(store: Store): Promise<void> {
  return store.changeExactly(1, 'a failover', sql`UPDATE ${Hold} SET ${Hold.serverId} = 'former'`);
}

/** Makes the hold so old that today's bank statements can prove its loss period (HLD-7). */
export function pretendHoldIsOld(store: Store): Promise<void> {
  return store.changeExactly(
    1,
    'an old hold',
    sql`UPDATE ${Hold} SET ${Hold.heldTime} = ${Hold.heldTime} - INTERVAL ${DEBIT_DELAY_DAYS + 1} DAY`,
  );
}

export function pretendPause(store: Store, minutes: number): Promise<void> {
  return store.changeExactly(
    1,
    'a pause',
    sql`UPDATE ${Hold} SET ${Hold.aliveTime} = NOW(3) - INTERVAL ${minutes} MINUTE`,
  );
}
