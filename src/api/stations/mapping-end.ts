/** Shows the rent that stays owed if a mapping ends, and the rent that is paid beyond its end (HAP-9, HAP-11). */
import { z } from 'zod';
import { amount, moneyText, sumOf } from '../../domain/money.ts';
import { calculateAccounts, type OpenItem } from '../../domain/owed/accounts.ts';
import { UNASKED_REASONS } from '../../domain/owed/owed-words.ts';
import { listPaidAfterMapping, sumUpPaid } from '../../domain/owed/paid-beyond-end.ts';
import { readRoofs } from '../../store/owed/roofs.ts';
import { listStationMappings } from '../../store/stations/station-mappings.ts';
import * as fields from '../body-fields.ts';
import { money, month, namedSchema } from '../fields.ts';
import { paidBeyondEnd } from '../owed/paid-beyond-end.ts';
import { command } from '../route.ts';

export const previewMappingEnd = command('POST /station-mapping-end-previews', {
  id: 'previewMappingEnd',
  summary: 'Show the rent that a mapping leaves unpaid if it ends; none for an unknown or incomplete mapping',
  role: 'operator',
  body: z.strictObject({
    partnerOrgId: fields.id,
    partnerStationNo: fields.visibleText(64),
    activeToMonth: fields.billMonth,
  }),
  answer: namedSchema(
    'MappingEnd',
    z.strictObject({
      unpaid: money.meta({
        description: 'The unpaid rent up to the mapping’s last month, including rent that is not due.',
      }),
      months: z.array(month),
      unasked: money.meta({
        description: 'The part of `unpaid` that is frozen, not proposed, or has no bill.',
      }),
      paidBeyondEnd,
    }),
  ),
  async run({ store }, { partnerOrgId, partnerStationNo, activeToMonth }) {
    const stored = await listStationMappings(store, partnerOrgId, [partnerStationNo]);
    const roofs = await readRoofs(
      store,
      stored.flatMap((one) => one.platformStationId ?? []),
    );
    const openItems = [...roofs.values()]
      .flatMap((books) => calculateAccounts(books).accounts.flatMap((account) => account.openItems))
      .filter((item) => item.partnerOrgId === partnerOrgId && item.month <= activeToMonth)
      .filter((item) => amount(item.amount).greaterThan(0) && item.reason !== 'ROUNDING');
    const sum = (some: readonly OpenItem[]) => moneyText(sumOf(some.map((item) => item.amount)));
    return {
      unpaid: sum(openItems),
      months: [...new Set(openItems.map((item) => item.month))].sort(),
      unasked: sum(openItems.filter(({ reason }) => UNASKED_REASONS.includes(reason))),
      paidBeyondEnd: sumUpPaid(
        [...roofs.values()].flatMap((books) => listPaidAfterMapping(books, partnerOrgId, activeToMonth)),
      ),
    };
  },
});
