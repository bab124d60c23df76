/** The payees that an import has entered: count them by warning, and approve or reject all at once (PYE-7). */
import { z } from 'zod';
import { countOf, readImportedPayees, startDecision } from '../../actions/payees/decide-import.ts';
import { CHECKED_STATES } from '../../domain/imports/import-state.ts';
import { ACCOUNT_STATUSES, warningsOf } from '../../domain/payees/bank-account.ts';
import { IMPORT_DECISIONS } from '../../domain/payees/import-decision.ts';
import type { Db } from '../../store/db.ts';
import { findLastDecision } from '../../store/payees/imported-payees.ts';
import { count, namedSchema, text } from '../fields.ts';
import { getImport } from '../imports/import-view.ts';
import { authorOf, reasonBody } from '../reason-body.ts';
import { type Answer, command, show } from '../route.ts';
import { accountWarning } from './account-view.ts';
import { includedWarnings, rejectsForOthers, TO_REJECT } from './bank-accounts.ts';

const showPayees = show('GET /imports/{id}/payees', {
  id: 'showImportedPayees',
  summary: 'Count the payees that an import has entered; GET /bank-accounts lists them',
  duties: ['approval'],
  answer: namedSchema(
    'ImportedPayees',
    z.strictObject({
      groups: z.array(
        z.strictObject({
          status: z.enum(ACCOUNT_STATUSES),
          warnings: z.array(accountWarning),
          versions: count,
        }),
      ),
      waiting: count,
      shown: text.meta({
        description: 'Identifies the payees that were counted. Send it with the approval or rejection.',
      }),
    }),
  ),
  async read({ store }, { path }) {
    const { groups, waiting, shown } = await readImportedPayees(store, (await getImport(store, path.id)).id);
    return {
      groups: groups.map(({ status, warnings, versions }) => ({
        status,
        warnings: warningsOf(warnings),
        versions: Number(versions),
      })),
      waiting: countOf(waiting),
      shown,
    };
  },
});

const progress = namedSchema(
  'PayeeDecisionProgress',
  z.strictObject({
    last: z
      .strictObject({
        decision: z.enum(IMPORT_DECISIONS),
        state: z.enum(CHECKED_STATES),
        startedBy: text,
        taskCode: text,
        versions: count.meta({ description: 'How many payee versions were awaiting approval at the start.' }),
        decided: count,
        leftOut: count.meta({
          description:
            'Versions that were skipped because a warning was not accepted or the owner is unclear.',
        }),
      })
      .nullable(),
  }),
);

const showProgress = show('GET /imports/{id}/payees/progress', {
  id: 'showPayeeDecision',
  summary: 'Show the progress of the last approval or rejection of an import’s payees',
  duties: ['approval'],
  answer: progress,
  read: async ({ store }, { path }) => readProgress(store, (await getImport(store, path.id)).id),
});

const decisionBody = reasonBody.extend({
  shown: z.string().max(64).meta({
    description:
      'The value of `shown` in GET /imports/{id}/payees. The request is refused if the payees have changed since.',
  }),
});

const approve = command('POST /imports/{id}/payees/approve', {
  id: 'approveImportedPayees',
  summary: 'Approve the waiting payees of an import that other people have uploaded and started',
  role: 'clerk',
  duties: ['approval'],
  status: 202,
  body: decisionBody.extend({ acceptedWarnings: includedWarnings }),
  answer: progress,
  async run({ store }, { reason, ...seen }, call) {
    const { id } = await getImport(store, call.path.id);
    await startDecision(store, id, {
      ...seen,
      ...authorOf(call, reason),
      decision: 'APPROVE',
      isClerk: true,
    });
    return readProgress(store, id);
  },
});

const reject = command('POST /imports/{id}/payees/reject', {
  ...TO_REJECT,
  id: 'rejectImportedPayees',
  summary: 'Reject the waiting payees of an import, or withdraw the payees of your own import',
  duties: ['approval'],
  status: 202,
  body: decisionBody,
  answer: progress,
  async run({ store }, { reason, shown }, call) {
    const { id } = await getImport(store, call.path.id);
    const author = { ...authorOf(call, reason), isClerk: rejectsForOthers(call) };
    await startDecision(store, id, { ...author, shown, decision: 'REJECT', acceptedWarnings: [] });
    return readProgress(store, id);
  },
});

export const IMPORTED_PAYEE_ROUTES = [showPayees, showProgress, approve, reject] as const;

async function readProgress(db: Db, importId: string): Promise<Answer<typeof progress>> {
  const found = await findLastDecision(db, importId);
  if (found === null) return { last: null };
  const { taskCode, state, task, progress: done } = found;
  const { decision, actor: startedBy, versions } = task;
  return {
    last: { decision, state, startedBy, taskCode, versions, decided: done.decided, leftOut: done.leftOut },
  };
}
