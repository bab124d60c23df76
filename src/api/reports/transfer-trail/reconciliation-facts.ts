/** The statement lines of a transfer, and the sign-offs of their months, for the section "Reconciliation" (TRL-6). */
import { readBankMonth } from '../../../actions/bank/months.ts';
import {
  LINE_ISSUE_WORDS,
  LINE_STATE_WORDS,
  MONTH_STATE_WORDS,
  REOPEN_WORDS,
} from '../../../domain/bank/bank-words.ts';
import { sumKeyOf } from '../../../domain/bank/candidate.ts';
import { SIGNER_PART_WORDS, type SignerPart } from '../../../domain/bank/signer-part.ts';
import { maskedAccount } from '../../../domain/masked.ts';
import { type Fact, fact, freeText, labelled } from '../../../domain/reports/transfer-trail/facts.ts';
import { type Account, listAccounts } from '../../../store/bank/accounts.ts';
import { isoInstant } from '../../../store/instant.ts';
import { listLog, type TrailLine } from '../../../store/reports/transfer-trail/records.ts';
import {
  listStatementLines,
  type StatementLine,
} from '../../../store/reports/transfer-trail/statement-lines.ts';
import type { Store } from '../../../store/store.ts';

type SignOffState = {
  readonly accountNo: string;
  readonly lastDay: string;
  readonly openItems: number;
  readonly signerPart?: SignerPart;
};

export async function readReconciliationFacts(store: Store, first: TrailLine): Promise<Fact[]> {
  const sumKey = sumKeyOf(first);
  const lines = await listStatementLines(store, first.reference, sumKey);
  if (lines.length === 0)
    return [fact('STATEMENT_LINE', 'NOT_RECORDED', []), fact('SIGN_OFF', 'NOT_RECORDED', [])];
  const facts = lines.flatMap((one) => lineFacts(one, one.subject === sumKey));
  const accounts = await listAccounts(store);
  for (const own of Map.groupBy(lines, ({ accountId, day }) => `${accountId} ${day.slice(0, 7)}`).values()) {
    const account = accounts.find(({ versionIds }) => versionIds.includes(own[0]!.accountId))!;
    facts.push(...(await readSignOffFacts(store, account, own[0]!)));
  }
  return facts;
}

function lineFacts(line: StatementLine, isOfBatch: boolean): Fact[] {
  const parts = [
    line.day,
    isOfBatch && { en: 'for the whole batch', zh: '整批合计' },
    labelled('serial number', '流水号', line.serialNo),
    freeText(line.counterparty),
    line.lastFour && maskedAccount(line.lastFour),
    freeText(line.remark),
  ];
  const match = [
    LINE_STATE_WORDS[line.state],
    line.issue && LINE_ISSUE_WORDS[line.issue],
    freeText(line.reason),
  ];
  return [
    fact('STATEMENT_LINE', 'THEN', parts, { amount: line.amount, time: isoInstant(line.createTime) }),
    fact('MATCH', 'TODAY', match, { actor: line.decidedBy }),
  ];
}

/** Only a sign-off that was given after the line's import, and up to its day at least, has covered the line. */
async function readSignOffFacts(store: Store, account: Account, line: StatementLine): Promise<Fact[]> {
  const month = line.day.slice(0, 7);
  const today = await readBankMonth(store, account, month);
  const logged = (await listLog<SignOffState>(store, ['BANK_MONTH_SIGN_OFF'], account.companyIds)).flatMap(
    ({ after, ...entry }) => {
      const isOfMonth = after?.accountNo === today.accountNo && after.lastDay.startsWith(month);
      if (!isOfMonth || after.lastDay < line.day || entry.time < isoInstant(line.createTime)) return [];
      const parts = [
        labelled('Up to', '截至', after.lastDay),
        labelled('unreconciled items:', '未达账项', after.openItems),
        after.signerPart && SIGNER_PART_WORDS[after.signerPart],
        freeText(entry.reason),
      ];
      return fact('SIGN_OFF', 'THEN', parts, { ...entry, month });
    },
  );
  const state = [
    MONTH_STATE_WORDS[today.state],
    today.reopenedBecause && REOPEN_WORDS[today.reopenedBecause],
  ];
  return [
    ...(logged.length > 0 ? logged : [fact('SIGN_OFF', 'NOT_RECORDED', [], { month })]),
    fact('MONTH_STATE', 'TODAY', state, { month, actor: today.signedBy, time: today.signedTime }),
  ];
}
