/** Works out which unpaid rent changes its payer with the partner's setting, from the owners' accounts (FLW-1). */
import { inSteps } from '../../domain/in-steps.ts';
import { type Amount, amount, moneyText } from '../../domain/money.ts';
import { calculateAccounts, type Part } from '../../domain/owed/accounts.ts';
import { REASONS_OF_RENT } from '../../domain/owed/owed-words.ts';
import { mappingOf, type RoofBooks } from '../../domain/owed/roof-books.ts';
import type { PaymentFlow } from '../../domain/partners/partner.ts';
import { isBeforeTakeover } from '../../domain/partners/takeover.ts';
import { readCurrentMonth } from '../../store/clock.ts';
import type { Db } from '../../store/db.ts';
import { readRoofs } from '../../store/owed/roofs.ts';
import { listStationsOfPartner } from '../../store/partners/payment-flow.ts';

const STATIONS_AT_ONCE = 250;

/**
 * With `ENABLED`, the rent that the partner may have paid already. With `DISABLED`, the rent that we would no longer pay.
 * @param onProgress gets the share of the work that is done, from 0 to 1
 */
export async function previewFlowChange(
  db: Db,
  partnerOrgId: string,
  wanted: PaymentFlow,
  onProgress: (share: number) => void,
) {
  const currentMonth = await readCurrentMonth(db);
  const steps = [...inSteps(await listStationsOfPartner(db, partnerOrgId), STATIONS_AT_ONCE)];
  const byMonth = new Map<string, Amount>();
  let [stations, total] = [0, amount(null)];
  for (const [at, stationIds] of steps.entries()) {
    onProgress(at / steps.length);
    // The stored sums of old months call a self-paying partner's months settled, so all months are read.
    for (const books of (await readRoofs(db, stationIds)).values()) {
      const cycle = mappingOf(books, partnerOrgId)?.cycle ?? null;
      const parts = listUnpaidRent(books, partnerOrgId).filter(
        ({ month }) => wanted === 'DISABLED' || isBeforeTakeover(cycle, month, currentMonth),
      );
      if (parts.length > 0) stations++;
      for (const part of parts) {
        byMonth.set(part.month, amount(part.amount).plus(byMonth.get(part.month) ?? 0));
        total = total.plus(part.amount);
      }
    }
  }
  const months = [...byMonth.keys()]
    .sort()
    .map((month) => ({ month, amount: moneyText(byMonth.get(month)!) }));
  return { stations, amount: moneyText(total), months };
}

/** As if we paid. An order goes on whoever pays, so its rent is left out. */
function listUnpaidRent(books: RoofBooks, partnerOrgId: string): Part[] {
  const mappings = books.mappings.map((one) =>
    one.partnerOrgId === partnerOrgId ? { ...one, paysItself: false } : one,
  );
  return calculateAccounts({ ...books, mappings })
    .accounts.flatMap(({ parts }) => parts)
    .filter((part) => part.partnerOrgId === partnerOrgId && part.reason !== 'IN_ORDER')
    .filter((part) => REASONS_OF_RENT.some((reason) => reason === part.reason));
}
