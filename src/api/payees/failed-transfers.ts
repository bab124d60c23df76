/** The work list of failed transfers, and the form in which their new cards are collected (PYE-20, PYE-21). */
import { z } from 'zod';
import { FAILURE_KEY_COLUMN, NEW_CARD_COLUMNS } from '../../actions/payees/new-card-rows.ts';
import { PAYEE_COLUMNS } from '../../actions/payees/payee-rows.ts';
import { readFailedTransfers } from '../../actions/payees/read-failed-transfers.ts';
import { notImported } from '../../actions/stations/export-ledger.ts';
import { NAMING_COLUMNS } from '../../actions/stations/import/station-columns.ts';
import { maskedAccount } from '../../domain/masked.ts';
import { CARD_STATE_WORDS, CARD_STATES } from '../../domain/payees/failed-transfer.ts';
import { EXPORT_FILTERS, sendAuditedTable } from '../audited-export.ts';
import { count, id, instant, money, month, namedSchema, stationFields, text } from '../fields.ts';
import { filter } from '../filters.ts';
import { column, STATION } from '../headings.ts';
import { readIdCursor } from '../list-parameters.ts';
import { download, list } from '../route.ts';

const ROWS_AT_ONCE = 1_000;

const failedTransfer = namedSchema(
  'FailedTransfer',
  z.strictObject({
    id: id.meta({ description: 'The owner’s newest order bill whose payment failed or was returned.' }),
    ...stationFields,
    platformStationId: id,
    isFormerOwner: z.boolean().meta({ description: 'The roof was sold after these months.' }),
    township: text.nullable(),
    village: text.nullable(),
    phone: text.nullable().meta({ description: 'Masked.' }),
    firstMonth: month,
    lastMonth: month,
    billCount: count,
    amount: money.meta({
      description:
        'The amount of the failed bills that is payable now, or unpaid if the partner now pays by itself.',
    }),
    paymentOrderId: id,
    failedTime: instant,
    reason: text.nullable().meta({ description: 'In the bank’s words.' }),
    failedCard: z.strictObject({ holder: text, bankName: text, lastFour: text }).nullable(),
    payeeId: id.nullable().meta({ description: 'The owner’s newest payee that was not rejected.' }),
    cardState: z.enum(CARD_STATES).nullable().meta({ description: 'Null: the order had no payees.' }),
    failureKey: text.meta({ description: 'With this value, an import of payees notices an outdated row.' }),
  }),
);

const listRoute = list('GET /failed-transfers', {
  id: 'listFailedTransfers',
  summary: 'List the owners whose rent is unpaid after a failed or returned transfer, and in no new order',
  duties: ['platform'],
  filters: { partnerOrgId: filter.partnerOrgId, stationSelection: filter.stationSelection },
  item: failedTransfer,
  pageName: 'FailedTransfers',
  file: {
    name: { en: 'failed-transfers', zh: '失败转账' },
    columns: [
      ...STATION,
      column('village', 'Village', '村'),
      'billCount',
      'amount',
      column('reason', 'Bank’s reason', '失败原因'),
    ],
  },
  read: ({ store }, given, { cursor, limit }) =>
    readFailedTransfers(store, given, { beforeId: readIdCursor(cursor), limit }, { isMasked: true }),
});

const FORM_HEADINGS = {
  platformStationNo: NAMING_COLUMNS.platformStationNo.heading,
  householdName: NAMING_COLUMNS.householdName.heading,
  village: notImported('Village', '乡镇和村'),
  phone: notImported('Phone', '电话'),
  partnerName: notImported('Partner', '合作方'),
  amount: notImported('Unpaid', '未付金额'),
  reason: notImported('Bank’s reason', '失败原因'),
  failedCard: notImported('Failed card', '原卡'),
  cardState: notImported('Progress', '进度'),
  holder: PAYEE_COLUMNS.holder.heading,
  accountNo: PAYEE_COLUMNS.accountNo.heading,
  bankName: PAYEE_COLUMNS.bankName.heading,
  bankCode: PAYEE_COLUMNS.bankCode.heading,
  province: PAYEE_COLUMNS.province.heading,
  city: PAYEE_COLUMNS.city.heading,
  // The first failed month stays the seller's if a sale within the failed months is recorded later.
  firstMonth: PAYEE_COLUMNS.payeeFromMonth.heading,
  platformStationId: NAMING_COLUMNS.platformStationId.heading,
  failureKey: FAILURE_KEY_COLUMN.heading,
};

const formRoute = download('GET /failed-transfers/card-form', {
  id: 'exportNewCardForm',
  summary:
    'Export the failed transfers with empty columns for new cards; only clerks get whole phone numbers, and the export is recorded in the audit log',
  filters: { partnerOrgId: filter.partnerOrgId, ...EXPORT_FILTERS },
  send({ store }, call, query) {
    const isMasked = !call.operator.roles.includes('clerk');
    const { partnerOrgId, stationSelection } = query;
    return sendAuditedTable(store, call, query, {
      name: { en: 'new-cards', zh: '换卡表' },
      headings: FORM_HEADINGS,
      amounts: ['amount'],
      identifiers: NEW_CARD_COLUMNS,
      audit: { action: 'CARD_FORM_EXPORT', target: '*', after: { isMasked, partnerOrgId, stationSelection } },
      async read(beforeId, language) {
        const page = await readFailedTransfers(store, query, { beforeId, limit: ROWS_AT_ONCE }, { isMasked });
        const items = page.items.map(({ township, village, failedCard: card, cardState, ...row }) => ({
          ...row,
          village: [township, village].filter(Boolean).join(' '),
          failedCard: card && `${card.holder} ${maskedAccount(card.lastFour)} ${card.bankName}`,
          cardState: cardState && CARD_STATE_WORDS[cardState][language],
        }));
        return { ...page, items };
      },
    });
  },
});

export const FAILED_TRANSFER_ROUTES = [listRoute, formRoute] as const;
