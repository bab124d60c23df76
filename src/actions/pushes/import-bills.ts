/**
 * The import of a partner's bills: a file that a clerk uploads becomes an ordinary push (ING-13).
 *
 * - Reads: the partner, station mappings, bill locks, and the bills that the push would replace.
 * - Writes, in one transaction: the push as the partners' API does, and an audit entry that names the clerk.
 * - Next: `work` in `actors/station.ts`.
 * - Protected by: the push's identity, which is made from the id of the import.
 */

import { shanghaiMonth } from '../../domain/month.ts';
import { monthRulesOf } from '../../domain/pushes/check-row.ts';
import { assert } from '../../errors/errors.ts';
import { recordOperation } from '../../store/audit/operation-audit.ts';
import { readMonthTimeMs } from '../../store/clock.ts';
import { recordPushIfRunning } from '../../store/imports/imports.ts';
import { findPartnerTerms } from '../../store/ledger/difference-inputs.ts';
import { findPartner } from '../../store/partners/partners.ts';
import { lockIdentity } from '../../store/pushes/push-identities.ts';
import type { Store } from '../../store/store.ts';
import { newTraceId } from '../../telemetry/tracing/trace-id.ts';
import type { ImportContext, PushKind } from '../imports/import-kind.ts';
import { warningsOfBasis } from '../ledger/bill-table.ts';
import { acceptPush } from './accept/accept-push.ts';
import { summaryOf } from './accept/acceptance-results.ts';
import { checkRows, type ReadPush } from './accept/check-rows.ts';
import { checkTotals } from './accept/check-totals.ts';
import { checkAcceptance } from './accept/judge-rows.ts';
import { databaseLockCheck } from './accept/payment-lock-check.ts';
import type { RowOrder } from './accept/row-order.ts';
import { billVerdicts, type JudgedTable } from './bill-verdicts.ts';
import { joinVerdicts, monthlyTable, planSplits, refuseIncompleteSplits } from './periods/split-table.ts';
import { PUSH_COLUMNS, type PushColumn } from './push-columns.ts';
import { billRows, type PushTable, TableEvents } from './table-events.ts';
import { undoBills } from './undo-bills.ts';

/** The identity must last longer than an import can be interrupted. */
const IDENTITY_DAYS = 90;
const NO_TOTALS = { count: null, amount: null };

export const billsImport: PushKind<PushColumn> = {
  name: 'bills',
  role: 'clerk',
  needs: 'partner',
  columns: { ...PUSH_COLUMNS, billYearMonth: { ...PUSH_COLUMNS.billYearMonth, takesPeriod: true } },
  undo: undoBills,
  hints: {
    partnerStationNo: {
      en: 'The number by which the partner calls the station. It needs a station mapping.',
      zh: '合作方对该电站的编号，须已有站号对照。',
    },
    billYearMonth: {
      en: 'One row for each station and month. A row replaces the month’s bill, which must then be verified again.',
      zh: '每个电站每个账期一行。该账期已有的账单会被替换，并失去核对。',
    },
    rent: {
      en: 'What the household is owed for the month, before deductions.',
      zh: '该账期应付给农户的金额，未扣除抵扣。',
    },
    dataVersion: {
      en: 'Only for partners that send versions. A bill is not replaced by one with a lower version.',
      zh: '仅带数据版本的合作方需要填写。版本较低的账单不会替换已有账单。',
    },
  },
  proposalHints: {
    preRent: {
      en: 'The amount that is paid with this bill. 0 pays nothing; without it, the bill cannot be paid.',
      zh: '随该账单支付的金额。填 0 表示本期不付；不填则账单无法付款。',
    },
  },
  warningsOf: (layout, basis) => (basis === undefined ? [] : warningsOfBasis(layout, basis)),

  async *check(store, context, table) {
    await using file = await judgeFile(store, context, table);
    yield* file.verdicts();
  },

  async push(store, context, table, record) {
    // A partner's own keys have no spaces, so none of them can be equal to this one.
    const idempotencyKey = `import ${context.importId}`;
    const earlier = await lockIdentity(store, context.partnerOrgId!, idempotencyKey);
    if (earlier !== null) return { pushId: earlier.pushId };
    if (table.rowCount === 0) {
      await record([]);
      return { pushId: null };
    }
    await using file = await judgeFile(store, context, table);
    const { judged } = file;
    // The verdicts are stored first: after the push, its own bills would look like bills that it replaces.
    for await (const rows of file.verdicts()) await record(rows);
    if (judged === null || judged.rowResults.acceptedCount === 0) return { pushId: null };
    return { pushId: await accept(store, context, judged, idempotencyKey) };
  },
};

