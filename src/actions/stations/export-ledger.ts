/**
 * The ledger as a table that the import of stations reads back (REG-10, REG-11). Each value stands in one cell only, so
 * that an edit cannot contradict another row: a roof's further rows have just a price step or a further partner.
 */
import { PAYMENT_CYCLE_WORDS } from '../../domain/ledger/term-words.ts';
import { maskedAccount } from '../../domain/masked.ts';
import { amount, moneyText } from '../../domain/money.ts';
import { addMonths } from '../../domain/month.ts';
import { byField, FIELD_NAMES, REGISTER_FIELDS } from '../../domain/register/fields.ts';
import { detailsOf } from '../../domain/register/versions.ts';
import { NO_END, YEARLY_RENT_MAX } from '../../domain/rent-plans/lease.ts';
import { type PlanRow, rowText, yearlyRentOf } from '../../domain/rent-plans/rent-plan.ts';
import { readTime } from '../../domain/spellings.ts';
import type { Language, Text } from '../../domain/text.ts';
import { saysDitto } from '../../files/filler-words.ts';
import type { Cell } from '../../files/write/csv.ts';
import { listMaskedRegisters, listRegisters } from '../../store/register/registers.ts';
import { listPlans } from '../../store/rent-plans/rent-plans.ts';
import { listPartnersNamed, type NamedMapping } from '../../store/stations/named.ts';
import { listOwnerChanges } from '../../store/stations/periods.ts';
import {
  listStationIdsAfter,
  loadHouseholds,
  type StationFilter,
} from '../../store/stations/station-lists.ts';
import type { Store } from '../../store/store.ts';
import { PLAN_COLUMNS } from '../rent-plans/import/lease-table.ts';
import { STATION_COLUMNS } from './import/station-rows.ts';

const ROOFS_AT_ONCE = 500;
const NO_END_WORD: Text = { en: 'No end', zh: '长期' };

export const notImported = (en: string, zh: string): Text => ({
  en: `${en} (not imported)`,
  zh: `${zh}(不导入)`,
});

export const LEDGER_HEADINGS = {
  platformStationNo: STATION_COLUMNS.platformStationNo.heading,
  householdName: STATION_COLUMNS.householdName.heading,
  ...FIELD_NAMES,
  firstDay: PLAN_COLUMNS.firstDay.heading,
  lastDay: PLAN_COLUMNS.lastDay.heading,
  panels: PLAN_COLUMNS.panels.heading,
  panelPrice: { en: 'Price per panel per year', zh: '单价(元/块/年)' },
  yearlyRent: PLAN_COLUMNS.yearlyRent.heading,
  monthlyRent: PLAN_COLUMNS.monthlyRent.heading,
  projectCompanyName: STATION_COLUMNS.projectCompanyName.heading,
  partnerName: STATION_COLUMNS.partnerName.heading,
  partnerStationNo: STATION_COLUMNS.partnerStationNo.heading,
  activeFromMonth: STATION_COLUMNS.activeFromMonth.heading,
  activeToMonth: STATION_COLUMNS.activeToMonth.heading,
  paymentCycle: STATION_COLUMNS.paymentCycle.heading,
  platformStationName: STATION_COLUMNS.platformStationName.heading,
  platformStationId: STATION_COLUMNS.platformStationId.heading,
  payee: notImported('Paid to', '收款账户'),
  formerOwners: notImported('Former owners', '原户主'),
  nameAtPartner: notImported('Known to the partner as', '合作方登记的户主'),
  specialPlan: notImported('Special plan', '特殊计划'),
} as const satisfies Record<string, Text>;

export type ExportedRow = Partial<Record<keyof typeof LEDGER_HEADINGS, Cell>>;
export const PRICE_COLUMNS = { PANEL_YEAR: 'panelPrice', YEAR: 'yearlyRent', MONTH: 'monthlyRent' } as const;

