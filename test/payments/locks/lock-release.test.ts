/**
 * The rules of a lock release that need no database. Its identity is an order's version, a reason, and perhaps a
 * selection of order bills; WHOLE_SUBMISSION selects all of them. `judgeIdentity` checks a request, and `readIdentity`
 * checks a stored task against its key and code. Both return `{ identity }`, or `{ fault }` if they refuse it.
 */
import { expect } from 'chai';
import {
  judgeIdentity,
  LOCK_RELEASE_REASONS,
  LOCK_RELEASE_SCENE,
  lockReleaseCode,
  lockReleaseData,
  lockReleaseKey,
  needsSelection,
  readIdentity,
  releasedStatuses,
  stopsAtPublishBoundary,
} from '../../../src/domain/payments/locks/lock-release.ts';
import { lockReleaseBackOff } from '../../../src/domain/tasks/back-off.ts';
import { readParameters } from '../../../src/domain/tasks/job-parameters.ts';

describe('domain: lock release', () => {
  it('LCK-1 the key contains version and reason, and the code is the MD5 hash of the key', () => {
    const key = lockReleaseKey({
      paymentOrderVersionId: '123456789',
      lockReleaseReason: 'BUILD_FAILED',
      orderBillIds: null,
    });
    expect(key).to.equal('LOCK_RELEASE:123456789:BUILD_FAILED');
    // echo -n LOCK_RELEASE:123456789:BUILD_FAILED | md5sum
    expect(lockReleaseCode(key)).to.equal('RIPLR:281fa841e8f9ddc361361d9442d062a3');
  });

  it('LCK-1 LCK-4 a selection adds the SHA-256 hash of its ids, sorted as numbers', () => {
    const key = lockReleaseKey({
      paymentOrderVersionId: '1',
      lockReleaseReason: 'PAYMENT_SUCCESS',
      orderBillIds: ['10', '9', '2'],
    });
    // echo -n 2,9,10 | sha256sum
    expect(key).to.equal(
      'LOCK_RELEASE:1:PAYMENT_SUCCESS:73078315e2b4bc52dd0c4dd1b95f4fa63bf85f6c5a15628d89826b93a31f2734',
    );
  });

  it('LCK-4 the ids of a selection are stored as sorted numbers, whatever their order in the request', () => {
    const asked = { paymentOrderVersionId: '1', lockReleaseReason: 'PAYMENT_SUCCESS' };
    expect(judgeIdentity({ ...asked, selection: { orderBillIds: ['10', '2', '9'] } })).to.deep.equal({
      identity: { ...asked, orderBillIds: ['2', '9', '10'] },
    });
  });

  for (const reason of ['UNKNOWN', 'build_failed', 'BUILD_FAILED ', '', 'PAYMENT'])
    it(`LCK-27 "${reason}" is an invalid reason, and is neither accepted nor executed`, () => {
      const identity = { paymentOrderVersionId: '1', lockReleaseReason: reason };
      expect(judgeIdentity({ ...identity, selection: null })).to.have.property('fault');
      const key = `LOCK_RELEASE:1:${reason}`;
      const stored = {
        taskData: { ...identity, taskScene: LOCK_RELEASE_SCENE },
        businessKey: key,
        taskCode: lockReleaseCode(key),
      };
      expect(readIdentity(stored)).to.have.property('fault');
    });

  it('LCK-13 four reasons are not allowed for a published version', () => {
    expect(LOCK_RELEASE_REASONS.filter(stopsAtPublishBoundary)).to.deep.equal([
      'BUILD_FAILED',
      'INVALID_REVISE_SESSION',
      'SUBMIT_CANCEL',
      'REVISE_FAILED',
    ]);
  });

  it('LCK-4 DEC-27 six reasons require a selection of bills', () => {
    expect(LOCK_RELEASE_REASONS.filter(needsSelection)).to.deep.equal([
      'REVIEW_APPROVED_UNQUALIFIED',
      'PAYMENT_SUCCESS',
      'PARTIAL_PAYMENT',
      'PAYMENT_FAIL',
      'REVISE_REMOVED',
      'NOT_ON_PAYMENT_LIST',
    ]);
  });

  it('LCK-4 a selection has at most 20,000 bills', () => {
    const judge = (length: number) =>
      judgeIdentity({
        paymentOrderVersionId: '1',
        lockReleaseReason: 'PAYMENT_FAIL',
        selection: { orderBillIds: Array.from({ length }, (_, at) => String(at + 1)) },
      });
    expect(judge(20_000)).to.have.property('identity');
    expect(judge(20_001)).to.have.property('fault');
  });

  it('LCK-9 a task is read only if version, reason and selection are those of its key', () => {
    const identity = {
      paymentOrderVersionId: '1',
      lockReleaseReason: 'PAYMENT_FAIL',
      orderBillIds: ['2', '3'],
    } as const;
    const businessKey = lockReleaseKey(identity);
    const read = (change: object) =>
      readIdentity({
        taskData: { ...identity, taskScene: LOCK_RELEASE_SCENE, ...change },
        businessKey,
        taskCode: lockReleaseCode(businessKey),
      });
    expect(read({})).to.deep.equal({ identity });
    const selections = [['2'], ['2', '4'], [], ['2', 'x'], undefined].map((orderBillIds) => ({
      orderBillIds,
    }));
    for (const change of [
      { paymentOrderVersionId: '2' },
      { lockReleaseReason: 'PAYMENT_SUCCESS' },
      ...selections,
    ])
      expect(read(change), JSON.stringify(change)).to.have.property('fault');
  });

  for (const reason of LOCK_RELEASE_REASONS) {
    const asked = { paymentOrderVersionId: '1', lockReleaseReason: reason, note: 'because' };
    const isRefused = (selection: Parameters<typeof judgeIdentity>[0]['selection']) =>
      'fault' in judgeIdentity({ ...asked, selection });
    // After a rejected audit, the order keeps its bills until it is revised or voided.
    const never = reason === 'REVIEW_REJECTED';
    const some = needsSelection(reason);
    it(`LCK-4, DEC-27 ${reason} ${never ? 'is always refused' : some ? 'requires a selection of bills' : 'allows no selection'}`, () => {
      expect(isRefused(null)).to.equal(never || some);
      expect(isRefused('WHOLE_SUBMISSION')).to.equal(never);
      expect(isRefused({ orderBillIds: ['1', '2'] })).to.equal(never || !some);
    });
  }

  const badSelections: Record<string, string[]> = {
    'no ids': [],
    'an id twice': ['1', '1'],
    'an invalid id': ['1', 'x'],
    'an id with a leading zero': ['01'],
    'a negative id': ['-1'],
  };
  for (const [what, orderBillIds] of Object.entries(badSelections)) {
    it(`DEC-27 LCK-4 a selection with ${what} is refused`, () => {
      const asked = {
        paymentOrderVersionId: '1',
        lockReleaseReason: 'PAYMENT_FAIL',
        selection: { orderBillIds },
      };
      expect(judgeIdentity(asked)).to.have.property('fault');
    });
  }

  it('LCK-22 the waiting times are 10, 15 and 20 minutes, and at most an hour', () => {
    // (failures + 1) × 5 minutes. The second argument is a random number, which this back-off ignores.
    const minutes = [1, 2, 3, 4, 10, 11, 12, 100].map(
      (failures) => lockReleaseBackOff(failures, 0.5) / 60_000,
    );
    expect(minutes).to.deep.equal([10, 15, 20, 25, 55, 60, 60, 60]);
  });

  it('LCK-2 LCK-4 ids are accepted up to the largest number of 64 bits', () => {
    const isAccepted = (id: string) =>
      'identity' in
      judgeIdentity({
        paymentOrderVersionId: id,
        lockReleaseReason: 'PAYMENT_FAIL',
        selection: { orderBillIds: [id] },
      });
    expect(['18446744073709551615', '18446744073709551616', '0', '1 '].map(isAccepted)).to.deep.equal([
      true,
      false,
      false,
      false,
    ]);
  });

  it('LCK-3 LCK-27 DEC-27 a note of blanks is no reason for a compensation', () => {
    expect(
      judgeIdentity({
        paymentOrderVersionId: '1',
        lockReleaseReason: 'COMPENSATION_RELEASE',
        selection: null,
        note: ' ',
      }),
    ).to.have.property('fault');
  });

  it('LCK-9 invalid ids are refused even if key and code fit them', () => {
    for (const change of [
      { paymentOrderVersionId: '0' },
      { orderBillIds: [] },
      { orderBillIds: ['0', '1'] },
    ]) {
      const identity = {
        paymentOrderVersionId: '1',
        lockReleaseReason: 'PAYMENT_FAIL' as const,
        orderBillIds: null,
        ...change,
      };
      const businessKey = lockReleaseKey(identity);
      expect(
        readIdentity({
          taskData: lockReleaseData(identity),
          businessKey,
          taskCode: lockReleaseCode(businessKey),
        }),
        JSON.stringify(change),
      ).to.have.property('fault');
    }
  });

  it('LCK-11 LCK-15 a rejected audit releases locks of no status', () => {
    expect(releasedStatuses('REVIEW_REJECTED')).to.deep.equal([]);
  });
});

