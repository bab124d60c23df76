/** Lists the bill snapshots from which payments are selected, and requests those that are missing (SNP-3). */

import { z } from 'zod';
import { createSnapshotsForOperator } from '../../actions/ledger/create-snapshots.ts';
import { instantOrNull, isoTimes } from '../../store/instant.ts';
import { listSnapshots } from '../../store/ledger/bills.ts';
import { withHolder } from '../../store/ledger/holders.ts';
import * as fields from '../body-fields.ts';
import {
  count,
  holder,
  id,
  instant,
  money,
  month,
  namedSchema,
  stationFields,
  text,
  times,
} from '../fields.ts';
import { column, STATION } from '../headings.ts';
import { command, list } from '../route.ts';
import { billCursor, billFilter, billFilters, billPage, partnerBillFilters } from './bill-filter.ts';
import {
  DEDUCTION_AMOUNT_COLUMN,
  FREEZE_AMOUNT_COLUMN,
  ofOurBill,
  ofPartnerBill,
  PARTNER_QUERY_STATUS_COLUMN,
  PARTNER_RENT_COLUMN,
  PAYMENT,
  PLATFORM_RENT_COLUMN,
  paymentFields,
  verification,
} from './fields.ts';

export const listSnapshotsRoute = list('GET /snapshots', {
  id: 'listSnapshots',
  summary: 'List the snapshots from which bills are selected for payment, newest month first',
  publicIn: 'control-plane',
  filters: { ...billFilters, paymentStatus: partnerBillFilters.paymentStatus },
  item: namedSchema(
    'Snapshot',
    z.strictObject({
      id,
      ...stationFields,
      billYearMonth: month,
      partnerBillId: id.nullable(),
      platformBillId: id.nullable(),
      diffId: id.nullable(),
      /** Our own account of the station or, if there is none, the partner's. */
      canonicalAccountId: id.nullable(),
      partnerRent: money,
      platformRent: money,
      deductionAmount: money,
      freezeAmount: money,
      ...paymentFields,
      partnerQueryStatus: verification.nullable(),
      preRentCheckResult: text.nullable(),
      acceptNo: id,
      dataVersion: id,
      financialVersion: count,
      /** The task that wrote the snapshot, and which request of this task it answered. */
      taskId: id,
      requestGeneration: count,
      snapshotTime: instant.nullable(),
      heldBy: holder,
      ...times,
    }),
  ),
  pageName: 'Snapshots',
  file: {
    name: { en: 'snapshots', zh: '账单快照' },
    columns: [
      'billYearMonth',
      ...STATION,
      ofPartnerBill(PARTNER_RENT_COLUMN),
      ofOurBill(PLATFORM_RENT_COLUMN),
      DEDUCTION_AMOUNT_COLUMN,
      FREEZE_AMOUNT_COLUMN,
      PARTNER_QUERY_STATUS_COLUMN,
      ...PAYMENT,
      column('snapshotTime', 'As of', '快照时间'),
    ],
  },
  async read({ store }, given, page) {
    const { rows, next } = await listSnapshots(store, billFilter(given), billPage(page));
    const items = rows.map((row) => ({
      ...withHolder(row),
      snapshotTime: instantOrNull(row.snapshotTime),
      ...isoTimes(row),
    }));
    return { items, nextCursor: billCursor(next) };
  },
});

/** The request only creates tasks; workers write the snapshots later. */
export const createSnapshotsRoute = command('POST /snapshots', {
  id: 'createSnapshots',
  summary: 'Create missing bill snapshots',
  role: 'clerk',
  publicIn: 'control-plane',
  status: 202,
  body: z.strictObject({ partnerOrgId: fields.id, months: fields.months, mode: z.literal('CREATE') }),
  answer: namedSchema(
    'AskedSnapshots',
    z.strictObject({ partnerOrgId: id, months: z.array(month), stations: count }),
  ),
  async run({ store }, { partnerOrgId, months }, { operator }) {
    const stations = await createSnapshotsForOperator(store, { partnerOrgId, months }, operator.name);
    return { partnerOrgId, months, stations };
  },
});
