import { expect } from 'chai';
import { refuseSamePerson } from '../../src/actions/users/second-person.ts';

/** Lin has asked. */
const DECIDERS = {
  Lin: { name: 'Lin' },
  'Lin’s program': { name: 'Lin/billing' },
  Wang: { name: 'Wang' },
  'Wang’s program': { name: 'Wang/billing' },
  'typed name': { name: 'console:Wang' },
  'no typed name': { name: 'console' },
  'admin token': { name: 'admin-token' },
  'token of no person': { name: 'token:approver' },
};
const USERS = ['Wang', 'Wang’s program'];

describe('users: a second person', () => {
  for (const [rule, allowed] of [
    ['ORDER', [...USERS, 'token of no person']],
    ['WITHDRAWAL', USERS],
    ['SETTLEMENT', USERS],
    ['OWNER_DECISION', USERS],
    ['PAYMENT_HOLD', USERS],
    ['SIGN_OFF', USERS],
    ['BANK_ACCOUNT', USERS],
    ['HOUSEHOLD_EVENT', USERS],
  ] as const)
    it(`USR-20 USR-22 ${rule} is decided by: ${allowed.join(', ')}`, () => {
      const passing = Object.entries(DECIDERS).filter(([, one]) => !refuseSamePerson(rule, ['Lin'], one));
      expect(passing.map(([name]) => name)).to.deep.equal(allowed);
      for (const one of Object.values(DECIDERS))
        expect(refuseSamePerson(rule, [one.name], one)?.code, one.name).to.equal('SECOND_PERSON_REQUIRED');
    });
});