// An operator may send the parameters directly, or inside `data`. A parameter that occurs in both places is refused.
describe('domain: parameters of a manual run', () => {
  const wanted = { taskCode: 'one', maxTaskCount: 1 };
  const forms: Record<string, unknown> = {
    plain: wanted,
    'in data': { data: wanted },
    'as JSON text in data': { data: JSON.stringify(wanted) },
    'at the top level, next to data': { maxTaskCount: 1, data: { taskCode: 'one' } },
  };
  for (const [form, body] of Object.entries(forms)) {
    it(`LCK-7 the parameters are read ${form}`, () => {
      expect(readParameters(body)).to.deep.equal({ parameters: wanted });
    });
  }

  const unreadable: Record<string, unknown> = {
    'an incomplete document': { data: '{"taskCode": ' },
    'an empty text': { data: '' },
    'a text that is not an object': { data: '"one"' },
    'a list': { data: ['one'] },
    null: { data: null },
    'a number': { data: 7 },
    'a member that is repeated with the same value': { maxTaskCount: 0, data: { maxTaskCount: 0 } },
    'a second member that is repeated as JSON text': {
      stage: 'a',
      taskCode: 'one',
      data: '{"taskCode": "two"}',
    },
    'the same member twice': { taskCode: 'one', data: { taskCode: 'two' } },
  };
  for (const [what, body] of Object.entries(unreadable)) {
    it(`LCK-7 ${what} in data is refused`, () => {
      expect(readParameters(body)).to.have.property('fault');
    });
  }
});
