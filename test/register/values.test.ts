/** How the register reads a value, without a database. */
import { expect } from 'chai';
import { maskPersonalNumbers } from '../../src/domain/masked.ts';
import { readDetail } from '../../src/domain/register/fields.ts';
import {
  EMPTY_REGISTER,
  isRespelling,
  judgeCell,
  presentOwnerOf,
} from '../../src/domain/register/versions.ts';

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
    ['phone', '199****1234', 'masked'],
    ['phone', '19900001234/19900005678', 'several numbers'],
    ['phone', '19900001234 19900005678', 'several numbers'],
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
