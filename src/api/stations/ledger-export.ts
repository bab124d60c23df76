/** The ledger of households as a file. Only clerks get its private details unmasked (REG-10). */
import { LEDGER_HEADINGS, PRICE_COLUMNS, readLedgerPage } from '../../actions/stations/export-ledger.ts';
import { EXPORT_FILTERS, sendAuditedTable } from '../audited-export.ts';
import { filter } from '../filters.ts';
import { download } from '../route.ts';
import { STATION_FILTERS } from './stations.ts';

export const exportLedger = download('GET /household-ledger', {
  id: 'exportHouseholdLedger',
  summary:
    'Export our stations with owners, contact details and lease terms; the export is recorded in the audit log',
  filters: {
    ...STATION_FILTERS,
    ...EXPORT_FILTERS,
    masked: filter.flag(
      'Masks phone, ID number, address and note. Without the role clerk, they are always masked.',
    ),
  },
  send({ store }, call, query) {
    const isMasked = query.masked === true || !call.operator.roles.includes('clerk');
    const { partnerOrgId, projectCompanyId, stationSelection, township, village } = query;
    const scope = { partnerOrgId, projectCompanyId, stationSelection, township, village };
    return sendAuditedTable(store, call, query, {
      name: { en: 'household-ledger', zh: '农户台账' },
      headings: LEDGER_HEADINGS,
      amounts: Object.values(PRICE_COLUMNS),
      identifiers: [
        'platformStationNo',
        'phone',
        'idNumber',
        'contractNo',
        'partnerStationNo',
        'platformStationId',
      ],
      dates: ['firstDay', 'lastDay'],
      audit: { action: 'LEDGER_EXPORT', target: '*', after: { isMasked, ...scope } },
      read: (cursor, language) =>
        readLedgerPage(store, { ...query, search: null, inNames: false }, { language, isMasked }, cursor),
    });
  },
});
