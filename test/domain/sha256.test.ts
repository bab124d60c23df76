import { expect } from 'chai';
import { sha256Hex } from '../../src/domain/sha256.ts';

describe('domain: digests', () => {
  // Stored keys and identities are found by their digest. The expected value is that of the command `sha256sum`.
  it('a digest is made from the UTF-8 bytes of the text, and never changes', () => {
    expect(sha256Hex('租金 1')).to.equal('6e3fe5ff1ee0cb08f5f59ac59a916d752f52c2d8c5c0341b2a916bcd0b8604a5');
  });
});
