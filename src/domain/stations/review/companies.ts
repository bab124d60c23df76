/** Compares the project company in a row with the books (CHG-7). */

import type { Doubt } from '../../imports/doubt.ts';
import { maskLongNumbers } from '../../masked.ts';
import { type BookedMapping, type BookedRoof, doubtAbout } from './booked-roof.ts';
import { monthsAfter } from './owners.ts';
import { OTHER_COMPANY } from './questions.ts';
import type { RoofCheck } from './roof-check.ts';
import { asking, unpaidRentOf } from './roof-check.ts';

export const checkCompany: RoofCheck = ({ written, books }) => {
  const { roof, partnerOrgId, companyNames, currentMonth } = books;
  const name = written.projectCompanyName ?? companyNames.get(written.projectCompanyId ?? '');
  // A row with "New from" states its move itself (HIS-7).
  if (roof === null || name === undefined || partnerOrgId === undefined || written.changeFromMonth !== null)
    return null;
  const mapping = findMovedMapping(roof, partnerOrgId, name);
  if (mapping === undefined) return null;
  const isFormer = mapping.companies.slice(0, -1).some(({ value }) => companyNames.get(value!) === name);
  return asking(
    (money) => {
      const unpaid = unpaidRentOf(money, roof.owners, currentMonth);
      return doubtOfCompany(roof, mapping, { name, isFormer, unpaid, currentMonth });
    },
    ({ answer, when }) => {
      if (answer === 'from') return { movesFromMonth: when! };
      if (answer !== 'correct') return { projectCompanyName: null, projectCompanyId: null };
      return partnerOrgId === null ? { partnerName: mapping.partnerOrgId } : {};
    },
  );
};

/**
 * A row without a partner may have the station's default company, or that of its newest mapping.
 * @returns the mapping that has another company
 */
function findMovedMapping(
  { station, mappings }: BookedRoof,
  partnerOrgId: string | null,
  name: string,
): BookedMapping | undefined {
  if (partnerOrgId === null && name === station.projectCompanyName) return undefined;
  const mapping = mappings.findLast((one) => one.partnerOrgId === (partnerOrgId ?? one.partnerOrgId));
  return mapping?.projectCompanyName === name ? undefined : mapping;
}

interface CompanyFacts {
  readonly name: string;
  /** The mapping had this company before a move, which a correction would undo. */
  readonly isFormer: boolean;
  readonly unpaid: string;
  readonly currentMonth: string;
}

function doubtOfCompany(
  { station }: BookedRoof,
  { projectCompanyName: before, companies }: BookedMapping,
  { name, isFormer, unpaid, currentMonth }: CompanyFacts,
): Doubt {
  const after = maskLongNumbers(name);
  const finding = {
    en: `The project company is “${after}” instead of “${before}”. The roof has ${unpaid} yuan of unpaid rent.`,
    zh: `项目公司由“${before}”变为“${after}”。该电站有 ${unpaid} 元租金未付。`,
  };
  return doubtAbout(station, OTHER_COMPANY, finding, {
    field: 'projectCompanyName',
    before,
    after,
    effect: unpaid,
    options: { correct: { isUnavailable: isFormer }, from: monthsAfter(companies, currentMonth) },
  });
}
