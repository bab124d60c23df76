/** The declared duties of the routes. `test/contracts/operators-api.txt` records them one by one. */

import { expect } from 'chai';
import { ROUTES } from '../../src/api/routes.ts';
import type { Duty } from '../../src/domain/users/duty.ts';

/** The second approvals: the routes that make a request, and the routes that check it. */
const SECOND_APPROVALS: Readonly<Record<string, readonly [makers: string[], checkers: string[]]>> = {
  order: [['payDue', 'submitSession', 'handOverOrder'], ['takeAuditResult']],
  account: [
    ['enterPayee', 'enterPayingAccount', 'uploadImport', 'startImport'],
    ['approveBankAccount', 'approveBankAccounts', 'approveImportedPayees'],
  ],
  'account hold': [['holdBankAccount', 'holdPayeesOfOrder', 'takePaymentResults'], ['freeBankAccount']],
  sale: [['fileHouseholdEvent'], ['approveHouseholdEvent']],
  'owner decision': [['requestOwnerDecisions', 'undoOwnerDecision'], ['approveOwnerDecisions']],
  settlement: [
    ['requestOverpaymentSettlement', 'undoOverpaymentSettlement'],
    ['approveOverpaymentSettlement'],
  ],
  withdrawal: [
    ['withdrawPaymentList', 'withdrawBatch'],
    ['voidOrder', 'openSession', 'releaseBatch'],
  ],
  'payment hold': [['explainOpenDebits'], ['resumePayments']],
  'sign-off': [['downloadBankFiles', 'takePaymentResults'], ['signOffMonth']],
};

const dutiesOf = (ids: readonly string[]) =>
  ids.flatMap((id) => ROUTES.find((one) => one.id === id)!.duties ?? []);
const changesOf = (duty: Duty) =>
  ROUTES.filter(({ address, duties }) => duties?.includes(duty) && !address.startsWith('GET')).map(
    (one) => one.address,
  );

describe('control: the duties of routes', () => {
  it('USR-24 no duty is both maker and checker', () => {
    for (const [subject, [makers, checkers]] of Object.entries(SECOND_APPROVALS))
      expect(
        dutiesOf(makers).filter((duty) => dutiesOf(checkers).includes(duty)),
        subject,
      ).to.deep.equal([]);
  });

  it('USR-24 a duty with a long-running route can fetch the asynchronous response', () => {
    const slow = ROUTES.filter(({ takesLong }) => takesLong).map(({ id }) => id);
    expect(dutiesOf(['showLateAnswer'])).to.include.members(dutiesOf(slow));
  });

  it('USR-24 only the approval system approves, and it changes nothing else', () => {
    const approves = /approv|audit-results/;
    expect(
      [...changesOf('platform'), ...changesOf('treasury')].filter((one) => approves.test(one)),
    ).to.deep.equal([]);
    for (const address of changesOf('approval').filter((one) => !approves.test(one)))
      expect(address).to.match(/\/(reject|free|release|reveal|previews)$/);
  });

  it('USR-24 the platform records no bank result, and the treasury changes no station, bill or rent', () => {
    for (const address of changesOf('platform'))
      expect(address).not.to.match(/result|report|payment-list|batches/);
    for (const address of changesOf('treasury'))
      expect(address).to.match(/ \/(imports|data-gap)|\/(payment-list|payment-results|batches)\b/);
  });
});
