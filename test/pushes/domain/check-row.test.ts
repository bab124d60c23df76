import { expect } from 'chai';
import { checkBill, checkStationFields, type RowRules } from '../../../src/domain/pushes/check-row.ts';
import {
  JsonNumber,
  NestedValue,
  type RawValue,
  RepeatedValue,
} from '../../../src/domain/pushes/raw-value.ts';

const RULES: RowRules = { strict: true, versioned: false, currentMonth: '2026-11' };
const BILL = '/stations/0/bills/0';

type Fields = Record<string, RawValue>;
const number = (text: string) => new JsonNumber(text);

function bill(fields: Fields, rules: Partial<RowRules> = {}) {
  const raw = new Map(Object.entries({ billYearMonth: '2026-05', rent: '100.00', ...fields }));
  return checkBill(raw, BILL, { ...RULES, ...rules });
}

function without(field: string): Fields {
  const fields: Fields = { billYearMonth: '2026-05', rent: '100.00' };
  delete fields[field];
  return fields;
}

describe('checking a pushed bill', () => {
  it('DEC-1 the smallest valid bill has a month and a rent; other fields are stored as null, and it is not a supplement', () => {
    const checked = bill({});
    expect(checked.refusal).to.equal(null);
    const { billYearMonth, rent, isSupplement, ...rest } = checked.values;
    expect([billYearMonth, rent, isSupplement]).to.deep.equal(['2026-05', '100.00', 0]);
    expect(new Set(Object.values(rest))).to.deep.equal(new Set([null]));
  });

  it('DEC-1 DEC-17 a bill with all fields is normalised', () => {
    const checked = bill({
      settlementAmount: number('1000'),
      shareRatio: '0.85',
      period: number('3'),
      sharingBlockCount: number('0'),
      unitPrice: number('0.355'),
      rent: number('120.5'),
      preRent: '0',
      freezeAmount: null,
      deductionAmount: '00.10',
      remark: '',
      reason: '月度',
      settlementBatchNo: 'B1',
      isSupplement: true,
      dataVersion: number('9007199254740991'),
      rowId: 'r-1',
    });
    expect(checked.refusal).to.equal(null);
    expect(checked.values).to.deep.equal({
      billYearMonth: '2026-05',
      settlementAmount: '1000.00',
      shareRatio: '0.850000',
      period: 3,
      sharingBlockCount: 0,
      unitPrice: '0.355000',
      rent: '120.50',
      preRent: '0.00',
      freezeAmount: null,
      deductionAmount: '0.10',
      remark: '',
      reason: '月度',
      settlementBatchNo: 'B1',
      isSupplement: 1,
      dataVersion: 9007199254740991,
      rowId: 'r-1',
    });
  });

  const wrong: [why: string, field: string, value: RawValue][] = [
    ['negative', 'rent', '-1.00'],
    ['a negative number', 'rent', number('-1')],
    ['three decimals', 'rent', number('1.005')],
    ['an exponent that leaves a third decimal', 'rent', number('1e-3')],
    ['a part of a fen behind zeros', 'rent', number('131.8801')],
    ['too large by its exponent', 'rent', number('1E+16')],
    ['a word', 'rent', 'hundred'],
    ['empty', 'rent', ''],
    ['true', 'rent', true],
    ['an object', 'rent', new NestedValue('object')],
    ['named twice', 'rent', new RepeatedValue()],
    ['null although required', 'rent', null],
    ['seventeen digits', 'settlementAmount', '12345678901234567'],
    ['negative', 'preRent', '-0.01'],
    ['blanks', 'freezeAmount', ' 1'],
    ['a sign', 'deductionAmount', '+1'],
    ['seven decimals', 'shareRatio', '0.1234567'],
    ['above one', 'shareRatio', '1.1'],
    ['seven decimals', 'unitPrice', '0.1234567'],
    ['a fraction', 'period', number('1.5')],
    ['negative', 'period', number('-1')],
    ['a text', 'period', 'three'],
    ['negative', 'sharingBlockCount', number('-1')],
    ['negative', 'unitPrice', '-0.1'],
    ['three decimals', 'settlementAmount', '1.005'],
    ['three decimals', 'preRent', '1.005'],
    ['three decimals', 'freezeAmount', '1.005'],
    ['three decimals', 'deductionAmount', '1.005'],
    ['too large for its column', 'sharingBlockCount', number('2147483648')],
    ['zero', 'dataVersion', number('0')],
    ['2^53', 'dataVersion', number('9007199254740992')],
    ['sixteen digits beyond 2^53', 'dataVersion', number('9999999999999999')],
    ['a word for a flag', 'isSupplement', 'perhaps'],
    ['a number other than 0 and 1', 'isSupplement', number('2')],
    ['a number that may have lost digits', 'rowId', number('9.007199254740992E15')],
    ['256 characters', 'remark', 'x'.repeat(256)],
    ['256 characters', 'reason', 'x'.repeat(256)],
    ['65 characters', 'settlementBatchNo', 'x'.repeat(65)],
    ['65 characters', 'rowId', 'x'.repeat(65)],
    ['invalid Unicode', 'remark', 'a\ud800'],
    ['no month', 'billYearMonth', '2026-13'],
    ['no month', 'billYearMonth', '2026-5'],
    ['no month', 'billYearMonth', '202613'],
    ['a day', 'billYearMonth', '2026-05-02'],
    ['blanks', 'billYearMonth', '2026-05 '],
    ['another script', 'billYearMonth', '２０２６-05'],
    ['before 2010', 'billYearMonth', '2009-12'],
    ['the next month', 'billYearMonth', '2026-12'],
  ];
  for (const [why, field, value] of wrong) {
    it(`ING-3 DEC-1 DEC-2 DEC-17 ${field}, ${why}: refused, with a pointer to the field and instructions`, () => {
      const { refusal } = bill({ [field]: value });
      expect(refusal).to.include({ reason: 'INVALID_FIELD', pointer: `${BILL}/${field}` });
      expect(refusal?.message.en).to.match(new RegExp(`^(Send|Add) ${field}\\b`));
    });
  }

  it('DEC-1 lengths are counted in characters, not in code units', () => {
    expect(bill({ remark: '😀'.repeat(255) }).refusal).to.equal(null);
    expect(bill({ remark: '😀'.repeat(256) }).refusal).to.not.equal(null);
  });

  it('DEC-1 DEC-17 values at the limits of their fields are accepted', () => {
    const texts = { reason: 'x'.repeat(255), settlementBatchNo: 'x'.repeat(64), rowId: 'x'.repeat(64) };
    const numbers = {
      period: number('0'),
      dataVersion: number('1'),
      shareRatio: '0.999999',
      sharingBlockCount: number('2147483647'),
      unitPrice: '999999999999.999999',
      rent: '9999999999999999.99',
    };
    expect(bill({ ...texts, ...numbers }).refusal).to.equal(null);
  });

  it('DEC-2 the first possible month and the current month are accepted', () => {
    expect(bill({ billYearMonth: '2010-01' }).refusal).to.equal(null);
    expect(bill({ billYearMonth: '2026-11' }).refusal).to.equal(null);
  });

  for (const field of ['billYearMonth', 'rent']) {
    it(`DEC-1 a bill without ${field} is refused, and the message asks for it`, () => {
      const { refusal } = checkBill(new Map(Object.entries(without(field))), BILL, RULES);
      expect(refusal).to.include({ reason: 'INVALID_FIELD', pointer: `${BILL}/${field}` });
      expect(refusal?.message.en).to.match(new RegExp(`^Add ${field}, which is required: `));
    });
  }

  it('ING-3 a value that is not an object is refused as a whole', () => {
    const checked = checkBill(null, BILL, RULES);
    expect(checked.refusal).to.include({ reason: 'INVALID_FIELD', pointer: BILL });
    expect(checked.rentReadable).to.equal(false);
  });

  it('DEC-16 if several fields are wrong, the first one is reported', () => {
    // The order is that of `BILL_FIELDS`, not that of the request.
    expect(bill({ rent: 'x', settlementAmount: 'x', rowId: true }).refusal?.pointer).to.equal(
      `${BILL}/settlementAmount`,
    );
  });

  it('DEC-1 unknown fields are refused by name; with strict=false they are ignored and counted', () => {
    // Unknown fields are reported in the order of their names. A JSON pointer writes `/` as `~1` and `~` as `~0`.
    const strict = bill({ colour: 'red', 'a/b~c': true });
    expect(strict.refusal).to.include({ reason: 'INVALID_FIELD', pointer: `${BILL}/a~1b~0c` });
    expect(strict.refusal?.message.en).to.contain('"a/b~c", "colour"');
    const many = bill(Object.fromEntries([...'abcdefg'].map((name) => [name, 'x'])));
    expect(many.refusal?.message.en).to.contain('Remove "a", "b", "c", "d", "e" and 2 more:');
    const lenient = bill({ colour: 'red', size: null }, { strict: false });
    expect([lenient.refusal, lenient.ignored.length]).to.deep.equal([null, 2]);
  });

  it('DEC-1 a field named __proto__ is treated like any other field', () => {
    const raw = new Map<string, RawValue>([
      ['billYearMonth', '2026-05'],
      ['rent', '1'],
      ['__proto__', 'x'],
    ]);
    expect(checkBill(raw, BILL, RULES).refusal?.pointer).to.equal(`${BILL}/__proto__`);
    raw.delete('__proto__');
    raw.set('constructor', 'x');
    expect(checkBill(raw, BILL, RULES).refusal?.pointer).to.equal(`${BILL}/constructor`);
  });

  it('STA-11 DEC-1 dataVersion is required for partners that send versions, and optional for others', () => {
    const missing = bill({}, { versioned: true });
    expect(missing.refusal).to.include({ reason: 'INVALID_FIELD', pointer: `${BILL}/dataVersion` });
    expect(bill({ dataVersion: number('7') }, { versioned: true }).refusal).to.equal(null);
    expect(bill({ dataVersion: number('7') }).refusal).to.equal(null);
  });

  it('DEC-17 the valid fields of a refused bill are kept; an invalid rent counts as 0', () => {
    const checked = bill({ billYearMonth: 'May', rent: '5', rowId: 'r-9' });
    expect(checked.values).to.include({ billYearMonth: null, rent: '5.00', rowId: 'r-9' });
    expect([checked.shownMonth, checked.shownRowId, checked.rentReadable]).to.deep.equal([
      'May',
      'r-9',
      true,
    ]);
    expect(bill({ rent: '-5' }).rentReadable).to.equal(false);
  });

  it('ING-3 a receipt repeats the identifying values of the bill, also numbers, but no value that is too long', () => {
    expect(bill({ billYearMonth: number('202613') }).shownMonth).to.equal('202613');
    expect(bill({ billYearMonth: 'x'.repeat(17) }).shownMonth).to.equal(null);
    expect(bill({ rowId: 'a\udc00' }).shownRowId).to.equal(null);
    expect(bill({ rowId: new NestedValue('array') }).shownRowId).to.equal(null);
  });

  it('DEC-16 an invalid value is reported first, then an unknown field, a future month, and a missing version', () => {
    const future = { billYearMonth: '2026-12' };
    const cases: Fields[] = [
      { ...future, colour: 'red', rent: 'x' },
      { ...future, colour: 'red' },
      future,
      {},
    ];
    expect(cases.map((fields) => bill(fields, { versioned: true }).refusal?.pointer)).to.deep.equal(
      ['rent', 'colour', 'billYearMonth', 'dataVersion'].map((field) => `${BILL}/${field}`),
    );
  });
});

