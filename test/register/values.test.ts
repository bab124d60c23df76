/** How the register reads a value, without a database. */
import { expect } from 'chai';
import { maskPersonalNumbers } from '../../src/domain/masked.ts';
import { isStoredValue, judgeCell, readCell } from '../../src/domain/register/judge-cell.ts';
import { readDetail } from '../../src/domain/register/read-detail.ts';
import { EMPTY_REGISTER, isRespelling, presentOwnerOf } from '../../src/domain/register/versions.ts';

describe('register: values', () => {
  for (const [field, written, value] of [
    ['phone', '+86 199-0000-1234', '19900001234'],
    ['phone', '１９９００００１２３４', '19900001234'],
    ['phone', '19900001234.00', '19900001234'],
    ['phone', '（0999）5550123', '09995550123'],
    ['idNumber', "'990101 19841016 6749", '990101198410166749'],
    ['idNumber', '990101841016674', '990101198410166749'],
    // The example of GB 11643.
    ['idNumber', '11010519491231002x', '11010519491231002X'],
    ['address', ' 东沟村\n3 号 ', '东沟村 3 号'],
    ['contractNo', '202405010001', '202405010001'],
  ] as const)
    it(`REG-3 reads the ${field} ${JSON.stringify(written)}`, () => {
      expect(readDetail(field, written)).to.deep.equal({ value });
    });

  for (const [field, written, reason] of [
    ['phone', '1990000123', 'neither a mobile number'],
    ['phone', '5550123', 'area code'],
    ['phone', '9900001111', 'area code'],
    ['phone', '199****1234', 'masked'],
    ['phone', '199XXXX1234 / 19900005678', 'masked'],
    ['phone', '1990000123/19900005678', 'neither a mobile number'],
    ['phone', '199 0000 1234 5', 'neither a mobile number'],
    ['phone', '371425 1965 0312 567X', 'neither a mobile number'],
    ['idNumber', '990101198410166749/990101195301243633', 'several numbers'],
    ['contractNo', '2.02405E+17', 'rounded by Excel'],
    ['phone', '1.99E+10', 'rounded by Excel'],
    ['idNumber', '990101198410166748', 'check digit'],
    ['idNumber', '990101198413166749', 'date of birth'],
    ['idNumber', '9.90101E+17', 'rounded by Excel'],
    ['idNumber', '990101********6749', 'masked'],
    ['note', '****', 'masked'],
    ['note', '长'.repeat(501), 'longer than 500'],
    ['village', '东沟村 19900001234', 'every user could read'],
    ['village', '#N/A', 'formula error'],
  ] as const)
    it(`REG-3 reports the ${field} ${written.slice(0, 24)}`, () => {
      expect(readDetail(field, written)).to.have.nested.property('fault.en').that.contains(reason);
    });

  for (const [written, value] of [
    ['19900001234/19900005678', '19900001234'],
    ['19900001234 19900005678', '19900001234'],
    ['19900001234，19900005678', '19900001234'],
    ['199 0000 1234\n199 0000 5678', '19900001234'],
    ['0999 555 0123 19900005678', '09995550123'],
    ['19900001234（儿子）', '19900001234'],
    ['19900001234(2组)', '19900001234'],
    ['2号院儿子：19900001234', '19900001234'],
    ['0999-5550123-801', '09995550123'],
    ['+86 999 555 0123', '09995550123'],
    ['+1 202 555 0123', '+12025550123'],
    // The library does not know this range, but release 0.6.0 took it.
    ['14000001234', '14000001234'],
  ] as const)
    it(`REG-16 the first phone number in ${JSON.stringify(written)} is ${value}`, () => {
      expect([readDetail('phone', written), readDetail('phone', value)]).to.deep.equal([
        { value },
        { value },
      ]);
    });

  /** The number with each possible last character. */
  const endingsOf = (body: string) => [...'0123456789ABCDEFGHJKLMNPQRTUWXY'].map((last) => body + last);
  const accepted = (field: 'idNumber' | 'contractNo', numbers: readonly string[]) =>
    numbers.filter((one) => 'value' in readDetail(field, one));

  it('REG-15 a credit code is accepted with exactly one check character', () => {
    // The example of GB 32100.
    expect(accepted('idNumber', endingsOf('91350100M000100Y4'))).to.deep.equal(['91350100M000100Y43']);
    for (const body of [
      'N2990101MF1234567',
      'N2990101MFXX34567',
      '91990101123456781',
      '54990101123456781',
      '12990119450356781',
    ])
      expect(accepted('idNumber', endingsOf(body)), body).to.have.length(1);
    expect(readDetail('idNumber', '91350100 m000100y43')).to.deep.equal({ value: '91350100M000100Y43' });
  });

  it('REG-15 a mistyped ID number does not pass for a credit code', () => {
    const numbers = Array.from({ length: 90 }, (_, at) => `139999198410161${at + 10}`).flatMap((body) =>
      [...'0123456789X'].map((last) => body + last),
    );
    expect(accepted('idNumber', numbers)).to.have.length(90);
  });

  it('REG-15 no check digit makes up for an impossible date of birth', () => {
    for (const day of ['19840230', '19830229', '19840431', '20991016'])
      expect(accepted('idNumber', endingsOf(`990101${day}674`)), day).to.deep.equal([]);
    expect(accepted('idNumber', endingsOf('99010119840229674'))).to.have.length(1);
    expect(readDetail('idNumber', '990101840230674'))
      .to.have.nested.property('fault.en')
      .that.contains('date of birth');
  });

  it('REG-15 a contract number is an ID number only if its check digit fits', () => {
    for (const body of ['37999920230115001', '62999920230115001', 'HT37999920230115001']) {
      const numbers = [...'0123456789X'].map((last) => body + last);
      expect(accepted('contractNo', numbers), body).to.have.length(10);
    }
    expect(accepted('contractNo', ['6217990000123451234'])).to.deep.equal([]);
  });

  it('REG-3 a contract number with zeros after its 15th digit is taken only as a marked text', () => {
    const cells = ['202405010001000', '2024050100010001', "'2024050100010010", '2024050100010010'];
    expect(cells.map((cell) => 'value' in readCell('contractNo', cell))).to.deep.equal([
      true,
      true,
      true,
      false,
    ]);
  });

  it('REG-16 a number that only release 0.6.0 stored in this form is still recognised', () => {
    expect(isStoredValue('phone', '199 0000 1234', '019900001234')).to.equal(true);
    expect(isStoredValue('idNumber', '990101 19840230 6741', '990101198402306741')).to.equal(true);
  });

  it('REG-3 no rounded ID number is taken from a file, although some have a valid check digit', () => {
    const rounded = Array.from({ length: 90 }, (_, at) => `99010119${at + 10}10166000`);
    expect(rounded.filter((one) => 'value' in readDetail('idNumber', one))).not.to.have.length(0);
    for (const cell of rounded)
      expect(judgeCell(EMPTY_REGISTER, presentOwnerOf(EMPTY_REGISTER), 'idNumber', cell))
        .to.have.nested.property('fault.en')
        .that.contains('rounded');
  });

  it('REG-2 a respelling changes at most one character', () => {
    const names = ['孙庆美', '孙梅', '孙 庆 梅', '孙志生', '黄志生'];
    expect(names.filter((name) => isRespelling('孙庆梅', name))).to.deep.equal(names.slice(0, 3));
  });

  it('REG-5 a reason loses its mobile numbers, but no station number or amount', () => {
    expect(maskPersonalNumbers('致电199 0000 1234，HH19900001234，19900001234.50')).to.equal(
      '致电****1234，HH19900001234，19900001234.50',
    );
  });
});
