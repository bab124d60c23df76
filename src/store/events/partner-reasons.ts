/** The reasons that were written for partners. They have tables of their own, apart from all internal ones (EVT-9). */
import type { Db } from '../db.ts';
import { RejectionReason, ReturnReason } from '../entities/event.ts';
import { alias, insertInto, type Picked, pick, sql } from '../statement.ts';

const rejection = alias(RejectionReason);
const returned = alias(ReturnReason);

/** A null replaces the reason of the bill's earlier rejection. */
export async function saveRejectionReasons(
  tx: Db,
  reasons: readonly Picked<typeof rejection, 'partnerBillId' | 'partnerReason'>[],
): Promise<void> {
  await tx.change(
    sql`${insertInto(RejectionReason, reasons)}
        ON DUPLICATE KEY UPDATE ${rejection.partnerReason} = VALUES(${rejection.partnerReason})`,
  );
}

/** By the id of the bill. A reason outlasts its rejection, so the caller checks that the bill is still rejected. */
export async function readRejectionReasons(
  db: Db,
  partnerBillIds: readonly string[],
): Promise<Map<string, string | null>> {
  if (partnerBillIds.length === 0) return new Map();
  const rows = await db.many(
    sql`SELECT ${pick(rejection, 'partnerBillId', 'partnerReason')} FROM ${rejection.by('PRIMARY')}
         WHERE ${rejection.partnerBillId} IN (${partnerBillIds})`,
  );
  return new Map(rows.map((row) => [row.partnerBillId, row.partnerReason]));
}

/** The ids of the bills for which a reason is given that is not the stored one. */
export async function listBillsWithNewReason(
  db: Db,
  verdicts: readonly { readonly partnerBillId: string; readonly partnerReason?: string | undefined }[],
): Promise<Set<string>> {
  const given = verdicts.filter(({ partnerReason }) => partnerReason !== undefined);
  const stored = await readRejectionReasons(
    db,
    given.map(({ partnerBillId }) => partnerBillId),
  );
  const changed = given.filter(
    ({ partnerBillId, partnerReason }) => stored.get(partnerBillId) !== partnerReason,
  );
  return new Set(changed.map(({ partnerBillId }) => partnerBillId));
}

export async function insertReturnReasons(
  tx: Db,
  reasons: readonly Picked<typeof returned, 'eventId' | 'partnerReason'>[],
): Promise<void> {
  if (reasons.length === 0) return;
  await tx.changeExactly(reasons.length, 'writing reasons of returns', insertInto(ReturnReason, reasons));
}