// `content` is the text that is hashed to decide whether a push with a known idempotency key is a repetition.
describe('the content of a pushed bill', () => {
  const same: [string, Fields, Fields][] = [
    ['DEC-17 100 and 100.0', { rent: number('100') }, { rent: '100.0' }],
    ['DEC-1 absent and null', {}, { preRent: null }],
    ['DEC-1 not supplement, said or unsaid', {}, { isSupplement: false }],
    ['DEC-17 leading zeros', { rent: '007' }, { rent: '7.00' }],
    ['DEC-17 a wrong amount as number or text', { rent: number('-5.001') }, { rent: '-5.001' }],
  ];
  for (const [what, left, right] of same) {
    it(`ING-2 ${what}: the same content`, () => {
      expect(bill(left).content).to.equal(bill(right).content);
    });
  }

  const spellings: [field: string, plain: RawValue, others: RawValue[]][] = [
    ['rent', '131.88', [number('131.8800'), '131.880000', number('1.3188E2'), number('131.88000000000002')]],
    ['rent', '131.88', [number('131.8799999999999954525264911353588104248046875')]],
    ['rent', '9999999999999999.99', [number('9999999999999999.9900')]],
    ['rent', '10000000', [number('1.0E7'), '1E+7']],
    ['preRent', '0', [number('0E-8'), '0E-8', number('-0.0'), number('0.0000')]],
    ['preRent', null, ['']],
    ['shareRatio', '0.85', [number('0.85000000')]],
    ['unitPrice', '0.0005', [number('5.0E-4')]],
    ['period', number('3'), ['3', number('3.0')]],
    ['dataVersion', number('9007199254740991'), ['9007199254740991']],
    ['billYearMonth', '2026-05', [number('202605'), '202605', '2026-05-01', '2026-05-01 00:00:00']],
    ['isSupplement', true, [number('1'), '1', 'true', 'Y']],
    ['isSupplement', false, [number('0'), '0', 'FALSE', 'N', '']],
    ['rowId', '9007199254740993', [number('9007199254740993')]],
  ];
  it('ING-11 ING-2 a value in the spelling of an ordinary program is valid, and the same content', () => {
    for (const [field, plain, others] of spellings) {
      for (const other of others) {
        const { refusal, content } = bill({ [field]: other });
        expect([refusal, content], JSON.stringify(other)).to.deep.equal([
          null,
          bill({ [field]: plain }).content,
        ]);
      }
    }
  });

  const different: [string, Fields, Fields][] = [
    ['another rent', { rent: '100' }, { rent: '100.01' }],
    ['null and zero', { preRent: null }, { preRent: '0' }],
    ['two wrong rents', { rent: 'x' }, { rent: 'y' }],
    ['a wrong rent and a missing one', { rent: 'x' }, { rent: null }],
    ['a number and a boolean', { remark: number('1') }, { remark: true }],
    [
      'wrong whole numbers that binary numbers confuse',
      { dataVersion: number('9007199254740993') },
      { dataVersion: number('9007199254740992') },
    ],
    ['another unknown field', { colour: 'red' }, { colour: 'blue' }],
    ['another row id', { rowId: 'a' }, { rowId: 'b' }],
    ['the same value in another field', { remark: 'x' }, { reason: 'x' }],
  ];
  for (const [what, left, right] of different) {
    it(`ING-2 ${what}: other content`, () => {
      expect(bill(left).content).to.not.equal(bill(right).content);
    });
  }

  it('DEC-1 ignored fields are not part of the content', () => {
    expect(bill({ colour: 'red' }, { strict: false }).content).to.equal(bill({}).content);
  });
});

