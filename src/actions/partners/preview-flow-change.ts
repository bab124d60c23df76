/** Works out which unpaid rent changes its payer with the partner's setting, from the owners' accounts (FLW-1). */
import { inSteps } from '../../domain/in-steps.ts';
import { type Amount, amount, moneyText, sumOf } from '../../domain/money.ts';
import { calculateAccounts, type OpenItem } from '../../domain/owed/accounts.ts';
import { REASONS_OF_DEBT, REASONS_OF_RENT } from '../../domain/owed/owed-words.ts';
import { billOf, mappingOf, type RoofBooks } from '../../domain/owed/roof-books.ts';
import type { PaymentFlow } from '../../domain/partners/partner.ts';
import { lastMonthBeforeTakeover } from '../../domain/partners/takeover.ts';
import { readCurrentMonth } from '../../store/clock.ts';
import type { Db } from '../../store/db.ts';
import { sumUndecided } from '../../store/ledger/undecided-differences.ts';
import { readRoofs } from '../../store/owed/roofs.ts';
import { listStationsOfPartner } from '../../store/partners/payment-flow.ts';

/** Few, because the process answers no other request while it adds up all months of these stations. */
const STATIONS_AT_ONCE = 50;

type MonthsRent = Pick<OpenItem, 'month' | 'amount'>;

/**
 * With `ENABLED`, the rent that the partner may have paid already. With `DISABLED`, the rent that we would no longer pay.
 * Debts and undecided differences should be settled while we still pay.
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
  let [stations, total, ownersOwe] = [0, amount(null), amount(null)];
  for (const [at, stationIds] of steps.entries()) {
    onProgress(at / steps.length);
    // The stored sums of old months call a self-paying partner's months settled, so all months are read.
    for (const books of (await readRoofs(db, stationIds, { withFailures: wanted === 'DISABLED' })).values()) {
      const open = listOpenItems(books, partnerOrgId, false);
      const debts = open.filter(({ reason }) => REASONS_OF_DEBT.some((one) => one === reason));
      ownersOwe = ownersOwe.minus(sumOf(debts.map((item) => item.amount)));
      const unpaid = open.filter(isUnpaidRent);
      const openItems: MonthsRent[] =
        wanted === 'ENABLED'
          ? unpaid.filter((item) => mayPartnerHavePaid(books, item, currentMonth))
          : listRentHandedOver(unpaid, listOpenItems(books, partnerOrgId, true).filter(isUnpaidRent));
      if (openItems.length > 0) stations++;
      for (const item of openItems) {
        byMonth.set(item.month, amount(item.amount).plus(byMonth.get(item.month) ?? 0));
        total = total.plus(item.amount);
      }
    }
  }
  const months = [...byMonth.keys()]
    .sort()
    .map((month) => ({ month, amount: moneyText(byMonth.get(month)!) }));
  const undecided = await sumUndecided(db, { partnerOrgId, projectCompanyId: null });
  return { stations, amount: moneyText(total), months, ownersOwe: moneyText(ownersOwe), undecided };
}

/** The partner's open items, as they would be with this setting. */
function listOpenItems(books: RoofBooks, partnerOrgId: string, paysItself: boolean): OpenItem[] {
  const mappings = books.mappings.map((one) =>
    one.partnerOrgId === partnerOrgId ? { ...one, paysItself } : one,
  );
  return calculateAccounts({ ...books, mappings })
    .accounts.flatMap(({ openItems }) => openItems)
    .filter((item) => item.partnerOrgId === partnerOrgId);
}

/** An order goes on whoever pays, so its rent is left out. */
const isUnpaidRent = ({ reason }: OpenItem): boolean =>
  reason !== 'IN_ORDER' && REASONS_OF_RENT.some((one) => one === reason);

/** A later month is in the books only if it was billed in advance, perhaps under another cycle. */
function mayPartnerHavePaid(books: RoofBooks, item: OpenItem, currentMonth: string): boolean {
  const cycle = mappingOf(books, item.partnerOrgId)?.cycle ?? null;
  return (
    item.month <= lastMonthBeforeTakeover(cycle, currentMonth) ||
    item.month > currentMonth ||
    billOf(books, item) !== undefined
  );
}

/** By month, the rent that would leave the lists. The rest stays ours (FLW-2). */
function listRentHandedOver(unpaid: readonly OpenItem[], staying: readonly OpenItem[]): MonthsRent[] {
  const sumIn = (openItems: readonly OpenItem[], month: string) =>
    sumOf(openItems.filter((item) => item.month === month).map((item) => item.amount));
  return [...new Set(unpaid.map(({ month }) => month))]
    .map((month) => ({ month, amount: moneyText(sumIn(unpaid, month).minus(sumIn(staying, month))) }))
    .filter((one) => amount(one.amount).greaterThan(0));
}