export async function readLedgerPage(
  store: Store,
  filter: StationFilter,
  { language, isMasked }: { readonly language: Language; readonly isMasked: boolean },
  cursor: string | null,
): Promise<{ items: ExportedRow[]; nextCursor: string | null }> {
  const ids = await listStationIdsAfter(store, filter, cursor, ROOFS_AT_ONCE);
  const registers = await (isMasked ? listMaskedRegisters : listRegisters)(store, ids);
  const plans = await listPlans(store, ids);
  const sales = await listOwnerChanges(store, ids);
  const roofs = await loadHouseholds(store, ids);
  const partnerOf = await namePartners(
    store,
    roofs.flatMap(({ mappings }) => mappings),
  );
  const items = roofs.flatMap((roof) => {
    const details = detailsOf(registers.get(roof.id)!);
    const [lease, ...steps] = leaseRowsOf(plans.get(roof.id)?.rows ?? [], language);
    const rowOf = (mapping: NamedMapping): ExportedRow => ({
      projectCompanyName: mapping.projectCompanyName,
      partnerName: partnerOf(mapping),
      partnerStationNo: mapping.partnerStationNo,
      activeFromMonth: mapping.activeFromMonth,
      activeToMonth: mapping.activeToMonth,
      paymentCycle: mapping.paymentCycle && PAYMENT_CYCLE_WORDS[mapping.paymentCycle][language],
      nameAtPartner: mapping.householdName === roof.householdName ? null : mapping.householdName,
    });
    // The company in a roof's first row is also the station's default, so only a mapping with that company fits there.
    const main = roof.mappings.findLast((one) => one.projectCompanyId === roof.projectCompanyId);
    const formerOwners = (sales.get(roof.id) ?? []).map(
      (one) => `${one.formerName ?? '?'} (–${addMonths(one.fromMonth, -1)})`,
    );
    const first: ExportedRow = {
      householdName: roof.householdName,
      // A stored 同上 would be read back as the value of another household.
      ...byField(REGISTER_FIELDS, (field) => (saysDitto(details[field]) ? null : details[field])),
      ...lease,
      projectCompanyName: roof.projectCompanyName,
      ...(main && rowOf(main)),
      platformStationName: roof.name,
      payee: roof.lastFour && `${roof.holder} ${maskedAccount(roof.lastFour)}`,
      formerOwners: formerOwners.join(', '),
    };
    const rows = [first, ...steps, ...roof.mappings.filter((one) => one !== main).map(rowOf)];
    return rows.map((row) => ({ ...row, platformStationNo: roof.stationNo, platformStationId: roof.id }));
  });
  return { items, nextCursor: ids.length < ROOFS_AT_ONCE ? null : ids.at(-1)! };
}

/** The API takes values that a file may not have, such as fractions of a fen. Such a plan is shown only as text. */
function leaseRowsOf(rows: readonly PlanRow[], language: Language): ExportedRow[] {
  if (!rows.every(isImportable)) return [{ specialPlan: rows.map(rowText).join('; ') }];
  return rows.map(({ firstDay, lastDay, unit, price, panels }) => ({
    firstDay,
    lastDay: lastDay === NO_END ? NO_END_WORD[language] : lastDay,
    panels,
    [PRICE_COLUMNS[unit]]: moneyText(amount(price)),
  }));
}

function isImportable(row: PlanRow): boolean {
  const days = row.lastDay === NO_END ? [row.firstDay] : [row.firstDay, row.lastDay];
  return (
    days.every((day) => 'value' in readTime(day)) &&
    amount(row.price).decimalPlaces() <= 2 &&
    yearlyRentOf(row).lessThanOrEqualTo(YEARLY_RENT_MAX)
  );
}

/** A partner is named by its code if its name also fits another partner. */
async function namePartners(store: Store, mappings: readonly NamedMapping[]) {
  const partners = await listPartnersNamed(store, [...new Set(mappings.map((one) => one.partnerName))]);
  return ({ partnerOrgId, partnerName }: NamedMapping): string => {
    const fitting = partners.filter((one) => [one.name, one.orgCode, one.partnerOrgId].includes(partnerName));
    const own = fitting.find((one) => one.partnerOrgId === partnerOrgId);
    return own && fitting.length > 1 ? own.orgCode : partnerName;
  };
}
