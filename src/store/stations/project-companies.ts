/** Statements on project companies. A mapping has a copy of its company's name (STN-3). */
import type { ProjectCompany } from '../../domain/stations/station.ts';
import type { Db } from '../db.ts';
import { ProjectCompanyTable, StationMappingTable } from '../entities/partner.ts';
import { generateIds } from '../installation/generated-ids.ts';
import { alias, assign, insertInto, is, pick, sql } from '../statement.ts';
import { Transaction } from '../transaction.ts';

const company = alias(ProjectCompanyTable);
const mapping = alias(StationMappingTable);

/** In a transaction, the companies keep their names until it ends. */
export async function listCompanies(db: Db, ids: readonly string[]): Promise<ProjectCompany[]> {
  if (ids.length === 0) return [];
  return db.many(
    sql`SELECT ${pick(company, 'id', 'name')} FROM ${company.by('PRIMARY')} WHERE ${company.id} IN (${ids})
        ${db instanceof Transaction ? sql`LOCK IN SHARE MODE` : sql``}`,
  );
}

export async function lockCompany(tx: Transaction, id: string): Promise<ProjectCompany | null> {
  return tx.maybeOne(
    sql`SELECT ${pick(company, 'id', 'name')} FROM ${company} WHERE ${company.id} = ${id} FOR UPDATE`,
  );
}

export async function listCompaniesNamed(db: Db, names: readonly string[]): Promise<ProjectCompany[]> {
  if (names.length === 0) return [];
  return db.many(
    sql`SELECT ${pick(company, 'id', 'name')} FROM ${company} WHERE ${is(company.name, names)}
         ORDER BY ${company.id}`,
  );
}

/** The companies as the mappings name them. Only for ids and names that the table of companies does not have. */
export async function listCompaniesOfMappings(
  db: Db,
  ids: readonly string[],
  names: readonly string[],
): Promise<ProjectCompany[]> {
  if (ids.length + names.length === 0) return [];
  const select = sql`SELECT ${mapping.projectCompanyId.as('id')}, ${mapping.projectCompanyName.as('name')}
                       FROM ${mapping}`;
  return db.many(
    sql`${select} WHERE ${mapping.projectCompanyId} IN (${ids})
        UNION ${select} WHERE ${mapping.projectCompanyName} IN (${names})`,
  );
}

export function generateCompanyIds(tx: Transaction, count: number, given: readonly string[]) {
  return generateIds(tx, { table: company, id: company.id }, count, given);
}

/**
 * Skips companies whose id is taken.
 * @param uniqueNames also skips a company whose name another transaction has just taken
 */
export async function insertMissingCompanies(
  db: Db,
  companies: readonly ProjectCompany[],
  { uniqueNames }: { readonly uniqueNames: boolean },
): Promise<void> {
  if (companies.length === 0) return;
  const rows = companies.map(({ id, name }) => ({ id, name, uniqueMark: uniqueNames ? 1 : null }));
  await db.change(
    sql`${insertInto(ProjectCompanyTable, rows)} ON DUPLICATE KEY UPDATE ${company.id} = ${company.id}`,
  );
}

/** @throws the database's error if another transaction has just taken the name */
export async function setCompanyName(tx: Transaction, { id, name }: ProjectCompany): Promise<void> {
  await tx.changeExactly(
    1,
    'renaming a project company',
    sql`UPDATE ${company} SET ${assign(company, { name, uniqueMark: 1 })}
    WHERE ${company.id} = ${id}`,
  );
}

/** The caller has locked the company. @returns how many mappings had another name */
export async function copyCompanyName(tx: Transaction, { id, name }: ProjectCompany): Promise<number> {
  return tx.change(sql`UPDATE ${mapping.by('idx_mapping_company')}
      SET ${mapping.projectCompanyName} = ${name}, ${mapping.updateTime} = NOW(3),
          ${mapping.stateVersion} = ${mapping.stateVersion} + 1
    WHERE ${mapping.projectCompanyId} = ${id} AND ${mapping.projectCompanyName} <> ${name}`);
}

/** The names of all companies, which are few. */
export async function readCompanyNames(db: Db): Promise<string[]> {
  return (await db.many(sql`SELECT ${pick(company, 'name')} FROM ${company}`)).map(({ name }) => name);
}
