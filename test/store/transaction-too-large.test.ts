/** The real errors are in `database-unavailable.system.test.ts` and `test/faults/replication-group.full.test.ts`. */
import { expect } from 'chai';
import { infrastructureFaultOf } from '../../src/engine/infrastructure-fault.ts';
import { TransactionTooLargeError, toFailure } from '../../src/errors/errors.ts';
import type { Db } from '../../src/store/db.ts';
import { isTransactionTooLarge } from '../../src/store/transaction-too-large.ts';

const failing = (errno: number) => Object.assign(new Error('refused'), { errno, sqlState: 'HY000' });

describe('store: a transaction that is too large', () => {
  for (const [what, errno, changedRows, bytesMax, isWorking, isTooLarge] of [
    ['a large commit that a working group refuses', 3100, 400_000, 150_000_000, true, true],
    ['a large commit on a member that is leaving', 3100, 400_000, 150_000_000, false, false],
    ['a small commit just before the group works again', 3100, 5_000, 150_000_000, true, false],
    ['a large commit in a group without a limit', 3100, 400_000, 0, true, false],
    ['more changed keys than the group allows', 3231, 0, 150_000_000, false, true],
    ['a large commit on a read-only server', 1290, 400_000, 150_000_000, true, false],
  ] as const)
    it(`RUN-61 ${what} is ${isTooLarge ? 'too large' : 'an outage'}`, async () => {
      const db = {
        one: async () => ({ bytesMax }),
        change: () => (isWorking ? Promise.resolve(1) : Promise.reject(failing(3100))),
      } as unknown as Db;
      expect(await isTransactionTooLarge(db, failing(errno), changedRows)).to.equal(isTooLarge);
    });

  it('RUN-61 ENG-13 for a task it is a failure of its own work, and no outage', () => {
    const error = new TransactionTooLargeError();
    expect(infrastructureFaultOf(error)).to.equal(null);
    expect(toFailure(error)).to.include({ code: 'TRANSACTION_TOO_LARGE', affects: 'unit' });
  });
});
