/** Finds names that would create a project company, but look like the project under which a roof is registered (IMP-42). */

import { option } from '../../../../domain/imports/doubt.ts';
import type { Question } from '../../../../domain/imports/question.ts';
import { itemOf } from '../../../../domain/imports/question-items.ts';
import { sha256Hex } from '../../../../domain/sha256.ts';
import { readCompanyNames } from '../../../../store/stations/project-companies.ts';
import type { LedgerDoubts } from '../ledger/ledger-rows.ts';
import type { LedgerRow, RoofDoubt } from '../ledger/read-roofs.ts';

const OFFERED_COMPANIES_MAX = 30;
const COMPANY = /公司|合作社|合伙|company|ltd|llc/i;
const PROJECT = /[0-9] ?(kw|千瓦)|(项目|电站)$/i;

export const projectsAsCompanies: LedgerDoubts = async ({ store, table: { layout } }) => {
  const column = layout.columns.find(({ name }) => name === 'projectCompanyName');
  if (column === undefined) return async () => [];
  const stored = new Set(await readCompanyNames(store));
  const isInDoubt = ({ read: { projectCompanyName: name } }: LedgerRow) =>
    name != null && !stored.has(name) && (PROJECT.test(name) || !COMPANY.test(name + column.heading));
  const doubt = doubtOf(column.heading, stored.size > OFFERED_COMPANIES_MAX ? [] : [...stored]);
  return async (rows) => rows.map((row) => (isInDoubt(row) ? [doubt] : []));
};

function doubtOf(heading: string, companies: readonly string[]): RoofDoubt {
  const answerOf = (name: string) => `company-${sha256Hex(name).slice(0, 12)}`;
  const question: Question = {
    code: 'PROJECTS_AS_COMPANIES',
    text: {
      en: `Is each name under “${heading}” a project company, which pays rent from its own account? If the roofs belong to several other companies, assign the column that names them as “Project company”, or add one.`,
      zh: `“${heading}”列中的每个名称，都是用自己的账户支付租金的项目公司吗？如果这些电站分属其他几家公司，请把写有公司名称的列指定为“项目公司”，没有则增加一列。`,
    },
    options: [
      option('take', 'Yes: create a company for each name', '是，按每个名称新建项目公司'),
      ...companies.map((name) =>
        option(answerOf(name), `No: the roofs belong to ${name}`, `不是，这些电站属于${name}`),
      ),
      option('unread', 'No: do not read these names', '不是，不读取这些名称'),
    ],
    headings: [heading],
  };
  return {
    question,
    // As an item, the answer is remembered. Its code differs from the code of the unread column.
    item: { ...itemOf(heading), code: itemOf(heading, question.code).code },
    finding: {
      en: `The name under “${heading}” would create a project company, but does not look like one.`,
      zh: `“${heading}”列中的名称将新建为项目公司，但它不像公司名称。`,
    },
    changes: {
      unread: { projectCompanyName: null },
      ...Object.fromEntries(companies.map((name) => [answerOf(name), { projectCompanyName: name }])),
    },
  };
}
