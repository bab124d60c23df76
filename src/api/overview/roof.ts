/** One of our stations across its partners and owners: its periods, and the money that has moved (ROF-1 to ROF-3). */
import { z } from 'zod';
import { readRoof } from '../../actions/overview/read-roof.ts';
import { TRANSFER_KINDS } from '../../domain/overview/transfers.ts';
import { readMonthTimeMs } from '../../store/clock.ts';
import { count, id, instant, money, month, namedSchema, text } from '../fields.ts';
import { show } from '../route.ts';
import { notFound } from '../stations/stations.ts';

const ownerId = id.meta({ description: 'One of `owners`. The first owner has the id 0.' });
const year = text.meta({ description: 'The year in Shanghai in which the money moved.', examples: ['2026'] });

const owner = z.strictObject({
  ownerId,
  householdName: text.nullable(),
  fromMonth: month.nullable().meta({ description: 'Null for the first owner.' }),
  toMonth: month.nullable().meta({ description: 'Null for the last owner.' }),
});

const period = z.strictObject({
  fromMonth: month,
  toMonth: month.nullable(),
  ownerId,
  householdName: text.nullable(),
  projectCompanyId: id,
  projectCompanyName: text.nullable(),
  stationId: id.meta({ description: 'The id of the mapping, for /stations/{stationId}/months.' }),
  partnerOrgId: id,
  partnerName: text,
  partnerStationNo: text,
});

const transfer = namedSchema(
  'RoofTransfer',
  z.strictObject({
    kind: z.enum(TRANSFER_KINDS).meta({
      description: 'RETURN: the bank has sent a payment back. REFUND: the household has paid money back.',
    }),
    time: instant.nullable().meta({
      description:
        'When the money moved; for a refund, when it was approved. A payment made before Rooftally may have no time.',
    }),
    year,
    amount: money.meta({ description: 'Negative: the money came back.' }),
    billYearMonth: month,
    months: z.array(month).meta({ description: 'All months of the transfer. `billYearMonth` is the first.' }),
    coveredMonths: z.array(month).meta({
      description:
        'The months to whose rent the transfer is currently allocated, including months of another owner who is paid again. If it is allocated to no rent, this equals `months`.',
    }),
    partnerOrgId: id,
    ownerId,
    householdName: text
      .nullable()
      .meta({ description: 'The household name that was saved with the payment order.' }),
    projectCompanyName: text
      .nullable()
      .meta({ description: 'The project company whose payment list contained the transfer.' }),
    paymentOrderId: id.nullable(),
    orderNo: text.nullable(),
    reference: text.nullable().meta({ description: 'Null if there was no payment list.' }),
    payee: z.strictObject({ holder: text, bankName: text, lastFour: text }).nullable(),
  }),
);

const failedTransfer = z.strictObject({
  time: instant,
  year: text.meta({ description: 'The year in Shanghai in which the transfer failed.' }),
  amount: money,
  months: z.array(month).meta({ description: 'The months of its bills.' }),
  reason: text.nullable().meta({ description: 'The reason that the bank gave.' }),
  ownerId,
  paymentOrderId: id,
  orderNo: text.nullable(),
  reference: text.nullable().meta({ description: 'Null if there was no payment list.' }),
});

const offset = z.strictObject({
  id,
  time: instant,
  year,
  amount: money,
  billYearMonth: month.meta({ description: 'The overpaid month.' }),
  offsetMonth: month,
  ownerId,
});

const total = z.strictObject({
  ownerId,
  year,
  sent: money,
  cameBack: money,
  amount: money.meta({ description: '`sent` less `cameBack`.' }),
});

export const showRoof = show('GET /own-stations/{id}/overview', {
  id: 'showRoof',
  summary: 'Show the periods of one of our stations, its bank transfers, and their totals by owner and year',
  publicIn: 'other',
  ids: { id: notFound },
  answer: namedSchema(
    'Roof',
    z.strictObject({
      platformStationId: id,
      platformStationNo: text,
      platformStationName: text,
      asOf: instant,
      owners: z.array(owner).meta({ description: 'Oldest first, and at least one.' }),
      periods: z.array(period).meta({ description: 'Oldest first. Empty if the station has no mapping.' }),
      transfers: z.array(transfer).meta({ description: 'Oldest first.' }),
      failedTransfers: z
        .array(failedTransfer)
        .meta({ description: 'Oldest first. They have paid nothing, and count in no total.' }),
      offsets: z.array(offset).meta({ description: 'An offset moves no money, and counts in no total.' }),
      years: z.array(total).meta({ description: 'Oldest first.' }),
      openResults: count.meta({ description: 'Unmatched results. They are not among the transfers yet.' }),
    }),
  ),
  async read({ store }, { path }) {
    const roof = await readRoof(store, String(BigInt(path.id)));
    if (roof === null) throw notFound(path.id);
    return { ...roof, asOf: new Date(await readMonthTimeMs(store)).toISOString() };
  },
});
