/** The project companies that own our stations (STN-3). */

import { z } from 'zod';
import { createCompany, noSuchCompany, renameCompany } from '../../actions/stations/change-companies.ts';
import { NAME_LENGTH_MAX } from '../../domain/stations/station.ts';
import type { Db } from '../../store/db.ts';
import { listProjectCompanies, loadProjectCompanies } from '../../store/stations/station-lists.ts';
import { count, id, namedSchema, text } from '../fields.ts';
import { filter } from '../filters.ts';
import { readIdCursor } from '../list-parameters.ts';
import { reasonForAudit } from '../reason-body.ts';
import { type Answer, command, list, show } from '../route.ts';
import { givenId, PROJECT_COMPANY_ID_COLUMN, shortText } from './fields.ts';

const company = namedSchema(
  'ProjectCompany',
  z.strictObject({
    projectCompanyId: id,
    projectCompanyName: text,
    stationCount: count.meta({
      description: 'How many of our stations have this project company as their default.',
    }),
    mappingCount: count,
  }),
);

const renameBody = z.strictObject({
  projectCompanyName: shortText(NAME_LENGTH_MAX),
  reason: reasonForAudit.optional(),
});

const listCompanies = list('GET /project-companies', {
  id: 'listProjectCompanies',
  summary: 'List project companies',
  duties: ['platform'],
  filters: { search: filter.text('Only companies with this text in their name, or with this id.') },
  item: company,
  pageName: 'ProjectCompanies',
  file: {
    name: { en: 'project-companies', zh: '项目公司' },
    columns: ['projectCompanyName', PROJECT_COMPANY_ID_COLUMN, 'stationCount'],
  },
  read: async ({ store }, { search }, { cursor, limit }) => {
    const { items, nextCursor } = await listProjectCompanies(store, search, {
      beforeId: readIdCursor(cursor),
      limit,
    });
    return { items: items.map(companyView), nextCursor };
  },
});

const addCompany = command('POST /project-companies', {
  id: 'createProjectCompany',
  summary: 'Create a project company; the same request with an id can be repeated',
  role: 'operator',
  duties: ['platform'],
  status: 201,
  body: renameBody.extend({ projectCompanyId: givenId }),
  answer: company,
  run: async (
    { store },
    { projectCompanyId = null, projectCompanyName: name, reason = null },
    { operator },
  ) => {
    const created = await createCompany(
      store,
      { id: projectCompanyId, name },
      { actor: operator.name, reason },
    );
    return getCompany(store, created.id);
  },
});

const showCompany = show('GET /project-companies/{id}', {
  id: 'showProjectCompany',
  summary: 'Show a project company',
  duties: ['platform'],
  ids: { id: noSuchCompany },
  answer: company,
  read: ({ store }, { path }) => getCompany(store, path.id),
});

const changeCompany = command('PUT /project-companies/{id}', {
  id: 'renameProjectCompany',
  summary: 'Rename a project company, also in all its mappings',
  role: 'operator',
  duties: ['platform'],
  ids: { id: noSuchCompany },
  body: renameBody,
  answer: company,
  run: async ({ store }, { projectCompanyName: name, reason = null }, { path, operator }) => {
    const { projectCompanyId } = await getCompany(store, path.id);
    await renameCompany(store, { id: projectCompanyId, name }, { actor: operator.name, reason });
    return getCompany(store, projectCompanyId);
  },
});

export const COMPANY_ROUTES = [listCompanies, addCompany, showCompany, changeCompany] as const;

async function getCompany(db: Db, companyId: string): Promise<Answer<typeof company>> {
  const [found] = await loadProjectCompanies(db, [String(BigInt(companyId))]);
  if (found === undefined) throw noSuchCompany(companyId);
  return companyView(found);
}

function companyView(
  stored: Awaited<ReturnType<typeof loadProjectCompanies>>[number],
): Answer<typeof company> {
  const { id: projectCompanyId, name: projectCompanyName, ...counts } = stored;
  return { projectCompanyId, projectCompanyName, ...counts };
}
