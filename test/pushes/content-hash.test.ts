/** A push that is repeated after an upgrade must have the content hashes that the earlier release stored. */
import { tmpdir } from 'node:os';
import { Readable } from 'node:stream';
import { expect } from 'chai';
import { checkRows } from '../../src/actions/pushes/accept/check-rows.ts';
import { checkFields, FieldRules } from '../../src/domain/pushes/check-fields.ts';
import { BILL_FIELDS, type FieldSpec, STATION_FIELDS } from '../../src/domain/pushes/pushed-fields.ts';
import type { RawValue } from '../../src/domain/pushes/raw-value.ts';
import { jsonStations } from '../../src/partner-api/push/json-station-source.ts';

const STATION = { partnerStationNo: 'S-1' };
const BILL = { billYearMonth: '2026-05', rent: '100.00' };
const FULL_STATION = { ...STATION, partnerStationId: 'ID-1', householdName: '户主甲', rentPayMethod: '转账' };
const FULL_BILL = {
  ...BILL,
  settlementAmount: '1000',
  shareRatio: '0.85',
  period: 3,
  sharingBlockCount: 20,
  unitPrice: '0.355',
  preRent: '30',
  freezeAmount: '5.5',
  deductionAmount: '10',
  remark: '',
  reason: '月度',
  settlementBatchNo: 'B-1',
  isSupplement: true,
  dataVersion: 7,
  rowId: 'R-1',
};

async function hashOf(station: object, bill: object | null): Promise<string> {
  const body = Buffer.from(JSON.stringify({ stations: [{ ...station, bills: [bill] }] }));
  await using push = await checkRows(
    { pointers: jsonStations.pointers, batches: jsonStations.read(Readable.from([body])) },
    { count: null, amount: null },
    { strict: true, versioned: false, currentMonth: '2026-11', keyPartnerId: '1' },
    { rowsMax: 1, stationsMax: 1, spoolDir: tmpdir() },
  );
  return push.rows.contentHash(0);
}

describe('the content hash of a pushed row', () => {
  /** The code of releases 0.2.0 to 0.5.0 computed these hashes. Never update them. */
  const RELEASED = [
    [
      'only required fields',
      STATION,
      BILL,
      '47389eea5b178906cf14fe3167ef933304415db5838a3b089242f21c2eb05784',
    ],
    [
      'all fields',
      FULL_STATION,
      FULL_BILL,
      '6e25d773379be870f690f3d79aeea27cf0b57c2d854daca887423e38fb6bc702',
    ],
    [
      'invalid values',
      { ...STATION, householdName: true },
      { ...BILL, rent: 'none' },
      '9c8ee9a791347a23524d88d961ea90a1fdf95bdcad344eb6e66f149d30e1d1d7',
    ],
    [
      'an unknown field',
      STATION,
      { ...BILL, noSuchField: 1 },
      'dee8c997ba009925df874a6db35be6ed4deccc1e26d27e344740b016441346ea',
    ],
    [
      'a bill that is no object',
      STATION,
      null,
      '5bb1e28745da5cc2e4b7f00eebfa47bd44bfb1cf6121c04f24070989d7af215a',
    ],
  ] as const;
  for (const [what, station, bill, hash] of RELEASED)
    it(`ING-2 a row with ${what} keeps its released hash`, async () => {
      expect(await hashOf(station, bill)).to.equal(hash);
    });

  for (const [noun, fields, row] of [
    ['bill', BILL_FIELDS, BILL],
    ['station', STATION_FIELDS, STATION],
  ] as const) {
    const contentOf = (specs: Record<string, FieldSpec>, more: Record<string, RawValue> = {}) => {
      const rules = new FieldRules({ en: noun, zh: noun }, specs);
      return checkFields(new Map(Object.entries({ ...row, ...more })), '', rules, true).content;
    };
    const { remark: text, isSupplement: flag } = BILL_FIELDS;
    const extended = { newText: text, ...fields, otherText: text, newFlag: flag };

    it(`ING-2 a new ${noun} field does not change the hash of a row without a value for it`, () => {
      expect(contentOf(extended)).to.equal(contentOf(fields));
      expect(contentOf(extended, { newText: null, newFlag: false })).to.equal(contentOf(fields));
    });

    it(`ING-2 rows that differ only in a new ${noun} field have different hashes`, () => {
      const rows: Record<string, RawValue>[] = [
        {},
        { newText: '' },
        { newText: 'A' },
        { otherText: 'A' },
        { newFlag: true },
        { newFlag: 'invalid' },
      ];
      expect(new Set(rows.map((more) => contentOf(extended, more))).size).to.equal(rows.length);
    });

    it(`ING-2 the order in which ${noun} fields are declared does not change the hash of a valid row`, () => {
      const reversed = Object.fromEntries(Object.entries(extended).reverse());
      const more = { newText: 'A', otherText: 'B' };
      expect(contentOf(reversed, more)).to.equal(contentOf(extended, more));
    });
  }
});
