/** Creates and renames project companies (STN-3). */
import { companyNotUnique } from '../../domain/stations/naming-faults.ts';
import type { ProjectCompany } from '../../domain/stations/station.ts';
import { RefusedError } from '../../errors/errors.ts';
import { type Operation, recordOperation, recordOperations } from '../../store/audit/operation-audit.ts';
import { hitsUniqueKey } from '../../store/duplicate-key.ts';
import { insertFormerName } from '../../store/statements/company-names.ts';
import {
  copyCompanyName,
  generateCompanyIds,
  insertMissingCompanies,
  listCompanies,
  listCompaniesNamed,
  lockCompany,
  setCompanyName,
} from '../../store/stations/project-companies.ts';
import type { Store } from '../../store/store.ts';
import type { Transaction } from '../../store/transaction.ts';
import { holdCurrentMonth } from '../statements/book-bills.ts';
import { findCompanies } from './find-companies.ts';

/** Who makes a change, and why. */
export type Author = Pick<Operation, 'actor' | 'reason'>;

export interface WantedCompany {
  /** Null: the company with this name is meant. If there is none, it gets a generated id. */
  readonly id: string | null;
  readonly name: string;
}

/** A repeated request with an id changes nothing. @throws RefusedError if the name or the id is taken otherwise */
export function createCompany(store: Store, wanted: WantedCompany, author: Author): Promise<ProjectCompany> {
  return store.transaction('create project company', async (tx) => {
    const { id, name } = wanted;
    const taken = [
      ...(await listCompaniesNamed(tx, [name])),
      ...(await listCompanies(tx, id === null ? [] : [id])),
    ];
    const same = taken.find((one) => one.id === id && one.name === name);
    if (same !== undefined) return same;
    const [created] = taken.length > 0 ? [] : await insertCompanies(tx, [wanted], author);
    if (created === undefined) throw companyExists(taken[0] ?? wanted);
    return created;
  });
}

/**
 * Creates those of the companies that do not exist, each once.
 * @returns the id of a wanted company; null if several companies have its name
 */
export async function ensureCompanies(
  tx: Transaction,
  wanted: readonly WantedCompany[],
  author: Author,
): Promise<(company: WantedCompany) => string | null> {
  const distinct = [
    ...new Map(wanted.map((company) => [company.id ?? ` ${company.name}`, company])).values(),
  ];
  const withId = distinct.filter((company): company is ProjectCompany => company.id !== null);
  const stored = new Set(
    (
      await listCompanies(
        tx,
        withId.map(({ id }) => id),
      )
    ).map(({ id }) => id),
  );
  await insertCompanies(
    tx,
    withId.filter(({ id }) => !stored.has(id)),
    author,
    { uniqueNames: false },
  );

  const names = distinct.flatMap(({ id, name }) => (id === null ? name : []));
  const known = new Set((await listCompaniesNamed(tx, names)).map(({ name }) => name));
  await insertCompanies(
    tx,
    names.filter((name) => !known.has(name)).map((name) => ({ id: null, name })),
    author,
  );
  // Read again, because another transaction may have created a company first.
  const byName = Map.groupBy(await listCompaniesNamed(tx, names), (company) => company.name);
  return ({ id, name }) => id ?? (byName.get(name)?.length === 1 ? byName.get(name)![0]!.id : null);
}

/** Stores the companies that only mappings have named so far. The audit of the mapping shows them. */
export async function registerCompanies(tx: Transaction, named: readonly ProjectCompany[]): Promise<void> {
  const missing = new Map(named.map((company) => [company.id, company]));
  for (const { id } of await listCompanies(tx, [...missing.keys()])) missing.delete(id);
  await insertMissingCompanies(tx, [...missing.values()], { uniqueNames: false });
}

