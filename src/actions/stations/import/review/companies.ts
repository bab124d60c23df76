/** Reviews the rows that name another project company than their mapping (CHG-7). */
import { doubtOfCompany, findMovedMapping } from '../../../../domain/stations/review/companies.ts';
import { findCompanies } from '../../find-companies.ts';
import { findPartners } from '../../find-named.ts';
import { askAbout, type KnownRow, type Review, readUnpaidRent } from './compared-row.ts';

export async function reviewCompanies(review: Review, rows: readonly KnownRow[]): Promise<void> {
  const { store, currentMonth } = review;
  const moved = await findMovedRows(review, rows);
  if (moved.length === 0) return;
  const known = await findCompanies(store, {
    ids: moved.flatMap(({ mapping }) => mapping.companies.map(({ value }) => value)),
  });
  const isFormer = ({ mapping, name }: (typeof moved)[number]) =>
    mapping.companies.slice(0, -1).some(({ value }) => known.withId(value!)?.name === name);
  const unpaidRentOf = await readUnpaidRent(review, moved);
  const answered = await askAbout(review, moved, (one) => {
    const { roof, mapping, name } = one;
    const unpaid = unpaidRentOf(roof, roof.owners);
    return doubtOfCompany(roof, mapping, { name, isFormer: isFormer(one), unpaid, currentMonth });
  });
  for (const [{ decision, mapping, hasPartner }, { answer, when }] of answered) {
    if (answer === 'from') decision.movesFromMonth = when!;
    else if (answer !== 'correct')
      Object.assign(decision.cells, { projectCompanyName: null, projectCompanyId: null });
    else if (!hasPartner) decision.cells.partnerName = mapping.partnerOrgId;
  }
}

async function findMovedRows({ store, context }: Review, all: readonly KnownRow[]) {
  const rows = all.filter(
    ({ cells, roof }) =>
      cells.changeFromMonth == null &&
      (cells.projectCompanyName ?? cells.projectCompanyId) != null &&
      roof.mappings.some(({ projectCompanyName }) => projectCompanyName !== cells.projectCompanyName),
  );
  if (rows.length === 0) return [];
  const written = rows.map(({ cells }) => cells);
  const partners = await findPartners(store, context.partnerOrgId, written);
  const known = await findCompanies(store, { ids: written.map((cells) => cells.projectCompanyId) });
  return rows.flatMap((one, at) => {
    const { found: partner, faults } = partners[at]!;
    const name = one.cells.projectCompanyName ?? known.withId(one.cells.projectCompanyId!)?.name;
    if (name === undefined || faults.length > 0) return [];
    const mapping = findMovedMapping(one.roof, partner?.partnerOrgId ?? null, name);
    return mapping === undefined ? [] : { ...one, mapping, name, hasPartner: partner !== null };
  });
}
