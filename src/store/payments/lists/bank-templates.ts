/** Stores and reads the banks' templates (TRF-4). */
import { type Branch, isSameBank } from '../../../domain/payees/banks.ts';
import type { TemplateLayout } from '../../../domain/payments/lists/bank-template.ts';
import type { Db } from '../../db.ts';
import { BankAccount } from '../../entities/bank-account.ts';
import { BankTemplate } from '../../entities/payment-batch.ts';
import { alias, insertInto, is, outerAlias, pick, type Statement, sql } from '../../statement.ts';

const account = alias(BankAccount, 'account');
const inForce = outerAlias(BankTemplate, 'template_in_force');
const newest = alias(BankTemplate, 'newest_template');
const template = alias(BankTemplate, 't');

/** The id of the paying account's template, or null. */
export function templateIdOf(payingAccountId: Statement | string): Statement {
  return sql`(SELECT MAX(${newest.id}) FROM ${newest} WHERE ${newest.payingAccountId} = ${payingAccountId})`;
}

/** Who has saved the template, if it writes amounts in fen; otherwise null. */
export function saverIfInFen(templateId: Statement): Statement {
  return sql`(SELECT ${template.savedBy} FROM ${template}
               WHERE ${template.id} = ${templateId} AND JSON_CONTAINS(JSON_EXTRACT(${template.layout}, '$.columns[*].content'), '"AMOUNT_IN_FEN"'))`;
}

export async function findLayout(db: Db, templateId: Statement | string): Promise<TemplateLayout | null> {
  const found = await db.maybeOne<{ layout: TemplateLayout }>(
    sql`SELECT ${pick(template, 'layout')} FROM ${template} WHERE ${template.id} = ${templateId}`,
  );
  return found?.layout ?? null;
}

/** The versions of paying accounts at the bank of this branch. `isOfBank` is null for one without a template. */
export async function listTemplatesAtBank(db: Db, branch: Branch) {
  const all = await db.many(
    sql`SELECT ${pick(account, 'id', 'bankName', 'bankCode')}, ${pick(inForce, 'isOfBank')}
          FROM ${account.by('idx_bank_account_subject')}
          LEFT JOIN ${inForce} ON ${inForce.id} = ${templateIdOf(account.id)}
         WHERE ${is(account.kind, 'PAYING')}`,
  );
  return all.filter((one) => isSameBank(one, branch));
}

/** The template that was last saved for all accounts at the bank of this branch. */
export async function findLayoutOfBank(db: Db, branch: Branch): Promise<TemplateLayout | null> {
  const ids = (await listTemplatesAtBank(db, branch)).map(({ id }) => id);
  const last = sql`(SELECT MAX(${newest.id}) FROM ${newest} WHERE ${newest.payingAccountId} IN (${ids}) AND ${newest.isOfBank} = 1)`;
  return findLayout(db, last);
}

/** Null if the account has no template, or that of its bank. */
export function findOwnLayout(db: Db, payingAccountId: string): Promise<TemplateLayout | null> {
  return findLayout(db, sql`${templateIdOf(payingAccountId)} AND ${template.isOfBank} = 0`);
}

export function insertTemplate(
  db: Db,
  payingAccountId: string,
  layout: TemplateLayout,
  savedBy: string,
  isOfBank = false,
): Promise<string> {
  const values = { payingAccountId, layout: JSON.stringify(layout), savedBy, isOfBank: Number(isOfBank) };
  return db.insert(insertInto(BankTemplate, values));
}
