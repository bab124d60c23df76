/** The months of the paying accounts, the reconciliation of one of them, and its sign-off (REC-8, REC-9). */

import { z } from 'zod';
import { getAccount } from '../../actions/bank/decide-lines.ts';
import {
  listBankMonths,
  type Reconciliation,
  readReconciliation,
  signOffMonth,
} from '../../actions/bank/months.ts';
import { changeSignOffRule } from '../../actions/bank/signers.ts';
import {
  BANK_FIGURE_WORDS,
  type BankFigure,
  LINE_ISSUE_WORDS,
  MONTH_STATE_WORDS,
  REOPEN_WORDS,
  RULE_FIELD_WORDS,
} from '../../domain/bank/bank-words.ts';
import { SIGNER_PART_WORDS } from '../../domain/bank/signer-part.ts';
import { MONTH_PATTERN } from '../../domain/month.ts';
import { AS_RETURNED, malformed } from '../../http/query.ts';
import type { Answer } from '../../http/route-parts.ts';
import { ALL_ACCOUNTS, listAccounts, listRules } from '../../store/bank/accounts.ts';
import { type JournalFilter, listJournal } from '../../store/bank/journal.ts';
import type { LineFilter } from '../../store/bank/lines.ts';
import { needsOtherSigner } from '../../store/bank/signers.ts';
import { readToday } from '../../store/clock.ts';
import type { Db } from '../../store/db.ts';
import { count, id, instant, money, month, namedSchema, text } from '../fields.ts';
import { filter } from '../filters.ts';
import { amountColumn, column } from '../headings.ts';
import { pageOf } from '../list-parameters.ts';
import { authorOf, reasonBody, reasonForAudit } from '../reason-body.ts';
import { command, list, show } from '../route.ts';
import type { PageQuery } from '../serve-list.ts';
import { readLinePage } from './bank-lines.ts';
import {
  ACCOUNT_AND_MONTH,
  BANK_COLUMNS,
  bankChange,
  codesOf,
  DONE,
  day,
  dayCursor,
  dayPage,
  sliceOf,
} from './fields.ts';

const part = namedSchema('SignerPart', z.enum(codesOf(SIGNER_PART_WORDS)));
const SIGNER_PART = column('signerPart', 'The signer’s part', '确认人经手情况');

const monthFields = {
  accountId: id,
  accountNo: text,
  holder: text,
  bankName: text,
  month,
  state: z.enum(codesOf(MONTH_STATE_WORDS)),
  reopenedBecause: z.enum(codesOf(REOPEN_WORDS)).nullable(),
  signedBy: text.nullable(),
  signerPart: part.nullable().meta({
    description:
      'How the signer was involved in the month’s payments. Null: the month is not signed off, or was signed off with release 0.4.0 or earlier.',
  }),
  signedTime: instant.nullable(),
  reason: text.nullable(),
};

const isAwaited = z.boolean().meta({
  description:
    'The paying account’s last payment is in this month, but the month has no bank statement yet; or the month is not signed off, and its bank statements leave days out.',
});

const listMonths = list('GET /bank-months', {
  id: 'listBankMonths',
  summary: 'List the months of the paying accounts, and whether they are reconciled',
  filters: { ...ACCOUNT_AND_MONTH, isDue: filter.flag('Whether the month waits for a clerk.') },
  item: namedSchema('BankMonth', z.strictObject({ ...monthFields, isDue: z.boolean(), isAwaited })),
  pageName: 'BankMonths',
  pageSizes: { usual: 50, max: 1_000 },
  file: {
    name: { en: 'bank-months', zh: '银行对账' },
    columns: [
      BANK_COLUMNS.month,
      BANK_COLUMNS.holder,
      BANK_COLUMNS.accountNo,
      'state',
      BANK_COLUMNS.signedBy,
      column('signedTime', 'Signed off on', '确认时间'),
      SIGNER_PART,
    ],
    words: { state: MONTH_STATE_WORDS, signerPart: SIGNER_PART_WORDS },
  },
  async read({ store }, given, page) {
    const all = await listBankMonths(store);
    return sliceOf(
      all.filter((one) =>
        (['accountId', 'month', 'isDue'] as const).every((name) => (given[name] ?? one[name]) === one[name]),
      ),
      page,
    );
  },
});

