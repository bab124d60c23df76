/** Checks, without a server, that the example's pushes agree with their expected results in `expected.json`. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { parse } from 'csv-parse/sync';
import type { Expectation } from '../../examples/demo/expectation.ts';
import { moneyText, sumOf } from '../../src/domain/money.ts';
import { isMonth, shanghaiMonth } from '../../src/domain/month.ts';

const FOLDER = join(import.meta.dirname, '../../examples');
const read = (path: string) => JSON.parse(readFileSync(join(FOLDER, path), 'utf8'));
const expected: Expectation = read('expected.json');

interface Bill {
  billYearMonth: string;
  rent: string;
  dataVersion?: number;
  [field: string]: unknown;
}
interface Station {
  partnerStationNo: string;
  partnerStationId?: string;
  bills: Bill[];
}

const AMOUNT = /^[0-9]{1,16}(\.[0-9]{1,2})?$/;
const AMOUNT_FIELDS = ['settlementAmount', 'rent', 'preRent', 'freezeAmount', 'deductionAmount'];

/** In control totals, an invalid rent counts as 0 (DEC-17). */
const countedRent = (bill: Bill) => (AMOUNT.test(bill.rent) ? bill.rent : '0');

function invalidFieldsOf(bill: Bill): string[] {
  const faults = AMOUNT_FIELDS.filter(
    (field) => bill[field] !== undefined && !AMOUNT.test(String(bill[field])),
  );
  if (!isMonth(bill.billYearMonth) || bill.billYearMonth > shanghaiMonth(Date.now()))
    faults.push('billYearMonth');
  return faults;
}

const stationRows = ['stations.csv', 'mappings.csv'].flatMap((name) =>
  parse<Record<string, string>>(readFileSync(join(import.meta.dirname, '../../examples/files', name)), {
    bom: true,
    columns: true,
  }),
);
/** The partners' station ids, by their station numbers. */
const mappedIds = new Map(stationRows.map((row) => [row.合作方站号, row.合作方电站编号]));

for (const push of expected.pushes) {
  describe(`examples/pushes/${push.file}`, () => {
    const body = read(`pushes/${push.file}`);
    const stations: Station[] = body.stations;
    const rows = stations.flatMap((station) => station.bills.map((bill) => ({ station, bill })));
    const refused = new Map(push.refused.map((row) => [row.index, row.reason]));

    it('ING-9 the control totals match the rows', () => {
      expect(body.totalCount).to.equal(rows.length);
      expect(body.totalAmount).to.equal(moneyText(sumOf(rows.map((row) => countedRent(row.bill)))));
    });

    it('COV-0 the expected results match the total of the file, before and after the repair', () => {
      // The repair is a step of the demo: it releases a bill lock, and retries the station that has failed because of
      // it.
      for (const places of [push.places, push.placesAfterRepair]) {
        const sums = Object.values(places);
        expect(sums.reduce((sum, place) => sum + place.rows, 0)).to.equal(body.totalCount);
        expect(moneyText(sumOf(sums.map((place) => place.amount)))).to.equal(body.totalAmount);
      }
    });

    it('DEC-1 DEC-2 exactly the rows that are expected to be refused have invalid fields', () => {
      const faulty = rows.flatMap(({ bill }, index) => (invalidFieldsOf(bill).length > 0 ? [index] : []));
      const invalid = [...refused].filter(([, reason]) => reason === 'INVALID_FIELD').map(([index]) => index);
      expect(faulty).to.deep.equal(invalid);
    });

    it('DEC-3 stations have the ids of their mappings, except for the one that is expected to be unknown', () => {
      for (const [index, { station }] of rows.entries()) {
        const mappedId = mappedIds.get(station.partnerStationNo);
        if (mappedId === undefined) expect(refused.get(index)).to.equal('UNKNOWN_STATION');
        else expect(station.partnerStationId).to.equal(mappedId);
      }
    });

    it('STA-11 each row has a dataVersion if the partner sends versions, and otherwise none', () => {
      const isVersioned = push.orgCode === 'HEGUANG';
      expect(rows.every(({ bill }) => (bill.dataVersion !== undefined) === isVersioned)).to.equal(true);
    });
  });
}

describe('examples/expected.json', () => {
  it('at least nine in ten accepted rows of payment-enabled partners are expected to be CURRENT before any repair', () => {
    const enabled = expected.pushes.filter((push) => push.paymentFlow === 'ENABLED');
    const current = enabled.reduce((sum, push) => sum + (push.places.CURRENT?.rows ?? 0), 0);
    const accepted = enabled.reduce((sum, push) => sum + push.accepted.rows, 0);
    expect(current / accepted).to.be.at.least(0.9);
  });

  it('COV-2 every exception occurs at least once', () => {
    const places = new Set(expected.pushes.flatMap((push) => Object.keys(push.places)));
    const exceptions = ['INVALID', 'LOCKED', 'STATION_FAILED', 'STALE', 'SUPERSEDED', 'DIFF_FAILED'];
    expect([...places]).to.include.members([
      ...exceptions,
      'PAYMENT_DISABLED',
      'SKIPPED',
      'NO_SNAPSHOT',
      'CURRENT',
    ]);
  });
});
