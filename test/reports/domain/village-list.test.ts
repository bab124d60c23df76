/** The lines of a village's list, and which roofs belong to the village. Today is in November 2025. */
import { expect } from 'chai';
import {
  listVillageLines,
  monthsText,
  type VillagePeriod,
  type VillageRoof,
} from '../../../src/domain/reports/village-lines.ts';
import { chooseVillage } from '../../../src/domain/reports/village-places.ts';
import { MemoryRoof } from '../../owed/domain/memory-roof.ts';

const OWNER = { ownerId: '0', householdName: '王桂英', fromMonth: null, toMonth: null };
const PAYMENT = {
  ...{ kind: 'PAYMENT' as const, ownerId: '0', billYearMonth: '2025-07', amount: '100.00' },
  ...{ coveredMonths: ['2025-07'], recipient: { name: '王小军', lastFour: '0042' } },
} as const;

function linesOf(
  roof: Partial<VillageRoof>,
  monthFrom = '2025-08',
  monthTo = '2025-11',
  by: VillagePeriod['by'] = 'PAYMENT_DATE',
) {
  const empty = {
    id: '1',
    stationNo: 'S1',
    owners: [OWNER],
    transfers: [],
    accounts: [],
    openingMonth: null,
    isPaidByPartner: false,
  };
  return listVillageLines({ ...empty, ...roof }, { by, monthFrom, monthTo }, '2025-11');
}

describe('reports: a village’s list', () => {
  it('RPT-7 a transfer belongs to the period by its day in Shanghai, and an undated one by its bill month', () => {
    const times = ['2025-07-31T15:59:59.000Z', '2025-07-31T16:00:00.000Z', '2025-11-30T16:00:00.000Z', null];
    const transfers = times.map((time) => ({ ...PAYMENT, time }));
    expect(linesOf({ transfers }).map(({ day }) => day)).to.deep.equal(['2025-08-01']);
    expect(linesOf({ transfers }, '2025-07', '2025-07').map(({ day }) => day)).to.deep.equal([
      '2025-07-31',
      null,
    ]);
  });

  it('RPT-7 by month of rent, July has the transfer of August that paid it', () => {
    const transfers = [{ ...PAYMENT, time: '2025-08-10T00:00:00.000Z' }];
    const kindsIn = (month: string) =>
      linesOf({ transfers }, month, month, 'RENT_MONTH').map(({ kind }) => kind);
    expect([kindsIn('2025-07'), kindsIn('2025-08')]).to.deep.equal([['PAYMENT'], ['NOTHING']]);
  });

  it('RPT-7 unpaid rent includes arrears from before the period, but no rent that is later or not due', () => {
    const accounts = new MemoryRoof().propose([0, 0, 0, 0, 0]).accounts();
    const unpaidIn = (from: string, to: string) =>
      linesOf({ accounts }, from, to).map((line) => [line.kind, monthsText(line, 'en'), line.unpaid]);
    expect(unpaidIn('2025-11', '2025-11')).to.deep.equal([['UNPAID', '2025-07 to 2025-09', '300.00']]);
    expect(unpaidIn('2025-08', '2025-08')).to.deep.equal([['UNPAID', '2025-07 to 2025-08', '200.00']]);
  });

  it('RPT-7 an opening balance is not shown as one month’s rent', () => {
    const accounts = new MemoryRoof({ opening: 250 }).propose([0]).accounts();
    const [line] = linesOf({ accounts, openingMonth: '2025-06' });
    expect([monthsText(line!, 'zh'), line!.unpaid]).to.deep.equal(['期初余额、2025-07', '350.00']);
  });

  it('RPT-7 every roof has a line, also one that the partner pays', () => {
    expect(linesOf({}).map(({ kind }) => kind)).to.deep.equal(['NOTHING']);
    expect(linesOf({ isPaidByPartner: true }).map(({ kind }) => kind)).to.deep.equal(['BY_PARTNER']);
  });

  it('RPT-7 a phone number in a name is masked', () => {
    const name = '王桂英19900001234';
    const transfers = [{ ...PAYMENT, time: '2025-08-10T00:00:00.000Z', recipient: { name, lastFour: null } }];
    const [line] = linesOf({ owners: [{ ...OWNER, householdName: name }], transfers });
    expect(line).to.include({ householdName: '王桂英****1234', recipient: '王桂英****1234' });
  });

  it('RPT-7 consecutive months are written as ranges', () => {
    expect(
      monthsText({ months: ['2025-11', '2025-12', '2026-01', '2026-03'], hasOpeningBalance: false }, 'zh'),
    ).to.equal('2025-11 至 2026-01、2026-03');
  });

  it('RPT-8 villages of one name are told apart by township and county, and incomplete roofs are counted', () => {
    const [north, south, otherCounty, unknown] = [
      { county: '甲县', township: '北镇' },
      { county: '甲县', township: '南镇' },
      { county: '乙县', township: '南镇' },
      { county: null, township: null },
    ] as const;
    const all = [north, north, south, otherCounty, unknown];
    expect(chooseVillage(all, unknown)).to.deep.equal({
      stations: [],
      choices: [north, south, otherCounty],
      leftOut: 0,
    });
    expect(chooseVillage(all, { ...south, county: null }).choices).to.deep.equal([south, otherCounty]);
    expect(chooseVillage(all, south)).to.deep.equal({ stations: [south], choices: [], leftOut: 1 });
    expect(chooseVillage([north, unknown], unknown).stations).to.deep.equal([north, unknown]);
  });
});