const period = { firstDay: day, lastDay: day };
const summary = namedSchema(
  'Reconciliation',
  z.strictObject({
    ...monthFields,
    upToDay: day.nullable().meta({
      description: 'The last day that the bank statements cover. Null: no bank statement reaches this month.',
    }),
    figures: z.strictObject(
      Object.fromEntries(codesOf(BANK_FIGURE_WORDS).map((name) => [name, money])) as Record<
        BankFigure,
        typeof money
      >,
    ),
    gaps: z.array(z.strictObject({ ...period, amount: money })),
    differences: z.array(z.strictObject({ ...period, amount: money })).meta({
      description: 'Periods whose stored lines do not add up to the balance on their bank statement.',
    }),
    statements: z.array(z.strictObject({ importId: id, ...period, closing: money })),
    rules: z.array(
      z.strictObject({
        id,
        accountId: id,
        allAccounts: z.boolean(),
        field: z.enum(codesOf(RULE_FIELD_WORDS)),
        phrase: text,
        createdBy: text,
      }),
    ),
    openItems: count,
    newLines: count,
    isCurrent: z.boolean().meta({ description: 'False while lines or bookings are still being processed.' }),
    results: count,
    ownResults: count.meta({
      description:
        'How many payment results were recorded by the clerk who signed off, or by the caller if nobody has signed off.',
    }),
    yourPart: part,
    otherSigners: z.array(text).meta({
      description:
        'If this list is not empty, the caller may not sign off the month, and one of these clerks must do so.',
    }),
    version: text.meta({ description: 'Identifies the figures that are shown. Send it with the sign-off.' }),
  }),
);

const sheetRow = namedSchema(
  'ReconciliationRow',
  z.strictObject({
    figure: z.enum(codesOf(BANK_FIGURE_WORDS)),
    total: money.optional(),
    amount: money.optional().meta({ description: 'The amount of an unreconciled item.' }),
    day: text.optional(),
    issue: z.enum(codesOf(LINE_ISSUE_WORDS)).nullish(),
    holder: text.nullish(),
    reference: text.nullish(),
    serialNo: text.nullish(),
    orderNo: text.nullish(),
    accountNo: text.optional(),
    month: month.optional(),
    state: monthFields.state.optional(),
    signedBy: text.nullish(),
    signerPart: part.nullish(),
    signedTime: instant.nullish(),
    remark: text.nullish(),
  }),
);
type Rows = { items: Answer<typeof sheetRow>[]; nextCursor: string | null };

/** The row of the closing balance says whose month this is, and who has signed it off. */
function figureRows(one: Reconciliation): Rows['items'] {
  const { figures, gaps, holder, month, state, signedBy, signedTime, reason: remark, upToDay } = one;
  const signed = { holder, state, signedBy, signerPart: one.signerPart, signedTime, remark, day: upToDay! };
  const accountNo = `${one.bankName} ${one.accountNo}`;
  const known = codesOf(BANK_FIGURE_WORDS).filter(
    (figure) => upToDay !== null || (figure !== 'opening' && figure !== 'closing'),
  );
  return [
    ...known.map((figure) => ({
      figure,
      total: figures[figure],
      accountNo,
      month,
      ...(figure === 'closing' && signed),
    })),
    ...[...gaps, ...one.differences].map(({ firstDay, lastDay, amount }) => ({
      figure: 'gaps' as const,
      amount,
      day: `${firstDay} – ${lastDay}`,
    })),
  ];
}

async function openLineRows(db: Db, scope: LineFilter, page: PageQuery): Promise<Rows> {
  const { items, nextCursor } = await readLinePage(db, { ...scope, state: 'OPEN' }, page);
  return {
    nextCursor,
    items: items.map(
      ({ amount, day, issue, counterparty: holder, remark, reference, serialNo, orderNo }) => ({
        figure: 'openLines',
        remark,
        amount,
        day,
        issue,
        holder,
        reference,
        serialNo,
        orderNo,
      }),
    ),
  };
}

async function openJournalRows(db: Db, scope: JournalFilter, page: PageQuery): Promise<Rows> {
  const entries = await listJournal(db, { ...scope, isOpen: true }, dayPage(page));
  return pageOf(entries, page.limit, dayCursor, ({ amount, day, holder, reference, serialNo, orderNo }) => ({
    figure: 'openJournal' as const,
    amount,
    day,
    holder,
    reference,
    serialNo,
    orderNo,
  }));
}

/** Reads several lists as one. Its cursor is the number of a list, and then that list's own cursor. */
async function inTurn(
  parts: readonly ((page: PageQuery) => Promise<Rows>)[],
  { cursor, limit }: PageQuery,
): Promise<Rows> {
  const start = Number(cursor?.[0] ?? 0);
  if (parts[start] === undefined) throw malformed('cursor', AS_RETURNED);
  const items: Rows['items'] = [];
  for (let at = start; at < parts.length; at++) {
    const room = limit - items.length;
    const page = await parts[at]!({ cursor: (at === start && cursor?.slice(1)) || null, limit: room || 1 });
    if (room === 0 && page.items.length > 0) return { items, nextCursor: `${at}` };
    items.push(...page.items);
    if (page.nextCursor !== null) return { items, nextCursor: `${at}${page.nextCursor}` };
  }
  return { items, nextCursor: null };
}

