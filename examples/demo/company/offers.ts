/** The files that the demo offers on Today: the bills that have not come, and the pretended bank's answer. */
import { listBankMonths } from '../../../src/actions/bank/months.ts';
import { addMonths } from '../../../src/domain/month.ts';
import type { DemoFile, DemoOffers } from '../../../src/domain/overview/demo.ts';
import { readCurrentMonth, readToday } from '../../../src/store/clock.ts';
import { listMissingStations } from '../../../src/store/overview/missing-stations.ts';
import type { Store } from '../../../src/store/store.ts';
import type { BillsToPush } from '../state-file.ts';
import { billsFile, COMPANIES, PAID_MONTHS, PARTNERS } from './ledger.ts';
import { listBankTransfers, resultFiles, statementFile } from './pretended-bank.ts';

export async function readOffers(store: Store): Promise<DemoOffers> {
  const today = await readToday(store);
  return { bills: await listMissingBills(store, today), bank: await answerAsBank(store, today) };
}

/** The bills of the running month. They are not due, so they leave the paid months and the waiting one as they are. */
export async function listBillsToPush(store: Store): Promise<BillsToPush[]> {
  const [month, firstMonth] = [await readCurrentMonth(store), await findFirstMonth(store)];
  return PARTNERS.slice(0, 2).map((partner) => ({
    orgCode: partner.orgCode,
    name: `${partner.orgCode.toLowerCase()}.csv`,
    text: billsFile(partner, month, firstMonth),
  }));
}

/** A visitor who comes back in a later month gets that month's bills too. */
async function listMissingBills(store: Store, today: string): Promise<DemoFile[]> {
  const firstMonth = await findFirstMonth(store);
  const files = [];
  for (let month = addMonths(firstMonth, PAID_MONTHS); month < today.slice(0, 7); month = addMonths(month, 1))
    for (const partner of PARTNERS) {
      const filter = { month, partnerOrgId: partner.partnerOrgId, stationSelection: null };
      const { items } = await listMissingStations(store, filter, { afterStationId: null, limit: 1 });
      if (items.length === 0) continue;
      files.push({
        name: `合作方账单-${partner.name}-${month}.csv`,
        text: billsFile(partner, month, firstMonth),
      });
    }
  return files;
}

/** The month before the first payment. The bills cannot say it, because a visitor may push earlier ones. */
async function findFirstMonth(store: Store): Promise<string> {
  return addMonths((await listBankMonths(store)).at(-1)!.month, -1);
}

/** The results of the batches that wait, and the statements that lack a payment or the end of their month. */
async function answerAsBank(store: Store, today: string): Promise<DemoFile[]> {
  const transfers = await listBankTransfers(store);
  const results = resultFiles(transfers);
  const statements = (await listBankMonths(store)).toReversed().flatMap((one) => {
    const { month, holder, isAwaited, isDue, state } = one;
    const company = COMPANIES.find(({ name }) => name === holder);
    const isWanted =
      transfers.some(
        ({ payer, day, isAnswered }) => payer === holder && day.startsWith(month) && !isAnswered,
      ) ||
      isAwaited ||
      (isDue && (state === 'NO_STATEMENT' || state === 'REOPENED'));
    return company && isWanted ? statementFile(company, transfers, month, today) : [];
  });
  return [...statements, ...results];
}