describe('checking a pushed station', () => {
  const station = (fields: Fields, rules: Partial<RowRules> = {}) =>
    checkStationFields(new Map(Object.entries(fields)), '/stations/4', { ...RULES, ...rules });

  const wrong: [string, RawValue | undefined][] = [
    ['missing', undefined],
    ['null', null],
    ['empty', ''],
    ['65 characters', 'x'.repeat(65)],
    ['a fraction', number('12.5')],
    ['a blank behind it, which the database would not see', 'S-1 '],
    ['a blank before it', ' S-1'],
    ['a tabulator behind it', 'S-1\t'],
    ['a wide blank behind it', 'S-1\u3000'],
    ['nothing but blanks', '  '],
    ['invalid Unicode', 'S\ud83d'],
    ['named twice', new RepeatedValue()],
  ];
  for (const [why, value] of wrong) {
    it(`DEC-1 partnerStationNo, ${why}: all its rows are refused`, () => {
      const { refusal } = station(value === undefined ? {} : { partnerStationNo: value });
      expect(refusal).to.include({ reason: 'INVALID_FIELD', pointer: '/stations/4/partnerStationNo' });
    });
  }

  it('DEC-1 a station number with 64 characters, spaces inside and any script is accepted', () => {
    expect(station({ partnerStationNo: '电'.repeat(64) }).refusal).to.equal(null);
    expect(station({ partnerStationNo: 'S 1' }).refusal).to.equal(null);
  });

  it('DEC-1 the other fields have a maximum length', () => {
    const limits = { partnerStationId: 64, householdName: 64, rentPayMethod: 32 };
    for (const [field, limit] of Object.entries(limits)) {
      expect(station({ partnerStationNo: 'S', [field]: 'x'.repeat(limit) }).refusal).to.equal(null);
      expect(station({ partnerStationNo: 'S', [field]: 'x'.repeat(limit + 1) }).refusal?.pointer).to.equal(
        `/stations/4/${field}`,
      );
    }
  });

  it('DEC-17 DEC-1 an unknown field of a station refuses all its rows', () => {
    expect(station({ partnerStationNo: 'S', owner: 'x' }).refusal?.pointer).to.equal('/stations/4/owner');
    expect(station({ partnerStationNo: 'S', owner: 'x' }, { strict: false })).to.deep.include({
      refusal: null,
      ignored: [['owner', 'x']],
    });
  });
});
