/** Whether an installation is in use. */
import type { Db } from '../db.ts';
import { FileImport } from '../entities/import.ts';
import { PartnerTable, ProjectCompanyTable, PropStation } from '../entities/partner.ts';
import { AS, alias, joined, sql } from '../statement.ts';

/** Every bill, account, order and statement belongs to a row of one of these tables. */
const ROOTS = [alias(PartnerTable), alias(PropStation), alias(ProjectCompanyTable), alias(FileImport)];

export async function hasBusinessData(db: Db): Promise<boolean> {
  const tests = ROOTS.map((table) => sql`EXISTS (SELECT 1 FROM ${table})`);
  const { found } = await db.one(sql`SELECT (${joined(tests, ' OR ')}) ${AS.numeric('found')}`);
  return Number(found) === 1;
}
