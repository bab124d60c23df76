/**
 * The identity of a request is its idempotency key. It is sent in the header `Idempotency-Key` (`key`), or in the alias
 * `X-Request-Id` (`requestId`). It has 1 to 200 printable ASCII characters, without spaces.
 */
import { expect } from 'chai';
import { readIdentity, shownIdentity } from '../../../src/domain/pushes/request-identity.ts';

describe('the identity of a request', () => {
  const table: [what: string, key: string | undefined, requestId: string | undefined, expected: object][] = [
    ['its own header', 'k-1', undefined, { key: 'k-1' }],
    ['the alias', undefined, 'r-1', { key: 'r-1' }],
    ['both, the same', 'k-1', 'k-1', { key: 'k-1' }],
    ['both, different', 'k-1', 'r-1', { key: 'k-1' }],
    ['its own header beside an alias that is no key', 'k-1', 'r-1, r-2', { key: 'k-1' }],
    ['200 characters', 'x'.repeat(200), undefined, { key: 'x'.repeat(200) }],
  ];
  for (const [what, key, requestId, expected] of table) {
    it(`ING-2 ${what}`, () => {
      expect(readIdentity(key, requestId)).to.deep.equal(expected);
    });
  }

  const faults: [what: string, key: string | undefined, requestId: string | undefined, fault: string][] = [
    ['none', undefined, undefined, 'IDENTITY_MISSING'],
    ['blank', ' ', undefined, 'IDENTITY_MISSING'],
    ['a wrong key beside a valid alias', 'a b', 'r-1', 'IDENTITY_MALFORMED'],
    ['201 characters', 'x'.repeat(201), undefined, 'IDENTITY_MALFORMED'],
    ['a blank inside', 'a b', undefined, 'IDENTITY_MALFORMED'],
    ['beyond ASCII', 'schlüssel', undefined, 'IDENTITY_MALFORMED'],
  ];
  for (const [what, key, requestId, fault] of faults) {
    it(`ING-2 ${what}: ${fault}`, () => {
      expect(readIdentity(key, requestId)).to.include({ fault });
    });
  }

  it('ING-2 the key is shown together with the organisation', () => {
    expect(shownIdentity('ORG1', 'k-1')).to.equal('ORG1_k-1');
  });
});
