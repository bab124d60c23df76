/** Carries out the answers that no row carries out, in the transaction that ends its import. */

import { inSteps } from '../../../domain/in-steps.ts';
import type { Text } from '../../../domain/text.ts';
import type { StoredImport } from '../../../store/imports/imports.ts';
import { listStoppingTexts, rememberTexts } from '../../../store/imports/text-answers.ts';
import { lockGuards, platformStationGuard } from '../../../store/tasks/guards.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { KINDS } from '../kinds.ts';
import { findRoofsOfLines } from './roofs-of-rows.ts';
import { keepUnanswered } from './waiting-rows.ts';

const STEP_SIZE = 500;
const REASON_LENGTH_MAX = 255;

export async function endReview(tx: Transaction, stored: StoredImport): Promise<void> {
  await stopRoofs(tx, stored);
  await rememberTexts(tx, stored.id);
  await keepUnanswered(tx, stored);
}

/** Stops the roofs whose remarks affect the payment. Their questions have stopped it until now (IMP-67). */
async function stopRoofs(tx: Transaction, stored: StoredImport): Promise<void> {
  const findings = new Map<string, Text>();
  for (const texts of inSteps(await listStoppingTexts(tx, stored.id), STEP_SIZE)) {
    // A new roof has got its id since the check.
    const found = await findRoofsOfLines(tx, stored, texts);
    for (const [at, { platformStationId, shown }] of texts.entries()) {
      const id = platformStationId ?? found[at];
      if (id != null) findings.set(id, shown!.finding);
    }
  }
  await lockGuards(
    tx,
    [...findings.keys()].map((id) => ({ key: platformStationGuard(id) })),
  );
  const language = stored.choices?.language ?? 'en';
  const file = stored.fileName ?? stored.id;
  const source = { en: `Stopped by an answer to the import ${file}: `, zh: `导入 ${file} 时选择了止付：` }[
    language
  ];
  for (const [id, finding] of findings) {
    const reason = (source + finding[language]).slice(0, REASON_LENGTH_MAX).toWellFormed();
    await KINDS[stored.kind].stopPayments!(tx, id, { actor: stored.startedBy!, reason });
  }
}
