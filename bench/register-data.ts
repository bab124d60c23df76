/** Invented households, as a ledger or written straight into the tables that a search reads. */
import { inSteps } from '../src/domain/in-steps.ts';
import { OWNER_FIELDS } from '../src/domain/register/fields.ts';
import { readDetail } from '../src/domain/register/read-detail.ts';
import { FIRST_OWNER } from '../src/domain/stations/periods.ts';
import { BankAccount } from '../src/store/entities/bank-account.ts';
import { PropStation, StationMappingTable } from '../src/store/entities/partner.ts';
import { sealNumber } from '../src/store/payees/account-numbers.ts';
import { insertDetails, savePlaces } from '../src/store/register/registers.ts';
import { insertInto } from '../src/store/statement.ts';
import type { Store } from '../src/store/store.ts';
import { cardOf, companyOf, fileOf, monthAt, ownNo, PARTNERS } from './company-files.ts';

export const PARTNER_ID = PARTNERS[0].partnerOrgId;
const ROWS_AT_ONCE = 2_000;
const SURNAMES = '王李张刘陈杨黄赵吴周';
const GIVEN_NAMES = '秀英桂兰建国志强玉梅春花德明永福金凤海军文斌淑珍宝山长青';

function nameOf(no: number): string {
  const given = Math.floor(no / SURNAMES.length);
  const letters = [given, Math.floor(given / GIVEN_NAMES.length)].map(
    (at) => GIVEN_NAMES[at % GIVEN_NAMES.length],
  );
  return SURNAMES[no % SURNAMES.length] + letters.join('');
}

export function householdOf(roof: number) {
  return {
    stationNo: ownNo(roof),
    name: nameOf(roof),
    holder: `${nameOf(roof + 1)}子`,
    phone: String(19_900_000_000 + roof),
    idNumber: (readDetail('idNumber', `${700_000 + roof}700101123`) as { value: string }).value,
    card: cardOf(roof),
    township: `第${Math.floor(roof / 2_000) + 1}镇`,
    village: `第${Math.floor(roof / 100) + 1}村`,
  };
}

export function ledgerFile(roofs: readonly number[]): string {
  const headings =
    '电站编号,户主姓名,收款户名,联系电话,身份证号,收款账号,乡镇,村,开户行,项目公司,起租日期,租期,组件块数,单价(元/块/年)';
  return fileOf(headings, roofs, (roof) => [
    ...Object.values(householdOf(roof)),
    ...['建设银行', companyOf(roof), '2022-05-01', '25', String(30 + (roof % 41)), '36'],
  ]);
}

export async function storeHouseholds(store: Store, roofs: readonly number[]): Promise<void> {
  for (const step of inSteps(roofs, ROWS_AT_ONCE)) {
    const rows = step.map((roof) => ({ ...householdOf(roof), id: String(roof + 1) }));
    const stations = rows.map(({ id, stationNo, name }) => ({
      id,
      stationNo,
      name: '',
      householdName: name,
    }));
    const mappings = rows.map(({ id, stationNo }) => ({
      partnerOrgId: PARTNER_ID,
      partnerStationNo: `P${stationNo}`,
      partnerStationId: '',
      platformStationId: id,
      projectCompanyId: '1',
      projectCompanyName: companyOf(0),
      activeFromMonth: monthAt(0),
    }));
    const cards = rows.map(({ id, holder, card }) => ({
      kind: 'PAYEE' as const,
      subjectId: id,
      fromMonth: monthAt(0),
      holder,
      bankName: '建设银行',
      ...sealNumber(store.secretKeys, card),
      status: 'APPROVED' as const,
      enteredBy: 'bench',
    }));
    const places = rows.map(({ id, township, village }) => ({
      platformStationId: id,
      county: null,
      township,
      village,
      contractNo: null,
    }));
    const details = rows.flatMap((row) =>
      OWNER_FIELDS.map((field) => ({
        platformStationId: row.id,
        field,
        value: row[field],
        ownerId: FIRST_OWNER,
        ownerName: row.name,
        source: 'EDIT' as const,
        eventId: null,
        importId: null,
        enteredBy: 'bench',
      })),
    );
    await store.transaction('store households', async (tx) => {
      await tx.change(insertInto(PropStation, stations));
      await tx.change(insertInto(StationMappingTable, mappings));
      await tx.change(insertInto(BankAccount, cards));
      await savePlaces(tx, places);
      await insertDetails(tx, details);
    });
  }
}
