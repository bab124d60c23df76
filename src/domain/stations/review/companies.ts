/** Compares the project company in a row with the books (CHG-7). */
import type { Doubt } from '../../imports/doubt.ts';
import { maskLongNumbers } from '../../masked.ts';
import { type BookedMapping, type BookedRoof, doubtAbout } from './booked-roof.ts';
import { monthsAfter } from './owners.ts';
import { OTHER_COMPANY } from './questions.ts';

/**
 * A row without a partner may have the station's default company, or that of its newest mapping.
 * @returns the mapping that has another company
 */
export function findMovedMapping(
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

export function doubtOfCompany(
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
