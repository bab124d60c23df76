/** The lines of account statements, and a person's decisions and rules about them (REC-7). */

import { z } from 'zod';
import {
  addRule,
  decideLines,
  getAccount,
  LINE_DECISIONS,
  removeDoubles,
  removeRule,
  removeStatement,
} from '../../actions/bank/decide-lines.ts';
import { reconcileAtOnce } from '../../actions/bank/reconcile.ts';
import { linesChanged, noSuchRule, noSuchStatement } from '../../actions/bank/refusals.ts';
import { LINE_ISSUE_WORDS, LINE_STATE_WORDS, RULE_FIELD_WORDS } from '../../domain/bank/bank-words.ts';
import { SUM_KEY, sumKeyOf } from '../../domain/bank/candidate.ts';
import { maskCardNumbers, maskedAccount, maskLongNumbers } from '../../domain/masked.ts';
import type { Answer } from '../../http/route-parts.ts';
import { type LineFilter, listBankLines } from '../../store/bank/lines.ts';
import { findSentSums, listSentBills } from '../../store/bank/sent-payments.ts';
import type { Db } from '../../store/db.ts';
import { findImport } from '../../store/imports/imports.ts';
import { visibleText } from '../body-fields.ts';
import { count, id, money, namedSchema, text } from '../fields.ts';
import { filter } from '../filters.ts';
import { amountColumn, column } from '../headings.ts';
import { pageOf } from '../list-parameters.ts';
import { authorOf, reasonForAudit } from '../reason-body.ts';
import { command, list } from '../route.ts';
import type { PageQuery } from '../serve-list.ts';
import {
  ACCOUNT_AND_MONTH,
  BANK_COLUMNS,
  bankChange,
  codesOf,
  DONE,
  day,
  dayCursor,
  dayPage,
} from './fields.ts';

const bankLine = namedSchema(
  'BankLine',
  z.strictObject({
    id,
    accountId: id,
    day,
    amount: money.meta({ description: 'Money out is negative.' }),
    balance: money.nullable(),
    serialNo: text.nullable(),
    counterparty: text.nullable(),
    counterAccountNo: text.nullable(),
    remark: text.nullable(),
    reference: text.nullable(),
    state: z.enum(codesOf(LINE_STATE_WORDS)),
    issue: z.enum(codesOf(LINE_ISSUE_WORDS)).nullable(),
    paymentOrderId: id
      .nullable()
      .meta({ description: 'The payment order to which an unreconciled line refers.' }),
    orderNo: text.nullable(),
    batchNo: count.nullable(),
    hasReports: z.boolean(),
    matchId: id.nullable(),
    ruleId: id.nullable(),
    decidedBy: text.nullable(),
    reason: text.nullable(),
  }),
);

export async function readLinePage(
  db: Db,
  given: LineFilter,
  page: PageQuery,
): Promise<{ items: Answer<typeof bankLine>[]; nextCursor: string | null }> {
  const lines = await listBankLines(db, given, dayPage(page));
  const subjects = lines.flatMap(({ subject }) => subject ?? []);
  const keys = new Map<string | null, string>(
    (await listSentBills(db, subjects)).map((one) => [one.reference, sumKeyOf(one)]),
  );
  const sums = await findSentSums(db, [...subjects, ...keys.values()]);
  return pageOf(
    lines,
    page.limit,
    dayCursor,
    ({
      importId: _importId,
      createTime: _createTime,
      payeeId: _payeeId,
      countsFor: _countsFor,
      isReported: _isReported,
      subject,
      lastFour,
      ...line
    }) => {
      const {
        paymentOrderId = null,
        orderNo = null,
        batchNo = null,
      } = (line.state === 'OPEN' && sums.get(keys.get(subject) ?? subject ?? '')) || {};
      return {
        ...line,
        paymentOrderId,
        orderNo,
        batchNo,
        serialNo: line.serialNo && maskCardNumbers(line.serialNo),
        counterAccountNo: lastFour && maskedAccount(lastFour),
        hasReports: line.hasReports === 1,
      };
    },
  );
}

