/** The correct rents of the files in `ledgers/stations/`. */

/** Our rent by station and month; null for no bill. */
export const RENTS: Record<string, Record<string, Record<string, string | null>>> = {
  'steps-in-columns.xlsx': {
    BY101: { '2026-04': '180.00', '2026-05': '120.00' },
    BY102: { '2026-03': '120.00', '2026-04': '100.00', '2026-05': '80.00' },
  },
  'two-prices-on-one-roof.xlsx': { BY111: { '2026-03': '190.00' } },
  'two-equal-slopes.csv': { BY121: { '2026-03': '180.00' } },
  'lease-was-ended.xlsx': { BY131: { '2026-03': '200.00' }, BY132: { '2026-02': '150.00', '2026-03': null } },
  'term-from-to.csv': { BY151: { '2026-03': '180.00' }, BY152: { '2026-04': '100.00', '2026-05': null } },
  'unit-in-the-cell.xlsx': { BY161: { '2026-03': '180.00' }, BY162: { '2026-03': '140.00' } },
  'one-price-for-a-village.xlsx': { BY171: { '2026-03': '180.00' }, BY172: { '2026-03': '120.00' } },
  'end-is-a-month.xlsx': { BY181: { '2026-06': '200.00', '2026-07': null } },
  'steps-in-rows.xlsx': { BY201: { '2026-04': '180.00', '2026-05': '120.00' } },
};
