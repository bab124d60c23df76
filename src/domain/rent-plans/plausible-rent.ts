/** Finds a rent that is probably written in another unit (IMP-41). */
import { ROOF_RENT_MIN } from './lease-columns.ts';
import { type PlanRow, yearlyRentOf } from './rent-plan.ts';

/** In yuan a year. */
const PLAUSIBLE = { panel: [10, ROOF_RENT_MIN], roof: [ROOF_RENT_MIN, 50_000] } as const;

/** A rent of 0 has its own warning. @param panelsOfRoof 0 if the file does not say */
export function isImplausible(row: PlanRow, panelsOfRoof: number): boolean {
  const [rent, panels] = [yearlyRentOf(row), row.panels ?? panelsOfRoof];
  const [min, max] = PLAUSIBLE[panels > 0 ? 'panel' : 'roof'];
  const each = panels > 0 ? rent.dividedBy(panels) : rent;
  return (
    !rent.isZero() && (each.lessThan(min) || each.greaterThan(max) || rent.greaterThan(PLAUSIBLE.roof[1]))
  );
}
