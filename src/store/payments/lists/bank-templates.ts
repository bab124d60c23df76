/** Stores and reads the banks' templates (TRF-4). */
import type { TemplateLayout } from '../../../domain/payments/lists/bank-template.ts';
import type { Db } from '../../db.ts';
import { BankTemplate } from '../../entities/payment-batch.ts';
import { alias, insertInto, pick, type Statement, sql } from '../../statement.ts';

const newest = alias(BankTemplate, 'newest_template');
const template = alias(BankTemplate, 't');

/** The id of the paying account's template, or null. */
export function templateIdOf(payingAccountId: Statement | string): Statement {
  return sql`(SELECT MAX(${newest.id}) FROM ${newest} WHERE ${newest.payingAccountId} = ${payingAccountId})`;
}

export async function findLayout(db: Db, templateId: Statement | string): Promise<TemplateLayout | null> {
  const found = await db.maybeOne<{ layout: TemplateLayout }>(
    sql`SELECT ${pick(template, 'layout')} FROM ${template} WHERE ${template.id} = ${templateId}`,
  );
  return found?.layout ?? null;
}

export function insertTemplate(
  db: Db,
  payingAccountId: string,
  layout: TemplateLayout,
  savedBy: string,
): Promise<string> {
  return db.insert(insertInto(BankTemplate, { payingAccountId, layout: JSON.stringify(layout), savedBy }));
}
