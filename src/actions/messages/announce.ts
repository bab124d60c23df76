/**
 * Stores messages to people in the same transaction as the event that they report (MSG-1). So there is a message
 * exactly if the event is stored. `src/actions/messages/jobs/send-messages.ts` sends the messages.
 */

import type { RuleResult } from '../../domain/inspection/inspection.ts';
import type { Completion } from '../../domain/pushes/completion.ts';
import type { Db } from '../../store/db.ts';
import { insertMessages } from '../../store/messages/messages.ts';
import {
  rememberReportedFindings,
  removeOldReportedFindings,
} from '../../store/messages/reported-findings.ts';
import { findMostExceptions } from '../../store/pushes/completions.ts';
import { findPartnerOfPush } from '../../store/pushes/pushes.ts';
import type { Webhook } from './formats.ts';
import type { News, RuleNews } from './news.ts';

/**
 * Reports a completed push that has exceptions, such as refused or failed bills. After a retry the push completes
 * again; `number` counts these completions. It is reported again only if it has more exceptions than ever before.
 */
export async function announcePush(
  db: Db,
  webhooks: readonly Webhook[],
  push: Completion & { readonly pushId: string; readonly number: number },
): Promise<void> {
  const { pushId, number, rows, exceptions } = push;
  if (exceptions.rows <= (await findMostExceptions(db, pushId, number))) return;
  const { partnerOrgId, name, pushNo } = await findPartnerOfPush(db, pushId);
  await insertNews(db, webhooks, {
    kind: 'PUSH',
    pushId,
    pushNo,
    partnerOrgId,
    partnerName: name,
    bills: rows,
    exceptions: exceptions.rows,
    amount: exceptions.amount,
  });
}

/** Findings are remembered by the id of the row they concern. This id stands for "the rule could not be checked". */
const BROKEN_RULE_ID = '(broken)';

/** Reports only new findings. If a rule has very many, it compares only those that the inspection lists. */
export async function announceFindings(
  db: Db,
  webhooks: readonly Webhook[],
  results: readonly RuleResult[],
): Promise<void> {
  const rules: RuleNews[] = [];
  for (const { code, outcome, findingCount, findings } of results) {
    if (outcome === 'OK') continue;
    const broken = outcome === 'BROKEN';
    const newCount = await rememberReportedFindings(
      db,
      code,
      broken ? [BROKEN_RULE_ID] : findings.map(({ targetId }) => targetId),
    );
    if (newCount > 0) rules.push({ code, found: findingCount, fresh: newCount, broken });
  }
  await removeOldReportedFindings(db);
  if (rules.length > 0) await insertNews(db, webhooks, { kind: 'FINDINGS', rules });
}

export function insertNews(db: Db, webhooks: readonly Webhook[], news: News): Promise<void> {
  return insertMessages(
    db,
    webhooks.map((webhook) => ({ webhook: webhook.name, kind: news.kind, news })),
  );
}
