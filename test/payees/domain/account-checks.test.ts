import { expect } from 'chai';
import {
  faultsOfDetails,
  isDoubtful,
  isOddName,
  readDetails,
} from '../../../src/domain/payees/account-checks.ts';
import type { AccountDetails } from '../../../src/domain/payees/bank-account.ts';
import { hasCodeOfOtherBank } from '../../../src/domain/payees/banks.ts';
import { namesUser } from '../../../src/domain/users/user-name.ts';

const GOOD: AccountDetails = {
  holder: '杨桂英',
  accountNo: '4111111111111111',
  bankName: '建设银行',
  bankCode: null,
};
const faultsOf = (changed: Partial<AccountDetails>) => faultsOfDetails(readDetails({ ...GOOD, ...changed }));

describe('payees: checks of an account', () => {
  it('PYE-3 numbers lose their groups, and a holder stays as written', () => {
    // NFKC would change the compatibility ideograph and the full-width brackets.
    const holder = '刘䶮𠮷\uF9B4（村委会）  阿依·古丽';
    const written = { ...GOOD, holder, accountNo: '０1234 5678-９', bankCode: ' 1021 0009 9996' };
    expect(readDetails(written)).to.deep.equal({
      ...written,
      accountNo: '0123456789',
      bankCode: '102100099996',
    });
    expect(faultsOf(written)).to.deep.equal([]);
  });

  it('PYE-3 a wrong value is refused, and never quoted', () => {
    for (const changed of [
      { accountNo: '1234567' },
      { accountNo: '1'.repeat(33) },
      { accountNo: '6222****1234' },
      { accountNo: '6.22202E+18' },
      { accountNo: '11010119900307123X' },
      { holder: '\u200B' },
      { holder: '刘?' },
      { holder: '刘\uFFFD' },
      { holder: '刘\n华' },
      { holder: '刘'.repeat(121) },
      { bankName: '建设银行 4111 1111 1111 1111' },
      { bankCode: '10210009999' },
    ]) {
      const [value] = Object.values(changed);
      expect(faultsOf(changed), value).to.have.length(1);
      expect(JSON.stringify(faultsOf(changed))).not.to.contain(value);
    }
  });

  it('PYE-3 a bank code has exactly one valid last digit', () => {
    for (const code of ['102100099996', '103100000026', '105100000017', '308584000013']) {
      const all = [...'0123456789'].map((digit) => code.slice(0, -1) + digit);
      expect(all.filter((bankCode) => faultsOf({ bankCode }).length === 0)).to.deep.equal([code]);
    }
  });

  it('PYE-6 a name or bank code that the bank may refuse is told from an ordinary one', () => {
    const odd = ['贾 明', '贾　明', '白\uE863', '贾\u200B明', '阿依•古丽', '阿依.古丽'];
    expect(
      [...odd, '阿依·古丽', '刘䶮𠮷', 'John A. Smith', '东王村（委员会）'].filter(isOddName),
    ).to.deep.equal(odd);
    const others = (bankCode: string | null) =>
      ['工行城东支行', '中国建设银行', '柳溪农村商业银行', '城东支行'].filter((bankName) =>
        hasCodeOfOtherBank({ bankName, bankCode }),
      );
    expect(others('102100099996')).to.deep.equal(['中国建设银行', '柳溪农村商业银行']);
    expect(others('402451000010')).to.deep.equal(['工行城东支行', '中国建设银行']);
    expect(others(null)).to.deep.equal([]);
  });

  it('PYE-3 the Luhn check only warns, and not for the length of a passbook', () => {
    expect(['4111111111111111', '4111111111111112', '411111111111112'].map(isDoubtful)).to.deep.equal([
      false,
      true,
      false,
    ]);
    expect(faultsOf({ accountNo: '4111111111111112' })).to.deep.equal([]);
  });

  it('PYE-5 the admin token names no user, whatever name is typed', () => {
    expect(['admin-token', 'command-line', 'console', 'console:李'].filter(namesUser)).to.deep.equal([]);
    expect(['李', '李/erp'].every(namesUser)).to.equal(true);
  });
});