/** @returns the companies that were created; one that another transaction has just created is left out */
async function insertCompanies(
  tx: Transaction,
  wanted: readonly WantedCompany[],
  author: Author,
  options = { uniqueNames: true },
): Promise<ProjectCompany[]> {
  const given = wanted.flatMap(({ id }) => id ?? []);
  const generated = await generateCompanyIds(tx, wanted.length - given.length, given);
  const companies = wanted.map(({ id, name }) => ({ id: id ?? generated.shift()!, name }));
  await insertMissingCompanies(tx, companies, options);
  const names = new Map(
    (
      await listCompanies(
        tx,
        companies.map(({ id }) => id),
      )
    ).map(({ id, name }) => [id, name]),
  );
  const created = companies.filter(({ id, name }) => names.get(id) === name);
  await recordOperations(
    tx,
    created.map(({ id, name }) => ({
      ...author,
      action: 'PROJECT_COMPANY_CREATE',
      target: id,
      before: null,
      after: { name },
    })),
  );
  return created;
}

interface SentCompany {
  readonly id: string | undefined;
  readonly name: string | undefined;
  /** The company that the station or mapping has now. */
  readonly current: ProjectCompany | null;
}

/**
 * Finds the companies that a request of the API names by id, by name or by both. A new name creates a company.
 * @returns for each its id; null if it names none; an error if the id is unknown and has no name, or if the name is
 * ambiguous
 */
export async function getOrCreateCompanies(
  tx: Transaction,
  sent: readonly (SentCompany | null)[],
  author: Author,
): Promise<(string | null | RefusedError)[]> {
  const known = await findCompanies(tx, {
    ids: sent.map((one) => one?.id),
    names: sent.map((one) => one?.name),
  });
  const notUnique = (name: string) => {
    const { code, message } = companyNotUnique(name);
    return new RefusedError('invalid', code, message);
  };
  const wanted = sent.map((one): WantedCompany | null | RefusedError => {
    if (one === null) return null;
    const { id, name, current } = one;
    if (id !== undefined)
      return known.withId(id) ?? (name === undefined ? noSuchCompany(id, 'invalid') : { id, name });
    if (name === undefined) return null;
    const found = known.named(name, current);
    return found.length > 1 ? notUnique(name) : (found[0] ?? { id: null, name });
  });
  const isCompany = (one: (typeof wanted)[number]): one is WantedCompany =>
    one !== null && !(one instanceof RefusedError);
  const idOf = await ensureCompanies(tx, wanted.filter(isCompany), author);
  return wanted.map((one) => (isCompany(one) ? (idOf(one) ?? notUnique(one.name)) : one));
}

/**
 * Also gives the name to all mappings of the company, even if the company has it already. Past statements keep the
 * old name (STM-5).
 * @throws RefusedError if there is no such company, or another one has the name
 */
export function renameCompany(store: Store, company: ProjectCompany, author: Author): Promise<void> {
  return store.transaction('rename project company', async (tx) => {
    const before = await lockCompany(tx, company.id);
    if (before === null) throw noSuchCompany(company.id);
    const isRenamed = before.name !== company.name;
    if (isRenamed) {
      const [namesake] = await listCompaniesNamed(tx, [company.name]);
      if (namesake !== undefined || (await hitsUniqueKey(() => setCompanyName(tx, company))))
        throw companyExists(namesake ?? company);
      tx.atEnd(async (atEnd) => insertFormerName(atEnd, before, await holdCurrentMonth(atEnd)));
    }
    const mappingCount = await copyCompanyName(tx, company);
    if (!isRenamed && mappingCount === 0) return;
    await recordOperation(tx, {
      ...author,
      action: 'PROJECT_COMPANY_CHANGE',
      target: company.id,
      before: { name: before.name },
      after: { name: company.name, mappingCount },
    });
  });
}

function companyExists({ name }: WantedCompany): RefusedError {
  return new RefusedError('conflict', 'COMPANY_EXISTS', {
    en: `A project company with this name or id exists already: “${name}”.`,
    zh: `已存在名称或编号相同的项目公司：“${name}”。`,
  });
}

export function noSuchCompany(id: string, kind: 'not-found' | 'invalid' = 'not-found'): RefusedError {
  return new RefusedError(kind, 'NO_SUCH_COMPANY', {
    en: `There is no project company ${id.slice(0, 40)}.`,
    zh: `项目公司 ${id.slice(0, 40)} 不存在。`,
  });
}