const showSheet = list('GET /reconciliation', {
  id: 'showReconciliation',
  summary: 'Show the reconciliation of an account and month: its figures, then each unreconciled item',
  publicIn: 'other',
  filters: {
    accountId: filter.id('The paying account. Default: the first.'),
    month: filter.month('Default: the current month.'),
  },
  item: sheetRow,
  pageName: 'ReconciliationSheet',
  extra: {
    summary: summary
      .nullable()
      .meta({ description: 'Set only on pages that contain the reconciliation’s figures.' }),
  },
  file: {
    name: { en: 'reconciliation', zh: '银行余额调节表' },
    columns: [
      column('figure', 'Line', '项目'),
      amountColumn('total', 'Total', '合计'),
      'amount',
      BANK_COLUMNS.day,
      BANK_COLUMNS.issue,
      BANK_COLUMNS.holder,
      column('remark', 'Text', '摘要'),
      BANK_COLUMNS.reference,
      BANK_COLUMNS.serialNo,
      'orderNo',
      BANK_COLUMNS.accountNo,
      BANK_COLUMNS.month,
      'state',
      BANK_COLUMNS.signedBy,
      SIGNER_PART,
    ],
    words: {
      figure: BANK_FIGURE_WORDS,
      issue: LINE_ISSUE_WORDS,
      state: MONTH_STATE_WORDS,
      signerPart: SIGNER_PART_WORDS,
    },
  },
  async read({ store }, given, page, { operator }) {
    const account = (await listAccounts(store)).find(
      ({ versionIds }) => given.accountId === null || versionIds.includes(given.accountId),
    );
    const scope = {
      accountId: account?.id ?? '0',
      month: given.month ?? (await readToday(store)).slice(0, 7),
    };
    const hasFigures = account !== undefined && (page.cursor?.[0] ?? '0') === '0';
    const read = hasFigures ? await readReconciliation(store, account, scope.month, operator.name) : null;
    const figures = async (own: PageQuery) => sliceOf(read === null ? [] : figureRows(read), own);
    const openItems =
      account === undefined
        ? []
        : [openLineRows, openJournalRows].map((rowsOf) => (own: PageQuery) => rowsOf(store, scope, own));
    const rules = (await listRules(store, scope.accountId)).map((one) => ({
      ...one,
      accountId: scope.accountId,
      allAccounts: one.accountId === ALL_ACCOUNTS,
    }));
    return { ...(await inTurn([figures, ...openItems], page)), summary: read && { ...read, rules } };
  },
});

const signOff = command('POST /reconciliation/sign-offs', {
  id: 'signOffMonth',
  summary: 'Sign off the month of a paying account; unreconciled items need a reason',
  role: 'clerk',
  publicIn: 'other',
  body: z.strictObject({
    accountId: id,
    month: z.string().regex(MONTH_PATTERN),
    version: z.string().max(64),
    reason: reasonForAudit.optional(),
  }),
  answer: bankChange,
  run: async ({ store }, body, call) =>
    signOffMonth(
      store,
      await getAccount(store, body.accountId),
      body.month,
      body.version,
      authorOf(call, body.reason),
    ).then(DONE),
});

const signOffRule = namedSchema('SignOffRule', z.strictObject({ needsOtherPerson: z.boolean() }));

const showRule = show('GET /sign-off-rule', {
  id: 'showSignOffRule',
  summary: 'Show whether a month may be signed off only by the clerks least involved in its payments',
  answer: signOffRule,
  read: async ({ store }) => ({ needsOtherPerson: await needsOtherSigner(store) }),
});

const changeRule = command('PUT /sign-off-rule', {
  id: 'changeSignOffRule',
  summary: 'Turn on or off the rule that a month is signed off by a clerk least involved in its payments',
  role: 'admin',
  publicIn: 'other',
  needsReason: true,
  body: reasonBody.extend({ needsOtherPerson: z.boolean() }),
  answer: signOffRule,
  async run({ store }, { needsOtherPerson, reason }, call) {
    await changeSignOffRule(store, needsOtherPerson, authorOf(call, reason));
    return { needsOtherPerson };
  },
});

export const RECONCILIATION_ROUTES = [listMonths, showSheet, signOff, showRule, changeRule] as const;
