import { scryptSync } from 'node:crypto';
import { expect } from 'chai';
import { hashPassword, isPassword } from '../../src/control/password.ts';

describe('control: password hashes', () => {
  it('a password is the same in full-width characters and with a separate accent, but not in other case', async () => {
    const kept = await hashPassword('Caf\u00e9-123456');
    expect(await isPassword('Cafe\u0301－１２３４５６', kept)).to.equal(true);
    expect(await isPassword('caf\u00e9-123456', kept)).to.equal(false);
  });

  it('each new hash has the full cost and its own salt of 16 bytes', async () => {
    const [one, other] = await Promise.all([hashPassword('the same'), hashPassword('the same')]);
    expect(one)
      .to.match(/^scrypt:15:8:3:[\w-]{22}:[\w-]{43}$/)
      .and.not.to.equal(other);
  });

  it('a hash is checked with the cost that is stored with it', async () => {
    const salt = Buffer.from('an older salt');
    const hash = scryptSync('an old password', salt, 32, { N: 16, r: 2, p: 1 });
    const kept = `scrypt:4:2:1:${salt.toString('base64url')}:${hash.toString('base64url')}`;
    expect(await isPassword('an old password', kept)).to.equal(true);
  });
});