interface JudgedPush extends JudgedTable, AsyncDisposable {
  readonly push: ReadPush;
  readonly order: RowOrder;
}

/** `judged` is null if the file has only rows for several months, and none of them is split. */
async function judgeFile(store: Store, context: ImportContext, table: PushTable) {
  const splits = await planSplits(store, context, table);
  // Each further round has fewer splits, so the loop ends.
  for (;;) {
    await using resources = new AsyncDisposableStack();
    const monthly = monthlyTable(table, splits);
    const judged = monthly.rowCount === 0 ? null : resources.use(await judgeTable(store, context, monthly));
    const verdicts = () => joinVerdicts(table, splits, judged === null ? [] : billVerdicts(store, judged));
    if (await refuseIncompleteSplits(splits, verdicts())) continue;
    const kept = resources.move();
    return { judged, verdicts, [Symbol.asyncDispose]: () => kept.disposeAsync() };
  }
}

/** The same steps as in `answerPush` of the partners' API. */
async function judgeTable(store: Store, context: ImportContext, table: PushTable): Promise<JudgedPush> {
  const partner = await findPartner(store, context.partnerOrgId!);
  const terms = await findPartnerTerms(store, context.partnerOrgId!);
  assert(partner !== null && terms !== null, 'an import of bills has a partner');
  const { partnerOrgId, versioned } = partner;
  const months = monthRulesOf(terms, shanghaiMonth(await readMonthTimeMs(store)));
  // Not strict: the clerk has seen which columns are not read.
  const rules = { strict: false, versioned, ...months };
  const events = new TableEvents();
  async function* batches() {
    for await (const rows of billRows(store, partnerOrgId, table)) yield events.eventsOf(rows);
  }
  // The reader has already applied the limits of an import.
  const limits = { rowsMax: table.rowCount, stationsMax: table.rowCount, spoolDir: undefined };
  await using resources = new AsyncDisposableStack();
  const push = resources.use(
    await checkRows({ pointers: events, batches: batches() }, NO_TOTALS, rules, limits),
  );
  checkTotals(push);
  const { order, rowResults } = await checkAcceptance(push, {
    db: store,
    partnerOrgId,
    lockCheck: databaseLockCheck(store),
  });
  const kept = resources.move();
  return {
    partnerOrgId,
    basisChanges: terms.basisChanges,
    table,
    rules,
    events,
    push,
    order,
    rowResults,
    [Symbol.asyncDispose]: () => kept.disposeAsync(),
  };
}

async function accept(
  store: Store,
  { importId, importer, reason }: ImportContext,
  { partnerOrgId, push, order, rowResults }: JudgedPush,
  idempotencyKey: string,
): Promise<string> {
  const summary = summaryOf(push, rowResults);
  const outcome = await acceptPush(store, {
    partnerOrgId,
    idempotencyKey,
    identityDays: IDENTITY_DAYS,
    traceId: newTraceId(),
    push,
    order,
    rowResults,
    ...summary,
    writeAlso: async (tx, pushId) => {
      await recordPushIfRunning(tx, importId, pushId);
      await recordOperation(tx, {
        actor: importer.name,
        action: 'PARTNER_BILLS_IMPORT',
        target: partnerOrgId,
        before: null,
        after: { importId, pushId, billCount: summary.counts.accepted, rent: summary.amounts.accepted },
        reason,
      });
    },
  });
  return outcome.kind === 'accepted' ? outcome.pushId : outcome.identity.pushId;
}
