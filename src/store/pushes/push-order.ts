/** Reads the position of a push in its partner's order, with the database's time. */
import { monthTimeMs } from '../../domain/clocks.ts';
import { Push } from '../entities/push.ts';
import type { Sql } from '../sql.ts';
import { AS, alias, type Picked, pick, typed } from '../statement.ts';

const pushes = alias(Push);

export interface PushOrder extends Picked<typeof pushes, 'pushId' | 'partnerOrgId' | 'traceId'> {
  readonly acceptNo: string;
  /** The current time for working out months, in ms since 1970. If the two clocks do not agree, the earlier time. */
  readonly nowMs: string;
}

export async function readPushOrder(sql: Sql, pushId: string): Promise<PushOrder> {
  const row = await sql.one<PushOrder>(
    typed`SELECT ${pick(pushes, 'pushId', 'partnerOrgId', 'traceId', 'acceptNo')},
            CAST(FLOOR(UNIX_TIMESTAMP(NOW(3)) * 1000) AS CHAR) ${AS.text('nowMs')}
       FROM ${pushes} WHERE ${pushes.pushId} = ?`,
    [pushId],
  );
  return { ...row, nowMs: String(monthTimeMs(Number(row.nowMs))) };
}