const listLines = list('GET /bank-lines', {
  id: 'listBankLines',
  summary: 'List the lines of bank statements, oldest first',
  filters: {
    ...ACCOUNT_AND_MONTH,
    state: filter.oneOf(codesOf(LINE_STATE_WORDS), 'Only lines in this state.'),
    issue: filter.oneOf(codesOf(LINE_ISSUE_WORDS), 'Only lines that are unreconciled for this reason.'),
    direction: filter.oneOf(['IN', 'OUT'], 'Only money in, or money out.'),
    matchId: filter.id('Only the lines of this match.'),
    acrossMonths: filter.flag('Whether the line belongs to a match that includes a line of another month.'),
  },
  item: bankLine,
  pageName: 'BankLines',
  file: {
    name: { en: 'bank-lines', zh: '银行流水' },
    columns: [
      BANK_COLUMNS.day,
      'amount',
      amountColumn('balance', 'Balance', '余额'),
      column('counterparty', 'Counterparty', '对方户名'),
      column('counterAccountNo', 'Counterparty’s account', '对方账号'),
      column('remark', 'Text', '摘要'),
      BANK_COLUMNS.serialNo,
      'state',
      BANK_COLUMNS.issue,
      'orderNo',
      'reason',
    ],
    words: { state: LINE_STATE_WORDS, issue: LINE_ISSUE_WORDS },
  },
  read: ({ store }, given, page) => readLinePage(store, given, page),
});

const CHOSEN_MAX = 1000;

const decide = command('POST /bank-lines/decisions', {
  id: 'decideBankLines',
  summary: 'Match bank statement lines with the payment journal, mark them as other business, or undo either',
  role: 'clerk',
  body: z.strictObject({
    accountId: id,
    decision: z.enum(LINE_DECISIONS),
    lineIds: z.array(id).min(1).max(CHOSEN_MAX),
    journalIds: z.array(id).max(CHOSEN_MAX).default([]),
    sumKeys: z.array(z.string().regex(SUM_KEY)).max(CHOSEN_MAX).default([]).meta({
      description: 'Selects all unreconciled payments of the journal that have one of these `sumKey` values.',
    }),
    reason: reasonForAudit,
  }),
  answer: bankChange,
  run: async ({ store }, body, call) =>
    decideLines(store, await getAccount(store, body.accountId), body, authorOf(call, body.reason)).then(DONE),
});

const RULE_APPLIED_FOR_MS = 2_000;

const add = command('POST /bank-rules', {
  id: 'addBankRule',
  summary: 'Mark present and future bank statement lines that contain a phrase as other business',
  role: 'clerk',
  publicIn: 'other',
  status: 201,
  body: z.strictObject({
    accountId: id,
    field: z.enum(codesOf(RULE_FIELD_WORDS)),
    phrase: visibleText(120).overwrite(maskLongNumbers),
    allAccounts: z
      .boolean()
      .default(false)
      .meta({ description: 'The rule applies to every paying account.' }),
  }),
  answer: bankChange,
  async run({ store }, { accountId, ...rule }, call) {
    await addRule(store, await getAccount(store, accountId), rule, authorOf(call));
    const stopping = AbortSignal.timeout(RULE_APPLIED_FOR_MS);
    return reconcileAtOnce(store, stopping, rule.allAccounts ? undefined : accountId).then(DONE);
  },
});

const remove = command('DELETE /bank-rules/{id}', {
  id: 'removeBankRule',
  summary: 'Remove an other-business rule; the lines that it marked become unreconciled again',
  role: 'clerk',
  ids: { id: noSuchRule },
  answer: bankChange,
  run: ({ store }, _body, call) => removeRule(store, call.path.id, authorOf(call)).then(DONE),
});

const removeFile = command('POST /bank-statements/{id}/removal', {
  id: 'removeBankStatement',
  summary: 'Remove the bank statement lines of an import, with their matches and pending bank results',
  role: 'clerk',
  ids: { id: noSuchStatement },
  body: z.strictObject({ reason: reasonForAudit }),
  answer: bankChange,
  run: ({ store }, { reason }, { path, operator }) =>
    removeStatement(store, path.id, { actor: operator.name, reason }).then(DONE),
});

const removeTwice = command('POST /bank-statements/{id}/doubles-removal', {
  id: 'removeBankDoubles',
  summary:
    'Remove the stored bank statement lines that an import check found to be duplicates; then check the import again',
  role: 'clerk',
  ids: { id: noSuchStatement },
  body: z.strictObject({ reason: reasonForAudit }),
  answer: bankChange,
  async run({ store }, { reason }, { path, operator }) {
    const doubles = (await findImport(store, path.id))?.layout?.doubles;
    if (doubles === undefined) throw linesChanged();
    return removeDoubles(store, doubles, { actor: operator.name, reason }).then(DONE);
  },
});

export const BANK_LINE_ROUTES = [listLines, decide, add, remove, removeFile, removeTwice] as const;
