/** The names of project companies as they were at the end of a statement's month (STM-5). */
import type { ProjectCompany } from '../../domain/stations/station.ts';
import type { Db } from '../db.ts';
import { FormerCompanyName } from '../entities/monthly-statement.ts';
import { ProjectCompanyTable } from '../entities/partner.ts';
import { AS, alias, insertInto, pick, sql } from '../statement.ts';

const company = alias(ProjectCompanyTable, 'c');
const former = alias(FormerCompanyName);

/** A second name of the same month was never that of a final statement, so the first one stays. */
export async function insertFormerName(
  db: Db,
  { id, name }: ProjectCompany,
  renamedMonth: string,
): Promise<void> {
  await db.change(
    sql`${insertInto(FormerCompanyName, { projectCompanyId: id, renamedMonth, name })}
        ON DUPLICATE KEY UPDATE ${former.name} = ${former.name}`,
  );
}

export async function listCompanyNames(
  db: Db,
  month: string,
  ids: readonly string[],
): Promise<Map<string, string>> {
  if (ids.length === 0) return new Map();
  const rows = await db.many(
    sql`SELECT ${pick(company, 'id')},
               COALESCE((SELECT ${former.name} FROM ${former.by('PRIMARY')}
                          WHERE ${former.projectCompanyId} = ${company.id} AND ${former.renamedMonth} > ${month}
                          ORDER BY ${former.renamedMonth} LIMIT 1), ${company.name}) ${AS.text('name')}
          FROM ${company.by('PRIMARY')} WHERE ${company.id} IN (${[...new Set(ids)]})`,
  );
  return new Map(rows.map(({ id, name }) => [id, name]));
}
